// Checks the explanation of outages with two faults, on trimmed logs of etcd 3.4.23 that record.ts produced.
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { sampleForTestTier } from '../sweep.ts';
import { formsOfLogs, type InjectedFault, judgeFaultPair } from './judge.ts';

const recordings = Array.from(loadExcerpts('etcdFaultPairs.txt'), ([name, [truth, ...logs]]) => ({
  name,
  faults: JSON.parse(truth?.[1] ?? '') as InjectedFault[],
  forms: formsOfLogs(logs.map(([path, text]): NamedText => [path.slice(name.length + 1), text])),
}));

describe.each(sampleForTestTier(recordings, 4))('$name', ({ faults, forms }) => {
  const filesOf = (form: string): readonly NamedText[] => assertDefined(forms.get(form), form);

  it.each(['whole', 'tail', 'cat'])('names both members, each with its own fault: %s', (form) => {
    expect(judgeFaultPair(filesOf(form), faults)).toMatchObject({ wrong: [], namesBoth: true, isExact: true });
    expect(
      importNamedTexts(filesOf(form))
        .lanes.map(({ label }) => label)
        .toSorted(),
    ).toEqual(['n1', 'n2', 'n3']);
  });

  it('makes no false claim from partial logs', () => {
    expect([...forms].flatMap(([form, files]) => judgeFaultPair(files, faults).wrong.map((claim) => `${form}: ${claim}`))).toEqual([]);
  });

  it('gives each member one state at every time', () => {
    const { memberStates, members, from, until } = assertDefined(importNamedTexts(filesOf('whole')).why[0], 'a report');
    for (const { name } of members) {
      const spans = memberStates.filter(({ member }) => member === name);
      expect([...spans.map((span) => span.from), until]).toEqual([from, ...spans.map((span) => span.until)]);
    }
  });
});

it('judgeFaultPair reports false claims when given the wrong faults', () => {
  const { faults, forms } = assertDefined(recordings[0], 'a recording');
  const others = faults.map((fault): InjectedFault => ({ ...fault, kind: fault.kind === 'freeze' ? 'kill' : 'freeze' }));
  expect(judgeFaultPair(forms.get('whole') ?? [], others).wrong.length).toBeGreaterThanOrEqual(2);
});
