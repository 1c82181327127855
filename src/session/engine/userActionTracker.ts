// Follows the user's latest writes and latest command through the events of a run. The state is immutable and is stored in each
// checkpoint, so a moment has the same state however it was reached.

import { isJoint } from '../../raft/configAt.ts';
import { termAt } from '../../raft/log.ts';
import type { ActiveConfig, NodeId, Term } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import type { ChangeEntry, EntryPosition, TrackedWrite, UserActions } from '../contract/userActions.ts';

const MAX_WRITES = 3;

export interface UserActionTracking extends UserActions {
  /** The winner of the latest election, for as long as it leads. */
  readonly leader: NodeId | null;
  /** The term of the latest election that had a winner. */
  readonly ledTerm: Term;
  /** Whether a link was cut after the latest command. */
  readonly hasCuts: boolean;
  /** The last committed configuration that isn't joint. Null until a node has one. */
  readonly members: ActiveConfig | null;
  /** The latest change that a leader has begun since `members` was committed. */
  readonly change: (ChangeEntry & { readonly isLost: boolean }) | null;
}

export const noUserActions: UserActionTracking = {
  writes: [],
  latest: null,
  leader: null,
  ledTerm: 0,
  hasCuts: false,
  members: null,
  change: null,
};

/**
 * Returns the state after `event`, which is `before` itself if nothing has changed.
 * @param committed the last entry that has been committed, up to and including this event
 */
export function trackUserActions(
  before: UserActionTracking,
  event: TraceEvent,
  simulation: Simulation,
  committed: EntryPosition | null,
): UserActionTracking {
  let { writes, latest, leader, ledTerm, hasCuts, members, change } = before;
  const { commandsDone: number, observed } = simulation;
  const { command } = event;
  // Stalls and the requests of automatic clients are command events too, but the simulation doesn't count them.
  if (command !== null && number > (latest?.number ?? 0)) {
    const behind = observed.filter((node) => committed !== null && !holds(node, committed, true)).map(({ id }) => id);
    latest = { number, command, event: event.id, leader, successor: null, committed, behind, hadCuts: hasCuts };
    hasCuts = simulation.conditions.cuts.length > 0;
    if (command.type === 'propose' && command.command !== null && event.refused === undefined) {
      const sent = { number, request: simulation.requests.length, to: command.to, command: command.command };
      writes = [...writes, { ...sent, ...unhandledWrite }].slice(-MAX_WRITES);
    }
  }
  // An event without a node can still drop the last copy of an entry. It changes no node, so any of them will do.
  const view = observed.find(({ id }) => id === event.node) ?? observed[0];
  if (view === undefined) return before;
  if (view.node?.role !== 'leader') leader = view.id === leader ? null : leader;
  else if (view.node.currentTerm > ledTerm) {
    leader = view.id;
    ledTerm = view.node.currentTerm;
    if (latest?.successor === null) latest = { ...latest, successor: leader };
  }
  const newMembers = newlyCommittedConfig(view, members);
  if (newMembers !== null && members !== null && latest !== null) {
    const steppedDown = event.notes.some(({ rule }) => rule === 'removedLeader') ? view.id : null;
    latest = { ...latest, memberChange: { ...newMembers, before: members.config, event: event.id, steppedDown } };
  }
  members = newMembers ?? members;
  change = newMembers === null && members !== null ? trackChange(change, view, members) : null;
  if (latest !== null && change?.isLost === true && change !== before.change) latest = { ...latest, lostChange: change };
  const message = event.message?.message;
  if (latest !== null && message?.type === 'InstallSnapshot' && event.notes.some(({ what }) => what === 'snapshotInstalled')) {
    const snapshot = { node: view.id, from: message.from, index: message.lastIncludedIndex, sent: event.cause };
    latest = { ...latest, snapshots: { ...latest.snapshots, [view.id]: snapshot } };
  }
  for (const [i, write] of writes.entries()) {
    const next = trackWrite(write, event, view, simulation, committed);
    if (next !== write) writes = writes.with(i, next);
  }
  return writes === before.writes &&
    latest === before.latest &&
    leader === before.leader &&
    ledTerm === before.ledTerm &&
    change === before.change &&
    newMembers === null
    ? before
    : { ...before, writes, latest, leader, ledTerm, hasCuts, members, change };
}

/** Follows the entry of a change. It is lost once a node whose last configuration is `members` has committed an entry of a later term. */
function trackChange(change: UserActionTracking['change'], { id, node }: ReadonlyNodeView, members: ActiveConfig): typeof change {
  if (node === null) return change;
  const { configIndex: index, currentTerm: term, commitIndex, log, role } = node;
  if (role === 'leader' && index > members.index && termAt(log, index) === term && term > (change?.term ?? 0))
    return { node: id, index, term, isLost: false };
  const isLost = change?.isLost === false && index === members.index && (termAt(log, commitIndex) ?? 0) > change.term;
  return isLost ? { ...change, isLost } : change;
}

/** Returns the node's configuration if it is committed, isn't joint, and is later than `known`. A new node's empty one doesn't count. */
function newlyCommittedConfig({ node }: ReadonlyNodeView, known: ActiveConfig | null): ActiveConfig | null {
  if (node === null) return null;
  const { config, configIndex: index, commitIndex } = node;
  return index > (known?.index ?? -1) && index <= commitIndex && !isJoint(config) && config.voters.length > 0 ? { config, index } : null;
}

const unhandledWrite = { reply: 'pending', entry: null, fate: 'open', settledAfter: null, holders: [], had: [], deletions: [] } as const;

/** Updates a write after `event`, which happened at the node `view`. Returns the same object if nothing has changed. */
function trackWrite(
  before: TrackedWrite,
  event: TraceEvent,
  view: ReadonlyNodeView,
  simulation: Simulation,
  committed: EntryPosition | null,
): TrackedWrite {
  const { status: reply = before.reply, result = null, reason = null } = simulation.requests[before.request - 1] ?? {};
  let write = reply === before.reply ? before : { ...before, reply, result, reason };
  const settle = (fate: 'committed' | 'gone') => ({ ...write, fate, settledAfter: simulation.commandsDone });
  for (const { what, values } of event.notes) {
    if (what === 'proposed' && values.request === write.request) write = { ...write, entry: { index: values.index, term: values.term } };
    if (what === 'commandRepeated' && values.index === write.entry?.index) write = { ...write, isRetry: true };
  }
  if (write.settledAfter !== null) return write;
  const { entry, holders, had, deletions } = write;
  if (entry === null) return reply === 'pending' ? write : settle('gone');

  const { id } = view;
  const held = holders.includes(id);
  // The leader that commits an entry may compact it, and step down, in the same step.
  const has = holds(view, entry, held && write.fate === 'open');
  if (has && !held) write = { ...write, holders: [...holders, id], had: had.includes(id) ? had : [...had, id] };
  if (held && !has) {
    const message = event.message?.message;
    const deletion =
      message === undefined ? [] : [{ event: event.id, time: event.time, node: id, leader: message.from, term: message.term }];
    write = { ...write, holders: holders.filter((holder) => holder !== id), deletions: [...deletions, ...deletion] };
  }
  // An index is first committed by a leader, in an event of its own. An old leader can still append at that index afterwards.
  if (write.fate === 'open' && (committed?.index ?? 0) >= entry.index) {
    if (has && (view.node?.commitIndex ?? 0) >= entry.index) return settle('committed');
    write = { ...write, fate: 'superseded' };
  }
  return write.holders.length > 0 || simulation.hasStoredOrPendingCopy(entry.index, entry.term) ? write : settle('gone');
}

/** Returns whether the node has the entry in memory, or on disk if it is down. If it has compacted that index, returns `ifCompacted`. */
export function holds({ node, disk }: ReadonlyNodeView, { index, term }: EntryPosition, ifCompacted: boolean): boolean {
  const { log } = node ?? disk;
  return index < log.snapshotIndex ? ifCompacted : termAt(log, index) === term;
}
