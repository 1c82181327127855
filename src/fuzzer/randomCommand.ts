/** Generates the random commands of a fuzz run, one at a time: faults, repairs, client requests and manual actions. */
import { nextIntBelow, type Prng } from '../base/prng.ts';
import type { NodeId, DictCommand, ClientSessionFields } from '../raft/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { AutoClientSettings } from '../trace/client.ts';
import type { LinkEnd, RunCommand, ClientRequestCommand } from '../trace/command.ts';
import type { MessageId } from '../trace/ids.ts';
import { usesLeaseReads } from './randomSetup.ts';
import { randomChance, pickRandomElement } from '../base/random.ts';

/** Returns a random fault or repair of a process, link, message, clock or disk. The command may not be applicable in the current state. */
export function randomFault(prng: Prng, simulation: Simulation): RunCommand {
  const makers = [processFault, processFault, linkFault, messageFault, messageFault, otherFault];
  return pickRandomElement(prng, makers)(prng, simulation);
}

function processFault(prng: Prng, simulation: Simulation): RunCommand {
  const node = randomNode(prng, simulation);
  const down = simulation.observed.filter(({ status }) => status === 'down');
  const paused = simulation.observed.filter(({ status }) => status === 'paused');
  // Repairs are as likely as faults, so that the cluster keeps making progress.
  const repairs: RunCommand[] = [
    ...down.map(({ id }): RunCommand => ({ type: 'restart', node: id })),
    ...paused.map(({ id }): RunCommand => ({ type: 'resume', node: id })),
  ];
  if (repairs.length > 0 && randomChance(prng, 0.5)) return pickRandomElement(prng, repairs);
  // Lease reads need leaders that last, so start no early elections in such runs. The `hands` arm and the fault scripts cover those.
  const early: RunCommand[] = usesLeaseReads(simulation.setup)
    ? []
    : [
        { type: 'campaign', node },
        { type: 'campaign', node },
      ];
  return pickRandomElement<RunCommand>(prng, [
    { type: 'crash', node },
    { type: 'crash', node },
    { type: 'pause', node },
    { type: 'heartbeat', node },
    ...early,
  ]);
}

function linkFault(prng: Prng, simulation: Simulation): RunCommand {
  const links: LinkEnd[] = Array.from({ length: 1 + nextIntBelow(prng, 3) }, () => randomLink(prng, simulation));
  const groups: NodeId[][] = [[], [], []];
  for (const { id } of simulation.observed) groups[nextIntBelow(prng, 3)]?.push(id);
  return pickRandomElement<RunCommand>(prng, [
    { type: 'partition', groups: groups.filter((group) => group.length > 0) },
    { type: 'cut', links },
    { type: 'heal', links },
    { type: 'heal', links: null },
  ]);
}

function messageFault(prng: Prng, simulation: Simulation): RunCommand {
  const inFlight = simulation.inFlight();
  const message: MessageId = inFlight.length === 0 ? 0 : pickRandomElement(prng, inFlight).id;
  return pickRandomElement<RunCommand>(prng, [
    { type: 'drop', message },
    { type: 'duplicate', message },
    { type: 'delay', message, byMs: nextIntBelow(prng, 100) },
    { type: 'delay', message, byMs: nextIntBelow(prng, 3000) },
    { type: 'hold', message },
    { type: 'deliver', message },
    { type: 'deliver', message },
  ]);
}

function otherFault(prng: Prng, simulation: Simulation): RunCommand {
  const node = randomNode(prng, simulation);
  const link = randomChance(prng, 0.5) ? randomLink(prng, simulation) : null;
  const { clockDriftBound } = simulation.setup.cluster.options;
  const clocks: RunCommand[] = usesLeaseReads(simulation.setup)
    ? [{ type: 'clockRate', node, rate: pickRandomElement(prng, [1, 1, 1 + clockDriftBound]) }]
    : [
        { type: 'clockRate', node, rate: pickRandomElement(prng, [0.3, 0.5, 1, 1, 2, 5]) },
        { type: 'advance', node, byMs: nextIntBelow(prng, 400) },
      ];
  return pickRandomElement<RunCommand>(prng, [
    ...clocks,
    { type: 'compact', node, upTo: randomChance(prng, 0.5) ? null : nextIntBelow(prng, 30) },
    {
      type: 'disk',
      settings: {
        fsyncMs: pickRandomElement(prng, [
          [0, 0],
          [0, 20],
          [10, 150],
        ] as const),
      },
    },
    { type: 'network', link, settings: { loss: pickRandomElement(prng, [0, 0, 0.1, 0.5]) } },
    { type: 'network', link, settings: { reorder: randomChance(prng, 0.5), duplicate: pickRandomElement(prng, [0, 0, 0.2]) } },
    {
      type: 'network',
      link,
      settings: {
        latencyMs: pickRandomElement(prng, [
          [0, 0],
          [5, 10],
          [1, 100],
        ] as const),
      },
    },
  ]);
}

export function randomNode(prng: Prng, simulation: Simulation): NodeId {
  return pickRandomElement(prng, simulation.observed).id;
}

function randomLink(prng: Prng, simulation: Simulation): LinkEnd {
  return { from: randomNode(prng, simulation), to: randomNode(prng, simulation) };
}

// Requests to the cluster: writes (some in client sessions, with retries), reads, membership changes and leadership transfers.

const KEYS = ['x', 'y', 'z'];
const MAX_NODES = 9;

/**
 * Returns a random request, usually addressed to a leader: a write, a read, a leadership transfer or a membership change. May
 * also add a node, or start or stop a client.
 */
export function randomClientRequest(prng: Prng, simulation: Simulation): RunCommand {
  const to = randomRecipient(prng, simulation);
  const draw = nextIntBelow(prng, 100);
  if (draw < 45) return { type: 'propose', to, command: randomDictCommand(prng, simulation, to) };
  if (draw < 57) return randomSessionRequest(prng, simulation, to);
  if (draw < 75) return randomRead(prng, simulation, to);
  if (draw < 82) return { type: 'transfer', from: to, to: randomNode(prng, simulation) };
  if (draw < 85 && simulation.observed.length < MAX_NODES) {
    return { type: 'addNode', node: `S${simulation.observed.length + 1}` };
  }
  if (draw < 88) return randomClient(prng, simulation);
  return randomChange(prng, simulation, to);
}

/** Returns a command that starts, reconfigures or stops an automatic client. */
function randomClient(prng: Prng, simulation: Simulation): RunCommand {
  const client = pickRandomElement(prng, ['k1', 'k2', 'k3']);
  if (randomChance(prng, 0.3)) return { type: 'stopClient', client };
  const modes = usesLeaseReads(simulation.setup) ? (['lease', null] as const) : (['readIndex', 'log', null] as const);
  const settings: AutoClientSettings = {
    does: pickRandomElement(prng, ['append', 'set', 'mixed']),
    key: pickRandomElement(prng, ['k', 'l']),
    reads: pickRandomElement(prng, modes),
    session: randomChance(prng, 0.8),
    thinkMs: pickRandomElement(prng, [
      [5, 20],
      [50, 100],
      [0, 300],
    ] as const),
    latencyMs: pickRandomElement(prng, [
      [1, 2],
      [5, 50],
    ] as const),
    loss: pickRandomElement(prng, [0, 0.1, 0.4]),
    timeoutMs: pickRandomElement(prng, [30, 200, 1000]),
  };
  return { type: 'startClient', client, settings };
}

/** Picks the node to send a request to: a leader nine times out of ten, if there is one. */
function randomRecipient(prng: Prng, simulation: Simulation): NodeId {
  const leaders = simulation.observed.filter(({ node }) => node?.role === 'leader');
  return leaders.length > 0 && randomChance(prng, 0.9) ? pickRandomElement(prng, leaders).id : randomNode(prng, simulation);
}

/** Returns a random command for the key-value store. Written values never repeat, so each can be identified in the log. */
function randomDictCommand(prng: Prng, simulation: Simulation, to: NodeId, stamp: ClientSessionFields = {}): DictCommand {
  const value = `v${simulation.requests.length + 1}`;
  const key = pickRandomElement(prng, KEYS);
  const held = simulation.observed.find(({ id }) => id === to)?.node?.dict.get(key);
  return pickRandomElement<DictCommand>(prng, [
    { set: [key, value], ...stamp },
    { append: ['list', value], ...stamp },
    { delete: key, ...stamp },
    { cas: [key, typeof held === 'string' ? held : null, value], ...stamp },
  ]);
}

/**
 * Returns the next command of a client session. Retries the previous command instead if it wasn't acknowledged, and occasionally
 * even if it was.
 */
function randomSessionRequest(prng: Prng, simulation: Simulation, to: NodeId): ClientRequestCommand {
  const client = pickRandomElement(prng, ['c1', 'c2', 'c3']);
  const last = simulation.requests.findLast((request) => request.op === 'propose' && request.command?.client === client);
  const before = last?.op === 'propose' ? last.command : null;
  if (before !== null && (!wasAcknowledged(simulation, before) || randomChance(prng, 0.2))) {
    return { type: 'propose', to, command: before };
  }
  const seq = (before?.seq ?? 0) + 1;
  return { type: 'propose', to, command: randomDictCommand(prng, simulation, to, { client, seq }) };
}

/** Returns whether any attempt of this session command got OK. */
function wasAcknowledged(simulation: Simulation, { client, seq }: DictCommand): boolean {
  return simulation.requests.some(
    (request) => request.op === 'propose' && request.command?.client === client && request.command?.seq === seq && request.status === 'ok',
  );
}

function randomRead(prng: Prng, simulation: Simulation, to: NodeId): RunCommand {
  const modes = usesLeaseReads(simulation.setup)
    ? (['lease', 'lease', 'readIndex', 'log', 'local'] as const)
    : (['readIndex', 'readIndex', 'log', 'local'] as const);
  return { type: 'read', to, key: pickRandomElement(prng, [...KEYS, 'list']), mode: pickRandomElement(prng, modes) };
}

/** Returns a membership change that usually differs from the current configuration by one node, and is sometimes arbitrary. */
function randomChange(prng: Prng, simulation: Simulation, via: NodeId): RunCommand {
  const all = simulation.observed.map(({ id }) => id);
  const config = simulation.observed.find(({ id }) => id === via)?.node?.config ?? { voters: all, learners: [] };
  if (randomChance(prng, 0.3)) {
    const roles = all.map((id) => ({ id, as: nextIntBelow(prng, 3) }));
    const having = (as: number): NodeId[] => roles.filter((one) => one.as === as).map(({ id }) => id);
    return { type: 'change', via, voters: having(0), learners: having(1) };
  }
  const moved = pickRandomElement(prng, all);
  const voters = config.voters.filter((id) => id !== moved);
  const learners = config.learners.filter((id) => id !== moved);
  const draw = nextIntBelow(prng, 3);
  if (draw === 0) return { type: 'change', via, voters: [...voters, moved], learners };
  if (draw === 1) return { type: 'change', via, voters, learners: [...learners, moved] };
  return { type: 'change', via, voters, learners };
}

/**
 * Returns a random command that takes manual control of something that normally happens by itself: firing a timer early, holding
 * or completing a disk write, or processing a node's inbox out of order. The command may not be applicable in the current state.
 */
export function randomForcedTimingCommand(prng: Prng, simulation: Simulation): RunCommand {
  const { observed } = simulation;
  const paused = observed.filter(({ status }) => status === 'paused');
  const writing = observed.filter(({ id }) => simulation.pendingWorkOf(id).writes.length > 0);
  const oneOf = (nodes: readonly { readonly id: NodeId }[]): NodeId =>
    nodes.length === 0 ? randomNode(prng, simulation) : pickRandomElement(prng, nodes).id;
  const node = randomNode(prng, simulation);
  const fsyncMs = pickRandomElement(prng, [
    [0, 0],
    [0, 20],
    [10, 150],
    [100, 100],
  ] as const);
  return pickRandomElement<RunCommand>(prng, [
    { type: 'campaign', node },
    { type: 'timer', node, which: 'election' },
    { type: 'timer', node, which: pickRandomElement(prng, ['due', 'heartbeat', 'clock'] as const) },
    { type: 'disk', settings: { fsyncMs, mode: 'manual' } },
    { type: 'disk', settings: { fsyncMs } },
    { type: 'write', node: oneOf(writing) },
    { type: 'write', node: oneOf(writing) },
    { type: 'write', node: oneOf(writing) },
    { type: 'pause', node },
    { type: 'resume', node: oneOf(paused), keepInbox: true },
    { type: 'take', node, nth: 1 + nextIntBelow(prng, 3) },
    { type: 'take', node, nth: 1 },
  ]);
}

/**
 * Returns a command that makes a random node slow, by some mix of a slow disk, pauses and a busy machine. Writes and pauses take
 * up to twice the minimum election timeout.
 */
export function randomSlowNodeCommand(prng: Prng, simulation: Simulation): RunCommand {
  const [low] = simulation.setup.cluster.options.electionTimeoutMs;
  const upTo = (): number => low * pickRandomElement(prng, [0.1, 0.5, 2]);
  const settings = {
    ...(randomChance(prng, 0.5) && { fsyncMs: [0, upTo()] as const }),
    ...(randomChance(prng, 0.6) && { waitsForDisk: true }),
    ...(randomChance(prng, 0.4) && { pauses: { everyMs: [1, 1 + 2 * upTo()] as const, forMs: [0, upTo()] as const } }),
    ...(randomChance(prng, 0.2) && { busy: pickRandomElement(prng, [0.3, 0.9]) }),
  };
  return { type: 'slow', node: randomNode(prng, simulation), settings };
}
