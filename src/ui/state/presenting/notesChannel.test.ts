import { expect, it } from 'vitest';
import { type SpeakerNotesContent, openNotesWindowChannel, openPresenterWindowChannel, type MessageToNotesWindow } from './notesChannel.ts';

const notes: SpeakerNotesContent = {
  name: 'Lesson 11',
  title: null,
  say: ['S1 leads again.'],
  answers: [],
  advice: null,
  votes: [],
  moments: [],
  at: 0,
  next: null,
  isLast: false,
  blank: false,
  plan: null,
  began: 1,
  since: 2,
  theme: 'light',
};

it('a notes window that opens late gets the current notes, forwards keys and is told when the presentation ends', async () => {
  const keys: string[] = [];
  const told: MessageToNotesWindow[] = [];
  const room = openPresenterWindowChannel('one', (key) => keys.push(key));
  room.show(notes);
  const late = openNotesWindowChannel('one', (each) => told.push(each));
  await expect.poll(() => told).toEqual([{ is: 'notes', notes }]);
  late.press('PageDown');
  await expect.poll(() => keys).toEqual(['PageDown']);
  room.close();
  await expect.poll(() => told.at(-1)).toEqual({ is: 'gone' });
  late.close();
});

it('keeps two presentations apart', async () => {
  const [one, other]: MessageToNotesWindow[][] = [[], []];
  const rooms = ['one', 'other'].map((id) => openPresenterWindowChannel(id, () => undefined));
  const ends = [openNotesWindowChannel('one', (each) => one?.push(each)), openNotesWindowChannel('other', (each) => other?.push(each))];
  rooms[0]?.show(notes);
  rooms[1]?.show({ ...notes, name: 'Lesson 12' });
  await expect.poll(() => [one?.length, other?.length]).not.toContain(0);
  expect(JSON.stringify(one)).not.toContain('Lesson 12');
  for (const end of [...rooms, ...ends]) end.close();
});
