/**
 * Checks backward compatibility: saved and shared runs must replay identically in every later version. The fixtures in this folder
 * come from the first version with links (run version 4, plus four older documents that it had changed) and must never change.
 * The tests override the current defaults, to show that the fixtures don't depend on them.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { TestPage } from '../../session/engine/page.testkit.ts';
import { gradeRunAnswer } from '../../session/homework/gradeRunAnswer.ts';
import type { HomeworkRun } from '../../session/homework/task.ts';
import { parseSavedRun } from '../../session/page/storage/parseSavedRun.ts';
import { readAnswerLink, readTaskLink, writeAnswerLink, writeTaskLink } from '../../session/homework/taskLinks.ts';
import { readRunLink, decompressPayload, writeRunLink } from '../../session/links/link.ts';
import { fingerprintRun } from '../../session/links/linkContents.ts';
import { extractRunFromImage } from '../../session/links/runInImage.ts';
import { type AutoClientSettings, defaultAutoClientSettings } from '../../trace/client.ts';
import type { DiskSettings, NetworkSettings } from '../../trace/command.ts';
import { defaultDiskSettings, defaultNetworkSettings, defaultRaftOptions } from '../../trace/run.ts';
import type { RaftOptions } from '../../raft/types.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { replayRun } from '../replayRun.ts';
import { sampleForTestTier } from '../sweep.ts';

const bytesOf = (file: string): Uint8Array => readFileSync(join(import.meta.dirname, file));
const linesOf = (file: string): string[] =>
  readFileSync(join(import.meta.dirname, file), 'utf8')
    .trimEnd()
    .split('\n');

const otherOptions: RaftOptions = {
  electionTimeoutMs: [400, 700],
  heartbeatMs: 25,
  noOpOnElection: false,
  fastBacktracking: false,
  maxEntriesPerAppend: 1,
  maxInflightAppends: 1,
  probeWithEntries: false,
  preVote: true,
  checkQuorum: true,
  snapshotThreshold: 2,
  snapshotChunkBytes: 7,
  membership: 'single',
  clockDriftBound: 0.5,
  maxSessions: 1,
  hashicorpTimers: false,
  keepEntries: 3,
};
const otherNetwork: NetworkSettings = { mode: 'manual', latencyMs: [70, 90], loss: 0.5, duplicate: 0.5, reorder: false };
const otherDisk: DiskSettings = { fsyncMs: [20, 30], mode: 'manual' };
const otherClient: AutoClientSettings = {
  does: 'set',
  key: 'k',
  reads: 'log',
  session: false,
  thinkMs: [1, 2],
  latencyMs: [1, 2],
  loss: 0.5,
  timeoutMs: 50,
};

const todays = [defaultRaftOptions, defaultNetworkSettings, defaultDiskSettings, defaultAutoClientSettings];
const before = todays.map((each) => ({ ...each }));
beforeAll(() => [otherOptions, otherNetwork, otherDisk, otherClient].forEach((other, i) => Object.assign(todays[i] ?? {}, other)));
afterAll(() => {
  delete (defaultDiskSettings as { mode?: 'manual' }).mode;
  before.forEach((was, i) => Object.assign(todays[i] ?? {}, was));
});

/** Reopens a run at its saved position, and returns its fingerprint. */
async function markOf({ run }: HomeworkRun): Promise<string> {
  const page = new TestPage();
  page.applyUpdate(await page.engine.reopen(run));
  const { frame, events } = page.state;
  expect([frame.time, frame.branches.length]).toEqual([run.time, run.branches.length]);
  return fingerprintRun(frame, events).mark;
}

/** The decoded JSON payload of a link. */
const heldBy = (address: string): unknown => JSON.parse(decompressPayload(address.replace(/^#v1\.[a-z]\./, '')));

/** An old scenario file with its recorded outcome. */
interface EarlierDocument {
  /** Every `expect` held, and no property was violated. */
  readonly ok: boolean;
  /** The violated properties. */
  readonly broken: readonly string[];
  /** Every reason in the state that was printed. */
  readonly says: readonly string[];
  readonly document: { readonly name: string };
}

/** Incorrect violation messages of the first version, which later versions no longer print. */
const untrue: ReadonlySet<string> = new Set([
  'S3 leads term 1 and removed or overwrote entry 2 of its own log, which reached to 2.',
  'S3’s log was cut at 2, having reached to 2: it held entry 2 of term 1, which S1 had committed in term 1.',
  'Entry 3 of term 1 follows an entry of term 2 in S2’s log, but one of term 1 in S2’s.',
  'Entry 4 of term 2 follows a snapshot that ends in term 3 in S2’s log, but an entry of term 2 in S2’s.',
]);
/** No longer reported: its only message, in a single document, is in `untrue`. */
const untold = 'Leader Append-Only';

const documents = linesOf('documents.ndjson').map((line) => JSON.parse(line) as EarlierDocument);

describe.each(sampleForTestTier(documents, 20).map((each) => [each.document.name, each] as const))(
  'the old scenario file “%s”',
  (_name, { ok, broken, says, document }) => {
    it('still has its recorded outcome', () => {
      const scenario = decodeScenario(JSON.stringify(document));
      const { reports, state, ...is } = runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter);
      expect(ok ? reports.filter(({ kind }) => kind !== 'idle') : []).toEqual([]);
      expect(is.ok).toBe(ok);
      // Newer checkers may find more violations.
      expect(state.violations.map(({ property }) => property)).toEqual(
        expect.arrayContaining(broken.filter((property) => property !== untold)),
      );
      const reasons = [...state.requests, ...state.refusals].map(({ reason }) => reason);
      const texts = [...reasons, ...state.violations.map(({ detail }) => detail)];
      expect(texts).toEqual(expect.arrayContaining(says.map((text) => text.replaceAll("'", '’')).filter((text) => !untrue.has(text))));
    });
  },
);

it('an old link opens the same run, and re-encodes to the same payload', async () => {
  for (const address of sampleForTestTier(linesOf('links.txt'), 3)) {
    const link = readRunLink(address);
    expect(await markOf(link), address).toBe(link.made.seen?.mark);
    expect(heldBy(writeRunLink(link))).toEqual(heldBy(address));
  }
});

it.each([
  ['fewer', 1],
  ['more', -1],
])('recorded commands all replay at their times if the core now produces one event %s', async (_, by) => {
  for (const address of sampleForTestTier(linesOf('links.txt'), 3)) {
    const { run } = readRunLink(address);
    const [branch] = run.branches;
    if (branch === undefined || run.branches.length > 1) continue;
    const commands = branch.commands.map((recorded, i) => (i === 0 ? recorded : { ...recorded, afterEvents: recorded.afterEvents + by }));
    const page = new TestPage();
    page.applyUpdate(
      await page.engine.reopen({ ...run, branches: [{ ...branch, commands, endEvents: branch.endEvents + by }], events: 0, time: 0 }),
    );
    page.applyUpdate(await page.engine.seekEvent(Infinity));
    const came: number[] = [];
    replayRun({ ...page.engine.simulation.toRun(), commands }, page.engine.simulation.eventCount, ({ kind, command, time }) => {
      if (kind === 'command' && commands.some((recorded) => recorded.command === command)) came.push(time);
    });
    expect(page.engine.simulation.commandsDone, address).toBe(commands.length);
    expect(came, address).toEqual(commands.map(({ time }) => time));
  }
});

it('an old homework task opens in the same start state', async () => {
  for (const address of linesOf('tasks.txt')) {
    const task = readTaskLink(address);
    expect(await markOf(task.start)).toBe(task.start.made.seen?.mark);
    expect(heldBy(writeTaskLink(task))).toEqual(heldBy(address));
  }
});

it('an old homework answer still passes, and re-encodes to the same payload', () => {
  for (const address of linesOf('answers.txt')) {
    const answer = readAnswerLink(address);
    expect(gradeRunAnswer(answer, readTaskLink(linesOf('tasks.txt')[0] ?? ''))).toMatchObject({ kind: 'passed', actions: 1 });
    expect(heldBy(writeAnswerLink(answer))).toEqual(heldBy(address));
  }
});

it('the run link is extracted from an old PNG and SVG export', () => {
  const [first, second] = linesOf('links.txt');
  expect([extractRunFromImage(bytesOf('run.png')), extractRunFromImage(bytesOf('run.svg'))]).toEqual([first, second]);
});

it('an old run from browser storage reopens at its saved position', async () => {
  for (const text of linesOf('kept.ndjson')) {
    const kept = parseSavedRun(text);
    if (!('run' in kept)) throw new Error(JSON.stringify(kept));
    const { run } = kept;
    const page = new TestPage();
    const { remarks } = page.applyUpdate(await page.engine.reopen(run));
    expect(remarks).toEqual([]);
    expect(page.state.frame).toMatchObject({ time: run.time, eventCount: run.events, branch: run.branch });
  }
});

it('the defaults of omitted scenario fields are unchanged', () => {
  const steps = [
    { startClient: { client: 'c1' } },
    { read: { to: 'S1', key: 'x' } },
    { change: { via: 'S1', voters: ['S1'] } },
    { disk: { mode: 'manual' } },
    { timer: 'S1' },
    { take: 'S1' },
    { compact: { node: 'S1' } },
    { advance: 5 },
    { deliver: {} },
  ];
  const { setup, exact, steps: read } = decodeScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1'] }, steps }));
  expect({ setup, exact }).toEqual({
    setup: {
      seed: 1,
      cluster: {
        nodes: [{ id: 'S1', term: 0, votedFor: null, log: [], commitIndex: 0, up: true }],
        voters: ['S1'],
        learners: [],
        options: {
          electionTimeoutMs: [150, 300],
          heartbeatMs: 50,
          noOpOnElection: true,
          fastBacktracking: true,
          maxEntriesPerAppend: null,
          maxInflightAppends: null,
          probeWithEntries: true,
          preVote: false,
          checkQuorum: false,
          snapshotThreshold: null,
          snapshotChunkBytes: 1024,
          membership: 'joint',
          clockDriftBound: 0.1,
          maxSessions: null,
          hashicorpTimers: false,
          keepEntries: 0,
        },
        bugs: [],
      },
      network: { mode: 'timed', latencyMs: [10, 15], loss: 0, duplicate: 0, reorder: true },
      disk: { fsyncMs: [0, 0] },
    },
    exact: false,
  });
  const settings = {
    does: 'append',
    key: 'list',
    reads: null,
    session: true,
    thinkMs: [100, 300],
    latencyMs: [5, 10],
    loss: 0,
    timeoutMs: 500,
  };
  expect(read.map((step) => ('command' in step ? step.command : step))).toEqual([
    { type: 'startClient', client: 'c1', settings },
    { type: 'read', to: 'S1', key: 'x', mode: 'readIndex' },
    { type: 'change', via: 'S1', voters: ['S1'], learners: [] },
    { type: 'disk', settings: { fsyncMs: [0, 0], mode: 'manual' } },
    { type: 'timer', node: 'S1', which: 'due' },
    { type: 'take', node: 'S1', nth: 1 },
    { type: 'compact', node: 'S1', upTo: null },
    { type: 'advance', node: null, byMs: 5 },
    {
      kind: 'messages',
      action: 'deliver',
      byMs: 0,
      filter: {
        id: null,
        from: null,
        to: null,
        types: null,
        term: null,
        entries: null,
        prevLogIndex: null,
        round: null,
        offset: null,
        nth: null,
        count: null,
        newest: false,
      },
    },
  ]);
});
