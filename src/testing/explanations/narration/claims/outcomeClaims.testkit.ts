// Checks the narration's sentences about what became of the user's writes, faults and repairs.

import { type SeenWrite, valueOf, type Witness } from '../witness.testkit.ts';
import {
  aboutLatest,
  action,
  cameBack,
  type Check,
  count,
  did,
  hasChangedVoters,
  hasRole,
  hasSavedMissed,
  ids,
  isDown,
  isRefused,
  isUnhandled,
  latest,
  leads,
  missing,
  same,
  subject,
  termOf,
  votersHaveCopies,
} from './predicates.testkit.ts';

const electedSince = (run: Witness) => run.elections.slice(action(run).electionsBefore);
const missedAndUp = (run: Witness) => action(run).lacking.filter((id) => !isDown(run, id));
/** Nodes that have been removed may be left out. */
const listsMembers = (run: Witness, list: string, nodes: readonly string[]) =>
  hasChangedVoters(run) ? ids(list).every((id) => nodes.includes(id)) : same(list, nodes);
const isHealed = (run: Witness) => did(run, 'heal') && run.nodes.every((from) => run.nodes.every((to) => run.isOpen(from.id, to.id)));
const isGone = (run: Witness, write: SeenWrite) => !write.committed && !run.existsAnywhere(write);

/** Returns whether no log that contains the committed log could contain the write too. */
function conflictsWithCommitted(run: Witness, { entry, committed }: SeenWrite): boolean {
  return entry !== null && !committed && run.committed.some(({ index, term }) => index === entry.index || term > entry.term);
}

const isWaiting = (run: Witness, write: SeenWrite) => !write.committed && run.existsAnywhere(write) && !conflictsWithCommitted(run, write);
const isDoomed = (run: Witness, write: SeenWrite) => run.existsAnywhere(write) && conflictsWithCommitted(run, write);
const hasCopies = (run: Witness, write: SeenWrite, have: string, of: string) =>
  write.holders.length === count(have) && run.nodes.length === count(of) && votersHaveCopies(run, write, have, of);

export const outcomeClaims: Readonly<Record<string, Check>> = {
  '$ is waiting.': aboutLatest(isWaiting),
  '$ can no longer be committed.': aboutLatest(isDoomed),
  '$ is committed.': aboutLatest((run, write) => write.committed && run.replyTo(write) !== 'unknown'),
  '$ is committed, although your client got no OK.': aboutLatest((run, write) => write.committed && run.replyTo(write) === 'unknown'),
  '$ is gone.': aboutLatest(isGone),
  '$ survived the crash.': aboutLatest(
    (run, { value }) => did(run, 'crash') && action(run).committed.some((entry) => valueOf(entry) === value),
  ),
  '(?:Only )?# of # nodes ha(?:s|ve) it.': (run, have, of) => hasCopies(run, latest(run), have, of),
  '# of # nodes ha(?:s|ve) it, but no leader has committed it yet.': (run, have, of) =>
    hasCopies(run, latest(run), have, of) && !latest(run).committed,
  'It takes # to commit it.': (run, needed) => count(needed) === run.majority && latest(run).holders.length < run.majority,
  '@ commits it once it knows that a majority has saved it.': (run, id) =>
    leads(run, id, String(latest(run).entry?.term)) && run.voterSetsOf(id).length === 1,
  'No node has it in its log, but a message or a disk still has a copy.': (run) =>
    latest(run).holders.length === 0 && run.existsAnywhere(latest(run)),
  'Your client got no OK, but it may still be committed.': (run) => run.replyTo(latest(run)) === 'unknown' && isWaiting(run, latest(run)),
  '@ still ha(?:s|ve) it.': (run, list) => same(list, latest(run).holders),
  'A newer leader has committed a conflicting entry.': (run) => conflictsWithCommitted(run, latest(run)),
  'A majority saved it, so every later leader will have it.': (run) =>
    latest(run).committed && latest(run).saved.size >= (hasChangedVoters(run) ? 1 : run.majority),
  'Your client got OK.': (run) => run.replyTo(latest(run)) === 'ok',
  '@ hasn’t replied to your client yet.': (run, id) => run.replyTo(latest(run)) === 'pending' && run.simulation.requests.at(-1)?.to === id,
  'A write without OK hasn’t necessarily failed.': (run) => latest(run).committed,
  'Only @ had it.': (run, list) => same(list, latest(run).had),
  '# of # isn’t a majority, so it was never committed, and your client never got OK.': (run, had, of) =>
    count(had) === latest(run).had.size && count(of) === run.nodes.length && count(had) < run.majority && run.replyTo(latest(run)) !== 'ok',
  '@ had it, but no leader committed it, and your client never got OK.': (run, list) =>
    same(list, latest(run).had) && run.replyTo(latest(run)) !== 'ok',
  '@ went down before saving it to disk.': (run, list) => same(list, latest(run).crashedWithIt) && latest(run).saved.size === 0,
  '@ won term # without it, and @ had to delete it.': (run, id, term, list) =>
    same(list, latest(run).deleted) &&
    run.elections.some(
      (won) => won.node === id && won.term === count(term) && won.log.every((entry) => valueOf(entry) !== latest(run).value),
    ),
  'Entry # is a no-op, an empty entry that a new leader adds.': (run, index) =>
    latest(run).holders.every((id) => run.logOf(id)[count(index) - 1]?.command === null),
  '@ is down, but @ already had it when it won the election.': (run, old, next) =>
    isDown(run, old) &&
    electedSince(run).some(({ node, log }) => node === next && log.some((entry) => valueOf(entry) === latest(run).value)),
  'A node without it couldn’t have won.': (run) => latest(run).committed,
  'The leader is down.': (run) =>
    did(run, 'crash') &&
    isDown(run, subject(run)) &&
    action(run).leaders.includes(subject(run)) &&
    electedSince(run).every(({ term }) => term < termOf(run, subject(run))),
  'A new one needs the votes of a majority, which can take several elections.': (run) =>
    electedSince(run).every(({ term }) => term < termOf(run, subject(run))),
  '@ took over from @.': (run, next, old) =>
    did(run, 'crash', old) && action(run).leaders.includes(old) && electedSince(run).some(({ node }) => node === next),
  '@ is still down.': isDown,
  '@ (?:is|are) partitioned from the rest.': (run, list) => {
    const { cuts } = run.simulation.conditions;
    const side = ids(list);
    return (
      cuts.length === 2 * side.length * (run.nodes.length - side.length) &&
      cuts.every(({ from, to }) => side.includes(from) !== side.includes(to))
    );
  },
  '@ is back.': (run, id) => cameBack(run, id) && !isDown(run, id),
  'It missed no committed entry.': (run) => !action(run).lacking.includes(subject(run)),
  '@ is back and has missed # entr(?:y|ies).': (run, id, entries) =>
    cameBack(run, id) && missing(run, id) === count(entries) && count(entries) > 0,
  'The leader, @, is bringing it up to date.': (run, id) =>
    hasRole(run, id, 'leader') && run.peersOf(id).includes(subject(run)) && missing(run, id) === 0,
  'It needs a leader that can send (?:it|them).': (run) => missing(run, subject(run)) > 0,
  '@ ha(?:s|ve) caught up.': (run, list) =>
    (cameBack(run, list) || (isHealed(run) && listsMembers(run, list, missedAndUp(run)))) &&
    ids(list).every((id) => action(run).lacking.includes(id) && hasSavedMissed(run, id)),
  'It now has everything that was committed before it came back.': (run) => missing(run, subject(run)) === 0,
  '(?:It|They) now ha(?:s|ve) everything that was committed before the network healed.': (run) =>
    missedAndUp(run)[hasChangedVoters(run) ? 'some' : 'every']((id) => missing(run, id) === 0),
  'The network has healed.': isHealed,
  'The network has healed, but @ (?:is|are) still behind.': (run, list) =>
    isHealed(run) &&
    listsMembers(
      run,
      list,
      missedAndUp(run).filter((id) => !hasSavedMissed(run, id)),
    ),
};

/** The rows of *Your writes*, without the name of the write. */
export const rowClaims: Readonly<Record<string, (run: Witness, write: SeenWrite, ...parts: string[]) => boolean>> = {
  'waiting, on # of #': (run, write, have, of) => isWaiting(run, write) && hasCopies(run, write, have, of),
  'waiting, on all #': (run, write, all) => isWaiting(run, write) && hasCopies(run, write, all, all),
  'committed, on # of #': (run, write, have, of) => write.committed && hasCopies(run, write, have, of),
  'committed, on all #': (run, write, all) => write.committed && hasCopies(run, write, all, all),
  '(waiting|committed), on (?:# of|all) # voters?': (run, write, state, have, of) =>
    (state === 'waiting' ? isWaiting(run, write) : write.committed) && votersHaveCopies(run, write, have || of, of),
  'waiting for @': isUnhandled,
  'refused by @': isRefused,
  'can’t be committed': isDoomed,
  'lost, never saved': (run, write) => isGone(run, write) && write.deleted.size === 0 && write.saved.size === 0,
  'deleted from @': (run, write, list) => isGone(run, write) && same(list, write.deleted),
};
