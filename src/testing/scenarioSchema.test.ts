/**
 * Checks docs/scenario.schema.json, which editors use to complete and validate scenario files. It must match the format's
 * TypeScript types and never be stricter than the parser. `FULL=1 UPDATE_SCHEMA=1 npm run unit --
 * src/testing/scenarioSchema.test.ts` regenerates it.
 */
import { Ajv } from 'ajv';
import { readFileSync, writeFileSync } from 'node:fs';
import { createGenerator } from 'ts-json-schema-generator';
import { expect, it } from 'vitest';
import { generateMutatedScenario } from '../cli/formatFuzz/mutate.ts';
import { ScenarioError } from '../scenarios/decode/reader.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { parseJson } from '../scenarios/decode/json.ts';
import { onlyInFullTier, chooseByTestTier } from './sweep.ts';

const file = 'docs/scenario.schema.json';

onlyInFullTier(it)('the JSON schema is up to date with the TypeScript types', () => {
  const schema = createGenerator({
    path: 'src/trace/scenario.ts',
    type: 'ScenarioDocument',
    tsconfig: 'tools/tsconfig/core.json',
    skipTypeCheck: true,
  }).createSchema('ScenarioDocument');
  const now = `${JSON.stringify(schema)}\n`;
  if (process.env['UPDATE_SCHEMA'] === '1') writeFileSync(file, now);
  expect(readFileSync(file, 'utf8')).toBe(now);
});

it('the JSON schema accepts what the parser accepts, and rejects unknown step keys', () => {
  const isValid = new Ajv({ strict: false }).compile(JSON.parse(readFileSync(file, 'utf8')) as object);
  const documents = chooseByTestTier(60, 1500);
  let read = 0;
  for (let number = 1; number <= documents; number += 1) {
    const text = generateMutatedScenario(number);
    if (!isRead(text)) continue;
    read += 1;
    expect(isValid(parseJson(text)), `document ${number}: ${JSON.stringify(isValid.errors?.[0])}`).toBe(true);
  }
  expect(read).toBeGreaterThan(documents / 3);
  const withStep = (step: object): object => ({ $schema: './scenario.schema.json', version: 1, cluster: { nodes: ['S1'] }, steps: [step] });
  expect(isRead(JSON.stringify(withStep({ crash: 'S1' })))).toBe(true);
  expect(isValid(withStep({ crash: 'S1' }))).toBe(true);
  const steps = [
    { let: { a: { who: 'follower', nth: 2 } } },
    { crash: { who: 'a' } },
    { until: { agree: [], leader: { not: null } }, within: 5 },
  ];
  expect(isValid(withStep({ repeat: 2, steps }))).toBe(true);
  expect(isValid(withStep({ repeat: 2, steps: [{ until: { agreed: [] } }] }))).toBe(false);
  expect(isValid(withStep({ crush: 'S1' }))).toBe(false);
});

function isRead(text: string): boolean {
  try {
    decodeScenario(text);
    return true;
  } catch (error) {
    if (error instanceof ScenarioError) return false;
    throw error;
  }
}
