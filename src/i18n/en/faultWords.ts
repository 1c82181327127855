// Defines the messages about things that go wrong in a run: injected faults, known bugs, and the status of the invariants.

import type { NodeId } from '../../raft/types.ts';
import type { AutopilotFaultRate } from '../../session/contract/pageState.ts';
import type { InvariantsSummary } from '../../session/facts/invariantsPill.ts';
import type { PartitionPresetError, PartitionPreset } from '../../session/facts/partitionShapes.ts';
import { pluralize } from './nouns.ts';

// Labels of the controls for crashes, automatic random faults, partitions, and network and disk settings.

export const faultInjectionWords = {
  /** The crash button's label while there is no leader. */
  crash: 'Crash',
  crashLeader: (leader: NodeId | null) => `Crash ${leader ?? 'leader'}`,
  crashLeaderTitle: (leader: NodeId | null) => `Crash ${leader ?? 'the leader'}: it loses what isn’t on its disk (C)`,
  noLeaderToCrash: 'No node leads right now, so there is no leader to crash.',
  autopilot: {
    label: 'Autopilot',
    /** Labels that include the setting's name, for menus that mix several settings. */
    named: {
      off: 'Autopilot: off',
      calm: 'Autopilot: calm',
      lively: 'Autopilot: lively',
      wild: 'Autopilot: wild',
    } satisfies Record<AutopilotFaultRate | 'off', string>,
    on: (pace: AutopilotFaultRate) =>
      `The autopilot is on (${pace}): it writes values, crashes nodes and cuts links on its own, and repairs them again.`,
    stop: 'Stop it',
  },
  network: {
    label: 'Network and disks',
    title: 'Change the network and the disks',
    summary: (latency: string, loss: string) => `Network: latency ${latency}, loss ${loss}`,
    latency: 'latency',
    loss: 'loss',
    links: 'Every link, from now on',
    customLinks: 'Some links have their own settings. Select a link to see them. Any change to the links here removes them.',
    disks: 'Every disk, from now on',
    oneDisk: 'To fill or wipe one disk, select its node and open its Disk menu.',
    /** The label and description of each setting. */
    dials: {
      latency: { label: 'Latency', sentence: 'How long a message takes.' },
      loss: { label: 'Loss', sentence: 'How many messages never arrive.' },
      duplicate: { label: 'Duplication', sentence: 'How many arrive twice.' },
      reorder: { label: 'Reordering', sentence: 'A later message may overtake an earlier one.' },
      fsync: { label: 'Disk write', sentence: 'How long it takes until a write is safe on disk.' },
    },
  },
  partition: {
    open: 'Partition',
    openTitle: 'Divide the cluster: in one click, or into groups of your own (G)',
    choose: 'Choose groups…',
    shapes: {
      halves: 'Halves',
      third: 'A third',
      leaderAlone: 'Leader alone',
      ring: 'Ring',
      bridge: 'Bridge',
      deafLeader: 'Deaf leader',
    } satisfies Record<PartitionPreset, string>,
    /** Describes each partition shape, in words that hold for any cluster size. */
    shapeDoes: {
      halves: 'Two sides that can’t reach each other, with the leader on the first',
      third: 'The same, with fewer nodes on the leader’s side',
      leaderAlone: 'The others reach each other, but not the leader',
      ring: 'Each node reaches only its two neighbours',
      bridge: 'Two sides, and one node that reaches both',
      deafLeader: 'Every node hears the leader, but the leader hears none of them',
    } satisfies Record<PartitionPreset, string>,
    noShape: {
      nobodyLeads: 'no node leads now',
      tooFew: 'too few nodes',
      sameAsHalves: 'same as halves here',
    } satisfies Record<PartitionPresetError | 'sameAsHalves', string>,
    healAll: 'Heal the network',
    noneCut: 'no link is cut',
    title: 'Partition',
  },
};

// Messages about the known bugs of real Raft implementations, and about a run in which some are enabled.

export const knownBugWords = {
  node: (does: string) => `A node ${does}`,
  seenIn: (implementations: string) => `Seen in ${implementations}`,
  label: 'Bugs of this run',
  /** The prefix for the names of the enabled bugs, where there is room to list them. */
  on: (count: number) => `${pluralize(count, 'bug', 'bugs')} on`,
  without: (count: number) => `Same run without ${pluralize(count, 'the bug', 'the bugs')}`,
  sideBySide: 'Compare both',
  hunt: 'Fuzz test',
  rule: (sentence: string) => `The rule: ${sentence}`,
  /** Says which property a bug breaks. Some bugs break only liveness, which is not an invariant. */
  onlyOn: (nodes: string) => `Only on ${nodes}.`,
  breaksSentence: (property: string) =>
    property === 'Liveness'
      ? 'Breaks liveness: no property is violated, but the cluster stalls, although a majority could go on.'
      : `Breaks ${property}.`,
  titleWithout: (title: string) => `${title}, by the correct rule`,
  isWithout: (names: readonly string[]) =>
    `The same run without ${names.join(', ')}: the same seed and the same commands, by the correct rules.`,
  putBack: (count: number) => pluralize(count, 'Put the bug back', 'Put the bugs back'),
};

// Labels of the invariants' status badge and list.

export const invariantWords = {
  label: 'Properties',
  title: 'The properties that Raft promises, checked after every event',
  pill: statusBadge,
  spokenViolated: ' violated',
  list: 'List of properties',
  none: 'Nothing has been checked yet.',
  holds: 'holds',
  isViolated: 'violated',
  undecided: 'unknown',
  whyUndecided: 'Too many operations on one key overlapped or got no reply, so the check gave up on that key.',
  goTo: (seconds: string) => `Go to ${seconds} s`,
  groups: {
    violated: 'Violated',
    figure3: 'The paper’s five, Figure 3',
    others: 'What else is checked after every event',
  },
};

/** Returns the text of the status badge: `5/5 properties hold`, or `Log Matching +1` if two are violated. */
function statusBadge({ state, first, more, holding, of }: InvariantsSummary, short: boolean): string {
  if (state === 'checking') return 'checking';
  if (state === 'stuck') return short ? 'stuck' : 'no leader';
  if (state === 'undecided') return short ? 'unknown' : 'Linearizability unknown';
  if (first !== null) return more > 0 ? `${first} +${more}` : first;
  return `${holding}/${of} properties${short ? '' : ' hold'}`;
}
