import { describe, expect, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import type { Json } from '../trace/scenario.ts';
import { planExperiment } from './trials.ts';
import { builtInExperiment, builtInExperimentJson } from './builtInExperiments.ts';
import { decodeExperiment, isPublishedExperiment, readExperimentFieldValues, parseExperimentFieldInput } from './experimentDefinition.ts';
import { oneMessagePerKind, type RejectionFacts, rejectionFacts, rejectionMessage } from '../scenarios/decode/rejection.testkit.ts';

const LEAST = { version: 1, name: 'More nodes?', measure: 'failover', vary: { nodes: [3, 5] } };
const read = (changes: object) => decodeExperiment(JSON.stringify({ ...LEAST, ...changes }));
const timeouts = assertDefined(builtInExperiment('election-timeout'), 'the question');

describe('an experiment file', () => {
  it.each(Object.keys(builtInExperimentJson))('%s lists what it doesn’t model', (id) => {
    expect(builtInExperiment(id)?.leavesOut.length).toBeGreaterThan(1);
  });

  it('gives a field the same default and range in every built-in experiment, except the published ones', () => {
    const questions = Object.keys(builtInExperimentJson).map((id) => assertDefined(builtInExperiment(id), id));
    const fields = questions.flatMap((question) => (isPublishedExperiment(question) ? [] : question.fields));
    for (const { label: _label, ...each } of fields) expect(fields.find(({ name }) => name === each.name)).toMatchObject(each);
  });

  it('makes a column of each pair of values, the last setting changing fastest', () => {
    const { columns } = planExperiment(read({ vary: { nodes: [3, 5], preVote: [false, true] }, given: { writeMs: [1, 2] } }));
    expect(columns.map(({ settings }) => [settings.nodes, settings.preVote, settings.writeMs])).toEqual([
      [3, false, [1, 2]],
      [3, true, [1, 2]],
      [5, false, [1, 2]],
      [5, true, [1, 2]],
    ]);
  });

  const field = { label: 'a', value: 1 };
  const invalidChanges: readonly (readonly [changes: object, facts: RejectionFacts])[] = [
    [{ measure: 'failovr' }, { path: 'measure', found: '"failovr" "failover"' }],
    [{ given: { roundTrip: 2 } }, { path: 'given.roundTrip', found: '"roundTrip" "roundTripMs"' }],
    [{ given: { handOver: true } }, { path: 'given.handOver', expected: '"failover"' }],
    [{ given: { nodes: 3 } }, { path: 'vary.nodes', found: '"nodes" "given"' }],
    [{ vary: { nodes: [5, 3] } }, { path: 'vary.nodes' }],
    [{ vary: { nodes: [] } }, { path: 'vary.nodes', found: '[]' }],
    [{ vary: { nodes: [3, 99] } }, { path: 'vary.nodes[1]', expected: '≤15' }],
    [{ columns: [{ label: 'a' }] }, { path: 'document', expected: '"vary" "columns"' }],
    [{ advice: 'timeout' }, { path: 'advice', expected: '"vary" "timeoutMs"' }],
    [{ fields: { writeMs: { ...field, range: [2, 9] } } }, { path: 'fields.writeMs.value', expected: '≥2' }],
    [
      { fields: { writeMs: field, roundTripMs: field, stallMs: field, failing: field, timeoutMs: field, lossPercent: field } },
      { path: 'fields', expected: '≤5' },
    ],
    [{ cluster: { nodes: [] } }, { path: 'document' }],
  ];

  it.each(invalidChanges)('refuses %j', (changes, facts) => {
    expect(rejectionFacts(rejectionMessage(() => read(changes)))).toMatchObject(facts);
  });

  it('words each kind of error as a sentence', () => {
    expect(oneMessagePerKind(invalidChanges.map(([changes]) => rejectionMessage(() => read(changes))))).toMatchInlineSnapshot(`
      "measure: expected one of "failover", "stall", "write", "rollingRestart" or "read", found "failovr" (did you mean "failover"?)
      given.roundTrip: expected no other keys than "nodes", "roundTripMs", "lossPercent", "writeMs", "waitsForDisk", "timeoutMs", "heartbeatShare", "timers" and 23 more, found "roundTrip" (did you mean "roundTripMs"?)
      given.handOver: expected a setting that the measure "failover" looks at, found "handOver"
      vary.nodes: expected each setting in one place, found "nodes" in "given" too
      vary.nodes: expected numbers that rise, found [5,3]
      vary.nodes: expected a list of values that is not empty, found []
      vary.nodes[1]: expected a count of at most 15, found 99
      document: expected one of "vary" or "columns", found "vary" and "columns"
      advice: expected "vary" to have "timeoutMs" and nothing else for this advice, found "nodes"
      fields.writeMs.value: expected a time in ms of at least 2, found 1
      fields: expected at most 5 fields, found 6
      document: expected a question, found a scenario"
    `);
  });

  it('may be wrapped in a Markdown code fence, and a syntax error still has the right line number', () => {
    expect(decodeExperiment(`\uFEFF\`\`\`json\r\n${JSON.stringify(LEAST)}\r\n\`\`\`\r\n`)).toEqual(read({}));
    expect(() => decodeExperiment('```json\n{\n  "version" 1\n}\n```')).toThrow('line 3');
  });
});

describe('an experiment’s input field', () => {
  const write = assertDefined(
    timeouts.fields.find(({ name }) => name === 'writeMs'),
    'the field',
  );

  it.each<[string, unknown]>([
    ['20', 20],
    [' 5–95 ms ', [5, 95]],
    ['5-95', [5, 95]],
    ['0.5 to 1.1 s', [500, 1100]],
    ['500ms-2s', [500, 2000]],
    ['1,000', 1000],
    ['1,5', 1.5],
    ['0,125', 0.125],
    ['95-5', [5, 95]],
    ['up to 95', [0, 95]],
    ['< 1.5 s', [0, 1500]],
    ['300us', 0.3],
    ['200 µs-4 ms', [0.2, 4]],
    ['up to 5-95', null],
    ['6 s', null],
    ['1.2.3', null],
    ['', null],
    ['slow', null],
  ])('parses “%s”', (text, value) => {
    expect(parseExperimentFieldInput(write, text)).toEqual(value);
  });

  it('rejects values from a link that are out of range or belong to no field', () => {
    expect(readExperimentFieldValues(timeouts, { path: 'values', value: { nodes: 5 } })).toEqual({ nodes: 5 });
    const rejected = (value: Json) =>
      rejectionFacts(rejectionMessage(() => readExperimentFieldValues(timeouts, { path: 'values', value })));
    expect(rejected({ nodes: 11 })).toEqual({ path: 'values.nodes', expected: '≤9', found: '11' });
    expect(rejected({ preVote: true })).toMatchObject({ path: 'values.preVote', found: '"preVote"' });
  });
});

describe('an experiment’s columns', () => {
  it('move to longer timeouts where stalls need them', () => {
    const ends = (stallMs: number) => {
      const { columns, usual } = planExperiment(timeouts, { stallMs });
      return [columns.length, columns[0]?.values, columns.at(-1)?.values, columns[usual ?? -1]?.values];
    };
    expect(ends(100)).toEqual([14, { timeoutMs: 50 }, { timeoutMs: 2000 }, { timeoutMs: 1000 }]);
    expect(ends(4000)).toEqual([14, { timeoutMs: 400 }, { timeoutMs: 10_000 }, { timeoutMs: 1000 }]);
  });

  it('have no more slow nodes than there are nodes', () => {
    expect(planExperiment(assertDefined(builtInExperiment('slow-nodes'), 'the question'), { nodes: 3 }).columns).toHaveLength(4);
  });
});
