import { describe, expect, it } from 'vitest';
import type { ClientReply } from '../../raft/contract.ts';
import type { ReadMode } from '../../raft/types.ts';
import type { RequestRecord } from '../../trace/event.ts';
import { traceEvent } from '../../trace/event.testkit.ts';
import { appendToLog, commitUpTo, makeEntry, logWithTerms, CheckedCluster } from '../checkedCluster.testkit.ts';

/** S1 has committed x = 7. S2 has the entry but doesn't know that it is committed. */
function started(): CheckedCluster {
  const log = [...logWithTerms(1), makeEntry(2, 1, '7')];
  return new CheckedCluster([
    { term: 1, log, commitIndex: 2 },
    { term: 1, log, commitIndex: 1 },
  ]);
}

/** S2 answers a read of x with `result`. */
function read(watch: CheckedCluster, mode: ReadMode, result: ClientReply['result'], status: ClientReply['status'] = 'ok'): void {
  const id = watch.requests.length + 1;
  const record: RequestRecord = {
    id,
    op: 'read',
    key: 'x',
    mode,
    to: 'S2',
    submittedAt: 0,
    status: 'pending',
    result: null,
    reason: null,
    leader: null,
    resolvedAt: null,
  };
  watch.requests.push(record);
  watch.event('S2', () => undefined, { kind: 'command', replies: [{ request: id, status, result, reason: null, leader: 'S1' }] });
}

describe('stale reads', () => {
  it('are counted, without a violation, when a local read does not return the committed value', () => {
    const watch = started();
    expect(watch.quick.staleReads).toEqual({ count: 0, latest: null });
    read(watch, 'local', null);
    expect(watch.quick.staleReads).toEqual({
      count: 1,
      latest: {
        request: 1,
        event: 1,
        node: 'S2',
        key: 'x',
        answered: null,
        committed: '7',
      },
    });
    watch.event('S2', (node) => commitUpTo(node, 2));
    read(watch, 'local', '7');
    expect(watch.quick.staleReads.count).toBe(1);
    read(watch, 'local', ['7']);
    expect(watch.quick.staleReads.count).toBe(2);
    // Local reads aren't guaranteed to be linearizable, so this is allowed.
    expect(watch.quick.violations).toEqual([]);
    expect(watch.quick.linearizable).toBe('linearizable');
  });

  it('do not include ReadIndex reads or refused reads', () => {
    const watch = started();
    read(watch, 'readIndex', null);
    read(watch, 'local', null, 'refused');
    expect(watch.quick.staleReads.count).toBe(0);
    // The ReadIndex read, however, must be linearizable.
    expect(watch.quick.linearizable).toBe('not');
  });

  it('are counted separately in a cloned checker', () => {
    const watch = started();
    read(watch, 'local', null);
    const copy = watch.quick.clone();
    read(watch, 'local', null);
    expect([copy.staleReads.count, watch.quick.staleReads.count]).toEqual([1, 2]);
  });

  it('are checked against a cloned checker’s own commits, not the original’s', () => {
    const watch = started();
    const copy = watch.quick.clone();
    watch.event('S1', (node) => {
      appendToLog(node, makeEntry(3, 1, '8'));
      commitUpTo(node, 3);
    });
    read(watch, 'local', '7');
    expect(watch.quick.staleReads.count).toBe(1);
    const replies = [{ request: 1, status: 'ok', result: '7', reason: null, leader: 'S1' }] as const;
    copy.afterEvent(traceEvent({ kind: 'command', replies }), watch.slots, watch.requests);
    expect(copy.staleReads.count).toBe(0);
  });
});
