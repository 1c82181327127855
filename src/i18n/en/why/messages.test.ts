import { describe, expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import { messageDeliveryStatus, type MessageDeliveryStatus } from '../../../session/facts/messageStatus.ts';
import { dryRunInputsForMessage, explainMessage } from '../../../session/facts/why/whyMessage.ts';
import { exampleFrame, playExampleCluster, type ManualTestCluster } from '../../../session/facts/why/manualCluster.testkit.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { appendEntries, testEnvelope, noOpEntries, requestVote, traceEvent } from '../../../trace/event.testkit.ts';
import { renderPlainExplanation } from './plainExplanation.testkit.ts';

/** Explains a message, using the dry runs of the page's engine. */
function why({ page }: ManualTestCluster, envelope: Envelope) {
  const { frame, events } = page.state;
  const fate = messageDeliveryStatus(frame, events, envelope);
  const [arrival = null, again = null] = page.dryRun(dryRunInputsForMessage(events, envelope, fate), frame.time);
  const found = explainMessage(frame, events, envelope, fate, { arrival, again });
  return found === null ? null : renderPlainExplanation(found);
}

const request = testEnvelope(
  appendEntries({ from: 'S3', to: 'S2', term: 2, prevLogIndex: 15, prevLogTerm: 2, entries: noOpEntries(16, 18, 2), leaderCommit: 15 }),
  { id: 40, sentBy: 1, sentAt: 12_430 },
);
const timer = traceEvent({
  id: 1,
  time: 12_430,
  kind: 'timer',
  node: 'S3',
  notes: [note('heartbeatSent', 'sendsHeartbeats', { term: 2, peers: 4 })],
  sent: [request],
});
const refused = traceEvent({
  id: 2,
  time: 12_462,
  node: 'S2',
  cause: 1,
  message: request,
  notes: [
    note('appendRefused', 'isStale', {
      leader: 'S3',
      messageTerm: 2,
      currentTerm: 4,
      prevLogIndex: 15,
      prevLogTerm: 2,
      haveTerm: null,
      lastLogIndex: 19,
    }),
  ],
});
const frame = exampleFrame({}, { eventCount: 2 });
const nothing = { arrival: null, again: null };
const decided = (events: readonly TraceEvent[], envelope: Envelope, fate: MessageDeliveryStatus) => {
  const found = explainMessage(frame, events, envelope, fate, nothing);
  return found === null ? null : renderPlainExplanation(found);
};

/** S4 has refused S5's heartbeat; its answer is on the way. */
async function refusing(): Promise<{ stage: ManualTestCluster; refusal: Envelope }> {
  const stage = await playExampleCluster();
  await stage.command({ type: 'heartbeat', node: 'S5' });
  const [beat] = stage.inFlight('AppendEntries', { to: 'S4' }).slice(-1);
  await stage.command({ type: 'deliver', message: beat?.id ?? 0 });
  const [refusal] = stage.inFlight('AppendEntriesReply', { from: 'S4' });
  if (refusal === undefined) throw new Error('S4 did not refuse');
  return { stage, refusal };
}

describe('explainMessage', () => {
  it('lists the checks behind a refusal and the expected next event', async () => {
    const { stage, refusal } = await refusing();
    const answer = why(stage, refusal);
    expect(answer?.question).toBe('Why?');
    expect(answer?.answer).toMatchInlineSnapshot(`"S4 refuses S5’s AppendEntries: it builds on entry 19, and S4’s log ends at 17."`);
    expect(answer?.checks.map((check) => [check.state, check.value])).toEqual([
      ['passes', '4 = 4'],
      ['passes', 'it restarts'],
      ['decides', '19 > 17'],
      ['moot', 'would be 0 → 18'],
    ]);
    expect(answer?.chain.map((item) => [item.text, item.state]).slice(-3)).toMatchInlineSnapshot(`
      [
        [
          "Heartbeat, S5 to S4",
          "past",
        ],
        [
          "S4 refuses S5’s AppendEntries",
          "now",
        ],
        [
          "S5 goes back to entry 18 for S4",
          "expected",
        ],
      ]
    `);
  });

  it('keeps to the recorded reason when the node has changed since', async () => {
    const { stage, refusal } = await refusing();
    await stage.command({ type: 'crash', node: 'S4' });
    const answer = why(stage, refusal);
    expect(answer?.checks.map((check) => check.value)).toEqual(['19 > 17']);
    expect(answer?.remark).toBeNull();
  });

  it('uses the values at the time of the event, not the current ones', async () => {
    const stage = await playExampleCluster();
    await stage.command({ type: 'heartbeat', node: 'S5' });
    await stage.command({ type: 'campaign', node: 'S1' });
    for (const { id } of stage.inFlight('AppendEntries', { to: 'S1' }).slice(-1)) await stage.command({ type: 'deliver', message: id });
    const [refusal] = stage.inFlight('AppendEntriesReply', { from: 'S1' }).slice(-1);
    const values = () => (refusal === undefined ? [] : why(stage, refusal)?.ladder);
    expect(values()?.[0]).toBe('decides P5.1 4 < 5');
    await stage.command({ type: 'campaign', node: 'S1' });
    expect(values()).toEqual(['decides P5.1 4 < 5']);
  });

  it('predicts the effect of a message in flight', async () => {
    const stage = await playExampleCluster();
    await stage.command({ type: 'campaign', node: 'S4' });
    const [ask] = stage.inFlight('RequestVote', { from: 'S4', to: 'S3' });
    const answer = ask === undefined ? null : why(stage, ask);
    expect(answer?.question).toMatchInlineSnapshot(`"What if it arrived now?"`);
    expect(answer?.answer).toMatchInlineSnapshot(
      `"S3 refuses to vote for S4: S4’s log ends with entry 17 from term 2, and its own ends with entry 18 from term 2."`,
    );
    expect(answer?.checks.filter(({ state }) => state === 'fact').map(({ text, value }) => [text, value])).toEqual([
      ['currentTerm', '2 → 3'],
    ]);
    expect(answer?.chain.at(-1)).toMatchObject({ text: 'S3 refuses to vote for S4', state: 'expected' });
  });

  it('returns null for a message in flight until its dry run is available', () => {
    const ask = testEnvelope(requestVote({ from: 'S4', to: 'S1', term: 5 }), { id: 50, sentBy: 1 });
    expect(explainMessage({ ...frame, inFlight: [ask] }, [timer], ask, { kind: 'inFlight' }, nothing)).toBeNull();
    expect(dryRunInputsForMessage([timer], ask, { kind: 'delivered', event: refused })).toEqual([]);
  });

  it('says why a message was lost', () => {
    const told = (events: TraceEvent[], envelope: Envelope) =>
      decided(events, envelope, messageDeliveryStatus({ ...frame, inFlight: [] }, events, envelope))?.answer;
    const lost = { ...request, lost: 'cut' as const };
    expect(told([{ ...timer, sent: [lost] }], lost)).toMatchInlineSnapshot(
      `"It was lost: the link from S3 to S2 was cut. S3 isn’t told. S2 lacks entries 16–18."`,
    );
    const dead = traceEvent({ id: 2, kind: 'lost', node: 'S2', cause: 1, message: request });
    const known = testEnvelope(appendEntries({ from: 'S5', to: 'S2', term: 4, prevLogIndex: 17, entries: noOpEntries(18, 18, 4) }), {
      id: 41,
      sentBy: 1,
      lost: 'loss',
    });
    expect(told([{ ...timer, sent: [known] }], known)).toMatchInlineSnapshot(
      `"It was lost: the network dropped it by chance. S5 isn’t told."`,
    );
    expect(told([timer, dead], request)).toMatchInlineSnapshot(`"It was lost: S2 was down. S3 isn’t told. S2 lacks entries 16–18."`);
  });

  it('says what a delivered message did', () => {
    const answer = decided([timer, refused], request, { kind: 'delivered', event: refused });
    expect(answer?.question).toMatchInlineSnapshot(`"What did it do?"`);
    expect(answer?.answer).toMatch(/^S2 refuses/);
  });
});
