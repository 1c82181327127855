/** DOM tests of the tools below the stage: partitions, network settings, crashing the leader and the autopilot. */
import { fireEvent, screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { checkedItems, dialog, disabledItems, isDialogOpen, labelled, node, textOf, textsIn } from './support/queries.ts';
import { choose, clickIn, openMenu, rightClick, user } from './support/input.ts';
import { cutsOf, openRun, THREE_NODES } from './support/runs.ts';
import { settle } from './support/page.tsx';

const tools = (): HTMLElement => screen.getByLabelText('Stage tools');
const groups = () => textsIn(within(dialog()).getByLabelText('Groups'), 'span');

it('partitions the network by a shape or by chosen groups, and heals it', async () => {
  const { page, commands } = await openRun(
    { cluster: { nodes: [...THREE_NODES, 'S4', 'S5'] }, steps: [{ campaign: 'S2' }, { quiesce: true }] },
    { everything: true },
  );
  await openMenu(tools(), 'Partition');
  expect(disabledItems()).toEqual([expect.stringMatching(/^A third .*: same as halves here$/), 'Heal the network: no link is cut']);
  await choose('Halves');
  expect(commands()).toEqual([
    {
      type: 'partition',
      groups: [
        ['S2', 'S3'],
        ['S1', 'S4', 'S5'],
      ],
    },
  ]);

  await openMenu(tools(), 'Partition', 'Choose groups…');
  expect(groups()).toEqual(['S1 S4 S5', '3 of 5, a majority', 'S2 S3', '2 of 5, no majority']);
  expect(textsIn(dialog(), 'span:has(> strong)')).toEqual(['S1', 'S2 leader', 'S3', 'S4', 'S5']);
  for (const [preset, sides] of Object.entries({
    'Isolate the leader': ['S1 S3 S4 S5', 'S2'],
    'Leader in the majority': ['S2 S3 S4', 'S1 S5'],
    'Leader in the minority': ['S2 S3', 'S1 S4 S5'],
  })) {
    await user.click(within(dialog()).getByText(preset));
    expect(groups().filter((text) => text.startsWith('S'))).toEqual(sides);
  }
  await clickIn(within(dialog()).getByLabelText('Group of S4'), 'C', 'radio');
  expect(textsIn(within(dialog()).getByLabelText('Group of S4'), '[aria-checked=true]')).toEqual(['C']);
  await clickIn(dialog(), 'Apply');
  expect(commands()).toEqual([{ type: 'partition', groups: [['S2', 'S3'], ['S1', 'S5'], ['S4']] }]);
  expect(isDialogOpen()).toBe(false);

  await openMenu(tools(), 'Partition', 'Heal the network');
  expect(cutsOf(page)).toEqual([]);
});

it('counts a frozen node as not running in the partition dialog', async () => {
  await openRun({ cluster: { nodes: THREE_NODES }, steps: [{ campaign: 'S1' }, { quiesce: true }, { pause: 'S2' }] }, { everything: true });
  await openMenu(tools(), 'Partition', 'Choose groups…');
  expect(textsIn(dialog(), 'span:has(> strong)')).toEqual(['S1 leader', 'S2 frozen', 'S3']);
  await clickIn(dialog(), 'Isolate the leader');
  expect(groups()).toEqual(['S2 S3', '2 of 3, but only 1 running: no majority', 'S1', '1 of 3, no majority']);
  await clickIn(dialog(), 'Leader in the majority');
  expect(groups()).toEqual(['S1 S3', '2 of 3, a majority', 'S2', '1 of 3, no majority']);
});

it('requires majorities of the old and the new voters in the partition dialog', async () => {
  const change = { via: 'S1', voters: ['S1'], learners: [] };
  await openRun(
    { cluster: { nodes: THREE_NODES, options: { membership: 'joint' } }, steps: [{ campaign: 'S1' }, { quiesce: true }, { change }] },
    { everything: true },
  );
  await openMenu(tools(), 'Partition', 'Choose groups…');
  await clickIn(dialog(), 'Isolate the leader');
  expect(groups()).toEqual([
    'S2 S3',
    '2 of 3 in the old half, 0 of 1 in the new half, no majority',
    'S1',
    '1 of 3 in the old half, 1 of 1 in the new half, no majority',
  ]);
});

it('sends no command to heal a network without cuts, which would start a branch in the past', async () => {
  const { page, commands } = await openRun({ cluster: { nodes: THREE_NODES }, steps: [{ run: 10 }] }, { everything: true });
  await openMenu(tools(), 'Partition', 'Choose groups…');
  await clickIn(dialog(), /^Heal the network/);
  await clickIn(dialog(), 'Apply');
  expect(isDialogOpen()).toBe(false);
  await user.keyboard('h');
  await settle();
  expect(commands()).toEqual([]);
  expect(page.store.getState().notices.at(-1)?.message).toBe('No link is cut.');
});

it('keeps the open menus of a node and of a message true while the run goes on', async () => {
  const { cluster } = await openRun({ cluster: { nodes: THREE_NODES }, steps: [{ campaign: 'S1' }] }, { everything: true });
  const advance = async () => {
    await cluster.step({ run: 100 });
    await settle();
  };
  await rightClick(node('S2'));
  expect(disabledItems().join()).toContain('no node leads now');
  await advance();
  expect(disabledItems().join()).not.toContain('no node leads now');
  await user.keyboard('{Escape}');

  await cluster.step({ campaign: 'S2' });
  await settle();
  await rightClick(assertDefined(document.querySelector('[data-message]'), 'a message'));
  expect(disabledItems()).toEqual([]);
  await advance();
  expect(disabledItems()).toEqual(Array(5).fill(expect.stringContaining('no longer in flight')));
});

it('changes the network and the disks, switches the tools and the autopilot, and crashes the leader', async () => {
  const network = { latencyMs: [11, 27], loss: 0.05, duplicate: 0.08 } as const;
  const { page, commands } = await openRun(
    { cluster: { nodes: THREE_NODES }, network, disk: { fsyncMs: [3, 7] }, steps: [{ campaign: 'S3' }, { until: { leader: 'S3' } }] },
    { everything: true },
  );
  await clickIn(tools(), 'Network: latency 11–27 ms, loss 5 %');
  expect(textsIn(dialog(), 'output')).toEqual(['11–27 ms', '5 %', '8 %', '3–7 ms']);
  for (const name of ['Latency, highest', 'Disk write, lowest']) {
    const handle = within(dialog()).getByLabelText(name);
    handle.focus();
    fireEvent.keyDown(handle, { key: 'ArrowRight' });
    await settle();
  }
  await clickIn(dialog(), 'Reordering', 'switch');
  expect(commands()).toEqual([
    { type: 'network', link: null, settings: { latencyMs: [11, 28] } },
    { type: 'disk', settings: { fsyncMs: [4, 7] } },
    { type: 'network', link: null, settings: { reorder: false } },
  ]);
  expect(textsIn(dialog(), 'output')).toEqual(['11–28 ms', '5 %', '8 %', '4–7 ms']);
  await user.click(within(tools()).getByText('11–28 ms, loss 5 %'));

  const cutLinks = within(tools()).getByText('Cut links');
  await user.click(cutLinks);
  expect(cutLinks.getAttribute('aria-pressed')).toBe('true');
  await clickIn(labelled('Now'), 'Cancel');
  expect(cutLinks.getAttribute('aria-pressed')).toBe('false');

  expect(textsIn(document.body, 'div[title] > [data-headline]')).toEqual(['S3 leads term 1.']);
  await clickIn(tools(), 'Crash S3');
  expect(commands()).toEqual([{ type: 'crash', node: 'S3' }]);
  expect(within(tools()).getByLabelText('Crash leader').getAttribute('aria-disabled')).toBe('true');

  await openMenu(tools(), 'More tools');
  expect(checkedItems()).toEqual(['Autopilot: off']);
  await choose('Autopilot: lively');
  expect(textOf(screen.getByLabelText('Autopilot'))).toMatch(/^The autopilot is on \(lively\)/);
  await clickIn(screen.getByLabelText('Autopilot'), 'Stop it');
  expect(page.store.getState().autopilot).toBeNull();
});
