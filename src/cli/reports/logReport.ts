/**
 * Formats the result of the `check-logs` command, both as a JSON document and as sentences. The report on leaders comes from the
 * trace `explained`, which for a range also has the lines around it.
 */
import { assertDefined } from '../../base/assert.ts';
import { countWithNoun } from '../../i18n/en/nouns.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { logImporterWords } from '../../i18n/en/importerWords.ts';
import { sourceLineWords } from '../../i18n/en/liveLogWords.ts';
import { lostLeaderWords as leaderWords } from '../../i18n/en/lostLeader.ts';
import { otherGroupWords } from '../../i18n/en/otherGroups.ts';
import { type LogCheckVerdict, logLinesProvingViolation } from '../../importers/checks/checkVerdict.ts';
import {
  firstLogViolation,
  assumesInitialValue,
  clusterTitleOfViolation,
  mainDoubt,
  linesToInspect,
  mayHaveLostEntries,
  overallLogOutcome,
  unreadInputWarnings,
} from '../../importers/checks/coverage.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import { findLeaderTerms } from '../../importers/leaderTerms.ts';
import { timestampCompletenessOf } from '../../importers/timestamps.ts';
import {
  isMissing,
  type LeaderChange,
  type LeaderChangeReport,
  type LeaderLossStatement,
  type MemberStateSpan,
  remarksBeside,
} from '../../importers/why/leaderReport.ts';
import { groupChangesByCause, mostSevereLeaderReport } from '../../importers/why/severity.ts';
import { formatLogTime } from '../../session/importedLogs/fileRanges.ts';
import { formatPassFailLine, type AnsiTextStyles } from '../io/style.ts';
import { joinLines } from '../io/terminal.ts';
import { formatStallAdvice } from './stallReport.ts';

/**
 * Returns the sentences that summarise a check of imported logs on standard error, alongside the JSON output. The most important
 * one comes last, where it stays visible.
 */
export function formatLogCheckFindings(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[], explained = trace): string[] {
  const outcome = overallLogOutcome(trace, verdicts);
  const [summary, changes] = [logImporterWords.summary(trace, verdicts), leaderChangeLines(explained)];
  const isUrgent = outcome === 'violated' || outcome === 'undecided' || mainDoubt(verdicts) !== undefined;
  return isUrgent ? [...changes, ...summary] : [...summary, ...changes];
}

const STATUS = { holds: 'passed', partial: 'undecided', unchecked: 'undecided', undecided: 'undecided', violated: 'failed' } as const;

/**
 * Formats the summary that replaces the JSON on a terminal: why leaders changed, the rule checks, and what to do about a stall. Rule
 * checks that make the command fail come last, where they stay visible.
 */
export function formatLogCheckSummary(
  trace: ImportedTrace,
  verdicts: readonly LogCheckVerdict[],
  style: AnsiTextStyles,
  explained = trace,
): string {
  const lineCount = trace.files.reduce((sum, { lineStarts }) => sum + lineStarts.length - 1, 0);
  const groupCount = new Set(trace.lanes.map(({ cluster }) => cluster)).size;
  const sizes = [
    countWithNoun(trace.files.length, 'file'),
    countWithNoun(lineCount, 'line'),
    // A node has a lane in each of its Raft groups.
    ...(groupCount > 1 ? [countWithNoun(groupCount, 'Raft group')] : groupCount === 1 ? [countWithNoun(trace.lanes.length, 'node')] : []),
  ];
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', style.bold(`${title}:`), ...lines];
  const outcome = overallLogOutcome(trace, verdicts);
  const summary = logImporterWords.summary(trace, verdicts);
  const status =
    STATUS[
      outcome === 'holds' && (mayHaveLostEntries(trace) || mainDoubt(verdicts) || assumesInitialValue(verdicts)) ? 'partial' : outcome
    ];
  const verdict = formatPassFailLine(status, summary.pop() ?? '', style);
  const checks = section('Rule checks', [...summary, verdict]);
  const changes = leaderChangeLines(explained);
  const report = mostSevereLeaderReport(explained.why);
  const stall = section('Stall', report === undefined ? [] : formatStallAdvice(report));
  return joinLines([
    style.dim(`Read ${sizes.join(', ')}.`),
    ...section('Answer', changes.length === 0 ? [] : [...violationLines(trace, verdicts), ...changes.slice(-1)]),
    ...(changes.length > 1 ? ['', ...changes.slice(0, -1)] : []),
    ...(outcome === 'violated' || outcome === 'undecided' ? [...stall, ...checks] : [...checks, ...stall]),
  ]);
}

/** A violation matters more than the cause of any leader change, so the answer begins with it. */
function violationLines(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[]): string[] {
  const main = firstLogViolation(verdicts);
  const doubt = mainDoubt(verdicts);
  if (main === null) return doubt === undefined ? [] : [`${logImporterWords.doubt(doubt)} (see “Rule checks” below).`];
  return [`${logImporterWords.broken(main.check)} (see “Rule checks” below). ${logImporterWords.lostEntries(trace, verdicts)}`];
}

export function buildLogCheckJson(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[], explained = trace): object {
  return {
    files: trace.files.map(({ name, format, firstLine, lineStarts, told }) => ({
      name,
      format,
      firstLine,
      lines: lineStarts.length - 1,
      told,
    })),
    nodes: trace.lanes.map(({ label, node, cluster }) => ({ name: label, node, cluster: trace.clusters[cluster]?.title ?? null })),
    why: whyJson(explained),
    terms: termsOf(trace),
    outcome: overallLogOutcome(trace, verdicts),
    unread: unreadInputWarnings(trace).map((warning) => ({
      says: logImporterWords.trouble(trace, warning),
      line: logImporterWords.place(trace, warning),
      count: warning.count,
    })),
    termResets: trace.termResets.map(({ lane, at, hasRejoined }) => ({
      name: trace.lanes[lane]?.label,
      line: logImporterWords.place(trace, assertDefined(trace.events.get(at), 'the event of a term reset')),
      rejoined: hasRejoined,
    })),
    forcedRecoveries: trace.why.flatMap((report) =>
      report.remarks
        .flatMap(({ kind, who }) => (kind === 'forcedMembers' ? who : []))
        .map((member) => ({
          ...clusterJson(trace, report),
          name: labelOf(report, member),
          twoClusters: report.forcedClusters.some(({ founder }) => founder === member),
        })),
    ),
    verdicts: verdicts.map((verdict) => ({
      check: verdict.check,
      result: verdict.result,
      says: logImporterWords.verdict(trace, verdict),
      ...(verdict.result === 'unasked' && verdict.suspected !== undefined && { suspected: true }),
      ...(linesToInspect(trace, verdict).length > 0 && {
        lines: linesToInspect(trace, verdict).map((line) => logImporterWords.place(trace, line)),
      }),
      ...(verdict.result !== 'unasked' && { compared: verdict.asked }),
      ...(verdict.result === 'holds' && verdict.isPartial === true && { partial: true }),
      ...(verdict.result === 'holds' && verdict.excludesTermResets === true && { excludesTermResets: true }),
      ...(verdict.result === 'holds' && verdict.initial !== undefined && { initialValues: verdict.initial }),
      ...(verdict.result === 'violated'
        ? {
            violations: verdict.found.map((found) => ({
              says: logImporterWords.violation(trace, found),
              ...(trace.clusters.length > 1 && { cluster: clusterTitleOfViolation(trace, found) }),
              lines: logLinesProvingViolation(trace, found).map((line) => logImporterWords.place(trace, line)),
            })),
          }
        : {}),
    })),
  };
}

function termsOf(trace: ImportedTrace): object[] {
  const labels = new Map(trace.lanes.map(({ cluster, node, label }) => [`${cluster} ${node}`, label]));
  const when = (ms: number | null): string | null =>
    ms === null ? null : timestampCompletenessOf(ms) === 'date' ? new Date(ms).toJSON() : formatLogTime(ms);
  return findLeaderTerms(trace).map(({ cluster, term, leader, from, until }) => ({
    term,
    leader,
    name: labels.get(`${cluster} ${leader}`) ?? leader,
    from: when(from),
    until: when(until),
    cluster: trace.clusters[cluster]?.title ?? null,
  }));
}

// Leader changes, formatted as the `"why"` field of the JSON and as sentences.

/** More changes than this are grouped by cause. */
const LISTED_MAX = 8;

function whyJson(trace: ImportedTrace): object {
  const main = mostSevereLeaderReport(trace.why);
  return {
    cause: main?.changes[main.main]?.cause ?? 'none',
    ...(main === undefined
      ? {}
      : {
          says: leaderWords.headline(main),
          unidentifiedLogs: main.coverage.unidentified,
          missingLogs: main.coverage.missing.map((name) => labelOf(main, name)),
          filteredLogs: main.coverage.filtered.map((name) => labelOf(main, name)),
        }),
    ...(trace.why.some(({ coverage }) => coverage.isInterleaved === true) && { interleaved: true }),
    changes: trace.why.flatMap((report) => report.changes.map((change) => changeJson(trace, report, change))),
    memberStates: trace.why.flatMap((report) =>
      report.memberStates.map((span) => ({ ...clusterJson(trace, report), ...spanJson(trace, report, span) })),
    ),
  };
}

export const labelOf = ({ members }: LeaderChangeReport, member: string | null): string | null =>
  members.find(({ name }) => name === member)?.label ?? member;

export function changeJson(trace: ImportedTrace, report: LeaderChangeReport, change: LeaderChange): object {
  const { from, to, withoutLeaderMs, cause, certain, wanted, went, wasnt, missing, delay } = change;
  return {
    ...clusterJson(trace, report),
    ...(change.forcedBy !== undefined && { forcedBy: labelOf(report, change.forcedBy) }),
    at: timeOf(report, change.at),
    from: labelOf(report, from),
    to: labelOf(report, to),
    withoutLeaderMs,
    ...(change.mayBeLonger && { mayBeLonger: true }),
    ...(change.maySpanClockChange === true && { maySpanClockChange: true }),
    ...(report.coverage.isInterleaved === true && { interleaved: true }),
    cause,
    certain,
    alternatives: change.rivals ?? [],
    wanted,
    evidence: placesOf(trace, [...went, ...wasnt]),
    missing: missing.map((span) => spanJson(trace, report, span)),
    delay: delay && { cause: delay.cause, certain: delay.certain, ms: Math.round(delay.ms) },
  };
}

export const clusterJson = ({ clusters }: ImportedTrace, { cluster }: LeaderChangeReport): object =>
  clusters.length > 1 ? { cluster: clusters[cluster]?.title ?? null } : {};

function spanJson(trace: ImportedTrace, report: LeaderChangeReport, span: MemberStateSpan): object {
  const { member, state, from, until, certain, alternatives, evidence, end } = span;
  return {
    member: labelOf(report, member),
    state,
    from: timeOf(report, from),
    until: timeOf(report, until),
    certain,
    alternatives,
    evidence: placesOf(trace, end === null ? evidence : [...evidence, end]),
  };
}

export function timeOf({ isTimed }: LeaderChangeReport, at: number): string | number | null {
  if (!isTimed) return null;
  return timestampCompletenessOf(at) === 'date'
    ? new Date(at).toJSON()
    : timestampCompletenessOf(at) === 'day'
      ? new Date(at).toJSON().slice(11, -1)
      : at;
}

/** Formats a time for people. Where the JSON has a bare number, this uses the log's own timestamp format or adds the unit. */
export function timeText(report: LeaderChangeReport, at: number): string {
  const time = timeOf(report, at) ?? '';
  if (typeof time === 'string') return time;
  return timestampCompletenessOf(time) === 'run' ? `${Number(time.toFixed(3))} ms` : formatLogTime(time);
}

function placesOf(trace: ImportedTrace, statements: readonly LeaderLossStatement[]): string[] {
  return [...new Set(statements.flatMap(({ lines }) => lines.map((line) => sourceLineWords.place(trace, line))))];
}

/** Explains the leader changes. The last line is the conclusion, and the others are its evidence. */
function leaderChangeLines(trace: ImportedTrace): string[] {
  const report = mostSevereLeaderReport(trace.why);
  if (report === undefined) return [];
  const change = report.changes[report.main];
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)].map((line) => leaderWords.inProductTerms(report, line));
  const withPlaces = (statements: readonly LeaderLossStatement[]): string[] =>
    statements.map((each) => `${leaderWords.statement(each)}${each.count === 0 ? '' : ` (${placesOf(trace, [each]).join(', ')})`}`);
  const open = leaderWords.open(report, change);
  const others = trace.why.filter((each) => each !== report).sort((a, b) => b.changes.length - a.changes.length);
  const titledHeadline = (each: LeaderChangeReport): string => {
    const title = others.length > 0 ? trace.clusters[each.cluster]?.title : null;
    return `${typeof title === 'string' ? `${escapeAndTruncate(title, 60)}: ` : ''}${leaderWords.headline(each)}`;
  };
  return [
    ...(report.clocksApartMs === null ? [] : [leaderWords.clocksApart(report.clocksApartMs)]),
    ...section(leaderWords.table.label, report.changes.length > 1 ? changeRows(report) : []),
    ...section(leaderWords.sections.missing, change === undefined ? absenceRows(report) : []),
    ...(change === undefined ? [] : leaderWords.questions(report, change)).flatMap(({ title, answer, statements }) =>
      section(title, [...(answer === '' ? [] : [answer]), ...withPlaces(statements).map((line) => `- ${line}`)]),
    ),
    ...section(leaderWords.sections.wasnt, withPlaces(change?.wasnt ?? [])),
    ...section(
      leaderWords.sections.close,
      report.closeCalls.length === 0 ? [] : [leaderWords.closeness(report), ...withPlaces(report.closeCalls)],
    ),
    ...section(leaderWords.sections.looked, withPlaces([...remarksBeside(report, change), ...report.details])),
    ...section(
      leaderWords.sections.open,
      [open?.text ?? '', open?.command === undefined ? '' : `$ ${open.command}`, leaderWords.absent(report)].filter((line) => line !== ''),
    ),
    ...section(otherGroupWords.title, [
      ...others.slice(0, LISTED_MAX).map(titledHeadline),
      ...(others.length > LISTED_MAX ? [otherGroupWords.more(others.length - LISTED_MAX)] : []),
    ]),
    [titledHeadline(report), leaderWords.summary(report), otherGroupWords.summary(others)].filter((part) => part !== '').join(' '),
  ];
}

function changeRows(report: LeaderChangeReport): string[] {
  const { changes } = report;
  if (changes.length <= LISTED_MAX)
    return changes.map(
      (change) => `${timeText(report, change.at)}  ${leaderWords.fromTo(change)}  ${leaderWords.why(change)} (${leaderWords.gap(change)})`,
    );
  return groupChangesByCause(changes).map(leaderWords.group);
}

/** Lists the longest times for which members were missing, in time order. */
function absenceRows(report: LeaderChangeReport): string[] {
  const absences = report.memberStates.filter((span) => isMissing(span) && span.until - span.from >= report.electionTimeout.ms);
  const longest = absences.toSorted((a, b) => b.until - b.from - (a.until - a.from)).slice(0, LISTED_MAX);
  return [
    ...longest.toSorted((a, b) => a.from - b.from).map((span) => `${timeText(report, span.from)}  ${leaderWords.absence(span)}`),
    ...(absences.length > LISTED_MAX ? [`and ${countWithNoun(absences.length - LISTED_MAX, 'shorter absence')}, which --json lists`] : []),
  ];
}
