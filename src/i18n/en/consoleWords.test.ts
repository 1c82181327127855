import { describe, expect, it } from 'vitest';
import { note } from '../../raft/notes.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { testEnvelope, preVoteReply, timeoutNow, traceEvent } from '../../trace/event.testkit.ts';
import { MAX_CONSOLE_LINES, type ConsoleLine, createConsoleLineBuilder } from '../../session/facts/console/consoleLines.ts';
import { logFileLine, logFileRange } from '../../session/facts/console/logFileLines.ts';
import { buildNodeStateFile, formatNodeStateFile as textOf, type NodeStateFile } from '../../session/facts/console/nodeFiles.ts';
import { makeEntries, makeFrame, makeNodeFrame } from '../../session/facts/frame.testkit.ts';
import { plainText } from '../text.ts';
import { nodeConsoleWords } from './consoleWords.ts';

const read = (line: ConsoleLine): string => plainText(nodeConsoleWords.line(line.fact));
const fileText = (file: NodeStateFile): string => textOf(file, nodeConsoleWords.notOnDisk);

const heard = (id: number, leader: string): TraceEvent =>
  traceEvent({ id, time: id * 10, notes: [note('leaderKnown', 'recognisesLeader', { leader, term: id })] });
const campaign = (id: number): TraceEvent =>
  traceEvent({ id, time: id * 10, kind: 'timer', notes: [note('electionStarted', 'startElection', { term: id, timeoutMs: 200 })] });
const command = (id: number, type: 'crash' | 'restart'): TraceEvent =>
  traceEvent({ id, time: id * 10, kind: 'command', command: { type, node: 'S2' } });

const log = makeEntries([1, 1, 2], 0, [{ set: ['x', '3'] }, null, { delete: 'x' }]);
const node = makeNodeFrame('S2', { entries: log, commitIndex: 3 });
const textsOf = (events: readonly TraceEvent[], eventCount = events.length) =>
  (
    createConsoleLineBuilder()
      .read(events, makeFrame([node], { eventCount }))
      .get('S2') ?? []
  ).map(read);

describe('a node’s console', () => {
  it('prints a line when the known leader changes', () => {
    expect(textsOf([heard(1, 'S3'), heard(2, 'S3'), campaign(3), heard(4, 'S1')])).toMatchInlineSnapshot(`
      [
        "Leader is now: S3",
        "Election timeout: candidate for term 3",
        "Leader is now: None",
        "Leader is now: S1",
      ]
    `);
  });

  it('prints only the final leader when one event changes it twice', () => {
    const both = traceEvent({
      id: 2,
      notes: [
        note('steppedDown', 'stepsDown', { from: 'follower', currentTerm: 1, messageTerm: 2 }),
        note('leaderKnown', 'recognisesLeader', { leader: 'S1', term: 2 }),
      ],
    });
    expect(textsOf([heard(1, 'S3'), both])).toMatchInlineSnapshot(`
      [
        "Leader is now: S3",
        "Term is now 2",
        "Leader is now: S1",
      ]
    `);
  });

  it('doesn’t print “Leader is now: None” at the start or after a restart', () => {
    expect(textsOf([campaign(1)])).toMatchInlineSnapshot(`
      [
        "Election timeout: candidate for term 1",
      ]
    `);
    expect(textsOf([heard(1, 'S3'), command(2, 'crash'), command(3, 'restart'), heard(4, 'S3')])).toMatchInlineSnapshot(`
      [
        "Leader is now: S3",
        "Crashed",
        "Started from disk, as follower",
        "Leader is now: S3",
      ]
    `);
  });

  it('shows commands with what is appended and applied', () => {
    const taken = traceEvent({
      id: 1,
      notes: [note('appended', 'matchesPrevious', { from: 1, to: 2, already: 0 })],
      persist: [{ id: 1, hardState: null, truncateFrom: null, snapshot: null, append: log.slice(0, 2) }],
    });
    const applied = traceEvent({ id: 2, notes: [note('applied', 'appliesInOrder', { from: 1, to: 3 })] });
    expect(textsOf([taken, applied])).toMatchInlineSnapshot(`
      [
        "Appended 1–2: x = 3, no-op",
        "Applied 1–3: x = 3, no-op, delete x",
      ]
    `);
  });

  it('counts the steps of rebuilding a follower’s log', () => {
    const back = note('rolledBack', 'backtrack', { peer: 'S3', from: 19, to: 16, conflictTerm: 2, conflictIndex: 14, rollbacks: 2 });
    expect(textsOf([traceEvent({ notes: [back] })])).toMatchInlineSnapshot(`
      [
        "Rebuilding S3’s log: nextIndex 19 → 16, step 2",
      ]
    `);
  });
});

describe('a node’s console with Raft extensions', () => {
  const line = (notes: TraceEvent['notes'], is: Partial<TraceEvent> = {}) => textsOf([traceEvent({ notes, ...is })]);
  const started = note('electionStarted', 'startElection', { term: 5, timeoutMs: 200 });

  it('distinguishes a pre-vote, the election after it and an election by TimeoutNow', () => {
    expect(line([note('preVoteStarted', 'preVote', { term: 4, proposedTerm: 5, timeoutMs: 200 })])).toMatchInlineSnapshot(`
      [
        "Election timeout: pre-vote for term 5, still in term 4",
      ]
    `);
    expect(line([started], { message: testEnvelope(preVoteReply({ to: 'S2' })) })).toMatchInlineSnapshot(`
      [
        "Pre-vote won: candidate for term 5",
      ]
    `);
    expect(line([started], { message: testEnvelope(timeoutNow()) })).toMatchInlineSnapshot(`
      [
        "Told to take over: candidate for term 5",
      ]
    `);
  });

  it('says why a leader stepped down: lost quorum or removal', () => {
    const lost = note('quorumLost', 'checkQuorum', { term: 2, heard: 1, needed: 2, timeoutMs: 150 });
    const alone = traceEvent({ id: 2, kind: 'timer', notes: [lost] });
    expect(textsOf([heard(1, 'S2'), alone]).slice(-2)).toMatchInlineSnapshot(`
      [
        "Follower in term 2: heard no majority for 150 ms",
        "Leader is now: None",
      ]
    `);
    const gone = note('steppedDown', 'removedLeader', { from: 'leader', currentTerm: 4, messageTerm: 4 });
    expect(line([gone])).toMatchInlineSnapshot(`
      [
        "Follower in term 4: removed from the members",
      ]
    `);
  });

  it('prints snapshot installs, membership changes and reads', () => {
    const config = { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S3'] };
    expect(
      line([
        note('snapshotInstalled', 'keepsTail', { lastIncludedIndex: 12, lastIncludedTerm: 1, haveTerm: 1, kept: 2, dropped: 0 }),
        note('configInForce', 'configTakesEffect', { index: 12, config, before: config }),
        note('readServed', 'readsLocally', {
          request: 1,
          key: 'x',
          mode: 'local',
          lastApplied: 12,
          confirmed: null,
          needed: null,
          sinceMs: null,
          leaseMs: null,
        }),
      ]),
    ).toMatchInlineSnapshot(`
      [
        "Installed the snapshot up to 12, kept 2 after it",
        "Members now: S1 S2 +S3",
        "Read x (local, perhaps stale)",
      ]
    `);
  });
});

describe('building console lines incrementally', () => {
  it('gives the same lines as reading all events at once', () => {
    const events = [heard(1, 'S3'), campaign(2), heard(3, 'S1'), command(4, 'crash'), command(5, 'restart'), heard(6, 'S1')];
    const reader = createConsoleLineBuilder();
    for (const count of [0, 1, 2, 4, 6]) {
      const bySteps = reader.read(events, makeFrame([node], { eventCount: count })).get('S2') ?? [];
      expect(bySteps.map(read)).toEqual(textsOf(events, count));
    }
  });

  it('drops lines when the cursor moves back or the branch changes', () => {
    const reader = createConsoleLineBuilder();
    const readTo = (events: readonly TraceEvent[], eventCount: number) =>
      (reader.read(events, makeFrame([node], { eventCount })).get('S2') ?? []).map(read);
    const events = [heard(1, 'S3'), campaign(2)];
    expect(readTo(events, 2)).toHaveLength(3);
    expect(readTo(events, 1)).toMatchInlineSnapshot(`
      [
        "Leader is now: S3",
      ]
    `);
    expect(readTo([heard(1, 'S1'), campaign(2)], 2)[0]).toMatchInlineSnapshot(`"Leader is now: S1"`);
  });

  it('marks omitted earlier lines and names the leader when the events start mid-run', () => {
    const quiet = createConsoleLineBuilder();
    const nodes = [{ ...node, leaderId: 'S3' }, makeNodeFrame('S1', { leaderId: null })];
    const texts = (events: readonly TraceEvent[], id: string, eventCount = 99) =>
      (quiet.read(events, makeFrame(nodes, { eventCount })).get(id) ?? []).map(read);
    const beat = traceEvent({ id: 50, node: 'S3', kind: 'timer' });
    expect(texts([beat], 'S2')).toMatchInlineSnapshot(`
      [
        "… earlier lines aren’t shown",
        "Leader is now: S3",
      ]
    `);
    expect(texts([beat, campaign(51)], 'S2').slice(2)).toMatchInlineSnapshot(`
      [
        "Election timeout: candidate for term 51",
        "Leader is now: None",
      ]
    `);
    const again =
      createConsoleLineBuilder()
        .read([campaign(51)], makeFrame(nodes, { eventCount: 51 }))
        .get('S2') ?? [];
    expect(again.map(read)).toMatchInlineSnapshot(`
      [
        "… earlier lines aren’t shown",
        "Election timeout: candidate for term 51",
        "Leader is now: None",
      ]
    `);
  });

  it('reuses the array of an unchanged console, and keeps only the newest lines', () => {
    const reader = createConsoleLineBuilder();
    const other = traceEvent({ id: 2, node: 'S1', notes: [note('leaderKnown', 'recognisesLeader', { leader: 'S1', term: 1 })] });
    const first = reader.read([heard(1, 'S3')], makeFrame([node], { eventCount: 1 })).get('S2');
    // The window's events are the same objects from frame to frame.
    const events = [heard(1, 'S3'), other];
    const again = createConsoleLineBuilder();
    const before = again.read(events, makeFrame([node], { eventCount: 1 })).get('S2');
    expect(again.read(events, makeFrame([node], { eventCount: 2 })).get('S2')).toBe(before);
    expect(first).toHaveLength(1);
    const many = Array.from({ length: MAX_CONSOLE_LINES + 20 }, (_, i) => heard(i + 1, i % 2 === 0 ? 'S3' : 'S1'));
    const lines = reader.read(many, makeFrame([node], { eventCount: many.length })).get('S2');
    expect(lines).toHaveLength(MAX_CONSOLE_LINES);
    expect(lines?.at(-1)?.event).toBe(many.length);
  });
});

describe('a node’s files', () => {
  it('separate durable entries from those that are only in memory', () => {
    const file = buildNodeStateFile({ ...node, durableIndex: 2 }, '.log');
    expect(file.durable).toEqual(['{"index":1,"term":1,"command":{"set":["x","3"]}}', '{"index":2,"term":1,"command":null}']);
    expect(file.volatile).toEqual(['{"index":3,"term":2,"command":{"delete":"x"}}']);
    expect(fileText(file)).toBe([...file.durable, nodeConsoleWords.notOnDisk, ...file.volatile, ''].join('\n'));
  });

  it('allow for the snapshot index when counting durable entries', () => {
    const file = buildNodeStateFile(makeNodeFrame('S2', { snapshotIndex: 12, entries: makeEntries([1, 2], 12), durableIndex: 13 }), '.log');
    expect([file.durable.length, file.volatile.length]).toEqual([1, 1]);
  });

  it('name each line of a log with its state, from the end of the snapshot on', () => {
    const compacted = makeNodeFrame('S2', { snapshotIndex: 12, snapshotTerm: 1, entries: makeEntries([1, 2, 2], 12), commitIndex: 13 });
    const frame = makeFrame([{ ...compacted, durableIndex: 14 }]);
    expect(logFileRange(frame, ['S2'])).toEqual([12, 15]);
    const labels = [12, 13, 14, 15, 16].map((at) => nodeConsoleWords.logLineLabel('S2', at, logFileLine(frame, 'S2', at)));
    expect(labels).toMatchInlineSnapshot(`
      [
        "S2, entry 12, in the snapshot",
        "S2, entry 13, term 1, no-op, committed",
        "S2, entry 14, term 2, no-op, not committed",
        "S2, entry 15, term 2, no-op, not committed, not yet on disk",
        "S2 has no entry 16",
      ]
    `);
  });

  it('show a new term in memory beside the old one on disk', () => {
    const campaigning = makeNodeFrame('S2', { currentTerm: 5, votedFor: 'S2', diskTerm: 4, diskVotedFor: 'S1' });
    const file = buildNodeStateFile(campaigning, '.storage');
    expect(file.durable).toEqual(['{"currentTerm":4,"votedFor":"S1"}']);
    expect(file.volatile).toEqual(['{"currentTerm":5,"votedFor":"S2"}']);
    expect(buildNodeStateFile({ ...campaigning, status: 'down' }, '.storage').volatile).toEqual([]);
  });

  it('show the state machine as valid JSON, even with special characters', () => {
    const dict = new Map<string, string | readonly string[]>([
      ['a"b', '</script>'],
      ['list', ['1', '2']],
    ]);
    const text = fileText(buildNodeStateFile({ ...node, dict }, '.state_machine'));
    expect(JSON.parse(text)).toEqual({ 'a"b': '</script>', list: ['1', '2'] });
    expect(JSON.parse(fileText(buildNodeStateFile({ ...node, dict: new Map() }, '.state_machine')))).toEqual({});
    expect(buildNodeStateFile({ ...node, status: 'down' }, '.state_machine')).toMatchObject({ volatile: [], durable: [] });
  });
});
