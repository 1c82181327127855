/** DOM tests of the open timeline, and of the line above it that describes the current event. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { timelineStore } from '../../ui/state/timelineStore.ts';
import { labelled, textsIn } from './support/queries.ts';
import { choose, clickIn, user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';
import { settle } from './support/page.tsx';

it('zooms, seeks and selects on the timeline, and describes the event at the playhead', async () => {
  const { state, eventOf } = await openSampleRun();
  await user.click(screen.getByText('Timeline'));
  const timeline = labelled('Timeline');
  const playhead = labelled('Playhead', timeline);
  const scale = () => Number(timeline.style.getPropertyValue('--k'));
  const xOf = (time: number) => Number(timeline.style.getPropertyValue('--x')) + time * scale();
  const firstScale = scale();

  await user.click(labelled('Zoom in'));
  expect(scale() / firstScale).toBeCloseTo(1.5);
  await user.keyboard('++-');
  expect(scale() / firstScale).toBeCloseTo(1.5 ** 2);
  await user.click(labelled('Zoom out'));
  expect(scale() / firstScale).toBeCloseTo(1.5);
  // The lanes begin at 64 px, to the right of their labels.
  expect(xOf(0)).toBeLessThan(64);
  await user.keyboard('0');
  expect(xOf(0)).toBeGreaterThanOrEqual(64);
  expect(xOf(178)).toBeLessThan(900);

  await user.pointer({ keys: '[MouseLeft]', target: playhead, coords: { clientX: xOf(137) } });
  expect(state().frame.time).toBeCloseTo(137);
  // The timeline seeks in one frame, and draws the result in the next.
  await settle();
  expect([playhead.getAttribute('aria-valuenow'), playhead.getAttribute('aria-valuemax')]).toEqual(['137', '178']);
  expect(timeline.textContent).toContain('At 0.137 s: S1 is a follower in term 7. S2 leads term 7.');

  playhead.focus();
  await user.keyboard(',{ArrowUp}');
  expect(state().frame.eventCount).toBe(eventOf('S2', 140));
  await user.keyboard('{ArrowLeft}');
  expect(state().frame.eventCount).toBe(eventOf('S2', 135));

  const line = labelled('What just happened');
  expect(textsIn(line, '.clip')).toEqual(['S2 commits entry 4: 2 nodes have it, and 2 are needed.', 'caused by: S1’s write is on disk']);
  await clickIn(line, /^Why/);
  expect(state().selection).toEqual({ kind: 'event', event: eventOf('S2', 135) });

  await user.click(labelled('S3, follower in term 7', timeline));
  expect(state().selection).toEqual({ kind: 'node', node: 'S3' });
  expect(textsIn(timeline, '[aria-pressed=true]')).toEqual(['S3']);

  const filter = screen.getByText('Causes');
  await user.click(filter);
  await choose('No heartbeats');
  expect(filter.textContent).toBe('No heartbeats');
  expect(timelineStore.getState().filter).toBe('noHeartbeats');
});
