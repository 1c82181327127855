import { expect, it } from 'vitest';
import type { ScenarioDocument, StepDocument } from '../../trace/scenario.ts';
import { scenarioToPlaywrightTest, stepToPlaywrightLines } from './playwrightExport.ts';

it('exports scenario steps as Playwright fixture calls, with comments and escaped strings', () => {
  const made = scenarioToPlaywrightTest({
    version: 1,
    name: 'S1’s "last" write',
    seed: 7,
    cluster: { nodes: ['S1', 'S2', 'S3'], options: { preVote: true } },
    steps: [
      { run: 312.5 },
      { crash: 'S1', note: 'it leads' },
      { partition: [['S2'], ['S3']] },
      { propose: { to: 'S2', set: ["it's", 'a "b" \\'] } },
      { runEvents: 3, until: 400 },
      { heal: true },
    ],
  });
  expect(made).toBe(`import { expect, test } from 'raft-playground/playwright';

test('S1’s "last" write', async ({ cluster }) => {
  await cluster.open({ nodes: 3, seed: 7, options: { preVote: true } });
  await cluster.run(312.5);
  // it leads
  await cluster.crash('S1');
  await cluster.partition(['S2'], ['S3']);
  await cluster.startWrite('it\\'s', 'a "b" \\\\', { to: 'S2' });
  await cluster.step({ runEvents: 3, until: 400 });
  await cluster.heal();
  await expect(cluster).toHoldEveryProperty();
});
`);
});

it.each<[StepDocument, string]>([
  [{ restart: 'S1' }, "restart('S1')"],
  [{ restart: { node: 'S1', options: { preVote: true } } }, "restart('S1', { options: { preVote: true } })"],
  [{ wipe: 'S1' }, "wipe('S1')"],
  [{ replace: 'S1' }, "replace('S1')"],
  [{ pause: 'S1' }, "pause('S1')"],
  [{ resume: 'S1' }, "resume('S1')"],
  [{ campaign: 'S1' }, "timeout('S1')"],
  [{ read: { to: 'S2', key: 'x' } }, "startRead('x', { from: 'S2' })"],
  [{ read: { to: 'S2', key: 'x', mode: 'lease' } }, "startRead('x', { from: 'S2', mode: 'lease' })"],
  [{ transfer: { from: 'S1', to: 'S2' } }, "step({ transfer: { from: 'S1', to: 'S2' } })"],
])('exports %j with all its fields', (step, call) => {
  expect(scenarioToPlaywrightTest({ version: 1, cluster: { nodes: ['S1', 'S2'] }, steps: [step] })).toContain(`await cluster.${call};`);
});

it('exports the nodes’ initial state', () => {
  const made = scenarioToPlaywrightTest({ version: 1, cluster: { nodes: [{ id: 'S1', term: 2, log: [1, 2] }, 'S2'] } });
  expect(made).toContain("open({ nodes: [{ id: 'S1', term: 2, log: [1, 2] }, 'S2'] })");
});

it('exports an exact scenario as an embedded document followed by playToEnd()', () => {
  const steps = [{ campaign: 'S1' }, { crash: 'S1' }, { runEvents: 1 }];
  const made = scenarioToPlaywrightTest({ version: 1, cluster: { nodes: ['S1'] }, exact: true, steps });
  const [, source = ''] = /open\(([^]*)\);\n {2}await cluster\.playToEnd\(\);\n {2}await expect/.exec(made) ?? [];
  expect(source.replace(/\s/g, '')).toBe(
    "{scenario:{version:1,cluster:{nodes:['S1']},exact:true,steps:[{campaign:'S1'},{crash:'S1'},{runEvents:1},],},}",
  );
});

it('exports let as a variable, repeat as a loop and expect as assertions', () => {
  const old = { who: 'old' };
  const document: ScenarioDocument = {
    version: 1,
    cluster: { nodes: ['S1', 'S2', 'S3'] },
    disk: { fsyncMs: [2, 6] },
    steps: [
      { until: { leader: { not: null } } },
      { let: { old: { who: 'leader' } } },
      { partition: [[old], 'rest'] },
      { repeat: 2, steps: [{ propose: { to: old, set: ['k{i}', 'v'] } }] },
      { until: { leaders: { length: 2 } }, within: 900 },
      { expect: { node: { id: old, role: 'leader' }, everyNode: { state: { k1: { absent: true } } } } },
    ],
  };
  expect(scenarioToPlaywrightTest(document)).toContain(`
  const old = await cluster.leader();
  await cluster.cutOff(old);
  for (let i = 1; i <= 2; i++) {
    await cluster.startWrite(\`k\${i}\`, 'v', { to: old });
  }
  await cluster.until({ leaders: { length: 2 } }, { within: 900 });
  const now = await cluster.now();
  expect(now.nodes[old].role).toBe('leader');
  for (const node of await cluster.upNodes()) {
    expect(node.state.k1, node.id).toBeUndefined();
  }
`);
  expect([1, 2].map((i) => stepToPlaywrightLines(document, i))).toEqual([
    ['const old = await cluster.leader();'],
    ['await cluster.cutOff(old);'],
  ]);
});

it('takes its title from the last assertion, and explains a wait that has no method of its own', () => {
  const steps = [
    { until: { leaders: { length: 1 } } },
    { until: { agree: [] } },
    { until: { agree: ['S1'] }, within: 50 },
    { until: { time: 9 } },
    { until: { agree: [] } },
  ];
  const made = scenarioToPlaywrightTest(
    { version: 1, cluster: { nodes: ['S1'] }, disk: { fsyncMs: [2, 6] }, steps },
    { describe: (expectation) => `the ${Object.keys(expectation).join()}\nis right` },
  );
  expect(made).toContain("test('the time is right',");
  expect(made).toContain(`
  await cluster.agreement();
  await cluster.agreement('S1', { within: 50 });
  // Wait until the time
  // is right.
  await cluster.until({ time: 9 });
`);
});
