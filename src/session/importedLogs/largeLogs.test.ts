import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { importSamples, importTexts, nodeStatesAfter, sampleBytes } from '../../importers/read.testkit.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import { MemberStateIndex } from '../../importers/why/stateIndex.ts';
import { absenceOfLane } from './absenceOfLane.ts';
import { indexLogEvents } from './eventIndexes.ts';
import { importWithinEventLimit, TooManyEventsError } from './eventLimit.ts';
import type { LogSelectionRange } from './fileRanges.ts';
import { ImportedLogs } from './logs.ts';
import { inspectLogFile, loadLogSources } from './sources.ts';
import { createLogReceiver, sendLogs } from './transfer.ts';
import type { LogImportData } from './workerProtocol.ts';

const dataOf = (trace: ImportedTrace): LogImportData => ({ trace, verdicts: [], signs: [], texts: [], ...indexLogEvents(trace) });
const lines = (count: number, lineAt: (i: number) => string): string => Array.from({ length: count }, (_, i) => `${lineAt(i)}\n`).join('');
const longLog = lines(4500, (i) => `@raft {"n":"S${i % 3}","t":${i},"term":${i >> 1},"log":[${i}],"logFrom":${1 + (i >> 9)}}`);

describe('sending logs to the page', () => {
  it.each([
    ['etcd', () => importSamples('etcd-text/n1.log', 'etcd-text/n2.log')],
    ['a client history', () => importSamples('jepsen.log')],
    ['a long log', () => importTexts(longLog)],
  ])('transfers the columns of %s, and copies the rest in pieces', (_, read) => {
    const [sent, receive] = [dataOf(read()), createLogReceiver()];
    const expected = JSON.stringify(sent);
    let received: LogImportData | undefined;
    sendLogs(sent, (message, transfer = []) => {
      expect(received).toBeUndefined();
      if (message.kind === 'piece') expect(message.items.length).toBeLessThanOrEqual(2000);
      received = receive(structuredClone(message, { transfer }));
    });
    expect(sent.trace.events.columns.time.byteLength).toBe(0);
    expect(JSON.stringify(received)).toBe(expected);
    expect(received?.trace.events.at(-1)).toEqual(read().events.at(-1));
  });
});

it('computes the same states from a checkpoint as from the start', () => {
  const logs = new ImportedLogs(dataOf(importTexts(longLog)));
  const at = logs.read.checkpoints[0]?.event ?? 0;
  expect(at).toBeGreaterThan(0);
  for (const moment of [4499, at, at + 1, at - 1, -1]) expect(logs.knownAt(moment)).toEqual(nodeStatesAfter(logs.read.trace, moment + 1));
});

it('finds the same absences by binary search as with an index of all states', () => {
  const trace = importSamples(...['n1', 'n2', 'n3'].map((name) => `etcd-faults/killed-then-frozen/${name}.log`));
  const { members = [], memberStates = [] } = trace.why[0] ?? {};
  const index = MemberStateIndex.of(members, memberStates);
  expect(index.absencesBetween(0, Infinity).length).toBeGreaterThan(1);
  for (const time of memberStates.flatMap(({ from, until }) => [from - 1, from, until, until + 1]))
    trace.lanes.forEach(({ label }, lane) => expect(absenceOfLane(trace, lane, time)).toBe(index.absenceAt(label, time)));
});

describe('the limit on events', () => {
  const time = (i: number): string => new Date(Date.UTC(2026, 0, 1, 0, 0, i)).toISOString();

  it.each([
    ['etcd', (i: number) => `{"level":"info","ts":"${time(i)}","logger":"raft","msg":"a1 became candidate at term ${i}"}`],
    ['hashicorp/raft', (i: number) => `${time(i)} [WARN]  raft: Election timeout reached, restarting election`],
    ['a log whose last lines are the shortest', (i: number) => `@raft {"n":"S1","t":${i},"term":${i}}${' '.repeat(i < 100 ? 500 : 0)}`],
  ])('offers a time range of %s that can be read', async (_, lineAt) => {
    const files = [await inspectLogFile('n1.log', new Blob([lines(300, lineAt)]), {})];
    const read = async (range: LogSelectionRange | null, limit: number): Promise<number> => {
      const loaded = await loadLogSources(files, range);
      return 'sources' in loaded ? runToCompletion(importWithinEventLimit(loaded.sources, limit)).events.length : 0;
    };
    expect(await read(null, 300)).toBe(300);
    const error = await read(null, 100).catch((thrown: unknown) => thrown);
    if (!(error instanceof TooManyEventsError)) throw new Error('the limit was ignored');
    const { offered, whole, maxEvents } = await error.offerRange(files);
    expect([offered.of, offered.to, maxEvents]).toEqual(['time', whole.to, 100]);
    expect(await read(offered, 100)).toBeGreaterThan(50);
  });

  it('doesn’t count other lines', () => {
    const trace = runToCompletion(importWithinEventLimit([{ name: 'n1.log', bytes: sampleBytes('etcd-text/n1.log') }], 100));
    expect(trace.files[0]?.lineStarts.length).toBeGreaterThan(200);
  });
});
