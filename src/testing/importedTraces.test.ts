// Imports our own traces as if another program had written them. The imported lanes must match the original run, and no false
// violation may be reported.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { checkLogsCommand } from '../cli/commands/checkLogs.ts';
import { runWith } from '../cli/parser/command.testkit.ts';
import { checkImportedTrace } from '../importers/checks/checkImportedTrace.ts';
import type { LogCheckVerdict } from '../importers/checks/checkVerdict.ts';
import { importTexts, nodeStatesAfter } from '../importers/read.testkit.ts';
import { importLogs } from '../importers/read.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import type { ImportedTrace } from '../importers/importedTrace.ts';
import { requireInstalledProgram } from './installed.ts';
import { loadEtcdHistories } from './linearizability/etcdHistories.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from './sweep.ts';
import { randomTrace, scenarioTrace } from './traceCheck/traces.testkit.ts';

const decoder = new TextDecoder();
const library = join(import.meta.dirname, '..', 'scenarios');

function read(text: string): ImportedTrace {
  return runToCompletion(importLogs([{ name: 'a.log', bytes: new TextEncoder().encode(text) }], (bytes) => decoder.decode(bytes)));
}

function wrong(trace: ImportedTrace): LogCheckVerdict['check'][] {
  return runToCompletion(checkImportedTrace(trace)).flatMap(({ check, result }) => (result === 'violated' ? [check] : []));
}

interface Node {
  readonly up: boolean;
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly snapshotIndex: number;
  readonly logTerms: readonly number[];
}

describe('importing the simulator’s own full trace', () => {
  const write = { propose: { to: 'S1', set: ['x', '1'] } };
  it.each([
    ['a crash', [write, { crash: 'S1' }], true],
    ['a failed write', [{ disk: { node: 'S1', mode: 'full' } }, write], true],
    ['a partition before a crash', [{ partition: [['S1'], ['S2', 'S3']] }, { run: 600 }, { crash: 'S1' }], false],
  ])('says whether the leader’s process ended, given %s', (_name, faults, hasEnded) => {
    const steps = [{ campaign: 'S1' }, { run: 500 }, ...faults, { run: 800 }];
    const document = { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { mode: 'timed' }, steps };
    const [change] = read(scenarioTrace(JSON.stringify(document))).why.flatMap(({ changes }) => changes);
    expect([change?.cause === 'ended', change?.certain]).toEqual([hasEnded, hasEnded]);
  });

  it.each(chooseByTestTier([1], [1, 2, 3, 4, 5, 6, 7, 8]))('of random run %i restores the final node states, with no violation', (seed) => {
    const text = randomTrace({ seed, events: 600 });
    const trace = read(text);
    const last = JSON.parse(text.trimEnd().split('\n').at(-1) ?? '') as { nodes: Record<string, Node> };
    const known = nodeStatesAfter(trace, trace.events.length);
    for (const [id, node] of Object.entries(last.nodes)) {
      if (!node.up) continue;
      const told = known[trace.lanes.findIndex((lane) => lane.node === id)];
      expect([id, told?.role, told?.term, told?.commit]).toEqual([id, node.role, node.term, node.commitIndex]);
      expect(node.logTerms.map((_, i) => told?.log.terms.get(node.snapshotIndex + 1 + i))).toEqual(node.logTerms);
    }
    expect(wrong(trace)).toEqual([]);
    expect(trace.warnings).toEqual([]);
  });

  it('of a node that forgets its vote reports Election Safety and One Vote violations', () => {
    const trace = read(scenarioTrace(readFileSync(join(library, 'zoo', '02-forgets-its-vote.json'), 'utf8')));
    // The run also found an invariant violated that has no check of its own here.
    expect(wrong(trace)).toEqual(['electionSafety', 'oneVote', 'runInvariants']);
  });
});

/** The fixture's events as the lines that Jepsen wrote. */
function jepsenText(events: ReturnType<typeof loadEtcdHistories>[number]['events']): string {
  const calls = new Map(events.flatMap((event) => ('call' in event ? [[event.operation, event.call] as const] : [])));
  return events
    .map((event) => {
      const call = calls.get(event.operation);
      const value = call?.op === 'cas' ? `[${call.expected} ${call.next}]` : call?.op === 'write' ? call.value : 'nil';
      const line = (type: string, told: string): string => `INFO  jepsen.util - ${event.operation}\t:${type}\t:${call?.op}\t${told}\n`;
      if ('call' in event) return line('invoke', value);
      if (event.outcome.status !== 'ok') return line('info', ':timed-out');
      return line(
        event.outcome.answer === false ? 'fail' : 'ok',
        call?.op === 'read' ? (event.outcome.answer === null ? 'nil' : String(event.outcome.answer)) : value,
      );
    })
    .join('');
}

it('recorded etcd histories in Jepsen’s format get their known linearizability verdicts', () => {
  const histories = loadEtcdHistories();
  const verdicts = sampleForTestTier(histories, 4).map(({ name, linearizable, events }) => [
    name,
    wrong(read(jepsenText(events))).length === 0,
    linearizable,
  ]);
  expect(histories).toHaveLength(60);
  expect(verdicts.filter(([, found, known]) => found !== known)).toEqual([]);
});

/** Only the Python example is run, because the one in Go takes seconds to compile. */
onlyInFullTier(it)('imports the output of the Python example in the docs', () => {
  requireInstalledProgram('python3');
  const doc = readFileSync(join(library, '..', '..', 'docs', 'operate', 'log-formats.md'), 'utf8');
  const trace = read(spawnSync('python3', ['-c', /```python\n(.*?)```/s.exec(doc)?.[1] ?? ''], { encoding: 'utf8' }).stderr);
  expect(trace.files[0]?.format).toBe('raftLine');
  expect(trace.messages).toMatchObject([{ type: 'RequestVote', from: 'S1', to: 'S2', term: 1, sent: 1, received: 2 }]);
  expect(nodeStatesAfter(trace, 4).map(({ role, term, vote }) => [role, term, vote])).toEqual([
    ['leader', 1, 'S1'],
    [null, 1, 'S1'],
  ]);
});

describe('check-logs', () => {
  const samples = join(import.meta.dirname, '..', 'importers', 'samples');
  const run = async (...args: readonly string[]): Promise<{ code: number; out: string; err: string }> => {
    let [out, err] = ['', ''];
    const code = await runWith(checkLogsCommand, args, { print: (text) => (out += text), printError: (line) => (err += `${line}\n`) });
    return { code, out, err };
  };

  it('exits with 0 for no violation, 1 for a violation, and 2 for unusable input', async () => {
    const good = await run(...[1, 2, 3].map((i) => join(samples, 'etcd-text', `n${i}.log`)));
    expect(good.code).toBe(0);
    expect(good.err).not.toContain('note:');
    const bad = await run(join(samples, 'jepsen.log'));
    const { verdicts } = JSON.parse(bad.out) as { verdicts: { check: string; violations?: { says: string }[] }[] };
    expect(bad.code).toBe(1);
    expect(verdicts.find(({ check }) => check === 'linearizability')?.violations?.[0]?.says).toBe(
      'Line 44: process 4 is told 3 by a read, but the register could only be 1.',
    );
    const none = await Promise.all([run(), run('--what'), run(join(samples, 'none')), run(join(library, 'library.ts'))]);
    expect(none.map(({ code }) => code)).toEqual([2, 2, 2, 2]);
  });

  describe('--expression', () => {
    let file = '';
    beforeAll(() => {
      const folder = mkdtempSync(join(tmpdir(), 'judge-'));
      file = join(folder, 'own.log');
      writeFileSync(file, `S1 leads 1\nS2 leads 1\n${'a'.repeat(60)}!\n`);
      return () => rmSync(folder, { recursive: true });
    });

    it('parses lines with a regex, and reports an invalid one', async () => {
      const read = await run('--expression', String.raw`(?<node>S\d)|leads (?<term>\d)`, file);
      expect([read.code, (JSON.parse(read.out) as { nodes: unknown[] }).nodes.length]).toEqual([0, 2]);
      expect((await run('--expression', '(', file)).err).toContain('This is no regular expression: Unterminated group.');
    });

    onlyInFullTier(it)('reports the line on which a regex times out', async () => {
      const slow = await run('--expression', String.raw`^(a+)+$|(?<term>\d)`, file);
      expect([slow.code, slow.out]).toEqual([2, '']);
      expect(slow.err).toContain('own.log:3: here the expression didn’t come to an end');
    });
  });

  it('reads only the range --from to --to, and explains an invalid range', async () => {
    const logs = [1, 2, 3].map((i) => join(samples, 'etcd-text', `n${i}.log`));
    const part = await run('--from', '17:44:24', '--to', '17:44:29', ...logs);
    const { files, verdicts } = JSON.parse(part.out) as {
      files: { firstLine: number; lines: number }[];
      verdicts: { check: string; says: string }[];
    };
    expect([part.code, files.map(({ firstLine, lines }) => [firstLine, lines])]).toEqual([
      0,
      [
        [84, 71],
        [76, 17],
        [76, 32],
      ],
    ]);
    expect(verdicts.find(({ check }) => check === 'electionSafety')?.says).toBe('Holds: 1 term with a leader.');
    const refused = await run('--from', 'noon', ...logs);
    expect([refused.code, refused.out]).toEqual([2, '']);
    expect(refused.err).toMatch(
      /^noon is no part of these logs\. Expected are times as they stand in the logs, the earlier first\. They go from 2026-11-27 17:44:1/,
    );
    expect((await run('--to', '17:44:29', join(samples, 'jepsen.log'))).err).toContain('Expected are numbers of lines');
    expect(await run(...logs, '--from=17:44:24', '--to', '17:44:29')).toEqual(part);
  });
});

it('doesn’t mistake a trace without roles for a leaderless cluster', () => {
  const { text = '' } = libraryScenarios.find(({ id }) => id === 'full-disk-deleted') ?? {};
  expect(importTexts(scenarioTrace(text, false)).why).toEqual([]);
  expect(importTexts(scenarioTrace(text)).why).toHaveLength(1);
});
