/** The content of the network popover: controls for latency, message loss, duplication, reordering and fsync time. */
import { useState, type ReactNode } from 'react';
import type { LinkSettings } from '../../../trace/command.ts';
import { RangeSlider, Slider, type SliderRange } from '../../components/Slider.tsx';
import { Switch } from '../../components/Field.tsx';
import { useForbiddenReason } from '../../components/forbidden.ts';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useWords } from '../../state/language.tsx';
import { formatMsRange, formatPercent, sliderMax } from './FaultButtons.tsx';
import styles from './NetworkDials.module.css';

function Dial({ label, value, sentence, children }: { label: string; value: string; sentence: string; children: ReactNode }) {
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
function useHeld<T>(value: T, commit: (value: T) => void) {
  const [held, setHeld] = useState<{ over: string; value: T } | null>(null);
  const over = String(value);
  return {
    value: held?.over === over ? held.value : value,
    onChange: (next: T) => setHeld({ over, value: next }),
    onCommit: commit,
  };
}

function MsDial({
  label,
  sentence,
  range,
  least,
  disabled,
  commit,
}: {
  label: string;
  sentence: string;
  range: SliderRange;
  least: number;
  disabled: boolean;
  commit: (range: SliderRange) => void;
}) {
  const held = useHeld(range, commit);
  return (
    <Dial label={label} value={formatMsRange(held.value)} sentence={sentence}>
      <RangeSlider {...held} disabled={disabled} label={label} min={0} max={sliderMax(range[1], least)} format={(ms) => `${ms} ms`} />
    </Dial>
  );
}

function ChanceDial({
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
  const held = useHeld(chance * 100, (percent) => commit(percent / 100));
  return (
    <Dial label={label} value={formatPercent(held.value / 100)} sentence={sentence}>
      <Slider {...held} disabled={disabled} label={label} min={0} max={100} format={(percent) => `${percent} %`} />
    </Dial>
  );
}

/** Renders the settings for all links and all disks. A change applies from the current moment of the run onwards. */
export function NetworkDials() {
  const cluster = useCluster();
  const words = useWords().faults.network;
  const network = useClusterState((state) => state.frame.network);
  const fsyncMs = useClusterState((state) => state.frame.fsyncMs);
  const set = (settings: LinkSettings) => void cluster.command({ type: 'network', link: null, settings });
  // A homework task allows or forbids the settings of links and disks together.
  const forbidden = useForbiddenReason('network');
  const disabled = forbidden !== null;
  return (
    <div className={styles.dials}>
      {disabled && <p className={styles.forbidden}>{forbidden}</p>}
      <h2>{words.links}</h2>
      <MsDial
        {...words.dials.latency}
        disabled={disabled}
        range={network.latencyMs}
        least={200}
        commit={(latencyMs) => set({ latencyMs })}
      />
      <ChanceDial {...words.dials.loss} disabled={disabled} chance={network.loss} commit={(loss) => set({ loss })} />
      <ChanceDial {...words.dials.duplicate} disabled={disabled} chance={network.duplicate} commit={(duplicate) => set({ duplicate })} />
      <Switch
        label={words.dials.reorder.label}
        detail={words.dials.reorder.sentence}
        checked={network.reorder}
        disabled={disabled}
        onChange={(reorder) => set({ reorder })}
      />
      <h2>{words.disks}</h2>
      <MsDial
        {...words.dials.fsync}
        disabled={disabled}
        range={fsyncMs}
        least={100}
        commit={(next) => void cluster.command({ type: 'disk', settings: { fsyncMs: next } })}
      />
    </div>
  );
}
