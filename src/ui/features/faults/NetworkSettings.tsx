/** The content of the network popover: controls for latency, message loss, duplication, reordering and fsync time. */
import { useState } from 'react';
import { formatMsRange, formatPercent } from '../../../base/numberFormat.ts';
import type { LinkSettings } from '../../../trace/command.ts';
import { Slider } from '../../components/Slider.tsx';
import type { SliderProps } from '../../components/SliderTrack.tsx';
import { Switch } from '../../components/Field.tsx';
import { useCommandForbiddenReason } from '../../components/forbiddenCommands.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/language.tsx';
import { sliderMax } from './FaultButtons.tsx';
import styles from './NetworkSettings.module.css';

interface SettingProps extends Pick<SliderProps, 'label' | 'max' | 'format' | 'value'> {
  readonly sentence: string;
  /** Formats the whole value for the heading. */
  readonly summarize: (value: number[]) => string;
  readonly commit: (value: number[]) => void;
}

/**
 * Renders a slider with its value and explanation. It holds the value locally during a drag, and shows it until the run reports a
 * different one. Only releasing the handle calls `commit`, so a drag records one command.
 */
function Setting({ sentence, summarize, commit, value, ...slider }: SettingProps) {
  const [draft, setDraft] = useState<{ over: string; value: number[] } | null>(null);
  const disabled = useCommandForbiddenReason('network') !== null;
  const over = String(value);
  const shown = draft?.over === over ? draft.value : value;
  return (
    <div className={styles.dial}>
      <div className={styles.head}>
        <span>{slider.label}</span>
        <output className={styles.value}>{summarize(shown)}</output>
      </div>
      <Slider
        {...slider}
        min={0}
        disabled={disabled}
        value={shown}
        onValueChange={(next) => setDraft({ over, value: next })}
        onValueCommit={commit}
      />
      <p className={styles.sentence}>{sentence}</p>
    </div>
  );
}

type ValueProps = Omit<SettingProps, 'label' | 'sentence'>;

function durationRange(range: readonly [number, number], defaultMax: number, set: (range: [number, number]) => void): ValueProps {
  return {
    value: [...range],
    max: sliderMax(range[1], defaultMax),
    format: (ms) => `${ms} ms`,
    summarize: ([low = 0, high = 0]) => formatMsRange([low, high]),
    commit: ([low = 0, high = 0]) => set([low, high]),
  };
}

function probability(chance: number, set: (chance: number) => void): ValueProps {
  return {
    value: [chance * 100],
    max: 100,
    format: (percent) => `${percent} %`,
    summarize: ([percent = 0]) => formatPercent(percent / 100),
    commit: ([percent = 0]) => set(percent / 100),
  };
}

/** Renders the settings for all links and all disks. A change applies from the current moment of the run onwards. */
export function NetworkSettings() {
  const cluster = useCluster();
  const words = useAllWords().faults.network;
  const network = useClusterState((state) => state.frame.network);
  const hasCustomLinks = useClusterState(({ frame }) => Boolean(frame.customLinks?.length));
  const fsyncMs = useClusterState((state) => state.frame.fsyncMs);
  const set = (settings: LinkSettings) => void cluster.command({ type: 'network', link: null, settings });
  // A homework task allows or forbids the settings of links and disks together.
  const forbidden = useCommandForbiddenReason('network');
  const disabled = forbidden !== null;
  return (
    <div className={styles.dials}>
      {disabled && <p className={styles.forbidden}>{forbidden}</p>}
      <h2>{words.links}</h2>
      {hasCustomLinks && <p className={styles.sentence}>{words.customLinks}</p>}
      <Setting {...words.dials.latency} {...durationRange(network.latencyMs, 200, (latencyMs) => set({ latencyMs }))} />
      <Setting {...words.dials.loss} {...probability(network.loss, (loss) => set({ loss }))} />
      <Setting {...words.dials.duplicate} {...probability(network.duplicate, (duplicate) => set({ duplicate }))} />
      <Switch
        label={words.dials.reorder.label}
        detail={words.dials.reorder.sentence}
        checked={network.reorder}
        disabled={disabled}
        onChange={(reorder) => set({ reorder })}
      />
      <h2>{words.disks}</h2>
      <Setting
        {...words.dials.fsync}
        {...durationRange(fsyncMs, 100, (next) => void cluster.command({ type: 'disk', settings: { fsyncMs: next } }))}
      />
      <p className={styles.sentence}>{words.oneDisk}</p>
    </div>
  );
}
