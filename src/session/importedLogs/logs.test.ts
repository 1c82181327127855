import { expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import type { LineRef } from '../../importers/references.ts';
import { importSamples, importTexts, sampleBytes } from '../../importers/read.testkit.ts';
import { buildTimeAxis } from './axis.ts';
import { indexLogEvents } from './eventIndexes.ts';
import { searchLogLines, ImportedLogs } from './logs.ts';

const names = ['etcd-text/n1.log', 'etcd-text/n2.log', 'etcd-text/n3.log'];
const trace = importSamples(...names);
const logs = new ImportedLogs({
  trace,
  texts: names.map(sampleBytes),
  verdicts: runToCompletion(checkImportedTrace(trace)),
  signs: [],
  ...indexLogEvents(trace),
});
const n1 = (line: number): LineRef => ({ file: 0, line });
const rolesAt = (place: LineRef): unknown[] => logs.knownAt(logs.momentAt(place)).map(({ role, term }) => [role, term]);

it('reconstructs the nodes’ state at a line, moving forward and backward', () => {
  const lane = trace.lanes.findIndex(({ label }) => label === 'n1');
  const elected = rolesAt(n1(165));
  expect(elected[lane]).toEqual(['leader', 4]);
  expect(rolesAt(n1(158))[lane]).toEqual(['candidate', 4]);
  // A line without an event has the state of the previous event.
  expect(rolesAt(n1(168))).toEqual(rolesAt(n1(167)));
  expect(rolesAt(n1(165))).toEqual(elected);
});

it('navigates between events, from a receive to its send, and to the same moment in another file', () => {
  const heard = logs.event(logs.eventAt(n1(163)));
  const vote = logs.event(heard === null ? null : (logs.messageOf(heard)?.sent ?? null));
  expect(vote).toMatchObject({ file: 2, line: 120 });
  // Stepping forward and back returns to the same line, or to the previous event if the line has none.
  const next = logs.event(logs.adjacentEvent(n1(163), 1));
  expect(logs.event(logs.adjacentEvent(next ?? n1(1), -1))).toMatchObject({ line: 163, file: 0 });
  expect(logs.correspondingLine(2, n1(163)).line).toBeGreaterThanOrEqual(120);
  expect(logs.adjacentEvent(n1(1), -1)).toBeNull();
});

it('includes other files’ events in the state at a line whose time is known, but no later event of its own file', () => {
  const restart = trace.events.findLast(({ kind, file }) => kind === 'start' && file === 0);
  const place = n1((restart?.line ?? 0) - 1);
  expect(logs.knownAt(logs.momentAt(place))[2]?.role).toBe('follower');
  expect(logs.knownAt(logs.momentAtTime(place, restart?.time ?? 0, 0))[2]?.role).toBe('leader');
  expect(logs.momentAtTime(place, Infinity, 0) + 1).toBe(logs.eventAt(n1(place.line + 1)));
});

it('searches case-insensitively across files, and wraps around', () => {
  const found = (text: string, from: LineRef, step: -1 | 1): LineRef | null => runToCompletion(searchLogLines(logs, [text], from, step));
  expect(found('BECAME leader', n1(1), 1)).toEqual(n1(69));
  expect(found('became leader', n1(165), 1)).toMatchObject({ file: 2 });
  expect(found('became leader', n1(69), -1)).toMatchObject({ file: 2 });
  expect(found('no such words', n1(69), 1)).toBeNull();
});

it('the time axis spreads events with equal timestamps within their second, with sends before receives', () => {
  const { of, at, resolution } = buildTimeAxis(trace);
  expect([of, resolution]).toEqual(['time', 1000]);
  const { messages, events } = trace;
  for (const { sent, received } of messages) if (sent !== null && received !== null) expect(at[received]).toBeGreaterThan(at[sent] ?? 0);
  expect(events.every(({ time }, i) => Math.floor((at[i] ?? 0) / 1000) * 1000 === time)).toBe(true);
});

it('the time axis uses event order if timestamps aren’t comparable', () => {
  const unlike = importTexts('@raft {"n": "S1", "t": 5, "term": 1}\n', '@raft {"n": "S2", "t": 1797568568054, "term": 1}\n');
  expect(buildTimeAxis(unlike)).toMatchObject({ of: 'order', at: new Float64Array([0, 1]) });
});
