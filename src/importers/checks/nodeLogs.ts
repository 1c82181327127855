// Tracks each node's Raft log, term, role and commit index through an imported trace, and passes only the facts that are certain
// to `RaftLogSafetyChecker`.
//
// A field that a line omits is normally unchanged, but that can't always be trusted:
//
// - Server logs are filtered and sampled, and a file with an unreadable line may have lost any change. In these, each line is
//   taken on its own.
// - A program that commits beyond the last log that it printed evidently doesn't print every change. Its log counts only on the
//   lines that include it.
// - Nothing is carried across a restart, which may lose unsynced entries, or from one file to the next.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ImportedEvent, ImportedTrace, ReportedRaftLogTerms } from '../importedTrace.ts';
import { firstConflictIndex, type ObservedRaftLog, type RunLengthEncodedLog, runLengthEncodeTerms } from '../termRuns.ts';
import { firstUnreadLines } from './coverage.ts';
import type { RaftLogSafetyChecker } from './logRules.ts';

/** The state that a node certainly has after a line. A null field is unknown. */
interface CertainState {
  readonly file: number;
  readonly term: Term | null;
  readonly role: string | null;
  readonly commit: { readonly index: LogIndex; readonly term: Term | null } | null;
  readonly log: ObservedRaftLog | null;
  /** The index up to which `log` is committed. A later commit may be of entries that replaced those, if changes aren't all printed. */
  readonly committedInLog: LogIndex;
}

/** The log with which a server last requested votes, and the nodes involved. The log can't change until the election is over. */
interface Candidacy {
  readonly log: ObservedRaftLog;
  readonly asked: Set<NodeId>;
}

/** What a server's current process has logged about others. */
interface VoterView {
  voters: readonly NodeId[];
  /** The candidate that it last voted for, and that candidate's log. */
  vote: { readonly candidate: NodeId; readonly log: ObservedRaftLog } | null;
}

/**
 * Derives what imported logs prove about each node's state, and reports that to a `RaftLogSafetyChecker`. Pass all events to
 * `add` in order.
 */
export class NodeLogTracker {
  readonly #trace: ImportedTrace;
  readonly #firstUnread: readonly number[];
  readonly #skipsChanges: ReadonlySet<number>;
  readonly #nodes = new Map<number, CertainState>();
  readonly #candidacies = new Map<number, Candidacy>();
  readonly #voterViews = new Map<number, VoterView>();

  constructor(trace: ImportedTrace) {
    this.#trace = trace;
    this.#firstUnread = firstUnreadLines(trace);
    this.#skipsChanges = lanesThatSkipChanges(trace);
  }

  add(event: ImportedEvent, at: number, rules: RaftLogSafetyChecker): void {
    if (this.#trace.files[event.file]?.isServerLog === true) {
      this.#followVote(event, at, rules);
      return this.#addServerLine(event, at, rules);
    }
    const { lane, file, reported } = event;
    const before = this.#stateBefore(event);
    const term = reported.term === undefined ? (before?.term ?? null) : reported.term;
    const isSameTerm = before !== undefined && before.term === term;
    const role = reported.role ?? (isSameTerm ? before.role : null);
    const isComplete = !this.#skipsChanges.has(lane);
    const commit = reported.commit === undefined ? (before?.commit ?? null) : { index: reported.commit, term };
    const reportedLog =
      reported.log === undefined ? null : { lane, at, nodeTerm: term, leads: role === 'leader', ...toRunLengthLog(reported.log) };
    const log = reportedLog ?? before?.log ?? null;
    const committedInLog = (isComplete || reportedLog !== null ? commit?.index : before?.committedInLog) ?? 0;
    this.#nodes.set(lane, { file, term, role, commit, log, committedInLog });

    if (reportedLog !== null) rules.onLog(reportedLog);
    if (reportedLog !== null && before !== undefined) this.#compare(before, reportedLog, rules);
    const current = reportedLog ?? (isComplete ? log : null);
    const hasLed = isSameTerm && before.role === 'leader';
    if (role === 'leader' && term !== null && current !== null && (reportedLog !== null || !hasLed))
      rules.onLeader(term, current, at, null);
    if (commit === null || (reported.commit === undefined && reportedLog === null)) return;
    rules.onCommit({ lane, index: commit.index, term, log: current, at });
    // A commit index from an earlier term may be out of date, unless the program prints every change.
    const from = isSameTerm && (hasLed || before.role === 'candidate') ? before.commit : null;
    if (role === 'leader' && term !== null && from !== null && commit.index > from.index && (isComplete || from.term === term))
      rules.onCommitAdvance({ lane, index: commit.index, term, log: current, at });
  }

  /** Returns the state from the node's previous line if it can still be trusted at this event, else undefined. */
  #stateBefore({ lane, file, line, kind }: ImportedEvent): CertainState | undefined {
    const before = this.#nodes.get(lane);
    const isFresh = kind === 'start' || kind === 'stop' || before?.file !== file || line > (this.#firstUnread[file] ?? Infinity);
    return isFresh ? undefined : before;
  }

  #compare({ log: was, committedInLog, file }: CertainState, log: ObservedRaftLog, rules: RaftLogSafetyChecker): void {
    if (was === null || (was.runs === log.runs && was.last === log.last)) return;
    const cut = firstConflictIndex(was, log) ?? (log.last < was.last ? log.last + 1 : null);
    // The playground's own traces have every step. In other logs, the truncation may have happened in any term since the log was
    // last printed.
    const term = this.#trace.files[file]?.format === 'playground' ? log.nodeTerm : was.nodeTerm;
    rules.onLogChange({ was, log, cut, term, ownCommit: committedInLog });
  }

  /** Reports a leader's log from the lines of one process that votes for it and then follows it. That needs no other file's clock. */
  #followVote({ lane, kind, reported }: ImportedEvent, at: number, rules: RaftLogSafetyChecker): void {
    const { term, vote, candidateLog, leader, voters } = reported;
    let view = this.#voterViews.get(lane);
    if (view === undefined || kind === 'start') this.#voterViews.set(lane, (view = { voters: [], vote: null }));
    if (voters !== undefined) view.voters = voters;
    if (typeof term !== 'number') return;
    if (typeof vote === 'string' && candidateLog !== undefined)
      view.vote = { candidate: vote, log: { lane, at, nodeTerm: term, leads: false, ...toRunLengthLog(candidateLog) } };
    if (view.vote === null || view.vote.candidate !== leader || view.vote.log.nodeTerm !== term) return;
    const members = new Set([leader, this.#trace.lanes[lane]?.node ?? '', ...view.voters]);
    rules.onLeaderSeenByVoter({ leader, term, log: view.vote.log, at, members });
    view.vote = null;
  }

  #addServerLine({ lane, kind, reported, sends }: ImportedEvent, at: number, rules: RaftLogSafetyChecker): void {
    const term = reported.term ?? null;
    const candidacy = this.#candidacies.get(lane);
    if (reported.role === 'leader' && term !== null && candidacy?.log.nodeTerm === term)
      rules.onLeader(term, candidacy.log, at, candidacy.asked);
    if (kind === 'start') this.#candidacies.delete(lane);
    if (reported.log === undefined) return;
    const log = { lane, at, nodeTerm: term, leads: false, ...toRunLengthLog(reported.log) };
    rules.onLog(log);
    if (reported.role === 'leader' && term !== null && reported.voters?.length === 1) rules.onLeader(term, log, at, null);
    // A snapshot contains only committed entries.
    const commit = kind === 'snapshot' ? log.last : reported.commit;
    if (commit !== undefined) rules.onCommit({ lane, index: commit, term, log, at });
    for (const id of sends) {
      const message = this.#trace.messages[id];
      if (message?.type !== 'RequestVote') continue;
      const known = this.#candidacies.get(lane);
      const own = known?.log.nodeTerm === term ? known : { log, asked: new Set([message.from]) };
      own.asked.add(message.to);
      this.#candidacies.set(lane, own);
    }
  }
}

function toRunLengthLog({ runs, from, terms, last }: ReportedRaftLogTerms): RunLengthEncodedLog {
  return { runs: runs ?? runLengthEncodeTerms(terms, from), last };
}

function lanesThatSkipChanges({ events }: ImportedTrace): Set<number> {
  const lanes = new Set<number>();
  const ends = new Map<number, LogIndex>();
  for (const { lane, kind, reported } of events) {
    if (reported.log !== undefined) ends.set(lane, reported.log.last);
    else if (kind === 'start') ends.delete(lane);
    else if ((reported.commit ?? 0) > (ends.get(lane) ?? Infinity)) lanes.add(lane);
  }
  return lanes;
}
