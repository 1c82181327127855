/** Why an entry is committed, isn't yet, or never will be. */
import type { Command } from '../../../raft/types.ts';
import type { Copies, CopyState, EntryQuestions, OfEntry } from '../../../session/facts/why/whyQuestions.ts';
import { agree, capital, clip, configLabel, entries, entry, index, node, nodes, term } from '../nouns.ts';
import { joined, say, type Text } from '../../text.ts';
import { tallyClause } from '../tally.ts';
import type { Sayings } from './sentences.ts';

/** A command inside a sentence: `x←7`, `the no-op`. */
export function commandLabel(command: Command): string {
  if (command === null) return 'the no-op';
  const short = (text: string): string => clip(text, 16);
  if ('config' in command) return `the configuration ${configLabel(command.config)}`;
  if ('read' in command) return `the read of ${short(command.read)}`;
  if ('set' in command) return `${short(command.set[0])}←${short(command.set[1])}`;
  if ('delete' in command) return `delete ${short(command.delete)}`;
  return 'cas' in command ? `cas ${short(command.cas[0])}` : `append to ${short(command.append[0])}`;
}

const named = ({ command, index: at }: OfEntry): Text => say`${commandLabel(command)} (${entry(at)})`;

export const ofEntries: Sayings<EntryQuestions> = {
  compacted: ({ node: id, index: at, through }) => ({
    question: say`Where is ${entry(at)}?`,
    answer: say`${node(id)} has compacted its log up to ${entry(through)}. ${capital(entry(at).text)} was committed, and its effect is in the snapshot.`,
  }),
  waits: ({ command, leader, copies, older, paused, stuck }) => ({
    question: say`Why isn’t ${commandLabel(command)} committed yet?`,
    answer:
      older !== null && copies.tally.reached
        ? say`${counts(leader, copies)} But it is from ${term(older.term)}, and ${node(leader)} leads ${term(older.leaderTerm)}: it can only be committed together with ${older.later ? 'a later entry' : 'an entry'} from ${term(older.leaderTerm)}.`
        : joined([counts(leader, copies), missing(copies)]),
    promise: paused
      ? say`${node(leader)} is paused, so nothing is committed until it resumes.`
      : stuck === null
        ? []
        : say`Only ${stuck.left} of ${stuck.voters} ${stuck.half === 'voters' ? '' : 'voters of the '}${stuck.half} can answer, so ${node(leader)} can’t commit it now.`,
  }),
  committed: ({ node: id, holders, majority, commitIndex, together, ...of }) => ({
    question: say`Why is ${named({ node: id, ...of })} committed?`,
    answer: say`${
      majority === null
        ? say`A majority had it on disk when it was committed.`
        : say`${nodes(holders)} ${agree(holders.length, 'has', 'have')} it on disk, and ${majority} ${agree(majority, 'is', 'are')} enough for a majority. So no node can be elected leader without it.`
    }${commitIndex === null ? '' : say` ${node(id)} itself doesn’t know yet: its commitIndex is ${commitIndex}.`}`,
    ...(together === null
      ? {}
      : { remark: say`${node(together.by)} committed it in one step with the entries up to ${index(together.to)}.` }),
  }),
  doomed: ({ node: id, command, from, last, mine, theirs, by }) => ({
    question: say`Why will ${commandLabel(command)} be overwritten?`,
    answer: say`At index ${index(from)} ${theirs === null ? 'another entry' : say`an entry from ${term(theirs)}`} is committed, but ${node(id)} has one from ${term(mine)} there. ${
      by === null ? 'The next leader' : node(by)
    } will make ${node(id)} replace ${entries(from, last)}.`,
    remark: say`No client was told that it’s done, so no promise is broken.`,
  }),
  undecided: ({ holders, leader, majority, everyone, ...of }) => ({
    question: say`What happens to ${named(of)}?`,
    answer: say`${holders.length === 1 ? 'Only ' : ''}${nodes(holders)} ${agree(holders.length, 'has', 'have')} it. ${
      leader === null
        ? everyone
          ? 'So the next leader has it too, and commits it with its own first entry.'
          : say`It can stay if ${holders.length === 1 ? nodes(holders) : 'one of them'} wins the next election. If another node wins, it can be overwritten.`
        : say`${node(leader.node)}, the leader of ${term(leader.term)}, ${leader.another ? 'has another entry there' : 'doesn’t'}. If ${node(leader.node)} gets to send ${
            leader.another ? 'that one' : 'an entry of its own for that place'
          }, this one is overwritten.`
    }`,
    ...(majority && !everyone && leader === null
      ? { remark: say`A majority has it, but no leader has counted the copies. That alone doesn’t make it safe.` }
      : {}),
  }),
  outrun: ({ committed, ...of }) => ({
    question: say`What happens to ${named(of)}?`,
    answer: say`The log is committed up to ${entry(committed)}, and the nodes that know it have compacted this part. So a leader will send its snapshot, which replaces this entry.`,
  }),
  unsure: ({ same, other, ...of }) => {
    const treat = (ids: readonly string[], what: string): Text =>
      ids.length === 0 ? [] : say`${nodes(ids)} ${agree(ids.length, 'treats', 'treat')} ${what} as committed.`;
    const beliefs = joined([treat(same, 'it'), treat(other, `another entry at ${of.index}`)]);
    return {
      question: say`What happens to ${named(of)}?`,
      answer: say`${beliefs.length === 0 ? `No node treats any entry at ${of.index} as committed yet.` : beliefs}`,
      promise: [],
    };
  },
};

/** What the leader knows, which is less than what is so: `S5 knows of its own copy only: 1 of the 3 copies it needs.` */
function counts(leader: string, copies: Copies): Text {
  const have = among(copies, 'counted');
  if (copies.tally.reached) return say`${node(leader)} knows of copies on ${nodes(have)}, a majority.`;
  const of = tallyClause(copies.tally, 'copies');
  if (have.length === 0) return say`${node(leader)} knows of no copy on a disk yet: ${of}.`;
  if (have.length === 1 && have[0] === leader) return say`${node(leader)} knows of its own copy only: ${of}.`;
  return say`${node(leader)} knows of copies on ${nodes(have)}: ${of}.`;
}

/** What the copies that don't count yet wait for: of one node, of several. */
const waiting: Record<Exclude<CopyState, 'counted'>, readonly [one: string, many: string]> = {
  answering: ['has it on disk and has answered', 'have it on disk and have answered'],
  unheard: ['has it on disk but hasn’t said so yet', 'have it on disk but haven’t said so yet'],
  writing: ['is still writing it to disk', 'are still writing it to disk'],
  inFlight: ['has a copy on its way', 'have copies on their way'],
  missing: ['doesn’t have it yet', 'don’t have it yet'],
  beyond: ['is in a later term and refuses it', 'are in a later term and refuse it'],
  cut: ['can’t be reached', 'can’t be reached'],
  down: ['is down', 'are down'],
  paused: ['is paused', 'are paused'],
};

/** A short sentence for each. */
function missing(copies: Copies): Text {
  return joined(
    Object.entries(waiting).map(([state, [one, many]]) => {
      const ids = among(copies, state as CopyState);
      return ids.length === 0 ? [] : say`${nodes(ids)} ${agree(ids.length, one, many)}.`;
    }),
  );
}

function among({ states }: Copies, wanted: CopyState): string[] {
  return [...states].filter(([, state]) => state === wanted).map(([id]) => id);
}
