// Checks the narration's sentences about leaders and elections.

import type { Witness } from '../witness.testkit.ts';
import {
  areFrozen,
  canCommit,
  type Check,
  contactsOf,
  count,
  followers,
  hasRole,
  ids,
  inRole,
  isDown,
  leads,
  majorityOf,
  same,
  termOf,
  votersOf,
  votesOf,
} from './predicates.testkit.ts';

const needs = (run: Witness, id: string, needed: string) =>
  run.voterSetsOf(id).length === 1 && majorityOf(votersOf(run, id)) === count(needed);
/** A list that isn't limited to voters or members is true only if every node is a member. */
const listsContacts = (run: Witness, id: string, verb: string, list: string) =>
  same(list, contactsOf(run, id, verb)) &&
  (/voter|members/.test(list) || run.nodes.every((other) => other.id === id || run.isMemberFor(id, other.id)));
const isOwnVoteUnsaved = (run: Witness, id: string) => {
  const { node, disk } = run.node(id);
  return node?.role === 'candidate' && node.votedFor === id && (disk.currentTerm < node.currentTerm || disk.votedFor !== id);
};
const tallyIsRight = (run: Witness, tally: string) =>
  [...tally.matchAll(/(S\d) hasn’t saved/g)].every(([, id = '']) => isOwnVoteUnsaved(run, id)) &&
  [...tally.matchAll(/(S\d) has (\w+)/g)].every(
    ([, id = '', votes = '']) => hasRole(run, id, 'candidate') && votesOf(run, id) === count(votes),
  );
const newestCandidates = (run: Witness) => {
  const all = inRole(run, 'candidate').filter((id) => !areFrozen(run, id));
  return all.filter((id) => all.every((other) => termOf(run, other) <= termOf(run, id)));
};
const cannotWin = (run: Witness, id: string) => hasRole(run, id, 'candidate') && !run.isQuorum(id, run.peersOf(id));

export const clusterClaims: Readonly<Record<string, Check>> = {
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
  '@ hasn’t saved its own vote yet(?: and needs #)?.': (run, id, needed) =>
    isOwnVoteUnsaved(run, id) && (!needed || needs(run, id, needed)),
  '(?:The vote is split: )?(S\\d (?:has \\w+ votes?|hasn’t saved its own vote yet)(?:, S\\d (?:has \\w+|hasn’t saved its own vote yet))+).':
    tallyIsRight,
  'None has saved its own vote yet.': (run) => newestCandidates(run).every((id) => isOwnVoteUnsaved(run, id)),
  'It takes # to win.': (run, needed) => newestCandidates(run).every((id) => needs(run, id, needed)),
  '# nodes (?:ask for votes|are candidates).': (run, number) => newestCandidates(run).length === count(number),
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
