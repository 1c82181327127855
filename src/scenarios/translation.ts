/**
 * Translates the texts of lessons and stories into another language. Each text is looked up by its English original; the runs
 * themselves don't change.
 */
import type { ScenarioDocument } from '../trace/scenario.ts';
import type { Lesson, LessonQuestion, LessonStep, Option } from './lesson/lessonDocument.ts';

/** Looks up the translation of an English text. Returns undefined if there is none, in which case the text stays in English. */
export type Translation = (english: string) => string | undefined;

/** Returns a copy of `part` with the strings, or lists of strings, under `keys` translated. */
function withTexts<T extends object>(part: T, translation: Translation, ...keys: (keyof T)[]): T {
  const translated = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(translated);
    return typeof value === 'string' && value !== '' ? (translation(value) ?? value) : value;
  };
  return { ...part, ...Object.fromEntries(keys.map((key) => [key, translated(part[key])])) };
}

/**
 * Returns a scenario document with its name, description, chapters and ending translated. Input and output are JSON text, so the
 * format's length limits apply in every language when the result is decoded.
 */
export function translatedStory(document: string, translation: Translation): string {
  const story = JSON.parse(document) as ScenarioDocument;
  const link = <T extends { readonly text: string }>(each: T): T => withTexts(each, translation, 'text');
  return JSON.stringify({
    ...withTexts(story, translation, 'name', 'description'),
    chapters: story.chapters?.map((chapter) => ({ ...withTexts(chapter, translation, 'name', 'text'), look: chapter.look?.map(link) })),
    ending: story.ending && { ...withTexts(story.ending, translation, 'saw'), try: story.ending.try?.map(link) },
  });
}

/** Returns a copy of a lesson with all its texts translated. */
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
