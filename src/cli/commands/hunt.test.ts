/** Tests that the options of `hunt` reach the fuzzer and choose the output. src/testing/fuzz tests what it finds. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import * as fuzzer from '../../fuzzer/fuzzer.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runWith } from '../parser/command.testkit.ts';
import { findCounterexampleCommand } from './hunt.ts';

const folder = mkdtempSync(join(tmpdir(), 'hunt-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

const { runFuzzer } = fuzzer;

/** Returns the searches that a command line asks for, without running them. */
async function searchesOf(...args: string[]) {
  const search = vi.spyOn(fuzzer, 'runFuzzer').mockImplementation((target, seed) => runFuzzer(target, seed, { runs: 0 }));
  await runWith(findCounterexampleCommand, args, {});
  return search.mock.calls.map(([target, seed, budget]) => ({ target, seed, budget }));
}

it('--bug, --faults, --seed, --runs and --events define the search', async () => {
  const args = '--bug half-is-enough --bug votes-blindly --faults clocks,crashes --seed 42 --runs 7 --events 9';
  expect(await searchesOf(...args.split(' '))).toEqual([
    { target: { bugs: ['half-is-enough', 'votes-blindly'], faults: ['crashes', 'clocks'] }, seed: 42, budget: { runs: 7, events: 9 } },
  ]);
});

it('--nodes and --rule say where the user’s code runs', async () => {
  const [file, text] = [join(folder, 'rule.js'), 'export function logIsUpToDate() { return true; }'];
  writeFileSync(file, text);
  expect(await searchesOf(file, '--nodes', 'S1,S3', '--rule', 'logIsUpToDate')).toMatchObject([
    { target: { code: { text, nodes: ['S1', 'S3'], rule: 'logIsUpToDate' } } },
  ]);
});

it('--json and --as print the counterexample in their format on a terminal too', async () => {
  vi.spyOn(fuzzer, 'runFuzzer').mockImplementation((target, seed) => runFuzzer(target, seed, { polish: 0 }));
  const printedWith = async (...args: string[]): Promise<string> => {
    let printed = '';
    await runWith(findCounterexampleCommand, ['half-is-enough', ...args], { isInteractive: true, print: (text) => (printed += text) });
    return printed;
  };
  expect(decodeScenario(await printedWith('--json')).setup.cluster.bugs).toEqual(['half-is-enough']);
  expect(await printedWith('--as', 'test')).toMatch(/^import .*playwright/m);
});
