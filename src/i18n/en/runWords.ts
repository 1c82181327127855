// Defines the messages of the dialogs that configure a cluster: a new run, its Raft options, and its members.

import type { NodeId, RaftOptions } from '../../raft/types.ts';
import type { RefusalOrErrorMessage } from '../../session/contract/refusalReason.ts';
import type { ActiveConfiguration } from '../../session/facts/members/memberFacts.ts';
import type { ConfigChangeEffects, ConfigChangePlan } from '../../session/facts/members/configChangePlan.ts';
import type { ClusterOptionDescriptor } from '../../session/facts/optionTable.ts';
import { joinTexts, say, type RichText } from '../text.ts';
import { pluralize, capitalize, describeClusterConfig, countWithNoun, spellNumber, node, nodes } from './nouns.ts';
import { formatFailureReason, describeRequestRefusal } from './refusals.ts';

export const newRunWords = {
  title: 'New run',
  settingsTitle: 'Settings of this run',
  howMany: 'How many nodes?',
  gives: describeFaultTolerance,
  more: 'More settings',
  changed: (settings: number) => `${settings} changed`,
  stays: 'Your current run stays in the Library, under Recent.',
  startsNewRun: 'Start begins a new run with these settings.',
  start: 'Start',
  apply: 'Apply',
  notValid: 'Some fields aren’t valid yet.',
  broken: (fields: number) => (fields === 1 ? 'One field needs a look.' : `${fields} fields need a look.`),
  notStarted: (why: RefusalOrErrorMessage) => `The new run didn’t start: ${formatFailureReason(why)}`,
  timing: 'Timing',
  timingPreset: 'Timing preset',
  network: 'Network',
  raft: 'Raft',
  anotherSeed: 'Another seed',
  /** The label and description of each field. */
  fields: {
    size: { label: 'Nodes' },
    seed: { label: 'Seed', sentence: 'The same seed and the same actions give the same run, event by event.' },
    election: {
      label: 'Election timeout',
      sentence:
        'How long a follower waits to hear from a leader. Each wait has a new, random length, so one node usually asks first. Slow links make split votes more likely (§5.2).',
    },
    heartbeat: { label: 'Heartbeat', sentence: 'How often the leader tells the others that it’s still there.' },
    latency: { label: 'Latency', sentence: 'How long a message takes, one way.' },
    fsync: { label: 'Disk write', sentence: 'How long it takes until a write is safe on disk. A crash loses what isn’t there yet.' },
    loss: { label: 'Loss', sentence: 'How many messages never arrive.' },
    duplicate: { label: 'Duplication', sentence: 'How many messages arrive twice.' },
    reorder: { label: 'Reordering', sentence: 'A later message may overtake an earlier one on the same link.' },
  },
  presets: {
    playground: { label: 'Playground', sentence: 'The links are slow enough to follow every message.' },
    paper: {
      label: 'Paper',
      sentence: 'As measured in §9.3: 15 ms for a round trip, and heartbeats twice in the shortest election timeout.',
    },
    raftos: {
      label: 'raftos',
      sentence: 'The lab’s Python library on one machine: a node takes seconds to notice that its leader is gone.',
    },
    custom: { label: 'Custom', sentence: 'Your own timings.' },
  },
  /** Warnings about settings that are valid but probably unintended. All times are in milliseconds. */
  warnings: {
    rareHeartbeat: (heartbeat: number, shortest: number) =>
      `Followers will time out between heartbeats: ${heartbeat} ms is at least as long as the shortest election timeout, ${shortest} ms.`,
    lateHeartbeat: (heartbeat: number, latency: number, shortest: number) =>
      `A slow heartbeat can come too late: ${heartbeat} ms between heartbeats plus ${latency} ms on the way can use up the shortest election timeout, ${shortest} ms.`,
    sameTimeouts: 'All nodes will time out at the same moment, so votes will split again and again.',
    slowVotes: (round: number, longest: number) =>
      `Asking for a vote can take ${round} ms, longer than any election timeout (${longest} ms): most elections will fail (§5.6).`,
    nothingArrives: 'No message will ever arrive, so no node can be elected.',
  },
  bugs: {
    title: 'Bugs',
    on: (count: number) => (count === 0 ? 'none on: the correct rules' : `${count} on`),
    sentence: 'Each one replaces a rule with a mistake that real implementations have made.',
    detail: (does: string, breaks: string) => `A node that ${does}. Can break ${breaks}.`,
  },
};

/** Describes how many failures a cluster of this size tolerates. */
function describeFaultTolerance(nodes: number): string {
  if (nodes === 1) return 'One node decides alone. When it’s down, everything stops.';
  if (nodes === 2) return 'Two nodes stop working as soon as one is down.';
  const spare = Math.floor((nodes - 1) / 2);
  const like = nodes % 2 === 0 ? `, just like ${spellNumber(nodes - 1)}` : '';
  return `${capitalize(spellNumber(nodes))} nodes keep working while ${spellNumber(spare)} ${pluralize(spare, 'is', 'are')} down${like}.`;
}

// Names and values of the Raft options, for the settings form and for comparisons of two clusters.

const none = { noLimit: 'no limit', never: 'never', zero: 'none' };
const choices: Record<RaftOptions['membership'], string> = { joint: 'joint', single: 'one by one' };

export const raftOptionWords = {
  /** The label and plain description of each option. */
  table: {
    preVote: {
      label: 'PreVote',
      sentence:
        'A node first asks whether it could win, without raising its term. So a node that was cut off doesn’t disturb the others when it comes back.',
    },
    checkQuorum: {
      label: 'CheckQuorum',
      sentence: 'A leader that no longer hears a majority steps down. A node that hears a leader ignores requests for its vote.',
    },
    hashicorpTimers: {
      label: 'HashiCorp timers',
      sentence:
        'As in Consul, Nomad and Vault: heartbeats don’t restart a follower’s timer, and it votes only after that timer has found the leader silent.',
    },
    noOpOnElection: {
      label: 'No-op on election',
      sentence: 'A new leader writes an empty entry, so older entries can be committed right away, without waiting for a client.',
    },
    fastBacktracking: {
      label: 'Fast backtracking',
      sentence:
        'When a follower refuses, the leader goes back a whole term at a time instead of one entry, and finds where the logs agree in fewer rounds.',
    },
    probeWithEntries: {
      label: 'Probe with entries',
      sentence:
        'The leader sends entries even while it’s still looking for where the logs agree. Without this, those messages are empty and cost less.',
    },
    membership: {
      label: 'Membership changes',
      sentence:
        'How voters are added and removed: any number at once, with a majority of both the old and the new list, or one node at a time.',
    },
    maxEntriesPerAppend: { label: 'Entries per message', sentence: 'The most entries that one AppendEntries may carry.' },
    maxInflightAppends: {
      label: 'Messages in flight',
      sentence: 'How many AppendEntries a leader may send to a follower before the first reply. With 1 it waits for every reply.',
    },
    snapshotThreshold: {
      label: 'Snapshot every',
      sentence: 'After this many applied entries a node takes a snapshot and drops the log before it.',
    },
    keepEntries: {
      label: 'Keep behind a snapshot',
      sentence: 'This many entries stay in the log, so that a follower that is slightly behind needs no snapshot.',
    },
    snapshotChunkBytes: {
      label: 'Snapshot chunk',
      sentence: 'A snapshot is sent in pieces of at most this size. A lost piece is sent again.',
    },
    maxSessions: {
      label: 'Client sessions',
      sentence:
        'How many clients the cluster remembers, so that a retry isn’t carried out twice. Beyond that it forgets the one that has been quiet the longest.',
    },
    clockDriftBound: {
      label: 'Clock drift bound',
      sentence: 'How far apart the nodes’ clocks may run. A leader’s lease for reads ends earlier by this share.',
    },
  } satisfies Record<ClusterOptionDescriptor['key'], { label: string; sentence: string }>,
  choices,
  /** Labels for a numeric option that is set to null. */
  none,
  /** Units shown beside a field. */
  units: { entries: 'entries', characters: 'characters' },
  value: optionValue,
  /** The dialog for the options and bugs of one node. */
  ofNode: {
    title: (id: NodeId) => `Options and bugs of ${id}`,
    detail: 'The node restarts with these, and keeps them. The other nodes stay as they are.',
    cancel: 'Cancel',
    restart: (id: NodeId) => `Restart ${id}`,
    unchanged: 'Nothing changes yet.',
    invalid: 'Correct the marked fields first.',
  },
};

/** Formats an option's value: `on`, `8 entries`, `never`, `one by one`, `10 %`. */
function optionValue(entry: ClusterOptionDescriptor, values: RaftOptions): string {
  switch (entry.kind) {
    case 'switch':
      return values[entry.key] ? 'on' : 'off';
    case 'count': {
      const count = values[entry.key];
      if (count === null) return none[entry.none];
      if (entry.unit === null) return String(count);
      return entry.unit === 'entries' ? countWithNoun(count, 'entry', 'entries') : countWithNoun(count, 'character');
    }
    case 'choice':
      return choices[values[entry.key]];
    case 'share':
      return `${Math.round(values[entry.key] * 1000) / 10} %`;
  }
}

// Labels of the members dialog, and descriptions of what a membership change will do.

export const membershipEditorWords = {
  title: 'Members',
  now: describeCurrentConfig,
  propose: 'Propose',
  nobodyToAsk: 'Only a leader can change the members, and there’s none right now.',
  nothingChanges: 'Nothing changes yet.',
  placeOf: (id: NodeId) => `Place of ${id}`,
  seats: {
    voter: { label: 'Voter', title: 'Votes, and counts for majorities' },
    learner: { label: 'Learner', title: 'Gets every entry, but has no vote (dissertation §4.2.1)' },
    out: { label: 'Out', title: 'Isn’t a member' },
  },
  leader: 'leader',
  crashed: ', down',
  /** Labels for a node's status in a configuration. */
  memberships: { voter: 'voter', learner: 'learner', joining: 'joining', leaving: 'leaving', demoting: 'demoting', outside: 'outside' },
  /** Labels for a configuration's sets of voters. A joint configuration has an old and a new set. */
  halves: { voters: 'voters', 'old half': 'old half', 'new half': 'new half' },
  majority: (majority: number, voters: number) => `${majority} of ${voters}`,
  willHappen: 'What will happen',
  /**
   * Explains why the leader refuses a change. `plans` holds the heading for each kind of change; if nothing changes, the heading
   * of the cluster's own method is shown.
   */
  refused: describeRequestRefusal,
  plans: { learners: 'One entry', single: 'One voter at a time', joint: 'Joint consensus', refused: 'Not allowed' },
  plan: describePlan,
};

/** Describes the current configuration: `Now S1, S2 and S3 vote; S4 listens. That comes from entry 7, which isn’t committed yet.` */
function describeCurrentConfig({ config, index, committed }: ActiveConfiguration): RichText {
  if (config.voters.length === 0) return say`No configuration yet.`;
  const since =
    index === 0
      ? 'That hasn’t changed since the run began.'
      : `That comes from entry ${index}${committed ? '' : ', which isn’t committed yet'}.`;
  return say`Now ${describeClusterConfig(config)}. ${since}`;
}

function describePlan(fact: ConfigChangePlan): RichText {
  switch (fact.kind) {
    case 'none':
      return say`Nothing changes yet. Make a node a voter or a learner, or take it out.`;
    case 'learners':
      return say`The leader writes one entry. No node gains or loses a vote, so the majorities stay as they are (dissertation §4.2.1).`;
    case 'single':
      return joinTexts([
        say`The leader writes one entry, and uses the new list at once. Every new majority overlaps every old one (dissertation §4.1).`,
        ...consequences(fact.consequences),
      ]);
    case 'joint':
      return joinTexts([
        say`The leader writes two entries. The first needs a majority of the old voters and a majority of the new ones. The second has only the new list (paper §6).`,
        ...consequences(fact.consequences),
      ]);
    case 'refused': {
      const { because } = fact;
      if (because.is === 'noVoter') return say`A leader refuses this: a cluster needs at least one voter.`;
      const { moved } = because;
      return say`A leader refuses this. Without joint consensus only one voter can change at a time, and this changes ${moved.length}: ${nodes(moved)} (dissertation §4.1).`;
    }
  }
}

function consequences({ catchUp, stepsDown }: ConfigChangeEffects): RichText[] {
  return [
    catchUp.length === 0 ? [] : say`${nodes(catchUp)} ${pluralize(catchUp.length, 'catches', 'catch')} up first (dissertation §4.2.1).`,
    stepsDown === null
      ? []
      : say`${node(stepsDown)} leads, but won’t be a voter. It will step down when the change is committed (dissertation §4.2.2).`,
  ];
}
