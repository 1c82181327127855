/** Test data for unwrapping: a short etcd log, and the many forms in which people save or export logs. */
import { parseDateTimeAt } from '../timestamps.ts';

const sampleLog = [
  ['17:44:46.328', 'is starting a new election at term 1'],
  ['17:44:46.329', 'became candidate at term 2'],
  ['17:44:46.334', 'received MsgVoteResp from c07d41f9e6a3825b at term 2'],
  ['17:44:46.335', 'became leader at term 2'],
  ['17:44:55.900', 'became follower at term 3'],
] as const;

/** Returns the lines of the sample etcd log, each formatted by `line`. */
export function formatSampleLog(line: (clock: string, message: string, i: number) => string): string[] {
  return sampleLog.map(([clock, message], i) => line(clock, `8f5e2b70c91d4a36 ${message}`, i));
}

/** The lines of the sample log in etcd's plain text format. */
export const sampleLogLines = formatSampleLog((clock, message) => `2026-11-27 ${clock}000 I | raft: ${message}`);

type LogWrapper = (lines: readonly string[]) => string;

function wrapEachLine(wrap: (line: string, iso: string, clock: string, i: number) => string, above = ''): LogWrapper {
  return (lines) => above + formatSampleLog((clock, _, i) => `${wrap(lines[i] ?? '', `2026-11-27T${clock}Z`, clock, i)}\n`).join('');
}

const msOf = (iso: string): number => parseDateTimeAt(iso)?.ms ?? 0;
const cell = (line: string): string => `"${line.replaceAll('"', '""')}"`;

/**
 * By the name of a tool or export format: a function that wraps the sample log's lines as that tool does. A wrapper that names
 * the node calls it `cp-0`.
 */
export const logWrappers: Readonly<Record<string, LogWrapper>> = {
  'as written': wrapEachLine((line) => line),
  coloured: wrapEachLine((line) => `\u001B[32m${line}\u001B[0m`),
  indented: wrapEachLine((line) => `    ${line}  `),
  quoted: wrapEachLine((line) => `> ${line}`),
  'in quotation marks': wrapEachLine(cell),
  'grep -n': wrapEachLine((line, _iso, _clock, i) => `${i + 9}:${line}`),
  'grep -H': wrapEachLine((line) => `cp-0.log:${line}`),
  'grep -Hn': wrapEachLine((line, _iso, _clock, i) => `cp-0.log.1:${i + 9}:${line}`),
  'compose with colours': wrapEachLine((line) => `\u001B[33mcp-0  | \u001B[0m${line}`),
  'compose -t': wrapEachLine((line, iso) => `cp-0  | ${iso} ${line}`),
  goreman: wrapEachLine((line, _, clock) => `${clock.slice(0, 8)} cp-0 | ${line}`),
  'kubectl --timestamps': wrapEachLine((line, iso) => `${iso} ${line}`),
  'kubectl --prefix': wrapEachLine((line) => `[pod/cp-0/etcd] ${line}`),
  stern: wrapEachLine((line) => `cp-0 etcd ${line}`),
  'stern -A -t': wrapEachLine((line, iso) => `kube-system cp-0 etcd ${iso} ${line}`),
  CRI: wrapEachLine((line, iso) => `${iso} stderr F ${line}`),
  'Docker’s file': wrapEachLine((line, time) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time })),
  'GitHub Actions': wrapEachLine((line, iso) => `${iso.replace('Z', '0000Z')} ${line}`),
  'journal short-precise': wrapEachLine((line, _, clock) => `Nov 27 ${clock}000 cp-0 etcd[967]: ${line}`),
  'journal short-iso': wrapEachLine((line, iso) => `${iso.slice(0, 19)}+0000 cp-0 etcd[967]: ${line}`),
  'journal with-unit': wrapEachLine((line, _, clock) => `Fri 2026-11-27 ${clock.slice(0, 8)} UTC cp-0 etcd.service[967]: ${line}`),
  'journal short-unix': wrapEachLine((line, iso) => `${(msOf(iso) / 1000).toFixed(6)} cp-0 etcd[967]: ${line}`),
  'journal short-monotonic': wrapEachLine((line, _, clock) => `[   ${clock.slice(6)}000] cp-0 etcd[967]: ${line}`),
  'journal json': wrapEachLine((line, iso) =>
    JSON.stringify({ __REALTIME_TIMESTAMP: `${msOf(iso)}000`, _HOSTNAME: 'cp-0', MESSAGE: line }),
  ),
  'journal json-sse': wrapEachLine((line) => `data: ${JSON.stringify({ _HOSTNAME: 'cp-0', MESSAGE: line })}\n`),
  'journal json-seq': wrapEachLine((line) => `\u001E${JSON.stringify({ _HOSTNAME: 'cp-0', MESSAGE: line })}`),
  rsyslog: wrapEachLine((line, iso) => `${iso.replace('Z', '000+00:00')} cp-0 etcd[967]: ${line.replaceAll('\t', '#011')}`),
  'RFC 5424': wrapEachLine((line, iso) => `<30>1 ${iso} cp-0 etcd 967 - - ${line}`),
  logcli: wrapEachLine((line, iso) => `${iso} {job="etcd", pod="cp-0"} ${line}`),
  'Grafana’s CSV': wrapEachLine((line, iso) => `${iso},${cell(line)}`, 'Time,Line\n'),
  'Kibana’s CSV': wrapEachLine((line, _, clock) => `"Nov 27, 2026 @ ${clock}",cp-0,${cell(line)}`, '"@timestamp","host.name",message\n'),
  'CloudWatch’s CSV': wrapEachLine((line, iso) => `${msOf(iso)},${cell(`${line}\n`)}`, 'timestamp,message\n'),
  'a store’s JSON': wrapEachLine((message, iso) => JSON.stringify({ '@timestamp': iso, host: { name: 'cp-0' }, message })),
  'broken at 80 columns': wrapEachLine((line) => line.replaceAll(/.{80}(?!$)/g, '$&\n')),
  'broken between words': wrapEachLine((line) => line.replaceAll(/(.{1,72}|\S+)(?: |$)/g, '$1\n').trimEnd()),
};
