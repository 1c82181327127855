import { describe, expect, it } from 'vitest';
import type { ClientRequest } from '../../raft/types.ts';
import type { ClientRequestStatusFields, RequestRecord } from '../../trace/event.ts';
import { clientRequestFormWords } from './clientWords.ts';

function request(
  is: Partial<ClientRequestStatusFields> = {},
  asks: ClientRequest = { op: 'propose', command: { set: ['x', '7'] } },
): RequestRecord {
  return {
    ...asks,
    id: 7,
    to: 'S2',
    submittedAt: 100,
    status: 'pending',
    result: null,
    reason: null,
    leader: null,
    resolvedAt: null,
    ...is,
  };
}

describe('a client request’s status text', () => {
  it('words an unknown outcome as what the client knows', () => {
    const crashed = request({ status: 'unknown', reason: { kind: 'crashed', node: 'S2' } });
    expect(clientRequestFormWords.outcome(crashed, null)).toMatch(/may still commit, for all the client knows$/);
  });

  it('says what a pending request is waiting for', () => {
    expect(clientRequestFormWords.asked(request())).toBe('x = 7');
    expect(clientRequestFormWords.outcome(request(), 19)).toMatchInlineSnapshot(`"waiting for a majority at index 19"`);
    expect(clientRequestFormWords.outcome(request(), null)).toMatchInlineSnapshot(`"waiting for S2"`);
    expect(clientRequestFormWords.outcome(request({}, { op: 'change', voters: ['S1'], learners: [] }), null)).toMatchInlineSnapshot(
      `"waiting until the new members are committed"`,
    );
    expect(clientRequestFormWords.outcome(request({}, { op: 'transfer', target: 'S3' }), null)).toMatchInlineSnapshot(
      `"waiting until S3 leads"`,
    );
  });

  it('gives the index and duration of a successful request', () => {
    expect(clientRequestFormWords.outcome(request({ status: 'ok' }), 19)).toMatchInlineSnapshot(`"got OK at index 19"`);
    expect([clientRequestFormWords.took(null), clientRequestFormWords.took(0), clientRequestFormWords.took(34)]).toEqual([
      '',
      'at once',
      '34 ms',
    ]);
  });

  it.each([
    [{ delete: 'x' }, true, 'deleted'],
    [{ delete: 'x' }, false, 'got OK, nothing was there'],
    [{ cas: ['x', '1', '2'] }, true, 'swapped'],
    [{ cas: ['x', '1', '2'] }, false, 'not swapped, the comparison failed'],
    [{ append: ['x', 'v'] }, null, 'not appended, the value isn’t a list'],
    [{ append: ['l', 'v'] }, 3, 'appended, 3 in the list'],
  ] as const)('describes the result of %o → %s', (command, result, words) => {
    expect(clientRequestFormWords.outcome(request({ status: 'ok', result }, { op: 'propose', command }), null)).toBe(words);
  });

  it.each([
    [{ op: 'read', key: 'x', mode: 'readIndex' }, '7', 'read x (ReadIndex)', 'is 7'],
    [{ op: 'read', key: 'x', mode: 'log' }, null, 'read x (log)', 'is not there'],
    [{ op: 'read', key: 'l', mode: 'lease' }, ['a', 'b'], 'read l (lease)', 'is [a, b]'],
    [{ op: 'read', key: 'x', mode: 'local' }, '7', 'read x (local)', 'is 7, perhaps stale'],
    [{ op: 'change', voters: ['S1', 'S2'], learners: ['S3'] }, null, 'members S1 S2 +S3', 'got OK, committed'],
    [{ op: 'transfer', target: 'S3' }, null, 'hand over to S3', 'got OK, S3 leads'],
  ] as const)('describes the request and outcome of %o → %s', (asks, result, command, outcome) => {
    const done = request({ status: 'ok', result }, asks);
    expect([clientRequestFormWords.asked(done), clientRequestFormWords.outcome(done, null)]).toEqual([command, outcome]);
  });

  it('describes a refusal, and an unknown outcome after the leader stepped down', () => {
    const reason = { kind: 'notLeader', node: 'S2', leader: 'S5' } as const;
    expect(clientRequestFormWords.outcome(request({ status: 'refused', reason, leader: 'S5' }), null)).toMatchInlineSnapshot(
      `"S2 is not the leader; ask S5"`,
    );
    expect(clientRequestFormWords.outcome(request({ status: 'refused' }), null)).toBe('S2 refused');
    expect(clientRequestFormWords.outcome(request({ status: 'unknown' }), 19)).toMatchInlineSnapshot(
      `"S2 stopped leading before it could tell"`,
    );
  });
});
