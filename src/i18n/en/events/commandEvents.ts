/** Describes the events caused by the commands of a user or scenario, such as a crash, a partition or a client's request. */
import { truncateText } from '../../../base/truncateText.ts';
import { formatMsRange } from '../../../base/numberFormat.ts';
import { unreachable } from '../../../base/assert.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { RunCommand, NodeSlownessSettings, NodeStallPeriod } from '../../../trace/command.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { type RichText, plainText, say } from '../../text.ts';
import { describeRunCommand, formatNetworkLinkSettings, describeNetworkLinks, withOverrides } from '../commandWords.ts';
import { formatLogEntryCommand } from '../entryCommandWords.ts';
import { messageWithRoute } from '../messageWords.ts';
import { countWithNoun, describeConfigMembers, entry, formatNodeGroups, formatMs, node, nodes, pluralize, readModeWord } from '../nouns.ts';
import { describeCommandRefusal as refusal } from '../refusals.ts';
import { sentenceWithReason, type EventSentence, eventSentence } from './eventSentences.ts';
import { isDiskCommand, type DiskCommand } from '../../../trace/diskCommand.ts';

/** Describes an event of kind `command`. It covers only the command itself, not the node's response to it. */
export function describeCommandEvent(event: TraceEvent): EventSentence {
  const { command, refused } = event;
  if (command === null) return eventSentence('A command changes the run');
  const sentence =
    refused === undefined
      ? describeCommand(event, command)
      : sentenceWithReason(`“${describeRunCommand(command)}” does nothing`, clause(plainText(refusal(refused))));
  return { ...sentence, brief: briefRequest(command, event.notes.length > 0) ?? sentence.brief };
}

/**
 * Returns the brief form for a client's request, or null if the sentence's own brief form is enough. It never says "you", because
 * the command may come from a recording. A node that was frozen handles a request later than it was sent.
 */
function briefRequest(command: RunCommand, isHandled: boolean): RichText | null {
  switch (command.type) {
    case 'propose': {
      const write = truncateText(formatLogEntryCommand(command.command));
      return isHandled ? say`${node(command.to)} gets ${write} from a client` : say`A client sends ${write} to ${node(command.to)}`;
    }
    case 'read':
      return say`A client asks: ${describeRunCommand(command)}`;
    default:
      return null;
  }
}

function describeCommand(event: TraceEvent, command: RunCommand): EventSentence {
  if (isDiskCommand(command)) return describeDiskCommand(command);
  switch (command.type) {
    case 'campaign':
      return eventSentence(say`${node(command.node)}’s election timer is made to fire`);
    case 'heartbeat':
      return eventSentence(say`${node(command.node)}’s heartbeat timer is made to fire`);
    case 'timer':
      return timer(command);
    case 'write':
      return eventSentence(say`${node(command.node)}’s disk ${command.fails ? 'fails' : 'finishes'} its oldest write`);
    case 'take':
      return eventSentence(say`${node(command.node)} takes ${command.nth === 1 ? 'the first item' : `item ${command.nth}`} from its inbox`);
    case 'crash':
      return command.reason === undefined
        ? sentenceWithReason(say`${node(command.node)} crashes`, 'it keeps what is on its disk and forgets the rest')
        : sentenceWithReason(say`${node(command.node)} stops`, `${clause(command.reason)}. It keeps what is on its disk`);
    case 'restart':
      return eventSentence(say`${node(command.node)} starts again from its disk, as a follower${withOverrides(command)}`);
    case 'code':
      return sentenceWithReason(say`${command.nodes ? nodes(command.nodes) : 'The nodes'} will run the new code`, 'memory and disk stay');
    case 'slow': {
      const how = describeNodeSlowness(command.settings);
      return how === ''
        ? eventSentence(say`${node(command.node)} runs at normal speed`)
        : sentenceWithReason(say`${node(command.node)} is slow from now on`, how);
    }
    case 'pause':
      if (event.stall !== undefined) return describeStall(command.node, event.stall, event.time);
      return sentenceWithReason(say`${node(command.node)} is frozen`, 'it does nothing, but time goes on and messages wait');
    case 'resume':
      if (event.stall !== undefined) return sentenceWithReason(say`${node(command.node)} runs again`, STALL_ENDS[event.stall.by]);
      return eventSentence(
        say`${node(command.node)} continues where it was frozen`,
        command.keepInbox === true ? '; what came in the meantime keeps waiting' : '',
      );
    case 'propose':
      return sentenceWithReason(say`A client asks ${node(command.to)}`, truncateText(formatLogEntryCommand(command.command)));
    case 'read':
      return sentenceWithReason(
        say`A client asks ${node(command.to)}`,
        `read ${truncateText(command.key)} (${readModeWord(command.mode)})`,
      );
    case 'change':
      return eventSentence(
        say`${node(command.via)} is asked to change the members to ${describeConfigMembers({ ...command, votersOutgoing: [] })}`,
      );
    case 'transfer':
      return eventSentence(say`${node(command.from)} is asked to hand over to ${node(command.to)}`);
    case 'compact':
      return eventSentence(
        say`${node(command.node)} is asked for a snapshot up to ${command.upTo === null ? 'what it has applied' : entry(command.upTo)}`,
      );
    case 'addNode':
      return sentenceWithReason(say`${node(command.node)} starts with an empty disk${withOverrides(command)}`, 'it isn’t a member yet');
    case 'startClient':
      return describeClientStart(command);
    case 'stopClient':
      return eventSentence(`${command.client} stops sending requests`);
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'hold':
      return eventSentence(say`${targetMessage(event, command.message)} is ${manualActionVerb(command)}`);
    default:
      return describeEnvironmentCommand(command);
  }
}

function describeDiskCommand(command: DiskCommand): EventSentence {
  switch (command.type) {
    case 'wipe':
      return sentenceWithReason(say`${node(command.node)}’s disk is wiped`, 'its term, its vote and its log are gone');
    case 'replace':
      return sentenceWithReason(say`A new node starts as ${node(command.node)}`, 'its disk is empty, and it knows no members');
    case 'keepDisk':
      return eventSentence(say`${node(command.node)}’s disk is backed up as “${command.as}”`);
    case 'restoreDisk':
      return sentenceWithReason(
        say`${node(command.node)}’s disk is restored from “${command.from}”`,
        'it has the term, vote and log of that backup',
      );
    case 'loseWrites':
      return eventSentence(say`${node(command.node)}’s disk loses ${countWithNoun(command.last, 'write')} that it had reported as saved`);
    case 'recover':
      return sentenceWithReason(
        say`${node(command.node)}’s members are forced to be ${describeConfigMembers({ ...command, votersOutgoing: [] })}`,
        'its whole log counts as committed, and no other node is told',
      );
    case 'nodeDisk':
      return eventSentence(say`${node(command.node)}’s disk ${DISK_MODES[command.mode]}`);
  }
}

/** Describes how a node is slowed down, as a clause. Empty if the node runs at normal speed. */
export function describeNodeSlowness({ fsyncMs, waitsForDisk, pauses, busy = 0, applyMs }: NodeSlownessSettings): string {
  return [
    fsyncMs && `a write takes ${formatMsRange(fsyncMs)}`,
    applyMs && `applying an entry takes ${formatMsRange(applyMs)}`,
    waitsForDisk && 'it does nothing else while it writes',
    pauses && `it freezes for ${formatMsRange(pauses.forMs)} every ${formatMsRange(pauses.everyMs)}`,
    busy > 0 && `other programs have its processor ${Math.round(100 * busy)} % of the time`,
  ]
    .filter(Boolean)
    .join(', ');
}

function describeStall(id: NodeId, { by, until }: NodeStallPeriod, now: VirtualMs): EventSentence {
  const waits = 'its timers and messages wait';
  if (until === null) return sentenceWithReason(say`${node(id)} waits for its disk`, `${waits} until the write is done`);
  const length = formatMs(until - now);
  return by === 'busy'
    ? sentenceWithReason(say`${node(id)} waits ${length} for the processor`, `its machine is busy, so ${waits}`)
    : sentenceWithReason(say`${node(id)}’s process freezes for ${length}`, waits);
}

const DISK_MODES = { timed: 'works normally', manual: 'completes writes only by hand', full: 'is full, so every write will fail' };

const STALL_ENDS: Record<NodeStallPeriod['by'], string> = {
  disk: 'it no longer waits for its disk',
  pause: 'it is no longer frozen',
  busy: 'it has the processor back',
};

/** Describes a command that affects links, disks or clocks. */
function describeEnvironmentCommand(
  command: Extract<RunCommand, { type: 'partition' | 'cut' | 'heal' | 'network' | 'disk' | 'clockRate' | 'advance' }>,
): EventSentence {
  switch (command.type) {
    case 'partition':
      return describePartition(command.groups);
    case 'cut':
      return sentenceWithReason('The network is cut', describeNetworkLinks(command.links));
    case 'heal':
      return command.links === null
        ? eventSentence('The network heals')
        : sentenceWithReason('The network heals', describeNetworkLinks(command.links));
    case 'network': {
      const which = command.link === null ? 'Every link' : say`The link ${describeNetworkLinks([command.link])}`;
      return sentenceWithReason(say`${which} changes`, formatNetworkLinkSettings(command.settings));
    }
    case 'disk':
      return sentenceWithReason(
        'Disks change',
        command.settings.mode === 'manual'
          ? 'a write waits until it’s completed by hand'
          : `a write takes ${formatMsRange(command.settings.fsyncMs)}`,
      );
    case 'clockRate':
      return eventSentence(say`${node(command.node)}’s clock runs ${command.rate} times as fast as virtual time`);
    case 'advance':
      return eventSentence(
        say`${command.node === null ? 'Every clock' : say`${node(command.node)}’s clock`} moves on by ${formatMs(command.byMs)}`,
      );
    default:
      return unreachable(command);
  }
}

function describePartition(groups: readonly (readonly NodeId[])[]): EventSentence {
  const [first, second] = groups;
  if (first === undefined || second === undefined || groups.length > 2) {
    return sentenceWithReason('The network is partitioned', first === undefined ? 'every node is alone' : formatNodeGroups(groups));
  }
  return eventSentence(say`${nodes(first)} ${pluralize(first.length, 'is', 'are')} partitioned from ${nodes(second)}`);
}

function describeClientStart({ client, settings }: Extract<RunCommand, { type: 'startClient' }>): EventSentence {
  const { does, key, session } = settings;
  return sentenceWithReason(
    `${client} starts sending requests`,
    `${does} on ${truncateText(key, 24)}, ${session ? 'in a session' : 'without a session'}`,
  );
}

function timer({ node: id, which }: Extract<RunCommand, { type: 'timer' }>): EventSentence {
  if (which === 'due') return eventSentence(say`${node(id)} looks at its timers`);
  return which === 'clock'
    ? sentenceWithReason(say`${node(id)} looks at its clock`, 'it checks whether a deadline has passed')
    : eventSentence(say`${node(id)}’s ${which} timer runs out`);
}

function manualActionVerb(command: Extract<RunCommand, { type: 'deliver' | 'drop' | 'duplicate' | 'delay' | 'hold' }>): string {
  if (command.type === 'delay') return `delayed by ${formatMs(command.byMs)}`;
  if (command.type === 'hold') return 'held back until it’s delivered by hand';
  return `${{ deliver: 'delivered', drop: 'dropped', duplicate: 'duplicated' }[command.type]} by hand`;
}

/** Names the message that a command acts on, or only its id if the event doesn't include the message. */
function targetMessage(event: TraceEvent, id: number): RichText {
  const envelope = event.message ?? event.sent[0];
  return envelope === undefined ? [{ text: `Message ${id}`, names: { message: id } }] : messageWithRoute(envelope);
}

/** Strips the full stop from a reason, so that the reason can end another sentence. */
function clause(reason: string): string {
  return reason.trim().replace(/\.$/, '');
}
