// Builds the content of presentation mode from a lesson step or a chapter of a narrated run: the slide that the class sees, and
// the teacher's speaker notes.

import type { CourseLesson, LecturePlan } from '../../../scenarios/course.ts';
import type { TaskLessonStep, PredictionLessonStep, RevealAnswerLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { correctAnswerOf, feedbackForAnswer, correctOptionIndexes } from '../../../session/lessons/lessonAnswers.ts';
import { simulateLessonSegment } from '../../../session/lessons/lessonRun.ts';
import type { LessonWords, PresenterWords, CoreUiWords } from '../../../i18n/catalogue.ts';
import type { NarrationText } from '../../../i18n/en/narration.ts';
import { plainText } from '../../../i18n/text.ts';
import type { OpenLessonState } from '../../features/lesson/useLesson.ts';
import type { OpenStoryState } from '../../features/story/StoryParts.tsx';
import type { LessonQuestionPhase } from '../../state/lessons/lessonNavigation.ts';
import {
  pollOptionsOf,
  type PollOption,
  correctOptionIndex,
  type ShowOfHandsPoll,
  currentPoll,
} from '../../state/presenting/classPolls.ts';
import type { AnticipatedStudentAnswer, SpeakerNotesContent } from '../../state/presenting/notesChannel.ts';
import { answerLetter, isQuestionShown } from '../../state/presenting/presentation.ts';

export interface Slide {
  /** The text above the heading: a question's introduction, which is shown where it fits, or its correct answer. */
  readonly context?: string;
  /** The heading, in the largest type. Null if the slide has only text. */
  readonly title: string | null;
  readonly text: readonly string[];
  readonly extra: SlideExtra | null;
}

/** The content below the text of a slide in presentation mode, such as a question's possible answers or a task's goals. */
export type SlideExtra =
  /** Answers for a show of hands. `right` is the index of the correct one, or null until it is revealed. `isClosed` is true while the outcome plays. */
  | { readonly is: 'answers'; readonly answers: readonly string[]; readonly right: number | null; readonly isClosed?: boolean }
  /** The rules that decided the outcome. `right` is the index of the correct answer to the previous step's question. */
  | { readonly is: 'rules'; readonly step: RevealAnswerLessonStep; readonly right: number }
  | { readonly is: 'goals'; readonly step: TaskLessonStep };

export interface SlideUiTexts {
  readonly lesson: LessonWords;
  readonly presenter: PresenterWords;
}

/** How far the presentation has advanced within a lesson step. */
export interface LessonSlideProgress {
  readonly phase: LessonQuestionPhase;
  readonly card: boolean;
  /** Whether a step that only plays has reached its last event. */
  readonly hasPlayed: boolean;
  /** Whether the step is a task that has been solved. */
  readonly isSolved: boolean;
  /** The id of the question whose introduction is over, so that the question itself is shown. Null if there is none. */
  readonly asked: string | null;
  /** The name of the next lesson, or null if this is the last. */
  readonly ahead: string | null;
}

export function buildLessonSlide(
  { lesson, at, step }: OpenLessonState,
  { phase, card, hasPlayed, isSolved, asked, ahead }: LessonSlideProgress,
  words: SlideUiTexts,
): Slide {
  if (card) return { title: lesson.card.title, text: [lesson.card.rule, words.presenter.ahead(ahead)], extra: null };
  switch (step.kind) {
    case 'predict':
      if (phase === 'told') return outcomeSlide(step, words);
      return phase === 'plays' || isQuestionShown(lesson.id, at, step, asked)
        ? questionSlide(step, words, phase === 'plays')
        : { title: null, text: [step.words], extra: null };
    case 'reveal': {
      const question = lesson.steps[at - 1];
      if (question?.kind !== 'predict') return { title: step.title, text: [], extra: null };
      if (phase === 'plays') return questionSlide(question, words, true);
      const right = correctOptionIndex(question);
      const answer = formatChoice(pollOptionsOf(question)[right] ?? null, question, words);
      return {
        context: words.presenter.rightAnswer(answerLetter(right), answer),
        title: step.title,
        text: [correctAnswerFeedback(question)],
        extra: { is: 'rules', step, right },
      };
    }
    case 'do':
      return { title: step.title, text: [isSolved && step.after !== null ? step.after : step.words], extra: { is: 'goals', step } };
    case 'show':
      return { title: null, text: step.after === null || !hasPlayed ? [step.words] : [step.words, step.after], extra: null };
    case 'play':
      return { title: null, text: [step.words], extra: null };
  }
}

function questionSlide(step: PredictionLessonStep, words: SlideUiTexts, isClosed = false): Slide {
  return {
    ...(step.words !== '' && { context: step.words }),
    title: step.question,
    text: [],
    extra: {
      is: 'answers',
      answers: pollOptionsOf(step).map((choice) => formatChoice(choice, step, words)),
      right: null,
      ...(isClosed && { isClosed }),
    },
  };
}

function outcomeSlide(step: PredictionLessonStep, words: SlideUiTexts): Slide {
  const { title, extra } = questionSlide(step, words);
  const text = [correctAnswerFeedback(step), ...(step.after === null ? [] : [step.after])];
  return { title, text, extra: extra?.is === 'answers' ? { ...extra, right: correctOptionIndex(step) } : extra };
}

function formatChoice(choice: PollOption, { asks }: PredictionLessonStep, { lesson, presenter }: SlideUiTexts): string {
  if (choice === null) return presenter.somethingElse;
  if (choice.by === 'choice') return (asks.by === 'choice' ? asks.options[choice.option]?.text : null) ?? '';
  if (choice.by === 'node') return choice.node ?? lesson.nobody;
  if (choice.by === 'drawing') return lesson.log(choice.numbers);
  return presenter.numbers(choice.numbers, asks.by === 'numbers' ? asks.numbers.map(({ label }) => label) : []);
}

/** Returns the feedback for the correct answer. */
function correctAnswerFeedback(step: PredictionLessonStep): string {
  const right = correctAnswerOf(step);
  return feedbackForAnswer(step, right, right);
}

export function buildStorySlide({ story, place, open, ended }: OpenStoryState, { story: words, breach }: CoreUiWords): Slide {
  const slide = (title: string | null, ...text: readonly string[]): Slide => ({ title, text, extra: null });
  if (place.is === 'off' || place.is === 'changed') return slide(words[place.is].title, words[place.is].text);
  if (ended && story.ending !== null) return slide(words.saw, story.ending.saw ?? '');
  if (open?.kind === 'chapter') return slide(open.chapter.name, ...open.chapter.text);
  if (open !== null) return slide(open.violation.property, plainText(breach(open.violation)));
  return slide(story.name ?? words.untitled, story.description ?? '');
}

/** The slide of a run without a story replaces the line above the stage, so it ends with the state of the cluster. */
export function buildFreeRunSlide({ title, paragraphs, status }: NarrationText): Slide {
  const join = (sentences: NarrationText['title']): string => sentences.map(({ text }) => plainText(text)).join(' ');
  const state = status === null ? [] : [`${join(status.title)} ${plainText(status.detail)}`.trim()];
  return { title: join(title), text: [...paragraphs.map(plainText), ...state], extra: null };
}

// The functions below build the speaker notes: what to say, which answers to expect, the vote counts and the schedule.

/** The fields of the speaker notes that depend on the current lesson step, or on the current chapter of a narrated run. */
export type StepSpeakerNotes = Pick<
  SpeakerNotesContent,
  'name' | 'say' | 'answers' | 'advice' | 'votes' | 'moments' | 'at' | 'next' | 'isLast' | 'plan'
>;

interface PresentationProgress extends LessonSlideProgress {
  readonly votes: readonly ShowOfHandsPoll[];
  readonly began: number;
  readonly plan: LecturePlan | null;
}

export function buildLessonSpeakerNotes(
  { lesson, at, step }: OpenLessonState,
  progress: PresentationProgress,
  words: SlideUiTexts,
): StepSpeakerNotes {
  const { phase, card, ahead } = progress;
  const { teacher } = words.presenter;
  const moments = [...lesson.steps.map((each) => stepTitle(each, words)), lesson.card.title];
  const common = {
    name: `${words.lesson.number.lesson(lesson.number)}, ${lesson.name}`,
    moments,
    at: card ? lesson.steps.length : at,
    next: card ? ahead : (moments[at + 1] ?? null),
    isLast: card && ahead === null,
    plan: describeSchedule(lesson, progress, words),
    votes: progress.votes.map(({ hands }) => teacher.vote(hands)).reverse(),
    answers: [],
    advice: null,
  };
  if (card) return { ...common, say: [lesson.card.start, lesson.card.end, lesson.card.rule] };
  if (step.kind === 'predict')
    return {
      ...common,
      say: [step.words, step.question],
      answers: expectedAnswers(step, words),
      advice: phase === 'asks' ? advise(step, progress, words) : null,
    };
  if (step.kind === 'reveal') {
    const right = correctOptionIndexes(step.saw, simulateLessonSegment(step.run, step.at, step.until));
    // These answers get no letters, because the class still sees those of the previous question.
    const answers = step.saw.map(({ text, because }, i) => ({ mark: '', text, heard: because, right: right.includes(i) }));
    return { ...common, say: [step.words, ...(answers.length === 0 ? [] : [words.lesson.whatSeen])], answers };
  }
  if (step.kind === 'do') return { ...common, say: [step.words, step.hint, step.show.text], advice: teacher.advice.solve };
  return { ...common, say: [step.words] };
}

function stepTitle(step: CourseLesson['steps'][number], { lesson }: SlideUiTexts): string {
  if (step.kind === 'predict') return step.question;
  return 'title' in step ? step.title : lesson.kind[step.kind];
}

/** Returns the answers that students are likely to give, each with its feedback. */
function expectedAnswers(step: PredictionLessonStep, words: SlideUiTexts): readonly AnticipatedStudentAnswer[] {
  const right = correctAnswerOf(step);
  const place = correctOptionIndex(step);
  // No anticipated mistake is an empty list, so this answer gets the default feedback.
  const other = { by: 'numbers', numbers: [] } as const;
  return pollOptionsOf(step).map((choice, i) => ({
    mark: answerLetter(i),
    text: formatChoice(choice, step, words),
    heard: feedbackForAnswer(step, choice ?? other, right),
    right: i === place,
  }));
}

/**
 * Between these shares of correct answers, the notes advise peer discussion. Below them they advise explaining, and above them
 * moving on.
 */
const DISCUSS = { from: 0.3, to: 0.7 } as const;

function advise(step: PredictionLessonStep, { votes, began }: PresentationProgress, { presenter }: SlideUiTexts): string {
  const { advice } = presenter.teacher;
  const hands = currentPoll(votes, began)?.hands ?? [];
  const all = hands.reduce((sum, each) => sum + each, 0);
  if (all === 0) return advice.vote;
  const share = (hands[correctOptionIndex(step)] ?? 0) / all;
  if (share < DISCUSS.from) return advice.explain;
  return share <= DISCUSS.to ? advice.discuss : advice.goOn;
}

const MINUTE = 60_000;

/** Says which lesson of the lecture this is and when it should end. Null if the lesson isn't part of a lecture plan. */
function describeSchedule(lesson: CourseLesson, { plan, began }: PresentationProgress, { presenter }: SlideUiTexts): string | null {
  const at = plan?.parts.findIndex((part) => part.lesson === lesson.id) ?? -1;
  if (plan === null || at === -1) return null;
  const minutes = plan.parts.slice(0, at + 1).reduce((sum, part) => sum + part.minutes, plan.introMinutes);
  const until = new Date(began + minutes * MINUTE).toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' });
  return presenter.teacher.plan(at + 1, plan.parts.length, until);
}

export function buildStorySpeakerNotes(
  { story, rows, open, next, place, ended }: OpenStoryState,
  { story: words }: CoreUiWords,
): StepSpeakerNotes {
  const moments = rows.map((row) => (row.kind === 'chapter' ? row.chapter.name : row.violation.property));
  const chapter = open?.kind === 'chapter' ? open.chapter : null;
  return {
    name: story.name ?? words.untitled,
    say: chapter === null ? [story.description ?? ''] : [...chapter.text, ...chapter.look.map(({ text }) => `${words.lookAt}: ${text}`)],
    answers: [],
    advice: null,
    votes: [],
    moments,
    at: open === null || place.is !== 'in' ? -1 : rows.indexOf(open),
    next: next === null ? null : (moments[rows.indexOf(next)] ?? null),
    isLast: ended,
    plan: null,
  };
}

/** The speaker notes of a coding exercise, which replace those of its run. */
export type ExerciseNotes = Pick<StepSpeakerNotes, 'say' | 'moments' | 'at' | 'next'> & Pick<Slide, 'title'>;
