import { describe, expect, it, test } from 'vitest';
import { clusterOptionDescriptors } from '../../session/facts/optionTable.ts';
import { defaultRaftOptions } from '../../trace/run.ts';
import { plainText } from '../text.ts';
import { formValidationWords } from './formWords.ts';
import { autoClientWords } from './autoClientWords.ts';
import { membershipEditorWords, newRunWords, raftOptionWords } from './runWords.ts';

describe('the description of a membership change', () => {
  const said = (fact: Parameters<typeof membershipEditorWords.plan>[0]) => plainText(membershipEditorWords.plan(fact));

  it('names who catches up, and the leader that steps down', () => {
    const consequences = { catchUp: ['S4', 'S5'], stepsDown: 'S1' };
    expect(said({ kind: 'joint', consequences, steps: [] })).toMatchInlineSnapshot(
      `"The leader writes two entries. The first needs a majority of the old voters and a majority of the new ones. The second has only the new list (paper §6). S4 and S5 catch up first (dissertation §4.2.1). S1 leads, but won’t be a voter. It will step down when the change is committed (dissertation §4.2.2)."`,
    );
    expect(said({ kind: 'single', consequences: { catchUp: ['S4'], stepsDown: null }, steps: [] })).toMatch(
      /\(dissertation §4\.1\)\. S4 catches up first \(dissertation §4\.2\.1\)\.$/,
    );
    expect(said({ kind: 'single', consequences: { catchUp: [], stepsDown: null }, steps: [] })).toMatch(
      /overlaps every old one \(dissertation §4\.1\)\.$/,
    );
  });

  it('says why a leader would refuse the change', () => {
    expect(said({ kind: 'refused', because: { is: 'severalVoters', moved: ['S2', 'S4'] }, steps: [] })).toMatchInlineSnapshot(
      `"A leader refuses this. Without joint consensus only one voter can change at a time, and this changes 2: S2 and S4 (dissertation §4.1)."`,
    );
    expect(said({ kind: 'refused', because: { is: 'noVoter' }, steps: [] })).toContain('at least one voter.');
  });

  it('says which configuration is in force', () => {
    const config = { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: ['S4'] };
    expect(plainText(membershipEditorWords.now({ config, index: 7, committed: false }))).toMatchInlineSnapshot(
      `"Now S1, S2 and S3 vote; S4 listens. That comes from entry 7, which isn’t committed yet."`,
    );
    expect(plainText(membershipEditorWords.now({ config: { ...config, voters: [] }, index: 0, committed: true }))).toMatchInlineSnapshot(
      `"No configuration yet."`,
    );
  });
});

test('each option is described in a sentence or two', () => {
  for (const { key } of clusterOptionDescriptors) expect(raftOptionWords.table[key].sentence).toMatch(/^[A-Z][^.]*\.( [A-Z][^.]*\.)?$/);
});

test('option values are formatted with words and units', () => {
  const changed = { ...defaultRaftOptions, membership: 'single', maxInflightAppends: 4 } as const;
  const told = Object.fromEntries(clusterOptionDescriptors.map((entry) => [entry.key, raftOptionWords.value(entry, changed)]));
  expect(told).toMatchObject({
    preVote: 'off',
    fastBacktracking: 'on',
    snapshotThreshold: 'never',
    membership: 'one by one',
    maxInflightAppends: '4',
    clockDriftBound: '10 %',
    hashicorpTimers: 'off',
  });
  const threshold = clusterOptionDescriptors.find(({ key }) => key === 'snapshotThreshold');
  const every = (entries: number) => threshold && raftOptionWords.value(threshold, { ...defaultRaftOptions, snapshotThreshold: entries });
  expect([every(8), every(1)]).toEqual(['8 entries', '1 entry']);
});

test('the hint for a cluster size says how many failures it tolerates', () => {
  expect([3, 4, 5, 8].map(newRunWords.gives)).toMatchInlineSnapshot(`
    [
      "Three nodes keep working while one is down.",
      "Four nodes keep working while one is down, just like three.",
      "Five nodes keep working while two are down.",
      "Eight nodes keep working while three are down, just like seven.",
    ]
  `);
});

test('a form’s errors and warnings name the field, the limits and the value', () => {
  expect([
    formValidationWords.number({ where: 'Nodes', low: 1, high: 9, whole: true, unit: '', found: '10' }),
    formValidationWords.number({ where: 'Seed', low: 0, high: null, whole: true, unit: '', found: '-1' }),
    formValidationWords.number({
      where: formValidationWords.lowest('Disk write'),
      low: 0,
      high: 60_000,
      whole: false,
      unit: ' ms',
      found: null,
    }),
    formValidationWords.lowAboveHigh('Latency', 50, 20),
    newRunWords.warnings.rareHeartbeat(160, 150),
    autoClientWords.form.length('Key', 256, 0),
  ]).toMatchInlineSnapshot(`
    [
      "Nodes: expected a whole number from 1 to 9, found “10”.",
      "Seed: expected a whole number of at least 0, found “-1”.",
      "Disk write, lowest: expected a number from 0 to 60000 ms, found nothing.",
      "Latency: the lowest (50 ms) is above the highest (20 ms). Swap them, or raise the highest.",
      "Followers will time out between heartbeats: 160 ms is at least as long as the shortest election timeout, 150 ms.",
      "Key: expected 1 to 256 characters, found nothing.",
    ]
  `);
});
