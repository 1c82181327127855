/** What the palette can open: runs and lessons. It's large, so it comes after the palette. */
import { challenges } from '../../scenarios/challenges.ts';
import { course } from '../../scenarios/course.ts';
import { findTheBug } from '../../scenarios/findTheBug.ts';
import type { LibraryWords } from '../../words/catalogue.ts';
import { stepsOf } from '../features/library/librarySteps.ts';
import { openLesson } from '../state/lessons/walk.ts';
import { openOffered } from '../state/offered.ts';
import type { FindTools, Offer } from './offers.ts';

export function openables({ page, asked: { find } }: Pick<FindTools, 'page' | 'asked'>, words: LibraryWords): Offer[] {
  return [
    ...stepsOf(words)
      .flatMap(({ items }) => items)
      .map(({ key, title, texts, offered }) => ({
        id: key,
        label: find.open(title),
        also: texts.slice(1),
        run: () => void openOffered(page, words, offered),
      })),
    ...[...course, ...challenges, ...findTheBug].map(({ id, name, question }) => ({
      id: `lesson/${id}`,
      label: find.lesson(name),
      also: [id, question],
      run: () => void openLesson(page, id),
    })),
  ];
}
