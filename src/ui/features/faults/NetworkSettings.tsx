/** The content of the network popover: controls for latency, message loss, duplication, reordering and fsync time. */
import { useState, type ReactNode } from 'react';
import type { LinkSettings } from '../../../trace/command.ts';
import { Slider, type SliderRange } from '../../components/Slider.tsx';
import { RangeSlider } from '../../components/RangeSlider.tsx';
import { Switch } from '../../components/Field.tsx';
import { useCommandForbiddenReason } from '../../components/forbiddenCommands.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useWords } from '../../state/language.tsx';
import { formatMsRange, formatPercent, sliderMax } from './FaultButtons.tsx';
import styles from './NetworkSettings.module.css';

function SettingRow({ label, value, sentence, children }: { label: string; value: string; sentence: string; children: ReactNode }) {
  return (
    <div className={styles.dial}>
      <div className={styles.head}>
        <span>{label}</span>
        <output className={styles.value}>{value}</output>
      </div>
      {children}
      <p className={styles.sentence}>{sentence}</p>
    </div>
  );
}

/**
 * Holds a slider's value locally during a drag, and shows it until the run reports a different value. Only releasing the handle
 * calls `commit`, so a drag records one command.
 */
function useDraftValue<T>(value: T, commit: (value: T) => void) {
  const [draft, setDraft] = useState<{ over: string; value: T } | null>(null);
  const over = String(value);
  return {
    value: draft?.over === over ? draft.value : value,
    onChange: (next: T) => setDraft({ over, value: next }),
    onCommit: commit,
  };
}

function DurationSetting({
  label,
  sentence,
  range,
  defaultMax,
  disabled,
  commit,
}: {
  label: string;
  sentence: string;
  range: SliderRange;
  defaultMax: number;
  disabled: boolean;
  commit: (range: SliderRange) => void;
}) {
  const draft = useDraftValue(range, commit);
  return (
    <SettingRow label={label} value={formatMsRange(draft.value)} sentence={sentence}>
      <RangeSlider {...draft} disabled={disabled} label={label} min={0} max={sliderMax(range[1], defaultMax)} format={(ms) => `${ms} ms`} />
    </SettingRow>
  );
}

function ProbabilitySetting({
  label,
  sentence,
  chance,
  disabled,
  commit,
}: {
  label: string;
  sentence: string;
  chance: number;
  disabled: boolean;
  commit: (chance: number) => void;
}) {
  const draft = useDraftValue(chance * 100, (percent) => commit(percent / 100));
  return (
    <SettingRow label={label} value={formatPercent(draft.value / 100)} sentence={sentence}>
      <Slider {...draft} disabled={disabled} label={label} min={0} max={100} format={(percent) => `${percent} %`} />
    </SettingRow>
  );
}

/** Renders the settings for all links and all disks. A change applies from the current moment of the run onwards. */
export function NetworkSettings() {
  const cluster = useCluster();
  const words = useWords().faults.network;
  const network = useClusterState((state) => state.frame.network);
  const fsyncMs = useClusterState((state) => state.frame.fsyncMs);
  const set = (settings: LinkSettings) => void cluster.command({ type: 'network', link: null, settings });
  // A homework task allows or forbids the settings of links and disks together.
  const forbidden = useCommandForbiddenReason('network');
  const disabled = forbidden !== null;
  return (
    <div className={styles.dials}>
      {disabled && <p className={styles.forbidden}>{forbidden}</p>}
      <h2>{words.links}</h2>
      <DurationSetting
        {...words.dials.latency}
        disabled={disabled}
        range={network.latencyMs}
        defaultMax={200}
        commit={(latencyMs) => set({ latencyMs })}
      />
      <ProbabilitySetting {...words.dials.loss} disabled={disabled} chance={network.loss} commit={(loss) => set({ loss })} />
      <ProbabilitySetting
        {...words.dials.duplicate}
        disabled={disabled}
        chance={network.duplicate}
        commit={(duplicate) => set({ duplicate })}
      />
      <Switch
        label={words.dials.reorder.label}
        detail={words.dials.reorder.sentence}
        checked={network.reorder}
        disabled={disabled}
        onChange={(reorder) => set({ reorder })}
      />
      <h2>{words.disks}</h2>
      <DurationSetting
        {...words.dials.fsync}
        disabled={disabled}
        range={fsyncMs}
        defaultMax={100}
        commit={(next) => void cluster.command({ type: 'disk', settings: { fsyncMs: next } })}
      />
    </div>
  );
}
