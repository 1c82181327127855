/** The library's first room: runs that this browser has kept by itself. */
import { grouped } from '../../base/grouped.ts';
import type { RunFacts } from '../../session/page/keeping/keptRow.ts';
import { capital, counted } from './nouns.ts';

const ago = new Intl.RelativeTimeFormat('en-GB', { numeric: 'auto', style: 'short' });
const day = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });

export const recent = {
  title: 'Recent',
  detail: 'saved in this browser, on this device only',
  /** `place`: where it stands. */
  facts: ({ nodes, branches, events, atEnd, compared }: RunFacts, place: string) =>
    [
      counted(nodes, 'node', 'nodes'),
      ...(branches === 1 ? [] : [`${branches} branches`]),
      ...(compared ? ['side by side'] : []),
      `${grouped(events)} ${events === 1 ? 'event' : 'events'}`,
      atEnd ? 'at the end' : `at ${place}`,
    ].join(', '),
  open: 'open',
  pinned: 'pinned',
  /** When it was used last; `days`: midnights since. */
  used: (minutes: number, days: number, at: number) => {
    if (minutes < 1) return 'just now';
    if (days === 0) return minutes < 60 ? ago.format(-minutes, 'minute') : ago.format(-Math.floor(minutes / 60), 'hour');
    return days === 1 ? 'yesterday' : day.format(at);
  },
  size,
  pin: 'Pin',
  unpin: 'Unpin',
  pinTitle: 'Pinned runs stay when there is no more room',
  rename: 'Rename',
  newName: 'New name',
  delete: 'Delete',
  deleted: (name: string) => `Deleted “${name}”.`,
  undo: 'Undo',
  all: (count: number) => `All ${count}`,
  room: (used: number, most: number) =>
    `${size(used)} of ${size(most)}. When that’s full, the page deletes the run that you haven’t opened for longest. Pinned runs stay.`,
  refused: {
    noPlace: 'This browser saves nothing for this page. Files still work.',
    full: 'This device is full, so nothing new is saved. Files still work.',
  },
  earlier: 'An earlier version of this page made this run, so it may play differently now.',
  broken: (reason: string) => `This run can’t be opened. ${capital(reason)}`,
  gone: 'This run is no longer saved.',
  /** A run of which not even the name can be read. */
  unnamed: 'A run',
  newer: 'A newer version of this page saved it. Reload the page to open it.',
  unread: 'This version of the page can’t read it.',
  save: 'Save its file',
};

/** `3.1 kB`, `1.2 MB` */
function size(characters: number): string {
  const kb = characters / 1000;
  if (kb >= 1000) return `${Number((kb / 1000).toFixed(1))} MB`;
  return `${kb >= 10 ? Math.round(kb) : Math.max(0.1, Number(kb.toFixed(1)))} kB`;
}
