/** What is on paper when the page is printed. */
import type { Role } from '../../raft/types.ts';
import { roleWord } from './nouns.ts';
import { placeText } from './places.ts';

export const handout = {
  untitled: 'A Raft cluster',
  now: (time: number, event: number) => `The logs at ${placeText('time', time)}, after event ${event}`,
  role: (role: Role, old: boolean) => (old ? 'old leader' : roleWord(role)),
  status: { down: 'crashed', paused: 'paused' },
  marks: 'Marks',
  committed: 'committed by at least one node',
  onDisk: 'on disk, not committed',
  numbers: 'The number in an entry is its term.',
  notes: 'Notes',
  from: 'Raft Playground',
};
