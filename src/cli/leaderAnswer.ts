/** What `judge` says of lost leaders: `"why"` in its JSON, and the same in words. */
import { printable } from '../base/quote.ts';
import type { ForeignTrace } from '../importers/trace.ts';
import { changesByCause, type LeaderChange, type LeaderReport, type LogStatement, mainReport } from '../importers/why/leaderReport.ts';
import { importers } from '../words/en/importers.ts';
import { lostLeader as words } from '../words/en/lostLeader.ts';
import { clockOf } from '../importers/stamps.ts';

/** More changes than this are grouped by cause. */
const LISTED_MAX = 8;

export function whyJson(trace: ForeignTrace): object {
  const main = mainReport(trace.why);
  return {
    cause: main?.changes[main.main]?.cause ?? 'none',
    ...(main === undefined ? {} : { says: words.headline(main) }),
    changes: trace.why.flatMap((report) => report.changes.map((change) => changeJson(trace, report, change))),
  };
}

function changeJson(trace: ForeignTrace, report: LeaderReport, change: LeaderChange): object {
  const { from, to, withoutLeaderMs, cause, certain, wanted, went, wasnt } = change;
  const labelOf = (member: string | null): string | null => report.members.find(({ name }) => name === member)?.label ?? member;
  return {
    ...(trace.clusters.length > 1 ? { cluster: trace.clusters[report.cluster]?.title ?? null } : {}),
    at: timeOf(report, change),
    from: labelOf(from),
    to: labelOf(to),
    withoutLeaderMs,
    cause,
    certain,
    wanted,
    evidence: placesOf(trace, [...went, ...wasnt]),
  };
}

function timeOf({ isTimed }: LeaderReport, { at }: LeaderChange): string | number | null {
  if (!isTimed) return null;
  return clockOf(at) === 'date' ? new Date(at).toJSON() : clockOf(at) === 'day' ? new Date(at).toJSON().slice(11, -1) : at;
}

function placesOf(trace: ForeignTrace, statements: readonly LogStatement[]): string[] {
  return [...new Set(statements.flatMap(({ lines }) => lines.map((line) => importers.place(trace, line))))];
}

/** The proof comes first and the answer last, where a terminal leaves it in sight. */
export function whyLines(trace: ForeignTrace): string[] {
  const report = mainReport(trace.why);
  if (report === undefined) return [];
  const change = report.changes[report.main];
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  const told = (statements: readonly LogStatement[]): string[] =>
    statements.map((each) => `${words.statement(each)}${each.count === 0 ? '' : ` (${placesOf(trace, [each]).join(', ')})`}`);
  const open = words.open(report, change);
  const title = trace.why.length > 1 ? trace.clusters[report.cluster]?.title : null;
  return [
    ...(report.clocksApartMs === null ? [] : [words.clocksApart(report.clocksApartMs)]),
    ...section(words.table.label, report.changes.length > 1 ? changeRows(report) : []),
    ...section(words.sections.went, told(change?.went ?? [])),
    ...section(words.sections.wasnt, told(change?.wasnt ?? [])),
    ...section(words.sections.close, report.closeCalls.length === 0 ? [] : [words.closeness(report), ...told(report.closeCalls)]),
    ...section(words.sections.looked, told(report.remarks)),
    ...section(
      words.sections.open,
      [open?.text ?? '', open?.command === undefined ? '' : `$ ${open.command}`, words.absent(report)].filter((line) => line !== ''),
    ),
    `${typeof title === 'string' ? `${printable(title, 60)}: ` : ''}${words.headline(report)} ${words.summary(report)}`.trim(),
  ];
}

function changeRows(report: LeaderReport): string[] {
  const { changes } = report;
  if (changes.length <= LISTED_MAX)
    return changes.map((change) => `${timeOf(report, change) ?? ''}  ${words.fromTo(change)}  ${words.why(change)} (${words.gap(change)})`);
  return changesByCause(changes).map(words.group);
}
