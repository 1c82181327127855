// Describes a comparison that has no story: the settings that differ, and the commands that only the first cluster accepted.

import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { differingClusterOptions } from '../../../session/facts/optionTable.ts';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { useLazyDialogWords } from '../../state/language.tsx';
import { useClusterState, useGivenClusterState } from '../../state/PageProvider.tsx';
import { useComparisonLabels } from './useComparison.ts';
import styles from './ComparisonSettings.module.css';

const MAX_REFUSALS_SHOWN = 6;

/** Names the settings in which the two clusters differ, and says what each option does. */
export function DifferingSettings({ second }: { second: ClusterHandle }) {
  const { compare, options } = useLazyDialogWords();
  const { subject } = useComparisonLabels(second);
  const a = useClusterState((state) => state.setup.cluster.options);
  const b = useGivenClusterState(second, (state) => state.setup.cluster.options);
  return (
    <>
      <h2 className={styles.heading} data-heading tabIndex={-1}>
        {compare.panel.heading(subject)}
      </h2>
      {differingClusterOptions(a, b).map(({ key, section }) => (
        <p key={key}>
          {options.table[key].sentence} <PaperSectionTag sections={[section]} />
        </p>
      ))}
      <p className={styles.note}>{compare.panel.note}</p>
    </>
  );
}

/** Lists the commands up to the playhead that cluster A accepted but cluster B refused. */
export function RefusedCommands({ second }: { second: ClusterHandle }) {
  const words = useLazyDialogWords().compare.panel;
  const refused = useGivenClusterState(second, (state) => state.derived?.refused ?? []);
  const now = useClusterState((state) => state.frame.moment.commands);
  const refusedSoFar = refused.filter(({ index }) => index < now);
  if (refusedSoFar.length === 0) return null;
  return (
    <section className={styles.refusals}>
      <h3>{words.onlyInA}</h3>
      <ul>
        {refusedSoFar.slice(-MAX_REFUSALS_SHOWN).map(({ index, time, command, reason }) => (
          <li key={index}>
            <b>{words.command(command)}</b> {words.refused(time, reason)}
          </li>
        ))}
      </ul>
      {refusedSoFar.length > MAX_REFUSALS_SHOWN && <p>{words.before(refusedSoFar.length - MAX_REFUSALS_SHOWN)}</p>}
    </section>
  );
}
