// Words the Why panel's answers about why an entry is committed, isn't committed yet, or never will be.

import { truncateText } from '../../../base/truncateText.ts';
import type { Command } from '../../../raft/types.ts';
import type {
  EntryReplicationByVoter,
  EntryReplicationState,
  LogEntryWhyQuestions,
  EntryBeingExplained,
} from '../../../session/facts/why/whyQuestions.ts';
import { joinTexts, say, type RichText } from '../../text.ts';
import { pluralize, capitalize, formatConfigMembers, entries, entry, index, node, nodes, describeQuorumTally, term } from '../nouns.ts';
import type { WhyAnswerBuilderTable } from './answerTable.ts';

/** Names a command for use inside a sentence: `x←7`, `the no-op`. */
export function commandLabel(command: Command): string {
  if (command === null) return 'the no-op';
  const short = (text: string): string => truncateText(text, 16);
  if ('config' in command) return `the configuration ${formatConfigMembers(command.config)}`;
  if ('read' in command) return `the read of ${short(command.read)}`;
  if ('set' in command) return `${short(command.set[0])} = ${short(command.set[1])}`;
  if ('delete' in command) return `delete ${short(command.delete)}`;
  return 'cas' in command ? `cas ${short(command.cas[0])}` : `append to ${short(command.append[0])}`;
}

const named = ({ command, index: at }: EntryBeingExplained): RichText => say`${commandLabel(command)} (${entry(at)})`;

export const entryAnswers: WhyAnswerBuilderTable<LogEntryWhyQuestions> = {
  compacted: ({ node: id, index: at, through, isKept }) => ({
    question: isKept ? say`Why does ${node(id)} still have ${entry(at)}?` : say`Where is ${entry(at)}?`,
    answer: isKept
      ? say`Its snapshot goes up to ${entry(through)}, but it keeps the last entries. As leader, it can send those to a follower that is a little behind, instead of the whole snapshot.`
      : say`${node(id)} has compacted its log up to ${entry(through)}. ${capitalize(entry(at).text)} was committed, and its effect is in the snapshot.`,
  }),
  waits: ({ command, leader, copies, older, paused, stuck }) => ({
    question: say`Why isn’t ${commandLabel(command)} committed yet?`,
    answer:
      older !== null && copies.tally.reached
        ? say`${describeKnownCopies(leader, copies)} But it is from ${term(older.term)}, and ${node(leader)} leads ${term(older.leaderTerm)}: it can only be committed together with ${older.later ? 'a later entry' : 'an entry'} from ${term(older.leaderTerm)}.`
        : joinTexts([
            describeKnownCopies(leader, copies),
            copies.tally.reached ? ['That is enough, but it hasn’t advanced its commitIndex.'] : describeMissingCopies(copies),
            older === null
              ? []
              : say`Copies alone won’t commit it: it is from ${term(older.term)}, so it needs a later entry from ${term(older.leaderTerm)} on a majority.`,
          ]),
    promise: paused
      ? say`${node(leader)} is frozen, so it commits nothing until it resumes.`
      : stuck === null
        ? []
        : say`Only ${stuck.left} of ${stuck.voters} ${stuck.half === 'voters' ? '' : 'voters of the '}${stuck.half} can reply, so ${node(leader)} can’t commit it now.`,
  }),
  committed: ({ node: id, holders, majority, hadOtherVoters, commitIndex, forgot, inOwnTerm, together, ...of }) => ({
    question: say`Why is ${named({ node: id, ...of })} committed?`,
    answer: say`${
      together?.terms
        ? say`It is from ${term(together.terms.term)}, so its own copies weren’t enough for ${node(together.by)}, the leader of ${term(together.terms.leaderTerm)}. But a majority saved ${entry(together.to)}, from the leader’s own term, and that commits every entry before it.`
        : majority === null
          ? say`A majority had it on disk when it was committed.`
          : say`${nodes(holders)} ${pluralize(holders.length, 'has', 'have')} it on disk, and ${describeMajority(majority)}${hadOtherVoters && majority !== 'joint' ? ' of today’s voters' : ''}. ${inOwnTerm === null ? 'A leader has committed it' : say`${node(inOwnTerm.by)} committed it in ${term(inOwnTerm.term)}, the entry’s own term`}. So no node can be elected leader without it, unless someone rewrites a disk.`
    }${commitIndex === null ? '' : say` ${node(id)} ${forgot ? 'knew that before its crash, but doesn’t keep it on disk' : 'itself doesn’t know yet'}: its commitIndex is ${commitIndex}.`}`,
    ...(together?.terms !== null
      ? {}
      : { remark: say`${node(together.by)} committed it in one step with the entries up to ${index(together.to)}.` }),
  }),
  doomed: ({ node: id, command, from, last, mine, theirs, by }) => ({
    question: say`Why will ${commandLabel(command)} be overwritten?`,
    answer: say`At index ${index(from)} ${theirs === null ? 'another entry' : say`an entry from ${term(theirs)}`} is committed, but ${node(id)} has one from ${term(mine)} there. ${
      by === null ? say`Any leader that sends entries to ${node(id)}` : node(by)
    } will make ${node(id)} replace ${entries(from, last)}, unless someone rewrites a disk first.`,
    remark: say`No client got OK for it, so no promise is broken.`,
  }),
  undecided: ({ holders, leader, majority, everyone, rivals, canHolderWin, ...of }) => ({
    question: say`What happens to ${named(of)}?`,
    answer: say`${holders.length === 1 ? 'Only ' : ''}${nodes(holders)} ${pluralize(holders.length, 'has', 'have')} it. ${
      leader === null
        ? everyone
          ? 'So the next leader has it too, and commits it with its own first entry.'
          : rivals.length === 0
            ? 'With the logs as they are now, no node without it can win an election: too many voters have a newer log.'
            : !canHolderWin
              ? 'With the logs as they are now, only a node without it can win an election, and that leader will overwrite it.'
              : say`It can stay if ${holders.length === 1 ? nodes(holders) : 'one of them'} wins the next election. But ${nodes(rivals)} could win without it, and overwrite it.`
        : say`${node(leader.node)}, the leader of ${term(leader.term)}, ${leader.another ? 'has another entry there' : 'doesn’t'}. If ${node(leader.node)} gets to send ${
            leader.another ? 'that one' : 'an entry of its own for that place'
          }, this one is overwritten.`
    }`,
    ...(majority && !everyone && rivals.length > 0 && leader === null
      ? {
          remark: say`A majority has it, but that alone doesn’t make it safe: voters prefer a log that ends in a later term, even a shorter one.`,
        }
      : {}),
  }),
  unsure: ({ same, other, ...of }) => {
    const treat = (ids: readonly string[], what: string): RichText =>
      ids.length === 0 ? [] : say`${nodes(ids)} ${pluralize(ids.length, 'treats', 'treat')} ${what} as committed.`;
    const beliefs = joinTexts([treat(same, 'it'), treat(other, `another entry at ${of.index}`)]);
    return {
      question: say`What happens to ${named(of)}?`,
      answer: say`${beliefs.length === 0 ? `No node treats any entry at ${of.index} as committed yet.` : beliefs}`,
      promise: [],
    };
  },
};

function describeMajority(size: number | 'joint'): string {
  return size === 'joint'
    ? 'that is a majority of both the old and the new voters'
    : `${size} ${pluralize(size, 'is', 'are')} enough for a majority`;
}

/**
 * Describes the copies that the leader knows of, which may be fewer than exist:
 * `S5 knows of its own copy only: 1 of the 3 copies it needs.`
 */
function describeKnownCopies(leader: string, copies: EntryReplicationByVoter): RichText {
  const have = nodesInState(copies, 'counted');
  if (copies.tally.reached) return say`${node(leader)} knows of copies on ${nodes(have)}, a majority.`;
  const of = describeQuorumTally(copies.tally, 'copies');
  if (have.length === 0) return say`${node(leader)} knows of no copy on a voter’s disk yet: ${of}.`;
  if (have.length === 1 && have[0] === leader) return say`${node(leader)} knows of its own copy only: ${of}.`;
  return say`${node(leader)} knows of copies on ${nodes(have)}: ${of}.`;
}

/** Reasons why a node's copy of an entry doesn't count yet, in singular and plural. */
const waiting: Record<Exclude<EntryReplicationState, 'counted'>, readonly [one: string, many: string]> = {
  answering: ['has it on disk and has replied', 'have it on disk and have replied'],
  forgotten: ['has replied, but its disk has lost it since', 'have replied, but their disks have lost it since'],
  unheard: ['has it on disk but no reply has said so yet', 'have it on disk but no reply has said so yet'],
  writing: ['is still writing it to disk', 'are still writing it to disk'],
  unsaved: ['has it only in memory', 'have it only in memory'],
  unsavedReply: ['has replied, but doesn’t have it on disk', 'have replied, but don’t have it on disk'],
  unnoticed: ['has it on disk but hasn’t noticed that yet', 'have it on disk but haven’t noticed that yet'],
  refuses: ['refuses it, because it has lost earlier entries', 'refuse it, because they have lost earlier entries'],
  inFlight: ['has a copy on its way', 'have copies on their way'],
  missing: ['doesn’t have it yet', 'don’t have it yet'],
  beyond: ['is in a later term and refuses it', 'are in a later term and refuse it'],
  cut: ['can’t be reached', 'can’t be reached'],
  repliesCut: ['can’t reply, because its link back is cut', 'can’t reply, because their links back are cut'],
  repliesLost: ['can’t reply, because its link back loses every message', 'can’t reply, because their links back lose every message'],
  down: ['is down', 'are down'],
  paused: ['is frozen', 'are frozen'],
};

/** Describes the copies that don't count yet, with one short sentence for each reason. */
function describeMissingCopies(copies: EntryReplicationByVoter): RichText {
  return joinTexts(
    Object.entries(waiting).map(([state, [one, many]]) => {
      const ids = nodesInState(copies, state as EntryReplicationState);
      return ids.length === 0 ? [] : say`${nodes(ids)} ${pluralize(ids.length, one, many)}.`;
    }),
  );
}

function nodesInState({ states }: EntryReplicationByVoter, wanted: EntryReplicationState): string[] {
  return [...states].filter(([, state]) => state === wanted).map(([id]) => id);
}
