import { describe, expect, it } from 'vitest';
import type { RequestRecord } from './event.ts';
import { KEY_MAX, VALUE_MAX } from './inputLimits.ts';
import {
  requestFromRecord,
  requestReceiver,
  toRequestCommand,
  isClientRequestCommand,
  toClientRequest,
  validateDictCommand,
} from './request.ts';

const fate = { id: 1, to: 'S1', submittedAt: 0, status: 'ok', result: null, reason: null, leader: null, resolvedAt: 0 } as const;
const requests: RequestRecord[] = [
  { ...fate, op: 'propose', command: { set: ['x', '1'], client: 'alice', seq: 2 } },
  { ...fate, op: 'read', key: 'x', mode: 'lease' },
  { ...fate, op: 'change', voters: ['S1'], learners: ['S2'] },
  { ...fate, op: 'transfer', target: 'S2' },
];

it('a recorded request converts to the same command for another node, keeping its client and sequence number', () => {
  expect(requests.map((request) => toRequestCommand(requestFromRecord(request), 'S3'))).toEqual([
    { type: 'propose', to: 'S3', command: { set: ['x', '1'], client: 'alice', seq: 2 } },
    { type: 'read', to: 'S3', key: 'x', mode: 'lease' },
    { type: 'change', via: 'S3', voters: ['S1'], learners: ['S2'] },
    { type: 'transfer', from: 'S3', to: 'S2' },
  ]);
});

it('the receiver and the client request can be recovered from a command', () => {
  for (const request of requests) {
    const command = toRequestCommand(requestFromRecord(request), 'S3');
    expect([isClientRequestCommand(command), requestReceiver(command), toClientRequest(command)]).toEqual([
      true,
      'S3',
      requestFromRecord(request),
    ]);
  }
  expect(isClientRequestCommand({ type: 'crash', node: 'S1' })).toBe(false);
});

const longestKey = 'k'.repeat(KEY_MAX);
const longestValue = 'v'.repeat(VALUE_MAX);

describe('validateDictCommand', () => {
  it('accepts keys and values up to the length limits, and an empty value', () => {
    expect(validateDictCommand({ set: [longestKey, longestValue] })).toBeNull();
    expect(validateDictCommand({ set: ['x', ''] })).toBeNull();
    expect(validateDictCommand({ delete: 'x' })).toBeNull();
    expect(validateDictCommand({ cas: ['x', null, longestValue] })).toBeNull();
    expect(validateDictCommand({ append: ['x', longestValue] })).toBeNull();
    expect(validateDictCommand(null)).toBeNull();
  });

  it('accepts markup, emoji and control characters', () => {
    expect(validateDictCommand({ set: ['<img src=x onerror=alert(1)>', '💥\u0000'] })).toBeNull();
  });

  it('rejects an empty key in every operation', () => {
    const problem = { kind: 'emptyKey' };
    expect(validateDictCommand({ set: ['', '1'] })).toEqual(problem);
    expect(validateDictCommand({ delete: '' })).toEqual(problem);
    expect(validateDictCommand({ cas: ['', null, '1'] })).toEqual(problem);
    expect(validateDictCommand({ append: ['', '1'] })).toEqual(problem);
  });

  it('reports the actual and maximum length of an oversized key or value', () => {
    expect(validateDictCommand({ delete: `${longestKey}k` })).toEqual({ kind: 'tooLong', part: 'key', length: 257, most: 256 });
    expect(validateDictCommand({ set: ['x', 'v'.repeat(10_240)] })).toEqual({
      kind: 'tooLong',
      part: 'value',
      length: 10_240,
      most: 8_192,
    });
    expect(validateDictCommand({ append: ['x', `${longestValue}v`] })).toMatchObject({ part: 'value', length: 8_193 });
  });

  it('names which value of a compare-and-set is too long', () => {
    expect(validateDictCommand({ cas: ['x', `${longestValue}v`, '1'] })).toMatchObject({ part: 'expectedValue' });
    expect(validateDictCommand({ cas: ['x', '1', `${longestValue}v`] })).toMatchObject({ part: 'newValue' });
  });
});
