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

it('asks another node for the very same, the client’s number with it', () => {
  expect(requests.map((request) => toRequestCommand(requestFromRecord(request), 'S3'))).toEqual([
    { type: 'propose', to: 'S3', command: { set: ['x', '1'], client: 'alice', seq: 2 } },
    { type: 'read', to: 'S3', key: 'x', mode: 'lease' },
    { type: 'change', via: 'S3', voters: ['S1'], learners: ['S2'] },
    { type: 'transfer', from: 'S3', to: 'S2' },
  ]);
});

it('reads from a command who is asked for what', () => {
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
  it('takes everything up to the limits, and the empty value', () => {
    expect(validateDictCommand({ set: [longestKey, longestValue] })).toBeNull();
    expect(validateDictCommand({ set: ['x', ''] })).toBeNull();
    expect(validateDictCommand({ delete: 'x' })).toBeNull();
    expect(validateDictCommand({ cas: ['x', null, longestValue] })).toBeNull();
    expect(validateDictCommand({ append: ['x', longestValue] })).toBeNull();
    expect(validateDictCommand(null)).toBeNull();
  });

  it('takes markup and anything else that is text', () => {
    expect(validateDictCommand({ set: ['<img src=x onerror=alert(1)>', '💥\u0000'] })).toBeNull();
  });

  it('wants a key, whatever the operation', () => {
    const problem = { kind: 'emptyKey' };
    expect(validateDictCommand({ set: ['', '1'] })).toEqual(problem);
    expect(validateDictCommand({ delete: '' })).toEqual(problem);
    expect(validateDictCommand({ cas: ['', null, '1'] })).toEqual(problem);
    expect(validateDictCommand({ append: ['', '1'] })).toEqual(problem);
  });

  it('says how long it is and how long it may be', () => {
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
