import { describe, expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import { explainEntry } from '../../../session/facts/why/whyEntry.ts';
import { cutBetween, exampleFrame, makeProgress } from '../../../session/facts/why/manualCluster.testkit.ts';
import { logEntryAt } from '../../../session/facts/clusterFacts.ts';
import { makeEntries, makeFrame, makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import { appendEntries, appendEntriesReply, testEnvelope, traceEvent } from '../../../trace/event.testkit.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { renderPlainExplanation } from './plainExplanation.testkit.ts';

const at = (frame: Frame, id: string) => {
  const node = frame.nodes.find((each) => each.id === id);
  if (node === undefined) throw new Error(id);
  return node;
};
const why = (frame: Frame, id: string, index: number, events = [] as Parameters<typeof explainEntry>[1]) => {
  const answer = explainEntry(frame, events, at(frame, id), index);
  if (answer === null) throw new Error(`no entry ${index}`);
  return renderPlainExplanation(answer);
};

const x7 = logEntryAt(at(exampleFrame(), 'S5'), 19);
const carrier = testEnvelope(appendEntries({ from: 'S5', to: 'S1', term: 4, prevLogIndex: 18, entries: x7 === null ? [] : [x7] }), {
  id: 7,
  deliverAt: 12_512,
});
const waiting = exampleFrame({}, { inFlight: [carrier], cuts: cutBetween(['S5', 'S1', 'S2'], ['S3', 'S4']) });

describe('the explanation of an entry with a bug on', () => {
  it('only says which node treats which entry as committed if the logs conflict', () => {
    const nodes = [
      makeNodeFrame('S1', { entries: makeEntries([1, 3]), commitIndex: 2 }),
      makeNodeFrame('S2', { entries: makeEntries([1, 2]), role: 'leader', currentTerm: 4 }),
      makeNodeFrame('S3', { entries: makeEntries([1, 2]) }),
    ];
    const frame = makeFrame(nodes, { bugs: ['commits-old-term'] });
    const answers = frame.nodes.map((node) => why(frame, node.id, 2).answer);
    expect(answers).toMatchInlineSnapshot(`
      [
        "S1 treats it as committed.",
        "S1 treats another entry at 2 as committed.",
        "S1 treats another entry at 2 as committed.",
      ]
    `);
  });
});

describe('the explanation of an uncommitted entry', () => {
  it('says how many copies count and what the others wait for', () => {
    const answer = why(waiting, 'S5', 19);
    expect(answer.question).toMatchInlineSnapshot(`"Why isn’t x = 7 committed yet?"`);
    expect(answer.answer).toMatchInlineSnapshot(
      `"S5 knows of its own copy only: 1 of the 3 copies it needs. S2 is still writing it to disk. S1 has a copy on its way. S3 and S4 can’t be reached."`,
    );
    expect(answer.checks.map((check) => check.value)).toEqual([null, '1 < 3', '4 = 4']);
    expect(answer.checks[0]?.section).toBe('P5.3, P5.4.2');
    expect(answer.remark).toBeNull();
  });

  it('is the same on the leader and on a follower', () => {
    expect(why(waiting, 'S2', 19).answer).toBe(why(waiting, 'S5', 19).answer);
  });

  it('lists the expected deliveries in time order', () => {
    const ack = testEnvelope(appendEntriesReply({ from: 'S2', to: 'S5', success: true, matchIndex: 19 }), { id: 8, deliverAt: 12_500 });
    const born = traceEvent({
      id: 990,
      time: 12_431,
      node: 'S5',
      kind: 'command',
      command: { type: 'propose', to: 'S5', command: { set: ['x', '7'] } },
      notes: [note('proposed', 'leaderAppends', { index: 19, term: 4, request: 1 })],
    });
    const chain = why({ ...waiting, inFlight: [carrier, ack] }, 'S5', 19, [born]).chain;
    expect(chain.map((item) => [item.time, item.text, item.state])).toEqual([
      [12_431, 'S5 gets x = 7 from a client', 'now'],
      [12_500, 'S2’s reply reaches S5', 'expected'],
      [12_512, 'S5’s AppendEntries 19 reaches S1', 'expected'],
    ]);
  });

  it('says when no majority can answer', () => {
    const alone = exampleFrame({ S1: { status: 'down' } }, { cuts: cutBetween(['S5', 'S1', 'S2'], ['S3', 'S4']) });
    expect(why(alone, 'S5', 19).remark).toMatchInlineSnapshot(`"Only 2 of 5 voters can reply, so S5 can’t commit it now."`);
  });

  it('says that an entry from an earlier term can’t be committed by counting copies', () => {
    const counted = { S1: makeProgress(20, 19), S2: makeProgress(20, 19), S3: makeProgress(18, 0), S4: makeProgress(18, 0) };
    const later = exampleFrame({ S5: { currentTerm: 5, progress: counted }, S1: { currentTerm: 5 }, S2: { currentTerm: 5 } });
    const answer = why(later, 'S5', 19);
    expect(answer.answer).toMatchInlineSnapshot(
      `"S5 knows of copies on S1, S2 and S5, a majority. But it is from term 4, and S5 leads term 5: it can only be committed together with an entry from term 5."`,
    );
    expect(answer.checks.at(-1)?.value).toBe('4 ≠ 5');
    expect(answer.checks[0]?.section).toBe('P5.4.2');
  });

  it('says that the next election decides if there is no leader', () => {
    const leaderless = exampleFrame({ S5: { role: 'follower', progress: {} }, S3: { role: 'follower' } });
    expect(why(leaderless, 'S5', 19).answer).toMatch(/^S2 and S5 have it. It can stay if one of them wins/);
  });
});

describe('the explanation of an entry that will be overwritten', () => {
  it('names the conflicting committed entry, and says that no client got OK', () => {
    const answer = why(exampleFrame(), 'S3', 17);
    expect(answer.question).toMatchInlineSnapshot(`"Why will z = 1 be overwritten?"`);
    expect(answer.answer).toMatchInlineSnapshot(
      `"At index 16 an entry from term 3 is committed, but S3 has one from term 2 there. S5 will make S3 replace entries 16–18, unless someone rewrites a disk first."`,
    );
    expect(answer.checks.map((check) => check.value)).toEqual(['t2 ≠ t3', '2 < 3']);
    expect(answer.remark).toMatch(/^No client got OK/);
  });
});

describe('the explanation of a committed entry', () => {
  it('names the majority that has it on disk, and says if the node doesn’t know of the commit yet', () => {
    expect(why(exampleFrame(), 'S1', 18).answer).toMatchInlineSnapshot(
      `"S1, S2 and S5 have it on disk, and 3 are enough for a majority. A leader has committed it. So no node can be elected leader without it, unless someone rewrites a disk."`,
    );
    expect(why(exampleFrame({ S1: { commitIndex: 17 } }), 'S1', 18).answer).toMatch(/S1 itself doesn’t know yet: its commitIndex is 17\.$/);
  });

  it('refers to the commit event and the entries committed with it', () => {
    const commitUpTo = (to: number) =>
      traceEvent({
        id: 900,
        time: 11_910,
        kind: 'disk',
        node: 'S5',
        notes: [note('commitAdvanced', 'mayCommit', { from: 15, to, copies: 3, needed: 3, leaderCommit: null, proven: null })],
      });
    const answer = why(exampleFrame(), 'S5', 16, [commitUpTo(18)]);
    expect(answer.answer).toContain('But a majority saved entry 18');
    expect(why(exampleFrame(), 'S5', 16, [commitUpTo(17)]).remark).toMatchInlineSnapshot(
      `"S5 committed it in one step with the entries up to 17."`,
    );
    expect(answer.chain.at(-1)?.event).toBe(900);
  });

  it('says when the entry has been compacted', () => {
    expect(why(exampleFrame(), 'S5', 12).answer).toMatch(/^S5 has compacted its log up to entry 12/);
  });
});
