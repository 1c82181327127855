/**
 * The catalogue of known bugs (the "bug zoo"): mistakes that real Raft implementations have made, each with a description and the
 * invariant that it violates. A cluster enables bugs by listing their names in `bugs`.
 *
 * scenarios/zoo has a run that demonstrates each bug. src/testing/bugZoo.test.ts checks that the run violates the stated
 * invariant with the bug, and doesn't without it.
 */
import type { Rules } from '../raft/rules.ts';
import { propertyBrokenByBug } from './brokenProperties.ts';
import { ruleOverridesByBug } from './registry.ts';

/** The identifier of a deliberate Raft bug in scenario files and links, such as `commits-old-term`. */
export type BugName = string;

/** A known implementation mistake: its description, and the rule override that reproduces it. */
export interface KnownRaftBug {
  /** The bug's number in the published list (docs/learn/raft-algorithm.md), starting at 1. */
  readonly number: number;
  readonly name: BugName;
  /** The faulty behaviour, phrased to complete the sentence "a node that …". */
  readonly does: string;
  /** The name of the invariant that detects the bug, or `Liveness` if the cluster stalls although a majority could make progress. */
  readonly breaks: string;
  /** The implementations that had this bug, with their issue numbers. */
  readonly seenIn: string;
  readonly rule: keyof Rules;
  readonly override: Partial<Rules>;
}

const descriptions: Record<keyof typeof ruleOverridesByBug, Pick<KnownRaftBug, 'does' | 'seenIn'>> = {
  'commits-old-term': {
    does: 'commits an entry from an earlier term by counting its copies',
    seenIn: 'LogCabin #44, canonical/raft #220, PySyncObj #169',
  },
  'forgets-its-vote': { does: 'doesn’t write its vote to disk', seenIn: 'seaweedfs/raft #9, raftos (clears it at start-up)' },
  'writes-term-and-vote-apart': {
    does: 'writes a new vote before the new term, and may crash between the two',
    seenIn: 'hashicorp/raft #661 (term first)',
  },
  'clears-its-vote': {
    does: 'forgets its vote when it steps down within its term',
    seenIn: 'CCF #5891, Camunda #5368 (on hearing any leader), raftos',
  },
  'votes-blindly': {
    does: 'votes without comparing the logs',
    seenIn: 'jgroups-raft #14, the paper’s example in §5.4',
  },
  'truncates-always': {
    does: 'cuts its log after prevLogIndex on every AppendEntries',
    seenIn: 'CCF #5991, the MIT lab’s guide',
  },
  'keeps-conflicts': {
    does: 'overwrites a conflicting entry in place and keeps what follows it',
    seenIn: 'student implementations',
  },
  'commits-own-last-index': {
    does: 'commits min(leaderCommit, its own last index)',
    seenIn: 'copycat #265, ScyllaDB #9965, raftos',
  },
  'believes-every-ack': {
    does: 'takes matchIndex from any reply, however late',
    seenIn: 'raftos #25, etcd PR 1761',
  },
  'reads-before-no-op': {
    does: 'serves ReadIndex before its no-op has committed',
    seenIn: 'etcd #7331, TiKV PR 9239',
  },
  'restarts-timer-on-every-request': {
    does: 'restarts its election timer on every vote request',
    seenIn: 'nats-server PR 5315',
  },
  'keeps-timer-on-grant': {
    does: 'doesn’t restart its election timer when it grants a vote',
    seenIn: 'jgroups-raft #45, raftos',
  },
  'changes-members-too-early': {
    does: 'changes the members before it has committed an entry from its own term',
    seenIn: 'raft-dev, 2015',
  },
  'drops-stale-pre-votes': { does: 'drops a pre-vote from an earlier term without answering', seenIn: 'etcd #8501' },
  'keeps-tail-after-snapshot': {
    does: 'keeps a conflicting tail when it installs a snapshot',
    seenIn: 'hashicorp/raft PR 704',
  },
  'learners-refuse-votes': { does: 'refuses to vote while it thinks it’s a learner', seenIn: 'etcd PR 10998' },
  'returns-with-empty-disk': {
    does: 'comes back under its old name with an empty disk',
    seenIn: 'RethinkDB #5289 (Jepsen)',
  },
  'takes-compacted-for-conflict': {
    does: 'treats a prevLogIndex inside its snapshot as a conflict, and deletes its log',
    seenIn: 'openraft #511',
  },
  'no-deduplication': { does: 'applies a retried command again', seenIn: 'a warning in Ongaro’s thesis, §6.3' },
  'counts-stale-votes': { does: 'counts votes that were given to it in earlier terms', seenIn: 'raftos' },
  'half-is-enough': { does: 'counts half of the voters, rounded down, as a majority', seenIn: 'raftos (2 of 4)' },
  'lease-without-drift': { does: 'trusts its clock: its lease leaves no room for drift', seenIn: 'a warning in Ongaro’s thesis, §6.4.1' },
  'keeps-members-after-snapshot': {
    does: 'keeps its own configuration when it installs a snapshot',
    seenIn: 'openraft #1808',
  },
  'counts-old-answers': {
    does: 'counts replies that were sent to it in earlier terms',
    seenIn: 'raftos',
  },
  'lease-never-ends': {
    does: 'answers reads on its own for as long as it thinks it leads',
    seenIn: 'sofa-jraft #25',
  },
  'promises-nothing': {
    does: 'votes for another node while its leader still reads by lease',
    seenIn: 'nebula #5352',
  },
  'commits-log-at-restart': {
    does: 'treats its whole log as committed after a restart',
    seenIn: 'Aeron PR 1898',
  },
  'keeps-old-keys': { does: 'keeps keys that a snapshot no longer has', seenIn: 'CubeFS #1521' },
  'leaving-leader-counts-itself': {
    does: 'counts its own copy while it removes itself from the voters',
    seenIn: 'nats-server PR 7600',
  },
  'candidates-drop-pre-votes': { does: 'drops pre-votes while it’s asking for votes itself', seenIn: 'ra #439' },
  'keeps-timer-on-refusal': {
    does: 'doesn’t restart its election timer when it refuses its leader’s entries',
    seenIn: 'Redpanda PR 30817',
  },
  'new-voters-count-at-once': { does: 'makes a new node a voter before it has caught up', seenIn: 'tikv/pd #11236' },
};

/** All known bugs, in the order of their numbers. */
export const bugZoo: readonly KnownRaftBug[] = Object.entries(ruleOverridesByBug).map(([name, override], i) => ({
  number: i + 1,
  name,
  ...descriptions[name as keyof typeof ruleOverridesByBug],
  breaks: propertyBrokenByBug[name as keyof typeof ruleOverridesByBug],
  rule: Object.keys(override)[0] as keyof Rules,
  override,
}));

/** Looks up a bug by its name or by its number as a string. Returns null if there is none. */
export function findKnownBug(name: string): KnownRaftBug | null {
  return bugZoo.find((bug) => bug.name === name || String(bug.number) === name) ?? null;
}
