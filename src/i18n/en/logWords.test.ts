import { describe, expect, it } from 'vitest';
import { makeNodeFrame } from '../../session/facts/frame.testkit.ts';
import { logCellBadge, logCellText, logCellTooltip, logMatrixWords } from './logWords.ts';

describe('a log cell', () => {
  it.each([
    [null, 'no-op'],
    [{ set: ['x', '7'] }, 'x = 7'],
    [{ delete: 'x' }, 'del x'],
    [{ cas: ['x', '7', '8'] }, 'x:7→8'],
    [{ cas: ['x', null, '8'] }, 'x:∅→8'],
    [{ append: ['l', 'v'] }, 'l+v'],
    [{ read: 'x' }, '?x'],
    [{ config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] } }, '3v'],
    [{ config: { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S4'] } }, '2v+1'],
    [{ config: { voters: ['S1', 'S2', 'S4'], votersOutgoing: ['S1', 'S2'], learners: [] } }, '2▸3v'],
    [{ set: ['<b>', '&amp;'] }, '<b> = &amp;'],
  ] as const)('shows %o as %s', (command, text) => {
    expect(logCellText(command)).toBe(text);
  });

  it('truncates long keys and long values', () => {
    expect(logCellText({ set: ['temperature', '7'] })).toBe('tempera… = 7');
    expect(logCellText({ set: ['x', 'v'.repeat(8192)] }).length).toBeLessThan(30);
  });

  it('shows the whole entry in its tooltip', () => {
    const value = 'v'.repeat(100);
    const entry = { index: 19, term: 4, command: { set: ['x', value] as const } };
    expect(logCellTooltip('S5', entry, 'durable', false)).toBe(`S5, entry 19, term 4: x = ${value}\non disk, not committed`);
    expect(logCellTooltip('S5', entry, 'memory', true)).toContain('S5 (down)');
  });

  it.each(['durable', 'memory', 'doomed'] as const)('says that an entry is not committed when it is %s', (fate) => {
    expect(logCellTooltip('S5', { index: 19, term: 4, command: null }, fate, false)).toContain('not committed');
  });

  it('shows the sequence number of a command in a client session', () => {
    const command = { set: ['x', '7'], client: 'c1', seq: 2 } as const;
    expect(logCellText(command)).toBe('x = 7');
    expect(logCellBadge(command)).toBe('#2');
    expect(logCellBadge({ set: ['x', '7'] })).toBe(null);
    expect(logCellBadge({ config: { voters: ['S1'], votersOutgoing: [], learners: [] } })).toBe('cfg');
    expect(logCellTooltip('S5', { index: 19, term: 4, command }, 'durable', false)).toContain('x = 7 (c1 #2)');
  });

  it('lists a configuration’s members in its tooltip', () => {
    const config = { voters: ['S1', 'S4'], votersOutgoing: ['S1', 'S2'], learners: [] };
    expect(logCellTooltip('S5', { index: 19, term: 4, command: { config } }, 'durable', false)).toContain('members S1 S2 | S1 S4');
  });
});

describe('the log matrix’s text', () => {
  it('lists each deletion time once', () => {
    expect(logMatrixWords.deletedAt([1261, 1261, 2500])).toBe('deleted at 1.261, 2.500 s');
  });

  it('says what the next entry needs', () => {
    expect(logMatrixWords.need({ kind: 'none' })).toBe('');
    expect(logMatrixWords.need({ kind: 'leader' })).toMatchInlineSnapshot(`"needs a leader"`);
    expect(logMatrixWords.need({ kind: 'ownTerm', term: 4 })).toMatchInlineSnapshot(`"needs an entry from term 4"`);
    expect(logMatrixWords.need({ kind: 'copies', missing: 1 })).toBe('needs 1 more');
    expect(logMatrixWords.need({ kind: 'copies', missing: 2, of: 3 })).toMatchInlineSnapshot(`"entry 3 needs 2 more"`);
    expect(logMatrixWords.need({ kind: 'copies', missing: 0 })).toMatchInlineSnapshot(`"has enough copies"`);
  });

  it('labels a node with its most relevant status or role', () => {
    const node = makeNodeFrame('S1', { role: 'leader' });
    expect(logMatrixWords.role(node, false, 'voter')).toBe('leader');
    expect(logMatrixWords.role(node, true, 'voter')).toBe('old leader');
    expect(logMatrixWords.role({ ...node, status: 'paused' }, true, 'voter')).toBe('frozen');
    expect(logMatrixWords.role({ ...node, role: 'follower' }, false, 'leaving')).toBe('leaving');
    expect(logMatrixWords.role({ ...node, role: 'preCandidate' }, false, 'joining')).toBe('pre-candidate');
    expect(logMatrixWords.role({ ...node, status: 'down', error: 'x' }, false, 'voter')).toBe('stopped');
  });

  it('counts both halves of a joint configuration', () => {
    const half = (name: 'old half' | 'new half' | 'voters', voters: string[]) => ({ name, voters, majority: 2 });
    expect(logMatrixWords.majority([half('voters', ['S1', 'S2', 'S3'])])).toBe('majority = 2 of 3');
    expect(logMatrixWords.majority([half('old half', ['S1', 'S2', 'S3']), half('new half', ['S1', 'S4'])])).toMatchInlineSnapshot(
      `"joint: 2 of 3 and 2 of 2"`,
    );
  });
});

it('counts a snapshot’s only key and session in the singular', () => {
  const snapshot = { bytes: 40, keys: 1, sessions: 1, config: makeNodeFrame('S1').config };
  expect(logMatrixWords.snapshotTitle({ id: 'S1', snapshotIndex: 3, snapshotTerm: 1, snapshot })).toContain('1 key, 1 session,');
});
