/**
 * Defines the labels of the side panel that narrates a scenario beside the cluster diagram: its chapters, its navigation buttons,
 * and its ending.
 */
import type { StoryOutlineRow } from '../../session/facts/story/storyFacts.ts';

export const storyWords = {
  /** The prefix of the story's source line, as in `Story · Figure 8, §5.4.2`. */
  origin: 'Story',
  zoo: (number: number, of: number) => `Bug zoo · ${number} of ${of}`,
  untitled: 'A run without a name',
  asks: 'The paper’s rule',
  chapters: 'Chapters',
  progress: (at: number, of: number) => `${at} of ${of}`,
  fold: 'Fold the story',
  unfold: 'Unfold the story',
  letter: (letter: string) => `(${letter})`,
  chapter: (letter: string, name: string) => `(${letter}) ${name}`,
  event: (event: number) => `event ${event}`,
  lookAt: 'Look at',
  saw: 'What you saw',
  tryThis: 'Try this',
  next: (row: StoryOutlineRow) => `Next: ${row.kind === 'chapter' ? row.chapter.name : `event ${row.at.event}`}`,
  goOn: 'Next: how it ends',
  ending: 'Next: what you saw',
  skip: 'Skip ahead',
  start: 'Start',
  on: 'Next',
  readOn: 'Read on',
  broken: (property: string) => `${property} is violated.`,
  why: 'Why?',
  back: 'Back',
  again: 'Again',
  off: {
    title: 'You’ve left the story',
    text: 'You changed something, so this run now differs from the story. You can return to the story at any time.',
    back: (letter: string | null) => (letter === null ? 'Return to the story' : `Return to (${letter})`),
  },
  changed: {
    title: 'This run was changed',
    text: 'The same actions now lead to different events, so the chapters no longer fit.',
    back: 'Open the story again',
  },
  /** The label of the button that opens the story on a phone. */
  open: 'Read the story',
  notFound: (name: string) => `This version of the page has no run named ${name}.`,
};
