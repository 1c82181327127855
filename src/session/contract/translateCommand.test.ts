import { describe, expect, it } from 'vitest';
import type { Envelope } from '../../trace/event.ts';
import { translateCommandBetweenRuns } from './translateCommand.ts';

const vote = (id: number, to: string, term: number): Envelope => ({
  id,
  message: { type: 'RequestVoteReply', from: 'S1', to, term, forTerm: term, voteGranted: true },
  sentBy: 1,
  sentAt: 0,
  deliverAt: 10,
  lost: null,
  copyOf: null,
});

describe('translating a command to another run', () => {
  it('picks the message of the same type on the same link, regardless of its ID', () => {
    const carried = translateCommandBetweenRuns({ type: 'drop', message: 7 }, [vote(7, 'S2', 1)], [vote(3, 'S3', 1), vote(4, 'S2', 1)]);
    expect(carried).toEqual({ command: { type: 'drop', message: 4 } });
  });

  it('picks the message at the same position if several match', () => {
    const here = [vote(1, 'S2', 1), vote(2, 'S2', 1)];
    const there = [vote(11, 'S2', 1), vote(12, 'S2', 1)];
    expect(translateCommandBetweenRuns({ type: 'deliver', message: 2 }, here, there)).toEqual({
      command: { type: 'deliver', message: 12 },
    });
  });

  it('falls back to the oldest matching message if the other run has fewer', () => {
    const here = [vote(1, 'S2', 1), vote(2, 'S2', 1), vote(3, 'S2', 1)];
    const there = [vote(10, 'S3', 1), vote(11, 'S2', 1), vote(12, 'S2', 1)];
    expect(translateCommandBetweenRuns({ type: 'deliver', message: 3 }, here, there)).toEqual({
      command: { type: 'deliver', message: 11 },
    });
  });

  it('is refused if the only similar message in flight has another term', () => {
    const carried = translateCommandBetweenRuns({ type: 'hold', message: 7 }, [vote(7, 'S2', 1)], [vote(7, 'S2', 2)]);
    expect(carried).toEqual({ refused: { kind: 'noSuchMessage', type: 'RequestVoteReply', term: 1, from: 'S1', to: 'S2' } });
  });

  it('leaves a command that refers to no message unchanged', () => {
    expect(translateCommandBetweenRuns({ type: 'crash', node: 'S1' }, [], [])).toEqual({ command: { type: 'crash', node: 'S1' } });
  });
});
