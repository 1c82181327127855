import { describe, expect, it } from 'vitest';
import { appendEntriesReply, testEnvelope } from '../../../trace/event.testkit.ts';
import type { Frame } from '../../contract/frame.ts';
import { entryReplicationByVoter, locateEntryOnNodes, explainEntry } from './whyEntry.ts';
import { cutBetween, exampleFrame } from './manualCluster.testkit.ts';

const at = (frame: Frame, id: string) => {
  const node = frame.nodes.find((each) => each.id === id);
  if (node === undefined) throw new Error(id);
  return node;
};

describe('the copies a leader counts', () => {
  const states = (frame: Frame) => [...entryReplicationByVoter(frame, [], at(frame, 'S5'), 19).states.values()];
  it('need the leader’s own disk', () => {
    expect(states(exampleFrame({ S5: { durableIndex: 18 } }))[4]).toBe('writing');
  });
  it('are known by acknowledgement, not by looking at other disks', () => {
    const ack = testEnvelope(appendEntriesReply({ from: 'S2', to: 'S5', term: 4, success: true, matchIndex: 19 }));
    expect(states(exampleFrame({ S2: { durableIndex: 19 } }, { inFlight: [ack] }))[1]).toBe('answering');
    expect(states(exampleFrame({ S2: { durableIndex: 19 } }))[1]).toBe('unheard');
    expect(states(exampleFrame({ S2: { durableIndex: 19 } }, { cuts: [{ from: 'S2', to: 'S5' }] }))[1]).toBe('repliesCut');
  });
  it('have a reason when absent: paused, writing, down, cut or missing', () => {
    const frame = exampleFrame({ S1: { status: 'paused' }, S3: { status: 'down' } }, { cuts: cutBetween(['S5'], ['S4']) });
    expect(states(frame)).toEqual(['paused', 'writing', 'down', 'cut', 'counted']);
    expect(states(exampleFrame())[0]).toBe('missing');
  });
});

describe('an entry’s location', () => {
  it('is reported per node: disk, memory, another entry, none, snapshot', () => {
    const holds = (id: string, index: number, frame = exampleFrame()) =>
      locateEntryOnNodes(frame, at(frame, id), index).map((place) => place.holds);
    expect(holds('S5', 19)).toEqual(['none', 'memory', 'none', 'none', 'disk']);
    expect(holds('S5', 16)).toEqual(['disk', 'disk', 'other', 'other', 'disk']);
    expect(holds('S5', 12)).toEqual(['snapshot', 'snapshot', 'snapshot', 'snapshot', 'snapshot']);
  });

  it('has no explanation for an index beyond the end of the log', () => {
    const frame = exampleFrame();
    expect(explainEntry(frame, [], at(frame, 'S1'), 19)).toBeNull();
  });
});
