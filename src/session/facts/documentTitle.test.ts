import { expect, test } from 'vitest';
import { frameOf, nodeFrame, votersOf } from './testFrame.ts';
import { documentTitle } from './clusterFacts.ts';

const config = votersOf(3);
const leads = nodeFrame('S2', { role: 'leader', currentTerm: 4, config });
const invariant = { number: 4, property: 'Log Matching', section: 'P5.3', sentence: '', figure3: true };
const violation = {
  property: 'Log Matching',
  time: 1,
  event: 1,
  detail: { kind: 'noVoter', node: 'S1', index: 2 } as const,
  nodes: [],
  index: null,
};

test('the title follows the cluster', () => {
  const title = (frame: Parameters<typeof frameOf>[0]) => documentTitle({ phase: 'ready', trouble: null, frame: frameOf(frame) });
  const [S1, later] = [nodeFrame('S1', { currentTerm: 4 }), nodeFrame('S3', { currentTerm: 5 })];
  expect(title([S1, leads])).toEqual({ is: 'leads', leaders: ['S2'], term: 4, hindered: false });
  expect(title([later])).toEqual({ is: 'leaderless', term: 5 });
  // Nobody else was elected: a higher term alone changes nothing.
  expect(title([S1, leads, later])).toEqual({ is: 'leads', leaders: ['S2'], term: 4, hindered: false });
  expect(title([leads, later])).toEqual({ is: 'leads', leaders: ['S2'], term: 4, hindered: true });
});

test('a violation comes before everything else', () => {
  const frame = frameOf([leads], { invariants: [{ ...invariant, violation }] });
  expect(documentTitle({ phase: 'ready', trouble: null, frame })).toEqual({ is: 'violated', property: 'Log Matching' });
});

test('before the workers are up, and without an engine, the frame is not looked at', () => {
  expect(documentTitle({ phase: 'boot', trouble: null, frame: frameOf([leads]) })).toEqual({ is: 'starting' });
  expect(documentTitle({ phase: 'ready', trouble: { is: 'died', reason: '' }, frame: frameOf([leads]) })).toEqual({ is: 'stopped' });
});
