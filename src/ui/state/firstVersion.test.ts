/** Checks that everything the first release saved in the browser's storage can still be read in full. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isBookmark } from './storyWalk.ts';
import { isProgress } from './lessons/walk.ts';
import { areVotes } from './presenting/hands.ts';
import { readChoices } from './roomStore.ts';
import { readRules } from './rulesSeen.ts';
import { type Entries, entriesIn } from './shared.ts';

const { local } = JSON.parse(readFileSync(new URL('../../session/page/storage/testFirstStore.json', import.meta.url), 'utf8')) as {
  readonly local: Readonly<Record<string, string>>;
};
const kept = (name: string): unknown => JSON.parse(local[`raft-playground.${name}`] ?? 'null');

const readers: Readonly<Record<string, (all: unknown) => unknown>> = {
  lessons: (all) => entriesIn(all, isProgress),
  hands: (all) => entriesIn(all, areVotes),
  stories: (all): Entries<unknown> => entriesIn(all, isBookmark),
  rules: (all) => [...readRules(all)],
  room: readChoices,
};

it.each(Object.entries(readers))('%s', (name, read) => {
  expect(kept(name)).not.toBeNull();
  // With what later versions remember besides.
  expect(read(kept(name))).toMatchObject(kept(name) as object);
});
