import { describe, expect, it } from 'vitest';
import { invariants } from '../../../checking/invariants.ts';
import { note } from '../../../raft/notes.ts';
import { ruleDescriptions } from '../../../raft/ruleDescriptions.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { EventKind, TraceEvent } from '../../../trace/event.ts';
import { citedRuleOfEvent } from '../../../trace/citedRule.ts';
import {
  appendEntries,
  appendEntriesReply,
  testEnvelope,
  noOpEntries,
  requestVote,
  requestVoteReply,
  timeoutNow,
  traceEvent,
} from '../../../trace/event.testkit.ts';
import { plainText } from '../../text.ts';
import { formatPaperCitation, formatPaperCitations } from '../citations.ts';
import { describeEventBriefly, describeEvent } from './describeEvent.ts';
import { listEventSideEffects } from './eventEffects.ts';

const told = (event: TraceEvent): string => plainText(describeEvent(event));
const inBrief = (event: TraceEvent): string => plainText(describeEventBriefly(event));
/** Returns the event's sentence, deciding rule and side effects. */
const all = (event: TraceEvent) => ({
  text: told(event),
  rule: citedRuleOfEvent(event),
  more: listEventSideEffects(event).map((each) => ({ ...each, text: plainText(each.text) })),
});

describe('describeEvent', () => {
  it('describes the most important decision and lists the others in order', () => {
    const sentence = all(
      traceEvent({
        node: 'S5',
        message: testEnvelope(requestVoteReply()),
        notes: [
          note('voteCounted', 'countsVote', { voter: 'S2', granted: true, votes: 3, needed: 3 }),
          note('becameLeader', 'quorumSize', { term: 4, votes: 3, needed: 3 }),
          note('proposed', 'noOpOnElection', { index: 18, term: 4, request: null }),
          note('heartbeatSent', 'sendsHeartbeats', { term: 4, peers: 4 }),
        ],
      }),
    );
    expect(sentence.text).toMatchInlineSnapshot(`"S5 becomes leader of term 4 with 3 of the 3 votes it needs."`);
    expect(sentence.rule).toBe('quorumSize');
    expect(sentence.more.map((each) => each.rule)).toEqual(['countsVote', 'noOpOnElection', 'sendsHeartbeats']);
    expect(sentence.more.at(-1)?.text).toMatchInlineSnapshot(`"S5 sends AppendEntries to 4 other nodes."`);
  });

  it('prefers a leader’s step-down to the vote refusal that follows', () => {
    const refusal = {
      candidate: 'S5',
      messageTerm: 4,
      currentTerm: 4,
      votedFor: null,
      candidateLastTerm: 1,
      candidateLastIndex: 1,
      lastLogTerm: 2,
      lastLogIndex: 2,
    };
    const notes = [
      note('steppedDown', 'stepsDown', { from: 'leader', currentTerm: 2, messageTerm: 4 }),
      note('voteRefused', 'logIsUpToDate', refusal),
    ];
    const asLeader = all(traceEvent({ message: testEnvelope(requestVote()), notes }));
    expect(asLeader.text).toMatchInlineSnapshot(`"S2 steps down: S5’s vote request carries term 4, and S2 led term 2."`);
    const follower = note('steppedDown', 'stepsDown', { from: 'follower', currentTerm: 2, messageTerm: 4 });
    const asFollower = all(traceEvent({ message: testEnvelope(requestVote()), notes: [follower, ...notes.slice(1)] }));
    expect(asFollower.text).toMatch(/^S2 refuses to vote for S5/);
  });

  it('prefers log truncation to appending and committing', () => {
    const notes = [
      note('leaderKnown', 'recognisesLeader', { leader: 'S5', term: 4 }),
      note('truncated', 'truncationPoint', { from: 16, to: 17, haveTerm: 2, newTerm: 3 }),
      note('appended', 'matchesPrevious', { from: 16, to: 18, already: 0 }),
      note('commitAdvanced', 'followerCommit', { from: 15, to: 18, copies: null, needed: null, leaderCommit: 18, proven: 18 }),
      note('applied', 'appliesInOrder', { from: 16, to: 18 }),
    ];
    const sentence = all(traceEvent({ message: testEnvelope(appendEntries()), notes }));
    expect(sentence.rule).toBe('truncationPoint');
    expect(sentence.more.map((each) => each.rule)).toEqual(['recognisesLeader', 'matchesPrevious', 'followerCommit', 'appliesInOrder']);
  });

  it('says why a message is lost', () => {
    const lost = (is: Parameters<typeof testEnvelope>[1]) =>
      told(traceEvent({ kind: 'lost', message: testEnvelope(appendEntries({ to: 'S1' }), is) }));
    expect(lost({})).toMatchInlineSnapshot(`"S3’s heartbeat to S1 is lost: S1 is down."`);
    expect(lost({ lost: 'cut' })).toMatchInlineSnapshot(`"S3’s heartbeat to S1 is lost: the link from S3 to S1 is cut."`);
    expect(lost({ lost: 'loss' })).toMatchInlineSnapshot(`"S3’s heartbeat to S1 is lost: the network dropped it by chance."`);
  });

  it('lists a message that is lost on sending as a side effect', () => {
    const sent = [
      testEnvelope(appendEntries({ from: 'S2', to: 'S1' })),
      testEnvelope(appendEntries({ from: 'S2', to: 'S3' }), { lost: 'cut' }),
    ];
    const notes = [note('heartbeatSent', 'sendsHeartbeats', { term: 4, peers: 2 })];
    expect(all(traceEvent({ kind: 'timer', sent, notes })).more.map((each) => each.text)).toMatchInlineSnapshot(`
      [
        "S2’s heartbeat to S3 is lost: the link from S2 to S3 is cut.",
      ]
    `);
  });

  it('says that a message waits for a paused node', () => {
    const event = traceEvent({ kind: 'inbox', message: testEnvelope(appendEntriesReply({ success: true })) });
    expect(told(event)).toMatchInlineSnapshot(`"S2’s reply waits in S3’s inbox: S3 is frozen."`);
  });

  it('names the receivers of a heartbeat, each once', () => {
    const sent = ['S1', 'S3', 'S3', 'S4'].map((to) => testEnvelope(appendEntries({ from: 'S2', to })));
    const notes = [note('heartbeatSent', 'sendsHeartbeats', { term: 4, peers: 3 })];
    const sentence = all(traceEvent({ kind: 'timer', sent, notes }));
    expect(sentence.text).toMatchInlineSnapshot(`"S2’s heartbeat timer fires: it sends AppendEntries to S1, S3 and S4."`);
    expect(sentence.rule).toBe('sendsHeartbeats');
    expect(sentence.more).toEqual([]);
  });

  it('says which messages a completed disk write releases', () => {
    const durable = note('durable', 'persistsFirst', { lastIndex: 19 });
    const acknowledged = traceEvent({
      kind: 'disk',
      notes: [durable],
      sent: [testEnvelope(appendEntriesReply({ success: true, to: 'S5' }))],
    });
    expect(told(acknowledged)).toMatchInlineSnapshot(
      `"S2’s write is on disk: it has saved its log up to entry 19. Now it can send its reply to S5."`,
    );
    const asked = traceEvent({
      kind: 'disk',
      notes: [note('durable', 'persistsFirst', { lastIndex: 0 })],
      sent: [testEnvelope(requestVote({ to: 'S1' })), testEnvelope(requestVote({ to: 'S3' }))],
    });
    expect(told(asked)).toMatchInlineSnapshot(`"S2’s write is on disk. Now it can send its vote requests to S1 and S3."`);
    const commits = note('commitAdvanced', 'mayCommit', { from: 18, to: 19, copies: 3, needed: 3, leaderCommit: null, proven: null });
    expect(all(traceEvent({ kind: 'disk', notes: [durable, commits] })).rule).toBe('mayCommit');
  });

  it('joins a client’s request with its answer', () => {
    const command: RunCommand = { type: 'propose', to: 'S2', command: { set: ['x', '7'] } };
    const taken = note('proposed', 'leaderAppends', { index: 19, term: 4, request: 3 });
    expect(all(traceEvent({ kind: 'command', command, notes: [taken] }))).toMatchObject({
      text: 'A client asks S2: x = 7. S2 appends it at index 19 in term 4.',
      rule: 'leaderAppends',
      more: [],
    });
    const refused = note('proposalRefused', 'onlyLeaderAccepts', { request: 3, leader: 'S5', role: 'follower' });
    expect(told(traceEvent({ kind: 'command', command, notes: [refused] }))).toMatchInlineSnapshot(
      `"A client asks S2: x = 7. S2 refuses the client: it is a follower and names S5."`,
    );
  });

  it('says whom a client asks after a refusal', () => {
    const reply = {
      request: 3,
      status: 'refused',
      result: null,
      reason: { kind: 'notLeader', node: 'S2', leader: 'S5' },
      leader: 'S5',
    } as const;
    const step = {
      client: 'c1',
      did: 'hears',
      node: 'S2',
      number: 1,
      attempt: 3,
      asks: { op: 'read', key: 'x', mode: 'log' },
      reply,
      arrivesAt: null,
      after: 7,
    } as const;
    const hears = (more: object) => told(traceEvent({ kind: 'client', node: null, client: { ...step, ...more } }));
    expect(hears({})).toMatchInlineSnapshot(`"c1 hears from S2: S2 is not the leader; ask S5. It asks S5 next."`);
    expect(hears({ known: true })).toMatchInlineSnapshot(
      `"c1 hears from S2: S2 is not the leader; ask S5. It was sent to S5 before, and will ask another node."`,
    );
    expect(hears({ reply: { ...reply, leader: null, reason: { kind: 'notLeader', node: 'S2', leader: null } } })).toMatch(
      /It will ask another node\.$/,
    );
  });

  it('combines a membership change or a read with the node’s response', () => {
    const change: RunCommand = { type: 'change', via: 'S2', voters: ['S2', 'S3'], learners: [] };
    const reason = { kind: 'changeUnderWay', node: 'S2' } as const;
    const refused = note('requestRefused', 'oneChangeAtATime', { request: 3, op: 'change', leader: 'S2', role: 'leader', reason });
    expect(all(traceEvent({ kind: 'command', command: change, notes: [refused] }))).toMatchObject({
      text: `S2 is asked to change the members to S2 S3. S2 refuses the change of members: S2 has another change under way; one at a time.`,
      rule: 'oneChangeAtATime',
    });
    const read: RunCommand = { type: 'read', to: 'S2', key: 'x', mode: 'lease' };
    const values = {
      request: 3,
      key: 'x',
      mode: 'lease',
      lastApplied: 18,
      confirmed: null,
      needed: null,
      sinceMs: 20,
      leaseMs: 136,
    } as const;
    const served = note('readServed', 'leaseMs', values);
    expect(all(traceEvent({ kind: 'command', command: read, notes: [served] }))).toMatchObject({
      text: expect.stringMatching(/^A client asks S2: read x \(lease\)\. S2 reads x from its data by its lease/),
      rule: 'leaseMs',
      more: [],
    });
  });

  it('prefers the election start to the TimeoutNow that caused it', () => {
    const notes = [
      note('timeoutNowTaken', 'transfersLeadership', { leader: 'S3', term: 4 }),
      note('electionStarted', 'startElection', { term: 5, timeoutMs: 200 }),
    ];
    expect(told(traceEvent({ message: testEnvelope(timeoutNow()), notes }))).toMatch(/^S2 starts an election because S3 hands over/);
  });

  it('says that a timer was made to fire', () => {
    const notes = [note('electionStarted', 'startElection', { term: 4, timeoutMs: 200 })];
    const command: RunCommand = { type: 'campaign', node: 'S2' };
    expect(told(traceEvent({ kind: 'command', command, notes }))).toMatchInlineSnapshot(
      `"S2’s election timer is made to fire: it becomes a candidate for term 4 and votes for itself."`,
    );
  });

  it('says when a node threw, and why a command did nothing', () => {
    expect(told(traceEvent({ error: 'missing: entry 3' }))).toMatchInlineSnapshot(`"S2 stops with an error: missing: entry 3"`);
    const refused = traceEvent({
      kind: 'command',
      command: { type: 'crash', node: 'S2' },
      refused: { kind: 'isAlready', node: 'S2', status: 'down' },
    });
    expect(told(refused)).toMatchInlineSnapshot(`"“crash S2” does nothing: S2 is down already."`);
  });

  it('has a fallback sentence for every kind of event', () => {
    const message = testEnvelope(appendEntries({ entries: noOpEntries(1, 1, 2) }));
    const kinds: Record<EventKind, string> = {
      deliver: 'S3’s AppendEntries 1 reaches S2 and changes nothing.',
      lost: 'S3’s AppendEntries 1 to S2 is lost: S2 is down.',
      inbox: 'S3’s AppendEntries 1 waits in S2’s inbox: S2 is frozen.',
      timer: 'S2’s timer fires: it takes no action.',
      disk: 'S2’s write is on disk.',
      command: 'A command changes the run.',
      client: 'A client acts.',
    };
    for (const [kind, text] of Object.entries(kinds)) {
      expect(told(traceEvent({ kind: kind as EventKind, message }))).toBe(text);
    }
  });
});

describe('a citation', () => {
  it('shows the section or figure, and whether it is from the paper or the dissertation', () => {
    expect(formatPaperCitation('P5.3')).toMatchObject({ label: '§5.3', title: expect.stringContaining('the paper') });
    expect(formatPaperCitation('T6.4')).toMatchObject({ label: '§6.4', title: expect.stringContaining('the dissertation') });
    expect(formatPaperCitation('P Fig. 2').label).toBe('Figure 2');
    expect(formatPaperCitations('P8, T6.4').map((each) => each.label)).toEqual(['§8', '§6.4']);
    const [, figure] = formatPaperCitations('P7, Fig. 13');
    expect(figure).toMatchObject({ label: 'Figure 13', title: expect.stringContaining('the paper') });
  });

  it('has a well-formed label for every rule and invariant', () => {
    for (const { section } of [...Object.values(ruleDescriptions), ...invariants]) {
      for (const { label } of formatPaperCitations(section))
        expect(label).toMatch(/^(§[\d.]+|Figure \d+|raft-dev 2015|hashicorp\/raft|etcd #8501|raft-rs #571|our own rule)$/);
    }
  });
});

describe('describeEventBriefly', () => {
  const full = testEnvelope(appendEntries({ entries: noOpEntries(1, 1, 2) }));
  const beat = note('heartbeatSent', 'sendsHeartbeats', { term: 4, peers: 1 });

  it('gives the action without the reason', () => {
    const refused = note('appendRefused', 'isStale', {
      leader: 'S3',
      messageTerm: 2,
      currentTerm: 4,
      prevLogIndex: 0,
      prevLogTerm: 0,
      haveTerm: null,
      lastLogIndex: 0,
    });
    expect(inBrief(traceEvent({ message: full, notes: [refused] }))).toBe('S2 refuses S3’s AppendEntries');
    expect(inBrief(traceEvent({ kind: 'timer', notes: [beat] }))).toMatchInlineSnapshot(`"S2’s heartbeat timer fires"`);
    expect(inBrief(traceEvent({ kind: 'disk' }))).toMatchInlineSnapshot(`"S2’s write is on disk"`);
  });

  it('says who acted', () => {
    const propose = { type: 'propose', to: 'S5', command: { set: ['x: y', '7'] } } as const;
    expect(inBrief(traceEvent({ kind: 'command', command: propose }))).toMatchInlineSnapshot(`"A client sends x: y = 7 to S5"`);
    const read = { type: 'read', to: 'S5', key: 'x', mode: 'readIndex' } as const;
    expect(inBrief(traceEvent({ kind: 'command', command: read }))).toMatchInlineSnapshot(`"A client asks: read x (ReadIndex) at S5"`);
    expect(inBrief(traceEvent({ kind: 'command', command: { type: 'crash', node: 'S1' } }))).toBe('S1 crashes');
    expect(inBrief(traceEvent({ kind: 'command', command: { type: 'crash', node: 'S1', reason: 'its thread ended' } }))).toBe('S1 stops');
  });
});
