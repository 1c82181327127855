import { describe, expect, it } from 'vitest';
import { courseLessons } from '../../scenarios/course.ts';
import { glossaryWords } from '../../i18n/en/glossary.ts';
import { splitByGlossaryWords } from './GlossaryText.tsx';

const { terms } = glossaryWords;
const found = (text: string) =>
  splitByGlossaryWords(text, terms).flatMap(({ text: word, entry }) => (entry === null ? [] : [`${word}: ${entry}`]));

describe('the glossary’s words in a text', () => {
  it('are found once, whole, and the longest first', () => {
    expect(found('Terms go up. The old leader has a term of its own.')).toEqual(['Terms: term', 'old leader: oldLeader']);
    expect(found('A pre-vote isn’t a vote; determined loggers vote.')).toEqual(['pre-vote: preVote', 'vote: vote']);
    expect(found('S1 and S2 have x=1.')).toEqual([]);
  });

  it('leave the text as it was', () => {
    for (const { steps } of courseLessons) {
      for (const { words } of steps)
        expect(
          splitByGlossaryWords(words, terms)
            .map(({ text }) => text)
            .join(''),
        ).toBe(words);
    }
  });

  it('have no duplicate word forms', () => {
    const forms = Object.values(terms).flatMap(({ forms: all = [] }) => all);
    expect(new Set(forms).size).toBe(forms.length);
  });
});
