/**
 * While a lesson asks a question, the page must show facts but no conclusions, which could give away or contradict the answer.
 * This checks all text derived from the frame, for every question. e2e/support/lessons.ts checks the rendered page.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import { challengeLessons, courseLessons } from '../scenarios/course.ts';
import { predictClientReply } from '../session/facts/requestAttempts.ts';
import { nodesAtHighestCommit, documentTitleFacts } from '../session/facts/clusterFacts.ts';
import { clusterHeadlineFacts } from '../session/facts/headline/headlineFacts.ts';
import { buildNodeDisplayData } from '../session/facts/stageFacts.ts';
import { lessonStepToSavedRun, simulateLessonSegment } from '../session/lessons/lessonRun.ts';
import { createPlaygroundPage } from '../session/page/playgroundPage.ts';
import { FakeBrowser } from '../session/page/fakeBrowser.testkit.ts';
import type { PageController } from '../session/contract/page.ts';
import { findCommitBlocker } from '../session/facts/entryCopies.ts';
import { findDoomedEntryBlocks } from '../session/facts/logFacts.ts';
import { summarizeKeyValueAgreement, buildKeyValueTable } from '../session/facts/dictTable.ts';
import { latestViolation } from '../session/facts/brokenInvariants.ts';
import { appWords } from '../i18n/en/appWords.ts';
import { keyValuePanelWords } from '../i18n/en/sidePanelWords.ts';
import { buildClusterStatusHeadline } from '../i18n/en/headline.ts';
import { logMatrixWords } from '../i18n/en/logWords.ts';
import { stageNodeWords } from '../i18n/en/stageWords.ts';
import { plainText } from '../i18n/text.ts';
import { ANSWER_SPOILER_PATTERN } from './conclusions.ts';
import { sampleForTestTier } from './sweep.ts';

/** All text that the page derives from the current frame, excluding the lesson's own. */
function saidOn({ first, store }: PageController): string[] {
  const state = first.store.getState();
  const { frame, setup } = state;
  const { title, detail } = buildClusterStatusHeadline(clusterHeadlineFacts(frame, setup.cluster.options), latestViolation(frame), true);
  const views = frame.nodes.map((node) => buildNodeDisplayData(frame, node, null));
  return [
    ...title.map(({ text }) => plainText(text)),
    plainText(detail),
    appWords.documentTitle(documentTitleFacts({ ...store.getState(), frame })),
    ...views.flatMap((view) => [stageNodeWords.spoken(view), stageNodeWords.doing(view.doing, frame.time)]),
    logMatrixWords.committed(nodesAtHighestCommit(frame)),
    ...(['leader', 'disks'] as const).map((view) => logMatrixWords.need(findCommitBlocker(frame, view))),
    ...findDoomedEntryBlocks(frame).map((run) => logMatrixWords.doom(run)),
    plainText(keyValuePanelWords.summary(summarizeKeyValueAgreement(buildKeyValueTable(frame.nodes, null, frame.hidesConclusions)))),
    ...state.frame.requests.map((request) => JSON.stringify(predictClientReply(request, state))),
  ];
}

const questions = [...courseLessons, ...challengeLessons].flatMap((lesson) =>
  lesson.steps.flatMap((step, at) => (step.kind === 'predict' ? [[`${lesson.name}: ${step.question}`, lesson, step, at] as const] : [])),
);

let page: PageController;

beforeEach(() => {
  page = createPlaygroundPage(new FakeBrowser());
});

describe.each(sampleForTestTier(questions, 8))('%s', (_question, lesson, step, at) => {
  it('the page doesn’t give away the answer', async () => {
    await page.openSavedRun(
      lessonStepToSavedRun({ lesson, at, segment: simulateLessonSegment(step.run, step.at, step.at), shown: 'asks' }),
    );
    expect(saidOn(page).filter((said) => ANSWER_SPOILER_PATTERN.test(said))).toEqual([]);
    expect(page.first.store.getState().frame).toMatchObject({ hidesConclusions: true, invariants: [], bugs: [] });
  });
});

it('the same moment outside a lesson does give away the answer', async () => {
  const [lesson] = courseLessons;
  const step = lesson?.steps[4];
  if (lesson === undefined || step?.kind !== 'predict') throw new Error('lesson 1 ends with a question');
  await page.openSavedRun({
    ...lessonStepToSavedRun({ lesson, at: 4, segment: simulateLessonSegment(step.run, step.at, step.at), shown: 'plain' }),
    story: null,
  });
  expect(saidOn(page).filter((said) => ANSWER_SPOILER_PATTERN.test(said))).not.toEqual([]);
});
