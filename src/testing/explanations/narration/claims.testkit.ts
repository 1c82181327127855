// Lists every sentence that the narration can show after writes, faults and changes of voters, each with a check of what it claims.

import { assertDefined } from '../../../base/assert.ts';
import { type SeenWrite, valueOf, type Witness } from './witness.testkit.ts';

/** Checks a sentence. `parts` are the groups of its pattern. */
type Check = (run: Witness, ...parts: string[]) => boolean;

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const count = (word: string) => (/^\d/.test(word) ? Number(word) : NUMBERS.indexOf(word.toLowerCase().replace('none', 'no')));
const ids = (list: string): string[] => list.match(/S\d/g) ?? [];
const same = (list: string, nodes: Iterable<string>) => ids(list).join() === [...nodes].sort().join();

const latest = (run: Witness) => assertDefined(run.writes.at(-1), 'a write');
const action = (run: Witness) => assertDefined(run.actions.at(-1), 'an action');
const subject = (run: Witness) => {
  const { command } = action(run);
  return 'node' in command ? (command.node ?? '') : '';
};
const did = (run: Witness, type: string, node = subject(run)) => action(run).command.type === type && subject(run) === node;
const electedSince = (run: Witness) => run.elections.slice(action(run).electionsBefore);
const isDown = (run: Witness, id: string) => run.node(id).status === 'down';
const termOf = (run: Witness, id: string) => (run.node(id).node ?? run.node(id).disk).currentTerm;
const hasRole = (run: Witness, id: string, role: string) => run.node(id).node?.role === role;
const leads = (run: Witness, id: string, term: string) => hasRole(run, id, 'leader') && termOf(run, id) === Number(term);
const inRole = (run: Witness, role: string) => run.nodes.filter(({ id }) => hasRole(run, id, role)).map(({ id }) => id);
const votersOf = (run: Witness, id: string) => [...new Set(run.voterSetsOf(id).flat())];
const votesOf = (run: Witness, id: string, voters: readonly string[] = votersOf(run, id)) =>
  voters.filter((voter) => run.node(id).node?.votes[voter] === true).length;
const majorityOf = (voters: readonly string[]) => (voters.length >> 1) + 1;
const needs = (run: Witness, id: string, needed: string) =>
  run.voterSetsOf(id).length === 1 && majorityOf(votersOf(run, id)) === count(needed);
const followers = (run: Witness, id: string) => run.peersOf(id).filter((peer) => termOf(run, peer) <= termOf(run, id));
const canCommit = (run: Witness, id: string) => run.node(id).status === 'up' && run.isQuorum(id, followers(run, id));
/** Returns the nodes that `id` reaches or gets replies from, as `verb` says. */
const contactsOf = (run: Witness, id: string, verb: string) => (verb.startsWith('reach') ? run.reachedBy(id) : run.peersOf(id));
/** A list that isn't limited to voters or members is true only if every node is a member. */
const listsContacts = (run: Witness, id: string, verb: string, list: string) =>
  same(list, contactsOf(run, id, verb)) &&
  (/voter|members/.test(list) || run.nodes.every((other) => other.id === id || run.isMemberFor(id, other.id)));
const inStatus = (run: Witness, status: string) => run.nodes.filter((node) => node.status === status).map(({ id }) => id);
const areFrozen = (run: Witness, list: string) => ids(list).every((id) => inStatus(run, 'paused').includes(id));
const newestLeader = (run: Witness) => inRole(run, 'leader').sort((a, b) => termOf(run, b) - termOf(run, a))[0] ?? '';
const hasChangedVoters = (run: Witness) => run.actions.some(({ command }) => command.type === 'change');
const cameBack = (run: Witness, id: string) => did(run, 'restart', id) || did(run, 'resume', id);
const hasCommittedLog = (run: Witness, id: string) => run.countMissing(id, run.committed) === 0;
const missing = (run: Witness, id: string) => run.countMissing(id, action(run).committed);
const hasSavedMissed = (run: Witness, id: string) => {
  const saved = run.wholeLog(run.node(id).disk.log);
  return missing(run, id) === 0 && action(run).committed.every(({ index, term }) => saved[index - 1]?.term === term);
};
const missedAndUp = (run: Witness) => action(run).lacking.filter((id) => !isDown(run, id));
/** Nodes that have been removed may be left out. */
const listsMembers = (run: Witness, list: string, nodes: readonly string[]) =>
  hasChangedVoters(run) ? ids(list).every((id) => nodes.includes(id)) : same(list, nodes);
const isHealed = (run: Witness) => did(run, 'heal') && run.nodes.every((from) => run.nodes.every((to) => run.isOpen(from.id, to.id)));
const isGone = (run: Witness, write: SeenWrite) => !write.committed && !run.existsAnywhere(write);
const timeoutOf = (run: Witness, id: string) => run.simulation.timersOf(id).electionAt ?? Infinity;
const tallyIsRight = (run: Witness, tally: string) =>
  [...tally.matchAll(/(S\d) has (\w+)/g)].every(
    ([, id = '', votes = '']) => hasRole(run, id, 'candidate') && votesOf(run, id) === count(votes),
  );
const newestCandidates = (run: Witness) => {
  const all = inRole(run, 'candidate').filter((id) => !areFrozen(run, id));
  return all.filter((id) => all.every((other) => termOf(run, other) <= termOf(run, id)));
};
const hasTallies: Check = (run, id, ...tallies) =>
  run.voterSetsOf(id).every((voters, i) => {
    const [have, needed] = [votesOf(run, id, voters), majorityOf(voters)];
    return tallies[i]?.startsWith(have >= needed ? 'a majority' : `${have} of the ${needed} `);
  });
const cannotWin = (run: Witness, id: string) => hasRole(run, id, 'candidate') && !run.isQuorum(id, run.peersOf(id));

/** Returns whether no log that contains the committed log could contain the write too. */
function conflictsWithCommitted(run: Witness, { entry, committed }: SeenWrite): boolean {
  return entry !== null && !committed && run.committed.some(({ index, term }) => index === entry.index || term > entry.term);
}

const isWaiting = (run: Witness, write: SeenWrite) => !write.committed && run.existsAnywhere(write) && !conflictsWithCommitted(run, write);
const isDoomed = (run: Witness, write: SeenWrite) => run.existsAnywhere(write) && conflictsWithCommitted(run, write);
const hasCopies = (run: Witness, write: SeenWrite, have: string, of: string) =>
  write.holders.length === count(have) && run.nodes.length === count(of) && votersHaveCopies(run, write, have, of);
const votersHaveCopies = (run: Witness, write: SeenWrite, have: string, of: string) =>
  [run.committedVoters, ...run.nodes.map(({ id }) => votersOf(run, id))].some(
    (voters) => voters.length === count(of) && voters.filter((voter) => write.holders.includes(voter)).length === count(have),
  ) || run.nodes.every(({ id }) => isDown(run, id));
const isUnhandled = (run: Witness, write: SeenWrite) => write.entry === null && run.replyTo(write) === 'pending';
const isRefused = (run: Witness, write: SeenWrite) =>
  write.entry === null && !['pending', 'ok', 'unknown'].includes(run.replyTo(write) ?? 'ok');

/** Wraps a check of a sentence that names a write, which must be the latest one. */
const aboutLatest =
  (check: (run: Witness, write: SeenWrite) => boolean): Check =>
  (run, value) =>
    latest(run).value === value && check(run, latest(run));

// In the patterns, `@` is a list of nodes, `#` a number and `$` a write.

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

const clusterClaims: Readonly<Record<string, Check>> = {
  '@ leads term #.': (run, id, term) => leads(run, id, term) && canCommit(run, id),
  '@ leads term #, with # of #.': (run, id, term, by, of) =>
    leads(run, id, term) &&
    votersOf(run, id).filter((each) => [id, ...followers(run, id)].includes(each)).length === count(by) &&
    votersOf(run, id).length === count(of),
  '@ leads term #, but can’t (reach|get replies from) a majority.': (run, id, term, verb) =>
    leads(run, id, term) && !run.isQuorum(id, contactsOf(run, id, verb)),
  '@ leads term #, but can’t commit.': (run, id, term) => leads(run, id, term) && !canCommit(run, id),
  '@ still thinks it leads term #.': (run, id, term) => leads(run, id, term) && run.elections.some((won) => won.term > count(term)),
  'No node leads term # yet.': (run, term) => run.elections.every((each) => each.term !== Number(term)),
  'No node leads term #(?: now)?.': (run, term) => run.nodes.every(({ id }) => !leads(run, id, term)),
  'No node leads yet.': (run) => run.elections.length === 0,
  '@ (?:is|are) down.': (run, list) => ids(list).every((id) => isDown(run, id)),
  '@ has # votes?(?: yet)? and needs #.': (run, id, votes, needed) => tallyIsRight(run, `${id} has ${votes}`) && needs(run, id, needed),
  '(?:The vote is split: )?(S\\d has \\w+ votes?(?:, S\\d has \\w+)+).': tallyIsRight,
  'It takes # to win.': (run, needed) => newestCandidates(run).every((id) => needs(run, id, needed)),
  '# nodes ask for votes.': (run, number) => newestCandidates(run).length === count(number),
  'The one in front has # and needs #.': (run, best, needed) =>
    Math.max(...newestCandidates(run).map((id) => votesOf(run, id))) === count(best) &&
    newestCandidates(run).every((id) => needs(run, id, needed)),
  'No candidate can get # votes.': (run, needed) => {
    const votes = newestCandidates(run).map((id) => votesOf(run, id));
    return newestCandidates(run).every(
      (id) =>
        needs(run, id, needed) && votesOf(run, id) + votersOf(run, id).length - votes.reduce((sum, each) => sum + each) < count(needed),
    );
  },
  '@ asks? for votes and can’t win.': (run, list) => ids(list).every((id) => cannotWin(run, id)),
  '@ can’t (reach|get replies from) a majority, so it can’t win.': (run, id, verb) =>
    cannotWin(run, id) && !run.isQuorum(id, contactsOf(run, id, verb)),
  '@ (?:is|are) in term # already.': (run, list, term) => ids(list).every((id) => termOf(run, id) === count(term)),
  'A node may vote once a term, and only if the candidate’s log is at least as new as its own.': () => true,
  'The followers hear no leader.': (run) => inRole(run, 'leader').every((id) => !canCommit(run, id)),
  '@ will (?:time out first(?: and try again)?|try to lead next).': (run, id) => run.expectNextTimeout(id),
  '@ will time out first and ask for votes in term #.': (run, id, term) => run.expectNextTimeout(id) && count(term) === termOf(run, id) + 1,
  '@ (reaches|gets replies from) (only .*?|no other node|no other voter)(?:, no majority of .*)?, so it can’t commit anything(?: new)?.': (
    run,
    id,
    verb,
    peers,
  ) => listsContacts(run, id, verb, peers) && !run.isQuorum(id, ids(peers)),
  '@ (reaches|gets replies from) (only .*|no other node|no other voter).': (run, id, verb, peers) => listsContacts(run, id, verb, peers),
  '(?:When the network heals, )?@’s higher term will make @ step down(?: once @ hears of it)?.': (run, by, id) =>
    hasRole(run, id, 'leader') && termOf(run, by) > termOf(run, id),
  '(?:Two|Several) nodes think they lead, but only one has a majority.': (run) =>
    inRole(run, 'leader').length > 1 && inRole(run, 'leader').filter((id) => canCommit(run, id)).length <= 1,
  '@ has just told @ that its term is over.': (run, by, id) =>
    run.simulation.inFlight().some(({ message }) => message.from === by && message.to === id && message.term > termOf(run, id)),
  '@ will step down as soon as it hears of the newer term.': (run, id) => run.elections.some(({ term }) => term > termOf(run, id)),
  'A majority voted for @.': (run, id) => run.elections.some((won) => won.node === id && won.votes >= run.majority),
  'As long as the others hear its heartbeats, none of them asks for votes.': (run) => inRole(run, 'leader').length === 1,
};

/** The sentences that take a command from the menu of a node or a link. */
const menuClaims: Readonly<Record<string, Check>> = {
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

const committedConfigs = (run: Witness) =>
  run.committed.flatMap(({ command }) => (command !== null && 'config' in command ? [command.config] : []));
/** Returns whether the last committed configuration ends a change, and has exactly these voters. */
const areCommittedVoters = (run: Witness, list: string) =>
  committedConfigs(run).at(-1)?.votersOutgoing.length === 0 && same(list, run.committedVoters);
/** Returns the voters before the last committed change. These runs start with every node as a voter. */
const formerVoters = (run: Witness) =>
  committedConfigs(run)
    .filter(({ votersOutgoing }) => votersOutgoing.length === 0)
    .at(-2)?.voters ?? run.nodes.map(({ id }) => id);
const lostVote = (run: Witness, id: string) => formerVoters(run).includes(id) && !run.committedVoters.includes(id);

/** The sentences about the end of a change of voters. */
const changeClaims: Readonly<Record<string, Check>> = {
  'Entry # is the new configuration: @ votes?.': (run, index, list) =>
    leaderState(run).configIndex === count(index) && run.committed.length < count(index) && same(list, votersOf(run, newestLeader(run))),
  '@ has no vote in it, so its own copy doesn’t count.': (run, id) => id === newestLeader(run) && !votersOf(run, id).includes(id),
  'It steps down once it has committed the entry.': (run) => !votersOf(run, newestLeader(run)).includes(newestLeader(run)),
  'The new configuration is committed: @ votes?.': areCommittedVoters,
  '@ stepped down, because it is no longer a voter.': (run, id) =>
    lostVote(run, id) && !hasRole(run, id, 'leader') && run.elections.some(({ node }) => node === id),
  '@ (?:was|were) removed.': (run, list) => ids(list).every((id) => lostVote(run, id)),
  '@ (?:is|are) now (?:a voter|voters).': (run, list) =>
    ids(list).every((id) => run.committedVoters.includes(id) && !formerVoters(run).includes(id)),
};

const preCandidates = (run: Witness) => inRole(run, 'preCandidate').filter((id) => !areFrozen(run, id));
const leaderState = (run: Witness) => assertDefined(run.node(newestLeader(run)).node, 'a leader');
const repliesToLeader = (run: Witness, id: string) => run.peersOf(newestLeader(run)).includes(id);
const hasGivenUp = (run: Witness, id: string, ...reasons: string[]) =>
  run.simulation.requests.some(({ to, reason }) => to === id && reasons.includes(reason?.kind ?? ''));
const snapshotIndexOf = (run: Witness, id: string) => (run.node(id).node ?? run.node(id).disk).log.snapshotIndex;
const getsSnapshot = (run: Witness, id: string) => repliesToLeader(run, id) && leaderState(run).progress[id]?.state === 'snapshot';

/** The sentences that take other options, a handover, or a change of the network or a disk. */
const settingClaims: Readonly<Record<string, Check>> = {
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

const highestCommitIndex = (run: Witness) => Math.max(...run.nodes.map(({ node, disk }) => node?.commitIndex ?? disk.log.snapshotIndex));
const thinksCommitted = (run: Witness, id: string, index: string) => run.node(id).node?.commitIndex === count(index);

/** The sentences that take a bug. They report what nodes believe. */
const bugClaims: Readonly<Record<string, Check>> = {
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

/** Counts the leader's voters that are missing from a majority, in the set of voters that lacks the most. */
function missingFromMajority(run: Witness, counts: (id: string) => boolean): number {
  return Math.max(0, ...run.voterSetsOf(newestLeader(run)).map((voters) => majorityOf(voters) - voters.filter(counts).length));
}

/** Counts the disks that the leader's entry lacks for a majority. */
function missingCopies(run: Witness, index: number): number {
  const leader = newestLeader(run);
  const hasIt = (id: string) => run.wholeLog(run.node(id).disk.log)[index - 1]?.term === run.logOf(leader)[index - 1]?.term;
  return missingFromMajority(run, hasIt);
}

/** The rows of *Your writes*, without the name of the write. */
const rowClaims: Readonly<Record<string, (run: Witness, write: SeenWrite, ...parts: string[]) => boolean>> = {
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

function compile<T>(claims: Readonly<Record<string, T>>): (text: string) => { pattern: string; check: T; parts: string[] } | null {
  const table = Object.entries(claims).map(([pattern, check]) => {
    const source = pattern.replaceAll('@', '(S\\d(?:(?:, | and )S\\d)*)').replaceAll('#', '(\\w+)').replaceAll('$', 'x = (\\w+)');
    return { pattern, check, regExp: new RegExp(`^${source.replace(/\.$/, '\\.')}$`) };
  });
  return (text) => {
    const found = table.find(({ regExp }) => regExp.test(text));
    return found === undefined ? null : { ...found, parts: found.regExp.exec(text)?.slice(1) ?? [] };
  };
}

const matchSentence = compile({ ...outcomeClaims, ...clusterClaims, ...menuClaims, ...changeClaims, ...settingClaims, ...bugClaims });
const matchRow = compile(rowClaims);

/** Returns the sentences of `text` that are false or unknown, and earlier predictions that failed. Adds the patterns that occurred to `seen`. */
export function untrueSentences(run: Witness, text: string, seen: Set<string>): string[] {
  const untrue = text.split(/(?<=\.) /).filter((sentence) => {
    const claim = matchSentence(sentence);
    if (claim !== null) seen.add(claim.pattern);
    return claim?.check(run, ...claim.parts) !== true;
  });
  return [...untrue, ...run.failedPredictions.splice(0)];
}

/** Returns the rows of *Your writes* that are false, unknown or about the wrong write. */
export function untrueRows(run: Witness, rows: readonly string[]): string[] {
  const writes = run.writes.slice(-3).reverse();
  if (rows.length !== writes.length) return [`${rows.length} rows for ${writes.length} writes`];
  return rows.filter((row, i) => {
    const write = assertDefined(writes[i], 'a write');
    const claim = matchRow(row.replace(`x = ${write.value}: `, ''));
    return claim?.check(run, write, ...claim.parts) !== true;
  });
}
