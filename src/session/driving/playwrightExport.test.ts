import { expect, it } from 'vitest';
import { scenarioToPlaywrightTest } from './playwrightExport.ts';

it('says what was done as somebody would write it', () => {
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
  await cluster.crash('S1');
  await cluster.partition(['S2'], ['S3']);
  await cluster.step({ propose: { to: 'S2', set: ['it\\'s', 'a "b" \\\\'] } });
  await cluster.step({ runEvents: 3, until: 400 });
  await cluster.heal();
  await expect(cluster).toHoldEveryProperty();
});
`);
});

it('keeps nodes as they begin', () => {
  const made = scenarioToPlaywrightTest({ version: 1, cluster: { nodes: [{ id: 'S1', term: 2, log: [1, 2] }, 'S2'] } });
  expect(made).toContain("open({ nodes: [{ id: 'S1', term: 2, log: [1, 2] }, 'S2'] })");
});

it('keeps steps that act between two events of one moment as a scenario, and plays it', () => {
  const steps = [{ campaign: 'S1' }, { crash: 'S1' }, { runEvents: 1 }];
  const made = scenarioToPlaywrightTest({ version: 1, cluster: { nodes: ['S1'] }, exact: true, steps });
  const [, source = ''] = /open\(([^]*)\);\n {2}await cluster\.playToEnd\(\);\n {2}await expect/.exec(made) ?? [];
  expect(source.replace(/\s/g, '')).toBe(
    "{scenario:{version:1,cluster:{nodes:['S1']},exact:true,steps:[{campaign:'S1'},{crash:'S1'},{runEvents:1},],},}",
  );
});
