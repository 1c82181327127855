/** DOM tests of the inspector of messages, links, entries and events, and of a node's rarer buttons and tables. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { message, node, readTable, textsIn } from './support/queries.ts';
import { clickIn, openMenu, rightClick, user } from './support/input.ts';
import { cutsOf, openRun } from './support/runs.ts';
import { settle } from './support/page.tsx';

const inspector = (): HTMLElement => screen.getByTestId('inspector');
/** Returns the line above the title, the title, and the line below it if there is one. */
const header = (): string[] => textsIn(inspector(), 'header > :not(:has(button))');
const table = (name: string) => readTable(inspector(), name);
const press = (text: string) => user.click(within(inspector()).getByText(text));

/**
 * Opens a run at 10 ms. At 0 ms, S1 won term 5 with the vote of S2, and sent its entry 4, which arrives at 30 ms. S3 has heard of none
 * of this, and has another entry at index 3.
 */
function openAfterElection(everything = false) {
  const shared = [1, { term: 2, set: ['x', 'fig'], client: 'Ann', seq: 7 }] as const;
  const log = [...shared, { term: 4, set: ['y', 'lime'] }] as const;
  const nodes = [
    { id: 'S1', log, commitIndex: 2 },
    { id: 'S2', log, commitIndex: 1 },
    { id: 'S3', log: [...shared, 3], votedFor: 'S3' },
  ];
  const steps = [{ campaign: 'S1' }, { drop: { to: 'S3' } }, { deliver: { to: 'S2' } }, { deliver: { to: 'S1' } }, { run: 10 }];
  return openRun({ cluster: { nodes }, network: { latencyMs: [30, 30] }, steps }, { everything });
}

it('shows a message with its sender and receiver, and acts on it', async () => {
  const { cluster, commands } = await openAfterElection();
  const append = message('AppendEntries S1 to S3');
  await user.click(append);
  expect(header()).toEqual(['Message S1 → S3, arrives in 20 ms', 'AppendEntries: 1 entry']);
  expect(table('Persistent')).toEqual({
    Persistent: ['S1 leader', 'S3 follower'],
    currentTerm: ['5', '3'],
    votedFor: ['S1', 'S3'],
    'log[] on disk': ['1–4', '1–3'],
    'log[] not fsynced': ['none', 'none'],
  });
  expect(table('Volatile')).toMatchObject({ commitIndex: ['2', '0'], lastApplied: ['2', '0'] });
  expect(table('Leader for S3')).toMatchObject({ 'nextIndex[S3]': ['5', '–'], 'matchIndex[S3]': ['0', '–'], state: ['stream', '–'] });

  await press('Delay');
  expect(header()[0]).toBe('Message S1 → S3, arrives in 70 ms');
  await press('Hold');
  expect(header()[0]).toBe('Message S1 → S3, waits to be delivered');
  await press('Duplicate');
  expect(commands().at(-1)).toEqual({ type: 'duplicate', message: Number(append.dataset['message']) });
  await press('Deliver');
  expect(header()[0]).toBe('Message S1 → S3, arrived at 0.010');
  await cluster.step({ run: 25 });
  await press('Go to that moment');
  expect((await cluster.now()).time).toBe(10);
  expect(within(inspector()).queryByText('Go to that moment')).toBeNull();
});

it('shows each direction of a link, and cuts and heals it', async () => {
  const { cluster, page } = await openAfterElection();
  await cluster.step({ link: { from: 'S3', to: 'S1', latencyMs: [4, 9], loss: 0.2, duplicate: 0.03 } });
  await rightClick(screen.getByTestId('link-S1-S3'), 'Inspect');
  await press('Cut S3 → S1');
  expect(cutsOf(page)).toEqual(['S3>S1']);
  expect(header()).toEqual(['Link', 'S1 – S3, one way only']);
  expect(table('Direction')).toEqual({
    Direction: ['S1 → S3', 'S3 → S1'],
    state: ['open', 'cut'],
    'on the way': ['1', '0'],
    latency: ['30 ms', '4–9 ms'],
    loss: ['0 %', '20 %'],
    duplication: ['0 %', '3 %'],
  });
  await press('Heal S3 → S1');
  await press('Cut both ways');
  expect(header()[1]).toBe('S1 – S3, cut');
  await press('Heal both ways');
  expect(cutsOf(page)).toEqual([]);
});

it('explains an entry and an event, and goes to their causes', async () => {
  const { cluster, page } = await openAfterElection(true);
  await user.click(screen.getByTestId('cell-S1-3'));
  expect(header()).toEqual(['Entry 3 of S1, on disk, not committed', 'y = lime from term 4']);
  expect(table('Index 3')).toEqual({ 'Index 3': ['there', 'term'], S1: ['on disk', '4'], S2: ['on disk', '4'], S3: ['another', '3'] });
  expect(textsIn(inspector(), 'h3, pre')).toEqual(['Why isn’t y = lime committed yet?', 'y = lime']);
  expect(textsIn(inspector(), 'li').at(-1)).toMatch(/^log\[3\]\.term, currentTerm\s*4 ≠ 5$/);

  await clickIn(screen.getByLabelText('Now'), /^Back: /);
  // The last event is the write that followed the election.
  const event = (await cluster.now()).event - 1;
  page.first.seekEvent(event);
  await settle();
  await user.keyboard('w');
  expect(header()).toEqual([`Event ${event} at 0.000 s`, 'S1 becomes leader of term 5 with 2 of the 2 votes it needs.']);
  expect(textsIn(within(inspector()).getByLabelText('What followed'), 'li')).toContain('S1 appends a no-op at index 4 in term 5.');
  const sent = within(inspector()).getByLabelText('Messages sent');
  expect(textsIn(sent, 'button > span')).toEqual(['AppendEntries: 1 entry', '→ S2', 'AppendEntries: 1 entry', '→ S3']);
  await user.click(within(sent).getByText('→ S3'));
  expect(header()[0]).toBe('Message S1 → S3, arrives in 30 ms');

  await user.keyboard('{Escape}w');
  await clickIn(inspector(), /S2 votes for S1 in term 5$/);
  expect(header()[0]).toBe('Looking back at the causes');
  expect((await cluster.now()).nodes).toMatchObject({ S1: { role: 'candidate' }, S2: { votedFor: 'S1' } });
});

it('shows a node’s timer, votes, sessions and snapshot, and has its rarer actions under More', async () => {
  const { commands } = await openAfterElection();
  await user.click(node('S1'));
  expect(header()).toEqual(['Node', 'S1, leader of term 5', 'next heartbeat in 40 ms']);
  expect(table('Sessions')).toMatchObject({ Ann: ['#7', 'ok', '2'] });
  await clickIn(inspector(), /^Why does S1 lead/);
  expect(textsIn(inspector(), 'h3')[0]).toBe('Why does S1 lead?');
  expect(within(inspector()).queryByText('Trigger heartbeat')).toBeNull();
  await press('More');
  await press('Trigger heartbeat');
  await openMenu(inspector(), 'Membership', 'Take snapshot now');
  expect(table('Snapshot')).toMatchObject({ 'last entry': ['2, term 2'], 'on disk': ['yes'], holds: ['1 key, 1 session'] });
  await openMenu(inspector(), 'Hand over', 'To S3, 4 behind');
  expect(commands()).toEqual([
    { type: 'heartbeat', node: 'S1' },
    { type: 'compact', node: 'S1', upTo: null },
    { type: 'transfer', from: 'S1', to: 'S3' },
  ]);

  await user.click(node('S3'));
  const incoming = within(inspector()).getByLabelText('On the way to S3: 2');
  expect(textsIn(incoming, 'button > span')).toEqual([
    'AppendEntries: 1 entry',
    'S1, in 20 ms',
    'AppendEntries: heartbeat',
    'S1, in 30 ms',
  ]);
  await press('Trigger timeout');
  expect(table('Candidate')).toEqual({
    Candidate: ['needs 2'],
    'vote of S1': ['no reply'],
    'vote of S2': ['no reply'],
    'vote of S3': ['yes'],
  });
});
