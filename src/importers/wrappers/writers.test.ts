// Tests that the lines of three hashicorp/raft nodes in one export are told apart, without which their votes can't be checked.
import { expect, it } from 'vitest';
import { checkResults, importTexts } from '../read.testkit.ts';
import { looksLikeLogExport, splitExportIntoRecords } from './storeRecords.ts';

const NODES = [1, 2, 3];
const story = [
  (n: number) => `entering follower state: follower="Node at 10.0.0.${n}:8201 [Follower]" leader=`,
  (n: number) => `entering candidate state: node="Node at 10.0.0.${n}:8201 [Candidate]" term=${n + 1}`,
  (n: number) => `vote granted: from=10.0.0.${n}:8201 term=${n + 1} tally=1`,
  (n: number) => `entering candidate state: node="Node at 10.0.0.${n}:8201 [Candidate]" term=${n + 4}`,
  (n: number) => `vote granted: from=10.0.0.${n}:8201 term=${n + 4} tally=1`,
].flatMap((message, step) =>
  NODES.map((n) => {
    const iso = `2026-11-27T17:44:4${step}.00${n}Z`;
    return { n, iso, line: `${iso} [INFO]  storage.raft: ${message(n)}` };
  }),
);

type StoryLine = (typeof story)[number];

function saved(wrap: (line: StoryLine) => string | object, above = ''): string {
  const rows = story.map(wrap).map((row) => (typeof row === 'string' ? row : JSON.stringify(row)));
  return `${above}${rows.join('\n')}\n`;
}

const apart = checkResults(importTexts(saved(({ n, line }) => `v${n} | ${line}`)));
const container = ({ n, line }: StoryLine): object => ({ CONTAINER_NAME: 'vault', _HOSTNAME: `v${n}`, MESSAGE: line });

it.each([
  ['Loki’s k8s_pod_name', 'v1', saved(({ n, line }) => ({ labels: { k8s_pod_name: `v${n}` }, line }))],
  ['logcli with instance before pod', 'v1', saved(({ n, iso, line }) => `${iso} {instance="prod", pod="v${n}"} ${line}`)],
  ['one container name on three hosts', 'v1/vault', saved(container)],
  ['the same in one document', 'v1/vault', JSON.stringify(story.map(container), null, 2)],
  ['the same through syslog', 'v1/vault', saved(({ n, line }) => `Nov 27 17:44:40 v${n} compose[7]: vault | ${line}`)],
  ['three processes on one host', 'h[101]', saved(({ n, line }) => `Nov 27 17:44:40 h vault[10${n}]: ${line}`)],
  ['the same in the journal’s JSON', 'h[101]', saved(({ n, line }) => ({ _HOSTNAME: 'h', _PID: `10${n}`, MESSAGE: line }))],
  ['aws logs --output text', 'v1', saved(({ n, iso, line }) => `EVENTS\t3${n}\t${Date.parse(iso)}\tv${n}\t${line}\t${Date.parse(iso)}`)],
  ['a Markdown table', 'v1', saved(({ n, iso, line }) => `| ${iso} | v${n} | ${line} |`, '| time | host | message |\n|---|---|---|\n')],
])('attributes lines to their nodes in %s', (_, label, text) => {
  const trace = importTexts(looksLikeLogExport(text) ? `${splitExportIntoRecords(text).join('\n')}\n` : text);
  expect(apart).toHaveProperty('oneVote');
  expect([checkResults(trace), trace.lanes[0]?.label, trace.warnings]).toEqual([apart, label, []]);
});

it('treats consecutive process IDs on one host as a single node', () => {
  const lines = story.filter(({ n }) => n === 1).map(({ line }, i) => `Nov 27 17:44:40 h vault[10${i}]: ${line}\n`);
  expect(importTexts(lines.join('')).lanes.map(({ label }) => label)).toEqual(['h']);
});

it('warns if lines can’t be attributed to a node', () => {
  expect(importTexts(saved(({ line }) => line)).warnings).toMatchObject([{ kind: 'writerUnknown', line: 7, count: 6 }]);
});
