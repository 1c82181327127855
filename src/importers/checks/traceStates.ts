// Checks the Raft rules that can be checked only in this simulator's own trace files, because other imported logs lack commands,
// state machines, disks and the leader's `matchIndex`. Each line is checked while it is parsed, so that the node states needn't
// be stored.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import { asWholeNumber, asObject, type UnvalidatedJsonObject, asArray, asNonEmptyString } from '../jsonFields.ts';
import type { LineRef } from '../references.ts';
import { type LogCheckId, MAX_STORED_VIOLATIONS, type TraceStateViolationDetail, type TraceStateViolation } from './checkVerdict.ts';

/**
 * The result of one check in one trace file: the number of comparisons (`asked`), the number of violations (`count`) and the
 * first violations (`found`).
 */
export interface TraceStateCheckResult {
  readonly check: LogCheckId;
  asked: number;
  count: number;
  readonly found: TraceStateViolation[];
}

/** A value as JSON, with the node and the line at which it was first seen. */
interface FirstSeen {
  readonly text: string;
  readonly node: NodeId;
  readonly place: LineRef;
}

/** Maps a run's invariants to the checks of the same name. Other invariants are reported under `runInvariants`. */
const CHECK_BY_INVARIANT: ReadonlyMap<string, LogCheckId> = new Map([
  ['Election Safety', 'electionSafety'],
  ['One Vote', 'oneVote'],
  ['Leader Append-Only', 'leaderAppendOnly'],
  ['Log Matching', 'logMatching'],
  ['Leader Completeness', 'leaderCompleteness'],
  ['State Machine Safety', 'stateMachineSafety'],
  ['Commit Rule', 'commitRule'],
  ['Match Index', 'matchIndex'],
  ['Configurations', 'configurations'],
  ['Truncation Safety', 'truncationSafety'],
  ['Linearizability', 'linearizability'],
]);

/** Checks the node states in one of the playground's trace files. Pass each parsed line to `add`, then read `findings`. */
export class TraceStateChecker {
  readonly #findings = new Map<LogCheckId, TraceStateCheckResult>();
  readonly #reported = new Set<string>();
  readonly #before = new Map<NodeId, { readonly state: UnvalidatedJsonObject; readonly place: LineRef }>();
  readonly #commands = new Map<string, FirstSeen>();
  readonly #dicts = new Map<LogIndex, FirstSeen>();
  readonly #configs = new Map<string, FirstSeen>();
  readonly #results = new Map<string, FirstSeen>();
  #isRecorded = false;
  #hasRecordedViolation = false;

  get findings(): readonly TraceStateCheckResult[] {
    // Don't report that the run's invariants held if one of them is reported as violated under its own check.
    return [...this.#findings.values()].filter(({ check, count }) => check !== 'runInvariants' || count > 0 || !this.#hasRecordedViolation);
  }

  /** True if the trace includes the results of the run's own checkers. */
  get isRecorded(): boolean {
    return this.#isRecorded;
  }

  add(line: UnvalidatedJsonObject, place: LineRef): void {
    this.#addRecorded(line, place);
    const nodes = asObject(line['nodes']) ?? {};
    const acting = asNonEmptyString(line['node']);
    // An event changes only the node at which it happens.
    for (const node of this.#before.size === 0 || acting === undefined ? Object.keys(nodes) : [acting]) {
      const state = asObject(nodes[node]);
      if (state === undefined) continue;
      const before = this.#before.get(node);
      this.#before.set(node, { state, place });
      if (state['up'] === false) continue;
      this.#checkDict(node, state, before?.state, place);
      this.#checkConfig(node, state, before?.state, place);
      if (before === undefined) continue;
      // Use the role before the event, since a leader that removes itself commits the change and steps down in one event.
      const hasLed = before.state['role'] === 'leader' && before.state['term'] === state['term'];
      if (hasLed) this.#checkLeader(node, state, before, asObject(line['processes']) ?? {}, place);
      else if (state['role'] === 'leader') this.#checkElected(node, state, before.state, place);
    }
    if (acting !== undefined) this.#checkCommands(acting, line, place);
    this.#checkRetries(line, place);
  }

  /**
   * Checks that all successful retries of a session's command have the same result, since the command takes effect only once
   * (linearizability, thesis §6.3).
   */
  #checkRetries(line: UnvalidatedJsonObject, place: LineRef): void {
    for (const request of asArray(line['requests'])) {
      const { status, command, result, to } = asObject(request) ?? {};
      const [client, seq] = [asNonEmptyString(asObject(command)?.['client']), asWholeNumber(asObject(command)?.['seq']) ?? 0];
      if (status !== 'ok' || client === undefined) continue;
      const node = asNonEmptyString(to) ?? '';
      const other = findConflict(this.#results, `${client} ${seq}`, { text: JSON.stringify(result), node, place });
      if (other !== null)
        this.#report('linearizability', { is: 'resultsDiffer', nodes: [other.node, node], client, seq }, [other.place, place]);
    }
  }

  #addRecorded(line: UnvalidatedJsonObject, place: LineRef): void {
    this.#isRecorded ||= Array.isArray(line['violations']);
    if (this.#isRecorded) this.#findingsFor('runInvariants').asked += 1;
    for (const value of asArray(line['violations'])) {
      const property = asNonEmptyString(asObject(value)?.['property']) ?? '';
      const nodes = asArray(asObject(value)?.['nodes']).flatMap((node) => asNonEmptyString(node) ?? []);
      this.#hasRecordedViolation = true;
      this.#report(CHECK_BY_INVARIANT.get(property) ?? 'runInvariants', { is: 'recorded', property, nodes }, [place]);
    }
  }

  /** Checks Log Matching: entries with the same index and term have the same command. */
  #checkCommands(node: NodeId, line: UnvalidatedJsonObject, place: LineRef): void {
    for (const entry of asArray(line['persist']).flatMap((write) => asArray(asObject(write)?.['append']))) {
      const { index, term, command } = asObject(entry) ?? {};
      if (typeof index !== 'number' || typeof term !== 'number') continue;
      const other = findConflict(this.#commands, `${index} ${term}`, { text: JSON.stringify(command), node, place });
      if (other !== null)
        this.#report('logMatching', { is: 'commandsDiffer', nodes: [other.node, node], index, term }, [other.place, place]);
    }
  }

  /** Checks State Machine Safety: nodes that have applied the same entries have the same dictionary. */
  #checkDict(node: NodeId, state: UnvalidatedJsonObject, before: UnvalidatedJsonObject | undefined, place: LineRef): void {
    const index = asWholeNumber(state['lastApplied']);
    if (index === undefined || index === before?.['lastApplied']) return;
    const text = JSON.stringify(Object.entries(asObject(state['state']) ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1)));
    const other = findConflict(this.#dicts, index, { text, node, place });
    if (other !== null) this.#report('stateMachineSafety', { is: 'dictsDiffer', nodes: [other.node, node], index }, [other.place, place]);
  }

  /** Checks that logs with the same last entry give the same configuration, since a node uses the latest one in its log (paper §6). */
  #checkConfig(node: NodeId, state: UnvalidatedJsonObject, before: UnvalidatedJsonObject | undefined, place: LineRef): void {
    const index = lastIndexOf(state);
    const text = JSON.stringify(state['config']);
    const isSame = before !== undefined && lastIndexOf(before) === index && termAt(before, index) === termAt(state, index);
    // A newly added node has no configuration until an entry or a snapshot brings one.
    if (votersOf(state).length === 0 || (isSame && text === JSON.stringify(before['config']))) return;
    const key = `${index} ${termAt(state, index)}`;
    if (this.#configs.has(key)) this.#findingsFor('configurations').asked += 1;
    const other = findConflict(this.#configs, key, { text, node, place });
    if (other !== null) this.#report('configurations', { is: 'configsDiffer', nodes: [other.node, node], index }, [other.place, place]);
  }

  /** Checks Election Safety: a majority has voted for the new leader in its term. */
  #checkElected(node: NodeId, state: UnvalidatedJsonObject, before: UnvalidatedJsonObject, place: LineRef): void {
    const voters = asArray(state['votesGranted']).flatMap((voter) => asNonEmptyString(voter) ?? []);
    if (voters.length > 0 && !isQuorum(before, voters) && !isQuorum(state, voters))
      this.#report('electionSafety', { is: 'electedByMinority', nodes: [node], term: asWholeNumber(state['term']) ?? 0 }, [place]);
  }

  #checkLeader(
    node: NodeId,
    state: UnvalidatedJsonObject,
    before: { readonly state: UnvalidatedJsonObject; readonly place: LineRef },
    processes: UnvalidatedJsonObject,
    place: LineRef,
  ): void {
    const diskOf = (id: NodeId): UnvalidatedJsonObject => asObject(asObject(processes[id])?.['disk']) ?? {};
    const hasOnDisk = (id: NodeId, index: LogIndex): boolean => {
      const [own, theirs] = [termAt(state, index), termAt(diskOf(id), index)];
      return index <= lastIndexOf(diskOf(id)) && (own === null || theirs === null || own === theirs);
    };
    if (Object.keys(processes).length === 0) return;
    const commit = asWholeNumber(state['commitIndex']) ?? 0;
    if (commit > (asWholeNumber(before.state['commitIndex']) ?? 0)) {
      const holders = Object.keys(processes).filter((id) => hasOnDisk(id, commit));
      // The step that commits may also start the next configuration, so the previous configuration is the one that decided.
      if (!isQuorum(before.state, holders))
        this.#report('commitRule', { is: 'commitsWithoutQuorum', nodes: [node], index: commit }, [place]);
    }
    for (const [peer, value] of Object.entries(asObject(state['matchIndex']) ?? {})) {
      const [index, was] = [asWholeNumber(value) ?? 0, asWholeNumber(asObject(before.state['matchIndex'])?.[peer]) ?? 0];
      if (index === was || peer === node) continue;
      this.#findingsFor('matchIndex').asked += 1;
      // A node that has moved to a later term may have dropped entries that it acknowledged.
      const isBound = (asWholeNumber(diskOf(peer)['term']) ?? Infinity) <= (asWholeNumber(state['term']) ?? 0);
      if (index < was) this.#report('matchIndex', { is: 'matchFell', nodes: [node, peer], index }, [before.place, place]);
      else if (isBound && !hasOnDisk(peer, index))
        this.#report('matchIndex', { is: 'matchNotOnDisk', nodes: [node, peer], index }, [place]);
    }
  }

  #findingsFor(check: LogCheckId): TraceStateCheckResult {
    const findings = this.#findings.get(check) ?? { check, asked: 0, count: 0, found: [] };
    this.#findings.set(check, findings);
    return findings;
  }

  /** Records a violation, once for each combination of kind and nodes. */
  #report(check: LogCheckId, detail: TraceStateViolationDetail, lines: readonly LineRef[]): void {
    const key = JSON.stringify([check, detail.is, detail.is === 'recorded' ? detail.property : '', detail.nodes]);
    if (this.#reported.has(key)) return;
    this.#reported.add(key);
    const findings = this.#findingsFor(check);
    findings.count += 1;
    if (findings.found.length < MAX_STORED_VIOLATIONS) findings.found.push({ kind: 'state', detail, lines });
  }
}

/** Remembers the first value seen under `key`. Returns that value if `seen` differs from it, else null. */
function findConflict<Key>(firsts: Map<Key, FirstSeen>, key: Key, seen: FirstSeen): FirstSeen | null {
  const first = firsts.get(key);
  if (first === undefined) firsts.set(key, seen);
  return first === undefined || first.text === seen.text ? null : first;
}

/** Returns the last log index in the state of a node or of its disk. */
function lastIndexOf(state: UnvalidatedJsonObject): LogIndex {
  return (asWholeNumber(state['snapshotIndex']) ?? 0) + asArray(state['logTerms']).length;
}

/** Returns the term at `index`, or null if the entry is compacted or beyond the end of the log. */
function termAt(state: UnvalidatedJsonObject, index: LogIndex): Term | null {
  const after = index - (asWholeNumber(state['snapshotIndex']) ?? 0);
  return asWholeNumber(after === 0 ? state['snapshotTerm'] : asArray(state['logTerms'])[after - 1]) ?? null;
}

function votersOf(state: UnvalidatedJsonObject, half: 'voters' | 'votersOutgoing' = 'voters'): readonly unknown[] {
  return asArray(asObject(state['config'])?.[half]);
}

/** Returns whether `nodes` are a quorum. A joint configuration needs a majority of both the old and the new voters. */
function isQuorum(state: UnvalidatedJsonObject, nodes: readonly NodeId[]): boolean {
  return [votersOf(state), votersOf(state, 'votersOutgoing')].every(
    (voters) => voters.length === 0 || 2 * nodes.filter((node) => voters.includes(node)).length > voters.length,
  );
}
