import { describe, expect, it } from 'vitest';
import type { Configuration } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { computeLeadership } from '../../trace/whoLeads.ts';
import { makeFrame, makeNodeFrame, makeVoterConfig } from './frame.testkit.ts';

const five = makeVoterConfig(5);
const ids = five.voters;
const leads = { role: 'leader' } as const;

/** Five nodes in term 5, with the given overrides. */
function cluster(changes: Record<string, Partial<NodeFrame>>, is: Partial<Frame> = {}, config: Configuration = five): Frame {
  return makeFrame(
    ids.map((id) => makeNodeFrame(id, { config, currentTerm: 5, ...changes[id] })),
    is,
  );
}

/** Cuts the links in both directions between these nodes and the rest. */
function apart(...side: string[]): Frame['cuts'] {
  return ids.flatMap((from) => ids.filter((to) => side.includes(from) !== side.includes(to)).map((to) => ({ from, to })));
}

/** `S4`, `S4 (reach)`; then who is replaced, and who is drawn as an old leader. */
function told(frame: Frame): string {
  const { leader, blockedBy, rivals, replaced, old } = computeLeadership(frame);
  const names = (nodes: readonly NodeFrame[]) => nodes.map(({ id }) => id).join();
  return [
    `${leader?.id ?? 'none'}${blockedBy === null ? '' : ` (${blockedBy})`}`,
    ...(rivals.length > 0 ? [`rivals ${names(rivals)}`] : []),
    ...(replaced.length > 0 ? [`replaced ${names(replaced)}`] : []),
    ...(old.size > 0 ? [`old ${[...old].join()}`] : []),
  ].join('; ');
}

describe('a leader with a majority', () => {
  it('stays the leader even if a minority has a higher term', () => {
    const candidate = { S2: { currentTerm: 7 }, S3: { role: 'candidate', currentTerm: 7 } } as const;
    expect(told(cluster({ S4: leads, ...candidate }, { cuts: apart('S2', 'S3') }))).toBe('S4');
    // The cut has healed, and nobody of the majority has heard of the higher term yet.
    expect(told(cluster({ S4: leads, ...candidate }))).toBe('S4');
    expect(told(cluster({ S4: leads, S1: { status: 'down', currentTerm: 6 } }))).toBe('S4');
  });

  it('is blocked and stale once a majority has a higher term', () => {
    const voted = { S1: { currentTerm: 6 }, S2: { currentTerm: 6 } };
    expect(told(cluster({ S4: leads, ...voted }))).toBe('S4');
    expect(told(cluster({ S4: leads, ...voted, S3: { currentTerm: 6, role: 'candidate' } }))).toBe('S4 (terms); old S4');
  });

  it('needs no other node in a single-node cluster', () => {
    const one = makeVoterConfig(1);
    expect(told(makeFrame([makeNodeFrame('S1', { ...leads, config: one })]))).toBe('S1');
  });
});

describe('a leader without a majority', () => {
  it('is blocked, and also stale once another node has a higher term', () => {
    const cuts = apart('S4', 'S5');
    expect(told(cluster({ S4: leads }, { cuts }))).toBe('S4 (reach)');
    expect(told(cluster({ S4: leads, S1: { role: 'candidate', currentTerm: 6 } }, { cuts }))).toBe('S4 (reach); old S4');
  });

  it('is blocked by one-way cuts in either direction', () => {
    const deaf = ['S1', 'S2', 'S3'].map((from) => ({ from, to: 'S4' }));
    const mute = deaf.map(({ from, to }) => ({ from: to, to: from }));
    expect([deaf, mute].map((cuts) => told(cluster({ S4: leads }, { cuts })))).toEqual(['S4 (reach)', 'S4 (reach)']);
  });

  it('counts crashed and paused nodes as unreachable', () => {
    const paused = { status: 'paused' } as const;
    const down = { status: 'down' } as const;
    expect(told(cluster({ S4: leads, S1: paused, S2: down }))).toBe('S4');
    expect(told(cluster({ S4: leads, S1: paused, S2: down, S3: paused }))).toBe('S4 (reach)');
  });

  it('is blocked while paused, and stale only once a majority has a higher term', () => {
    const paused = { ...leads, status: 'paused' } as const;
    expect(told(cluster({ S4: paused }))).toBe('S4 (paused)');
    expect(told(cluster({ S4: paused, S1: { currentTerm: 6 } }))).toBe('S4 (paused)');
    const voted = { S1: { currentTerm: 6 }, S2: { currentTerm: 6 }, S3: { currentTerm: 6 } };
    expect(told(cluster({ S4: paused, ...voted }))).toBe('S4 (paused); old S4');
  });
});

describe('a leader that was replaced', () => {
  const three = { S1: { currentTerm: 7 }, S2: { currentTerm: 7 } };

  it('is reported as replaced before it learns of the new term', () => {
    expect(told(cluster({ S4: leads, S3: { ...leads, currentTerm: 7 }, ...three }, { cuts: apart('S4', 'S5') }))).toBe(
      'S3; replaced S4; old S4',
    );
    // The partition has healed, but no message has arrived yet.
    expect(told(cluster({ S4: leads, S3: { ...leads, currentTerm: 7 }, ...three }))).toBe('S3; replaced S4; old S4');
  });

  it('stays replaced after its successor crashes', () => {
    const crashed = { S3: { status: 'down', currentTerm: 7 } } as const;
    expect(told(cluster({ S4: leads, ...crashed, ...three }, { cuts: apart('S4', 'S5'), ledTerm: 7 }))).toBe('none; replaced S4; old S4');
    expect(told(cluster({ S4: leads, ...crashed, ...three }, { cuts: apart('S4', 'S5'), ledTerm: 5 }))).toBe('S4 (reach); old S4');
  });

  it('is listed together with other replaced leaders', () => {
    expect(
      told(
        cluster(
          { S1: { ...leads, currentTerm: 3 }, S4: leads, S3: { ...leads, currentTerm: 7 }, S2: { currentTerm: 7 } },
          { cuts: apart('S1') },
        ),
      ),
    ).toBe('S3; replaced S1,S4; old S1,S4');
  });
});

it('reports no leader if none was elected or the leader has crashed', () => {
  expect(told(cluster({}))).toBe('none');
  expect(told(cluster({ S4: { ...leads, status: 'down' } }))).toBe('none');
});

it('reports a second leader of the same term as a rival', () => {
  expect(told(cluster({ S1: leads, S4: leads }))).toBe('S1; rivals S4');
});

describe('a leader’s quorum', () => {
  const joint: Configuration = { voters: ['S1', 'S2', 'S3'], votersOutgoing: ['S3', 'S4', 'S5'], learners: [] };

  it('needs a majority of each half of a joint configuration', () => {
    expect(told(cluster({ S3: leads }, { cuts: apart('S5', 'S1') }, joint))).toBe('S3');
    expect(told(cluster({ S3: leads }, { cuts: apart('S4', 'S5') }, joint))).toBe('S3 (reach)');
  });

  it('excludes learners and non-members', () => {
    const config = { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: ['S4'] };
    expect(told(cluster({ S1: leads }, { cuts: apart('S2', 'S3') }, config))).toBe('S1 (reach)');
    expect(told(cluster({ S1: leads, S5: { currentTerm: 9 }, S4: { currentTerm: 9 } }, {}, config))).toBe('S1');
  });

  it('excludes the leader if it isn’t in its own configuration', () => {
    const without = { voters: ['S1', 'S2'], votersOutgoing: [], learners: [] };
    expect(told(cluster({ S4: leads }, {}, without))).toBe('S4');
    expect(told(cluster({ S4: leads }, { cuts: apart('S1') }, without))).toBe('S4 (reach)');
  });

  it('uses the frame’s quorum sizes if they differ from a majority', () => {
    const config = makeVoterConfig(4);
    const half = { cuts: apart('S1', 'S2'), enough: [1, 1, 1, 1, 2] };
    expect(told(cluster({ S1: leads }, half, config))).toBe('S1');
    expect(told(cluster({ S1: leads }, { cuts: half.cuts }, config))).toBe('S1 (reach)');
  });
});
