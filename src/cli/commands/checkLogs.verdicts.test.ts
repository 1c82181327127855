// Tests the last line and exit code of `check-logs`: a violation is printed last, and no check passes without evidence.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadExcerpts } from '../../importers/read.testkit.ts';
import { checkLogsCommand } from './checkLogs.ts';
import { runWith } from '../parser/command.testkit.ts';

interface Report {
  readonly outcome: string;
  readonly unread: readonly { readonly line: string }[];
  readonly verdicts: readonly { readonly check: string; readonly result: string; readonly says: string; readonly partial?: true }[];
}

async function judge(...texts: readonly string[]): Promise<Report & { readonly code: number; readonly said: readonly string[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'judge-'));
  try {
    texts.forEach((text, i) => writeFileSync(join(folder, `n${i + 1}.log`), text));
    const [printed, said]: [string[], string[]] = [[], []];
    const code = await runWith(checkLogsCommand, [folder], {
      print: (text) => void printed.push(text),
      printError: (line) => void said.push(line),
    });
    return { ...(JSON.parse(printed.join('')) as Report), code, said };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const leads = (n: string, term: number): string => `@raft ${JSON.stringify({ n, role: 'leader', term })}\n`;
const etcdLeads = (node: string, term: number): string => `2021-03-04 10:00:00.000000 I | raft: ${node} became leader at term ${term}\n`;
const operation = (type: string, f: string, value: string): string => `{:process 0, :type :${type}, :f :${f}, :value ${value}}`;
const history = (...calls: readonly (readonly [f: string, value: string])[]): string =>
  `[${calls.flatMap(([f, value]) => [operation('invoke', f, f === 'read' ? 'nil' : value), operation('ok', f, value)]).join(' ')}]`;

it.each([
  ['two leaders in etcd’s logs', (loadExcerpts().get('belief') ?? []).map(([, text]) => text), /^Election Safety .*n1\.log:1.*n2\.log:1/],
  ['two leaders in @raft lines', [leads('S1', 3) + leads('S2', 3).trimEnd()], /^Election Safety .*n1\.log:1.*n1\.log:2/],
  [
    'a lost entry',
    ['@raft {"n":"S1","log":[1],"commit":1}\n@raft {"n":"S2","log":[2],"commit":1}\n'],
    /^State Machine Safety .*:1\).*:2\)/,
  ],
  ['a stale read in a history on one line', [history(['write', '1'], ['write', '2'], ['read', '1'])], /^Linearizability .*\(records\):6/],
])('exits with 1 and prints the violation and its line numbers last: %s', async (_, texts, last) => {
  const { code, outcome, said } = await judge(...texts);
  expect([code, outcome, said.at(-1)]).toEqual([1, 'violated', expect.stringMatching(last)]);
});

it.each([
  ['half a line', `${leads('S1', 1)}@raft {"n":"S2","role":"lea\n${leads('S1', 2)}`],
  ['half a line of etcd', `${etcdLeads('a1', 4)}{"level":"info","msg":"b1 became leader at term 4\n${etcdLeads('a1', 5)}`],
  ['a term that is text', `${leads('S1', 1)}@raft {"n":"S2","role":"leader","term":"1"}\n`],
  ['a log of objects', `${leads('S1', 1)}@raft {"n":"S2","log":[{"term":1}]}\n`],
  ['a message without its other end', `${leads('S1', 1)}@raft {"n":"S2","send":{"type":"RequestVote"}}\n`],
  ['a line above the limit', `${leads('S1', 1)}${'x'.repeat(9e6)}${leads('S2', 1)}${leads('S1', 2)}`],
  [
    'an event of etcd’s trace without its state',
    '{"event":{"name":"Ready","nid":"1","state":{"term":1}}}\n{"event":{"name":"Ready","nid":"2"}}\n{}\n',
  ],
  ['a trace that skips events', [1, 3].map((id) => `{"id":${id},"time":0,"kind":"timer","node":"S1","violations":[]}\n`).join('')],
  ['a history that breaks off', history(['write', '1'], ['read', '1']).slice(0, -9)],
])('gives no verdict after %s', async (_, text) => {
  const { code, outcome, verdicts, unread, said } = await judge(text);
  expect([code, outcome, unread.length]).toEqual([2, 'undecided', 1]);
  expect(verdicts.filter(({ result }) => result === 'holds')).toEqual([]);
  expect(said.at(-1)).toContain(unread[0]?.line);
});

it.each([
  ['operations that no model knows', history(['write', '1'], ['append', '2']), 'linearizability'],
  ['a second leader in a last line that may be cut off', etcdLeads('a1', 4) + etcdLeads('b1', 4).trimEnd(), 'electionSafety'],
])('gives no verdict on %s', async (_, text, check) => {
  const { code, outcome, verdicts } = await judge(text);
  expect([code, outcome]).toEqual([2, 'undecided']);
  expect(verdicts.find((each) => each.check === check)?.result).toMatch(/^un(?:asked|decided)$/);
});

it.each([
  ['a file of no known format', [leads('S1', 1) + leads('S2', 2), 'notes\n']],
  ['lines of another format', [leads('S1', 1) + leads('S1', 2) + etcdLeads('a1', 1)]],
  ['lines of another format far down', [leads('S1', 1).repeat(2000) + etcdLeads('a1', 1)]],
  ['a last line that is still being written', [`${leads('S1', 1)}${leads('S2', 2)}@raft {"n":"S2","ro`]],
])('reports a partial result if the input includes %s', async (_, texts) => {
  const { code, outcome, verdicts } = await judge(...texts);
  expect([code, outcome, verdicts[0]]).toMatchObject([
    0,
    'partial',
    { result: 'holds', partial: true, says: expect.not.stringMatching(/^Holds:/) },
  ]);
});

it('says what was checked, what wasn’t, and what was assumed', async () => {
  const { code, outcome, said } = await judge(leads('S1', 1) + leads('S2', 2));
  expect([code, outcome]).toEqual([0, 'holds']);
  expect(said.slice(0, 2)).toEqual([
    expect.stringMatching(/^Checked: Election Safety \(2 /),
    expect.stringMatching(/^Not checked: .*Log Matching/),
  ]);
  expect((await judge('@raft {"n":"S1"}\n')).outcome).toBe('unchecked');
  expect((await judge(history(['read', '0']))).said.at(-1)).toContain('began as 0');
});

const textsOf = (name: string): string[] => (loadExcerpts().get(name) ?? []).map(([, text]) => text);
const commits = (n: string, term: number): string => `@raft ${JSON.stringify({ n, log: [term], commit: 1 })}\n`;

it.each([
  ['server logs', textsOf('etcd33-systemd-no-prefix'), /can’t show whether any data was lost/],
  ['logs that agree', [commits('S1', 1) + commits('S2', 1)], /^No committed entry is missing .*1 entry.*can’t show more/],
  ['logs that differ', [commits('S1', 1) + commits('S2', 2)], /show that a node lost/],
  ['a correct history', [history(['write', '1'], ['read', '1'])], /^No reply shows a lost write, but/],
  ['a stale read', [history(['write', '1'], ['write', '2'], ['read', '1'])], /^A reply is wrong\. .*whether a lost write is the cause/],
])('says whether lost data can be seen in %s', async (_, texts, sentence) => {
  expect((await judge(...texts)).said).toContainEqual(expect.stringMatching(sentence));
});

it('reports a write-only history as unchecked, and exits with 0', async () => {
  expect(await judge(history(['write', '1'], ['write', '2']))).toMatchObject({ code: 0, outcome: 'unchecked' });
});

it('prints timestamps without a year as dates, and as numbers in the JSON', async () => {
  const judged = await judge(...textsOf('etcd33-systemd-no-prefix'));
  expect(judged.said).toContainEqual(expect.stringMatching(/^ {2}May 12 10:17:51/));
  expect(judged).toMatchObject({ why: { changes: [{ at: 831_896_271_000 }, { at: 831_912_769_000 }] } });
});

it.each([
  ['lostWrites', 1, true, /^n3 restarted without data or from a backup, and rejoined\. .*n3\.log:\d+\)$/],
  ['restored', 0, false, /^n1, n2 and n3 restarted .* before and after those restarts weren’t compared\./],
  ['restoredLater', 0, false, /^Committed entries may have been lost/],
])('names the restarts without data in %s', async (name, code, rejoined, sentence) => {
  const report = await judgeRecording(name);
  expect(report).toMatchObject({ code, termResets: expect.arrayContaining([expect.objectContaining({ name: 'n3', rejoined })]) });
  expect(report.said).toContainEqual(expect.stringMatching(sentence));
  expect(report.verdicts.find(({ check }) => check === 'monotoneTerm')).toMatchObject({
    excludesTermResets: true,
    says: expect.stringContaining('Not checked across a restore'),
  });
});

const judgeRecording = (name: string) => judge(...(loadExcerpts('etcdMaintenance.txt').get(name) ?? []).map(([, text]) => text));

it('doesn’t expect the old cluster to have the entries that a forced restart made up', async () => {
  const { verdicts } = await judgeRecording('forcedLeaderGrown');
  expect(verdicts.filter(({ result }) => result === 'violated').map(({ check }) => check)).toEqual(['electionSafety']);
});

it('lists forced recoveries, and the changes in a second cluster', async () => {
  expect(await judgeRecording('forcedOut')).toMatchObject({ forcedRecoveries: [{ name: 'n1', twoClusters: false }] });
  expect(await judgeRecording('forcedRestarted')).toMatchObject({
    forcedRecoveries: [{ name: 'n1', twoClusters: true }],
    why: { changes: [{ cause: 'stopped' }, { forcedBy: 'n1' }] },
  });
});

it('quotes the failure in a saved lab report, which the checks of its trace may not find', async () => {
  const trace = `@raft {"test":"TestA","report":"TestA.report.json"}\n${leads('S1', 1)}`;
  const sample = new URL('../../session/importedLogs/lab/samples/TestOldLeaderReturns.report.json', import.meta.url);
  const report = { ...(JSON.parse(readFileSync(sample, 'utf8')) as object), traceBytes: trace.length, title: 'No entry was applied.' };
  const { code, said } = await judge(trace, JSON.stringify(report, null, 2));
  expect(code).toBe(0);
  expect(said).toContainEqual(expect.stringMatching(/^note: This run failed, .*“No entry was applied\.” .* raft-playground /));
});

it('gives the reason for a missing verdict, and not an unrelated file that was skipped', async () => {
  const { outcome, said } = await judge(leads('S1', 3) + '@raft {"n":"S1","start":true,"term":0}\n', 'Notes\n');
  expect([outcome, said.at(-1)]).toEqual(['undecided', expect.stringMatching(/^No verdict\. Monotone term: a node restarts in term 0\./)]);
});
