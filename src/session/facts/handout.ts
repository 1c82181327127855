/** The logs as they were at any moment that the page has the events of, for a sheet of paper. */
import type { Entry, LogIndex, NodeId, Term } from '../../raft/types.ts';
import { applyWrite, preparedDisk } from '../../simulation/clock.ts';
import type { EventId } from '../../trace/names.ts';
import type { NodeChange } from '../contract/foresight.ts';
import { colouredAtStart, withLeader } from './colouredTerms.ts';
import type { TimelineSource } from './timeline/timelineData.ts';

/** What a node has on its disk. */
export interface PrintedLog extends Omit<NodeChange, 'event'> {
  /** Everything up to here is in its snapshot; 0: it has none. */
  readonly compacted: LogIndex;
  readonly entries: readonly (Pick<Entry, 'index' | 'term'> & { readonly committed: boolean })[];
}

/** After event `until`; null: the run began before the events that are at hand. */
export function logsAt(
  { events, changes, setup }: Pick<TimelineSource, 'events' | 'changes' | 'setup'>,
  until: EventId,
): PrintedLog[] | null {
  if (events.length > 0 && events[0]?.id !== 1) return null;
  const { nodes } = setup.cluster;
  const disks = new Map(nodes.map((node) => [node.id, preparedDisk(node)]));
  const written = new Map<EventId, number>();
  let commit = Math.max(0, ...nodes.map(({ commitIndex }) => commitIndex));
  for (const { id, kind, node, cause, notes, command } of events.slice(0, until)) {
    if (command?.type === 'addNode')
      disks.set(command.node, preparedDisk({ id: command.node, term: 0, votedFor: null, log: [], commitIndex: 0, up: true }));
    for (const note of notes) if (note.what === 'commitAdvanced') commit = Math.max(commit, note.values.to);
    const disk = kind === 'disk' && node !== null ? disks.get(node) : undefined;
    if (disk === undefined || cause === null || cause > id) continue;
    // An event may write several times; each write is done by itself.
    const at = written.get(cause) ?? 0;
    written.set(cause, at + 1);
    const write = events[cause - 1]?.persist[at];
    if (write !== undefined) applyWrite(disk, write);
  }
  const stood = (id: NodeId): Omit<NodeChange, 'event'> =>
    changes.findLast(({ node, event }) => node === id && event <= until) ?? {
      node: id,
      status: 'up',
      role: 'follower',
      term: 0,
      old: false,
    };
  const terms = committedTerms(
    [...disks.values()].map(({ log }) => log.entries),
    commit,
  );
  return [...disks].map(([id, { log, snapshot }]) => ({
    ...stood(id),
    compacted: snapshot?.lastIncludedIndex ?? 0,
    entries: log.entries.map(({ index, term }) => ({ index, term, committed: terms.get(index) === term })),
  }));
}

/** By colour, the term that had it after event `until`. */
export function colouredAt({ changes, setup }: Pick<TimelineSource, 'changes' | 'setup'>, until: EventId): readonly Term[] {
  const led = changes.filter(({ event, role }) => event <= until && role === 'leader').map(({ term }) => term);
  return [...new Set(led)].reduce(withLeader, colouredAtStart(setup.cluster)).terms;
}

/** Of each index up to `commit`, the term that most disks have there: a committed entry is on a majority of them. */
function committedTerms(logs: readonly (readonly Entry[])[], commit: LogIndex): Map<LogIndex, Term> {
  const copies = new Map<string, number>();
  const found = new Map<LogIndex, Term>();
  for (const { index, term } of logs.flat()) {
    if (index > commit) continue;
    const count = (copies.get(`${index} ${term}`) ?? 0) + 1;
    copies.set(`${index} ${term}`, count);
    if (count > (copies.get(`${index} ${found.get(index)}`) ?? 0) || !found.has(index)) found.set(index, term);
  }
  return found;
}
