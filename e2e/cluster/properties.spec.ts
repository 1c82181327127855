import { readFile } from 'node:fs/promises';
import type { ScenarioDocument } from '../../src/trace/scenario.ts';
import { expect, test } from '../support/cluster.ts';

test(
  'toHoldEveryProperty names the property that a known bug violates, and passes without the bug',
  { tag: '@full' },
  async ({ sharedCluster: cluster }) => {
    const scenario = await readFile(new URL('../../src/scenarios/zoo/21-half-is-enough.json', import.meta.url), 'utf8');
    await cluster.open({ scenario });
    await cluster.until(({ violations }) => violations.length > 0);
    const judged = Promise.resolve(expect(cluster).toHoldEveryProperty());
    await expect(judged).rejects.toThrow(/^Election Safety, at \d+/);

    const { version, cluster: setup, network, steps } = JSON.parse(scenario) as ScenarioDocument;
    await cluster.open({ scenario: { version, cluster: { ...setup, bugs: [] }, ...(network && { network }), ...(steps && { steps }) } });
    await expect(cluster.until(({ violations }) => violations.length > 0)).rejects.toThrow('nothing more happens by itself');
    await expect(cluster).toHoldEveryProperty();
  },
);

test('a scenario has no verdict until it is played, with `.not` or without', { tag: '@full' }, async ({ sharedCluster: cluster }) => {
  const holds = async (): Promise<void> => expect(cluster).toHoldEveryProperty();
  const breaks = async (): Promise<void> => expect(cluster).not.toHoldEveryProperty();
  await cluster.open({ scenario: await readFile(new URL('../../src/scenarios/zoo/01-commits-old-term.json', import.meta.url), 'utf8') });
  await expect(holds()).rejects.toThrow('cluster.playToEnd()');
  await expect(breaks()).rejects.toThrow('cluster.playToEnd()');
  await cluster.playToEnd();
  await breaks();

  // This bug breaks no property. It keeps S3 from leading, which the scenario expects.
  await cluster.open({ link: '#bug=restarts-timer-on-every-request' });
  await expect(cluster.playToEnd()).rejects.toThrow('step 3 of 3 (steps[2]): nodes.S3.role: expected "leader", got "follower"');
  await expect(holds()).rejects.toThrow('expected "leader"');
  await expect(breaks()).rejects.toThrow('expected "leader"');

  await cluster.open({ link: '#scenario=figure-8-overwritten' });
  await cluster.playToEnd();
  await holds();
  await expect(breaks()).rejects.toThrow('Every property holds');
});

test('a run opened again from its link or its scenario is the same run', { tag: '@full' }, async ({ cluster }) => {
  const leader = await cluster.leader();
  await cluster.write('x', '1');
  await cluster.crash(leader);
  await cluster.leader();
  const before = await cluster.now();
  const [link, scenario] = [await cluster.link(), await cluster.scenario()];
  expect(await cluster.open({ link })).toEqual(before);
  expect((await cluster.open({ scenario })).event).toBe(0);
  expect(await cluster.until(({ event }) => event === before.event)).toEqual(before);
});
