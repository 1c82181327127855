// Reads the conditions, event patterns and measured numbers in a lesson document. `../lessons/README.md` describes their syntax.

import { listUnionMembers } from '../../base/typeLevel.ts';
import { invariants } from '../../checking/invariants.ts';
import type { NoteKind } from '../../raft/notes.ts';
import type { NodeId } from '../../raft/types.ts';
import type { CommandType } from '../../trace/command.ts';
import {
  type JsonValueWithPath,
  readOptional,
  readObjectFields,
  readKnownNodeId,
  readList,
  readValueOrList,
  readText,
  readEnum,
  throwUnexpectedValue,
} from '../decode/reader.ts';
import { MESSAGE_TYPES } from '../decode/readFilter.ts';
import type {
  LessonConditionClause,
  EventPattern,
  ConditionValuePattern,
  LessonCondition,
  ConstantOrRunMeasurement,
  NodeStateForConditions,
} from './lessonDocument.ts';

const KEYWORDS = ['some', 'every', 'none', 'count', 'did', 'never', 'request', 'broken', 'any', 'not'] as const;
const FACT_MAX = 60;

/**
 * Reads a lesson's condition, such as `{"S1": {"role": "leader"}}`. Each key is a node id or a keyword like `some` or `did`, and
 * all of them must hold.
 */
export function readLessonCondition(input: JsonValueWithPath, ids: readonly NodeId[]): LessonCondition {
  const fields = readObjectFields(input, [...KEYWORDS, ...ids], 'a condition, such as {"S1": {"role": "leader"}}');
  if (fields.keys.length === 0) throwUnexpectedValue(input, 'a condition that asks for something');
  return fields.keys.flatMap((key): LessonConditionClause[] => {
    const at = fields.at(key);
    const word = KEYWORDS.find((each) => each === key);
    switch (word) {
      case undefined:
        return [{ is: 'node', node: key, facts: readNodeStatePattern(at) }];
      case 'some':
        return [{ is: 'count', facts: readNodeStatePattern(at), nodes: { least: 1 } }];
      case 'none':
        return [{ is: 'count', facts: readNodeStatePattern(at), nodes: 0 }];
      case 'every':
        return [{ is: 'every', facts: readNodeStatePattern(at) }];
      case 'count': {
        const { at: part } = readObjectFields(at, ['nodes', 'of'], 'a count, such as {"nodes": 2, "of": {"role": "leader"}}');
        return [{ is: 'count', facts: readNodeStatePattern(part('of')), nodes: readExpectedValue(part('nodes')) }];
      }
      case 'did':
        return readValueOrList(at, (each) => {
          const { event, times } = readEventPattern(each, ids);
          return { is: 'did', event, times };
        });
      case 'never':
        return readValueOrList(at, (each) => ({ is: 'did', event: readEventPattern(each, ids).event, times: 0 }));
      case 'request':
        return [{ is: 'request', facts: readRequestPattern(at) }];
      case 'broken':
        return [
          {
            is: 'broken',
            property: readEnum(
              at,
              invariants.map(({ property }) => property),
            ),
          },
        ];
      case 'any':
        return [{ is: 'any', of: readList(at, 'a list of conditions').map((each) => readLessonCondition(each, ids)) }];
      case 'not':
        return [{ is: 'not', of: readLessonCondition(at, ids) }];
    }
  });
}

/** Reads a pattern for a node's state, such as `{"role": "leader", "term": {"least": 2}}`. */
export function readNodeStatePattern(input: JsonValueWithPath): ConditionValuePattern {
  readObjectFields(input, factNames, 'what a node is like, such as {"role": "leader"}');
  return readExpectedValue(input);
}

/** Reads a pattern for a client request, such as `{"to": "S1", "status": "ok"}`. */
function readRequestPattern(input: JsonValueWithPath): ConditionValuePattern {
  readObjectFields(input, requestFacts, 'what a request is like, such as {"status": "ok"}');
  return readExpectedValue(input);
}

/**
 * Reads a pattern for an event, such as `{"note": "voteRefused", "node": "S2"}`, and how often it must occur (by default at least
 * once).
 */
export function readEventPattern(
  input: JsonValueWithPath,
  ids: readonly NodeId[],
): { readonly event: EventPattern; readonly times: ConditionValuePattern } {
  const fields = readObjectFields(
    input,
    ['node', 'note', 'command', 'message', 'with', 'times'],
    'an event, such as {"note": "voteRefused", "node": "S2"}',
  );
  if (!['note', 'command', 'message'].some((key) => fields.has(key)))
    throwUnexpectedValue(input, 'an event with "note", "command" or "message"');
  if (typeof fields.at('node').value === 'string') readKnownNodeId(fields.at('node'), ids);
  const event = {
    node: readOptional<ConditionValuePattern>(fields.at('node'), null, readExpectedValue),
    note: readOptional<EventPattern['note']>(fields.at('note'), null, (at) => readEnum(at, noteKinds)),
    command: readOptional<EventPattern['command']>(fields.at('command'), null, (at) => readEnum(at, runCommandTypes)),
    message: readOptional<EventPattern['message']>(fields.at('message'), null, (at) => readEnum(at, MESSAGE_TYPES)),
    with: readOptional<EventPattern['with']>(fields.at('with'), {}, readExpectedFields),
  };
  return { event, times: readOptional<ConditionValuePattern>(fields.at('times'), { least: 1 }, readExpectedValue) };
}

/**
 * Reads a constant or a number to measure in the run, such as `{"S1": "commitIndex"}`, `{"S1": "nextIndex.S3"}`,
 * `{"nodes": {"role": "leader"}}` or `{"times": {"note": "appendRefused"}}`.
 */
export function readConstantOrMeasurement(input: JsonValueWithPath, ids: readonly NodeId[]): ConstantOrRunMeasurement {
  if (typeof input.value === 'number') return { is: 'number', number: input.value };
  const fields = readObjectFields(
    input,
    ['nodes', 'requests', 'times', ...ids],
    'a number, or where it is read, such as {"S1": "commitIndex"}',
  );
  const [key, ...more] = fields.keys;
  if (key === undefined || more.length > 0) return throwUnexpectedValue(input, 'one thing to read', String(fields.keys.length));
  const at = fields.at(key);
  if (key === 'nodes') return { is: 'nodes', facts: readNodeStatePattern(at) };
  if (key === 'requests') return { is: 'requests', facts: readRequestPattern(at) };
  if (key === 'times') return { is: 'times', event: readEventPattern(at, ids).event };
  const path = readText(at, 'a fact, such as "commitIndex"', FACT_MAX).split('.');
  readEnum({ path: at.path, value: path[0] }, factNames);
  return { is: 'field', node: key, path };
}

function readExpectedFields(input: JsonValueWithPath): Readonly<Record<string, ConditionValuePattern>> {
  const fields = readObjectFields(input, null, 'fields of the event, such as {"candidate": "S1"}');
  return Object.fromEntries(fields.keys.map((key) => [key, readExpectedValue(fields.at(key))]));
}

function readExpectedValue(input: JsonValueWithPath): ConditionValuePattern {
  return input.value === undefined ? throwUnexpectedValue(input, 'what it has to be') : input.value;
}

// The names that a condition may use. They are validated so that a typo isn't mistaken for something that never happened.

const noteKinds = listUnionMembers<NoteKind>({
  electionStarted: true,
  campaignIgnored: true,
  becameLeader: true,
  steppedDown: true,
  voteVoid: true,
  leaderKnown: true,
  voteGranted: true,
  voteRefused: true,
  voteCounted: true,
  replyIgnored: true,
  heartbeatSent: true,
  heartbeatAccepted: true,
  appendRefused: true,
  truncated: true,
  appended: true,
  ackedLess: true,
  proposed: true,
  proposalRefused: true,
  proposalLost: true,
  durable: true,
  matchAdvanced: true,
  ackStale: true,
  rolledBack: true,
  sentAgain: true,
  commitAdvanced: true,
  commitHeld: true,
  applied: true,
  requestRefused: true,
  requestLost: true,
  preVoteStarted: true,
  preVoteGranted: true,
  preVoteRefused: true,
  preVoteDropped: true,
  preVoteCounted: true,
  voteIgnored: true,
  ownVoteWaits: true,
  contactChecked: true,
  answeredAheadOfDisk: true,
  unlikePaper: true,
  quorumLost: true,
  transferStarted: true,
  timeoutNowSent: true,
  timeoutNowTaken: true,
  timeoutNowIgnored: true,
  transferDone: true,
  transferGivenUp: true,
  transferTargetLeft: true,
  changeRests: true,
  snapshotTaken: true,
  compactRefused: true,
  logKept: true,
  logReleased: true,
  snapshotSent: true,
  chunkTaken: true,
  chunkRefused: true,
  snapshotInstalled: true,
  snapshotStale: true,
  configInForce: true,
  configReverted: true,
  catchUpStarted: true,
  caughtUp: true,
  catchUpGivenUp: true,
  changeDone: true,
  readStarted: true,
  readWaits: true,
  leaseMissing: true,
  readServed: true,
  leaseUnsafe: true,
  readAwaitsApply: true,
  readIndexAsked: true,
  readIndexStarted: true,
  readIndexAnswered: true,
  readIndexIgnored: true,
  applyStarted: true,
  sessionOpened: true,
  sessionExpired: true,
  commandRepeated: true,
  sessionRefused: true,
});

export const runCommandTypes = listUnionMembers<CommandType>({
  campaign: true,
  heartbeat: true,
  crash: true,
  restart: true,
  pause: true,
  resume: true,
  timer: true,
  write: true,
  take: true,
  partition: true,
  cut: true,
  heal: true,
  propose: true,
  read: true,
  change: true,
  transfer: true,
  compact: true,
  addNode: true,
  startClient: true,
  stopClient: true,
  deliver: true,
  drop: true,
  duplicate: true,
  delay: true,
  hold: true,
  network: true,
  disk: true,
  slow: true,
  code: true,
  wipe: true,
  replace: true,
  restoreDisk: true,
  loseWrites: true,
  recover: true,
  keepDisk: true,
  nodeDisk: true,
  clockRate: true,
  advance: true,
});

const factNames = listUnionMembers<keyof NodeStateForConditions>({
  up: true,
  paused: true,
  role: true,
  term: true,
  votedFor: true,
  leader: true,
  votes: true,
  log: true,
  entries: true,
  lastIndex: true,
  lastTerm: true,
  commitIndex: true,
  lastApplied: true,
  lastAppliedWrite: true,
  durableIndex: true,
  snapshotIndex: true,
  state: true,
  voters: true,
  votersOutgoing: true,
  learners: true,
  nextIndex: true,
  matchIndex: true,
});

/** The fields of a client request that a condition may test. */
const requestFacts = ['op', 'to', 'status', 'result', 'leader', 'key', 'mode', 'command', 'submittedAt', 'resolvedAt'] as const;
