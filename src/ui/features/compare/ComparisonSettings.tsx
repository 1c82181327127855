// Describes a comparison that has no story: the settings that differ, and the commands that only the first cluster accepted.

import { findKnownBug } from '../../../bugs/zoo.ts';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { differingClusterOptions } from '../../../session/facts/optionTable.ts';
import { bugsOfNodes } from '../../../trace/nodeOverrides.ts';
import type { ClusterSetup } from '../../../trace/run.ts';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { translateToPageLanguage, useLazyDialogWords } from '../../state/language.tsx';
import { useClusterState, useGivenClusterState } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { useComparisonLabels } from './useComparison.ts';
import styles from './ComparisonSettings.module.css';

const MAX_REFUSALS_SHOWN = 6;

/** Names the settings in which the two clusters differ, and says what each option or bug does. */
export function DifferingSettings({ second }: { second: ClusterHandle }) {
  const { compare, options } = useLazyDialogWords();
  const { subject } = useComparisonLabels(second);
  const a = useClusterState((state) => state.setup.cluster);
  const b = useGivenClusterState(second, (state) => state.setup.cluster);
  return (
    <>
      <h2 className={styles.heading} data-heading tabIndex={-1}>
        {compare.panel.heading(subject)}
      </h2>
      {differingClusterOptions(a.options, b.options).map(({ key, section }) => (
        <p key={key}>
          {options.table[key].sentence} <PaperSectionTag sections={[section]} />
        </p>
      ))}
      <OwnBugs letter="A" own={a} other={b} />
      <OwnBugs letter="B" own={b} other={a} />
      <p className={styles.note}>{compare.panel.note}</p>
    </>
  );
}

/** Describes the known bugs that the cluster `own` starts with and `other` doesn't. */
function OwnBugs({ letter, own, other }: { letter: 'A' | 'B'; own: ClusterSetup; other: ClusterSetup }) {
  const words = useLazyDialogWords().compare.panel;
  const shared = bugsOfNodes(other, other.nodes);
  return bugsOfNodes(own, own.nodes).map((name) => {
    const bug = shared.includes(name) ? null : findKnownBug(name);
    return bug && <p key={name}>{words.bug(letter, name, translateToPageLanguage(bug.does))}</p>;
  });
}

/** Lists the commands up to the playhead that cluster A accepted but cluster B refused. */
export function RefusedCommands({ second }: { second: ClusterHandle }) {
  const words = useLazyDialogWords().compare.panel;
  const refused = useGivenClusterState(second, (state) => state.derived?.refused ?? []);
  const now = useClusterState((state) => state.frame.moment.commands);
  const isTimed = useIsTimed();
  const refusedSoFar = refused.filter(({ index }) => index < now);
  if (refusedSoFar.length === 0) return null;
  return (
    <section className={styles.refusals}>
      <h3>{words.onlyInA}</h3>
      <ul>
        {refusedSoFar.slice(-MAX_REFUSALS_SHOWN).map(({ index, time, command, reason }) => (
          <li key={index}>
            <b>{words.command(command)}</b>
            {words.refused(isTimed ? time : null, reason)}
          </li>
        ))}
      </ul>
      {refusedSoFar.length > MAX_REFUSALS_SHOWN && <p>{words.before(refusedSoFar.length - MAX_REFUSALS_SHOWN)}</p>}
    </section>
  );
}
