/**
 * Compares the explanation of a real cluster's logs with the two faults that were injected into it. The logs are read whole and in
 * reduced forms. With less evidence the answer may get vaguer, but it must never get wrong.
 */
import { importNamedTexts, type NamedText } from '../../importers/read.testkit.ts';
import { etcdLineTimestamp } from '../../importers/formats/etcdMessages.ts';
import type { LeaderChange, LeaderChangeReport, LeaderLossCause, MemberState, MemberStateSpan } from '../../importers/why/leaderReport.ts';

export type FaultKind = 'kill' | 'freeze' | 'stop' | 'partition';

export interface InjectedFault {
  readonly member: string;
  /** The member's id in hexadecimal. */
  readonly id: string;
  readonly kind: FaultKind;
  readonly from: number;
  readonly until: number;
}

export interface FaultPairRecording {
  /** The earlier fault first. */
  readonly faults: readonly InjectedFault[];
  readonly files: readonly NamedText[];
}

const linesOf = (text: string): string[] => text.split(/(?<=\n)/);

/** Interleaves logs by time without naming their writers, as `tail -q -f` would. */
function interleave(files: readonly NamedText[]): string {
  const timed = files.flatMap(([, text]) => {
    let time = 0;
    return linesOf(text).map((line) => ({ line, time: (time = Math.max(time, etcdLineTimestamp(line)?.ms ?? 0)) }));
  });
  return timed
    .toSorted((a, b) => a.time - b.time)
    .map(({ line }) => line)
    .join('');
}

/** Returns the forms in which people pass such logs, by a name that resembles the shell command. */
export function formsOfLogs(files: readonly NamedText[]): Map<string, readonly NamedText[]> {
  const grepped = files.map(([name, text]): NamedText => [
    name,
    linesOf(text)
      .filter((line) => line.includes('leader'))
      .join(''),
  ]);
  return new Map<string, readonly NamedText[]>([
    ['whole', files],
    ['tail', [['stdin', files.map(([name, text]) => `==> ${name} <==\n${text}`).join('\n')]]],
    ['cat', [['stdin', files.map(([, text]) => text).join('')]]],
    ['interleaved', [['stdin', interleave(files)]]],
    ...files.map((file) => [`only ${file[0]}`, [file]] as const),
    ['grep leader', grepped],
    ...grepped.map((file) => [`grep leader ${file[0]}`, [file]] as const),
  ]);
}

/** The states and causes that are true of each fault, the exact one first. Without its log, a stopped member is just down. */
const STATES: Readonly<Record<FaultKind, readonly MemberState[]>> = {
  kill: ['down'],
  stop: ['stopped', 'down'],
  freeze: ['frozen'],
  partition: ['unreachable'],
};
const CAUSES: Readonly<Record<FaultKind, readonly LeaderLossCause[]>> = {
  kill: ['ended'],
  stop: ['stopped', 'moved', 'ended'],
  freeze: ['stalled'],
  partition: ['network'],
};

/** How far a span may reach beyond its fault: etcd's text logs have whole seconds, and it takes up to 5 s to replace a dead connection. */
const EARLY_MS = 1200;
const LATE_MS = 7000;

function isFaultOf({ members }: LeaderChangeReport, name: string, fault: InjectedFault): boolean {
  return members.find((member) => member.name === name)?.ids.some((id) => id === fault.id || id === fault.member) ?? false;
}

function isSpanTrue(report: LeaderChangeReport, span: MemberStateSpan, faults: readonly InjectedFault[]): boolean {
  const { member, state, from, until, alternatives } = span;
  // Members start one after another, and refuse connections until then.
  if (state === 'unknown' || state === 'up' || until < (faults[0]?.from ?? 0)) return true;
  // The report presents these as equally likely.
  const named = state === 'unreachable' ? [state, ...alternatives] : [state];
  const during = faults.filter((fault) => from >= fault.from - EARLY_MS && from <= fault.until + EARLY_MS);
  const own = during.find((fault) => isFaultOf(report, member, fault));
  if (own !== undefined && named.some((each) => STATES[own.kind].includes(each)))
    // Without its own complete log, a member's return may not show.
    return (
      until <= own.until + LATE_MS || alternatives.includes('up') || !report.members.some(({ name, hasLog }) => name === member && hasLog)
    );
  // A partition has two ends. With a second fault, or without the other logs, nothing shows which one was cut off.
  const isFarEnd = during.some(({ kind }) => kind === 'partition') && (!span.certain || until > (faults[1]?.from ?? 0));
  return state === 'unreachable' && isFarEnd;
}

function isCauseTrue(
  report: LeaderChangeReport,
  { cause, isTie, rivals = [], who }: LeaderChange,
  faults: readonly InjectedFault[],
): boolean {
  const named = isTie === true ? [cause, ...rivals] : [cause];
  const fits = (fault: InjectedFault, name: string): boolean =>
    named.some((each) => CAUSES[fault.kind].includes(each)) && (fault.kind === 'partition' || isFaultOf(report, name, fault));
  // A member that was away and returns with a later term is a true cause too.
  const isReturn =
    named.includes('disturbed') &&
    (isTie === true || faults.some((fault) => isFaultOf(report, who[0] ?? '', fault)) || faults.some(({ kind }) => kind === 'partition'));
  return cause === 'unknown' || isReturn || (who.length > 0 && who.every((name) => faults.some((fault) => fits(fault, name))));
}

export interface FaultPairVerdict {
  /** The claims that contradict what was done. */
  readonly wrong: readonly string[];
  /** Whether both members have exactly the state of their fault, a second before the first repair. */
  readonly isExact: boolean;
  /** Whether an outage is explained by a missing majority, with both members named. */
  readonly namesBoth: boolean;
}

export function judgeFaultPair(files: readonly NamedText[], faults: readonly InjectedFault[]): FaultPairVerdict {
  const [report] = importNamedTexts(files).why;
  if (report === undefined) return { wrong: [], isExact: false, namesBoth: false };
  const [bothFrom, bothUntil] = [Math.max(...faults.map(({ from }) => from)), Math.min(...faults.map(({ until }) => until))];
  const says = ({ certain }: { readonly certain: boolean }): string => (certain ? 'certainly' : 'probably');
  const outages = report.changes.filter(({ delay }) => delay?.cause === 'noMajority');
  const isElsewhere = ({ at, until, delay }: LeaderChange): boolean =>
    delay?.certain === true && (until < bothFrom || at > bothUntil + LATE_MS || delay.ms > bothUntil - bothFrom + LATE_MS);
  return {
    wrong: [
      ...report.twoLeaders.map(() => 'two leaders'),
      ...report.memberStates
        .filter((span) => !isSpanTrue(report, span, faults))
        .map((span) => `${span.member} was ${says(span)} ${span.state}`),
      ...report.changes
        .filter((change) => !isCauseTrue(report, change, faults))
        .map((change) => `${says(change)} ${change.cause} of ${change.who.join()}`),
      ...outages.filter(isElsewhere).map(() => 'certainly no majority'),
    ],
    isExact: faults.every((fault) => {
      const time = bothUntil - 1000;
      const span = report.memberStates.find(({ member, from, until }) => isFaultOf(report, member, fault) && from <= time && until >= time);
      return span?.state === STATES[fault.kind][0];
    }),
    namesBoth: outages.some(({ missing }) => faults.every((fault) => missing.some(({ member }) => isFaultOf(report, member, fault)))),
  };
}
