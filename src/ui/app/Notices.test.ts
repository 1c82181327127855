import { expect, test } from 'vitest';
import { noticeLifeMs } from './Notices.tsx';

const notice = { tone: 'info', action: null } as const;

test('what went wrong stays until it is closed, and so does a new version', () => {
  expect(noticeLifeMs({ ...notice, tone: 'bad' }, 'Branched.')).toBeNull();
  expect(noticeLifeMs({ ...notice, action: { kind: 'takeNewer' } }, 'Ready.')).toBeNull();
});

test('a long text and an action get more time', () => {
  const short = noticeLifeMs(notice, 'Branched.') ?? 0;
  expect(noticeLifeMs(notice, 'x'.repeat(100))).toBeGreaterThan(short);
  expect(noticeLifeMs({ ...notice, action: { kind: 'undo' } }, 'Branched.')).toBe(10_000);
});
