// Renders the metrics of two compared clusters: as a table with each value under its cluster's stage, or one value at a time.

import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import {
  type ComparedMetric,
  type ComparisonMetricValue,
  compareMetrics,
  metricsCacheKey,
  pickKeyMetrics,
} from '../../../session/facts/comparedMetrics.ts';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { termColors } from '../../components/termColors.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { useGivenClusterState, usePage } from '../../state/PageProvider.tsx';
import { useComparisonLabels } from './useComparison.ts';
import styles from './ComparisonMetrics.module.css';

/** Minimum interval between screen reader announcements of the metrics. */
const QUIET_MS = 2000;

function useMetrics(second: ClusterHandle): readonly ComparedMetric[] {
  const { first } = usePage();
  // Re-render only when a metric changes, which most frames don't do.
  useGivenClusterState(first, (state) => metricsCacheKey(state.frame));
  useGivenClusterState(second, (state) => metricsCacheKey(state.frame));
  return compareMetrics(first.store.getState().frame, second.store.getState().frame);
}

interface MetricsTableProps {
  readonly second: ClusterHandle;
  /** Shows only this many of the metrics that differ. Null shows all metrics. */
  readonly limit: number | null;
  /** Shows the clusters' titles, for a table that isn't below the stages. */
  readonly titled?: boolean;
}

/** Renders the metrics so far. A table with a limit keeps its height, so that the stages don't move during playback. */
export function MetricsTable({ second, limit, titled = false }: MetricsTableProps) {
  const words = useLazyDialogWords().compare.metrics;
  const titles = useComparisonLabels(second);
  const all = useMetrics(second);
  const rows = limit === null ? all : pickKeyMetrics(all, limit);
  const titleClass = titled ? undefined : 'spoken';
  return (
    <div
      className={styles.metrics}
      data-full={limit === null || undefined}
      style={limit === null ? undefined : { height: `calc(${limit} * var(--metric-row))` }}
    >
      {rows.length === 0 ? (
        <p className={styles.none}>{words.noneDiffers}</p>
      ) : (
        <table className={styles.table} aria-label={words.caption}>
          <thead>
            <tr>
              <th scope="col">
                <span className={titleClass}>{titles.a}</span>
              </th>
              <td />
              <th scope="col">
                <span className={titleClass}>{titles.b}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ id, a, b, differs }) => (
              <tr key={id} data-differs={differs} data-metric={id}>
                <td>
                  <Value value={a} />
                </td>
                <th scope="row" title={words.rows[id].title}>
                  {words.rows[id].label}
                </th>
                <td>
                  <Value value={b} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <LiveAnnouncement text={words.spoken(rows)} minIntervalMs={QUIET_MS} />
    </div>
  );
}

/** Renders one cluster's value of the most significant metric that differs, if any does. */
export function KeyMetric({ second, side }: { second: ClusterHandle; side: 'a' | 'b' }) {
  const words = useLazyDialogWords().compare.metrics;
  const [metric] = pickKeyMetrics(useMetrics(second), 1);
  if (metric === undefined) return null;
  return (
    <p className={styles.single} data-metric={metric.id}>
      {words.rows[metric.id].label} <Value value={metric[side]} />
    </p>
  );
}

/** Renders a value. Terms and leaders get their term's colour. */
function Value({ value }: { value: ComparisonMetricValue }) {
  const words = useLazyDialogWords().compare.metrics;
  return (
    <span className={styles.value} style={'term' in value ? { color: termColors(value.term).ink } : undefined}>
      {words.value(value)}
    </span>
  );
}
