// Checks the narration's sentences about runs with a bug, which report what nodes believe.

import type { Witness } from '../witness.testkit.ts';
import { type Check, count, ids, inStatus, isDown, leaderState, missingFromMajority } from './predicates.testkit.ts';

const highestCommitIndex = (run: Witness) => Math.max(...run.nodes.map(({ node, disk }) => node?.commitIndex ?? disk.log.snapshotIndex));
const thinksCommitted = (run: Witness, id: string, index: string) => run.node(id).node?.commitIndex === count(index);

export const bugClaims: Readonly<Record<string, Check>> = {
  '@ thinks? everything up to entry # is committed.': (run, list, index) => ids(list).every((id) => thinksCommitted(run, id, index)),
  'All nodes that are up think the log is committed up to entry #.': (run, index) =>
    inStatus(run, 'up').every((id) => thinksCommitted(run, id, index)),
  'Everything up to entry # was thought to be committed.': (run, index) => run.committed.length >= count(index),
  'Entry # needs # more confirmed cop(?:y|ies) to commit.': (run, index, copies) =>
    missingConfirmations(run, count(index)) === count(copies),
  '# entries need # more confirmed cop(?:y|ies) to commit.': (run, entries, copies) =>
    missingConfirmations(run, highestCommitIndex(run) + count(entries)) >= count(copies),
  'The leader counts a majority for entry #, but hasn’t committed it.': (run, index) =>
    missingConfirmations(run, count(index)) === 0 && leaderState(run).commitIndex < count(index),
  'Only what they saved on disk is left.': (run) => run.nodes.every(({ id }) => isDown(run, id)),
};

function missingConfirmations(run: Witness, index: number): number {
  const { id: leader, durableIndex, progress } = leaderState(run);
  return missingFromMajority(run, (id) => (id === leader ? durableIndex : (progress[id]?.matchIndex ?? 0)) >= index);
}
