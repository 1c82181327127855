// The headlines of the fuzzer's counterexamples that violate an invariant.

import type { Violation } from '../../trace/verdict.ts';
import { type RichText, say } from '../text.ts';
import { entry, node, term } from './nouns.ts';

/** The title depends on the kind of violation, because one property can be violated in unrelated ways. */
export function violationTitle({ detail: of, property, nodes: [first = ''] }: Violation): RichText {
  const who = node('node' in of ? of.node : first);
  if (of.kind === 'secondLeader') return say`${node(of.first)} and ${who} both lead ${term(of.term)}`;
  if (of.kind === 'secondVote') return say`${who} ${of.shown === 'disk' ? 'saved a second vote for' : 'voted twice in'} ${term(of.term)}`;
  if (of.kind === 'voteTakenBack') return say`${who} forgot its vote in ${term(of.term)}`;
  if (of.kind === 'leaderLacks') return say`${who} ${of.past ? 'led' : 'leads'} without the committed ${entry(of.index)}`;
  if (of.kind === 'commitsWithoutQuorum') return say`${who} committed ${entry(of.index)} without a majority`;
  if (of.kind === 'fell') return say`${who}’s ${of.what} decreased`;
  if (of.kind === 'matchFell') return say`${who}’s matchIndex for ${node(of.peer)} decreased`;
  const mixed = say`${who}’s log is a mix of two leaders’ logs`;
  const deleted = say`${who} deleted a committed entry`;
  const miscounted = say`${who} counts an entry that a follower doesn’t have`;
  const unsaved = say`${who} sent a message before saving its state`;
  const mismatched = say`${who} acknowledged entries while its log and disk differ`;
  const wrongReply = say`A client got a wrong reply`;
  const titles: Partial<Record<typeof of.kind, RichText>> = {
    electedWithoutQuorum: say`${who} leads without a majority`,
    leadsWithoutOwnVote: say`${who} leads without its own vote`,
    wonAndDoesNotLead: say`${who} won an election and doesn’t lead`,
    savesOldVote: say`${who} saved a new term with its old vote`,
    campaignsUnasked: say`${who} began an election without a majority of pre-votes`,
    preVoteBinds: say`A pre-vote changed ${who}’s term or vote`,
    commitsOfOldTerm: say`${who} committed an entry from an earlier term by counting its copies`,
    leaderOverwrites: say`${who} overwrote its own log as leader`,
    entriesDiffer: say`Two different entries have the same index and term`,
    entriesBeforeDiffer: mixed,
    snapshotFollowedByOther: mixed,
    snapshotHoldsOther: say`${who}’s snapshot has wrong data`,
    snapshotsDiffer: say`Two snapshots of the same entries differ`,
    commitsOther: say`${who} committed the wrong entry`,
    appliesOther: say`${who} applied the wrong entry`,
    appliesOutOfOrder: say`${who} applied entries out of order`,
    dictsDiffer: say`${who} has different data from the other nodes`,
    otherEffect: say`${who}’s data doesn’t match the committed entries`,
    restoredOther: say`${who}’s data doesn’t match its snapshot`,
    cutCommitted: deleted,
    cutIntoSnapshot: deleted,
    cutBelowCommitIndex: deleted,
    matchBeyondDisk: miscounted,
    matchOfOtherTerm: miscounted,
    voteNotDurable: unsaved,
    installedNotDurable: unsaved,
    acknowledgedNotDurable: unsaved,
    acknowledgedOther: mismatched,
    acknowledgedAfterOther: mismatched,
    changedTooSoon: say`${who} changed the members too early`,
    goesByOther: say`${who} uses the wrong list of members`,
    effectTwice: say`${who} applied a command twice`,
    noOrder: wrongReply,
    answeredTwoWays: wrongReply,
  };
  return titles[of.kind] ?? say`${who} broke ${property}`;
}
