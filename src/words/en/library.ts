/** The library: all runs that come with the page, in the order of a course. */
import type { StoryLevel } from '../../trace/storyText.ts';
import { capital, counted } from './nouns.ts';

const ago = new Intl.RelativeTimeFormat('en-GB', { numeric: 'auto' });

export const library = {
  title: 'Library',
  detail: 'Each step builds on the ones before it.',
  search: 'Search titles, texts, §',
  searchLabel: 'Search the library',
  clear: 'Clear the search',
  course: 'Steps',
  more: 'To break and compare',
  own: 'Yours',
  zoo: 'Bug zoo',
  zooDetail:
    'Each bug replaces one rule with a mistake from a real implementation. Open one and watch which property breaks. Then open the same run without the bug.',
  sideBySide: 'Side by side',
  sideBySideDetail: 'Two clusters play the same run, with one option changed.',
  fromFile: 'From a file…',
  readLogs: 'The logs you opened',
  fromFileTitle:
    'Open a saved run, or logs from etcd, hashicorp/raft, Jepsen and others. You can also paste them, or drop them on the page.',
  seenOf: (seen: number, all: number) => `${seen}/${all}`,
  seenOfSpoken: (seen: number, all: number) => `${seen} of ${all} seen`,
  filter: { label: 'Which', all: 'All', notSeen: 'Not seen' },
  level: {
    label: 'Level',
    any: 'Any level',
    named: { 1: 'first steps', 2: 'with the paper', 3: 'subtle' } satisfies Record<StoryLevel, string>,
  },
  minutes: (minutes: number) => `${minutes} min`,
  minutesTitle: 'How long it takes to watch and read',
  seen: 'seen',
  chapter: (chapter: number, of: number) => `chapter ${chapter} of ${of}`,
  breaks: (property: string) => `breaks ${property === 'Liveness' ? 'liveness' : property}`,
  /** A schedule of the zoo is called `Zoo 3: writes term and vote apart`. */
  bugName: (name: string) => capital(name.replace(/^Zoo \d+: /, '')),
  goOn: {
    title: 'Go on',
    stopped: (chapter: number, of: number, days: number) => `You stopped at chapter ${chapter} of ${of}, ${ago.format(-days, 'day')}.`,
    resume: 'Continue',
    again: 'From the start',
    first: 'Begin here',
    next: 'Next',
    open: 'Open',
  },
  mistakes: (count: number) => counted(count, 'mistake from real code', 'mistakes from real code'),
  all: (count: number) => `All ${count}`,
  found: (count: number, query: string) => `${counted(count, 'run')} for “${query}”`,
  nearest: (query: string) => `No run matches “${query}”. These come closest`,
  nothingLeft: 'No run matches these filters.',
  noRecent: 'Your earlier runs will appear here.',
  showAll: 'Show all',
};
