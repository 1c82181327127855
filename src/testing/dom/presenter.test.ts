/** DOM tests of a lecture: its slides and polls, and the speaker notes that follow and control it. */
import { screen } from '@testing-library/dom';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import firstElection from '../../scenarios/lessons/02-first-election.json' with { type: 'json' };
import handingOver from '../../scenarios/lessons/19-handing-over.json' with { type: 'json' };
import { startSpeakerNotes } from '../../ui/features/notes/NotesPage.tsx';
import { openLesson } from '../../ui/state/lessons/lessonNavigation.ts';
import { labelled, rowsIn, textsIn, topBar } from './support/queries.ts';
import { clickIn, user } from './support/input.ts';
import { openPage, settle, settleAfter } from './support/page.tsx';

/** Replaces `BroadcastChannel` with one that delivers in a microtask, so that messages arrive before the page has settled. */
function connectWindows(): void {
  const open = new Set<Channel>();
  class Channel {
    onmessage: ((event: { data: unknown }) => void) | null = null;
    readonly name: string;
    constructor(name: string) {
      this.name = name;
      open.add(this);
    }
    postMessage(data: unknown): void {
      for (const other of open) if (other !== this && other.name === this.name) queueMicrotask(() => other.onmessage?.({ data }));
    }
    close(): void {
      open.delete(this);
    }
  }
  vi.stubGlobal('BroadcastChannel', Channel);
}

/** Presses *Notes*, and renders the window that it opens into an element of its own. */
async function openNotes(): Promise<HTMLElement> {
  const open = vi.spyOn(window, 'open').mockReturnValue(window);
  await clickIn(topBar(), 'Notes');
  const element = document.body.appendChild(document.createElement('div'));
  const root = createRoot(element);
  onTestFinished(() => root.unmount());
  await startSpeakerNotes(root, new URL(String(open.mock.lastCall?.[0])).searchParams.get('notes') ?? '');
  await settle();
  return element;
}

const slide = () => labelled('Slide');
const hands = () => textsIn(slide(), 'li button > :last-child:not(svg)');

it('counts two votes in a lecture, which the speaker notes follow and control', async () => {
  connectWindows();
  const { cluster } = await openPage({ address: '#talk=50' });
  await user.keyboard('{PageDown}');
  expect(slide().textContent).toContain('so S3 leads term 1');
  await user.keyboard('{PageDown}');
  expect(slide().textContent).toContain('Here is a later election');
  await user.click(screen.getByText('Next', { selector: '[aria-keyshortcuts], [aria-keyshortcuts] *' }));
  expect(textsIn(slide(), 'h2')).toEqual(['Who will lead term 2?']);

  await user.keyboard('a12{Backspace}4{Enter}c3{Enter}');
  await clickIn(slide(), 'D, no node: 0 hands, one more');
  await clickIn(slide(), 'One hand less for: S3');
  expect(hands()).toEqual(['14', '', '2', '1']);
  expect(slide().textContent).toContain('17 hands');
  await user.keyboard('vb3{Enter}c4{Enter}');
  expect(hands()).toEqual(['', '3', '4', '']);

  const notes = await openNotes();
  expect(textsIn(notes, 'header p')).toEqual(['Lesson 2, First election', expect.stringMatching(/^lesson 1 of 5, until /)]);
  expect(textsIn(notes, 'main p').slice(1)).toEqual([
    'Give neighbours two minutes to convince each other. Then vote again (V).',
    'Hands 0, 3, 4, 0. Before: 14, 0, 2, 1.',
  ]);
  expect(rowsIn(notes)).toEqual([
    ['A', expect.stringMatching(/^S1 S1 did ask first/)],
    ['B', expect.stringMatching(/^S2 S2’s vote does decide/)],
    ['C, right', expect.stringMatching(/^S3 S2 votes for the first request/)],
    ['D', expect.stringMatching(/^no node With three nodes/)],
  ]);
  expect(textsIn(notes, '[aria-current]')).toEqual(['Who will lead term 2?']);
  expect(textsIn(notes, 'footer span')).toContain('then: S3 leads, because S2 heard it first.');

  await clickIn(notes, 'Blank');
  await user.click(screen.getByText(/^The screen is blank/));
  await clickIn(notes, 'Next');
  await clickIn(notes, 'Next');
  expect(textsIn(slide(), 'h2, p')).toEqual([
    'Answer C · S3',
    'S3 leads, because S2 heard it first.',
    expect.stringMatching(/^S2 votes for the first request/),
    expect.stringMatching(/^S2 has voted for S3/),
    '4 of 7 got it right. In the vote before, 2 of 17 did.',
  ]);
  await clickIn(notes, 'Back');
  expect(hands()).toEqual(['', '3', '4', '']);
  expect(await cluster.now()).toMatchObject({ leader: null, time: 18 });
});

it('stops asking for hands while the outcome of a question plays', async () => {
  const { page } = await openPage({ address: '#talk=50' });
  await user.keyboard('{PageDown}{PageDown}{PageDown}');
  expect(slide().textContent).toContain('Press a letter');
  vi.spyOn(page, 'play').mockReturnValue();
  await user.keyboard('{PageDown}');
  expect(textsIn(slide(), 'h2, ul + p')).toEqual(['Who will lead term 2?', 'Voting has closed.']);
});

it('plays a task’s solution, and goes on from the summary to the plan’s next lesson', async () => {
  const { cluster, page } = await openPage({ address: '#talk=50' });
  await settleAfter(openLesson(page, 'first-election', 4));
  const goals = () => [...slide().querySelectorAll('[role=checkbox]')].map((goal) => goal.getAttribute('aria-checked'));
  expect(textsIn(slide(), 'h2')).toEqual(['Make S4 the leader.']);
  expect(goals()).toEqual(['false', 'false', 'false', 'false']);
  await user.keyboard('{PageDown}');
  await user.keyboard('{PageDown}');
  expect(goals()).toEqual(['true', 'true', 'true', 'true']);
  expect(await cluster.now()).toMatchObject({ leader: 'S4' });
  await user.keyboard('{PageDown}');
  // The course goes on with lesson 3, which this lecture leaves out.
  expect(textsIn(slide(), 'h2, p')).toEqual([firstElection.card.title, firstElection.card.rule, 'Next: A write.']);
  await user.keyboard('{PageDown}');
  expect(topBar().textContent).toContain('A write');
  await clickIn(topBar(), 'Leave');
  expect(labelled('Lesson').textContent).toContain('A write. Step 1 of 4');
});

it.each([
  ['a lecture', '#talk=50', 'That was the last lesson.'],
  ['a story', '#scenario=figure-8-overwritten&at=e', 'What you saw'],
])('disables Next on the last slide of %s, in the notes too, and Back enables it again', async (_, address, lastText) => {
  connectWindows();
  const { page } = await openPage({ address });
  if (address === '#talk=50') await settleAfter(openLesson(page, 'figure-8', 4));
  else await user.keyboard('{Shift>}P{/Shift}');
  await openNotes();
  const nextIsDisabled = () => screen.getAllByRole('button', { name: 'Next' }).map((next) => next.getAttribute('aria-disabled') === 'true');
  for (let presses = 0; presses < 5 && !slide().textContent.includes(lastText); presses += 1) await user.keyboard('{PageDown}');
  expect(slide().textContent).toContain(lastText);
  expect(nextIsDisabled()).toEqual([true, true]);
  await user.keyboard('{PageUp}');
  expect(nextIsDisabled()).toEqual([false, false]);
});

it('keeps a question’s introduction on the slide while the class votes', async () => {
  await openPage({ address: '#lesson=handing-over&at=4' });
  await user.keyboard('{Shift>}P{/Shift}');
  await user.keyboard('{PageDown}');
  expect(textsIn(slide(), 'h2, p').slice(0, 2)).toEqual([handingOver.steps[3]?.words, 'Which writes will be committed?']);
});

it('explains a task’s solution once it has played, and sets the task again on Back', async () => {
  await openPage({ address: '#lesson=handing-over&at=3' });
  const task = handingOver.steps[2];
  await user.keyboard('{Shift>}P{/Shift}');
  await user.keyboard('{PageDown}');
  expect(textsIn(slide(), 'p')).toEqual([task?.words]);
  await user.keyboard('{PageDown}');
  expect(textsIn(slide(), 'p')).toEqual([task?.after]);
  await user.keyboard('{PageUp}');
  expect(textsIn(slide(), 'p')).toEqual([task?.words]);
});
