/** Mistakes of real implementations: what is said of each, and of a run that has them. */
import { agree } from './nouns.ts';

export const zoo = {
  node: (does: string) => `A node ${does}`,
  seenIn: (implementations: string) => `Seen in ${implementations}`,
  label: 'Bugs of this run',
  /** Before their names, where there is room for them. */
  on: (count: number) => `${agree(count, 'bug', 'bugs')} on`,
  without: (count: number) => `Same run without ${agree(count, 'the bug', 'the bugs')}`,
  sideBySide: 'Side by side',
  rule: (sentence: string) => `The rule: ${sentence}`,
  /** Some break no invariant. */
  breaksSentence: (property: string) =>
    property === 'Liveness'
      ? 'Breaks liveness: no property is violated, but no node leads, although a majority could elect one.'
      : `Breaks ${property}.`,
  titleWithout: (title: string) => `${title}, by the paper’s rule`,
  isWithout: (names: readonly string[]) =>
    `The same run without ${names.join(', ')}: the same seed and the same commands, by the paper’s rules.`,
  putBack: (count: number) => agree(count, 'Put the bug back', 'Put the bugs back'),
};
