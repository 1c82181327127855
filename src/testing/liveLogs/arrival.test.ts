/** Feeds correct clusters' logs to `LiveLogs` in random chunks. No step may show a violation, and the result must match a file import. */
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import { encode, explainedChanges, importFiles, linesOf, listSamples, newLiveLogs, sampleTexts, violationKinds } from './live.testkit.ts';
import type { LiveLogInput } from '../../importers/live/liveLogs.ts';
import type { LogImportFunction } from '../../importers/live/snapshot.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import { importNamedTexts, type NamedText } from '../../importers/read.testkit.ts';
import { chooseByTestTier } from '../sweep.ts';
import { randomTrace } from '../traceCheck/traces.testkit.ts';

/** Writes a random run of the core as one file of `@raft` lines for each node. */
function simulatedLogs(seed: number): NamedText[] {
  const { events, lanes, messages } = importNamedTexts([['run', randomTrace({ seed, events: 400 })]]);
  const message = (id: number): object => ({ ...messages[id], id });
  return lanes.map(({ node }, lane) => {
    const own = events.filter((event) => event.lane === lane);
    const lines = own.map((event, i) => {
      const {
        kind,
        reported: { role, term, vote, commit, log },
        sends,
        receives,
      } = event;
      // Each line has a time of its own, and a run lasts an hour, so that a line can be minutes late.
      const time = (events.rows.indexOf(own.rows[i] ?? 0) * 3_600_000) / events.length;
      const state = { role, term, vote, commit, logFrom: log?.from, log: log?.terms };
      const ends = { send: sends.map(message), recv: receives === null ? null : message(receives) };
      return `@raft ${JSON.stringify({ t: time, n: node, start: kind === 'start', ...state, ...ends })}\n`;
    });
    return [`${node}.log`, lines.join('')];
  });
}

const systems = ['mongodb', 'nats', 'nuraft', 'rabbitmq3', 'rabbitmq4'].map((name) => `systems/${name}`);
const folders = chooseByTestTier(
  ['etcd-faults/killed'],
  [
    'etcd-text',
    'etcd-zap',
    'hashicorp',
    ...systems,
    ...['etcd-faults', 'incidents'].flatMap((all) => listSamples(all).map((each) => `${all}/${each}`)),
  ],
);
const cases = [
  ...folders.map((name) => ({ name, files: sampleTexts(name) })),
  ...chooseByTestTier([], [2, 3, 4, 6]).map((seed) => ({ name: `simulated run ${seed}`, files: simulatedLogs(seed) })),
];
const options = { seed: 1, endOnFailure: true, numRuns: chooseByTestTier(3, 6) };

/** Each step delivers a percentage of one file. */
const schedules = fc.array(fc.tuple(fc.nat(20), fc.integer({ min: 1, max: 45 })), { minLength: 8, maxLength: 16 });

/** Returns the pieces of a schedule, followed by the rest of each file. Every file starts with one item, which fixes their order. */
function piecesOf(
  files: readonly (readonly string[])[],
  schedule: readonly (readonly [number, number])[],
): { file: number; text: string }[] {
  const rest = files.map((items) => [...items]);
  const everyFile = (percent: number): [number, number][] => files.map((_, file) => [file, percent]);
  return [...everyFile(0), ...schedule, ...everyFile(100)].map(([pick, percent]) => {
    const file = pick % files.length;
    return { file, text: rest[file]?.splice(0, 1 + ((files[file]?.length ?? 0) * percent) / 100).join('') ?? '' };
  });
}

const imports = new Map<string, ImportedTrace>();

/** Different ways of delivery often assemble the same files, byte for byte. Those are imported once. */
const importOnce: LogImportFunction = (files) => {
  const key = JSON.stringify(files.map((file) => ({ ...file, bytes: createHash('sha1').update(file.bytes).digest('hex') })));
  const trace = imports.get(key) ?? importFiles(files);
  imports.set(key, trace);
  return trace;
};

describe.each(cases)('the logs of $name', ({ files }) => {
  afterAll(() => imports.clear());
  const trace = importNamedTexts(files);
  const atOnce = { trace, verdicts: runToCompletion(checkImportedTrace(trace)) };
  const characters = files.map(([, text]) => text.split(''));
  const prefixed = files.map(([name, text]) =>
    linesOf(text).map((line) => (files.length > 1 ? `[pod/${name.replace('.log', '')}/raft] ${line}` : line)),
  );

  function follow(names: readonly string[], pieces: ReturnType<typeof piecesOf>, logs = newLiveLogs(undefined, importOnce)): typeof atOnce {
    const inputs: LiveLogInput[] = names.map((name) => logs.open(name));
    for (const { file, text } of pieces) {
      inputs[file % names.length]?.write(encode(text));
      expect(violationKinds(logs.check())).toEqual([]);
    }
    for (const input of inputs) input.end();
    const checked = logs.check();
    expect([...violationKinds(checked), ...logs.status.discardedViolations]).toEqual([]);
    return checked;
  }
  const names = files.map(([name]) => name);
  const forAllSchedules = (check: (schedule: [number, number][]) => void): Promise<void> =>
    fc.assert(
      fc.property(schedules, (schedule) => {
        check(schedule);
      }),
      options,
    );

  it('give the same result as files that grow at different speeds', async () => {
    await forAllSchedules((schedule) => expect(follow(names, piecesOf(characters, schedule))).toEqual(atOnce));
  });

  it('give the same result through tail, which switches files in the middle of a line', async () => {
    await forAllSchedules((schedule) => {
      const pieces = piecesOf(characters, schedule).map(({ file, text }, i) => ({
        file,
        text: `${i > 0 ? '\n' : ''}==> ${names[file]} <==\n${text}`,
      }));
      expect(follow(['stdin'], pieces)).toEqual(atOnce);
    });
  });

  it('give the same explanations through kubectl, whose pods lag behind each other', async () => {
    const expected = explainedChanges(files.length > 1 ? atOnce : { trace: importNamedTexts([['stdin', files[0]?.[1] ?? '']]) });
    await forAllSchedules((schedule) => expect(explainedChanges(follow(['stdin'], piecesOf(prefixed, schedule)))).toEqual(expected));
  });

  it('show no violation when old lines are discarded', async () => {
    await forAllSchedules(
      (schedule) => void follow(names, piecesOf(characters, schedule), newLiveLogs({ lines: 60, bytes: 1e6 }, importOnce)),
    );
  });

  it('show no violation in one stream without names', async () => {
    const lines = files.map(([, text]) => linesOf(text));
    await forAllSchedules((schedule) => void follow(['stdin'], piecesOf(lines, schedule)));
  });

  it('show no violation if some lines of a node arrive after its later ones', async () => {
    const delays = fc.array(fc.tuple(fc.noBias(fc.nat(999)), fc.integer({ min: 1, max: 30 })), { minLength: 5, maxLength: 10 });
    await fc.assert(
      fc.property(schedules, delays, (schedule, moves) => {
        const shuffled = prefixed.map((lines) => [...lines]);
        for (const lines of shuffled)
          for (const [at, by] of moves) lines.splice((at % lines.length) + by, 0, ...lines.splice(at % lines.length, 1));
        follow(['stdin'], piecesOf(shuffled, schedule));
        const whole = importNamedTexts(names.map((name, i) => [name, shuffled[i]?.join('') ?? '']));
        expect(follow(names, piecesOf(shuffled, schedule)).verdicts).toEqual(runToCompletion(checkImportedTrace(whole)));
      }),
      options,
    );
  });
});
