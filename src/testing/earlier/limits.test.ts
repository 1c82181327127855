/** Format limits may only grow: anything saved or shared at the first version's limits must still load. */
import { expect, it } from 'vitest';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import type { HomeworkTask } from '../../session/homework/task.ts';
import { readTaskLink, writeTaskLink } from '../../session/homework/taskLinks.ts';
import { readRunLink, writeRunLink } from '../../session/links/link.ts';
import * as limits from '../../trace/inputLimits.ts';

const text = (length: number): string => 'a'.repeat(length);
const words = (count: number): string => Array.from({ length: count }, () => 'word').join(' ');
const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));

const names = times(63, (i) => `${i}`.padStart(32, 'S'));
const [first = '', second = ''] = names;
const most = 1_000_000_000;
const chapters = times(26, (i) => ({
  name: text(40),
  until: { time: i },
  text: [words(60), words(60)],
  look: times(3, () => ({ text: text(60), node: first })),
}));
const document = {
  version: 1,
  name: text(200),
  description: text(10_000),
  seed: -Number.MAX_SAFE_INTEGER,
  level: 3,
  speed: 0.001,
  chapters,
  ending: { saw: text(600), try: times(3, () => ({ text: text(60), bug: 'commits-old-term' })) },
  cluster: {
    nodes: [{ id: first, term: most, log: [{ term: most, set: [text(256), text(8192)], client: text(64), seq: most }] }, ...names.slice(1)],
    options: { electionTimeoutMs: [1, most], heartbeatMs: 1, clockDriftBound: 10, maxSessions: most },
  },
  network: { latencyMs: [0, most] },
  disk: { fsyncMs: [0, most] },
  steps: [
    { addNode: text(32), note: text(2000) },
    { crash: { node: first, reason: text(200) } },
    { startClient: { client: text(32), key: text(256), timeoutMs: 1 } },
    { propose: { to: first, cas: [text(256), text(8192), text(8192)], client: text(64), seq: most } },
    { run: most },
    { clockRate: { node: second, rate: 0.01 } },
    { clockRate: { node: second, rate: 100 } },
    ...times(99_993, () => ({ heal: true })),
  ],
};

it('a scenario file at the first version’s limits still loads', () => {
  expect(decodeScenario(JSON.stringify(document))).toMatchObject({ steps: { length: 100_000 }, story: { chapters: { length: 26 } } });
  expect(decodeScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1'] } }).padEnd(5_000_000)).steps).toEqual([]);
});

it('links and tasks at the first version’s limits still round-trip', () => {
  const { setup } = decodeScenario(JSON.stringify({ ...document, steps: [] }));
  const branch = { id: 0, partedAt: 0, partedAfter: 0, begunBy: null, endTime: most, endEvents: 5_000_000, commands: [] };
  const others = times(999, (i) => ({ ...branch, id: i + 1, partedAt: most, partedAfter: 5_000_000 }));
  const made = { core: 4, seen: null };
  const run = { setup, title: text(200), story: null, branches: [branch, ...others], branch: 999, time: most, events: 5_000_000 };
  const link = { run, made, view: { speed: 0.001, panel: text(40), selection: null, compared: null }, told: text(200) };
  expect(readRunLink(writeRunLink(link))).toEqual(link);
  const task: HomeworkTask = {
    title: text(80),
    text: text(1000),
    start: { run: { ...run, branches: [branch], branch: 0 }, made },
    allowed: ['crash'],
    goals: times(5, () => ({ kind: 'value', node: first, key: text(256), value: text(8192) })),
    most: { actions: most, ms: most },
    ownSeeds: true,
  };
  expect(readTaskLink(writeTaskLink(task))).toEqual(task);
});

it('no run limit is lower than in the first version', () => {
  const were = {
    NODES_MAX: 64,
    EVENTS_MAX: 5_000_000,
    IN_FLIGHT_MAX: 20_000,
    REQUESTS_MAX: 200_000,
    CLIENTS_MAX: 1000,
    EVENTS_OF_INSTANT_MAX: 100_000,
  } as const;
  const current: Record<keyof typeof were, number> = limits;
  for (const [name, was] of Object.entries(were)) expect(current[name as keyof typeof were], name).toBeGreaterThanOrEqual(was);
});
