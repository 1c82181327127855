/** Lessons and stories in another language: the same runs, with each text looked up by its English. */
import type { ScenarioDocument } from '../trace/scenario.ts';
import type { Lesson, LessonQuestion, LessonStep, Option } from './lesson/lessonDocument.ts';

/** Gives undefined for a text that it doesn't have, which then stays English. */
export type Translation = (english: string) => string | undefined;

/** A copy with the texts under `keys` translated, where there are any. */
function withTexts<T extends object>(part: T, translation: Translation, ...keys: (keyof T)[]): T {
  const translated = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(translated);
    return typeof value === 'string' && value !== '' ? (translation(value) ?? value) : value;
  };
  return { ...part, ...Object.fromEntries(keys.map((key) => [key, translated(part[key])])) };
}

/** From a scenario document to a scenario document, so the format's limits on length hold in every language. */
export function translatedStory(document: string, translation: Translation): string {
  const story = JSON.parse(document) as ScenarioDocument;
  const link = <T extends { readonly text: string }>(each: T): T => withTexts(each, translation, 'text');
  return JSON.stringify({
    ...withTexts(story, translation, 'name', 'description'),
    chapters: story.chapters?.map((chapter) => ({ ...withTexts(chapter, translation, 'name', 'text'), look: chapter.look?.map(link) })),
    ending: story.ending && { ...withTexts(story.ending, translation, 'saw'), try: story.ending.try?.map(link) },
  });
}

export function translatedLesson<L extends Lesson>(lesson: L, translation: Translation): L {
  const { steps, card } = lesson;
  return {
    ...withTexts(lesson, translation, 'name', 'question'),
    steps: steps.map((step) => translatedStep(withTexts(step, translation, 'words'), translation)),
    card: {
      ...withTexts(card, translation, 'title', 'start', 'end', 'rule'),
      without: card.without.map((bug) => withTexts(bug, translation, 'text')),
      ask: card.ask && withTexts(card.ask, translation, 'text'),
    },
  };
}

function translatedStep(step: LessonStep, translation: Translation): LessonStep {
  switch (step.kind) {
    case 'show':
    case 'play':
      return step;
    case 'predict':
      return { ...withTexts(step, translation, 'question', 'after'), asks: translatedQuestion(step.asks, translation) };
    case 'reveal':
      return {
        ...withTexts(step, translation, 'title'),
        rules: step.rules.map((rule) => withTexts(rule, translation, 'names', 'so')),
        saw: translatedOptions(step.saw, translation),
      };
    case 'do':
      return {
        ...withTexts(step, translation, 'title', 'hint', 'after'),
        goals: step.goals.map((goal) => withTexts(goal, translation, 'text')),
        show: { ...withTexts(step.show, translation, 'text'), look: step.show.look && withTexts(step.show.look, translation, 'text') },
      };
  }
}

function translatedQuestion(asks: LessonQuestion, translation: Translation): LessonQuestion {
  if (asks.by === 'choice') return { ...asks, options: translatedOptions(asks.options, translation) };
  if (asks.by === 'node') return { ...asks, reasons: withTexts(asks.reasons, translation, ...Object.keys(asks.reasons)) };
  return {
    ...withTexts(asks, translation, 'right', 'otherwise'),
    slips: asks.slips.map((slip) => withTexts(slip, translation, 'because')),
    ...(asks.by === 'numbers' && { numbers: asks.numbers.map((number) => withTexts(number, translation, 'label')) }),
  };
}

function translatedOptions(options: readonly Option[], translation: Translation): Option[] {
  return options.map((option) => withTexts(option, translation, 'text', 'because'));
}
