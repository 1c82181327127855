// The timeline: what the pointer is on, flags, and the whole for those who don't see it.

import type { Command, DictValue, NodeId, Term } from '../../raft/types.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import type { LaneState, SummaryFacts, TipFacts } from '../../session/facts/timeline/timelineCauses.ts';
import type { FlagMark, TimelineAxis } from '../../session/facts/timeline/timelineData.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Breach } from '../../trace/verdict.ts';
import { plain, say, type Text } from '../text.ts';
import { describeRunCommand, formatCommand } from './commandWords.ts';
import { briefly, happened, whyLost } from './happened/happened.ts';
import { messageOnItsWay } from './messageWords.ts';
import { clip, entry, listed, node, nodes, placeText, roleWord, term } from './nouns.ts';
import { violation } from './violations.ts';

export const timeline = {
  label: 'Timeline',
  playhead: 'Playhead',
  zoomOut: 'Zoom out',
  zoomOutTitle: 'Zoom out (−); 0 shows the whole run',
  zoomIn: 'Zoom in',
  zoomInTitle: 'Zoom in (+)',
  /** Beside an election. */
  term: (term: Term) => `term ${term}`,
  /** Left of what the page has at hand. */
  earlier: 'earlier: click to go there',
  /** Beside the election timer that fires before the others. */
  firstTimer: (node: NodeId, at: number) => `${node}’s timer is first, at ${placeText('time', at)}`,
  flag,
  /** What the selected message leads to: the event in which it ends, or that it will arrive. */
  ahead: (event: TraceEvent | null, receiver: NodeId) => (event === null ? `arrives at ${receiver}` : plain(briefly(event))),
  lane,
  tip,
  summary,
};

/** The command, short. Where a client sends to the leader, only what it sends; a message touched by hand is named by its way. */
function flag({ command, toLeader, link, refused }: FlagMark): string {
  const act =
    command.type === 'propose' && toLeader
      ? clip(formatCommand(command.command))
      : link !== null
        ? `${command.type} ${link.from}→${link.to}`
        : describeRunCommand(command);
  return refused ? `${act} (refused)` : act;
}

/** A node's name and what it is, at the left end of its lane. */
function lane({ id, status, role, currentTerm }: NodeFrame, oldLeader: boolean): string {
  const is = status !== 'up' ? status : oldLeader ? 'old leader' : roleWord(role);
  return `${id}, ${is} in term ${currentTerm}`;
}

export interface Tip {
  readonly when: string;
  readonly what: string;
}

function tip(facts: TipFacts): Tip {
  const { axis } = facts;
  switch (facts.kind) {
    case 'event':
      return { when: placeText(axis, axis === 'time' ? facts.event.time : facts.event.id), what: plain(happened(facts.event)) };
    case 'violation': {
      const { time, event, property, detail } = facts.violation;
      return { when: placeText(axis, axis === 'time' ? time : event), what: `${property} is violated. ${plain(breach(detail))}` };
    }
    case 'chapter': {
      const { letter, name, from, to } = facts.chapter;
      return { when: `${placeText(axis, from)} → ${placeText(axis, to)}`, what: `(${letter}) ${name}` };
    }
    case 'lane':
      return { when: placeText(axis, facts.at), what: `${stands(facts.node, facts.state)}${span(axis, facts.state)}.` };
    case 'message':
      return messageTip(facts);
  }
}

function messageTip({ axis, message, endEvent }: Extract<TipFacts, { kind: 'message' }>): Tip {
  const { envelope, from, to, end } = message;
  const what = plain(messageOnItsWay(envelope));
  const left = placeText(axis, from);
  const when = to === null || end === 'lost' ? left : `${left} → ${placeText(axis, to)}`;
  switch (end) {
    case 'delivered':
      return { when, what: endEvent === null ? `${what}.` : plain(happened(endEvent)) };
    case 'lost':
      return { when, what: `${what} is lost: ${plain(whyLost(envelope))}.` };
    case 'lostOnArrival':
      // The event knows the reason.
      return { when, what: `${what} is lost: ${plain(whyLost(endEvent?.message ?? envelope))}.` };
    case 'dropped':
      return { when, what: `${what} was dropped by hand.` };
    case 'inbox':
      return { when, what: `${what} waits in its inbox: ${envelope.message.to} is paused.` };
    case 'waiting':
      return { when, what: `${what} is waiting to be delivered.` };
    case 'flying':
      return { when, what: `${what} is on its way.` };
  }
}

/** `S1 leads term 4`; no full stop. */
function stands(id: NodeId, state: LaneState): string {
  if (state.kind === 'down') return `${id} is down`;
  if (state.kind === 'notYet') return `${id} isn’t in the cluster yet`;
  const { segment, untouched, replaced } = state;
  const { role, term, paused, old } = segment;
  const rest = paused ? ', paused' : '';
  if (role === 'leader') {
    return replaced
      ? `${id} still thinks it leads term ${term}${rest}`
      : `${id} leads term ${term}${old ? ', but can’t commit' : ''}${rest}`;
  }
  if (term === 0 && role === 'follower')
    return `${id} ${untouched ? 'is waiting for the first election' : 'hasn’t heard of any term yet'}${rest}`;
  return `${id} is a ${roleWord(role)} in term ${term}${rest}`;
}

/** From when to when it stands so. */
function span(axis: TimelineAxis, state: LaneState): string {
  if (state.kind !== 'up') return '';
  const { from, to } = state.segment;
  return to === null ? ` (since ${placeText(axis, from)})` : ` (${placeText(axis, from)} – ${placeText(axis, to)})`;
}

function summary({ axis, cursor, nodes, elections, commits, flags }: SummaryFacts): string {
  const at = (place: number) => `at ${placeText(axis, place)}`;
  const held = elections.map((each) => `${each.node} for term ${each.term} ${at(each.at)}`);
  const committed = commits.map((each) => `${each.node} up to ${each.to} ${at(each.at)}`);
  const done = flags.map((each) => `${flag(each)} ${at(each.at)}`);
  return [
    `At ${placeText(axis, cursor)}:`,
    ...nodes.map(({ node, state }) => `${stands(node, state)}.`),
    held.length > 0 ? `Last elections: ${plain(listed(held))}.` : 'No election yet.',
    ...(committed.length > 0 ? [`Last commits: ${plain(listed(committed))}.`] : []),
    ...(done.length > 0 ? [`Last actions: ${plain(listed(done))}.`] : []),
  ].join(' ');
}

// How a property was broken, as the page says it. Documents have the sentences of violations.ts, which compare entries and data as they
// are written there; a reader is told what they say.

export function breach(of: Breach): Text {
  switch (of.kind) {
    case 'commitsOther':
    case 'appliesOther':
      return say`${capitalEntry(of.entry.index)} is ${does(of.entry.command)} on ${node(of.node)} and ${does(of.otherEntry.command)} on ${node(of.other)}, and both have committed it.`;
    case 'committedTwoWays':
      return say`The run begins with ${entry(of.entry.index)} committed as ${does(of.entry.command)} on ${node(of.node)} and as ${does(of.otherEntry.command)} on ${node(of.other)}.`;
    case 'entriesDiffer':
      return say`${capitalEntry(of.entry.index)} from ${term(of.entry.term)} is ${does(of.entry.command)} on ${node(of.node)} and ${does(of.otherEntry.command)} on ${node(of.other)}.`;
    case 'dictsDiffer':
      return say`${node(of.node)} and ${node(of.other)} have applied the same entries, up to ${of.lastApplied}. But ${apart(of.dict, of.otherDict, of.node, of.other)}`;
    case 'otherEffect':
      return say`After the committed entries up to ${of.index}, ${of.key} should be ${wanted(of.wanted)}. On ${node(of.node)} it is ${held(of.has)}.`;
    case 'effectTwice':
      return say`The command in ${entry(of.index)} came twice, and ${node(of.node)} has carried it out twice: ${of.key} is ${held(of.has)} now.`;
    case 'snapshotHoldsOther':
      return say`${node(of.node)}’s snapshot up to ${entry(of.index)} doesn’t match the committed entries.`;
    case 'electedWithoutQuorum':
      return say`${node(of.node)} became leader of ${term(of.term)} without a majority: ${of.voters.length === 0 ? 'no node' : say`only ${nodes(of.voters)}`} voted for it.`;
    case 'secondVote':
      return say`${node(of.node)} voted twice in ${term(of.term)}: first for ${node(of.first)}, and now for ${node(of.second)}.`;
    case 'commitsOfOldTerm':
      return say`${node(of.node)} leads ${term(of.currentTerm)}, but committed ${entry(of.index)} from ${term(of.term)} by counting its copies.`;
    case 'leaderLacks':
      return say`${node(of.node)} ${of.past ? 'led' : 'leads'} ${term(of.term)} without ${entry(of.index)} from ${term(of.entryTerm)}, which ${node(of.committedBy)} committed in ${term(of.commitTerm)}.`;
    case 'cutCommitted':
      return say`${node(of.node)} deleted ${entry(of.index)} from its ${of.where}, but ${node(of.other)} had committed that entry in ${term(of.commitTerm)}.`;
    case 'cutBelowCommitIndex':
      return say`${node(of.node)} deleted ${entry(of.index)} from its ${of.where}, though it had committed entries up to ${of.commitIndex}.`;
    case 'changedTooSoon':
      return say`${node(of.node)} changed the members with ${entry(of.index)}, before it had committed an entry from its own ${term(of.term)}.`;
    default:
      return violation(of);
  }
}

function capitalEntry(index: number): ReturnType<typeof entry> {
  return { ...entry(index), text: `Entry ${index}` };
}

/** `x=1`, `delete x`, `an empty entry` */
function does(command: Command): string {
  if (command === null) return 'an empty entry';
  return 'set' in command ? `${command.set[0]}=${command.set[1]}` : formatCommand(command);
}

function held(value: DictValue | null | undefined): string {
  if (value === null || value === undefined) return 'nothing';
  return typeof value === 'string' ? value : `the list ${value.join(', ')}`;
}

function wanted(mark: Extract<Breach, { kind: 'otherEffect' }>['wanted']): string {
  if (mark === null || typeof mark === 'string') return held(mark);
  return `a list of ${mark.length} that ends with ${mark.last ?? 'nothing'}`;
}

/** The first key on which they differ. Both are dicts as JSON: lists of keys with their values. */
function apart(dict: string, otherDict: string, id: string, other: string): Text {
  const read = (text: string) => new Map(JSON.parse(text) as [string, DictValue][]);
  const [mine, theirs] = [read(dict), read(otherDict)];
  const key = [...mine.keys(), ...theirs.keys()].find((each) => held(mine.get(each)) !== held(theirs.get(each)));
  return key === undefined
    ? ['their data differs.']
    : say`${key} is ${held(mine.get(key))} on ${node(id)} and ${held(theirs.get(key))} on ${node(other)}.`;
}
