import { describe, expect, it } from 'vitest';
import { noticeWords } from './noticeWords.ts';

const { text, actionLabel } = noticeWords;

describe('a notice', () => {
  it('about a scenario gives its name, a failed expectation or a decoding error', () => {
    expect(text({ kind: 'opened', name: null, events: 12 })).toMatchInlineSnapshot(
      `"Opened the scenario: 12 events. Play it, or go through it with the arrow keys."`,
    );
    expect(text({ kind: 'opened', name: 'Split vote', events: 1 })).toMatch(/^Opened “Split vote”: 1 event\./);
    expect(text({ kind: 'mismatch', step: 3, path: 'time', expected: '{"atMost":1}', got: '2' })).toContain('to be at most 1,');
    expect(text({ kind: 'mismatch', step: 3, path: 'leader', expected: 'S1', got: 'S2' })).toMatchInlineSnapshot(
      `"Step 3 expected leader to be S1, but it is S2."`,
    );
    expect(
      text({ kind: 'documentRefused', document: 'mine.json', reason: { kind: 'document', defect: 'version: expected the version 1.' } }),
    ).toMatchInlineSnapshot(`"mine.json: version: expected the version 1."`);
  });

  it('in a comparison says which cluster it is about', () => {
    expect(text({ kind: 'noLeaderToCrash', inB: false })).toMatchInlineSnapshot(
      `"No node leads right now, so there is no leader to crash."`,
    );
    expect(text({ kind: 'noLeaderToCrash', inB: true })).toMatchInlineSnapshot(
      `"No node leads in B right now, so there is no leader to crash."`,
    );
    expect(text({ kind: 'crashesFollowerInB', crashed: 'S1', leader: 'S3' })).toMatchInlineSnapshot(
      `"S1 crashes in both clusters. In B S3 leads, so B doesn’t lose its leader."`,
    );
    expect(
      text({ kind: 'onlyInA', command: { type: 'crash', node: 'S1' }, reason: { kind: 'isAlready', node: 'S1', status: 'down' } }),
    ).toMatchInlineSnapshot(`"Only A did it: crash S1. In B: S1 is down already."`);
  });

  it('about a stopped node, a stopped cluster or an unknown outcome gives the reason', () => {
    expect(text({ kind: 'processLost', node: 'S2', reason: 'no answer' })).toMatchInlineSnapshot(
      `"S2 stopped: no answer. The run goes on without it."`,
    );
    expect(text({ kind: 'twinLost', reason: 'boom' })).toMatchInlineSnapshot(
      `"The second cluster stopped, and the comparison with it: boom"`,
    );
    expect(text({ kind: 'outcomeUnknown', node: 'S1', reason: null })).toMatchInlineSnapshot(
      `"S1 can’t say what happened to the request: it stopped leading."`,
    );
  });

  it('about nodes outside the configuration names all of them', () => {
    expect(text({ kind: 'outside', nodes: ['S4'] })).toMatchInlineSnapshot(
      `"S4 is outside the configuration: make it a learner or a voter."`,
    );
    expect(text({ kind: 'outside', nodes: ['S4', 'S5', 'S6'] })).toMatchInlineSnapshot(
      `"S4, S5 and S6 are outside the configuration: make them learners or voters."`,
    );
  });

  it('has a button that says what it does', () => {
    expect(actionLabel({ kind: 'undo' })).toBe('Undo');
    expect(actionLabel({ kind: 'restart', node: 'S2' })).toBe('Restart S2');
    expect(actionLabel({ kind: 'makeLearner', node: 'S4' })).toMatchInlineSnapshot(`"Make S4 a learner"`);
  });
});
