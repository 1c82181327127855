// Builds the library's contents from the built-in scenarios, known bugs and comparisons.

import { bugZoo } from '../../../bugs/zoo.ts';
import { comparisonPresets } from '../../../scenarios/comparisons.ts';
import { scenarioLibraryTopics } from '../../../scenarios/library.ts';
import { knownBugScenarios } from '../../../scenarios/scenarioZoo.ts';
import { translateStory } from '../../../scenarios/translation.ts';
import type { ScenarioDocument, StoryLevel } from '../../../trace/scenario.ts';
import type { ScenarioLibraryWords } from '../../../i18n/catalogue.ts';
import { translateToPageLanguage } from '../../state/language.tsx';
import { builtInRunKey, type BuiltInRunId } from '../../state/builtInRuns.ts';

/** One built-in run as the library lists it. */
export interface LibraryItem {
  readonly key: string;
  readonly offered: BuiltInRunId;
  /** The bug's number among the known bugs, or null if the item isn't a bug. */
  readonly number: number | null;
  readonly name: string;
  readonly description: string;
  /** The first sentence of the description, which says what the run shows. It fits on a card in full. */
  readonly summary: string;
  readonly cites: readonly string[];
  readonly level: StoryLevel;
  /** The properties that the run violates. */
  readonly breaks: readonly string[];
  /** The real implementations that had the bug. */
  readonly seenIn: string | null;
  /** The texts to search, most relevant first. */
  readonly texts: readonly string[];
}

/** A titled group of runs in the library of built-in runs. */
export interface LibrarySection {
  readonly id: string;
  readonly title: string;
  /** The section's position in the course, from 1. Null if it isn't part of the course. */
  readonly number: number | null;
  readonly detail: string | null;
  readonly items: readonly LibraryItem[];
}

type ItemSource = Pick<LibraryItem, 'offered'> &
  Partial<Pick<LibraryItem, 'number' | 'breaks' | 'seenIn'>> & { readonly text: string; readonly also?: string };

function itemOf(
  words: ScenarioLibraryWords,
  { offered, text, number = null, breaks = [], seenIn = null, also = '' }: ItemSource,
): LibraryItem {
  const {
    name = '',
    description = '',
    cites = [],
    level = 1,
    chapters = [],
    ending,
  } = JSON.parse(translateStory(text, translateToPageLanguage)) as ScenarioDocument;
  const sections = cites.flatMap((section) => [section, ...words.sections(section).map(({ label }) => label)]);
  const chapterTexts = [...chapters.flatMap((chapter) => [chapter.name, ...[chapter.text].flat()]), ending?.saw ?? ''];
  const texts = [name, [...sections, ...breaks, builtInRunKey(offered), also].join(' '), description, chapterTexts.join(' ')];
  const [point = ''] = description.split(/(?<=[.?!]) /);
  return {
    key: builtInRunKey(offered),
    offered,
    number,
    name,
    description,
    summary: point,
    cites,
    level,
    breaks,
    seenIn,
    texts,
  };
}

const sectionsByWords = new WeakMap<ScenarioLibraryWords['library'], readonly LibrarySection[]>();

/** Returns the library's sections. They are built once for each language, because that parses every built-in run. */
export function librarySections(words: ScenarioLibraryWords): readonly LibrarySection[] {
  const sections = sectionsByWords.get(words.library) ?? buildSections(words);
  sectionsByWords.set(words.library, sections);
  return sections;
}

/**
 * Builds the sections of the library of example runs: the nine that follow the course, then the known bugs and the side-by-side
 * comparisons.
 */
function buildSections(words: ScenarioLibraryWords): LibrarySection[] {
  const { knownBugs, knownBugsDetail, comparisons, comparisonsDetail } = words.library;
  const course = scenarioLibraryTopics.map(({ title, scenarios }, i) => ({
    id: title,
    title: translateToPageLanguage(title),
    number: i + 1,
    detail: null,
    items: scenarios.map(({ id, text, breaks }) => itemOf(words, { offered: { scenario: id }, text, breaks })),
  }));
  const bugs = knownBugScenarios.map(({ id, text }) => {
    const bug = bugZoo.find(({ name }) => name === id);
    const also = `${bug === undefined ? '' : translateToPageLanguage(bug.does)} ${bug?.seenIn ?? ''}`;
    return itemOf(words, {
      offered: { bug: id },
      text,
      number: bug?.number ?? 0,
      breaks: bug === undefined ? [] : [bug.breaks],
      seenIn: bug?.seenIn ?? null,
      also,
    });
  });
  const pairs = comparisonPresets.map(({ id, text }) => itemOf(words, { offered: { comparison: id }, text }));
  return [
    ...course,
    { id: 'knownBugs', title: knownBugs, number: null, detail: knownBugsDetail, items: bugs },
    { id: 'comparisons', title: comparisons, number: null, detail: comparisonsDetail, items: pairs },
  ];
}

/** Counts the local midnights between two times, given in ms since 1970. This morning is 0 days ago, and late last night is 1. */
export function daysAgo(then: number, now: number): number {
  const day = (at: number): number => new Date(at).setHours(12, 0, 0, 0);
  return Math.max(0, Math.round((day(now) - day(then)) / 86_400_000));
}
