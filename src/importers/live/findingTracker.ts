/** Compares successive checks of growing logs, to report each leader change and each violation once. */
import { type LogCheckId, logLinesProvingViolation, type LogViolation } from '../checks/checkVerdict.ts';
import { sourceLineOf } from '../lines.ts';
import type { LeaderChange, LeaderChangeReport, LeaderLossStatement } from '../why/leaderReport.ts';
import type { CheckedLogs } from './snapshot.ts';

export type LiveFinding =
  /** The first leader that the logs show. */
  | { readonly kind: 'leader'; readonly report: LeaderChangeReport; readonly statement: LeaderLossStatement }
  /** An `update` is a change that has been reported, and for which later lines give another explanation. */
  | { readonly kind: 'change' | 'update'; readonly report: LeaderChangeReport; readonly change: LeaderChange }
  | { readonly kind: 'violation'; readonly check: LogCheckId; readonly found: LogViolation };

/** A finding is reported once it has stood this long, because the nodes' lines about one election don't arrive together. */
const CONFIRMATION_MS = 500;
/** A loss without a successor waits longer, so that an ordinary election is reported as one change. */
const NO_LEADER_CONFIRMATION_MS = 3000;
/** The retained lines can't have more findings than this. */
const MAX_REMEMBERED = 20_000;

interface KeyedFinding {
  readonly finding: LiveFinding;
  /** Identifies the finding across checks. */
  readonly key: string;
  readonly explanation: string;
}

export class LiveFindingTracker {
  /** By key: the explanation that was reported, or null if it is final. */
  readonly #reported = new Map<string, string | null>();
  /** By key: since when an unreported finding has stood. */
  #pendingSince = new Map<string, number>();

  /** Returns the findings that are new and have stood long enough at the real time `now`, in ms. */
  confirmed(checked: CheckedLogs, now: number): LiveFinding[] {
    const unreported = this.#unreported(checked);
    this.#pendingSince = new Map(unreported.map(({ key }) => [key, this.#pendingSince.get(key) ?? now]));
    const isDue = ({ key, finding }: KeyedFinding): boolean =>
      now - (this.#pendingSince.get(key) ?? now) >= (mayBeOrdinaryElection(finding) ? NO_LEADER_CONFIRMATION_MS : CONFIRMATION_MS);
    return unreported.filter(isDue).map((each) => this.#report(each));
  }

  /** Returns all new findings at once. None is updated afterwards, since its evidence may be discarded. */
  flush(checked: CheckedLogs): LiveFinding[] {
    const findings = this.#unreported(checked).map((each) => this.#report(each));
    for (const key of this.#reported.keys()) {
      if (this.#reported.size > MAX_REMEMBERED) this.#reported.delete(key);
      else this.#reported.set(key, null);
    }
    return findings;
  }

  #unreported(checked: CheckedLogs): KeyedFinding[] {
    return [...checked.trace.why.flatMap(leaderFindings), ...violationFindings(checked)].filter(({ key, explanation }) => {
      const reported = this.#reported.get(key);
      return reported !== null && reported !== explanation;
    });
  }

  #report({ key, explanation, finding }: KeyedFinding): LiveFinding {
    const isKnown = this.#reported.has(key);
    this.#reported.set(key, explanation);
    this.#pendingSince.delete(key);
    return isKnown && finding.kind === 'change' ? { ...finding, kind: 'update' } : finding;
  }
}

/** Returns whether a finding is a loss without a successor, and the lines don't yet show that it has lasted. */
function mayBeOrdinaryElection(finding: LiveFinding): boolean {
  // One member's own lines measure this, since clocks may differ.
  return 'change' in finding && finding.change.to === null && (finding.change.leaderless?.ms ?? 0) < NO_LEADER_CONFIRMATION_MS;
}

function leaderFindings(report: LeaderChangeReport): KeyedFinding[] {
  const { cluster, firstLeader, changes } = report;
  const occurrences = new Map<string, number>();
  // A leader that goes on in its term after an outage can be lost again in that term.
  let resumptions = 0;
  // A change is identified by its term, because late lines can still move its time and rename its nodes.
  const keyed = changes.map((change, i): KeyedFinding => {
    const { from, to, term, until, cause, certain, delay } = change;
    const previous = changes[i - 1] ?? firstLeader;
    const name = to === null ? `after ${previous?.term ?? previous?.at} ${resumptions}` : `${term ?? until}`;
    resumptions = term !== null && term === previous?.term ? resumptions + 1 : 0;
    occurrences.set(name, (occurrences.get(name) ?? 0) + 1);
    return {
      finding: { kind: 'change', report, change },
      key: `${cluster} ${name} ${occurrences.get(name)}`,
      explanation: [from === null, cause, certain, delay?.cause === 'noMajority', report.coverage.isInterleaved].join(),
    };
  });
  if (firstLeader === null || changes[0]?.from === null) return keyed;
  return [{ finding: { kind: 'leader', report, statement: firstLeader }, key: `${cluster} first`, explanation: '' }, ...keyed];
}

function violationFindings({ trace, verdicts }: CheckedLogs): KeyedFinding[] {
  const subjectOf = (found: LogViolation): string => {
    // Many lines can prove these two, and a late one may take the place of another.
    const cluster = 'events' in found ? trace.lanes[trace.events.get(found.events[0] ?? -1)?.lane ?? -1]?.cluster : 0;
    if (found.kind === 'twoLeaders') return `${cluster} ${found.term} ${found.leaders.toSorted().join()}`;
    if (found.kind === 'twoVotes') return `${cluster} ${found.term} ${found.voter}`;
    const last = logLinesProvingViolation(trace, found).at(-1);
    return last === undefined ? '' : `${last.file} ${sourceLineOf(trace.files, last)}`;
  };
  return verdicts.flatMap((verdict) =>
    (verdict.result === 'violated' ? verdict.found : []).map((found): KeyedFinding => ({
      finding: { kind: 'violation', check: verdict.check, found },
      key: `${verdict.check} ${subjectOf(found)}`,
      explanation: '',
    })),
  );
}
