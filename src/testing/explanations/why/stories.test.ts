// Checks that the "Why?" answers agree with what a story says at the end of a chapter.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import { libraryScenarios } from '../../../scenarios/library.ts';
import { TestPage } from '../../../session/engine/page.testkit.ts';
import { openScenario } from '../../../session/engine/scenarioDocuments.ts';
import { why } from './answerText.testkit.ts';

it.each([
  ['transfer-in-joint', 2, 'S1', 'appends nothing while it hands over', 'moves on'],
  ['transfer-in-joint', 3, 'S2', 'That entry is from an earlier term', 'copies of index 2'],
  ['transfer-while-catching-up', 2, 'S3', 'The leader is handing over', 'to catch up first'],
  ['transfer-while-catching-up', 2, 'S3', 'requested members', 'Why isn’t S3 a candidate?'],
  ['snapshot-drops-conflict', 2, 'S3', 'From entry 2 on', 'From entry 4 on'],
  ['change-before-own-commit', 4, 'S3', 'S2', 'refuses to vote'],
  ['joint-consensus', 2, 'S4', 'Why doesn’t S4 follow', 'itself included'],
])('in %s, chapter %i, the answers about %s say “%s” and not “%s”', async (story, chapter, node, said, notSaid) => {
  const page = new TestPage();
  const scenario = assertDefined(
    libraryScenarios.find(({ id }) => id === story),
    story,
  );
  page.applyUpdate(await openScenario(page.engine, scenario.text, minimalFailureReasonFormatter));
  const { event, time } = assertDefined(page.state.story?.chapters[chapter - 1], 'the chapter').until;
  page.applyUpdate(await page.engine.seekEvent(event, time));
  const text = why({ page }, node);
  expect(text).toContain(said);
  expect(text).not.toContain(notSaid);
});
