import { describe, expect, it } from 'vitest';
import { logImporterWords } from './importerWords.ts';
import { lostLeaderWords } from './lostLeader.ts';
import { sampleForTestTier } from '../../testing/sweep.ts';
import { decode, importTexts, sampleBytes } from '../../importers/read.testkit.ts';

type Copy = (lines: readonly string[], node: string) => readonly string[];

const linesOf = (path: string): string[] =>
  decode(sampleBytes(`${path}.log`), 'utf-8')
    .trimEnd()
    .split('\n');
const wrapWords = (lines: readonly string[], width: number): string[] =>
  lines.flatMap((line) =>
    line
      .replaceAll(new RegExp(`(.{1,${width}}|\\S+)(?: |$)`, 'g'), '$1\n')
      .trimEnd()
      .split('\n'),
  );
const wrap = (lines: readonly string[], width: number): string[] =>
  lines.flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? []);
const grep = (lines: readonly string[], file: string): string[] =>
  lines.map((line, i) => [file, i + 1, line].join(line.includes('lead') ? ':' : '-'));
const cell = (text: string): string => `"${text.replaceAll('"', '""')}"`;
const QUERY = [
  '**CloudWatch Logs Insights**',
  'region: a',
  'log-group-names: b',
  'start-time: -60s',
  'end-time: 0s',
  'query-string:',
  'fields @message, @logStream',
];

const ofEachNode: Record<string, Copy> = {
  'a quoted mail': (lines) => ['Ann wrote:', ...wrapWords(lines, 72).map((line) => `> > ${line}`), '', 'Thanks'],
  'a mail that was wrapped after quoting': (lines) =>
    wrapWords(
      lines.map((line) => `> ${line}`),
      76,
    ),
  'a wide ticket': (lines) => wrapWords(lines, 100),
  'an indented capture of a narrow pane': (lines) => wrap(lines, 58).map((line) => `    ${line}`),
  'double spacing': (lines) => lines.map((line) => `${line}\n`),
  'a word processor': (lines) => lines.map((line) => line.replaceAll(' ', '\u00A0').replaceAll(/"([^"]*)"/g, '“$1”')),
  HTML: (lines) => lines.map((line) => line.replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')),
  'a pager in PuTTY': (lines) => lines.map((line) => `\u001B[7mlines 1-23\u001B[27m\r\u001B[K${line}\u001B(B\u001B[m`),
};

const ofAllNodes: Record<string, Copy> = {
  'a chat’s code blocks': (lines, node) => lines.map((line) => `\`\`\`${node} | ${line}\`\`\``),
  'grep -C over rotated files': (lines, node) => grep(lines, `${node}.log.1`),
  'grep -C over files without an extension': grep,
  'Splunk’s JSON': (lines, host) => lines.toReversed().map((line) => JSON.stringify({ preview: false, result: { _raw: line, host } })),
  'Grafana’s labels': (lines, pod) => [
    ...(pod === 'n1' ? ['labels,Line'] : []),
    ...lines.map((line) => `${cell(JSON.stringify({ pod }))},${cell(line)}`),
  ],
  'CloudWatch’s Markdown': (lines, node) => [
    ...(node === 'n1' ? [...QUERY, '| @message | @logStream |', '| --- | --- |'] : []),
    ...lines.map((line, i) => `| ${i % 2 === 0 ? line : line.replaceAll('|', '\\|')} | ${node} |`),
  ],
};

function resultOf(...texts: readonly string[]): unknown[] {
  const { events, why } = importTexts(...texts);
  return [events.length, ...why.map((report) => lostLeaderWords.headline(report)).toSorted()];
}

function firstNote(texts: readonly string[]): string | undefined {
  const trace = importTexts(...texts);
  return trace.warnings.map((warning) => logImporterWords.trouble(trace, warning))[0];
}

describe.each(sampleForTestTier(['incidents/etcd-killed', 'etcd-zap', 'systems/rabbitmq4'], 1))('%s', (folder) => {
  const copied = (copy: Copy): string[] => ['n1', 'n2', 'n3'].map((node) => `${copy(linesOf(`${folder}/${node}`), node).join('\n')}\n`);
  const clean = resultOf(...copied((lines) => lines));

  it.each(Object.entries(ofEachNode))('reads the same after %s', (_, copy) => {
    expect(resultOf(...copied(copy))).toEqual(clean);
  });

  it.each(Object.entries(ofAllNodes))('reads the same from %s', (_, copy) => {
    expect(resultOf(copied(copy).join(''))).toEqual(clean);
  });

  it.each<[string, string, Copy]>([
    ['quotedPrintable', 'it’s encoded for email', (lines) => lines.map((line) => wrap([line.replaceAll('=', '=3D')], 75).join('=\n'))],
    ['sideBySide', 'it has several panes', (lines) => lines.map((line) => `${line}│${line}`)],
    ['lineBreaksLost', 'its line breaks were lost', (lines) => [lines.join(' ')]],
  ])('names the damage %s, and explains nothing', (kind, cause, copy) => {
    expect(firstNote(copied(copy))).toContain(`n1.log is left out: ${cause}`);
    expect(importTexts(...copied(copy))).toMatchObject({ why: [], warnings: [{ kind }, { kind }, { kind }] });
  });

  it('doubts its answer if a pager has cut the lines', () => {
    const texts = copied((lines) => lines.map((line) => line.replace(/^(.{129}).{2,}/, '$1>')));
    expect(resultOf(...texts)[1]).toContain('lines were cut off');
    expect(firstNote(texts)).toMatch(/^n1\.log:\d+ was cut off at the edge of the screen.*--no-pager/);
  });
});

it('doesn’t take grep’s separators for the log of another node', () => {
  const excerpts = ['server1', 'server2', 'server3'].map((node) => {
    const lines = linesOf(`hashicorp/${node}`);
    return grep(lines.slice(lines.length / 2 - 5, lines.length / 2 + 6), `${node}.log`).join('\n');
  });
  expect(resultOf(excerpts.join('\n--\n'))).toEqual(resultOf(excerpts.join('\n')));
});

it('says that interleaved lines without names can change the answer', () => {
  const logs = ['n1', 'n2', 'n3'].map((node) => linesOf(`etcd-faults/frozen/${node}`));
  const timeOf = (line: string): string => /\d\d:\d\d:[\d.]+/.exec(line)?.[0] ?? '';
  const byTime = (lines: readonly string[]): string[] => lines.toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)));
  const note = (lines: readonly string[]): string =>
    importTexts(lines.join('\n'))
      .why.map((report) => lostLeaderWords.absent(report))
      .join('');
  expect(note(byTime(logs.flat()).toReversed())).toContain('interleaved without host names');
  expect(note(logs.flat())).not.toContain('interleaved');
  expect(note(byTime(logs.flatMap((lines, i) => lines.map((line) => `h${i} | ${line}`))))).not.toContain('interleaved');
});
