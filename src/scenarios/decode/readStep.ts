// Reads the steps of a scenario document. Each step has exactly one action. Unknown keys are rejected, so that a typo can't be
// silently ignored.

import { didYouMean } from '../../base/nearest.ts';
import { quoteList } from '../../base/quote.ts';
import { listUnionMembers } from '../../base/typeLevel.ts';
import type { Configuration, NodeId, ReadMode } from '../../raft/types.ts';
import { timePasses } from '../../simulation/clients.ts';
import type { ClientSettings } from '../../trace/client.ts';
import type { LinkEnd, NetworkSettings, RunCommand, Slowness, TimerKind } from '../../trace/command.ts';
import { CRASH_REASON_MAX, NODE_ID_MAX, NODES_MAX } from '../../trace/inputLimits.ts';
import type { VirtualMs } from '../../trace/names.ts';
import type { ActionName, Companion, Json, NodeState, ScenarioState } from '../../trace/scenario.ts';
import type { MessageAction, ScenarioAction, ScenarioStep } from '../decodedScenario.ts';
import { client1 } from '../defaults1.ts';
import { readCodeText } from './readSetup.ts';
import {
  COUNT_MAX,
  describe,
  type DocumentFields,
  type DocumentValue,
  inDocumentOrder,
  nullable,
  optional,
  readBoolean,
  readFields,
  readInteger,
  readKnownId,
  readKnownIds,
  readList,
  readMsRange,
  readNewId,
  readNumber,
  readOneOrMore,
  readText,
  readTrue,
  readWord,
  refuse,
} from './reader.ts';
import { FILTER_KEYS, readFilter } from './readFilter.ts';
import {
  COMMAND_KEYS,
  LINK_KEYS,
  MS,
  PROBABILITY,
  READ_MODES,
  readCommand,
  readDisk,
  readKey,
  readLinkSettings,
  SESSION_KEYS,
} from './readSetup.ts';

// The `startClient` step, which starts a client that sends requests automatically. Omitted settings come from `defaultClientV1`.

const DOES = listUnionMembers<ClientSettings['does']>({ append: true, set: true, mixed: true });

function readStartClient(place: DocumentValue): RunCommand {
  const fields = readFields(place, ['client', ...Object.keys(client1), 'remembers'], 'a client (an object)');
  const client = readClientName(fields.at('client'));
  const read = <K extends keyof ClientSettings>(key: K, by: (at: DocumentValue) => ClientSettings[K]): ClientSettings[K] =>
    optional(fields.at(key), client1[key], by);
  const settings = inDocumentOrder<ClientSettings>(fields, {
    does: read('does', (at) => readWord(at, DOES)),
    key: read('key', readKey),
    reads: read('reads', (at) => nullable(at, (mode) => readWord(mode, READ_MODES))),
    session: read('session', readBoolean),
    thinkMs: read('thinkMs', (at) => readMsRange(at, MS)),
    latencyMs: read('latencyMs', (at) => readMsRange(at, MS)),
    loss: read('loss', (at) => readNumber(at, 'a probability', PROBABILITY)),
    timeoutMs: read('timeoutMs', (at) => readNumber(at, 'a number of milliseconds', { low: 1, high: COUNT_MAX })),
    ...(optional(fields.at('remembers'), false, readBoolean) && { remembers: true }),
  });
  if (!timePasses(settings)) {
    refuse(place, 'a client that rests, or whose messages take time, for 0.001 ms at least', 'one for whom no time would pass');
  }
  return { type: 'startClient', client, settings };
}

function readClientName(place: DocumentValue): string {
  const name = readText(place, "a client's name", NODE_ID_MAX);
  return name === '' ? refuse(place, "a client's name that is not empty") : name;
}

// The `expect` step. Its keys are validated here, so that a typo is reported as an invalid document and not as a failed run.

const STATE_KEYS = listUnionMembers<keyof ScenarioState>({
  time: true,
  nodes: true,
  inFlight: true,
  requests: true,
  refusals: true,
  violations: true,
  linearizable: true,
  core: true,
  traceHash: true,
});
const NODE_KEYS = listUnionMembers<keyof NodeState>({
  up: true,
  role: true,
  term: true,
  votedFor: true,
  leader: true,
  log: true,
  logTerms: true,
  firstIndex: true,
  snapshotIndex: true,
  snapshotTerm: true,
  commitIndex: true,
  lastApplied: true,
  durableIndex: true,
  config: true,
  state: true,
  sessions: true,
  votesGranted: true,
  nextIndex: true,
  matchIndex: true,
});
const CONFIG_KEYS = listUnionMembers<keyof Configuration>({ voters: true, votersOutgoing: true, learners: true });

/** Validates the keys of an `expect` step and returns its value unchanged. */
function checkExpectation(place: DocumentValue, ids: readonly NodeId[]): Json {
  const state = readFields(place, STATE_KEYS, 'a part of the state (an object)');
  if (state.has('nodes')) {
    const nodes = readFields(state.at('nodes'), null);
    for (const id of nodes.keys) {
      readKnownId({ path: nodes.at(id).path, value: id }, ids);
      checkNode(nodes.at(id), ids);
    }
  }
  return place.value as Json;
}

function checkNode(place: DocumentValue, ids: readonly NodeId[]): void {
  const node = readFields(place, NODE_KEYS);
  if (node.has('config')) readFields(node.at('config'), CONFIG_KEYS);
  for (const key of ['state', 'sessions']) {
    if (node.has(key)) readFields(node.at(key), null);
  }
  for (const key of ['nextIndex', 'matchIndex']) {
    if (node.has(key)) readFields(node.at(key), ids);
  }
}

// Steps that change the nodes' environment: links, partitions and clocks.

const RATE = { low: 0.01, high: 100 };

/** Reads one `{from, to}` or a list of them. */
function readLinks(place: DocumentValue, ids: readonly NodeId[]): LinkEnd[] {
  return readOneOrMore(place, (at) => readLinkEnd(readFields(at, ['from', 'to'], 'a link as {from, to}'), ids));
}

/** Reads a `crash` step: a node id, or `{node, reason}` for a process that died on its own. */
function readCrash(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  if (typeof place.value !== 'object' || place.value === null) return { type: 'crash', node: readKnownId(place, ids) };
  const fields = readFields(place, ['node', 'reason'], 'a node, or {node, reason}');
  const node = readKnownId(fields.at('node'), ids);
  return { type: 'crash', node, reason: readText(fields.at('reason'), 'a reason', CRASH_REASON_MAX) };
}

/** Reads the links of a `heal` step. Returns null for `true`, which means all links. */
function readHealed(place: DocumentValue, ids: readonly NodeId[]): LinkEnd[] | null {
  if (place.value === true) return null;
  return typeof place.value === 'object' ? readLinks(place, ids) : refuse(place, 'true, or a link as {from, to}');
}

function readLinkEnd(fields: DocumentFields, ids: readonly NodeId[]): LinkEnd {
  const from = readKnownId(fields.at('from'), ids);
  const to = readKnownId(fields.at('to'), ids);
  return from === to ? refuse(fields.at('to'), 'another node than "from"') : { from, to };
}

/** Reads the groups of a partition. No node may be in two groups. */
function readGroups(place: DocumentValue, ids: readonly NodeId[]): NodeId[][] {
  const seen: NodeId[] = [];
  return readList(place, 'a list of groups of nodes').map((at) => readKnownIds(at, ids, seen));
}

function readNetworkChange(place: DocumentValue): RunCommand {
  const fields = readFields(place, LINK_KEYS);
  if (fields.keys.length === 0) refuse(place, `one of ${quoteList(LINK_KEYS, 'or')}`);
  return { type: 'network', link: null, settings: readLinkSettings(fields) };
}

function readLink(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['from', 'to', ...LINK_KEYS]);
  const link = readLinkEnd(fields, ids);
  if (!LINK_KEYS.some((key) => fields.has(key))) refuse(place, `one of ${quoteList(LINK_KEYS, 'or')}`);
  return { type: 'network', link, settings: readLinkSettings(fields) };
}

function readCodeChange(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const { at, has } = readFields(place, ['text', 'nodes', 'lines']);
  const [first, last = first] = has('lines')
    ? readList(at('lines'), 'a first and a last line', 2).map((line) => readInteger(line, 'a line', { low: 1, high: COUNT_MAX }))
    : [];
  return {
    type: 'code',
    text: readCodeText(at('text')),
    ...(has('nodes') && { nodes: readKnownIds(at('nodes'), ids) }),
    ...(first && last ? { lines: [first, last] } : null),
  };
}

function readClockRate(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['node', 'rate']);
  const node = readKnownId(fields.at('node'), ids);
  return { type: 'clockRate', node, rate: readNumber(fields.at('rate'), 'a rate', RATE) };
}

const SLOWNESS: { readonly [K in keyof Required<Slowness>]: (place: DocumentValue) => Required<Slowness>[K] } = {
  fsyncMs: (place) => readMsRange(place, MS),
  waitsForDisk: readBoolean,
  pauses: (place) => {
    const fields = readFields(place, ['everyMs', 'forMs'], 'pauses as {everyMs, forMs}');
    return { everyMs: readMsRange(fields.at('everyMs'), { ...MS, low: 1 }), forMs: readMsRange(fields.at('forMs'), MS) };
  },
  busy: (place) => readNumber(place, 'a share of the time', PROBABILITY),
};

function readSlow(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['node', ...Object.keys(SLOWNESS)]);
  const given = fields.keys.filter((key): key is keyof Slowness => key !== 'node');
  const settings: Slowness = Object.fromEntries(given.map((key) => [key, SLOWNESS[key](fields.at(key))]));
  return { type: 'slow', node: readKnownId(fields.at('node'), ids), settings };
}

// Steps that send a request to a node (proposal, read, membership change, leadership transfer, snapshot) or add a node.

function readPropose(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['to', ...COMMAND_KEYS, 'noop', ...SESSION_KEYS], 'a proposal (an object)');
  const to = readKnownId(fields.at('to'), ids);
  const command = readCommand(fields);
  const noop = optional(fields.at('noop'), false, readTrue);
  if ((command === null) !== noop) {
    const commands = [...COMMAND_KEYS, 'noop'];
    refuse(place, `one of ${quoteList(commands, 'or')}`, quoteList(commands.filter((key) => fields.has(key))));
  }
  return { type: 'propose', to, command };
}

function readRead(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['to', 'key', 'mode'], 'a read (an object)');
  return {
    type: 'read',
    to: readKnownId(fields.at('to'), ids),
    key: readKey(fields.at('key')),
    mode: optional<ReadMode>(fields.at('mode'), 'readIndex', (at) => readWord(at, READ_MODES)),
  };
}

/**
 * Reads a membership change. An invalid configuration (empty, or with a node twice) is accepted here, because refusing it is the
 * leader's job.
 */
function readChange(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['via', 'voters', 'learners'], 'a change (an object)');
  const members = (at: DocumentValue): NodeId[] => readList(at, 'a list of node ids').map((each) => readKnownId(each, ids));
  return {
    type: 'change',
    via: readKnownId(fields.at('via'), ids),
    voters: members(fields.at('voters')),
    learners: optional(fields.at('learners'), [], members),
  };
}

function readTransfer(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['from', 'to'], 'a transfer (an object)');
  return { type: 'transfer', from: readKnownId(fields.at('from'), ids), to: readKnownId(fields.at('to'), ids) };
}

function readCompact(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['node', 'upTo'], 'a compaction (an object)');
  return {
    type: 'compact',
    node: readKnownId(fields.at('node'), ids),
    upTo: optional<number | null>(fields.at('upTo'), null, (at) => readInteger(at, 'an index', { low: 0, high: COUNT_MAX })),
  };
}

/** Reads the id of a new node. `ids` are the nodes that already exist. */
function readAddNode(place: DocumentValue, ids: readonly NodeId[]): NodeId {
  const id = readNewId(place);
  if (ids.includes(id)) refuse(place, 'a node that is not there yet', `${describe(id)}, which is`);
  if (ids.length >= NODES_MAX) refuse(place, `at most ${NODES_MAX} nodes`, `${describe(id)}, which would be one more`);
  return id;
}

/** The state against which a scenario step is validated. Reading a step updates it for the following steps. */
export interface StepContext {
  /** The nodes that exist at this step. An `addNode` step appends one. */
  readonly ids: NodeId[];
  readonly mode: NetworkSettings['mode'];
  /** The virtual time of the latest step that has an `at`. */
  time: VirtualMs;
}

type Decoder = (place: DocumentValue, context: StepContext, step: DocumentFields) => ScenarioAction;

const RUN_MS = { low: 0, high: COUNT_MAX };
const NOTE_MAX = 2000;
const TIMERS = listUnionMembers<TimerKind>({ due: true, election: true, heartbeat: true, clock: true });

const command = (run: RunCommand): ScenarioAction => ({ kind: 'command', command: run });
const onNode =
  (type: 'campaign' | 'heartbeat' | 'restart' | 'pause'): Decoder =>
  (place, { ids }) =>
    command({ type, node: readKnownId(place, ids) });
const onMessages =
  (action: Exclude<MessageAction, 'delay'>): Decoder =>
  (place, { ids }) => {
    const filter = readFilter(readFields(place, FILTER_KEYS, 'a filter (an object)'), ids);
    return { kind: 'messages', action, filter, byMs: 0 };
  };

/** The decoder for each action in the scenario format. */
const ACTIONS: Readonly<Record<ActionName, Decoder>> = {
  campaign: onNode('campaign'),
  heartbeat: onNode('heartbeat'),
  crash: (place, { ids }) => command(readCrash(place, ids)),
  restart: onNode('restart'),
  pause: onNode('pause'),
  resume: readResume,
  timer: readTimer,
  write: (place, { ids }) => command({ type: 'write', node: readKnownId(place, ids) }),
  take: readTake,
  advance: readAdvance,
  propose: (place, { ids }) => command(readPropose(place, ids)),
  read: (place, { ids }) => command(readRead(place, ids)),
  change: (place, { ids }) => command(readChange(place, ids)),
  transfer: (place, { ids }) => command(readTransfer(place, ids)),
  compact: (place, { ids }) => command(readCompact(place, ids)),
  addNode: (place, { ids }) => {
    const node = readAddNode(place, ids);
    ids.push(node);
    return command({ type: 'addNode', node });
  },
  startClient: timedOnly((place) => command(readStartClient(place))),
  stopClient: timedOnly((place) => command({ type: 'stopClient', client: readClientName(place) })),
  deliver: onMessages('deliver'),
  drop: onMessages('drop'),
  duplicate: onMessages('duplicate'),
  hold: timedOnly(onMessages('hold')),
  delay: timedOnly(readDelay),
  settle: (place) => (readTrue(place), { kind: 'settle' }),
  quiesce: (place) => (readTrue(place), { kind: 'quiesce' }),
  run: timedOnly((place) => ({ kind: 'run', byMs: readNumber(place, 'a number of milliseconds', RUN_MS) })),
  runEvents: readRunEvents,
  partition: (place, { ids }) => command({ type: 'partition', groups: readGroups(place, ids) }),
  cut: (place, { ids }) => command({ type: 'cut', links: readLinks(place, ids) }),
  heal: (place, { ids }) => command({ type: 'heal', links: readHealed(place, ids) }),
  network: (place) => command(readNetworkChange(place)),
  link: (place, { ids }) => command(readLink(place, ids)),
  disk: (place) => command({ type: 'disk', settings: readDisk(place) }),
  slow: timedOnly((place, { ids }) => command(readSlow(place, ids))),
  code: (place, { ids }) => command(readCodeChange(place, ids)),
  clockRate: (place, { ids }) => command(readClockRate(place, ids)),
  expect: (place, { ids }) => ({ kind: 'expect', partial: checkExpectation(place, ids) }),
};

const ACTION_NAMES = Object.keys(ACTIONS);
const isAction = (key: string): key is ActionName => ACTION_NAMES.includes(key);

/** The extra keys that a step may have next to its action, such as `until` next to `runEvents`. */
const COMPANIONS: {
  readonly [Action in ActionName as [Companion<Action>] extends [never] ? never : Action]: readonly Companion<Action>[];
} = {
  advance: listUnionMembers<Companion<'advance'>>({ node: true, look: true }),
  resume: listUnionMembers<Companion<'resume'>>({ inbox: true }),
  runEvents: listUnionMembers<Companion<'runEvents'>>({ until: true }),
  take: listUnionMembers<Companion<'take'>>({ nth: true }),
  timer: listUnionMembers<Companion<'timer'>>({ which: true }),
};

/** Reads and validates one step of a scenario, and updates `context` for the next one. */
export function readStep(place: DocumentValue, context: StepContext): ScenarioStep {
  const fields = readFields(place, null, 'a step (an object with one action)');
  const actions = fields.keys.filter(isAction);
  const [action] = actions;
  if (actions.length > 1) refuse(place, 'one action', quoteList(actions));
  if (action === undefined) {
    return refuse(place, `one of the actions ${quoteList(ACTION_NAMES, 'or')}`, actionFound(fields.keys));
  }
  readFields(place, [action, 'note', 'at', ...(action in COMPANIONS ? COMPANIONS[action as keyof typeof COMPANIONS] : [])]);
  optional(fields.at('note'), '', (at) => readText(at, 'a note', NOTE_MAX));
  const at = fields.has('at') ? { at: readAt(fields.at('at'), context) } : {};
  return { ...at, ...ACTIONS[action](fields.at(action), context, fields) };
}

/**
 * Reads a step's `at`. In manual mode only `at` advances virtual time, so a step that goes back in time can be rejected before
 * anything runs.
 */
function readAt(place: DocumentValue, context: StepContext): VirtualMs {
  if (context.mode !== 'manual') refuse(place, 'network.mode "manual" for a step with a time', '"timed"');
  const at = readNumber(place, 'a virtual time', RUN_MS);
  if (at < context.time) refuse(place, `at least ${context.time} (time never goes back)`);
  context.time = at;
  return at;
}

function actionFound(keys: readonly string[]): string {
  const others = keys.filter((key) => key !== 'note');
  const [first] = others;
  return first === undefined ? 'none' : quoteList(others) + didYouMean(first, ACTION_NAMES);
}

function timedOnly(decode: Decoder): Decoder {
  return (place, context, step) => {
    if (context.mode !== 'timed') refuse(place, 'network.mode "timed" for this step', '"manual"');
    return decode(place, context, step);
  };
}

function readAdvance(place: DocumentValue, { ids }: StepContext, step: DocumentFields): ScenarioAction {
  const byMs = readNumber(place, 'a number of milliseconds', RUN_MS);
  const node = optional<NodeId | null>(step.at('node'), null, (at) => readKnownId(at, ids));
  if (!step.has('look') || readBoolean(step.at('look'))) return command({ type: 'advance', node, byMs });
  return command({ type: 'advance', node, byMs, look: false });
}

function readResume(place: DocumentValue, { ids }: StepContext, step: DocumentFields): ScenarioAction {
  const node = readKnownId(place, ids);
  if (!step.has('inbox')) return command({ type: 'resume', node });
  if (step.at('inbox').value !== 'waits') refuse(step.at('inbox'), '"waits"');
  return command({ type: 'resume', node, keepInbox: true });
}

function readTimer(place: DocumentValue, { ids }: StepContext, step: DocumentFields): ScenarioAction {
  const node = readKnownId(place, ids);
  const which = optional<TimerKind>(step.at('which'), 'due', (at) => readWord(at, TIMERS));
  return command({ type: 'timer', node, which });
}

function readTake(place: DocumentValue, { ids }: StepContext, step: DocumentFields): ScenarioAction {
  const node = readKnownId(place, ids);
  const nth = optional(step.at('nth'), 1, (at) => readInteger(at, 'a place in the inbox', { low: 1, high: COUNT_MAX }));
  return command({ type: 'take', node, nth });
}

function readDelay(place: DocumentValue, { ids }: StepContext): ScenarioAction {
  const fields = readFields(place, [...FILTER_KEYS, 'byMs'], 'a filter (an object)');
  const byMs = readNumber(fields.at('byMs'), 'a number of milliseconds', RUN_MS);
  return { kind: 'messages', action: 'delay', filter: readFilter(fields, ids), byMs };
}

function readRunEvents(place: DocumentValue, _context: StepContext, step: DocumentFields): ScenarioAction {
  const count = readInteger(place, 'a number of events', { low: 0, high: COUNT_MAX });
  const until = optional<number | null>(step.at('until'), null, (at) => readNumber(at, 'a virtual time', RUN_MS));
  return { kind: 'runEvents', count, until };
}
