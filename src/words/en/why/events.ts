/** What an event did, what a message will do, and what would become of a node. */
import type { NodeId } from '../../../raft/types.ts';
import type { EventQuestions, SupposedStep } from '../../../session/facts/why/whyQuestions.ts';

import type { Foresight, Loss, Poll } from '../../../session/contract/foresight.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { happened, whyLost } from '../happened/happened.ts';
import { messageNoun, spanOf } from '../messages.ts';
import { joined, say, type NamedPart, type Text } from '../../text.ts';
import { agree, entries as entryRange, index, node, nodes, term } from '../nouns.ts';
import { FINDS_NOTHING } from './nodes.ts';
import type { AnswerSentences, Sayings } from './sentences.ts';

export const ofEvents: Sayings<EventQuestions> = {
  event: ({ asks, event, only }) => ({
    question: asked(asks, event),
    answer: happened(only === undefined ? event : { ...event, notes: [only] }),
  }),
  lost: ({ envelope, event, lacks }) => {
    const { from, to } = envelope.message;
    const span = spanOf(lacks);
    return {
      question: say`Why didn’t it arrive?`,
      answer: say`It was lost: ${whyLost(event?.message ?? envelope, 'was')}. ${node(from)} isn’t told.${span === null ? '' : say` ${node(to)} lacks ${entryRange(span.from, span.to)}.`}`,
      remark: say`A leader keeps sending entries until they’re acknowledged.`,
    };
  },
  arrives: ({ foresight }) => ({ question: say`What if it arrived now?`, answer: happened(foresight.event) }),
  whatIf: ({ step, foresight }) => whatIfs[step](foresight),
};

function asked(asks: EventQuestions['event']['asks'], event: TraceEvent): Text {
  const who = event.node === null ? 'it' : node(event.node);
  const from = event.message === null ? 'it' : node(event.message.message.from);
  switch (asks) {
    case 'why':
      return say`Why?`;
    case 'did':
      return say`What did it do?`;
    case 'where':
      return say`Where is it?`;
    case 'stepDown':
      return say`Why did ${who} step down?`;
    case 'refuse':
    case 'ignore':
      return say`Why did ${who} ${asks} ${from}?`;
    case 'vote':
      return say`Why did ${who} vote for ${from}?`;
  }
}

/** A message that can be clicked, with its sender: `S5’s heartbeat`. */
export function sendersMessage({ id, message }: Envelope): Text {
  const noun: NamedPart = { text: messageNoun(message), names: { message: id } };
  return say`${node(message.from)}’s ${noun}`;
}

const whatIfs: { readonly [D in SupposedStep]: (foresight: Foresight) => ReturnType<Sayings<EventQuestions>['whatIf']> } = {
  crash: ({ before, loss, polls }) => ({
    question: say`What if ${node(before.node)} crashed now?`,
    answer: loss === null ? [] : losses(before, loss),
    ...(loss === null ? {} : whatThen(loss, polls)),
  }),
  restart: ({ event, after }) => ({
    question: say`What if ${node(after.node)} restarted now?`,
    answer: event.error === null ? returned(after) : [event.error],
  }),
  campaign: ({ event, after, polls }) => ({
    question: say`What if ${node(after.node)}’s election timer fired now?`,
    answer: happened(event),
    remark: joined(polls.map(pollSentence)),
  }),
  heartbeat: ({ event, after }) => ({ question: say`What if ${node(after.node)}’s heartbeat timer fired now?`, answer: happened(event) }),
  hear: ({ event, after }) => ({
    question: say`What if ${node(after.node)} heard ${event.message === null ? 'it' : sendersMessage(event.message)} now?`,
    answer: happened(event),
  }),
};

/** What a crash takes, and what of it stays on the disk. P Figure 2 */
function losses(
  { node: id, term: own, votedFor }: Foresight['before'],
  { entries, returns, diskTerm, diskVotedFor, diskLastIndex, recovers }: Loss,
): Text {
  const vote = diskVotedFor === null ? 'no vote' : say`its vote for ${node(diskVotedFor)}`;
  const kept = say`${term(diskTerm)}, ${vote} and ${logUpTo(diskLastIndex)}`;
  if (!recovers) return say`Its disk has ${kept}. ${FINDS_NOTHING}`;
  const said: Text[] = [];
  const one = (range: NonNullable<Loss['entries']>) => range.from === range.to;
  if (entries !== null)
    said.push(say`${node(id)} loses ${entryRange(entries.from, entries.to)}: ${one(entries) ? 'it is' : 'they are'} in memory only.`);
  if (returns !== null) {
    said.push(say`Its disk still has ${entryRange(returns.from, returns.to)} as ${one(returns) ? 'it was' : 'they were'} before.`);
  }
  if (diskTerm !== own) said.push(say`It forgets ${term(own)}: its disk says ${term(diskTerm)}.`);
  else if (diskVotedFor !== votedFor)
    said.push(
      say`It forgets ${votedFor === null ? 'that it cleared its vote' : say`its vote for ${node(votedFor)}`}: its disk says ${diskVotedFor === null ? 'none' : node(diskVotedFor)}.`,
    );
  if (said.length > 0) return joined(said);
  return say`${node(id)} loses nothing that counts: its disk has ${kept}. It can rebuild its dictionary from that.`;
}

function logUpTo(last: number): Text {
  return last === 0 ? ['an empty log'] : say`its log up to ${index(last)}`;
}

function whatThen({ leader, goesOn }: Loss, polls: readonly Poll[]): Pick<AnswerSentences, 'remark' | 'promise'> {
  if (leader !== null) {
    return goesOn
      ? { remark: say`${node(leader)} still leads and reaches a majority.`, promise: ['So the cluster keeps working.'] }
      : { remark: say`${node(leader)} still leads, but reaches no majority. So it can’t commit anything new.` };
  }
  const who = (wins: boolean): NodeId[] => polls.filter((poll) => poll.wins === wins).map(({ candidate }) => candidate);
  const [winners, losers] = [who(true), who(false)];
  if (winners.length === 0) return { remark: ['No node that is left could win an election.'] };
  return {
    remark: say`${nodes(winners)} could win the election that follows${losers.length === 0 ? '' : say`, ${nodes(losers)} couldn’t`}.`,
  };
}

function returned({ node: id, term: own, lastIndex, commitIndex, role }: Foresight['after']): Text {
  const dict =
    commitIndex > 0
      ? `Its dictionary comes from its snapshot up to entry ${commitIndex}. It applies later entries once a leader says that they’re committed.`
      : 'Its dictionary is empty until a leader says what is committed. Then the node applies the log again.';
  return say`${node(id)} comes back as a ${role} in ${term(own)} with ${logUpTo(lastIndex)}. ${dict}`;
}

/** Whom a candidate would get, and whether that is enough. P5.2 */
function pollSentence({ candidate, wins, yes, no, ahead, silent, unreached }: Poll): Text {
  const clause = (ids: readonly NodeId[], rest: string): Text[] => (ids.length === 0 ? [] : [say`${nodes(ids)} ${rest}`]);
  const clauses = [
    ...clause(yes, 'would vote for it'),
    ...clause(no, 'would not'),
    ...clause(ahead, 'would name a later term'),
    ...clause(silent, 'wouldn’t answer'),
    ...clause(unreached, `${agree(unreached.length, 'is', 'are')} out of reach`),
  ];
  return say`${joined(clauses, ', ')}${clauses.length === 0 ? '' : ': '}${node(candidate)} ${wins ? 'would win' : 'couldn’t win'}.`;
}
