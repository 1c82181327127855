import { describe, expect, it } from 'vitest';
import { keyOfCommand } from '../../../trace/commandKey.ts';
import { makeFrame, makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { clientRequestFormWords } from '../../../i18n/en/clientWords.ts';
import { stampWithSession, nextClientSequenceNumber } from './useClientBarState.ts';
import { validateRequestDraft, requestDraftToCommand, emptyRequestDraft, resetDraftForNewRun } from './requestDraft.ts';

const fate = { id: 1, to: 'S1', submittedAt: 0, status: 'ok', result: null, reason: null, leader: null, resolvedAt: 0 } as const;
const sent = (seq: number): RequestRecord => ({ ...fate, op: 'propose', command: { set: ['x', '1'], client: 'alice', seq } });

describe('a client session', () => {
  const applied = makeNodeFrame('S1', { sessions: new Map([['alice', { seq: 4, result: null, usedAt: 9, expired: false }]]) });

  it('continues after the highest sequence number that was sent or applied', () => {
    expect(nextClientSequenceNumber('alice', makeFrame([makeNodeFrame('S1')]))).toBe(1);
    expect(nextClientSequenceNumber('alice', makeFrame([applied], { requests: [sent(2)] }))).toBe(5);
    expect(nextClientSequenceNumber('alice', makeFrame([applied], { requests: [sent(7)] }))).toBe(8);
    expect(nextClientSequenceNumber('bob', makeFrame([applied], { requests: [sent(7)] }))).toBe(1);
  });

  it('adds client and seq to a command, unless the client name is empty', () => {
    const frame = makeFrame([applied]);
    expect(stampWithSession({ delete: 'x' }, 'alice', frame)).toEqual({ delete: 'x', client: 'alice', seq: 5 });
    expect(stampWithSession({ delete: 'x' }, '', frame)).toEqual({ delete: 'x' });
  });
});

const draft = { ...emptyRequestDraft, key: 'x', value: '7' };
const nodes = ['S1', 'S2'];

describe('the client bar', () => {
  it('resets the target and session for a new run, but keeps the key and value', () => {
    expect(resetDraftForNewRun({ ...draft, target: { node: 'S2' }, client: 'C1' })).toEqual({ ...draft, target: 'leader', client: '' });
  });

  it('makes a command of each operation', () => {
    expect(requestDraftToCommand(draft)).toEqual({ set: ['x', '7'] });
    expect(requestDraftToCommand({ ...draft, operation: 'delete' })).toEqual({ delete: 'x' });
    expect(requestDraftToCommand({ ...draft, operation: 'append' })).toEqual({ append: ['x', '7'] });
    expect(requestDraftToCommand({ ...draft, operation: 'cas', expected: '5' })).toEqual({ cas: ['x', '5', '7'] });
  });

  it('distinguishes an absent key from an empty string in a compare-and-set', () => {
    expect(requestDraftToCommand({ ...draft, operation: 'cas', expected: '' })).toEqual({ cas: ['x', '', '7'] });
    expect(requestDraftToCommand({ ...draft, operation: 'cas', expected: '5', expectAbsent: true })).toEqual({
      cas: ['x', null, '7'],
    });
  });

  it('sends to whoever leads now, or to the node that was chosen', () => {
    expect(validateRequestDraft(draft, 'S2', nodes, clientRequestFormWords)).toMatchObject({ to: 'S2', problem: null });
    expect(validateRequestDraft({ ...draft, target: { node: 'S1' } }, 'S2', nodes, clientRequestFormWords)).toMatchObject({ to: 'S1' });
    expect(validateRequestDraft({ ...draft, target: { node: 'S1' } }, null, nodes, clientRequestFormWords)).toMatchObject({ to: 'S1' });
  });

  it('builds a read with the chosen mode, and rejects an empty key', () => {
    const read = { ...draft, operation: 'read', mode: 'lease' } as const;
    expect(validateRequestDraft(read, 'S2', nodes, clientRequestFormWords)).toEqual({
      to: 'S2',
      asked: { op: 'read', key: 'x', mode: 'lease' },
      problem: null,
    });
    expect(validateRequestDraft({ ...read, key: '' }, 'S2', nodes, clientRequestFormWords)).toMatchObject({ about: 'fields' });
  });

  it('extracts the key from each kind of command', () => {
    expect(
      [{ set: ['a', '1'] }, { delete: 'a' }, { cas: ['a', null, '1'] }, { append: ['a', '1'] }, { read: 'a' }].map((each) =>
        keyOfCommand(each as never),
      ),
    ).toEqual(Array.from({ length: 5 }, () => 'a'));
    expect(keyOfCommand(null)).toBeNull();
    expect(keyOfCommand({ config: { voters: [], votersOutgoing: [], learners: [] } })).toBeNull();
  });

  it('says why it can’t send', () => {
    expect(validateRequestDraft({ ...draft, key: '' }, 'S1', nodes, clientRequestFormWords)).toEqual({
      problem: 'The key is empty; give it a name, such as x.',
      about: 'fields',
    });
    expect(validateRequestDraft(draft, null, nodes, clientRequestFormWords).problem).toContain('no leader right now');
    expect(validateRequestDraft(draft, null, nodes, clientRequestFormWords)).toMatchObject({ about: 'target' });
    expect(validateRequestDraft({ ...draft, target: { node: 'S9' } }, 'S1', nodes, clientRequestFormWords).problem).toContain('no node S9');
  });
});
