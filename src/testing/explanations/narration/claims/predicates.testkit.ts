// Reads the parts of a sentence and the state of a run, for the checks that several tables of claims share.

import { assertDefined } from '../../../../base/assert.ts';
import type { SeenWrite, Witness } from '../witness.testkit.ts';

/** Checks a sentence. `parts` are the groups of its pattern. */
export type Check = (run: Witness, ...parts: string[]) => boolean;

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
export const count = (word: string) => (/^\d/.test(word) ? Number(word) : NUMBERS.indexOf(word.toLowerCase().replace('none', 'no')));
export const ids = (list: string): string[] => list.match(/S\d/g) ?? [];
export const same = (list: string, nodes: Iterable<string>) => ids(list).join() === [...nodes].sort().join();

export const latest = (run: Witness) => assertDefined(run.writes.at(-1), 'a write');
export const action = (run: Witness) => assertDefined(run.actions.at(-1), 'an action');
export const subject = (run: Witness) => {
  const { command } = action(run);
  return 'node' in command ? (command.node ?? '') : '';
};
export const did = (run: Witness, type: string, node = subject(run)) => action(run).command.type === type && subject(run) === node;
export const isDown = (run: Witness, id: string) => run.node(id).status === 'down';
export const termOf = (run: Witness, id: string) => (run.node(id).node ?? run.node(id).disk).currentTerm;
export const hasRole = (run: Witness, id: string, role: string) => run.node(id).node?.role === role;
export const leads = (run: Witness, id: string, term: string) => hasRole(run, id, 'leader') && termOf(run, id) === Number(term);
export const inRole = (run: Witness, role: string) => run.nodes.filter(({ id }) => hasRole(run, id, role)).map(({ id }) => id);
export const votersOf = (run: Witness, id: string) => [...new Set(run.voterSetsOf(id).flat())];
export const votesOf = (run: Witness, id: string, voters: readonly string[] = votersOf(run, id)) =>
  voters.filter((voter) => run.node(id).node?.votes[voter] === true).length;
export const majorityOf = (voters: readonly string[]) => (voters.length >> 1) + 1;
export const followers = (run: Witness, id: string) => run.peersOf(id).filter((peer) => termOf(run, peer) <= termOf(run, id));
export const canCommit = (run: Witness, id: string) => run.node(id).status === 'up' && run.isQuorum(id, followers(run, id));
/** Returns the nodes that `id` reaches or gets replies from, as `verb` says. */
export const contactsOf = (run: Witness, id: string, verb: string) => (verb.startsWith('reach') ? run.reachedBy(id) : run.peersOf(id));
export const inStatus = (run: Witness, status: string) => run.nodes.filter((node) => node.status === status).map(({ id }) => id);
export const areFrozen = (run: Witness, list: string) => ids(list).every((id) => inStatus(run, 'paused').includes(id));
export const newestLeader = (run: Witness) => inRole(run, 'leader').sort((a, b) => termOf(run, b) - termOf(run, a))[0] ?? '';
export const hasChangedVoters = (run: Witness) => run.actions.some(({ command }) => command.type === 'change');
export const cameBack = (run: Witness, id: string) => did(run, 'restart', id) || did(run, 'resume', id);
export const missing = (run: Witness, id: string) => run.countMissing(id, action(run).committed);
export const hasSavedMissed = (run: Witness, id: string) => {
  const saved = run.wholeLog(run.node(id).disk.log);
  return missing(run, id) === 0 && action(run).committed.every(({ index, term }) => saved[index - 1]?.term === term);
};
export const hasTallies: Check = (run, id, ...tallies) =>
  run.voterSetsOf(id).every((voters, i) => {
    const [have, needed] = [votesOf(run, id, voters), majorityOf(voters)];
    return tallies[i]?.startsWith(have >= needed ? 'a majority' : `${have} of the ${needed} `);
  });
export const votersHaveCopies = (run: Witness, write: SeenWrite, have: string, of: string) =>
  [run.committedVoters, ...run.nodes.map(({ id }) => votersOf(run, id))].some(
    (voters) => voters.length === count(of) && voters.filter((voter) => write.holders.includes(voter)).length === count(have),
  ) || run.nodes.every(({ id }) => isDown(run, id));
export const isUnhandled = (run: Witness, write: SeenWrite) => write.entry === null && run.replyTo(write) === 'pending';
export const isRefused = (run: Witness, write: SeenWrite) =>
  write.entry === null && !['pending', 'ok', 'unknown'].includes(run.replyTo(write) ?? 'ok');

/** Wraps a check of a sentence that names a write, which must be the latest one. */
export const aboutLatest =
  (check: (run: Witness, write: SeenWrite) => boolean): Check =>
  (run, value) =>
    latest(run).value === value && check(run, latest(run));
export const leaderState = (run: Witness) => assertDefined(run.node(newestLeader(run)).node, 'a leader');

/** Counts the leader's voters that are missing from a majority, in the set of voters that lacks the most. */
export function missingFromMajority(run: Witness, counts: (id: string) => boolean): number {
  return Math.max(0, ...run.voterSetsOf(newestLeader(run)).map((voters) => majorityOf(voters) - voters.filter(counts).length));
}
