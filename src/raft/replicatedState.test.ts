import { describe, expect, it } from 'vitest';
import type { ClientReply, NodeStepEffects } from './contract.ts';
import { applyCommand } from './replicatedState.ts';
import type { RaftNode } from './state.ts';
import { electLeader, feedInput, createTestNode, noteValuesOf, persistAll, noteKindsOf } from './node.testkit.ts';
import type { DictCommand, DictValue, RaftOptions } from './types.ts';

/** The dict after `commands`, and what the last one returned. */
function after(...commands: DictCommand[]): { dict: Record<string, DictValue>; result: unknown } {
  const dict = new Map<string, DictValue>();
  let result: unknown;
  for (const command of commands) result = applyCommand(dict, command);
  return { dict: Object.fromEntries(dict), result };
}

describe('the dict', () => {
  it('set overwrites an existing value', () => {
    expect(after({ set: ['x', '1'] }, { set: ['x', '2'] })).toEqual({ dict: { x: '2' }, result: null });
  });

  it('delete removes a key and returns whether it existed', () => {
    expect(after({ set: ['x', '1'] }, { delete: 'x' })).toEqual({ dict: {}, result: true });
    expect(after({ delete: 'x' })).toEqual({ dict: {}, result: false });
  });

  it('cas swaps only on a match and returns whether it did', () => {
    expect(after({ set: ['x', '1'] }, { cas: ['x', '1', '2'] })).toEqual({ dict: { x: '2' }, result: true });
    expect(after({ set: ['x', '1'] }, { cas: ['x', '0', '2'] })).toEqual({ dict: { x: '1' }, result: false });
    expect(after({ cas: ['x', '', '2'] })).toEqual({ dict: {}, result: false });
  });

  it('cas with null matches only an absent key', () => {
    expect(after({ cas: ['x', null, '1'] })).toEqual({ dict: { x: '1' }, result: true });
    expect(after({ set: ['x', '1'] }, { cas: ['x', null, '2'] })).toEqual({ dict: { x: '1' }, result: false });
    expect(after({ set: ['x', ''] }, { cas: ['x', null, '2'] })).toEqual({ dict: { x: '' }, result: false });
  });

  it('append returns the new length, and cas does not match a list against a string', () => {
    expect(after({ append: ['l', 'a'] }, { append: ['l', 'b'] })).toEqual({ dict: { l: ['a', 'b'] }, result: 2 });
    expect(after({ append: ['l', 'a'] }, { cas: ['l', 'a', 'b'] })).toEqual({ dict: { l: ['a'] }, result: false });
  });

  it('append to a string has no effect', () => {
    expect(after({ set: ['x', '1'] }, { append: ['x', 'a'] })).toEqual({ dict: { x: '1' }, result: null });
  });

  it('accepts keys such as __proto__ and toString', () => {
    expect(after({ set: ['__proto__', '1'] }, { set: ['constructor', '2'] }).result).toBe(null);
    const dict = new Map<string, DictValue>();
    applyCommand(dict, { set: ['__proto__', '1'] });
    expect(dict.get('__proto__')).toBe('1');
    expect(applyCommand(dict, { cas: ['toString', null, 'x'] })).toBe(true);
  });

  it('append does not mutate the previous list', () => {
    const dict = new Map<string, DictValue>();
    applyCommand(dict, { append: ['l', 'a'] });
    const before = dict.get('l');
    applyCommand(dict, { append: ['l', 'b'] });
    expect(before).toEqual(['a']);
  });
});

/** A single-node cluster, in which an entry commits as soon as it is on disk. */
function loneLeader(options: Partial<RaftOptions> = {}): RaftNode {
  const node = createTestNode({ voters: ['S1'], options });
  electLeader(node);
  return node;
}

let requests = 0;

function applied(node: RaftNode, command: DictCommand): NodeStepEffects {
  requests += 1;
  feedInput(node, { kind: 'propose', request: requests, command });
  const [outcome] = persistAll(node);
  if (outcome === undefined) throw new Error('nothing was written');
  return outcome;
}

function replyTo(outcome: NodeStepEffects): ClientReply {
  const [reply] = outcome.replies;
  if (reply === undefined) throw new Error('nobody was answered');
  return reply;
}

const add = (client: string, seq: number, value = `${client}${seq}`): DictCommand => ({ append: ['l', value], client, seq });

describe('client sessions', () => {
  it('T6.3: a duplicate command takes effect once and returns the same result', () => {
    const node = loneLeader();
    expect(replyTo(applied(node, add('A', 1)))).toMatchObject({ status: 'ok', result: 1, reason: null });
    const again = applied(node, add('A', 1));
    expect(replyTo(again)).toMatchObject({ status: 'ok', result: 1, reason: null });
    expect(node.dict.get('l')).toEqual(['A1']);
    expect(noteValuesOf(again, 'commandRepeated')).toEqual({ client: 'A', seq: 1, lastSeq: 1, index: 3 });
    expect(replyTo(applied(node, add('A', 2))).result).toBe(2);
    expect(node.sessions.get('A')).toEqual({ seq: 2, result: 2, usedAt: 4, expired: false });
  });

  it('T6.3: a command older than the client’s latest is refused', () => {
    const node = loneLeader();
    applied(node, add('A', 1));
    applied(node, add('A', 2));
    const late = applied(node, add('A', 1));
    expect(replyTo(late)).toMatchObject({ status: 'refused', result: null });
    expect(replyTo(late).reason).toEqual({ kind: 'sequencePassed', client: 'A', seq: 1, lastSeq: 2 });
    expect(noteValuesOf(late, 'sessionRefused')).toMatchObject({ client: 'A', seq: 1, index: 4 });
    expect(node.dict.get('l')).toEqual(['A1', 'A2']);
  });

  it('T6.3: the first command opens the session, and only the first', () => {
    const node = loneLeader();
    expect(noteValuesOf(applied(node, add('A', 1)), 'sessionOpened')).toEqual({ client: 'A', index: 2 });
    expect(noteKindsOf(applied(node, add('A', 2)))).not.toContain('sessionOpened');
  });

  it('T6.3: each client has its own session, and commands without a client are not deduplicated', () => {
    const node = loneLeader();
    applied(node, add('A', 1));
    expect(replyTo(applied(node, add('B', 1))).result).toBe(2);
    expect(replyTo(applied(node, { append: ['l', 'x'] })).result).toBe(3);
    expect(replyTo(applied(node, { append: ['l', 'x'] })).result).toBe(4);
    expect([...node.sessions.keys()]).toEqual(['A', 'B']);
  });

  it('T6.3: the sequence number defaults to 0', () => {
    const node = loneLeader();
    applied(node, { append: ['l', 'a'], client: 'A' });
    applied(node, { append: ['l', 'a'], client: 'A' });
    expect(node.dict.get('l')).toEqual(['a']);
    expect(node.sessions.get('A')?.seq).toBe(0);
  });

  it('T6.3: sessions never expire unless there is a limit', () => {
    const node = loneLeader();
    for (let i = 0; i < 50; i += 1) applied(node, add(`C${i}`, 1));
    expect([...node.sessions.values()].every(({ expired }) => !expired)).toBe(true);
  });
});

describe('maxSessions', () => {
  it('T6.3: the least recently used session expires when the limit is exceeded', () => {
    const node = loneLeader({ maxSessions: 2 });
    applied(node, add('A', 1));
    expect(noteKindsOf(applied(node, add('B', 1)))).not.toContain('sessionExpired');
    // A retry is a use: now B is the oldest.
    applied(node, add('A', 1));
    expect(noteValuesOf(applied(node, add('C', 1)), 'sessionExpired')).toEqual({ client: 'B', index: 5, usedAt: 3 });
    expect(node.sessions.get('B')).toEqual({ seq: 1, result: null, usedAt: 3, expired: true });
    expect([node.sessions.get('A')?.expired, node.sessions.get('C')?.expired]).toEqual([false, false]);
    // Expired sessions don't count towards the limit, so the older of the two open ones expires next.
    expect(noteValuesOf(applied(node, add('D', 1)), 'sessionExpired')).toMatchObject({ client: 'A' });
    expect(node.sessions.get('B')?.usedAt).toBe(3);
  });

  it('T6.3: a client whose session has expired is refused, whether it is a retry or not', () => {
    const node = loneLeader({ maxSessions: 1 });
    applied(node, add('A', 1));
    applied(node, add('B', 1));
    for (const seq of [1, 2]) {
      const refused = applied(node, add('A', seq));
      expect(replyTo(refused)).toMatchObject({ status: 'refused', result: null });
      expect(replyTo(refused).reason).toEqual({ kind: 'sessionExpired', client: 'A' });
      expect(noteValuesOf(refused, 'sessionRefused')).toMatchObject({ client: 'A', seq });
    }
    expect(node.dict.get('l')).toEqual(['A1', 'B1']);
    expect(node.sessions.get('B')?.expired).toBe(false);
  });
});
