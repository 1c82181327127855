/**
 * Defines the labels of the side panel that narrates a scenario beside the cluster diagram: its chapters, its navigation buttons,
 * and its ending.
 */

export const storyWords = {
  /** The prefix of the story's source line, as in `Story · Figure 8, §5.4.2`. */
  origin: 'Story',
  doLab: 'Do the lab yourself',
  zoo: (number: number, of: number) => `Known bug ${number} of ${of}`,
  untitled: 'A run without a name',
  asks: 'The correct rule',
  chapters: 'Chapters',
  letter: (letter: string) => `(${letter})`,
  chapter: (letter: string, name: string) => `(${letter}) ${name}`,
  violation: (property: string, event: number) => `${property}, event ${event}`,
  lookAt: 'Look at',
  saw: 'What you saw',
  tryThis: 'Try this',
  stillPlaying: 'Still playing',
  pausedEarly: 'Paused partway',
  textIsAhead: 'By the end of this chapter:',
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
    text: 'You changed something, so this run now differs from the story.',
    back: 'Return to the story',
  },
  manualRun: 'Nothing happens on its own in this run. Select a node to trigger its timer, or a message to deliver it.',
  changed: {
    title: 'This run was changed',
    text: 'The same actions now lead to different events, so the chapters no longer fit.',
    notViolated: (property: string) => `The story violates ${property}. So far, this run doesn’t.`,
    back: 'Open the story again',
  },
  notFound: (name: string) => `This version of the page has no run named ${name}.`,
};
