/** DOM tests of the stage: its labels, context menus and gestures. */
import { fireEvent, screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { lerpPoint, type Point } from '../../ui/viz/geometry.ts';
import { drawFrame } from './support/time.ts';
import { checkedItems, dialog, disabledItems, menu, message, node, textOf, textsIn } from './support/queries.ts';
import { choose, clickIn, rightClick, user } from './support/input.ts';
import { cutsOf, openRun, THREE_NODES } from './support/runs.ts';
import { settle } from './support/page.tsx';

const nameOf = (element: Element): string | null => element.getAttribute('aria-label');
const stage = (): HTMLElement => screen.getByLabelText('Cluster of 3 nodes');

/** Opens a run of three nodes at 100 ms. S2 leads, and the heartbeats that it sent 20 ms ago arrive in 10 ms. */
function openWithHeartbeats() {
  return openRun({
    cluster: { nodes: THREE_NODES, options: { heartbeatMs: 200, electionTimeoutMs: [400, 600] } },
    network: { latencyMs: [30, 30] },
    steps: [{ campaign: 'S2' }, { quiesce: true }, { run: 80 }, { quiesce: true }, { heartbeat: 'S2' }, { run: 20 }],
  });
}

it('acts on a node from its menu, and labels the node accordingly', async () => {
  const { cluster, page, commands } = await openWithHeartbeats();
  await rightClick(node('S2'));
  expect(nameOf(menu())).toBe('Actions on S2');
  await choose('Send heartbeats now');
  await rightClick(node('S2'), 'Hand over leadership…', 'To S3');
  expect(commands()).toEqual([
    { type: 'heartbeat', node: 'S2' },
    { type: 'transfer', from: 'S2', to: 'S3' },
  ]);
  expect(textsIn(node('S2'), 'text')).toContain('hands over to S3');

  await rightClick(node('S1'), 'Trigger timeout');
  expect(textsIn(node('S1'), 'text')).toEqual(expect.arrayContaining(['S1candidate', '1 vote, needs 2', '2']));
  expect(textsIn(node('S1'), 'title')).toEqual(['S1, candidate', 'S1: granted', 'S2: no reply yet', 'S3: no reply yet']);

  await rightClick(node('S3'), 'Clock at 2×');
  await rightClick(node('S3'));
  expect(checkedItems()).toEqual(['Clock at 2×']);
  await choose('Make it slow…');
  expect(checkedItems()).toEqual(['Normal speed']);
  await choose('Slow disk');
  expect(commands().at(-1)).toEqual({ type: 'slow', node: 'S3', settings: { fsyncMs: [200, 600], waitsForDisk: true } });
  await cluster.step({ partition: [['S3'], 'rest'] });
  expect(nameOf(node('S3'))).toBe('S3, slow follower, clock 2×, term 1, log up to 1, no link to S1 and S2');
  await rightClick(node('S3'), 'Reconnect');
  expect(cutsOf(page)).toEqual([]);
  await rightClick(node('S3'), 'Write or read…');
  await drawFrame();
  expect(screen.getByLabelText('Target node')).toHaveProperty('value', 'node S3');
});

it('backs up, wipes and restores a disk from its menu, and restores only while the node is down', async () => {
  const { commands } = await openWithHeartbeats();
  await rightClick(node('S3'), 'Disk…');
  expect(nameOf(menu())).toBe('S3’s disk');
  expect(disabledItems()).toEqual(
    ['Restore the backup', 'Lose the last write', 'Replace the node', 'Recover as the only voter'].map((item) => `${item}: crash it first`),
  );
  await choose('Make a backup');
  await rightClick(node('S3'), 'Disk…', 'Wipe the disk');
  expect(nameOf(node('S3'))).toBe('S3, down, term 0, log up to 0');
  await rightClick(node('S3'), 'Disk…', 'Restore the backup');
  expect(nameOf(node('S3'))).toBe('S3, down, term 1, log up to 1');
  expect(commands()).toEqual([
    { type: 'keepDisk', node: 'S3', as: 'S3.bak' },
    { type: 'crash', node: 'S3' },
    { type: 'wipe', node: 'S3' },
    { type: 'restoreDisk', node: 'S3', from: 'S3.bak' },
  ]);
});

it('acts on a message, and cuts each direction of a link, from their menus', async () => {
  const { page, commands } = await openWithHeartbeats();
  const heartbeat = message('AppendEntries S2 to S3');
  expect(nameOf(heartbeat)).toBe('AppendEntries S2 to S3, heartbeat, arrives in 10 ms');
  await rightClick(heartbeat, 'Delay by 50 ms');
  expect(nameOf(heartbeat)).toBe('AppendEntries S2 to S3, heartbeat, arrives in 60 ms');
  await rightClick(heartbeat, 'Hold');
  await rightClick(heartbeat);
  expect(disabledItems()).toEqual(['Hold: it’s already held', 'Delay by 50 ms: it’s already held']);
  await choose('Duplicate');
  await rightClick(heartbeat, 'Deliver now');
  const reply = message('AppendEntries reply S3 to S2, accepted');
  await rightClick(reply, 'Drop');
  const [id, replyId] = [heartbeat, reply].map(({ dataset }) => Number(dataset['message']));
  expect(commands().slice(2)).toEqual([
    { type: 'duplicate', message: id },
    { type: 'deliver', message: id },
    { type: 'drop', message: replyId },
  ]);

  const link = screen.getByTestId('link-S1-S3');
  await rightClick(node('S3'), 'Cut or heal one link…');
  expect(textsIn(menu(), '[role=menuitem]')).toEqual(['Link S1–S3', 'Link S2–S3']);
  await choose('Link S1–S3');
  expect(disabledItems()).toEqual(['Heal: it isn’t cut']);
  await choose('Cut S1 → S3 only');
  expect(cutsOf(page)).toEqual(['S1>S3']);
  expect(nameOf(node('S1'))).toMatch(/, no link to S3$/);
  await rightClick(link);
  expect(disabledItems()).toEqual(['Cut S1 → S3 only: cut']);
  await choose('Cut S3 → S1 only');
  expect(cutsOf(page)).toEqual(['S3>S1']);
  await rightClick(link, 'Cut both ways');
  expect(cutsOf(page)).toEqual(['S1>S3', 'S3>S1']);
  await rightClick(node('S3'), 'Cut or heal one link…');
  await choose('Link S1–S3, cut');
  await choose('Heal S1 → S3 only');
  expect(cutsOf(page)).toEqual(['S3>S1']);
  await rightClick(node('S3'), 'Cut or heal one link…');
  expect(textsIn(menu(), '[role=menuitem]')).toEqual(['Link S1–S3, cut S3 → S1', 'Link S2–S3']);
  await choose('Link S1–S3, cut S3 → S1');
  await choose('Heal');
  expect(cutsOf(page)).toEqual([]);
});

/** Returns the position of a node or a message in the window. */
function positionOf(mark: Element): Point {
  const [x = NaN, y = NaN] = (
    mark
      .querySelector(':scope > g[transform]')
      ?.getAttribute('transform')
      ?.match(/[\d.]+/g) ?? []
  ).map(Number);
  const scale = stage().parentElement?.clientWidth ?? NaN;
  const width = Number(stage().getAttribute('viewBox')?.split(' ')[2]);
  return { x: (x * scale) / width, y: (y * scale) / width };
}

const mouseAt = ({ x, y }: Point) => ({ clientX: x, clientY: y, pointerId: 1, pointerType: 'mouse' });

/** Presses the mouse on `target` at `from`, and moves it to `to`. Returns a function that releases it. */
async function drag(target: Element, from: Point, to: Point, altKey = false): Promise<() => Promise<void>> {
  fireEvent.pointerDown(target, { ...mouseAt(from), altKey });
  fireEvent.pointerMove(target, mouseAt(to));
  await settle();
  return () => {
    fireEvent.pointerUp(target, mouseAt(to));
    return settle();
  };
}

it('delays, drops and copies messages and cuts links by pointer, and selects by keyboard', async () => {
  const { page, commands } = await openWithHeartbeats();
  const [s1, s2, s3] = [positionOf(node('S1')), positionOf(node('S2')), positionOf(node('S3'))];
  const [toS1, toS3] = [message('AppendEntries S2 to S1'), message('AppendEntries S2 to S3')];
  let release = await drag(toS1, positionOf(toS1), lerpPoint(s2, s1, 0.3));
  const byMs = Number(/^delay by (\d+) ms$/.exec(textOf(screen.getByTestId('message-drag')))?.[1]);
  await release();
  release = await drag(toS3, positionOf(toS3), s1);
  expect(textOf(screen.getByTestId('message-drag'))).toBe('drop');
  await release();
  await user.keyboard('{Alt>}');
  await user.click(toS1);
  await user.keyboard('{/Alt}');
  expect(commands()).toEqual([
    { type: 'delay', message: Number(toS1.dataset['message']), byMs },
    { type: 'drop', message: Number(toS3.dataset['message']) },
    { type: 'duplicate', message: Number(toS1.dataset['message']) },
  ]);

  // This line crosses both links of S3.
  const [nearS1, nearS2] = [lerpPoint(s3, s1, 0.5), lerpPoint(s3, s2, 0.5)];
  const line = [lerpPoint(nearS1, nearS2, -0.3), lerpPoint(nearS1, nearS2, 1.3)] as const;
  release = await drag(stage(), ...line, true);
  await user.keyboard('{Escape}');
  await release();
  expect(cutsOf(page)).toEqual([]);
  release = await drag(stage(), ...line, true);
  await release();
  expect(textsIn(screen.getByLabelText('Network partitioned: S1 and S2; S3'), 'tspan')).toEqual(['partitioned', 'at 0.100 s']);
  await user.click(screen.getByTestId('link-S1-S3'));
  expect(cutsOf(page)).toEqual(['S2>S3', 'S3>S2']);
  await rightClick(assertDefined(screen.getAllByText('Drag to change the cut')[0], 'an end of the cut'), 'Heal these links');
  expect(cutsOf(page)).toEqual([]);

  node('S1').focus();
  await user.keyboard('{ArrowLeft}{ArrowUp}{ArrowRight}{Enter}');
  expect(THREE_NODES.map((id) => node(id).getAttribute('aria-pressed'))).toEqual(['false', 'false', 'true']);
  await user.click(stage());
  expect(screen.queryByTestId('inspector')).toBeNull();
  node('S2').focus();
  await user.keyboard('{Shift>}{F10}{/Shift}');
  await choose('Crash');
  expect(commands().at(-1)).toEqual({ type: 'crash', node: 'S2' });
});

it('labels nodes, entries in flight and requests, and leads from the help on symbols to the list of keys', async () => {
  const { cluster } = await openWithHeartbeats();
  await cluster.write('x', 'fig');
  await cluster.step({ propose: { to: 'S2', set: ['y', 'lime'] } });
  const labels = [...stage().querySelectorAll('[role=button], [role=img]')].map(nameOf);
  expect(labels).toEqual([
    'Client of S2: x = fig, got OK; y = lime, waiting',
    'S1, follower, term 1, log up to 2',
    'S2, leader, term 1, log up to 3',
    'S3, follower, term 1, log up to 2',
    'AppendEntries S2 to S1, 1 entry, arrives in 30 ms',
    'AppendEntries S2 to S3, 1 entry, arrives in 30 ms',
  ]);
  expect(textsIn(screen.getByTestId('client-S2'), 'text')).toEqual(['x = fig', 'got OK', 'y = lime', 'waiting']);
  expect(textsIn(within(stage()).getByLabelText('Messages'), 'text')).toEqual(['entry 3']);
  // The write took one round trip, so the last heartbeats left 80 ms ago.
  expect(textsIn(node('S2'), 'text')).toEqual(['S2leader', 'heartbeat in 120 ms', 'term', '1']);
  for (const key of ['a', 'b', 'c']) await cluster.step({ propose: { to: 'S2', set: [key, '1'] } });
  expect(nameOf(screen.getByTestId('client-S2'))).toBe('Client of S2: y = lime, waiting; a = 1, waiting; b = 1, waiting; c = 1, waiting');
  await cluster.step({ propose: { to: 'S2', set: ['d', '1'] } });
  expect(nameOf(screen.getByTestId('client-S2'))).toBe('Client of S2: 2 earlier, waiting; b = 1, waiting; c = 1, waiting; d = 1, waiting');

  await user.keyboard('?');
  await clickIn(dialog(), /^More help/);
  expect(textOf(dialog())).toContain('Draw a line across the stage to cut the links that it crosses.');
});
