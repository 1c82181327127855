import { expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import type { RequestRecord, TraceEvent } from '../../../trace/event.ts';
import { wasDeduplicated } from './ClientBar.tsx';

const request = {
  id: 2,
  op: 'propose',
  to: 'S1',
  command: { append: ['l', 'a'], client: 'alice', seq: 1 },
  submittedAt: 10,
  status: 'ok',
  result: 1,
  reason: null,
  leader: 'S1',
  resolvedAt: 30,
} as RequestRecord;
const repeated = (index: number, time = 30) =>
  ({
    id: 9,
    time,
    notes: [note('commandRepeated', 'isRepeated', { client: 'alice', seq: 1, lastSeq: 1, index })],
  }) as unknown as TraceEvent;

it('wasDeduplicated is true only if the request’s own entry has a commandRepeated note', () => {
  expect(wasDeduplicated(request, 5, [repeated(5)])).toBe(true);
  expect(wasDeduplicated(request, 4, [repeated(5)])).toBe(false);
  expect(wasDeduplicated(request, 5, [repeated(5, 9)])).toBe(false);
  expect(wasDeduplicated(request, null, [repeated(5)])).toBe(false);
  expect(wasDeduplicated({ ...request, command: { append: ['l', 'a'] } } as RequestRecord, 5, [repeated(5)])).toBe(false);
});
