import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../trace/event.ts';
import { traceEvent } from '../../trace/testEvent.ts';
import { eventAt, findAhead, findBack } from './eventWindow.ts';

describe('finding an event', () => {
  // The window need not begin with the first event of the run.
  const events = [11, 12, 13, 14, 15].map((id) => traceEvent({ id, node: id % 2 === 0 ? 'S1' : 'S2' }));
  const ofS1 = (event: TraceEvent): boolean => event.node === 'S1';

  it('goes by id', () => {
    expect(eventAt(events, 12)?.id).toBe(12);
    expect([eventAt(events, 10), eventAt(events, 16), eventAt(events, null), eventAt([], 1)]).toEqual([null, null, null, null]);
  });

  it('looks back from the cursor, and ahead of it, never at the wrong side', () => {
    expect(findBack(events, 15, ofS1)?.id).toBe(14);
    expect(findBack(events, 13, ofS1)?.id).toBe(12);
    expect(findBack(events, 99, (event) => event.id === 11)?.id).toBe(11);
    expect(findAhead(events, 12, ofS1)?.id).toBe(14);
    expect(findAhead(events, 14, ofS1)).toBeNull();
  });
});
