/**
 * Links that core 5 wrote of runs that later cores play differently: a follower that got snapshot after snapshot, and a node
 * that a late reply stalled after it was added again. They open with all their commands, and show the corrected run.
 * Also saved runs and homework answers that core 5 wrote of runs with snapshots.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TestPage } from '../../session/engine/page.testkit.ts';
import { gradeRunAnswer } from '../../session/homework/gradeRunAnswer.ts';
import { readAnswerLink } from '../../session/homework/taskLinks.ts';
import { readRunLink } from '../../session/links/link.ts';
import { fingerprintRun } from '../../session/links/linkContents.ts';
import { parseSavedRun } from '../../session/page/storage/parseSavedRun.ts';
import { RUN_VERSION } from '../../trace/run.ts';

const [snapshots = '', rejoin = ''] = readFileSync(join(import.meta.dirname, 'core5Links.txt'), 'utf8').split('\n');

it.each([
  ['snapshot after snapshot', snapshots],
  ['a late reply from an earlier membership', rejoin],
])('a core 5 link to a run with %s replays all its commands, and its fingerprint differs', async (_fault, address) => {
  const { run, made } = readRunLink(address);
  const commands = run.branches[0]?.commands ?? [];
  const page = new TestPage();
  page.applyUpdate(await page.engine.reopen(run));
  const { frame, events } = page.state;
  expect(page.engine.simulation.toRun().commands).toEqual(commands);
  expect(page.engine.simulation.commandsDone).toBe(commands.length);
  // The page compares these to say that another version of the core made the link.
  expect(made.core).toBeLessThan(RUN_VERSION);
  expect(fingerprintRun(frame, events).mark).not.toBe(made.seen?.mark);
  const [a, , c] = frame.nodes.map(({ commitIndex }) => commitIndex);
  expect((a ?? Infinity) - (c ?? 0)).toBeLessThanOrEqual(1);
});

const answers = readFileSync(join(import.meta.dirname, 'core5Answers.txt'), 'utf8')
  .trimEnd()
  .split('\n')
  .map((link) => readAnswerLink(link.slice(link.indexOf('#'))));

it('a core 5 answer keeps its grade if its run is unchanged, and is graded otherCore if not', () => {
  expect(answers.slice(3).map((answer) => gradeRunAnswer(answer).kind)).toEqual(['passed', 'passed', 'notYet', 'otherCore']);
});

it('an answer to a task whose start has changed since core 5 is graded otherCore, not as tampered with', () => {
  const otherCore = { kind: 'otherCore', core: 5 };
  expect(answers.slice(0, 3).map((answer) => gradeRunAnswer(answer))).toEqual([otherCore, otherCore, otherCore]);
});

it('a core 5 saved run reopens at its saved event, with a notice only if it now plays differently', async () => {
  const remarked: string[][] = [];
  for (const text of readFileSync(join(import.meta.dirname, 'core5Kept.ndjson'), 'utf8')
    .trimEnd()
    .split('\n')) {
    const kept = parseSavedRun(text);
    if (!('run' in kept)) throw new Error(JSON.stringify(kept));
    const page = new TestPage();
    const { remarks = [] } = page.applyUpdate(await page.engine.reopen(kept.run));
    expect(page.state.frame.eventCount).toBe(kept.run.events);
    remarked.push(remarks.map(({ fact }) => fact.kind));
  }
  expect(remarked).toEqual([[], ['playsDifferently']]);
});
