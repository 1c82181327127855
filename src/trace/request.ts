// Converts between client requests and the simulator commands that send them, and validates the sizes of keys and values.

import { unreachable } from '../base/assert.ts';
import type { ClientRequest, DictCommand, NodeId } from '../raft/types.ts';
import type { InvalidDictWriteRefusal, ClientRequestCommand, RunCommand } from './command.ts';
import type { RequestRecord } from './event.ts';
import { KEY_MAX, VALUE_MAX } from './inputLimits.ts';

/** Returns true if `command` sends a client request: a proposal, read, membership change or transfer. */
export function isClientRequestCommand(command: RunCommand): command is ClientRequestCommand {
  return command.type === 'propose' || command.type === 'read' || command.type === 'change' || command.type === 'transfer';
}

/** Returns the node to which the request is sent. */
export function requestReceiver(command: ClientRequestCommand): NodeId {
  switch (command.type) {
    case 'propose':
    case 'read':
      return command.to;
    case 'change':
      return command.via;
    case 'transfer':
      return command.from;
    default:
      return unreachable(command);
  }
}

/** Extracts the client request from a request command, without its receiver. */
export function toClientRequest(command: ClientRequestCommand): ClientRequest {
  switch (command.type) {
    case 'propose':
      return { op: 'propose', command: command.command };
    case 'read':
      return { op: 'read', key: command.key, mode: command.mode };
    case 'change':
      return { op: 'change', voters: command.voters, learners: command.learners };
    case 'transfer':
      return { op: 'transfer', target: command.to };
    default:
      return unreachable(command);
  }
}

/** Builds the command that sends `request` to node `to`. */
export function toRequestCommand(request: ClientRequest, to: NodeId): ClientRequestCommand {
  switch (request.op) {
    case 'propose':
      return { type: 'propose', to, command: request.command };
    case 'read':
      return { type: 'read', to, key: request.key, mode: request.mode };
    case 'change':
      return { type: 'change', via: to, voters: request.voters, learners: request.learners };
    case 'transfer':
      return { type: 'transfer', from: to, to: request.target };
    default:
      return unreachable(request);
  }
}

/** Extracts the original client request from the record of its progress, for a retry. Keeps its client name and sequence number. */
export function requestFromRecord(request: RequestRecord): ClientRequest {
  switch (request.op) {
    case 'propose':
      return { op: 'propose', command: request.command };
    case 'read':
      return { op: 'read', key: request.key, mode: request.mode };
    case 'change':
      return { op: 'change', voters: request.voters, learners: request.learners };
    case 'transfer':
      return { op: 'transfer', target: request.target };
    default:
      return unreachable(request);
  }
}

/** Checks that a write has a non-empty key, and that its key and values are within the length limits. Returns the problem, or null. */
export function validateDictCommand(command: DictCommand | null): InvalidDictWriteRefusal | null {
  if (command === null) return null;
  if ('set' in command) return keyProblem(command.set[0]) ?? valueProblem('value', command.set[1]);
  if ('delete' in command) return keyProblem(command.delete);
  if ('cas' in command) {
    const [key, expected, next] = command.cas;
    const expectedProblem = expected === null ? null : valueProblem('expectedValue', expected);
    return keyProblem(key) ?? expectedProblem ?? valueProblem('newValue', next);
  }
  if ('append' in command) return keyProblem(command.append[0]) ?? valueProblem('value', command.append[1]);
  return unreachable(command);
}

type DictTextPart = Extract<InvalidDictWriteRefusal, { kind: 'tooLong' }>['part'];

function keyProblem(key: string): InvalidDictWriteRefusal | null {
  if (key === '') return { kind: 'emptyKey' };
  return tooLong('key', key, KEY_MAX);
}

function valueProblem(part: DictTextPart, value: string): InvalidDictWriteRefusal | null {
  return tooLong(part, value, VALUE_MAX);
}

function tooLong(part: DictTextPart, { length }: string, most: number): InvalidDictWriteRefusal | null {
  return length <= most ? null : { kind: 'tooLong', part, length, most };
}
