// Renders the panel of a comparison: the names of the two clusters, the settings in which they differ, and their metrics side by side.

import { SlidersHorizontal, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { compareMetrics, diffSetups, metricsCacheKey, type ComparisonMetricValue } from '../../../session/facts/comparedMetrics.ts';
import { differingClusterOptions } from '../../../session/facts/optionTable.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { termColors } from '../../components/termColors.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, useGivenClusterState } from '../../state/PageProvider.tsx';
import styles from './ComparePanel.module.css';

const QUIET_MS = 2000;

/** Shows the metrics of both clusters so far, with differences emphasised. */
function MetricsTable({ second }: { second: ClusterHandle }) {
  const cluster = useCluster();
  const words = useLazyDialogWords().compare.figures;
  // Re-render only when a metric changes, which most frames don't do.
  useClusterState((state) => metricsCacheKey(state.frame));
  useGivenClusterState(second, (state) => metricsCacheKey(state.frame));
  const rows = compareMetrics(cluster.store.getState().frame, second.store.getState().frame);
  return (
    <>
      <table className={styles.table}>
        <caption className="spoken">{words.caption}</caption>
        <thead>
          <tr>
            <td />
            <th scope="col">A</th>
            <th scope="col">B</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, a: left, b: right, differs }) => (
            <tr key={id} data-differs={differs} data-figure={id}>
              <th scope="row" title={words.rows[id].title}>
                {words.rows[id].label}
              </th>
              <Cell value={left} />
              <Cell value={right} />
            </tr>
          ))}
        </tbody>
      </table>
      <LiveAnnouncement text={words.spoken(rows)} minIntervalMs={QUIET_MS} />
    </>
  );
}

/** Renders one metric. Terms and leaders get their term's colour. */
function Cell({ value }: { value: ComparisonMetricValue }) {
  const words = useLazyDialogWords().compare.figures;
  return <td style={'term' in value ? { color: termColors(value.term).ink } : undefined}>{words.value(value)}</td>;
}

/**
 * Returns a title for a side-by-side comparison of two clusters and a label for each, derived from the settings that differ. Must
 * be called within the React context of the original cluster, not that of `second`.
 */
export function useComparisonLabels(second: ClusterHandle): { readonly subject: string; readonly a: string; readonly b: string } {
  const words = useLazyDialogWords().compare;
  const a = useClusterState((state) => state.setup);
  const b = useGivenClusterState(second, (state) => state.setup);
  const differences = diffSetups(a, b);
  return { subject: words.subject(differences), a: words.side(differences, a, 0), b: words.side(differences, b, 1) };
}

/**
 * Shows the settings in which the two clusters of a side-by-side comparison differ, and the resulting metrics. `exports` holds
 * the buttons that save the second cluster (B) as a separate run.
 */
export function ComparePanel({ second, onChange, exports }: { second: ClusterHandle; onChange: () => void; exports: ReactNode }) {
  const page = usePage();
  const { compare, options } = useLazyDialogWords();
  const words = compare.panel;
  const { subject } = useComparisonLabels(second);
  const a = useClusterState((state) => state.setup.cluster.options);
  const b = useGivenClusterState(second, (state) => state.setup.cluster.options);
  return (
    <div className={styles.panel}>
      <header className={styles.head}>
        <h2 className="clip" title={subject}>
          {subject}
        </h2>
        <IconButton label={words.close} onClick={() => page.endComparison()}>
          <X size={16} />
        </IconButton>
      </header>
      {differingClusterOptions(a, b).map(({ key, section }) => (
        <p key={key} className={styles.sentence}>
          {options.table[key].sentence} <PaperSectionTag sections={[section]} />
        </p>
      ))}
      <MetricsTable second={second} />
      <RefusedCommands second={second} />
      <p className={styles.note}>{words.note}</p>
      <div className={styles.buttons}>
        <Button icon={<SlidersHorizontal size={15} />} onClick={onChange}>
          {words.change}
        </Button>
        {exports}
      </div>
    </div>
  );
}

/** Lists the commands up to the cursor that cluster A accepted but cluster B refused. */
function RefusedCommands({ second }: { second: ClusterHandle }) {
  const words = useLazyDialogWords().compare.panel;
  const refused = useGivenClusterState(second, (state) => state.derived?.refused ?? []);
  const now = useClusterState((state) => state.frame.moment.commands);
  const refusedSoFar = refused.filter(({ index }) => index < now);
  if (refusedSoFar.length === 0) return null;
  return (
    <section className={styles.refusals}>
      <h3>{words.onlyInA}</h3>
      <ul>
        {refusedSoFar.slice(-6).map(({ index, time, command, reason }) => (
          <li key={index}>
            <b>{words.command(command)}</b> {words.refused(time, reason)}
          </li>
        ))}
      </ul>
      {refusedSoFar.length > 6 && <p>{words.before(refusedSoFar.length - 6)}</p>}
    </section>
  );
}

/** Renders the header of one side of a comparison: its letter, and its value of the setting that differs. `children` go at the far end. */
export function ComparisonSideHeader({ side, title, children }: { side: 'A' | 'B'; title: string; children?: ReactNode }) {
  return (
    <header className={styles.sideHead}>
      <span className={styles.letter}>{side}</span>
      <h2 className="clip" title={title}>
        {title}
      </h2>
      {children}
    </header>
  );
}
