/**
 * Compares scenarios from the library with their golden transcripts, which have one readable line per event and are reviewed as
 * diffs. After an intended change, `UPDATE_GOLDEN=1 npx vitest run src/testing/golden.test.ts` rewrites them.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ruleDescriptions } from '../raft/ruleDescriptions.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { runScenario } from '../scenarios/runner.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { TraceEvent } from '../trace/event.ts';
import { citedRuleOfEvent } from '../trace/citedRule.ts';
import { listEventSideEffects } from '../i18n/en/events/eventEffects.ts';
import { englishWords } from '../i18n/en/en.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { plainText } from '../i18n/text.ts';

const told = [
  'figure-7',
  'figure-8-overwritten',
  'figure-8-committed',
  'old-leader-returns',
  'split-vote',
  'lost-vote',
  'vote-once',
  'crash-before-fsync',
  'duplicate-and-reordered',
  'rebuild-slow',
  'dict',
  'snapshot-chunks',
  'joint-consensus',
  'change-before-own-commit',
  'removed-leader',
  'prevote-behind',
  'stickiness',
  'transfer',
  'read-index-waits',
  'lease-read',
  'exactly-once',
];

function line(event: TraceEvent): string {
  const clauses = [{ text: englishWords.happened(event), rule: citedRuleOfEvent(event) }, ...listEventSideEffects(event)].map(
    ({ text, rule }) => `${plainText(text)}${rule === null ? '' : ` [${ruleDescriptions[rule].section}]`}`,
  );
  const place = `${String(event.id).padStart(4)} ${String(event.time).padStart(9)} ${(event.node ?? '–').padEnd(3)}`;
  return `${place} ${clauses.join(' · ')}`;
}

function transcript(id: string): string {
  const entry = libraryScenarios.find((each) => each.id === id);
  const scenario = decodeScenario(entry?.text ?? '');
  const lines: string[] = [];
  const world = createSameThreadSimulation(scenario.setup, { listener: (event) => lines.push(line(event)) });
  runScenario(scenario, world, englishScenarioReasonFormatter);
  return `${scenario.name ?? id}\n\n${lines.join('\n')}\n`;
}

describe('golden transcripts', () => {
  it.each(told)('%s', (id) => {
    const file = join(import.meta.dirname, 'golden', `${id}.txt`);
    const now = transcript(id);
    if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(file, now);
    expect(now).toBe(readFileSync(file, 'utf8'));
  });
});
