import { describe, expect, it } from 'vitest';
import { defaultAutoClientSettings } from '../../../trace/client.ts';
import type { CommandType, RunCommand } from '../../../trace/command.ts';
import { describeRunCommand, formatNetworkLinks } from '../commandWords.ts';
import { formatLogEntryCommand } from '../entryCommandWords.ts';
import { plainText } from '../../text.ts';
import { describeCommandEvent } from './commandEvents.ts';
import { findUnlinkedMentions } from './notes.testkit.ts';
import { appendEntries, testEnvelope, traceEvent } from '../../../trace/event.testkit.ts';

describe('an entry’s command', () => {
  it('fits on one line', () => {
    expect(formatLogEntryCommand(null)).toBe('no-op');
    expect(formatLogEntryCommand({ set: ['x', '7'] })).toBe('x = 7');
    expect(formatLogEntryCommand({ delete: 'x' })).toBe('delete x');
    expect(formatLogEntryCommand({ cas: ['x', '7', '8'] })).toBe('cas x: 7→8');
    expect(formatLogEntryCommand({ cas: ['x', null, '8'] })).toMatchInlineSnapshot(`"cas x: absent→8"`);
    expect(formatLogEntryCommand({ append: ['l', 'v'] })).toBe('append v to l');
    expect(formatLogEntryCommand({ read: 'x' })).toBe('read x');
    expect(formatLogEntryCommand({ set: ['x', '7'], client: 'c1', seq: 2 })).toBe('x = 7 (c1 #2)');
    const config = { voters: ['S2', 'S3'], votersOutgoing: ['S1', 'S2'], learners: ['S4'] };
    expect(formatLogEntryCommand({ config })).toBe('members S1 S2 | S2 S3 +S4');
  });
});

/** Every command, with its timeline label and its sentence in the event feed. */
const commands: Record<CommandType, readonly (readonly [RunCommand, flag: string, sentence: string])[]> = {
  campaign: [[{ type: 'campaign', node: 'S1' }, 'trigger S1’s election timer', 'S1’s election timer is made to fire.']],
  code: [[{ type: 'code', text: '', lines: [44, 44] }, 'change line 44', 'The nodes will run the new code: memory and disk stay.']],
  heartbeat: [[{ type: 'heartbeat', node: 'S1' }, 'trigger S1’s heartbeat', 'S1’s heartbeat timer is made to fire.']],
  crash: [
    [{ type: 'crash', node: 'S1' }, 'crash S1', 'S1 crashes: it keeps what is on its disk and forgets the rest.'],
    [
      { type: 'crash', node: 'S1', reason: 'its worker could not be loaded' },
      'S1 stops',
      'S1 stops: its worker could not be loaded. It keeps what is on its disk.',
    ],
  ],
  restart: [[{ type: 'restart', node: 'S1' }, 'restart S1', 'S1 starts again from its disk, as a follower.']],
  wipe: [[{ type: 'wipe', node: 'S1' }, 'wipe S1’s disk', 'S1’s disk is wiped: its term, its vote and its log are gone.']],
  replace: [[{ type: 'replace', node: 'S1' }, 'replace S1', 'A new node starts as S1: its disk is empty, and it knows no members.']],
  restoreDisk: [
    [
      { type: 'restoreDisk', node: 'S1', from: 'a' },
      'restore S1 from “a”',
      'S1’s disk is restored from “a”: it has the term, vote and log of that backup.',
    ],
  ],
  loseWrites: [
    [{ type: 'loseWrites', node: 'S1', last: 2 }, 'lose 2 disk writes of S1', 'S1’s disk loses 2 writes that it had reported as saved.'],
  ],
  recover: [
    [
      { type: 'recover', node: 'S1', voters: ['S1'], learners: [] },
      'recover S1 with members S1',
      'S1’s members are forced to be S1: its whole log counts as committed, and no other node is told.',
    ],
  ],
  keepDisk: [[{ type: 'keepDisk', node: 'S1', as: 'a' }, 'back up S1 as “a”', 'S1’s disk is backed up as “a”.']],
  nodeDisk: [[{ type: 'nodeDisk', node: 'S1', mode: 'full' }, 'S1’s disk is full', 'S1’s disk is full, so every write will fail.']],
  pause: [[{ type: 'pause', node: 'S1' }, 'freeze S1', 'S1 is frozen: it does nothing, but time goes on and messages wait.']],
  resume: [
    [{ type: 'resume', node: 'S1' }, 'resume S1', 'S1 continues where it was frozen.'],
    [
      { type: 'resume', node: 'S1', keepInbox: true },
      'resume S1',
      'S1 continues where it was frozen; what came in the meantime keeps waiting.',
    ],
  ],
  timer: [
    [{ type: 'timer', node: 'S1', which: 'due' }, 'S1’s timers', 'S1 looks at its timers.'],
    [{ type: 'timer', node: 'S1', which: 'clock' }, 'S1’s deadlines', 'S1 looks at its clock: it checks whether a deadline has passed.'],
    [{ type: 'timer', node: 'S1', which: 'election' }, 'S1’s election timer', 'S1’s election timer runs out.'],
  ],
  write: [[{ type: 'write', node: 'S1' }, 'complete S1’s write', 'S1’s disk finishes its oldest write.']],
  take: [
    [{ type: 'take', node: 'S1', nth: 1 }, 'S1 takes from its inbox', 'S1 takes the first item from its inbox.'],
    [{ type: 'take', node: 'S1', nth: 3 }, 'S1 takes from its inbox', 'S1 takes item 3 from its inbox.'],
  ],
  partition: [
    [
      {
        type: 'partition',
        groups: [
          ['S3', 'S4'],
          ['S5', 'S1', 'S2'],
        ],
      },
      'partition S3 S4 | S5 S1 S2',
      'S3 and S4 are partitioned from S5, S1 and S2.',
    ],
    [{ type: 'partition', groups: [] }, 'isolate every node', 'The network is partitioned: every node is alone.'],
  ],
  cut: [
    [
      {
        type: 'cut',
        links: [
          { from: 'S1', to: 'S2' },
          { from: 'S3', to: 'S1' },
          { from: 'S2', to: 'S1' },
        ],
      },
      'cut S1–S2, S3→S1',
      'The network is cut: S1–S2, S3→S1.',
    ],
  ],
  heal: [
    [{ type: 'heal', links: null }, 'heal the network', 'The network heals.'],
    [{ type: 'heal', links: [{ from: 'S1', to: 'S2' }] }, 'heal S1→S2', 'The network heals: S1→S2.'],
  ],
  propose: [[{ type: 'propose', to: 'S3', command: { set: ['x', '9'] } }, 'x = 9 at S3', 'A client asks S3: x = 9.']],
  read: [
    [{ type: 'read', to: 'S3', key: 'x', mode: 'readIndex' }, 'read x (ReadIndex) at S3', 'A client asks S3: read x (ReadIndex).'],
    [{ type: 'read', to: 'S3', key: 'x', mode: 'local' }, 'read x (local) at S3', 'A client asks S3: read x (local).'],
  ],
  change: [
    [
      { type: 'change', via: 'S1', voters: ['S1', 'S2'], learners: ['S4'] },
      'change members to S1 S2 +S4 at S1',
      'S1 is asked to change the members to S1 S2 +S4.',
    ],
  ],
  transfer: [[{ type: 'transfer', from: 'S1', to: 'S3' }, 'transfer leadership from S1 to S3', 'S1 is asked to hand over to S3.']],
  compact: [
    [{ type: 'compact', node: 'S1', upTo: 12 }, 'compact S1’s log up to 12', 'S1 is asked for a snapshot up to entry 12.'],
    [{ type: 'compact', node: 'S1', upTo: null }, 'compact S1’s log', 'S1 is asked for a snapshot up to what it has applied.'],
  ],
  addNode: [[{ type: 'addNode', node: 'S6' }, 'add S6', 'S6 starts with an empty disk: it isn’t a member yet.']],
  startClient: [
    [
      { type: 'startClient', client: 'c1', settings: defaultAutoClientSettings },
      'client c1 starts',
      'c1 starts sending requests: append on list, in a session.',
    ],
  ],
  stopClient: [[{ type: 'stopClient', client: 'c1' }, 'client c1 stops', 'c1 stops sending requests.']],
  deliver: [[{ type: 'deliver', message: 7 }, 'deliver message 7', 'S3’s heartbeat to S2 is delivered by hand.']],
  drop: [[{ type: 'drop', message: 7 }, 'drop message 7', 'S3’s heartbeat to S2 is dropped by hand.']],
  duplicate: [[{ type: 'duplicate', message: 7 }, 'duplicate message 7', 'S3’s heartbeat to S2 is duplicated by hand.']],
  delay: [[{ type: 'delay', message: 7, byMs: 50 }, 'delay message 7 by 50 ms', 'S3’s heartbeat to S2 is delayed by 50 ms.']],
  hold: [[{ type: 'hold', message: 7 }, 'hold message 7', 'S3’s heartbeat to S2 is held back until it’s delivered by hand.']],
  network: [
    [
      { type: 'network', link: null, settings: { latencyMs: [26, 44], loss: 0.105, duplicate: 0, reorder: false } },
      'network: latency 26–44 ms, loss 10.5 %, duplicates 0 %, first in, first out',
      'Every link changes: latency 26–44 ms, loss 10.5 %, duplicates 0 %, first in, first out.',
    ],
    [
      { type: 'network', link: { from: 'S1', to: 'S2' }, settings: { latencyMs: [5, 5] } },
      'link S1→S2: latency 5 ms',
      'The link S1→S2 changes: latency 5 ms.',
    ],
  ],
  disk: [[{ type: 'disk', settings: { fsyncMs: [2, 5] } }, 'disks: fsync 2–5 ms', 'Disks change: a write takes 2–5 ms.']],
  slow: [
    [{ type: 'slow', node: 'S1', settings: {} }, 'S1 at normal speed', 'S1 runs at normal speed.'],
    [
      { type: 'slow', node: 'S1', settings: { fsyncMs: [5, 95], waitsForDisk: true } },
      'S1 is slow',
      'S1 is slow from now on: a write takes 5–95 ms, it does nothing else while it writes.',
    ],
  ],
  clockRate: [[{ type: 'clockRate', node: 'S1', rate: 1.5 }, 'S1’s clock at 1.5×', 'S1’s clock runs 1.5 times as fast as virtual time.']],
  advance: [
    [{ type: 'advance', node: null, byMs: 10 }, 'advance all clocks by 10 ms', 'Every clock moves on by 10 ms.'],
    [{ type: 'advance', node: 'S1', byMs: 2.5 }, 'advance S1 by 2.5 ms', 'S1’s clock moves on by 2.5 ms.'],
  ],
};

describe('the description of a run command', () => {
  const message = testEnvelope(appendEntries());
  it.each(Object.values(commands).flat())('%j', (command, flag, sentence) => {
    expect(describeRunCommand(command)).toBe(flag);
    const { full } = describeCommandEvent(traceEvent({ kind: 'command', command, message }));
    expect(plainText(full)).toBe(sentence);
    expect(findUnlinkedMentions(full)).toEqual([]);
  });

  it('truncates a long value', () => {
    const command: RunCommand = { type: 'propose', to: 'S3', command: { set: ['x', 'v'.repeat(5000)] } };
    expect(describeRunCommand(command)).toMatch(/^x = v+… at S3$/);
    expect(plainText(describeCommandEvent(traceEvent({ kind: 'command', command })).full).length).toBeLessThan(80);
  });

  it('names a message by its number when the event doesn’t carry it', () => {
    const event = traceEvent({ kind: 'command', command: { type: 'drop', message: 7 } });
    expect(plainText(describeCommandEvent(event).full)).toMatchInlineSnapshot(`"Message 7 is dropped by hand."`);
  });
});

describe('formatNetworkLinks', () => {
  it('merges the two directions of a link and removes duplicates', () => {
    const there = { from: 'S1', to: 'S2' };
    expect(formatNetworkLinks([there, there])).toBe('S1→S2');
    expect(formatNetworkLinks([there, { from: 'S2', to: 'S1' }, there])).toBe('S1–S2');
  });
});
