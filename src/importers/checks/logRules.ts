// Checks Raft's rules about logs for one cluster, using only the terms of entries: Log Matching, Leader Completeness, State
// Machine Safety, Truncation Safety, Leader Append-Only and the commit rule.
//
// No check depends on the order of two nodes' lines, because their clocks may differ. Terms provide the order instead. For
// example, if a node in term 4 reports that index 9 is committed, then it was committed in term 4 or earlier, so every leader
// from term 5 on must have that entry. Checks that reason like this run in `end`, when all commits are known. An unknown term
// never proves a violation, and neither does a term that lags behind what its node knows: see `#latestTermOf`.

import { partitionPoint } from '../../base/partitionPoint.ts';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import {
  firstConflictIndex,
  firstNewlyKnownIndex,
  type ObservedRaftLog,
  knownTermIndexRanges,
  lastIndexWithKnownTerm,
  type RunLengthEncodedLog,
  termOfEntry,
} from '../termRuns.ts';
import { CommittedEntriesChecker } from './committedEntries.ts';
import { LogCheckAccumulator } from './findings.ts';
import { highestKnownTerm } from './knownTerms.ts';
import { LogMatchingChecker } from './logMatching.ts';

/** A report by a node in `term` that its log is committed up to `index`. */
interface SeenCommit {
  readonly lane: number;
  readonly index: LogIndex;
  readonly term: Term | null;
  readonly log: ObservedRaftLog | null;
  readonly at: number;
}

/** Two successive logs of one process. */
interface LogChange {
  readonly was: ObservedRaftLog;
  readonly log: ObservedRaftLog;
  /** The index of the first entry that was removed or overwritten. Null if none was. */
  readonly cut: LogIndex | null;
  /** The earliest term in which the node could have made the change. */
  readonly term: Term | null;
  readonly ownCommit: LogIndex;
}

interface SeenLeader {
  readonly leader: NodeId;
  readonly term: Term;
  /** Its `lane` is that of the line that shows it, which may be a voter's. */
  readonly log: ObservedRaftLog;
  readonly at: number;
  /** For a server log: the nodes that are certainly in the leader's cluster. Null if all nodes are. */
  readonly members: ReadonlySet<NodeId> | null;
}

/** The best commit reports up to `term`: the one with the highest index, and the one with the highest entry whose term is known. */
interface HighestCommits {
  readonly term: Term;
  readonly highest: SeenCommit;
  readonly known: SeenCommit;
}

const LOG_CHECKS = [
  'logMatching',
  'leaderCompleteness',
  'stateMachineSafety',
  'truncationSafety',
  'leaderAppendOnly',
  'commitRule',
] as const;

/** The running results of the checks on the nodes' Raft logs in an imported trace, by check. All clusters of a trace share them. */
export type RaftLogCheckResults = Readonly<Record<(typeof LOG_CHECKS)[number], LogCheckAccumulator>>;

export function createLogCheckResults(trace: ImportedTrace): RaftLogCheckResults {
  const hasTerms = trace.events.some(({ reported }) => reported.log?.terms.some((term) => term !== null));
  const entries = LOG_CHECKS.map((check) => {
    const findings = new LogCheckAccumulator(check, trace);
    findings.uncheckedReason = hasTerms ? 'nothingToCompare' : 'needsEntries';
    return [check, findings];
  });
  return Object.fromEntries(entries) as RaftLogCheckResults;
}

/**
 * Checks one cluster's imported log output against the safety rules for Raft logs. Report what the imported lines show through
 * the `on…` methods, then call `end`.
 */
export class RaftLogSafetyChecker {
  readonly #trace: ImportedTrace;
  readonly #findings: RaftLogCheckResults;
  readonly #matching: LogMatchingChecker;
  readonly #committed: CommittedEntriesChecker;
  /** By lane: the node's latest log, and the index up to which its committed entries have been compared. */
  readonly #lanes = new Map<number, { log: ObservedRaftLog; commitsTo: LogIndex }>();
  readonly #commits: SeenCommit[] = [];
  readonly #leaders = new Map<string, SeenLeader[]>();
  /** Used for the leaders whose own lines don't show their log. */
  readonly #leadersSeenByVoters = new Map<string, SeenLeader[]>();
  readonly #truncations: LogChange[] = [];
  /**
   * For each change of a log, the first known entry that it kept or lost. The change counts as a test of Truncation Safety only
   * if that entry turns out to be committed.
   */
  readonly #changesAt: LogIndex[] = [];
  readonly #oldTermCommits: SeenCommit[] = [];

  constructor(trace: ImportedTrace, findings: RaftLogCheckResults) {
    this.#trace = trace;
    this.#findings = findings;
    this.#matching = new LogMatchingChecker(findings.logMatching);
    this.#committed = new CommittedEntriesChecker(findings.stateMachineSafety);
  }

  /** Records that a node has this log. */
  onLog(log: ObservedRaftLog): void {
    const before = this.#lanes.get(log.lane);
    const changed = before === undefined ? 1 : firstNewlyKnownIndex(before.log, log);
    this.#lanes.set(log.lane, { log, commitsTo: Math.min(before?.commitsTo ?? 0, changed - 1) });
    this.#matching.add(log, changed);
  }

  /** Records a node's commit index. */
  onCommit(commit: SeenCommit): void {
    const { lane, index, log, at } = commit;
    const own = this.#lanes.get(lane);
    // A commit index beyond the log is reported by another check, and proves nothing about the entries.
    if (index === 0 || (log !== null && index > log.last)) return;
    if (log !== null && own !== undefined && index > own.commitsTo) {
      for (const span of knownTermIndexRanges(log, own.commitsTo + 1, index)) this.#committed.add(span, lane, at);
      own.commitsTo = index;
    }
    if (commit.term !== null) this.#commits.push(commit);
  }

  /** Records that the owner of `log` leads `term` with that log, as event `at` reports. */
  onLeader(term: Term, log: ObservedRaftLog, at: number, members: SeenLeader['members']): void {
    const leader = this.#trace.lanes[log.lane]?.node ?? '';
    const key = `${term} ${leader}`;
    const logs = this.#leaders.get(key) ?? [];
    this.#leaders.set(key, logs);
    if (logs.at(-1)?.log.runs !== log.runs) logs.push({ leader, term, log, at, members });
  }

  /** Records that a node follows a leader whose log it saw in the request for its vote. */
  onLeaderSeenByVoter(seen: SeenLeader): void {
    const key = `${seen.term} ${seen.leader}`;
    const logs = this.#leadersSeenByVoters.get(key) ?? [];
    this.#leadersSeenByVoters.set(key, logs);
    logs.push(seen);
  }

  /** Records a change of a node's log. Checks Leader Append-Only at once (paper §5.3), and leaves Truncation Safety to `end`. */
  onLogChange(change: LogChange): void {
    const { was, log, cut } = change;
    const first = was.runs[0]?.from;
    if (first !== undefined && (cut !== null || termOfEntry(log, lastIndexWithKnownTerm(was, was.last)) !== null))
      this.#changesAt.push(first);
    if (cut !== null) this.#truncations.push(change);
    if (!was.leads || !log.leads || was.nodeTerm !== log.nodeTerm || log.nodeTerm === null) return;
    const { leaderAppendOnly } = this.#findings;
    if (cut !== null || (first !== undefined && log.runs.length > 0)) leaderAppendOnly.asked += 1;
    if (cut === null) return;
    const violation = { kind: 'leaderOverwrites', lane: log.lane, term: log.nodeTerm, index: cut, events: [was.at, log.at] } as const;
    leaderAppendOnly.add(String(log.at), violation);
  }

  /** Records that a leader raised its commit index. The entry at the new index must be from the leader's own term (paper §5.4.2). */
  onCommitAdvance(commit: SeenCommit): void {
    const { log, index, term } = commit;
    const entryTerm = log === null ? null : termOfEntry(log, index);
    // A log that starts with term 0 has a placeholder entry there, so its indexes may be off by one.
    if (entryTerm === null || log?.runs[0]?.term === 0) return;
    this.#findings.commitRule.asked += 1;
    if (entryTerm < (term ?? 0)) this.#oldTermCommits.push(commit);
  }

  /** Runs the checks that need to know all commits. */
  end(): void {
    const committedBy = indexByTerm(this.#commits, (commit) => this.#latestTermOf(commit));
    const reportedBy = indexByTerm(this.#commits, reportedTermOf);
    for (const logs of new Map([...this.#leadersSeenByVoters, ...this.#leaders]).values())
      this.#checkLeader(logs, committedBy((logs[0]?.term ?? 0) - 1));
    for (const change of this.#truncations) this.#checkTruncation(change, committedBy);
    this.#findings.truncationSafety.asked += this.#changesAt.filter((index) => this.#committed.termOf(index) !== null).length;
    for (const { lane, index, term, log, at } of this.#oldTermCommits) {
      // An entry that was already committed in an earlier term wasn't committed by this leader.
      if (log === null || term === null || index <= (reportedBy(term - 1)?.highest.index ?? 0)) continue;
      // A leader that has heard from a later one may have taken its commit index.
      if (highestKnownTerm(this.#trace, at) > term) continue;
      const entryTerm = termOfEntry(log, index) ?? 0;
      this.#findings.commitRule.add(String(at), { kind: 'commitsOldTerm', lane, term, index, entryTerm, events: distinct(log.at, at) });
    }
  }

  /** Returns the latest term in which the reported entries may have been committed. */
  #latestTermOf(commit: SeenCommit): Term {
    const { log, index, at } = commit;
    // A follower's snapshot hides the entry's term, which another node may show. Servers such as etcd always adopt their leader's term.
    const isServerLog = this.#trace.files[this.#trace.events.get(at)?.file ?? -1]?.isServerLog === true;
    const isHidden = !isServerLog && log !== null && !log.leads && termOfEntry(log, index) === null;
    return Math.max(reportedTermOf(commit), highestKnownTerm(this.#trace, at), isHidden ? (this.#committed.termOf(index) ?? 0) : 0);
  }

  /** Checks Leader Completeness for the logs that one leader had during its term (paper §5.4.3). */
  #checkLeader(logs: readonly SeenLeader[], committed: HighestCommits | undefined): void {
    if (committed === undefined) return;
    const findings = this.#findings.leaderCompleteness;
    let isCompared = false;
    for (const { leader, term, log, at, members } of logs) {
      for (const commit of new Set([committed.known, committed.highest])) {
        if (members?.has(this.#trace.lanes[commit.lane]?.node ?? '') === false) continue;
        const index = firstMissing(log, commit);
        isCompared ||= index !== null || provesPresence(log, commit);
        if (index === null) continue;
        const events = distinct(commit.at, log.at, at);
        const lastIndex = index > log.last ? commit.index : index;
        findings.add(`${term} ${leader}`, { kind: 'leaderLacks', leader, term, index, lastIndex, lanes: [commit.lane, log.lane], events });
      }
    }
    if (isCompared) findings.asked += 1;
  }

  /**
   * Checks Truncation Safety. A node may drop an entry for a leader that lacks it, even if the entry is committed later (Figure
   * 8). That leader's term is higher than the entry's, so the truncation is a violation only if the entry was committed by then.
   */
  #checkTruncation({ was, log, cut, term, ownCommit }: LogChange, committedBy: (term: Term) => HighestCommits | undefined): void {
    if (cut === null) return;
    const found = { kind: 'removesCommitted', lane: log.lane, index: cut } as const;
    const findings = this.#findings.truncationSafety;
    if (cut <= ownCommit) return findings.add(String(log.at), { ...found, committedBy: log.lane, events: [was.at, log.at] });
    const entryTerm = termOfEntry(was, cut);
    const commit = entryTerm === null ? undefined : committedBy(Math.max(term ?? 0, entryTerm + 1))?.highest;
    if (commit === undefined || commit.index < cut) return;
    const committedTerm = (commit.log === null ? null : termOfEntry(commit.log, cut)) ?? this.#committed.termOf(cut);
    if (committedTerm === entryTerm)
      findings.add(String(log.at), { ...found, committedBy: commit.lane, events: [commit.at, was.at, log.at] });
  }
}

/** Returns the highest committed index whose term the report includes, or 0 if there is none. */
function knownIndex({ log, index }: SeenCommit): LogIndex {
  return log === null ? 0 : lastIndexWithKnownTerm(log, index);
}

/** Combines the best commit reports of `before` and `next`. On a tie, the earlier report wins. */
function mergeHighest(before: HighestCommits | undefined, next: HighestCommits): HighestCommits {
  if (before === undefined) return next;
  return {
    term: next.term,
    highest: next.highest.index > before.highest.index ? next.highest : before.highest,
    known: knownIndex(next.known) > knownIndex(before.known) ? next.known : before.known,
  };
}

/** Returns the node's term, or that of its last entry if that is later: a program may print its new log before its new term. */
function reportedTermOf({ term, log }: SeenCommit): Term {
  return Math.max(term ?? 0, log === null ? 0 : (termOfEntry(log, lastIndexWithKnownTerm(log, log.last)) ?? 0));
}

/** Dates each report with `termOf`, and returns a function that finds the best reports up to a term. */
function indexByTerm(commits: readonly SeenCommit[], termOf: (commit: SeenCommit) => Term): (term: Term) => HighestCommits | undefined {
  const byTerm = new Map<Term, HighestCommits>();
  for (const commit of commits) {
    const term = termOf(commit);
    byTerm.set(term, mergeHighest(byTerm.get(term), { term, highest: commit, known: commit }));
  }
  const upTo: HighestCommits[] = [];
  for (const best of [...byTerm.values()].toSorted((a, b) => a.term - b.term)) upTo.push(mergeHighest(upTo.at(-1), best));
  return (term) => upTo[partitionPoint(upTo, (best) => best.term <= term) - 1];
}

/** Returns the index of a committed entry that `log` certainly lacks, or null if there is none. */
function firstMissing(log: RunLengthEncodedLog, commit: SeenCommit): LogIndex | null {
  const conflict = commit.log === null ? null : firstConflictIndex(commit.log, log, commit.index);
  if (conflict !== null) return conflict;
  if (log.last < commit.index) return log.last + 1;
  // Terms never decrease along a log, so a log that ends in an earlier term can't have the entry.
  const index = knownIndex(commit);
  const [committedTerm, lastTerm] = [commit.log === null ? null : termOfEntry(commit.log, index), termOfEntry(log, log.last)];
  return committedTerm !== null && lastTerm !== null && lastTerm < committedTerm && termOfEntry(log, index) === null ? index : null;
}

/** Returns whether `log` has the last committed entry whose term is known, or a later entry from the same leader. */
function provesPresence(log: RunLengthEncodedLog, commit: SeenCommit): boolean {
  const index = knownIndex(commit);
  const term = commit.log === null ? null : termOfEntry(commit.log, index);
  return term !== null && knownTermIndexRanges(log, index, log.last)[0]?.term === term;
}

function distinct(...events: readonly number[]): number[] {
  return [...new Set(events)];
}
