/** DOM tests of the controls that move through time: steps, speed, the playhead, undo and branches. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { passTimeUntil } from './support/time.ts';
import { labelled, menuItems, textsIn } from './support/queries.ts';
import { choose, click, clickIn, user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';

it('steps in both directions by the chosen unit, and through the events of one node', async () => {
  const { state, eventOf } = await openSampleRun();
  const position = () => state().frame.eventCount;

  await user.keyboard('{Shift>}T{/Shift}');
  await user.click(labelled('auto step'));
  await choose('commit');
  await user.click(labelled('Previous commit'));
  expect(position()).toBe(eventOf('S2', 135));
  expect(screen.getByTestId('clock').textContent).toBe('0.135 s');
  await user.keyboard('{ArrowLeft}');
  expect(position()).toBe(eventOf('S2', 60));
  await user.click(labelled('Next commit'));
  expect(position()).toBe(eventOf('S2', 135));

  await user.keyboard('1{Shift>}{ArrowRight}{/Shift}');
  expect(position()).toBe(eventOf('S1', 150));
  await user.keyboard('3{Shift>}{ArrowLeft}{/Shift}');
  expect(position()).toBe(eventOf('S3', 100));

  // From fine to coarse, the units are event, auto, decision, commit and election.
  await user.keyboard(',,,{ArrowRight}');
  expect(labelled('step by event').textContent).toBe('by event');
  expect(position()).toBe(eventOf('S3', 100) + 1);
  await user.keyboard('....{ArrowLeft}');
  expect(position()).toBe(eventOf('S2', 40));
});

it('sets the speed by presets, the slider and keys, and plays, skips a wait and pauses', async () => {
  const { page } = await openSampleRun();
  const playback = () => page.store.getState();
  const button = screen.getByRole('button', { name: '1/20 speed' });

  // Two steps faster and three slower. `[[` types one bracket.
  await user.keyboard(']][[[[[[');
  expect(playback().speed).toBe(1 / 50);
  expect(button.textContent).toBe('1/50 speed');

  await user.click(button);
  const panel = screen.getByRole('dialog');
  await user.click(labelled('1/2×', panel));
  expect(playback().speed).toBe(1 / 2);
  expect(textsIn(panel, '[aria-pressed=true]')).toEqual(['1/2×']);
  expect(textsIn(panel, 'p')).toEqual(['1/2×: one virtual second takes 2 s; a 10 ms message flies for 20 ms.']);
  panel.querySelector<HTMLElement>('[role=slider]')?.focus();
  await user.keyboard('{Home}{Escape}');
  expect(playback().speed).toBe(1 / 1000);

  // The last event was at 175 ms and the next is at 185 ms, which is 7 s away at this speed.
  await click('Play');
  expect(playback().playing).toBe(true);
  await passTimeUntil(() => screen.queryByText('Skip to the next event'));
  await user.click(screen.getByText('Skip to the next event'));
  expect(page.clock.now()).toBeCloseTo(185, 0);
  await user.keyboard('j');
  expect(page.clock.now()).toBeCloseTo(190, 0);
  // `user` would click a focused button even though the page has handled the key.
  document.querySelector<HTMLElement>(':focus')?.blur();
  await user.keyboard(' ');
  expect(playback().playing).toBe(false);
});

it('seeks with the playhead, undoes and redoes a command, and switches branches', async () => {
  const { cluster, state } = await openSampleRun();
  const end = await cluster.now();
  const playhead = labelled('Playhead');

  // The strip is 900 px wide, with 16 px of padding at each end.
  await user.pointer({ keys: '[MouseLeft]', target: playhead, coords: { clientX: 16 + (868 * 70) / 178 } });
  expect(state().frame.time).toBeCloseTo(70);
  expect([playhead.getAttribute('aria-valuenow'), playhead.getAttribute('aria-valuemax')]).toEqual(['70', '178']);
  await user.keyboard('{Home}');
  expect(state().frame.eventCount).toBe(0);
  expect(labelled('Step back').getAttribute('aria-disabled')).toBe('true');
  await user.click(labelled('Back to now'));
  expect(state().frame).toMatchObject({ eventCount: end.event, time: 178 });
  expect(screen.queryByText('Back to now')).toBeNull();

  await user.keyboard('{Control>}z{/Control}');
  expect(state().frame.requests).toHaveLength(1);
  await user.keyboard('{Control>}y{/Control}');
  expect(state().frame.requests).toHaveLength(2);
  await user.keyboard('{Control>}z{/Control}');

  await cluster.step({ crash: 'S1' });
  const branched = await cluster.now();
  const branches = labelled('Branch: crash S1, one of 2');
  await user.click(branches);
  expect(menuItems()).toEqual(['main, until 0.178 s', 'crash S1 at 0.165 s, until 0.165 s']);
  await choose('main');
  expect(branches.textContent).toBe('main');
  expect(state().frame.nodes[0]?.status).toBe('up');
  await user.click(screen.getByText('Undo', { selector: '[role=status] li:last-child *' }));
  expect(await cluster.now()).toEqual(branched);
});

it('offers to crash a stable leader when no election is ahead', async () => {
  const { cluster, state } = await openSampleRun();
  await cluster.step({ heal: true });
  await user.keyboard('...{ArrowRight}');
  const notice = screen.getByRole('alert');
  expect(textsIn(notice, 'p')).toEqual(['No election ahead: S2 leads, and everyone hears it.']);
  await clickIn(notice, 'Crash S2');
  expect(state().frame.nodes.map(({ status }) => status)).toEqual(['up', 'down', 'up']);
  expect(notice.isConnected).toBe(false);
});
