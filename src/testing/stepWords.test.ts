/** Checks that the recorder has a plain sentence for every kind of step, and for every step of the bundled stories. */
import { expect, it } from 'vitest';
import { editableToPlainText } from '../i18n/editableText.ts';
import { describeScenarioStep } from '../i18n/en/recorder/steps.ts';
import { parseJson } from '../scenarios/decode/json.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';
import { stepExamples } from './stepExamples.ts';

const sentenceOf = (step: StepDocument): string => editableToPlainText(describeScenarioStep(step));
const old = { who: 'old' };

it('every step’s description starts with a word and contains no JSON', () => {
  const stories = [...libraryScenarios, ...knownBugScenarios].map(({ text }) => parseJson(text) as unknown as ScenarioDocument);
  const written = [...Object.values(stepExamples), ...stories].flatMap(({ steps = [] }) => steps);
  // The recorder refers to nodes by name.
  const named = JSON.parse(
    JSON.stringify(Object.values(stepExamples).flatMap(({ steps = [] }) => steps)).replace(/"(S[1-3])"(?!:)/g, '{"who":"$1"}'),
  ) as StepDocument[];
  const sentences = [...written, ...named].map(sentenceOf);
  expect(sentences.filter((each) => !/^([A-Z][a-z]+|that) /.test(each) || /[{}"]|: true|undefined|null|\[object/.test(each))).toEqual([]);
});

it.each<[StepDocument, string]>([
  [{ repeat: 2, steps: [{ addNode: 'N{i}' }, { wipe: 'N{i}' }] }, 'Repeat 2 times (first round: Add N1. Wipe N1’s disk)'],
  [{ restart: { node: old, options: { preVote: true }, bugs: [] } }, 'Restart “old”, with preVote on, no bugs'],
  [{ addNode: { id: 'S4', options: { heartbeatMs: 400 } } }, 'Add S4, with heartbeatMs 400'],
  [{ recover: { node: old, voters: [old], learners: ['S2'] } }, 'Recover “old” by forcing its members to be “old”, S2 (learner)'],
  [{ drop: { newest: true, count: 2, term: 3, entries: false } }, 'Drop the newest 2 messages with term 3 and no entries'],
  [{ propose: { to: 'S1', cas: ['x', null, '1'], client: 'Ann', seq: 2 } }, 'Ask S1 to set x to 1 if it is absent (client Ann #2)'],
  [{ expect: { requests: [{ op: 'read', status: 'ok' }] } }, 'that request 1 of 1 is a read and got OK'],
  [{ expect: { time: { not: { atLeast: 3, atMost: 5 } } } }, 'that the time is anything but (at least 3 and at most 5)'],
])('%j reads "%s"', (step, sentence) => expect(sentenceOf(step)).toBe(sentence));

it('lets the node of a disk step be edited', () => {
  expect(describeScenarioStep({ disk: { node: old, mode: 'full' } })).toContainEqual({ text: '“old”', names: { path: ['disk', 'node'] } });
});
