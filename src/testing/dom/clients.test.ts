/** DOM tests of the automatic clients: the dialog that adds one, and the *Clients* tab. */
import { fireEvent, screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { autoClientWords } from '../../i18n/en/autoClientWords.ts';
import { labelled, textsIn } from './support/queries.ts';
import { user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';

it('suggests another name if a client takes the suggested one while the dialog is open', async () => {
  const { cluster } = await openSampleRun({ panel: 'clients' });
  await user.click(screen.getByText('Add client'));
  await cluster.step({ startClient: { client: 'c1' } });
  expect(within(screen.getByRole('dialog')).getByLabelText<HTMLInputElement>('Name').value).toBe('c2');
});

it('starts a client with the settings in the dialog, shows its operations, and stops only that client', async () => {
  const { cluster, state } = await openSampleRun({ panel: 'clients' });
  await cluster.step({ repeat: 1, steps: [{ heal: true }, { startClient: { client: 'c1', thinkMs: [5000, 5000] } }] });
  await user.click(screen.getByText('Add client'));
  const dialog = within(screen.getByRole('dialog'));
  expect(dialog.getByLabelText<HTMLInputElement>('Name').value).toBe('c2');
  const fields = {
    Name: 'Bob',
    Key: 'fruit',
    'Rest, lowest': '30',
    'Rest, highest': '31',
    'Latency, lowest': '3',
    'Latency, highest': '4',
    Timeout: '420',
    Loss: '0.5',
  };
  for (const [label, value] of Object.entries(fields)) fireEvent.change(dialog.getByLabelText(label), { target: { value } });
  for (const control of [dialog.getByText('sets'), dialog.getByText('lease'), dialog.getByRole('switch')]) fireEvent.click(control);
  await user.click(dialog.getByText('Add client'));
  expect(state().frame.clients.find(({ id }) => id === 'Bob')?.settings).toEqual({
    does: 'set',
    key: 'fruit',
    reads: 'lease',
    session: false,
    thinkMs: [30, 31],
    latencyMs: [3, 4],
    timeoutMs: 420,
    loss: 0.005,
    remembers: true,
  });
  expect(textsIn(document, '[data-testid^=lane-]').toSorted()).toEqual(['Bobno session', 'c1session']);

  await cluster.step({ run: 200 });
  const read = screen.getByTestId('operation-Bob-2');
  await user.click(read);
  const detail = labelled('Chosen operation');
  expect(textsIn(detail, 'h3')).toEqual(['Bob #2 read fruit → Bob.1']);
  expect([...labelled('Operations as intervals').querySelectorAll('[aria-pressed=true]')]).toEqual([read]);
  // The first operation has found the leader, so the read needs only one try.
  expect(textsIn(detail, 'li span').slice(0, 3)).toEqual(['1', 'S2', 'got OK']);

  const width = () => Number(read.querySelector('rect')?.getAttribute('width'));
  const widthInTwoSeconds = width();
  await user.click(screen.getByTitle('Show the last 0.5 s'));
  expect(width() / widthInTwoSeconds).toBeCloseTo(4, 0);

  await user.click(labelled('Stop Bob'));
  expect(textsIn(document, '[data-testid^=lane-]').toSorted()).toEqual(['Bobstopped', 'c1session']);
});

it('labels only those times on the axis whose labels fit between its edges', async () => {
  const { cluster } = await openSampleRun({ panel: 'clients' });
  await cluster.step({ startClient: { client: 'c1', thinkMs: [5000, 5000] } });
  await cluster.step({ run: 2000 - (await cluster.now()).time });
  const labels = textsIn(labelled(autoClientWords.lanes), 'line + text');
  expect(labels.at(-1)).toBe('2.0');
  expect(labels).not.toContain('0.0');
});
