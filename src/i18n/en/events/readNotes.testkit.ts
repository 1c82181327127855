/** The notes about reads and slow applying, each with its expected sentence. */
import { note } from '../../../raft/notes.ts';
import type { NoteTestCase } from './notes.testkit.ts';

const served = { request: 3, key: 'x', lastApplied: 18, confirmed: null, needed: null, sinceMs: null, leaseMs: null } as const;

export const readNoteCases = {
  readStarted: [
    [
      note('readStarted', 'confirmsLeadership', { request: 3, key: 'x', mode: 'readIndex', readIndex: 18, round: 7 }),
      'S2 takes a ReadIndex read of x: it replies when entry 18 is applied and a majority has confirmed in round 7 that it still leads.',
      null,
    ],
    [
      note('readStarted', 'confirmsLeadership', { request: 3, key: 'x', mode: 'lease', readIndex: null, round: 7 }),
      'S2 takes a lease read of x: it waits until an entry from its own term is committed.',
      null,
    ],
  ],
  leaseUnsafe: [
    [
      note('leaseUnsafe', 'leaseMs', { request: 3, peer: 'S3' }),
      'S2 doesn’t use a lease: the options of S3 may let it vote before the lease ends. S2 asks a majority instead.',
      null,
    ],
  ],
  readAwaitsApply: [
    [
      note('readAwaitsApply', 'readsAtFollower', { request: 3, readIndex: 5, lastApplied: 4 }),
      'S2 can’t answer the read yet: it must first apply entry 5.',
      '4 < 5',
    ],
  ],
  readIndexAsked: [
    [
      note('readIndexAsked', 'readsAtFollower', { request: 3, key: 'x', leader: 'S1' }),
      'S2 asks S1 for the read index: its own value of x may be stale.',
      null,
    ],
  ],
  readIndexStarted: [
    [
      note('readIndexStarted', 'confirmsLeadership', { request: 3, follower: 'S3', readIndex: 5 }),
      'S2 takes S3’s request for the read index: it replies when a majority has confirmed that it still leads.',
      null,
    ],
  ],
  readIndexAnswered: [
    [
      note('readIndexAnswered', 'readsAtFollower', { request: 3, follower: 'S3', readIndex: null }),
      'S2 gives S3 no read index: it doesn’t lead.',
      null,
    ],
  ],
  readIndexIgnored: [
    [
      note('readIndexIgnored', 'readsAtFollower', { request: 3, leader: 'S1' }),
      'S2 ignores S1’s ReadIndex reply: no read is waiting for it.',
      null,
    ],
  ],
  applyStarted: [
    [
      note('applyStarted', 'appliesInOrder', { index: 5, forMs: 20 }),
      'S2 starts to apply entry 5: its state machine is slow, and needs 20 ms.',
      null,
    ],
  ],
  readWaits: [
    [
      note('readWaits', 'mayServeReads', { request: 3, commitTerm: 3, currentTerm: 4 }),
      'S2 may not answer reads yet: its last committed entry is from term 3, and it leads term 4.',
      't3 ≠ t4',
    ],
  ],
  leaseMissing: [
    [
      note('leaseMissing', 'leaseMs', { request: 3, leaseMs: 136.4, sinceMs: 140 }),
      'S2 holds no lease: the last round that a majority confirmed began 140 ms ago by its own clock, and a lease lasts 136 ms. It asks a majority instead.',
      '140 ms ≥ 136 ms',
    ],
    [
      note('leaseMissing', 'leaseMs', { request: 3, leaseMs: 136, sinceMs: null }),
      'S2 holds no lease: there is none after it has told a successor to take over, or until a majority confirms a recent round. It asks a majority instead.',
      null,
    ],
  ],
  readServed: [
    [
      note('readServed', 'confirmsLeadership', { ...served, mode: 'readIndex', confirmed: 2, needed: 2 }),
      'S2 reads x from its data: 2 voters say that it still leads, 2 are needed, and it has applied up to 18.',
      '2 ≥ 2',
    ],
    [
      note('readServed', 'leaseMs', { ...served, mode: 'lease', sinceMs: 20, leaseMs: 136 }),
      'S2 reads x from its data by its lease: the last round that a majority confirmed began 20 ms ago by its own clock, and the lease lasts 136 ms.',
      '20 ms < 136 ms',
    ],
    [
      note('readServed', 'readsLocally', { ...served, mode: 'local' }),
      'S2 reads x from its data without asking another node: it has applied up to 18, and the value may be stale.',
      null,
    ],
  ],
} satisfies Record<string, readonly NoteTestCase[]>;
