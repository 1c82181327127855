/** DOM tests of the text column of free play: its headline, suggested question, suggested actions and list of writes. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { textOf, textsIn } from './support/queries.ts';
import { clickIn } from './support/input.ts';
import { cutsOf, watchCommands } from './support/runs.ts';
import { openPage } from './support/page.tsx';

it('narrates the suggested writes, partition and crash, and lists what became of each write', async () => {
  const { cluster, page } = await openPage();
  const column = screen.getByLabelText('Now');
  const headline = () => textsIn(column, 'h2').join();
  const turn = () => within(column).getByLabelText('Your turn');
  const act = (label: string | RegExp) => clickIn(turn(), label);
  const writes = () =>
    [...within(column).getByLabelText('Your writes').querySelectorAll('li')].map((write) => [textOf(write), write.dataset['state']]);
  expect(within(column).queryByLabelText('Your turn')).toBeNull();
  await cluster.leader();
  await cluster.agreement();
  const commands = watchCommands(page);
  expect(headline()).toBe('S2 leads term 1.');
  expect(textsIn(turn(), 'button')).toEqual(['Write x = apple', '', 'Crash S2', 'Partition the network']);

  await act(/^Write x\s+=\s+apple$/);
  expect(commands()).toEqual([{ type: 'propose', to: 'S2', command: { set: ['x', 'apple'] } }]);
  expect(textOf(column)).toContain('Paused. Press Play to continue.');
  await cluster.agreement();
  expect(headline()).toBe('x = apple is committed.');
  await act('Partition the network');
  expect(headline()).toBe('S2 and S3 are partitioned from the rest.');
  await act(/^Write x\s+=\s+pear$/);
  await cluster.step({ run: 60 });
  expect(headline()).toBe('x = pear is waiting.');
  expect(textsIn(column, 'p')).toContain('Only two of five nodes have it. It takes three to commit it.');
  expect(writes()[0]).toEqual(['x = pear waiting, on two of five', 'waiting']);
  await cluster.step({ campaign: 'S1' });
  await cluster.step({ until: { nodes: { S1: { commitIndex: 3 } } } });
  await act('Heal the network');
  expect(cutsOf(page)).toEqual([]);
  await cluster.agreement();
  expect(writes()).toEqual([
    ['x = pear deleted from S2 and S3', 'lost'],
    ['x = apple committed, on all five', 'committed'],
  ]);
  await clickIn(column, /^Why was x\s=\spear deleted\?$/);
  expect(textsIn(screen.getByTestId('inspector'), 'h2')).toEqual([
    expect.stringMatching(/^S[23] deletes entry 3: its entry 3 is from term 1,/),
  ]);
  expect(within(column).queryByLabelText('Your turn')).toBeNull();
  await clickIn(column, /^Back: x\s=\spear is gone/);

  await act('Crash S1');
  expect(headline()).toBe('The leader is down.');
  expect(within(turn()).getByRole('button', { name: /^Write x/ }).title).toBe('There’s no leader right now.');
  await act('Restart S1');
  expect(commands().slice(-2)).toEqual([
    { type: 'crash', node: 'S1' },
    { type: 'restart', node: 'S1' },
  ]);
  await clickIn(turn(), 'Write something else');
  expect(textsIn(column, 'h3')).toContain('Your request');
  await clickIn(column, /^Close the request/);
  expect(textsIn(column, 'h3')).not.toContain('Your request');
});
