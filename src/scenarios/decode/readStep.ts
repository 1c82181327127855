/** `steps`: one action each. What a step doesn't know, it refuses: a typo must not pass for nothing. */
import { didYouMean } from '../../base/nearest.ts';
import { quoteList } from '../../base/quote.ts';
import { allOf } from '../../base/union.ts';
import type { NodeId } from '../../raft/types.ts';
import type { NetworkSettings, RunCommand, TimerKind } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/names.ts';
import type { ActionName, Companion } from '../../trace/scenario.ts';
import { readClientName, readStartClient } from './readClient.ts';
import { checkExpectation } from './checkExpectation.ts';
import { FILTER_KEYS, readFilter } from './readFilter.ts';
import { readClockRate, readCrash, readGroups, readHealed, readLink, readLinks, readNetworkChange, readSlow } from './readFaults.ts';
import { readKnownId } from './readIds.ts';
import { readAddNode, readChange, readCompact, readPropose, readRead, readTransfer } from './readRequest.ts';
import { readDisk } from './readSettings.ts';
import {
  COUNT_MAX,
  type DocumentFields,
  optional,
  type DocumentValue,
  readBoolean,
  readFields,
  readInteger,
  readNumber,
  readText,
  readTrue,
  readWord,
  refuse,
} from './reader.ts';
import type { MessageAction, ScenarioAction, ScenarioStep } from '../scenario.ts';

/** What a step may refer to. */
export interface StepContext {
  /** The nodes that are there by then: an `addNode` adds one for the steps after it. */
  readonly ids: NodeId[];
  readonly mode: NetworkSettings['mode'];
  /** The time of the latest step that says one. */
  time: VirtualMs;
}

type Decoder = (place: DocumentValue, context: StepContext, step: DocumentFields) => ScenarioAction;

const MS = { low: 0, high: COUNT_MAX };
const NOTE_MAX = 2000;
const TIMERS = allOf<TimerKind>({ due: true, election: true, heartbeat: true, clock: true });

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

/** Every action of the format. */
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
  run: timedOnly((place) => ({ kind: 'run', byMs: readNumber(place, 'a number of milliseconds', MS) })),
  runEvents: readRunEvents,
  partition: (place, { ids }) => command({ type: 'partition', groups: readGroups(place, ids) }),
  cut: (place, { ids }) => command({ type: 'cut', links: readLinks(place, ids) }),
  heal: (place, { ids }) => command({ type: 'heal', links: readHealed(place, ids) }),
  network: (place) => command(readNetworkChange(place)),
  link: (place, { ids }) => command(readLink(place, ids)),
  disk: (place) => command({ type: 'disk', settings: readDisk(place) }),
  slow: timedOnly((place, { ids }) => command(readSlow(place, ids))),
  clockRate: (place, { ids }) => command(readClockRate(place, ids)),
  expect: (place, { ids }) => ({ kind: 'expect', partial: checkExpectation(place, ids) }),
};

const ACTION_NAMES = Object.keys(ACTIONS);
const isAction = (key: string): key is ActionName => ACTION_NAMES.includes(key);

/** Keys that belong to an action and stand beside it. */
const COMPANIONS: {
  readonly [Action in ActionName as [Companion<Action>] extends [never] ? never : Action]: readonly Companion<Action>[];
} = {
  advance: allOf<Companion<'advance'>>({ node: true, look: true }),
  resume: allOf<Companion<'resume'>>({ inbox: true }),
  runEvents: allOf<Companion<'runEvents'>>({ until: true }),
  take: allOf<Companion<'take'>>({ nth: true }),
  timer: allOf<Companion<'timer'>>({ which: true }),
};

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

/** In manual mode nothing but this moves virtual time, so whether it would go back shows before anything runs. */
function readAt(place: DocumentValue, context: StepContext): VirtualMs {
  if (context.mode !== 'manual') refuse(place, 'network.mode "manual" for a step with a time', '"timed"');
  const at = readNumber(place, 'a virtual time', MS);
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
  const byMs = readNumber(place, 'a number of milliseconds', MS);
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
  const byMs = readNumber(fields.at('byMs'), 'a number of milliseconds', MS);
  return { kind: 'messages', action: 'delay', filter: readFilter(fields, ids), byMs };
}

function readRunEvents(place: DocumentValue, _context: StepContext, step: DocumentFields): ScenarioAction {
  const count = readInteger(place, 'a number of events', { low: 0, high: COUNT_MAX });
  const until = optional<number | null>(step.at('until'), null, (at) => readNumber(at, 'a virtual time', MS));
  return { kind: 'runEvents', count, until };
}
