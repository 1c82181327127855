/**
 * Checks that the recorded events of a run obey Raft's rules for logs: Log Matching, Leader Append-Only, truncation, and State
 * Machine Safety.
 */
import { type TraceLineCheck, handledMessageOf, type TracedEntry, lastIndex, type TracedNode, nodesInTraceLine, termAt } from './format.ts';

/**
 * Checks Log Matching: entries with the same index and term have the same command and the same preceding term, in every log and
 * message at any time (paper §5.3).
 */
export function logsMatch(): TraceLineCheck {
  const known = new Map<string, string>();
  const compare = function* (who: string, { index, term, command }: TracedEntry, previousTerm: number | undefined): Iterable<string> {
    const content = JSON.stringify([command, previousTerm]);
    const place = `${index} of term ${term}`;
    const other = known.get(place);
    if (other !== undefined && other !== content) yield `${who} holds entry ${place} as ${content}, elsewhere it was ${other}`;
    known.set(place, content);
  };
  return function* ({ line, before }) {
    for (const { id, node } of nodesInTraceLine(line)) {
      if (before !== null && id !== line.node && before.nodes[id] !== undefined) continue;
      yield* isWellFormed(id, node);
      for (const entry of node.log) yield* compare(id, entry, termAt(node, entry.index - 1));
    }
    for (const { id, message } of line.sent) {
      let previous = message.prevLogTerm;
      for (const entry of message.entries ?? []) {
        yield* compare(`message ${id}`, entry, previous);
        previous = entry.term;
      }
    }
  };
}

function* isWellFormed(id: string, node: TracedNode): Iterable<string> {
  const { log, logTerms, firstIndex, snapshotIndex, snapshotTerm, lastApplied, commitIndex } = node;
  if (firstIndex !== snapshotIndex + 1) yield `${id}'s log begins at ${firstIndex}, its snapshot ends at ${snapshotIndex}`;
  if (JSON.stringify(log.map(({ term }) => term)) !== JSON.stringify(logTerms)) yield `${id}'s log and its terms differ`;
  let last = snapshotTerm;
  for (const [i, { index, term }] of log.entries()) {
    if (index !== firstIndex + i) yield `${id}'s log has entry ${index} where ${firstIndex + i} belongs`;
    if (term < last) yield `${id}'s log falls from term ${last} to ${term} at ${index}`;
    last = term;
  }
  if (last > node.term) yield `${id} in term ${node.term} holds an entry of term ${last}`;
  const inOrder = snapshotIndex <= lastApplied && lastApplied <= commitIndex && commitIndex <= lastIndex(node);
  if (!inOrder) yield `${id}: not snapshot ${snapshotIndex} ≤ applied ${lastApplied} ≤ committed ${commitIndex} ≤ last ${lastIndex(node)}`;
}

/** Checks that a leader never deletes or overwrites entries in its own log (paper §5.3). */
export function leadersAppendOnly(): TraceLineCheck {
  return function* ({ line, before }) {
    for (const { id, node } of nodesInTraceLine(line)) {
      const was = before?.nodes[id];
      if (node.role !== 'leader' || was?.role !== 'leader' || was.term !== node.term) continue;
      const lost = was.log.filter(({ index }) => index >= node.firstIndex).find(({ index, term }) => termAt(node, index) !== term);
      if (lost !== undefined || lastIndex(node) < lastIndex(was)) yield `${id} leads and loses entry ${lost?.index ?? lastIndex(was)}`;
    }
  };
}

/** Checks that a follower truncates its log only where a received entry conflicts with its own (paper §5.3). */
export function followersCutConflictsOnly(): TraceLineCheck {
  return function* ({ line, before }) {
    const received = handledMessageOf(line);
    if (received?.type !== 'AppendEntries') return;
    const [was, node] = [before?.nodes[received.to], line.nodes[received.to]];
    if (was === undefined || node?.up !== true) return;
    const gone = was.log.find(({ index, term }) => index > node.snapshotIndex && termAt(node, index) !== term);
    if (gone === undefined) return;
    const sent = received.entries?.find(({ index }) => index === gone.index);
    if (sent === undefined || sent.term === gone.term)
      yield `${received.to} cuts its entry ${gone.index} of term ${gone.term} without a conflict`;
  };
}

/**
 * Checks State Machine Safety: all nodes commit the same entry at each index for good, and nodes that have applied the same
 * entries have the same state (paper §5.4.3).
 */
export function committedEntriesNeverChange(): TraceLineCheck {
  const committed = new Map<number, string>();
  const states = new Map<number, string>();
  const placeOf = ({ term, command }: TracedEntry): string => JSON.stringify([term, command]);
  return function* ({ line, before }) {
    for (const { id, node } of nodesInTraceLine(line)) {
      if (before !== null && id !== line.node && before.nodes[id] !== undefined) continue;
      const was = before?.nodes[id];
      if (was?.up === true && node.up) {
        for (const key of ['commitIndex', 'lastApplied', 'snapshotIndex'] as const) {
          if (node[key] < was[key]) yield `${id}'s ${key} falls from ${was[key]} to ${node[key]}`;
        }
      }
      for (const entry of node.log) {
        if (entry.index > node.commitIndex) break;
        const known = committed.get(entry.index);
        if (known !== undefined && known !== placeOf(entry))
          yield `${id} commits ${placeOf(entry)} at ${entry.index}, committed there was ${known}`;
        committed.set(entry.index, placeOf(entry));
      }
      const { snapshotIndex, snapshotTerm } = node;
      const ends = committed.get(snapshotIndex);
      if (ends !== undefined && (JSON.parse(ends) as unknown[])[0] !== snapshotTerm) {
        yield `${id}'s snapshot ends with term ${snapshotTerm} at ${snapshotIndex}, committed there was ${ends}`;
      }
      if (!node.up) continue;
      const state = JSON.stringify(Object.entries(node.state).sort(([a], [b]) => (a < b ? -1 : 1)));
      const known = states.get(node.lastApplied);
      if (known !== undefined && known !== state)
        yield `${id} has applied ${node.lastApplied} entries and has ${state}; another had ${known}`;
      states.set(node.lastApplied, state);
    }
  };
}
