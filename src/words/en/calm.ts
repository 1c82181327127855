/** The calm page: a few words beside the stage, and the names of what isn't on show yet. */
import { capital, inWords } from './nouns.ts';

export const calm = {
  /** The column of words, for a screen reader. */
  now: 'Now',
  everything: { label: 'Show everything', on: 'Everything is shown. Show less (Shift E)', off: 'Show everything (Shift E)' },
  find: 'Find anything',
  start: 'Start',
  again: 'Again',
  startTitle: 'Start (Space)',
  first: {
    sentence: (computers: number) =>
      computers === 1 ? 'One computer is about to elect itself.' : `${capital(inWords(computers))} computers are about to choose a leader.`,
    then: 'After that it’s your turn: store something, then try to make them lose it.',
  },
  logs: {
    open: 'Logs',
    title: 'Logs',
    detail: 'what each node has on disk',
    openTitle: 'Show the logs (Shift L)',
    close: 'Close the logs',
  },
  knows: { label: 'What the leader knows', detail: 'Copies, matchIndex and nextIndex' },
  views: 'More views',
  timeline: {
    open: 'Timeline',
    openTitle: 'Show the timeline (Shift T)',
    close: 'Close the timeline',
    kinds: 'Kinds of message and of step',
  },
};
