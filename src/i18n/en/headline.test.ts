import { describe, expect, it } from 'vitest';
import type { Message } from '../../raft/messages.ts';
import type { Configuration } from '../../raft/types.ts';
import { clusterHeadlineFacts } from '../../session/facts/headline/headlineFacts.ts';
import { makeProgress } from '../../session/facts/why/manualCluster.testkit.ts';
import type { Frame, NodeFrame } from '../../session/contract/frame.ts';
import { makeEntries, makeFrame, makeNodeFrame, makeVoterConfig } from '../../session/facts/frame.testkit.ts';
import { latestViolationBeforeCursor } from '../../session/facts/brokenInvariants.ts';
import type { Envelope } from '../../trace/event.ts';
import { defaultRaftOptions } from '../../trace/run.ts';
import { plainText } from '../text.ts';
import { buildClusterStatusHeadline as sentences } from './headline.ts';

const headline = (frame: Frame) => sentences(clusterHeadlineFacts(frame, defaultRaftOptions), latestViolationBeforeCursor(frame));

const config = makeVoterConfig(5);

/** Five followers in term 4 with running election timers, and the given overrides. */
function five(changes: Record<string, Partial<NodeFrame>>, is: Partial<Frame> = {}): Frame {
  const entries = makeEntries([1, 4]);
  const nodes = config.voters.map((id, i) =>
    makeNodeFrame(id, { config, currentTerm: 4, entries, commitIndex: 2, electionAt: 200 + i, ...changes[id] }),
  );
  return makeFrame(nodes, is);
}

const leader = { role: 'leader', electionAt: null } as const;

const members = (voters: string[], votersOutgoing: string[] = []): Configuration => ({ voters, votersOutgoing, learners: [] });

function cutOff(side: string[]): Frame['cuts'] {
  return config.voters.flatMap((from) =>
    config.voters.filter((to) => side.includes(from) !== side.includes(to)).map((to) => ({ from, to })),
  );
}

function text(frame: Frame): string {
  const { title, detail } = headline(frame);
  return `${title.map((sentence) => plainText(sentence.text)).join(' ')} | ${plainText(detail)}`;
}

function envelope(message: Message): Envelope {
  return { id: 1, message, sentBy: 1, sentAt: 0, deliverAt: 20, lost: null, copyOf: null };
}

describe('the headline about data safety', () => {
  const violation = {
    property: 'One Vote',
    time: 1,
    event: 1,
    detail: { kind: 'noVoter', node: 'S1', index: 1 },
    nodes: [],
    index: null,
  } as const;
  const violated = { invariants: [{ number: 6, property: 'One Vote', section: '', sentence: '', figure3: false, violation }] };
  const allDown = Object.fromEntries(config.voters.map((id) => [id, { status: 'down' as const }]));

  it('calls the data safe only without violations, known bugs or user code', () => {
    expect(text(five(allDown))).toContain('is safe');
    for (const unsound of [violated, { bugs: ['forgets-its-vote'] }, { hasCode: true as const }])
      expect(text(five(allDown, unsound))).not.toContain('safe');
  });

  it('claims no safety for a stuck cluster that has violated a property', () => {
    const stuck = text(five({}, { time: 2500, leaderlessSince: 100, ...violated }));
    expect(stuck).toContain('makes no progress');
    expect(stuck).not.toMatch(/safe|No property/);
  });
});

describe('the headline after a long time without a leader', () => {
  it('appears after 8 election timeouts and names the nodes that could lead', () => {
    const one = { S1: { status: 'down' as const }, S2: { entries: [] } };
    expect(text(five(one, { time: 2500, leaderlessSince: 100 }))).toMatchInlineSnapshot(
      `"No working leader for 8 election timeouts, though S3, S4 and S5 could lead. | S3, S4 and S5 are up and reach a majority whose logs are no newer. No property is violated, but the cluster makes no progress."`,
    );
    expect(text(five(one, { time: 2499, leaderlessSince: 100 }))).not.toContain('election timeouts');
    expect(text(five(one, { time: 2500, leaderlessSince: null }))).not.toContain('election timeouts');
  });

  it('doesn’t appear without a majority, with message loss or with high latency', () => {
    const long = { time: 9000, leaderlessSince: 0 };
    const down = { status: 'down' as const };
    expect(text(five({ S1: down, S2: down, S3: down }, long))).not.toContain('election timeouts');
    const { network } = five({});
    expect(text(five({}, { ...long, network: { ...network, loss: 0.2 } }))).not.toContain('election timeouts');
    expect(text(five({}, { ...long, network: { ...network, latencyMs: [60, 75] } }))).not.toContain('election timeouts');
  });
});

describe('the headline with a leader', () => {
  it('names the leader in its term’s colour and says how far the log is committed', () => {
    const frame = five({ S5: leader });
    const [title] = headline(frame).title;
    expect(title).toMatchObject({ term: 4, tone: 'strong' });
    expect(title?.text).toEqual([{ text: 'S5', names: { node: 'S5' } }, ' leads ', { text: 'term 4', names: { term: 4 } }, '.']);
    expect(text(frame)).toMatchInlineSnapshot(`"S5 leads term 4. | All nodes that are up have the committed log, up to entry 2."`);
  });

  it('says how many more copies an entry needs to commit', () => {
    const progress = { S1: makeProgress(4, 3) };
    const frame = five({ S5: { ...leader, entries: makeEntries([1, 4, 4]), progress } });
    expect(text(frame)).toMatchInlineSnapshot(`"S5 leads term 4. | Entry 3 needs 2 more copies to commit."`);
    const copies = { entries: makeEntries([1, 4, 4]), durableIndex: 3 };
    expect(text(five({ S1: copies, S2: copies, S5: { ...leader, entries: makeEntries([1, 4, 4]), progress } }))).toContain(
      'the leader hasn’t heard yet',
    );
  });

  it('doesn’t blame missing replies when the user’s leader has them and doesn’t commit', () => {
    const copies = { entries: makeEntries([1, 4, 4]), durableIndex: 3 };
    const withReplies = (...from: string[]) => {
      const progress = Object.fromEntries(from.map((id) => [id, makeProgress(4, 3)]));
      return text({ ...five({ S1: copies, S2: copies, S5: { ...leader, ...copies, progress } }), hasCode: true });
    };
    expect(withReplies('S1')).toContain('Entry 3 needs 1 more confirmed copy to commit.');
    expect(withReplies('S1', 'S2')).toContain('The leader counts a majority for entry 3, but hasn’t committed it.');
  });

  it('says who is down, who is cut off and who is behind', () => {
    expect(text(five({ S5: leader, S1: { status: 'down' } }))).toContain('S1 is down. All nodes that are up');
    expect(text(five({ S5: leader }, { cuts: cutOff(['S3']) }))).toContain('S5 can’t reach S3.');
    expect(text(five({ S5: leader, S2: { entries: [], commitIndex: 0 } }))).toContain('S2 is behind');
  });

  it('names old leaders and why they can do no harm', () => {
    const olds = { S5: leader, S3: { ...leader, currentTerm: 2 }, S4: { currentTerm: 2 } };
    expect(text(five(olds, { cuts: cutOff(['S3', 'S4']) }))).toMatchInlineSnapshot(
      `"S5 leads term 4. S3 still thinks it leads term 2. | Two nodes think they lead, but only one has a majority. S3 reaches only S4, so it can’t commit anything."`,
    );
    expect(text(five({ ...olds, S3: { ...olds.S3, status: 'paused' } }))).toContain('S3 is frozen and can’t know yet.');
    const refusal: Message = {
      type: 'AppendEntriesReply',
      from: 'S2',
      to: 'S3',
      term: 4,
      forTerm: 4,
      success: false,
      matchIndex: 0,
      prevLogIndex: 1,
      conflictTerm: null,
      conflictIndex: 0,
      round: 1,
    };
    expect(text(five(olds, { inFlight: [envelope(refusal)] }))).toContain(
      'Two nodes think they lead, but only one has a majority. S2 has just told S3 that its term is over.',
    );
  });

  it('says when the leader can’t reach a majority', () => {
    expect(text(five({ S5: leader }, { cuts: cutOff(['S5', 'S1']) }))).toMatchInlineSnapshot(
      `"S5 leads term 4, but can’t reach a majority. | S5 reaches only S1, so it can’t commit anything new. S2 will try to lead next."`,
    );
    expect(text(five({ S5: leader, S1: { status: 'down' }, S2: { status: 'down' }, S3: { status: 'down' } }))).toContain(
      'but can’t reach a majority',
    );
  });

  it('speaks of replies if links are cut in one direction', () => {
    const deaf = ['S1', 'S2', 'S3'].map((from) => ({ from, to: 'S5' }));
    expect(text(five({ S5: leader }, { cuts: deaf }))).toContain('can’t get replies from a majority. | S5 gets replies from only S4');
  });

  it('says when the leader is frozen', () => {
    expect(text(five({ S5: { ...leader, status: 'paused' } }))).toMatchInlineSnapshot(
      `"S5 leads term 4, but is frozen. | The others hear no heartbeat from S5. S1 will time out first."`,
    );
  });

  it('still names the leader while a minority is in a higher term', () => {
    const apart = { cuts: cutOff(['S2', 'S3']) };
    const S3 = { role: 'candidate', currentTerm: 7, votes: { S3: true, S2: true } } as const;
    expect(text(five({ S5: leader, S2: { currentTerm: 7 }, S3 }, apart))).toMatchInlineSnapshot(
      `"S5 leads term 4, with three of five. S3 asks for votes and can’t win. | S3 reaches only S2. When the network heals, S3’s higher term will make S5 step down."`,
    );
    expect(text(five({ S5: leader, S2: { currentTerm: 7 }, S3 }))).toMatchInlineSnapshot(
      `"S5 leads term 4, with three of five. S3 has two votes and needs three. | S3’s higher term will make S5 step down once S5 hears of it."`,
    );
    // Votes that are on their way count: the cut came after them.
    const vote = (from: string, id: number): Envelope => ({
      ...envelope({ type: 'RequestVoteReply', from, to: 'S3', term: 7, forTerm: 7, voteGranted: true }),
      id,
    });
    expect(text(five({ S5: leader, S2: { currentTerm: 7 }, S3 }, { ...apart, inFlight: [vote('S1', 1)] }))).toContain(
      'S3 has two votes and needs three.',
    );
    expect(text(five({ S5: leader, S2: { currentTerm: 5 }, S1: { status: 'down', currentTerm: 9 } }))).toMatchInlineSnapshot(
      `"S5 leads term 4, with three of five. S2 is in term 5 already. | S2’s higher term will make S5 step down once S5 hears of it."`,
    );
  });

  it('names the candidate that challenges a leader without a majority', () => {
    const S1 = { role: 'candidate', currentTerm: 5, votes: { S1: true } } as const;
    expect(text(five({ S5: leader, S1 }, { cuts: cutOff(['S4', 'S5']) }))).toMatchInlineSnapshot(
      `"S5 leads term 4, but can’t reach a majority. S1 has one vote and needs three. | S5 reaches only S4, so it can’t commit anything new."`,
    );
    const voted = { currentTerm: 5 };
    expect(text(five({ S5: leader, S1, S2: voted, S3: voted }))).toMatchInlineSnapshot(
      `"S5 leads term 4, but can’t commit. S1 has one vote and needs three. | S1’s higher term will make S5 step down once S5 hears of it."`,
    );
  });

  it('predicts no step-down for a removed node’s higher term if CheckQuorum is on', () => {
    const config = members(['S1', 'S2', 'S3', 'S5']);
    const S4 = { role: 'candidate', currentTerm: 7, votes: { S4: true } } as const;
    const frame = makeFrame(five({ S5: leader, S4 }).nodes.map((node) => (node.id === 'S4' ? node : { ...node, config })));
    const { detail } = sentences(clusterHeadlineFacts(frame, { ...defaultRaftOptions, checkQuorum: true }));
    expect(plainText(detail)).toMatchInlineSnapshot(`"All members that are up have the committed log, up to entry 2."`);
    expect(text(frame)).toContain('S4’s higher term will make S5 step down once S5 hears of it.');
  });

  it('names both leaders if two lead the same term', () => {
    expect(text(five({ S1: leader, S5: leader }))).toMatch(/^S1 and S5 both lead term 4\. \|/);
  });
});

describe('the headline without a leader', () => {
  it('doesn’t await a leader in a term that has had one', () => {
    const frame = five({ S5: { role: 'candidate', votes: { S5: true } }, S1: { status: 'down' } }, { ledTerm: 4 });
    expect(text(frame)).toContain('No node leads term 4 now.');
  });

  it('counts the candidate’s votes', () => {
    // S3 led term 2, another one term 3.
    const frame = five(
      { S5: { role: 'candidate', votes: { S5: true } }, S1: { status: 'down', currentTerm: 3 }, S3: { ...leader, currentTerm: 2 } },
      { cuts: cutOff(['S3', 'S4']), ledTerm: 3 },
    );
    expect(text(frame)).toMatchInlineSnapshot(
      `"No node leads term 4 yet. S5 has one vote and needs three. | S5 can’t reach a majority, so it can’t win. S3 still thinks it leads term 2."`,
    );
    const whole = five({ S5: { role: 'candidate', votes: { S5: true, S2: true } }, S1: { status: 'down' } });
    expect(text(whole)).toMatchInlineSnapshot(`"No node leads term 4 yet. S5 has two votes and needs three. | S1 is down."`);
  });

  it('says that a candidate’s own vote isn’t saved yet, not that it has none', () => {
    const saving = (id: string) => ({ role: 'candidate', votedFor: id, diskVotedFor: null, votes: {} }) as const;
    expect(text(five({ S2: saving('S2') }))).toContain('S2 hasn’t saved its own vote yet and needs three.');
    expect(text(five({ S1: { role: 'candidate', votes: { S1: true } }, S2: saving('S2') }))).toContain(
      'S1 has one vote, S2 hasn’t saved its own vote yet. It takes three to win.',
    );
    expect(text(five({ S1: saving('S1'), S2: saving('S2'), S3: saving('S3'), S4: saving('S4') }))).toContain(
      'Four nodes are candidates. None has saved its own vote yet.',
    );
    const config = { ...members(['S1', 'S2', 'S3']), votersOutgoing: ['S2', 'S4', 'S5'] };
    expect(text(five({ S2: { ...saving('S2'), config } }))).toContain('S2 hasn’t saved its own vote yet.');
    // A node that is being removed saves a vote that won’t count.
    expect(text(five({ S2: { ...saving('S2'), config: members(['S1', 'S3', 'S4']) } }))).toContain('S2 has no vote yet and needs two.');
  });

  it('counts several candidates and sees a split vote', () => {
    const two = {
      S1: { role: 'candidate', votes: { S1: true, S2: true } },
      S5: { role: 'candidate', votes: { S5: true, S1: false } },
    } as const;
    expect(text(five(two))).toContain('S1 has two votes, S5 has one. It takes three to win.');
    const split = { S1: two.S1, S5: { ...two.S5, votes: { S5: true, S4: true } }, S3: { role: 'candidate', votes: { S3: true } } } as const;
    expect(text(five(split))).toContain('No node leads term 4. The vote is split: S1 has two votes, S3 has one, S5 has two.');
  });

  it('counts candidates when they are many', () => {
    const asks = (id: string) => ({ role: 'candidate', votes: { [id]: true } }) as const;
    expect(text(five({ S1: asks('S1'), S2: asks('S2'), S3: asks('S3'), S4: asks('S4') }))).toContain(
      'No node leads term 4. Four nodes ask for votes. The one in front has one and needs three.',
    );
  });

  it('names a stale leader whose successor is gone', () => {
    expect(text(five({ S3: { ...leader, currentTerm: 2 }, S4: { currentTerm: 2 } }, { ledTerm: 4 }))).toMatch(
      /^No node leads term 4\. S3 still thinks it leads term 2\. \|/,
    );
  });

  it('says which node times out first, and “No node leads yet” before the first election', () => {
    expect(text(five({}))).toMatchInlineSnapshot(
      `"No node leads term 4. | The followers hear no leader. S1 will time out first and ask for votes in term 5."`,
    );
    const fresh = makeFrame(config.voters.map((id) => makeNodeFrame(id, { config, currentTerm: 0, electionAt: 170 })));
    expect(text(fresh)).toContain('No node leads yet. | The followers hear no leader. S1 will time out first and ask for votes in term 1.');
  });

  it('before anything has happened, says when the first timer runs out, unless something comes before it', () => {
    const nodes = config.voters.map((id, i) => makeNodeFrame(id, { config, currentTerm: 0, electionAt: 170 + i }));
    expect(text(makeFrame(nodes, { eventCount: 0, nextEventAt: 170 }))).toMatchInlineSnapshot(
      `"No node leads yet. S1’s timer runs out first, at 0.170 s. | Then S1 asks for votes in term 1."`,
    );
    expect(text(makeFrame(nodes, { eventCount: 0, nextEventAt: 100 }))).toMatchInlineSnapshot(
      `"No node leads yet. | The followers hear no leader."`,
    );
  });

  it('says when too few are up', () => {
    const down = { status: 'down' } as const;
    expect(text(five({ S1: down, S2: down, S3: down }))).toContain(
      'No node can lead: only two of five nodes are up. | An election needs three votes',
    );
    expect(text(five({ S1: down, S2: down, S3: down, S4: down, S5: down }))).toContain('Every node is down.');
  });

  it('says what a run in manual mode is waiting for', () => {
    const manual = { network: { ...five({}).network, mode: 'manual' as const } };
    expect(text(five({}, manual))).toContain('Nothing happens on its own here. Trigger a timeout to start.');
    expect(text(five({}, { ...manual, inFlightCount: 2 }))).toContain('2 messages wait until you deliver them.');
    expect(text(five({}, { ...manual, endEvents: 9 }))).toContain('The rest of this run is recorded.');
  });
});

it('the headline mentions a violation only after the event at which it occurred', () => {
  const invariant = { number: 1, property: 'Election Safety', section: 'P5.2', sentence: '', figure3: true };
  const violation = {
    property: 'Election Safety',
    time: 5,
    event: 3,
    detail: { kind: 'secondLeader', node: 'S1', term: 4, first: 'S2' } as const,
    nodes: [],
    index: null,
  };
  const frame = five({ S5: leader }, { eventCount: 3, invariants: [{ ...invariant, violation }] });
  expect(text(frame)).toMatchInlineSnapshot(`"S5 leads term 4. | All nodes that are up think the log is committed up to entry 2."`);
  const later = five({ S5: leader }, { eventCount: 4, invariants: [{ ...invariant, violation }] });
  expect(text(later)).toMatchInlineSnapshot(
    `"S5 leads term 4. Election Safety was violated at event 3. | All nodes that are up think the log is committed up to entry 2."`,
  );
});

describe('the headline with Raft extensions', () => {
  it('says to whom the leader hands over', () => {
    const transfer = { request: 1, target: 'S2', told: false, until: null };
    expect(text(five({ S5: { ...leader, transfer } }))).toMatchInlineSnapshot(
      `"S5 leads term 4. It hands over to S2. | S2 first has to confirm that it has saved every entry. S5 takes no commands meanwhile."`,
    );
    expect(text(five({ S5: { ...leader, transfer: { ...transfer, told: true } } }))).toContain('was told to start an election');
  });

  it('says that two majorities have to agree, and which', () => {
    const joint = members(['S4', 'S5'], ['S1', 'S2', 'S3']);
    const frame = five({ S5: { ...leader, config: joint, configIndex: 3, entries: makeEntries([1, 4, 4]) } });
    expect(text(frame)).toMatchInlineSnapshot(
      `"S5 leads term 4. Two majorities have to agree. | Until entry 3 is committed, a majority of S1, S2 and S3 and a majority of S4 and S5 have to agree."`,
    );
    const apart = five({ S5: { ...leader, config: joint, configIndex: 2 } }, { cuts: cutOff(['S4', 'S5']) });
    expect(text(apart)).toMatch(
      /^S5 leads term 4, but can’t reach a majority\. \| S5 reaches only S4, no majority of the old half S1, S2 and S3, so/,
    );
    const candidate = { role: 'candidate', currentTerm: 5, config: joint, votes: { S4: true, S1: true } } as const;
    expect(text(five({ S4: candidate }))).toContain(
      'S4 has 1 of the 2 votes it needs from the old half, 1 of the 2 votes it needs from the new.',
    );
  });

  it('says who catches up, and who gets a snapshot', () => {
    const change = { request: 1, voters: config.voters, learners: [], catchUp: { round: 1, target: 2, beganAt: 0, until: null } };
    const catching = { ...leader, config: members(['S2', 'S3', 'S4', 'S5']), change, progress: { S1: makeProgress(2, 1) } };
    expect(text(five({ S5: catching }))).toMatchInlineSnapshot(
      `"S5 leads term 4. S1 has to catch up to become a voter. | New voters get the log before they count: S1 has confirmed 1 of 2."`,
    );
    const sending = { ...makeProgress(1, 0), state: 'snapshot', snapshotIndex: 2 } as const;
    const incoming = { leader: 'S5', lastIncludedIndex: 2, lastIncludedTerm: 4, bytes: 40, total: 84 };
    const S1 = { entries: [], commitIndex: 0, incoming };
    expect(text(five({ S5: { ...leader, progress: { S1: sending } }, S1 }))).toMatchInlineSnapshot(
      `"S5 leads term 4. | S1 gets the snapshot through 2: 40 of 84 characters."`,
    );
  });

  it('describes a pre-vote, with and without a leader', () => {
    const S2 = { role: 'preCandidate', votes: { S2: true, S3: false } } as const;
    expect(text(five({ S2 }))).toMatchInlineSnapshot(
      `"No node leads term 4. S2 asks whether it could win. So far it would get 1 of the 3 votes it needs. | A pre-vote doesn’t raise the term. A node that a majority would vote for starts an election for term 5."`,
    );
    expect(text(five({ S5: leader, S2 }))).toMatchInlineSnapshot(
      `"S5 leads term 4. S2 asks whether it could win. | A pre-vote doesn’t raise the term, and nodes that hear S5 would say no to S2."`,
    );
  });

  it('says that a leader without a majority steps down with CheckQuorum', () => {
    const alone = five({ S5: { ...leader, quorumDeadline: 150 } }, { cuts: cutOff(['S5']) });
    expect(text(alone)).toContain('With CheckQuorum it steps down within an election timeout.');
  });

  it('doesn’t report a node outside the configuration as behind or missing', () => {
    const without = { config: members(['S1', 'S2', 'S3', 'S5']) };
    const frame = five({ S5: { ...leader, ...without }, S4: { ...without, entries: [], commitIndex: 0 } });
    expect(plainText(headline(frame).detail)).toMatchInlineSnapshot(`"All members that are up have the committed log, up to entry 2."`);
  });
});
