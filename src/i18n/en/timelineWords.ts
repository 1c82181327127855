// Defines the timeline's texts: its labels, its tooltips, the flags that mark commands such as crashes, and its summary for screen readers.

import { truncateText } from '../../base/truncateText.ts';
import type { DictCommand, NodeId, Term } from '../../raft/types.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import type { TimelineNodeState, TimelineSummary, TimelineTooltipFacts } from '../../session/facts/timeline/timelineDescriptions.ts';
import type { CommandMark, TimelineAxis } from '../../session/facts/timeline/timelineData.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { plainText } from '../text.ts';
import { describeRunCommand } from './commandWords.ts';
import { formatLogEntryCommand } from './entryCommandWords.ts';
import { describeEventBriefly, describeEvent, messageLossReason } from './events/describeEvent.ts';
import { messageWithRoute } from './messageWords.ts';
import { joinWithAnd, formatTimelinePosition, roleWord } from './nouns.ts';
import { explainViolationInRun } from './violations.ts';

export const timelineWords = {
  label: 'Timeline',
  playhead: 'Playhead',
  zoomOut: 'Zoom out',
  zoomOutTitle: 'Zoom out (−); 0 shows the whole run',
  zoomIn: 'Zoom in',
  zoomInTitle: 'Zoom in (+)',
  /** Labels an election's mark. */
  term: (term: Term) => `term ${term}`,
  /** Shown to the left of the earliest event that the page has loaded. */
  earlier: 'earlier: click to go there',
  /** Labels the election timer that will fire first. */
  firstTimer: (node: NodeId, at: number) => `${node}’s timer is first, at ${formatTimelinePosition('time', at)}`,
  flag,
  deletedWrite: (command: DictCommand) => `${truncateText(formatLogEntryCommand(command))} deleted`,
  /** Labels a period of leadership on the timeline of a comparison. */
  leads: (node: NodeId, term: number) => `${node} leads term ${term}`,
  /** Describes what the selected message leads to: the event that handles it, or its arrival if `event` is null. */
  ahead: (event: TraceEvent | null, receiver: NodeId) =>
    event === null ? `arrives at ${receiver}` : plainText(describeEventBriefly(event)),
  lane,
  tip: tooltip,
  summary,
};

/** The short labels that differ from the command's type. */
const shortFlags: Partial<Record<CommandMark['command']['type'], string>> = {
  propose: 'write',
  campaign: 'election',
  pause: 'freeze',
  write: 'fsync',
  change: 'members',
  addNode: 'add',
  keepDisk: 'backup',
  restoreDisk: 'restore',
  loseWrites: 'lose',
  nodeDisk: 'disk',
  startClient: 'client',
  stopClient: 'client',
  clockRate: 'clock',
};

/**
 * Returns the label of a command's flag. A write to the leader shows only the command, and an action on a message shows the
 * message's link. The short label is one word, such as `write` or `partition`.
 */
function flag({ command, toLeader, link, refused }: CommandMark, isShort = false): string {
  const act =
    command.type === 'propose' && toLeader
      ? truncateText(formatLogEntryCommand(command.command))
      : link !== null
        ? `${command.type} ${link.from}→${link.to}`
        : describeRunCommand(command);
  if (refused) return isShort ? 'refused' : `${act} (refused)`;
  return !isShort ? act : (shortFlags[command.type] ?? command.type);
}

/** Returns the label at the left end of a lane: the node's name, role and term. */
function lane({ id, status, role, currentTerm }: NodeFrame, oldLeader: boolean): string {
  const is = status === 'paused' ? 'frozen' : status === 'down' ? 'down' : oldLeader ? 'old leader' : roleWord(role);
  return `${id}, ${is} in term ${currentTerm}`;
}

/** The two lines of a timeline tooltip: the time or interval, and what happened. */
export interface TimelineTooltip {
  readonly when: string;
  readonly what: string;
}

function tooltip(facts: TimelineTooltipFacts): TimelineTooltip {
  const { axis } = facts;
  switch (facts.kind) {
    case 'event':
      return {
        when: formatTimelinePosition(axis, axis === 'time' ? facts.event.time : facts.event.id),
        what: plainText(describeEvent(facts.event)),
      };
    case 'violation': {
      const { time, event, property } = facts.violation;
      return {
        when: formatTimelinePosition(axis, axis === 'time' ? time : event),
        what: `${property} is violated. ${plainText(explainViolationInRun(facts.violation))}`,
      };
    }
    case 'chapter': {
      const { letter, name, from, to } = facts.chapter;
      return { when: `${formatTimelinePosition(axis, from)} → ${formatTimelinePosition(axis, to)}`, what: `(${letter}) ${name}` };
    }
    case 'lane':
      return {
        when: formatTimelinePosition(axis, facts.at),
        what: `${describeLaneState(facts.node, facts.state)}${span(axis, facts.state)}.`,
      };
    case 'message':
      return messageTooltip(facts);
  }
}

function messageTooltip({ axis, message, endEvent }: Extract<TimelineTooltipFacts, { kind: 'message' }>): TimelineTooltip {
  const { envelope, from, to, end } = message;
  const what = plainText(messageWithRoute(envelope));
  const left = formatTimelinePosition(axis, from);
  const when = to === null || end === 'lost' ? left : `${left} → ${formatTimelinePosition(axis, to)}`;
  switch (end) {
    case 'delivered':
      return { when, what: endEvent === null ? `${what}.` : plainText(describeEvent(endEvent)) };
    case 'lost':
      return { when, what: `${what} is lost: ${plainText(messageLossReason(envelope))}.` };
    case 'lostOnArrival':
      // The reason for a loss on arrival is recorded in the arrival event.
      return { when, what: `${what} is lost: ${plainText(messageLossReason(endEvent?.message ?? envelope))}.` };
    case 'dropped':
      return { when, what: `${what} was dropped by hand.` };
    case 'inbox':
      return { when, what: `${what} waits in its inbox: ${envelope.message.to} is frozen.` };
    case 'waiting':
      return { when, what: `${what} is waiting to be delivered.` };
    case 'flying':
      return { when, what: `${what} is on its way.` };
  }
}

/** Describes a node's state as a clause without a full stop: `S1 leads term 4`. */
function describeLaneState(id: NodeId, state: TimelineNodeState): string {
  if (state.kind === 'down') return `${id} is down`;
  if (state.kind === 'notYet') return `${id} isn’t in the cluster yet`;
  const { segment, beforeFirstElection, replaced } = state;
  const { role, term, paused, old } = segment;
  const rest = paused ? ', frozen' : '';
  if (role === 'leader') {
    return replaced
      ? `${id} still thinks it leads term ${term}${rest}`
      : `${id} leads term ${term}${old ? ', but can’t commit' : ''}${rest}`;
  }
  if (term === 0 && role === 'follower')
    return `${id} ${beforeFirstElection ? 'is waiting for the first election' : 'hasn’t heard of any term yet'}${rest}`;
  return `${id} is a ${roleWord(role)} in term ${term}${rest}`;
}

/** Formats the interval during which the node was in this state. Empty unless the node is up. */
function span(axis: TimelineAxis, state: TimelineNodeState): string {
  if (state.kind !== 'up') return '';
  const { from, to } = state.segment;
  return to === null
    ? ` (since ${formatTimelinePosition(axis, from)})`
    : ` (${formatTimelinePosition(axis, from)} – ${formatTimelinePosition(axis, to)})`;
}

function summary({ axis, cursor, nodes, elections, commits, flags }: TimelineSummary): string {
  const at = (place: number) => `at ${formatTimelinePosition(axis, place)}`;
  const held = elections.map((each) => `${each.node} for term ${each.term} ${at(each.at)}`);
  const committed = commits.map((each) => `${each.node} up to ${each.to} ${at(each.at)}`);
  const done = flags.map((each) => `${flag(each)} ${at(each.at)}`);
  return [
    `At ${formatTimelinePosition(axis, cursor)}:`,
    ...nodes.map(({ node, state }) => `${describeLaneState(node, state)}.`),
    held.length > 0 ? `Last elections: ${plainText(joinWithAnd(held))}.` : 'No election yet.',
    ...(committed.length > 0 ? [`Last commits: ${plainText(joinWithAnd(committed))}.`] : []),
    ...(done.length > 0 ? [`Last actions: ${plainText(joinWithAnd(done))}.`] : []),
  ].join(' ');
}
