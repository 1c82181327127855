/** Saves scripted runs, and reads them back as the page does. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { importLogs } from '../../importers/read.ts';
import { indexLogEvents } from '../../session/importedLogs/eventIndexes.ts';
import { decodeBytes } from '../../session/importedLogs/decodeBytes.ts';
import { findLabFocus, type LabSelection } from '../../session/importedLogs/lab/labFocus.ts';
import { parseLabReport } from '../../session/importedLogs/lab/labReport.ts';
import { ImportedLogs } from '../../session/importedLogs/logs.ts';
import type { JudgedRun } from '../lab/judgeRun.ts';
import { RunScript } from '../lab/recording.testkit.ts';
import { buildLabJson, LabTally } from './labReport.ts';
import { saveFailure } from './savedLabRun.ts';

const folder = mkdtempSync(join(tmpdir(), 'saved-lab-'));
afterAll(() => rmSync(folder, { recursive: true }));

function save(run: JudgedRun) {
  const outputFile = join(folder, 'printed');
  writeFileSync(outputFile, '');
  const circumstances = { fields: { term: 'epoch' }, tally: new LabTally(), sources: [{ name: 'raft.go', text: 'package raft\n' }] };
  const failure = saveFailure({ ...run, test: 'Test', number: 1, outputFile }, circumstances, folder) ?? expect.unreachable();
  const report = parseLabReport(readFileSync(failure.reportFile, 'utf8'));
  if (typeof report === 'string') return expect.unreachable();
  const bytes = new Uint8Array(readFileSync(failure.traceFile));
  expect(report.traceBytes).toBe(bytes.length);
  const trace = runToCompletion(importLogs([{ name: 'trace', bytes }], decodeBytes));
  const logs = new ImportedLogs({
    trace,
    verdicts: [],
    signs: [],
    texts: [bytes],
    ...indexLogEvents(trace),
  });
  return {
    report,
    json: buildLabJson({ ...circumstances, goVersion: '', isVirtualTime: true, failure }),
    textAt: (line: number | null | undefined) => logs.text({ file: 0, line: line ?? 0 }),
    focus: (selection: LabSelection, line = report.traceLine) => findLabFocus(logs, report, selection, line),
  };
}

const stored = () => new RunScript().elect(0, 1, 1).accept(0, 1, 1).replicate(0, 1, 1, 1);

it('ties a violation and each of its steps to a line of the trace and a line of code', () => {
  const run = stored().commit(0, 1, 300).campaign(2, 2).vote(1, 2, 2, 158).lead(2, 2, 77).accept(2, 2, 1);
  const { report, json, textAt, focus } = save(run.judge());
  expect(textAt(report.traceLine)).toContain('"n":"S2","role":"leader"');
  expect(report.entry).toEqual({ index: 1, node: 'S2' });
  expect(report.happened.map(({ traceLine }) => textAt(traceLine))).toEqual(
    ['"S0","commit":1', '"S2","role":"candidate"', '"S1","role":"follower","vote":"S2"', '"S2","role":"leader"'].map((text): unknown =>
      expect.stringContaining(text),
    ),
  );
  expect(focus('failure')).toMatchObject({ step: 2, source: [{ line: 158 }] });
  expect(focus(0)).toMatchObject({ step: 0, source: [{ line: 300 }] });
  expect(focus(3)).toMatchObject({ step: 3, source: [{ line: 77 }] });
  expect(focus(null)).toMatchObject({ step: null, source: [{ line: 77 }] });
  expect(json).toMatchObject({ failure: { happened: report.happened.map(({ text }) => text) } });
  for (const { text } of report.happened) expect(report.text).toContain(text);
});

it('opens a stall at the last event, with the entry that is stuck', () => {
  const { report, textAt } = save(stored().wait(2000).judge('one(1) failed to reach agreement'));
  expect(textAt(report.traceLine + 1)).toContain('"passed":false');
  expect(report).toMatchObject({ invariant: null, entry: { index: 1, node: 'S2' }, test: { endMs: 2000 } });
});

it('shows the source line that took a lock, although it has no trace event', () => {
  const locks = [{ n: 1, at: 'raft.go:30 applier', since: 0, waiting: ['raft.go:50 Snapshot'] }];
  const { focus } = save(stored().wait(5000).judge('', { result: 'timeout', locks }));
  expect(focus('failure')).toMatchObject({ step: 0, source: [{ line: 30 }], event: null });
  expect(focus(1)).toMatchObject({ source: [{ line: 50 }], event: null });
});
