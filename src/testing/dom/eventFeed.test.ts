/** DOM tests of the *Events* tab. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { labelled, textsIn } from './support/queries.ts';
import { choose, user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';

it('filters the events, folds heartbeats, and goes to the event that is clicked', async () => {
  const { state, eventOf } = await openSampleRun();
  await user.keyboard('{Shift>}L{/Shift}');
  await user.click(screen.getByText('More views'));
  await choose('Events');
  const feed = screen.getByTestId('feed');
  const times = (selector = 'button') => textsIn(feed, `${selector} > :first-child`);

  await user.click(within(labelled('Events of one node')).getByText('S3'));
  expect(times()).toEqual(['0.030', '0.030', '0.050', '0.050', '0.100']);
  const vote = within(feed).getByTestId(`event-${eventOf('S3', 30)}`);
  expect(textsIn(vote, ':scope > *')).toEqual(['0.030', 'S3 votes for S2 in term 7: both logs end with entry 2 from term 4.', '§5.4.1']);

  await user.click(within(labelled('Events of one node')).getByText('S2'));
  const heartbeat = () => within(feed).queryByTestId(`event-${eventOf('S2', 90)}`);
  expect(heartbeat()).toBeNull();
  await user.click(within(feed).getByText('1 heartbeat'));
  expect(heartbeat()).not.toBeNull();
  expect(textsIn(labelled('Which events'), '[aria-pressed=true]')).toEqual(['Heartbeats']);
  await user.click(within(labelled('Which events')).getByText('Heartbeats'));
  expect(heartbeat()).toBeNull();

  await user.click(screen.getByText('Only decisions'));
  expect(times()).toEqual(['0.020', '0.040', '0.060', '0.115', '0.135', '0.165']);
  expect(textsIn(labelled('Events'), '[aria-pressed=true]')).toEqual(['S2', 'Only decisions']);

  const commit = within(feed).getByTestId(`event-${eventOf('S2', 60)}`);
  await user.click(commit);
  expect(state().frame.eventCount).toBe(eventOf('S2', 60));
  expect(state().selection).toMatchObject({ kind: 'event', event: eventOf('S2', 60) });
  expect(times('[aria-current]')).toEqual(['0.060']);
  expect(times('[data-future=true]')).toEqual(['0.115', '0.135', '0.165']);
});
