// Checks the narration's sentences about other options, handovers, and changes of the network or a disk.

import type { Witness } from '../witness.testkit.ts';
import {
  areFrozen,
  type Check,
  count,
  hasRole,
  hasTallies,
  ids,
  inRole,
  isDown,
  leaderState,
  leads,
  newestLeader,
  same,
  subject,
  termOf,
} from './predicates.testkit.ts';

const preCandidates = (run: Witness) => inRole(run, 'preCandidate').filter((id) => !areFrozen(run, id));
const repliesToLeader = (run: Witness, id: string) => run.peersOf(newestLeader(run)).includes(id);
const hasGivenUp = (run: Witness, id: string, ...reasons: string[]) =>
  run.simulation.requests.some(({ to, reason }) => to === id && reasons.includes(reason?.kind ?? ''));
const snapshotIndexOf = (run: Witness, id: string) => (run.node(id).node ?? run.node(id).disk).log.snapshotIndex;
const getsSnapshot = (run: Witness, id: string) => repliesToLeader(run, id) && leaderState(run).progress[id]?.state === 'snapshot';

export const settingClaims: Readonly<Record<string, Check>> = {
  '@ asks? whether (?:it|they) could win.': (run, list) => same(list, preCandidates(run)),
  'So far it would get (.*).': (run, tallies) => hasTallies(run, preCandidates(run)[0] ?? '', ...tallies.split(', ')),
  'A pre-vote doesn’t raise the term.': (run) => preCandidates(run).length > 0,
  'A pre-vote doesn’t raise the term, and nodes that hear @ would say no to @.': (run, leader, id) =>
    hasRole(run, leader, 'leader') && preCandidates(run).includes(id),
  'A node that a majority would vote for starts an election(?: for term #)?.': (run, term) =>
    !term || preCandidates(run).every((id) => termOf(run, id) + 1 === count(term)),
  'With CheckQuorum it steps down within an election timeout.': (run) => leaderState(run).options.checkQuorum,
  'The log is empty until the leader accepts a write.': (run) => run.logOf(newestLeader(run)).length === 0,
  'Entries from older terms are committed together with the first one from term #.': (run, term) =>
    leads(run, newestLeader(run), term) && run.logOf(newestLeader(run)).length > run.committed.length,
  '@ gave up the change of members.': (run, id) => hasGivenUp(run, id, 'silent', 'tooFarBehind'),
  '@ didn’t reply for # ms, so it couldn’t catch up.': (run, id) =>
    run.simulation.requests.some(({ reason }) => reason?.kind === 'silent' && reason.peer === id),
  'The members stay as they were.': (run) => run.simulation.requests.some(({ op, status }) => op === 'change' && status === 'refused'),
  '@ gave up handing over to @.': (run, id) => hasGivenUp(run, id, 'targetTooSlow', 'targetLeft'),
  '@ did not lead within # ms, as far as @ knows.': (run, _target, _ms, id) => hasGivenUp(run, id, 'targetTooSlow'),
  '@ is no voter of @’s configuration any more.': (run, _target, id) => hasGivenUp(run, id, 'targetLeft'),
  'It hands over to @.': (run, id) => leaderState(run).transfer?.target === id,
  '@ takes no commands meanwhile.': (run, id) => Boolean(run.node(id).node?.transfer),
  '@ has everything and was told to start an election.': (run, id) =>
    leaderState(run).transfer?.told === true && run.countMissing(id, run.logOf(newestLeader(run))) === 0,
  '@ first has to confirm that it has saved every entry.': (run, id) => repliesToLeader(run, id) && !leaderState(run).transfer?.told,
  '@ can’t reply, so @ waits for up to an election timeout.': (run, id) => !repliesToLeader(run, id),
  '@ gets the snapshot through #(?:: # of # characters)?.': (run, id, index) =>
    getsSnapshot(run, id) && leaderState(run).progress[id]?.snapshotIndex === count(index),
  'The leader, @, has discarded entry #, which @ needs next.': (run, leader, index, id) =>
    hasRole(run, leader, 'leader') &&
    snapshotIndexOf(run, leader) >= count(index) &&
    run.committed.length - run.countMissing(id, run.committed) === count(index) - 1,
  'It can only send a snapshot instead.': (run) => repliesToLeader(run, subject(run)),
  '@ had discarded old entries, so it sent @ a snapshot up to entry # instead.': (run, from, id, index) =>
    run.elections.some(({ node }) => node === from) && snapshotIndexOf(run, id) >= count(index),
  '@ get a snapshot.': (run, list) => ids(list).every((id) => getsSnapshot(run, id)),
  'A full disk stops a node at its next write, so free up space on @.': (run, list) =>
    ids(list).every((id) => run.node(id).diskMode === 'full'),
  '@’s disk is full.': (run, id) => run.node(id).diskMode === 'full',
  'Its next write will fail, and that stops the node.': (run) => run.node(subject(run)).diskMode === 'full' && !isDown(run, subject(run)),
  '@ has stopped, because its disk is full.': (run, id) => run.node(id).diskMode === 'full' && run.node(id).error === 'a write failed',
  'Free up space before you restart it.': (run) => isDown(run, subject(run)),
  'The network loses (?:every new message|about # % of messages).': (run, percent) =>
    percent
      ? run.simulation.conditions.network.loss === Number(percent) / 100
      : run.nodes.every((from) => run.nodes.every((to) => from === to || run.isDead(from.id, to.id))),
  'Some links lose every new message.': (run) => run.nodes.some((from) => run.nodes.some((to) => run.isDead(from.id, to.id))),
  'Nodes aren’t told of a loss.': () => true,
  'They try again when a timer runs out.': () => true,
};
