/** DOM tests of the form that sends a client request by hand, and of the list of these requests. */
import { fireEvent, screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { runAfterNextPaint } from '../../session/page/animationFrameLoop.ts';
import { labelled, menuItems, textsIn } from './support/queries.ts';
import { choose, user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';
import { settle, settleAfter } from './support/page.tsx';
import { finishWork } from './support/time.ts';

async function openForm(): Promise<void> {
  await user.keyboard('s');
  // The form takes the focus after it has been painted.
  await settle();
}

/** Sets the form's fields by their labels, in order, and submits it. */
async function send(fields: Record<string, string>): Promise<void> {
  const form = labelled('Client request');
  for (const [label, value] of Object.entries(fields)) fireEvent.change(labelled(label, form), { target: { value } });
  await user.click(within(form).getByText(/^(Write|Read)$/));
}

it('leaves the focus where the user has moved it before the form was painted', async () => {
  await openSampleRun();
  fireEvent.keyDown(document.body, { key: 's' });
  await finishWork();
  const form = labelled('Client request');
  expect(document.activeElement).toBe(labelled('key', form));
  fireEvent.keyDown(labelled('key', form), { key: 'Tab' });
  labelled('value', form).focus();
  await settleAfter(new Promise<void>((resolve) => runAfterNextPaint(resolve)));
  expect(document.activeElement).toBe(labelled('value', form));
});

it('sends each operation with its fields to the chosen node, and refuses an empty key', async () => {
  const { state } = await openSampleRun();
  const newest = () => state().frame.requests.at(-1);
  await openForm();
  expect(document.activeElement).toBe(labelled('key'));

  await send({ value: 'fig' });
  expect(state().frame.requests).toHaveLength(2);
  expect(within(labelled('Client request')).getByRole('alert').textContent).toMatch(/key/);

  await send({ Operation: 'cas', key: 'x', expected: 'apple', 'new value': 'kiwi' });
  expect(newest()).toMatchObject({ to: 'S2', command: { cas: ['x', 'apple', 'kiwi'] } });
  fireEvent.click(labelled('Expect the key to be absent'));
  await send({ key: 'w' });
  expect(newest()).toMatchObject({ command: { cas: ['w', null, 'kiwi'] } });
  await send({ Operation: 'delete', key: 'y' });
  expect(newest()).toMatchObject({ command: { delete: 'y' } });

  await send({ Operation: 'read', key: 'x', Read: 'local', 'Target node': 'node S3' });
  expect(newest()).toMatchObject({ op: 'read', to: 'S3', key: 'x', mode: 'local' });
  expect(screen.getByTitle('Show the recent requests').textContent).toBe('read x (local) is apple, perhaps stale');
});

it('resends a request after a redirect, and applies a retry only once in a session', async () => {
  const { cluster, state } = await openSampleRun();
  const sent = () => state().frame.requests.slice(2);
  await openForm();
  await user.click(labelled('Client session: none'));
  await user.keyboard('Ann');

  await send({ Operation: 'append', key: 'list', value: 'fig', 'Target node': 'node S1' });
  const command = { append: ['list', 'fig'], client: 'Ann', seq: 1 };
  expect(labelled('Client session: Ann #2').title).toBe('Sent as command 2 of Ann');
  await user.click(screen.getByText('Ask S2'));
  expect(sent()).toMatchObject([
    { to: 'S1', command, status: 'refused' },
    { to: 'S2', command, status: 'pending' },
  ]);

  await user.click(screen.getByTitle('Show the recent requests'));
  const list = labelled('Recent requests, newest first');
  await user.click(within(labelled('Requests')).getByRole('switch'));
  await user.click(labelled('Retry', list));
  expect(menuItems()).toEqual(['Retry at S1', 'Retry at S2, the leader', 'Retry at S3']);
  await choose('Retry at S1');
  expect(sent().map(({ to }) => to)).toEqual(['S1', 'S2', 'S1', 'S2']);

  await cluster.answer();
  expect(textsIn(list, 'li:first-child > span')).toEqual([
    'append fig to list (Ann #1)',
    'to S2 at 0.178 s',
    'appended, 1 in the list at index 7, reply taken from its session, not applied again',
    '20 ms',
  ]);
  expect(textsIn(list, 'li:last-child > span')).toEqual(['y = pear', 'to S2 at 0.115 s', 'got OK at index 4', '20 ms']);
  expect(screen.getByTitle('Show the recent requests').textContent).toMatch(/at index 7, not applied again$/);
});
