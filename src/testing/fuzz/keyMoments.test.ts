// Checks that a counterexample's headline is true, and that the step marked as the mistake is the one that the bug changed.

import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { fuzzWords } from '../../i18n/en/fuzzWords.ts';
import { plainText } from '../../i18n/text.ts';
import { onlyInFullTier, sampleForTestTier } from '../sweep.ts';

function explain(bug: string, polish = 0, seed = 1) {
  const found = assertDefined(runToCompletion(runFuzzer({ bugs: [bug] }, seed, { polish })).counterexample, 'a counterexample');
  const mistakes = found.moments.filter(({ part }) => part === 'mistake').map((moment) => fuzzWords.moment(found, moment));
  const texts = [fuzzWords.title(found), ...mistakes.flatMap(({ title, detail }) => [title, detail])];
  return texts.map((text) => plainText(text).replaceAll('\u00a0', ' ')).join(' | ');
}

const cases: readonly [bug: string, text: RegExp][] = [
  ['half-is-enough', /^S\d began an election without a majority of pre-votes/],
  ['no-deduplication', /^S\d applied a command twice/],
  ['forgets-its-vote', /(S\d) saves term 1 with no vote\. By the correct rules, it should save term 1 with a vote for \1/],
  ['writes-term-and-vote-apart', /^(S\d) saved a second vote.*\| \1 saves/],
  ['returns-with-empty-disk', /starts again.*currentTerm is now 0/],
  ['reads-before-no-op', /\| S\d takes a .*read.* The rule: A leader answers reads only when it has committed an entry from its own term/],
  ['keeps-conflicts', /\| S\d appends/],
  ['keeps-timer-on-grant', /\| S\d votes for/],
  ['leaving-leader-counts-itself', /\| S\d commits.*commitIndex is now/],
];

it.each(sampleForTestTier(cases, ([bug]) => bug === 'half-is-enough'))('explains %s', (bug, text) => {
  expect(explain(bug)).toMatch(text);
});

onlyInFullTier(it)('names the read as the mistake, and not the missing lease in the same event', () => {
  expect(explain('reads-before-no-op', 0, 2)).toMatch(/\| S\d takes a lease read/);
});

onlyInFullTier(it)('marks no step in which the bug had no effect', () => {
  expect(explain('truncates-always', 100_000)).toMatch(/\| S\d deletes/);
  expect(explain('commits-log-at-restart', 100_000)).not.toMatch(/timer/);
});
