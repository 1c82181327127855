import { Gauge } from 'lucide-react';
import { Late, lazyPart } from '../../components/lazyPart.tsx';
import { Popover } from '../../components/Popover.tsx';
import { useWords } from '../../state/language.tsx';
import { useClusterState } from '../../state/PageProvider.tsx';
import styles from './NetworkPopover.module.css';
import { formatMsRange, formatPercent } from './networkSummary.ts';

// Sliders are heavy and seldom the first thing somebody wants.
const NetworkDials = lazyPart(async () => (await import('./NetworkDials.tsx')).NetworkDials);

/** Latency and loss as they are now, in the stage's toolbar; a click opens the dials. */
export function NetworkPopover() {
  const words = useWords().faults.network;
  const latency = useClusterState((state) => formatMsRange(state.frame.network.latencyMs));
  const loss = useClusterState((state) => formatPercent(state.frame.network.loss));
  return (
    <Popover
      label={words.label}
      side="top"
      trigger={
        <button type="button" className={styles.readout} aria-label={words.summary(latency, loss)} title={words.title}>
          <Gauge size={15} aria-hidden data-stands />
          <span data-yields={6}>
            <span data-yields={2}>{words.latency} </span>
            <span className={styles.value}>{latency}</span>
          </span>
          <span data-yields={5}>
            <span data-yields={2}>{words.loss} </span>
            <span className={styles.value}>{loss}</span>
          </span>
        </button>
      }
    >
      <Late fallback={<div className={styles.room} />}>
        <NetworkDials />
      </Late>
    </Popover>
  );
}
