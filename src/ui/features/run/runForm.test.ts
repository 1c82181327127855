import { expect, test } from 'vitest';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { defaultRaftOptions, type RunSetup } from '../../../trace/run.ts';
import { englishWords } from '../../../i18n/en/en.ts';
import { raftOptionsToDraft } from '../../state/formDrafts.ts';
import {
  initialRunForm,
  keepHiddenSettings,
  setupToRunForm,
  findMatchingTimingPreset,
  timingPresets,
  type RunForm,
  validateRunForm,
} from './runForm.ts';

const ms = (low: number, high: number) => ({ low: String(low), high: String(high) });
const good: RunForm = {
  election: ms(150, 300),
  heartbeat: '50',
  latency: ms(20, 40),
  fsync: ms(2, 8),
  size: '5',
  seed: '42',
  loss: '0',
  duplicate: '2.5',
  reorder: true,
  options: raftOptionsToDraft({ ...defaultRaftOptions, fastBacktracking: false, maxInflightAppends: 4 }),
  bugs: [],
};
const { forms, run: runWords } = englishWords;
const { fields } = runWords;
const errors = (is: Partial<RunForm>) => validateRunForm({ ...good, ...is }, englishWords).errors.map(({ text }) => text);
const warnings = (is: Partial<RunForm>) => validateRunForm({ ...good, ...is }, englishWords).warnings.map(({ text }) => text);

test('known bugs survive the round trip from form to setup and back', () => {
  const { setup } = validateRunForm({ ...good, bugs: ['half-is-enough'] }, englishWords);
  expect(setup?.cluster.bugs).toEqual(['half-is-enough']);
  expect(setup === null ? null : setupToRunForm(setup).bugs).toEqual(['half-is-enough']);
});

test('the new-run form starts from the defaults or from the current setup, without its bugs', () => {
  const { setup } = validateRunForm(
    { ...good, size: '3', bugs: ['half-is-enough'], options: { ...good.options, preVote: true } },
    englishWords,
  );
  if (setup === null) throw new Error('the form is good');
  expect(initialRunForm('defaults', setup)).toEqual(setupToRunForm(firstVisitSetup));
  expect(initialRunForm('present', setup)).toEqual({ ...setupToRunForm(setup), bugs: [] });
});

test('a valid form converts to a setup and back unchanged', () => {
  const { setup, errors: none, warnings: silent } = validateRunForm(good, englishWords);
  expect(none).toEqual([]);
  expect(silent).toEqual([]);
  expect(setup).toMatchObject({
    seed: 42,
    network: { mode: 'timed', latencyMs: [20, 40], loss: 0, duplicate: 0.025, reorder: true },
    disk: { fsyncMs: [2, 8] },
    cluster: {
      voters: ['S1', 'S2', 'S3', 'S4', 'S5'],
      options: { heartbeatMs: 50, maxEntriesPerAppend: null, maxInflightAppends: 4, fastBacktracking: false },
    },
  });
  if (setup !== null) expect(setupToRunForm(setup)).toEqual(good);
});

test('an error says where, what was expected and what was found', () => {
  expect(errors({ size: '10' })).toEqual([forms.number({ where: fields.size.label, low: 1, high: 9, whole: true, unit: '', found: '10' })]);
  expect(errors({ size: '2.5' })).toHaveLength(1);
  expect(errors({ seed: '-1' })).toEqual([
    forms.number({ where: fields.seed.label, low: 0, high: null, whole: true, unit: '', found: '-1' }),
  ]);
  expect(errors({ heartbeat: '' })).toEqual([
    forms.number({ where: fields.heartbeat.label, low: 1, high: 60_000, whole: false, unit: ' ms', found: null }),
  ]);
  expect(errors({ loss: '101' })).toEqual([
    forms.number({ where: fields.loss.label, low: 0, high: 100, whole: false, unit: ' %', found: '101' }),
  ]);
  expect(errors({ options: { ...good.options, maxInflightAppends: '0' } })).toMatchInlineSnapshot(`
    [
      "Messages in flight: expected a whole number from 1 to 10000 (or nothing for no limit), found “0”.",
    ]
  `);
  expect(errors({ fsync: { low: 'abc', high: '3' } })).toEqual([
    forms.number({ where: forms.lowest(fields.fsync.label), low: 0, high: 60_000, whole: false, unit: ' ms', found: 'abc' }),
  ]);
  expect(errors({ seed: '1e3' })).toHaveLength(1);
});

test('a range whose minimum exceeds its maximum gives an error and no setup', () => {
  expect(errors({ latency: { low: '50', high: '20' } })).toEqual([forms.lowAboveHigh(fields.latency.label, 50, 20)]);
  expect(validateRunForm({ ...good, latency: { low: '50', high: '20' } }, englishWords).setup).toBeNull();
});

test('all errors are reported at once', () => {
  expect(errors({ size: 'x', seed: 'y', heartbeat: 'z' })).toHaveLength(3);
});

test('valid but suspicious values give a warning and still produce a setup', () => {
  const late = validateRunForm({ ...good, heartbeat: '150' }, englishWords);
  expect(late.setup).not.toBeNull();
  expect(late.warnings.map(({ text }) => text)).toEqual([runWords.warnings.rareHeartbeat(150, 150)]);
  expect(warnings({ heartbeat: '120' })).toHaveLength(1);
  expect(warnings({ election: { low: '200', high: '200' } })).toHaveLength(1);
  expect(warnings({ latency: { low: '100', high: '200' } })).toHaveLength(2);
  expect(warnings({ loss: '100' })).toHaveLength(1);
});

test('every preset is valid without a warning, and is recognised again', () => {
  for (const preset of timingPresets) {
    const form = { ...good, ...preset.timing };
    expect(validateRunForm(form, englishWords)).toMatchObject({ errors: [], warnings: [] });
    expect(findMatchingTimingPreset(form)).toBe(preset);
  }
  expect(findMatchingTimingPreset(setupToRunForm(firstVisitSetup))?.name).toBe('playground');
  expect(findMatchingTimingPreset({ ...good, heartbeat: '51' })).toBeNull();
});

test('editing a recording’s settings takes every field of the form, and keeps what the form can’t show', () => {
  const { cluster, network, disk } = firstVisitSetup;
  const present: RunSetup = {
    seed: 1,
    cluster: { ...cluster, nodes: cluster.nodes.map((node) => ({ ...node, term: 7 })) },
    network: { ...network, mode: 'manual' },
    disk: { ...disk, mode: 'manual' },
  };
  const edit = (changes: Partial<RunForm>) =>
    keepHiddenSettings(validateRunForm({ ...good, ...changes }, englishWords).setup ?? expect.unreachable(), present);
  expect(edit({ heartbeat: '35', latency: ms(7, 19), fsync: ms(11, 13), bugs: ['half-is-enough'] })).toMatchObject({
    seed: 42,
    cluster: { nodes: present.cluster.nodes, options: { heartbeatMs: 35 }, bugs: ['half-is-enough'] },
    network: { latencyMs: [7, 19], duplicate: 0.025, mode: 'manual' },
    disk: { fsyncMs: [11, 13], mode: 'manual' },
  });
  expect(edit({ size: '3' }).cluster.nodes.map(({ term }) => term)).toEqual([0, 0, 0]);
});
