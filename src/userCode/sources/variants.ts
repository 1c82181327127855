/**
 * Defines the variants of the reference Raft source: with manual saving, with snapshots, and with both. They are derived from
 * `WHOLE_RAFT` by text replacement, so each differs from it only in those features.
 */
import { assert } from '../../base/assert.ts';
import { WHOLE_RAFT } from './wholeRaft.ts';

type Changes = readonly (readonly [was: string, is: string])[];

function deriveVariant(changes: Changes, from = WHOLE_RAFT): string {
  return changes.reduce((text, [was, is]) => {
    assert(text.split(was).length === 2, `the whole Raft has this once: ${was}`);
    return text.replace(was, () => is);
  }, from);
}

const insertAfter = (was: string, more: string): [string, string] => [was, was + more];
const insertBefore = (was: string, more: string): [string, string] => [was, more + was];

const manualSaving: Changes = [
  [
    'leaves once my persistent state is on disk\n',
    'leaves once all that I have saved is on disk\n//   node.save()                writes my persistent state to disk\n',
  ],
  ['On disk: I still have this after a crash.', 'On disk: after a crash I have what I saved last.'],
  insertBefore('/** In memory:', '/** Nothing goes to disk until I call node.save(). */\nexport const savesByHand = true;\n\n'),
  insertAfter("  node.role = 'follower';\n  node.leaderId = null;\n", '  node.save();\n'),
  insertAfter('  node.votedFor = node.id;\n', '  node.save();\n'),
  insertAfter('    node.votedFor = from;\n', '    node.save();\n'),
  insertAfter('  node.log.push({ term: node.currentTerm, command });\n', '  node.save();\n'),
  insertAfter('Infinity, entry);\n  });\n', '  node.save();\n'),
];

/** The source of a reference Raft that calls `node.save()` itself, instead of having its persistent state saved automatically. */
export const MANUAL_SAVE_RAFT_SOURCE = deriveVariant(manualSaving);

/** The source of a reference Raft that compacts its log with snapshots, and sends them to peers that are far behind (paper §7). */
export const SNAPSHOT_RAFT_SOURCE = deriveVariant([
  insertAfter('and answers the client\n', "//   node.restore(snapshot)     replaces my data with the snapshot's\n"),
  [
    '// A placeholder, so that the first entry is log[1].\n',
    `// log[0] stands for the snapshot's last entry.
  snapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, data: '' },
`,
  ],
  insertBefore(
    '// ── Elections',
    `/** A snapshot shortens the log, so an index is no longer a place in the list. */
const placeOf = (node, index) => index - node.snapshot.lastIncludedIndex;
const entryAt = (node, index) => node.log[placeOf(node, index)];
const lastIndex = (node) => node.snapshot.lastIncludedIndex + node.log.length - 1;

`,
  ),
  ['lastLogIndex: node.log.length - 1', 'lastLogIndex: lastIndex(node)'],
  ['myLastIndex = node.log.length - 1', 'myLastIndex = lastIndex(node)'],
  ['node.nextIndex[peer] = node.log.length', 'node.nextIndex[peer] = lastIndex(node) + 1'],
  insertAfter('node.nextIndex[peer] - 1;\n', '  if (placeOf(node, prevLogIndex) < 0) return sendSnapshot(node, peer);\n'),
  ['node.log[prevLogIndex].term', 'entryAt(node, prevLogIndex).term'],
  ['node.log.slice(prevLogIndex + 1)', 'node.log.slice(placeOf(node, prevLogIndex) + 1)'],
  [
    '  if (node.log[prevLogIndex]?.term !== prevLogTerm) return reply({ success: false });\n',
    `  //    Entries in my snapshot are committed, so they match every leader's.
  const isInSnapshot = placeOf(node, prevLogIndex) < 0;
  if (!isInSnapshot && entryAt(node, prevLogIndex)?.term !== prevLogTerm) {
    return reply({ success: false });
  }
`,
  ],
  [
    `    const index = prevLogIndex + 1 + i;
    if (node.log[index]?.term !== entry.term) node.log.splice(index, Infinity, entry);
`,
    `    const place = placeOf(node, prevLogIndex + 1 + i);
    if (place <= 0) return;
    if (node.log[place]?.term !== entry.term) node.log.splice(place, Infinity, entry);
`,
  ],
  ['let index = node.log.length - 1', 'let index = lastIndex(node)'],
  ['node.log[index].term === node.currentTerm', 'entryAt(node, index).term === node.currentTerm'],
  [
    '    node.apply(node.log[node.lastApplied].command);\n  }\n}\n',
    `    node.apply(entryAt(node, node.lastApplied).command);
  }
}

// ── Snapshots ───────────────────────────────────────────────────────────────

/** The snapshot holds what my entries up to its last have done, so I drop them. §7 */
export function onSnapshot(node, snapshot) {
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  // Later entries stay only if they follow the snapshot's last entry.
  const fits = entryAt(node, lastIncludedIndex)?.term === lastIncludedTerm;
  const later = fits ? node.log.slice(placeOf(node, lastIncludedIndex) + 1) : [];
  node.log = [{ term: lastIncludedTerm }, ...later];
  node.snapshot = snapshot;
}

/** A peer needs entries that I have dropped, so it gets my snapshot. §7 */
function sendSnapshot(node, peer) {
  node.send(peer, {
    type: 'InstallSnapshot',
    term: node.currentTerm,
    lastIncludedIndex: node.snapshot.lastIncludedIndex,
    lastIncludedTerm: node.snapshot.lastIncludedTerm,
    data: node.snapshot.data,
  });
}

/** I take the leader's snapshot, unless I'm past it already. Figure 13 */
export function onInstallSnapshot(node, message) {
  const { from, term, lastIncludedIndex, lastIncludedTerm, data } = message;
  const reply = (installed) =>
    node.send(from, {
      type: 'InstallSnapshotReply',
      term: node.currentTerm,
      installed,
      lastIncludedIndex,
    });

  if (term < node.currentTerm) return reply(false);
  node.role = 'follower';
  node.leaderId = from;
  node.resetElectionTimer();

  if (lastIncludedIndex <= node.commitIndex) return reply(true);
  onSnapshot(node, { lastIncludedIndex, lastIncludedTerm, data });
  node.restore(node.snapshot);
  node.commitIndex = lastIncludedIndex;
  node.lastApplied = lastIncludedIndex;
  reply(true);
}

/** A peer has everything up to the snapshot's last entry. §7 */
export function onInstallSnapshotReply(node, message) {
  const { from, term, installed, lastIncludedIndex } = message;
  if (node.role !== 'leader' || term !== node.currentTerm || !installed) return;
  node.matchIndex[from] = Math.max(node.matchIndex[from], lastIncludedIndex);
  node.nextIndex[from] = node.matchIndex[from] + 1;
}
`,
  ],
]);

/** The source of a reference Raft that takes snapshots and calls `node.save()` itself. The course "Write Raft" ends with it. */
export const MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE = deriveVariant(
  [...manualSaving, insertAfter('  node.snapshot = snapshot;\n', '  node.save();\n')],
  SNAPSHOT_RAFT_SOURCE,
);
