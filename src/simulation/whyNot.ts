/**
 * Checks whether a run command can be executed in the current state of the simulation. Each check returns a refusal, or null if
 * it passes.
 */
import { unreachable } from '../base/assert.ts';
import type { ClientId, LogIndex, NodeId } from '../raft/types.ts';
import type { ClientSettings } from '../trace/client.ts';
import type { CommandRefusal, LinkEnd, LinkSettings, RunCommand, Setting, Slowness } from '../trace/command.ts';
import type { MessageId } from '../trace/names.ts';
import { CLIENTS_MAX, NODE_ID_MAX, NODES_MAX } from '../trace/inputLimits.ts';
import { validateCommand } from '../trace/request.ts';
import { timePasses } from './clients.ts';
import { unlessRoomInFlight } from './limits.ts';
import { findInFlight } from './queue.ts';
import { slotOf, type SimulationState } from './simulationState.ts';
import { codeOf } from './slots.ts';

/** Returns the reason why `command` can't be executed at this moment, or null if it can. */
export function whyNot(state: SimulationState, command: RunCommand): CommandRefusal | null {
  return unlessPossible(state, command) ?? (state.setup.cluster.code ? unlessCodeCan(state, command) : null);
}

/**
 * Refuses features that a user's complete Raft lacks: it implements only Figure 2, and optionally snapshots. Lease reads are
 * refused on all nodes, because a lease is safe only if every node honours it.
 */
function unlessCodeCan({ setup: { cluster }, slots }: SimulationState, command: RunCommand): CommandRefusal | null {
  const { type } = command;
  const mode = type === 'read' ? command.mode : type === 'startClient' ? command.settings.reads : null;
  for (const slot of slots) {
    const code = codeOf(cluster, slot);
    if (code === undefined || code.rule !== undefined) continue;
    const lacks = { kind: 'notInCode', node: slot.id } as const;
    if (type === 'change' || type === 'addNode') return { ...lacks, feature: 'members' };
    if (type === 'transfer') return { ...lacks, feature: type };
    if (type === 'compact' && slot.node?.own?.snapshots === false) return { ...lacks, feature: 'snapshots' };
    if (mode === 'lease' || (type === 'read' && mode === 'readIndex' && command.to === slot.id)) return { ...lacks, feature: 'reads' };
  }
  return null;
}

function unlessPossible(state: SimulationState, command: RunCommand): CommandRefusal | null {
  switch (command.type) {
    case 'campaign':
    case 'heartbeat':
    case 'timer':
      return unlessUp(state, command.node);
    case 'pause':
      return state.slots.some(({ id, slow }) => id === command.node && slow?.stall) ? null : unlessUp(state, command.node);
    case 'crash':
      return unlessKnown(state, command.node) ?? unlessStatus(state, command.node, 'down', false);
    case 'restart':
      return unlessKnown(state, command.node) ?? unlessStatus(state, command.node, 'down', true);
    case 'resume':
      return unlessKnown(state, command.node) ?? unlessStatus(state, command.node, 'paused', true);
    case 'write':
      return unlessKnown(state, command.node) ?? unlessWriting(state, command.node);
    case 'take':
      return unlessKnown(state, command.node) ?? unlessWaiting(state, command.node, command.nth);
    case 'propose':
    case 'read':
      return unlessKnown(state, command.to);
    case 'change':
      return unlessAllKnown(state, [command.via, ...command.voters, ...command.learners]);
    case 'transfer':
      return unlessAllKnown(state, [command.from, command.to]);
    case 'compact':
      return unlessUp(state, command.node) ?? unlessApplied(state, command.node, command.upTo);
    case 'addNode':
      return unlessNew(state, command.node);
    case 'startClient':
      return (
        unlessTimed(state) ??
        unlessRoomForClient(state, command.client) ??
        unlessNamed('client', command.client) ??
        unlessClientSettings(command.settings)
      );
    case 'stopClient':
      return unlessActing(state, command.client);
    case 'partition':
      return unlessAllKnown(state, command.groups.flat()) ?? unlessOnce(command.groups.flat());
    case 'cut':
      return unlessLinks(state, command.links);
    case 'heal':
      return command.links === null ? null : unlessLinks(state, command.links);
    case 'deliver':
    case 'drop':
    case 'hold':
      return unlessInFlight(state, command.message);
    case 'duplicate':
      return unlessInFlight(state, command.message) ?? unlessRoomInFlight(state);
    case 'delay':
      return unlessInFlight(state, command.message) ?? unlessAtLeast('delay', command.byMs, 0);
    case 'network':
      return (command.link === null ? null : unlessLinks(state, [command.link])) ?? unlessSettings(command.settings);
    case 'disk':
      return unlessRange('fsync', command.settings.fsyncMs);
    case 'slow':
      return unlessTimed(state) ?? unlessKnown(state, command.node) ?? unlessSlowness(command.settings);
    case 'code':
      return state.setup.cluster.code ? unlessAllKnown(state, command.nodes ?? []) : { kind: 'noCode' };
    case 'clockRate':
      return unlessKnown(state, command.node) ?? unlessAtLeast('clockRate', command.rate, 0.01);
    case 'advance':
      return (command.node === null ? null : unlessKnown(state, command.node)) ?? unlessAtLeast('advance', command.byMs, 0);
    default:
      return unreachable(command);
  }
}

function unlessKnown(state: SimulationState, id: NodeId): CommandRefusal | null {
  if (state.slots.some((slot) => slot.id === id)) return null;
  return { kind: 'unknownNode', node: id, known: state.slots.map((slot) => slot.id) };
}

function unlessAllKnown(state: SimulationState, ids: readonly NodeId[]): CommandRefusal | null {
  for (const id of ids) {
    const reason = unlessKnown(state, id);
    if (reason !== null) return reason;
  }
  return null;
}

function unlessOnce(ids: readonly NodeId[]): CommandRefusal | null {
  const twice = ids.find((id, i) => ids.indexOf(id) !== i);
  return twice === undefined ? null : { kind: 'inTwoGroups', node: twice };
}

function unlessStatus(state: SimulationState, id: NodeId, status: 'paused' | 'down', wanted: boolean): CommandRefusal | null {
  const is = state.slots.find((slot) => slot.id === id)?.status === status;
  if (is === wanted) return null;
  return { kind: wanted ? 'isNot' : 'isAlready', node: id, status };
}

function unlessUp(state: SimulationState, id: NodeId): CommandRefusal | null {
  const unknown = unlessKnown(state, id);
  if (unknown !== null) return unknown;
  const { status } = slotOf(state, id);
  return status === 'up' ? null : { kind: 'notUp', node: id, status };
}

function unlessWriting(state: SimulationState, id: NodeId): CommandRefusal | null {
  return slotOf(state, id).writes.length > 0 ? null : { kind: 'writesNothing', node: id };
}

function unlessWaiting(state: SimulationState, id: NodeId, nth: number): CommandRefusal | null {
  const { length } = slotOf(state, id).inbox;
  return nth <= length ? null : { kind: 'nothingWaits', node: id, length, nth };
}

/** A snapshot may cover only applied entries, and must reach beyond the previous one (paper §7). */
function unlessApplied(state: SimulationState, id: NodeId, upTo: LogIndex | null): CommandRefusal | null {
  const node = state.slots.find((slot) => slot.id === id)?.node ?? null;
  if (node === null) return null;
  const { lastApplied } = node;
  const { snapshotIndex } = node.log;
  const index = upTo ?? lastApplied;
  if (index > lastApplied) return { kind: 'notApplied', node: id, lastApplied, index };
  return index > snapshotIndex ? null : { kind: 'nothingToCompact', node: id, snapshotIndex, index };
}

function unlessNew(state: SimulationState, id: NodeId): CommandRefusal | null {
  if (state.slots.some((slot) => slot.id === id)) return { kind: 'nodeExists', node: id };
  if (state.slots.length >= NODES_MAX) return { kind: 'clusterFull', most: NODES_MAX };
  return unlessNamed('node', id);
}

function unlessNamed(of: 'node' | 'client', { length }: string): CommandRefusal | null {
  return length > 0 && length <= NODE_ID_MAX ? null : { kind: 'nameLength', of, most: NODE_ID_MAX, length };
}

function unlessTimed(state: SimulationState): CommandRefusal | null {
  return state.setup.network.mode === 'timed' ? null : { kind: 'manualMode' };
}

function unlessRoomForClient({ clients }: SimulationState, id: ClientId): CommandRefusal | null {
  if (clients.length < CLIENTS_MAX || clients.some((one) => one.id === id)) return null;
  return { kind: 'clientsFull', most: CLIENTS_MAX };
}

function unlessActing(state: SimulationState, id: ClientId): CommandRefusal | null {
  const client = state.clients.find((one) => one.id === id);
  if (client === undefined) return { kind: 'unknownClient', client: id };
  return client.phase === 'stopped' ? { kind: 'clientStopped', client: id } : null;
}

function unlessClientSettings({ thinkMs, latencyMs, loss, timeoutMs, key }: ClientSettings): CommandRefusal | null {
  return (
    unlessRange('clientRest', thinkMs) ??
    unlessRange('clientLatency', latencyMs) ??
    unlessAtLeast('clientTimeout', timeoutMs, 1) ??
    (timePasses({ thinkMs, latencyMs }) ? null : { kind: 'clientWithoutTime' }) ??
    unlessProbability('clientLoss', loss) ??
    validateCommand({ set: [key, ''] })
  );
}

function unlessLinks(state: SimulationState, links: readonly LinkEnd[]): CommandRefusal | null {
  for (const { from, to } of links) {
    const reason = unlessAllKnown(state, [from, to]);
    if (reason !== null) return reason;
    if (from === to) return { kind: 'linkToItself', node: from };
  }
  return null;
}

function unlessInFlight(state: SimulationState, id: MessageId): CommandRefusal | null {
  return findInFlight(state, id) === null ? { kind: 'notInFlight', message: id } : null;
}

function unlessAtLeast(setting: Setting, value: number, least: number): CommandRefusal | null {
  return Number.isFinite(value) && value >= least ? null : { kind: 'belowLeast', setting, value, least };
}

function unlessRange(setting: Setting, [low, high]: readonly [number, number]): CommandRefusal | null {
  return Number.isFinite(high) && low >= 0 && low <= high ? null : { kind: 'noRange', setting, low, high };
}

function unlessProbability(setting: Setting, value: number): CommandRefusal | null {
  return value >= 0 && value <= 1 ? null : { kind: 'noProbability', setting, value };
}

function unlessSettings(settings: LinkSettings): CommandRefusal | null {
  const { latencyMs, loss, duplicate } = settings;
  return (
    (latencyMs === undefined ? null : unlessRange('latency', latencyMs)) ??
    (loss === undefined ? null : unlessProbability('loss', loss)) ??
    (duplicate === undefined ? null : unlessProbability('duplicate', duplicate))
  );
}

function unlessSlowness({ fsyncMs = [0, 0], pauses, busy = 0 }: Slowness): CommandRefusal | null {
  const { everyMs, forMs } = pauses ?? { everyMs: [1, 1], forMs: [0, 0] };
  return (
    unlessRange('fsync', fsyncMs) ??
    unlessRange('pauses', everyMs) ??
    unlessRange('pauses', forMs) ??
    unlessAtLeast('pauses', everyMs[0], 1) ??
    unlessProbability('busy', busy)
  );
}
