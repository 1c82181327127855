/** Checks that everything the first release saved in the browser's storage can still be read in full. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isBookmark } from './storyNavigation.ts';
import { isLessonProgress } from './lessons/lessonNavigation.ts';
import { isPollList } from './presenting/classPolls.ts';
import { parseLayoutPreferences } from './layoutStore.ts';
import { parseSeenRaftRules } from './rulesSeen.ts';
import { type ReadonlyStringMap, filterValidMapEntries } from './persistentStore.ts';

const { local } = JSON.parse(readFileSync(new URL('../../session/page/storage/testFirstStore.json', import.meta.url), 'utf8')) as {
  readonly local: Readonly<Record<string, string>>;
};
const kept = (name: string): unknown => JSON.parse(local[`raft-playground.${name}`] ?? 'null');

const readers: Readonly<Record<string, (all: unknown) => unknown>> = {
  lessons: (all) => filterValidMapEntries(all, isLessonProgress),
  hands: (all) => filterValidMapEntries(all, isPollList),
  stories: (all): ReadonlyStringMap<unknown> => filterValidMapEntries(all, isBookmark),
  rules: (all) => [...parseSeenRaftRules(all)],
  room: parseLayoutPreferences,
};

it.each(Object.entries(readers))('reads “%s” as the first release stored it', (name, read) => {
  expect(kept(name)).not.toBeNull();
  // Later versions may add fields.
  expect(read(kept(name))).toMatchObject(kept(name) as object);
});
