import { expect, test } from 'vitest';
import { noticeDurationMs } from './NoticeLine.tsx';

const notice = { tone: 'info', action: null } as const;

test('error notices and new-version notices stay until they are closed', () => {
  expect(noticeDurationMs({ ...notice, tone: 'bad' }, 'Branched.')).toBeNull();
  expect(noticeDurationMs({ ...notice, action: { kind: 'takeNewer' } }, 'Ready.')).toBeNull();
});

test('a long text and an action get more time', () => {
  const short = noticeDurationMs(notice, 'Branched.') ?? 0;
  expect(noticeDurationMs(notice, 'x'.repeat(100))).toBeGreaterThan(short);
  expect(noticeDurationMs({ ...notice, action: { kind: 'undo' } }, 'Branched.')).toBe(10_000);
});
