/**
 * Plays a lesson to its end using only ARIA roles and names, by keyboard, mouse or touch. Checks that the page's feedback on each
 * answer matches the answer computed by simulating the run.
 */
import { expect, type Locator, type Page } from 'playwright/test';
import { challengeLessons, courseLessons, type CourseLesson, findTheBugLessons } from '../../src/scenarios/course.ts';
import type { TaskLessonStep, PredictionLessonStep, RevealAnswerLessonStep } from '../../src/scenarios/lesson/lessonDocument.ts';
import {
  correctAnswerOf,
  feedbackForAnswer,
  type LessonAnswer,
  correctOptionIndexes,
  isSameAnswer,
} from '../../src/session/lessons/lessonAnswers.ts';
import { simulateLessonSegment } from '../../src/session/lessons/lessonRun.ts';
import { ANSWER_SPOILER_PATTERN } from '../../src/testing/conclusions.ts';
import type { Visitor } from './visitor.ts';

/** How a test operates controls: by keyboard, mouse or touch. */
export interface InputMethod {
  press(button: Locator): Promise<void>;
  choose(radio: Locator): Promise<void>;
}

export const keyboardInput: InputMethod = {
  press: (button) => button.press('Enter'),
  choose: (radio) => radio.press('Space'),
};

export const mouseInput: InputMethod = {
  press: (button) => button.click(),
  choose: (radio) => radio.locator('..').click(),
};

export const touchInput: InputMethod = {
  press: (button) => button.tap(),
  // The radio input itself is hidden, so tap its label.
  choose: (radio) => radio.locator('..').tap(),
};

const questions = [...courseLessons, ...challengeLessons, ...findTheBugLessons].flatMap(({ steps }) =>
  steps.filter((step) => step.kind === 'predict'),
);

/**
 * Decides whether the test answers this question correctly. Within each kind of question it alternates, so both kinds of feedback
 * are covered.
 */
function shouldAnswerCorrectly(step: PredictionLessonStep): boolean {
  return questions.filter(({ asks }) => asks.by === step.asks.by).indexOf(step) % 2 === 0;
}

/** Opens a lesson, a challenge or a find-the-bug exercise from Learn. */
export async function openLesson(visitor: Visitor, { number, name, question }: CourseLesson): Promise<void> {
  const { page, input } = visitor;
  await visitor.open('Learn');
  await input.press(visitor.button(`${number} ${name}`).or(page.getByRole('button', { name: `${number} ${name} ${question}` })));
}

/** Plays the open lesson from its first step to its closing card. */
export async function playLesson(visitor: Visitor, lesson: CourseLesson): Promise<void> {
  const { page, playground, input } = visitor;
  const panel = page.getByRole('region', { name: 'Lesson' });
  for (const [at, step] of lesson.steps.entries()) {
    await expect(panel).toContainText(lesson.name);
    await expect(panel).toContainText(`Step ${at + 1} of ${lesson.steps.length}`);
    await playground.idle();
    if (step.kind === 'predict') {
      // Poll, because the screen reader text only catches up with the screen after a second without changes.
      await expect.poll(() => visibleConclusions(page, lesson.name), step.question).toEqual([]);
      await answerPrediction(panel, step, shouldAnswerCorrectly(step), input);
    } else if (step.kind === 'reveal') await playRevealStep(panel, step, input);
    else if (step.kind === 'do') await playTaskStep(panel, step, input);
    // Answering a prediction moves on to its reveal step without a press of Next.
    if (step.kind !== 'predict' || lesson.steps[at + 1]?.kind !== 'reveal')
      await press(panel, at + 1 === lesson.steps.length ? 'Finish' : 'Next', input);
  }
  await expect(panel.getByRole('heading', { level: 2 })).toHaveText(lesson.card.title);
  visitor.expectNoErrors();
}

/**
 * Returns the texts, accessible names and tooltips outside the lesson panel that state a conclusion, and so might give away or
 * contradict the answer.
 */
async function visibleConclusions(page: Page, title: string): Promise<string[]> {
  const texts = await page.evaluate(() => {
    const found: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node instanceof Element ? node : node.parentElement;
      if (element?.closest('[aria-label=Lesson], script, style, noscript') !== null) continue;
      if (node instanceof Element) found.push(...['aria-label', 'aria-valuetext', 'title'].map((name) => node.getAttribute(name) ?? ''));
      else found.push(node.textContent ?? '');
    }
    return found;
  });
  return texts.filter((text) => text !== title && ANSWER_SPOILER_PATTERN.test(text));
}

/** Presses the primary button for as long as it says *Read on*, which scrolls the panel's text to its end. */
export async function scrollToEndOfText(panel: Locator, input: InputMethod): Promise<void> {
  const primaryButton = panel.locator('[data-primary]');
  const isUnread = () =>
    primaryButton.evaluate(async (button) => {
      // The page measures scrolling and growth with the browser's next frame, which is also when a new observer is first called.
      await new Promise((drawn) => new ResizeObserver((_, observer) => drawn(observer.disconnect())).observe(document.body));
      return button.textContent === 'Read on';
    });
  const text = panel.locator('[tabindex="0"]:has(+ * [data-primary])');
  while (await isUnread()) {
    // Scrolling is animated, and the button changes its meaning on the way. So wait until the text has come to rest.
    const target = await text.evaluate(({ scrollTop, clientHeight }) => scrollTop + clientHeight * 0.8);
    await input.press(primaryButton);
    await expect
      .poll(() => text.evaluate((body, top) => Math.min(top, body.scrollHeight - body.clientHeight) - body.scrollTop, target), {
        intervals: [100],
      })
      .toBeLessThan(2);
  }
}

async function press(panel: Locator, name: string, input: InputMethod): Promise<void> {
  if (name === 'Next' || name === 'Finish') await scrollToEndOfText(panel, input);
  const button = panel.getByRole('button', { name, exact: true });
  await expect(button).not.toHaveAttribute('aria-disabled', 'true');
  await input.press(button);
}

/** Answers a prediction question, correctly or not, and checks the feedback. */
export async function answerPrediction(panel: Locator, step: PredictionLessonStep, correctly: boolean, input: InputMethod): Promise<void> {
  const right = correctAnswerOf(step);
  const answer = correctly ? right : plausibleWrongAnswer(step, right);
  expect(isSameAnswer(answer, right)).toBe(correctly);
  await enterAnswer(panel, step, answer, input);
  await press(panel, 'Find out', input);
  await expect(panel).toContainText(correctly ? /\S is right\./ : 'The answer is ');
  await expect(panel).toContainText(feedbackForAnswer(step, answer, right));
}

/** Returns a plausible wrong answer: a mistake that the lesson anticipates, or else any answer other than the right one. */
function plausibleWrongAnswer({ asks, run }: PredictionLessonStep, right: LessonAnswer): LessonAnswer {
  switch (right.by) {
    case 'choice':
      return { by: 'choice', option: right.option === 0 ? 1 : 0 };
    case 'node':
      return { by: 'node', node: run.setup.cluster.nodes.find(({ id }) => id !== right.node)?.id ?? null };
    case 'numbers':
    case 'drawing': {
      const slips = 'slips' in asks ? asks.slips.flatMap((slip) => ('said' in slip ? [slip.said] : [])) : [];
      const said = slips.find((each) => !isSameAnswer({ by: right.by, numbers: each }, right));
      return { by: right.by, numbers: said ?? (right.by === 'drawing' ? [...right.numbers, 1] : right.numbers.map((each) => each + 1)) };
    }
  }
}

async function enterAnswer(panel: Locator, { asks }: PredictionLessonStep, answer: LessonAnswer, input: InputMethod): Promise<void> {
  if (answer.by === 'choice') {
    const text = asks.by === 'choice' ? (asks.options[answer.option]?.text ?? '') : '';
    await input.choose(panel.getByRole('radio', { name: `${'ABCDE'.charAt(answer.option)} ${text}`, exact: true }));
  } else if (answer.by === 'node') await input.choose(panel.getByRole('radio', { name: answer.node ?? 'no node', exact: true }));
  else if (answer.by === 'numbers') {
    for (const [i, number] of answer.numbers.entries()) await panel.getByRole('textbox').nth(i).fill(String(number));
  } else {
    // To answer with an empty log, draw an entry and remove it: an untouched drawing doesn't count as an answer.
    for (const term of answer.numbers.length === 0 ? [1] : answer.numbers) await press(panel, `Term ${term}`, input);
    if (answer.numbers.length === 0) await press(panel, 'Remove the last entry', input);
  }
}

/** Plays a reveal step. If it asks what was seen, chooses every wrong option first, checking its feedback, and then the right one. */
async function playRevealStep(panel: Locator, step: RevealAnswerLessonStep, input: InputMethod): Promise<void> {
  const moments = panel.getByRole('button', { name: /^Moment \d$/ });
  await expect(moments).toHaveCount(step.rules.length);
  if (step.rules.length > 0) await expect(moments.first(), 'a filled circle').not.toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  if (step.saw.length === 0) return;
  await press(panel, 'Next', input);
  const [right = 0] = correctOptionIndexes(step.saw, simulateLessonSegment(step.run, step.at, step.until));
  for (const [i, { text, because }] of step.saw.entries()) {
    if (i === right) continue;
    await input.press(panel.getByRole('button', { name: text, exact: true }));
    await expect(panel.getByText(because).first()).toBeInViewport({ ratio: 0.9 });
    await expect(panel).toContainText('Look again.');
  }
  const seen = step.saw[right];
  if (seen === undefined) return;
  await input.press(panel.getByRole('button', { name: seen.text, exact: true }));
  await expect(panel).toContainText(`Right. ${seen.because}`);
}

/** Completes a task step by taking each level of help in turn: Hint, Show me where and Show solution. */
async function playTaskStep(panel: Locator, step: TaskLessonStep, input: InputMethod): Promise<void> {
  await expect(panel.getByRole('list', { name: 'Goals' }).getByRole('checkbox')).toHaveCount(step.goals.length);
  await press(panel, 'Hint', input);
  await expect(panel).toContainText(step.hint);
  await press(panel, 'Show me where', input);
  await expect(panel).toContainText(step.show.text);
  await press(panel, 'Show solution', input);
  await expect(panel).toContainText('Done. This is one way to do it.', { timeout: 120_000 });
}
