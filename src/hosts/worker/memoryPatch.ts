/**
 * Computes and applies diffs of a node's memory, so that the thread running the simulation can keep a mirror of a node that lives
 * in a worker.
 *
 * After each step the worker calls `computeNodeMemoryPatch`, which compares the node with a baseline from the previous step, and posts the
 * patch with the step's outcome. The other thread calls `applyNodeMemoryPatch` on its mirror. For example, a follower that only resets its
 * election timer sends little more than the new `electionDeadline`.
 *
 * With the built-in Raft, patches omit the log and the snapshot. Those change only through the disk writes in the outcome, so the
 * mirror replays the writes. User code gives no such guarantee, so its patches include log changes.
 */
import { clonePrng, type Prng } from '../../base/prng.ts';
import { compactLog, entryAt, appendOrOverwriteEntry, truncateFrom } from '../../raft/log.ts';
import { decodeSnapshotState } from '../../raft/snapshotState.ts';
import type { IncomingSnapshot, FollowerProgress, RaftNode, ClientSession } from '../../raft/state.ts';
import type { NodeStepEffects } from '../../raft/contract.ts';
import type { ClientId, DictValue, Entry, Log, NodeId, Snapshot } from '../../raft/types.ts';
import { keyOfCommand } from '../../trace/commandKey.ts';

/** The fields of a node that never change, or that need special handling in a patch. */
type NonScalarField =
  | 'id'
  | 'bugs'
  | 'bootConfig'
  | 'predecessorIndex'
  | 'log'
  | 'snapshot'
  | 'incoming'
  | 'dict'
  | 'sessions'
  | 'votes'
  | 'progress'
  | 'proposals'
  | 'reads'
  | 'roundsBegan'
  | 'writes'
  | 'prng';

type Scalars = Omit<RaftNode, NonScalarField>;

/**
 * The fields compared with `===` and sent whole. A new field of `RaftNode` fails to compile until it is listed here or in
 * `NonScalarField`.
 */
const scalars: Readonly<Record<keyof Scalars, true>> = {
  currentTerm: true,
  votedFor: true,
  role: true,
  leaderId: true,
  commitIndex: true,
  lastApplied: true,
  config: true,
  configIndex: true,
  electionDeadline: true,
  electionTimeoutMs: true,
  heartbeatDeadline: true,
  durableIndex: true,
  nextWriteId: true,
  change: true,
  transfer: true,
  round: true,
  removedInRound: true,
  leaseVoid: true,
  preVoteRound: true,
  quorumDeadline: true,
  ownVoteAt: true,
  released: true,
  leaderHeardAt: true,
  followerReads: true,
  applyDeadline: true,
  options: true,
  code: true,
  own: true,
};
const SCALARS = Object.keys(scalars) as (keyof Scalars)[];

/** The changes that one step made to a node's memory. Unchanged fields are absent. */
export interface NodeMemoryPatch {
  scalars?: Partial<Scalars>;
  votes?: Record<NodeId, boolean>;
  /** The replication progress of each peer for which it changed. */
  progress?: Record<NodeId, FollowerProgress>;
  /** The peers for which only `heardAt` and `ackedRound` changed, with the new values. */
  heard?: Record<NodeId, readonly [heardAt: number, ackedRound: number]>;
  /** Clear all progress before applying `progress`. */
  progressReset?: true;
  proposals?: RaftNode['proposals'];
  reads?: RaftNode['reads'];
  roundsBegan?: RaftNode['roundsBegan'];
  writes?: RaftNode['writes'];
  prng?: Prng;
  /** The snapshot being received. `now.data` holds only the text after the first `kept` characters, which the mirror already has. */
  incoming?: { readonly kept: number; readonly now: IncomingSnapshot | null };
  /** Reload the dictionary and sessions from the snapshot that this step wrote, before applying `dict` and `clients`. */
  restored?: true;
  /** The keys that were written, with their new values; null for a deleted key. */
  dict?: [key: string, value: DictValue | null][];
  /**
   * All keys in order. Sent if one step applied several entries including a delete, since a key that is deleted and set again
   * moves to the end.
   */
  order?: string[];
  /** The client sessions that were used, opened or expired. */
  clients?: [client: ClientId, session: ClientSession][];
  /**
   * Only for user code, which may change its log without a disk write. The new log is the first `kept` old entries followed by
   * `entries`.
   */
  log?: Log & { readonly kept: number; readonly snapshot?: Snapshot | null };
  /** Only for user code, which may apply entries in any way: the complete dictionary and sessions. */
  machine?: [[string, DictValue][], [ClientId, ClientSession][]];
}

/**
 * A node's in-memory state as of the last patch (the changes that its worker reported), against which the next patch is computed.
 * Queues are stored only as fingerprints, and the dictionary isn't copied.
 */
export interface NodeMemoryBaseline {
  readonly scalars: Scalars;
  votes: Record<NodeId, boolean>;
  progress: Record<NodeId, FollowerProgress>;
  proposals: string;
  reads: string;
  roundsBegan: string;
  writes: string;
  prng: Prng;
  incoming: IncomingSnapshot | null;
  /** The node's own map, not a copy. Installing a snapshot replaces the map, which is detected by identity. */
  dict: RaftNode['dict'];
  /** A copy of the log's entries for a node with user code; empty otherwise. */
  entries: Entry[];
  snapshot: Snapshot | null | undefined;
}

/** Records the node's current in-memory state, so that `computeNodeMemoryPatch` can later find what has changed. */
export function createNodeMemoryBaseline(node: RaftNode): NodeMemoryBaseline {
  const scalars = Object.fromEntries(SCALARS.map((field) => [field, node[field]]));
  return {
    scalars: scalars as unknown as Scalars,
    votes: { ...node.votes },
    progress: cloneProgress(node.progress),
    proposals: queueFingerprint(node.proposals, (proposal) => proposal.request),
    reads: queueFingerprint(node.reads, (read) => read.request * 1e6 + read.round),
    roundsBegan: queueFingerprint(node.roundsBegan, ({ round }) => round),
    writes: queueFingerprint(node.writes, (write) => write.id * 1e9 + write.lastIndex),
    prng: clonePrng(node.prng),
    incoming: node.incoming,
    dict: node.dict,
    entries: node.own === undefined ? [] : node.log.entries.slice(),
    snapshot: node.own && node.snapshot,
  };
}

/**
 * Returns the changes to `node` since `baseline`, and updates `baseline`. The patch shares no mutable data with the node, so the
 * node may take further steps before the patch is posted.
 */
export function computeNodeMemoryPatch(node: RaftNode, baseline: NodeMemoryBaseline): NodeMemoryPatch {
  const patch: NodeMemoryPatch = {};
  const appliedBefore = baseline.scalars.lastApplied;
  const changes = baseline.scalars.own?.changes;
  diffScalars(node, baseline, patch);
  if (node.own !== undefined) diffUserCodeState(node, baseline, patch, node.own.changes !== changes);
  else if (node.dict !== baseline.dict || node.log.snapshotIndex > appliedBefore) {
    // A snapshot was installed, or was taken in the same step that applied its last entries, so those entries aren't in the log.
    baseline.dict = node.dict;
    patch.restored = true;
  }
  if (node.lastApplied > appliedBefore && node.own === undefined) diffApplied(node, appliedBefore, patch);
  diffIncoming(node, baseline, patch);
  if (!sameVotes(node.votes, baseline.votes)) {
    baseline.votes = { ...node.votes };
    patch.votes = baseline.votes;
  }
  diffProgress(node, baseline, patch);
  const proposals = queueFingerprint(node.proposals, (proposal) => proposal.request);
  if (proposals !== baseline.proposals) {
    baseline.proposals = proposals;
    patch.proposals = node.proposals.slice();
  }
  const reads = queueFingerprint(node.reads, (read) => read.request * 1e6 + read.round);
  if (reads !== baseline.reads) {
    baseline.reads = reads;
    patch.reads = node.reads.slice();
  }
  const roundsBegan = queueFingerprint(node.roundsBegan, ({ round }) => round);
  if (roundsBegan !== baseline.roundsBegan) {
    baseline.roundsBegan = roundsBegan;
    patch.roundsBegan = node.roundsBegan.slice();
  }
  const writes = queueFingerprint(node.writes, (write) => write.id * 1e9 + write.lastIndex);
  if (writes !== baseline.writes) {
    baseline.writes = writes;
    patch.writes = node.writes.map((write) => ({ ...write }));
  }
  if (node.prng.counter !== baseline.prng.counter) {
    baseline.prng = clonePrng(node.prng);
    patch.prng = baseline.prng;
  }
  return patch;
}

/**
 * Updates this thread's copy of a node's memory after one step in the node's worker, from the step's effects and the patch (the
 * list of changes) that the worker sent.
 */
export function applyNodeMemoryPatch(mirror: RaftNode, outcome: NodeStepEffects, patch: NodeMemoryPatch): void {
  if (patch.scalars !== undefined) Object.assign(mirror, patch.scalars);
  if (patch.log !== undefined) {
    const { kept, entries, snapshot = mirror.snapshot, ...ends } = patch.log;
    mirror.log = { entries: [...mirror.log.entries.slice(0, kept), ...entries], ...ends };
    mirror.snapshot = snapshot;
  }
  if (patch.machine !== undefined) Object.assign(mirror, { dict: new Map(patch.machine[0]), sessions: new Map(patch.machine[1]) });
  for (const write of mirror.own === undefined ? outcome.persist : []) {
    if (write.truncateFrom !== null) truncateFrom(mirror.log, write.truncateFrom);
    if (write.snapshot !== null) {
      mirror.snapshot = write.snapshot;
      compactLog(mirror.log, write.snapshot.lastIncludedIndex, write.snapshot.lastIncludedTerm);
    }
    for (const entry of write.append) appendOrOverwriteEntry(mirror.log, entry);
  }
  if (patch.restored === true && mirror.snapshot !== null) {
    const { dict, sessions } = decodeSnapshotState(mirror.snapshot);
    mirror.dict = dict;
    mirror.sessions = sessions;
  }
  if (patch.votes !== undefined) mirror.votes = patch.votes;
  if (patch.progressReset === true) mirror.progress = {};
  if (patch.progress !== undefined) Object.assign(mirror.progress, patch.progress);
  for (const [peer, [heardAt, ackedRound]] of Object.entries(patch.heard ?? {})) {
    const known = mirror.progress[peer];
    if (known !== undefined) mirror.progress[peer] = { ...known, heardAt, ackedRound };
  }
  if (patch.proposals !== undefined) mirror.proposals = patch.proposals;
  if (patch.reads !== undefined) mirror.reads = patch.reads;
  if (patch.roundsBegan !== undefined) mirror.roundsBegan = patch.roundsBegan;
  if (patch.incoming !== undefined) applyIncoming(mirror, patch.incoming);
  if (patch.writes !== undefined) mirror.writes = patch.writes;
  if (patch.prng !== undefined) mirror.prng = patch.prng;
  for (const [key, value] of patch.dict ?? []) {
    if (value === null) mirror.dict.delete(key);
    else mirror.dict.set(key, value);
  }
  if (patch.order !== undefined) reorder(mirror, patch.order);
  for (const [client, session] of patch.clients ?? []) mirror.sessions.set(client, session);
}

/** Gives the mirror's dictionary the node's key order. The order matters because it is part of snapshot data. */
function reorder(mirror: RaftNode, order: readonly string[]): void {
  const { dict } = mirror;
  mirror.dict = new Map();
  for (const key of order) {
    const value = dict.get(key);
    if (value !== undefined) mirror.dict.set(key, value);
  }
}

/** Adds the incoming snapshot to the patch. A large snapshot arrives in many chunks, so only the new text is sent. */
function diffIncoming(node: RaftNode, baseline: NodeMemoryBaseline, patch: NodeMemoryPatch): void {
  const { incoming } = node;
  if (incoming === baseline.incoming) return;
  const before = baseline.incoming;
  const grown = incoming !== null && before !== null && incoming.data.startsWith(before.data);
  const kept = grown ? before.data.length : 0;
  baseline.incoming = incoming;
  patch.incoming = { kept, now: incoming === null ? null : { ...incoming, data: incoming.data.slice(kept) } };
}

function applyIncoming(mirror: RaftNode, { kept, now }: NonNullable<NodeMemoryPatch['incoming']>): void {
  const before = mirror.incoming?.data.slice(0, kept) ?? '';
  mirror.incoming = now === null ? null : { ...now, data: before + now.data };
}

function diffUserCodeState(
  { log, snapshot, dict, sessions }: RaftNode,
  baseline: NodeMemoryBaseline,
  patch: NodeMemoryPatch,
  hasApplied: boolean,
): void {
  if (hasApplied) patch.machine = [[...dict], [...sessions]];
  const { entries } = log;
  let kept = 0;
  while (kept < entries.length && entries[kept] === baseline.entries[kept]) kept += 1;
  if (kept === entries.length && kept === baseline.entries.length && snapshot === baseline.snapshot) return;
  patch.log = { ...log, kept, entries: entries.slice(kept), ...(snapshot !== baseline.snapshot && { snapshot }) };
  baseline.entries = entries.slice();
  baseline.snapshot = snapshot;
}

function diffScalars(node: RaftNode, baseline: NodeMemoryBaseline, patch: NodeMemoryPatch): void {
  for (const field of SCALARS) {
    if (node[field] === baseline.scalars[field]) continue;
    const change = { [field]: node[field] };
    Object.assign(baseline.scalars, change);
    patch.scalars = Object.assign(patch.scalars ?? {}, change);
  }
}

function diffApplied(node: RaftNode, appliedBefore: number, patch: NodeMemoryPatch): void {
  const touched = new Map<string, DictValue | null>();
  const clients = new Map<ClientId, ClientSession>();
  let deletes = false;
  for (let index = appliedBefore + 1; index <= node.lastApplied; index += 1) {
    const command = entryAt(node.log, index)?.command ?? null;
    if (command === null || 'config' in command || 'read' in command) continue;
    if ('delete' in command) deletes = true;
    const key = keyOfCommand(command);
    touched.set(key, node.dict.get(key) ?? null);
    const session = command.client === undefined ? undefined : node.sessions.get(command.client);
    if (command.client !== undefined && session !== undefined) clients.set(command.client, session);
  }
  patch.dict = [...touched];
  if (deletes && node.lastApplied > appliedBefore + 1) patch.order = [...node.dict.keys()];
  // With a session limit, a new session may expire another one, so send them all.
  if (clients.size > 0) patch.clients = node.options.maxSessions === null ? [...clients] : [...node.sessions];
}

function diffProgress(node: RaftNode, baseline: NodeMemoryBaseline, patch: NodeMemoryPatch): void {
  for (const peer in baseline.progress) {
    if (node.progress[peer] !== undefined) continue;
    baseline.progress = {};
    patch.progressReset = true;
    break;
  }
  for (const peer in node.progress) {
    const now = node.progress[peer];
    const before = baseline.progress[peer];
    if (now === undefined) continue;
    if (before !== undefined && sameProgress(now, before)) {
      if (now.heardAt === before.heardAt && now.ackedRound === before.ackedRound) continue;
      baseline.progress[peer] = { ...before, heardAt: now.heardAt, ackedRound: now.ackedRound };
      patch.heard ??= {};
      patch.heard[peer] = [now.heardAt, now.ackedRound];
      continue;
    }
    const copy = { ...now, inflight: now.inflight.slice() };
    baseline.progress[peer] = copy;
    patch.progress ??= {};
    patch.progress[peer] = copy;
  }
}

/** Compares two progress records, ignoring `heardAt` and `ackedRound`. */
function sameProgress(a: FollowerProgress, b: FollowerProgress): boolean {
  return (
    a.nextIndex === b.nextIndex &&
    a.matchIndex === b.matchIndex &&
    a.state === b.state &&
    a.rollbacks === b.rollbacks &&
    a.sentAgainAt === b.sentAgainAt &&
    a.snapshotIndex === b.snapshotIndex &&
    a.snapshotOffset === b.snapshotOffset &&
    a.recovery === b.recovery &&
    a.inflight.length === b.inflight.length &&
    a.inflight.every((index, i) => index === b.inflight[i])
  );
}

function sameVotes(a: Record<NodeId, boolean>, b: Record<NodeId, boolean>): boolean {
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((id) => a[id] === b[id]);
}

function cloneProgress(progress: Record<NodeId, FollowerProgress>): Record<NodeId, FollowerProgress> {
  return Object.fromEntries(Object.entries(progress).map(([peer, known]) => [peer, { ...known, inflight: known.inflight.slice() }]));
}

/**
 * Returns a fingerprint of a queue. These lists change only at their ends or are emptied, so length, first and last item reveal
 * any change.
 */
function queueFingerprint<T>(list: readonly T[], key: (item: T) => number): string {
  const first = list[0];
  const last = list.at(-1);
  if (first === undefined || last === undefined) return '';
  return `${list.length} ${key(first)} ${key(last)}`;
}
