// Checks the narration's sentences about what the menu of a node or a link can cause.

import type { Witness } from '../witness.testkit.ts';
import {
  aboutLatest,
  areFrozen,
  cameBack,
  canCommit,
  type Check,
  contactsOf,
  count,
  hasChangedVoters,
  hasSavedMissed,
  hasTallies,
  ids,
  inRole,
  inStatus,
  isDown,
  isRefused,
  isUnhandled,
  latest,
  leads,
  majorityOf,
  missing,
  missingFromMajority,
  newestLeader,
  same,
  subject,
  votersHaveCopies,
  votersOf,
} from './predicates.testkit.ts';

const hasCommittedLog = (run: Witness, id: string) => run.countMissing(id, run.committed) === 0;
const timeoutOf = (run: Witness, id: string) => run.simulation.timersOf(id).electionAt ?? Infinity;

export const menuClaims: Readonly<Record<string, Check>> = {
  '$ was refused.': aboutLatest(isRefused),
  '@ didn’t add it to its log: .+.': (run) => isRefused(run, latest(run)),
  '@ hasn’t handled it yet.': (run) => isUnhandled(run, latest(run)),
  '@ went down before it handled the write, so your client never got OK.': (run) =>
    latest(run).had.size === 0 && run.replyTo(latest(run)) === 'unknown',
  '# of # voters? ha(?:s|ve) it(?:, but no leader has committed it yet)?.': (run, have, of) =>
    !latest(run).committed && votersHaveCopies(run, latest(run), have, of),
  'The only voter has it(?:, but no leader has committed it yet)?.': (run) =>
    !latest(run).committed && votersHaveCopies(run, latest(run), '1', '1'),
  '@ commits it once it knows that a majority of both the old and the new voters has saved it.': (run, id) =>
    leads(run, id, String(latest(run).entry?.term)) && run.voterSetsOf(id).length === 2,
  '@ is back and has yet to save what it missed.': (run, id) => cameBack(run, id) && missing(run, id) === 0 && !hasSavedMissed(run, id),
  'A crash would lose what is only in its memory.': (run) => !hasSavedMissed(run, subject(run)),
  'Some links are cut.': (run) => run.simulation.conditions.cuts.length > 0,
  '@ can’t (reach|get replies from) @.': (run, id, verb, list) => ids(list).every((other) => !contactsOf(run, id, verb).includes(other)),
  '@ (?:is|are) frozen(?: and can’t know yet)?.': areFrozen,
  '@ (?:is|are) down, @ (?:is|are) frozen.': (run, down, frozen) => ids(down).every((id) => isDown(run, id)) && areFrozen(run, frozen),
  '@ leads term #, but is frozen.': (run, id, term) => leads(run, id, term) && areFrozen(run, id),
  'The others hear no heartbeat from @.': areFrozen,
  'Every node is down.': (run) => run.nodes.every(({ id }) => isDown(run, id)),
  'What was committed is safe on the disks of a majority.': (run) =>
    run.nodes.filter(({ id }) => hasCommittedLog(run, id)).length >= (hasChangedVoters(run) ? 1 : run.majority),
  'Restart a (?:node|majority to go on).': (run) => inStatus(run, 'down').length > 0,
  'Resume a node.': (run) => inStatus(run, 'paused').length > 0,
  'No node can lead: no node is up.': (run) => run.available.length === 0,
  'No node can lead: (?:no voter|only # of \\w+ (nodes|voters)) (?:is|are) up.': (run, up, noun) =>
    (noun !== 'nodes' || run.available.length === count(up)) &&
    run.available.every((id) => timeoutOf(run, id) === Infinity || !run.isQuorum(id, run.available)),
  'An election needs (one(?= vote,)|\\w+(?<!one)) votes?, and nothing more can commit.': (run, needed) =>
    run.nodes.some(({ id }) =>
      [...run.voterSetsOf(id), run.committedVoters].some((voters) => voters.length > 0 && majorityOf(voters) === count(needed)),
    ) && inRole(run, 'leader').every((id) => !canCommit(run, id)),
  'No election timer is running.': (run) => inStatus(run, 'up').every((id) => timeoutOf(run, id) === Infinity),
  'Two majorities have to agree.': (run) => run.voterSetsOf(newestLeader(run)).length === 2,
  'Until entry # is committed, a majority of @ and a majority of @ have to agree.': (run, index, ...lists) =>
    run.node(newestLeader(run)).node?.configIndex === count(index) &&
    lists.every((list, i) => same(list, run.voterSetsOf(newestLeader(run))[i] ?? [])),
  '@ has (.*) the old half, (.*) the new.': hasTallies,
  '@ (?:was|were) removed but (?:doesn’t|don’t) know it, so (?:it|they) still asks? for votes when (?:it|they) times? out.': (run, list) =>
    run.committedVoters.length > 0 && ids(list).every((id) => !run.committedVoters.includes(id) && votersOf(run, id).includes(id)),
  '@ (?:has|have) to catch up to become (?:a voter|voters).': (run, list) =>
    ids(list).every((id) => !votersOf(run, newestLeader(run)).includes(id)),
  'New voters get the log before they count: @ has confirmed # of #.': (run, id, have) =>
    run.node(newestLeader(run)).node?.progress[id]?.matchIndex === count(have),
  'All (nodes|members) that are up have the committed log, up to entry #.': (run, noun, index) =>
    run.committed.length === count(index) &&
    inStatus(run, 'up').every((id) => hasCommittedLog(run, id) || (noun === 'members' && !run.isMemberFor(newestLeader(run), id))),
  'The log is committed up to entry #.': (run, index) => run.committed.length === count(index),
  '@ (?:is|are) behind.': (run, list) => ids(list).every((id) => !hasCommittedLog(run, id)),
  'Enough disks have the next entry, but the leader hasn’t heard yet.': (run) => missingCopies(run, run.committed.length + 1) === 0,
  'Entry # needs # more cop(?:y|ies) to commit.': (run, index, copies) => missingCopies(run, count(index)) === count(copies),
  'Older entries wait.': (run) =>
    (run.logOf(newestLeader(run))[run.committed.length]?.term ?? Infinity) < (run.logOf(newestLeader(run)).at(-1)?.term ?? 0),
  '# entries need # more cop(?:y|ies) to commit.': (run, entries, copies) =>
    missingCopies(run, run.committed.length + count(entries)) >= count(copies),
};

/** Counts the disks that the leader's entry lacks for a majority. */
function missingCopies(run: Witness, index: number): number {
  const leader = newestLeader(run);
  const hasIt = (id: string) => run.wholeLog(run.node(id).disk.log)[index - 1]?.term === run.logOf(leader)[index - 1]?.term;
  return missingFromMajority(run, hasIt);
}
