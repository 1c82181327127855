// Defines the headings, tables and buttons of the inspector, the panel that shows the selected node, message, link, entry or
// event. Its answers to "Why?" are in `why/`.

import type { FollowerProgress } from '../../raft/state.ts';
import type { ClientId, LogIndex, NodeId, RequestId, Term } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../../session/contract/frame.ts';
import { isStaleLeader, lastLogIndex } from '../../session/facts/clusterFacts.ts';
import { voterSetsOf } from '../../session/facts/members/memberFacts.ts';
import type { NetworkSettings, NodeSlownessSettings } from '../../trace/command.ts';
import type { MessageId } from '../../trace/ids.ts';
import { formatMsAsSeconds, formatMsRange, formatPercent, formatWithCommas } from '../../base/numberFormat.ts';
import { describeNodeOverrides } from './commandWords.ts';
import { formatLogEntryCommand } from './entryCommandWords.ts';
import { describeNodeSlowness } from './events/commandEvents.ts';
import { formatAtTime, formatConfigMembers, countWithNoun, formatIndexRange, formatCountdown, readModeWord } from './nouns.ts';
import type { NodeOverrides } from '../../trace/nodeOverrides.ts';

// Formatting of nodes and times for the inspector.

/** Formats the virtual time left until `at`, for a countdown that is redrawn every frame: `in 42 ms` or `now`. */
export function formatTimeUntil(at: number, now: number): string {
  const left = at - now;
  if (left <= 0) return 'now';
  return formatCountdown(left);
}

/** Names a node's role and status: `follower`, `old leader`, `crashed`, `paused leader`. */
function roleWord(node: NodeFrame, frame: Frame): string {
  if (node.status === 'down') return node.error === null ? 'down' : 'stopped';
  const role = isStaleLeader(node, frame) ? 'old leader' : node.role === 'preCandidate' ? 'pre-candidate' : node.role;
  return node.status === 'paused' ? `frozen ${role}` : role;
}

/** Returns the inspector's title for a node: `S5, leader of term 4`. */
export function formatNodeInspectorTitle(node: NodeFrame, frame: Frame): string {
  const word = roleWord(node, frame);
  return node.role === 'leader' || node.role === 'candidate'
    ? `${node.id}, ${word} ${node.role === 'leader' ? 'of' : 'for'} term ${node.currentTerm}`
    : `${node.id}, ${word} in term ${node.currentTerm}`;
}

/** Formats the indexes of a node's log that are on disk: `≤12, 13–18` with a snapshot up to 12, or `none`. */
export function formatLogOnDisk(node: NodeFrame): string {
  const { snapshotIndex } = node.logBeforeSnapshot ?? node;
  return ranges(snapshotIndex, snapshotIndex + 1, node.logBeforeSnapshot?.lastIndex ?? Math.min(node.durableIndex, lastLogIndex(node)));
}

/** Formats the snapshot and the indexes of a node's log that are only in memory, or returns `none`. */
export function formatLogInMemory(node: NodeFrame): string {
  const unsavedSnapshot = node.logBeforeSnapshot === undefined ? 0 : node.snapshotIndex;
  return ranges(unsavedSnapshot, Math.max(node.durableIndex, node.snapshotIndex) + 1, lastLogIndex(node));
}

function ranges(snapshot: number, from: number, to: number): string {
  const words = [snapshot > 0 ? `≤${snapshot}` : null, to >= from ? formatIndexRange(from, to) : null].filter((each) => each !== null);
  return words.length === 0 ? 'none' : words.join(', ');
}

/**
 * Formats how many voters have acknowledged a heartbeat round, out of the majority needed: `2 of 3`, or `2 of 3 and 1 of 2` in a
 * joint configuration (dissertation §6.4).
 */
export function formatHeartbeatRoundAcks(node: NodeFrame, round: number): string {
  const has = (id: string) => id === node.id || (node.progress[id]?.ackedRound ?? 0) >= round;
  return voterSetsOf(node.config, node)
    .map(({ voters, majority }) => `${voters.filter(has).length} of ${majority}`)
    .join(' and ');
}

export const inspectorWords = {
  seconds: (time: number) => formatMsAsSeconds(time),
  until: formatTimeUntil,
  expected: 'Expected: ',
  howItCame: 'How it came about',
  visitsCause: 'Looking back at the causes',
  followed: 'What followed',
  sameMoment: 'At the same moment',
  /** Screen reader prefixes for a checked rule, by the part that the rule played in the decision. */
  rules: { decides: 'This rule decides. ', passes: '', moot: 'Not reached. ', fact: '' },
  event: {
    kicker: (id: number, time: number | null, happened: boolean) => `Event ${id}${formatAtTime(time)}${happened ? '' : ', not yet'}`,
    gone: (id: number) => ({
      kicker: `Event ${id}`,
      title: 'Out of reach',
      text: 'This event is too far from the moment on screen. Go closer to it on the timeline.',
    }),
    sentLabel: 'Messages sent',
    sent: 'Sent',
    lost: 'lost ',
  },
  entry: {
    kicker: (index: LogIndex, node: NodeId) => `Entry ${index} of ${node}`,
    gone: (index: LogIndex, node: NodeId) => ({ title: `Nothing at ${index}`, text: `${node} has no entry ${index} at this moment.` }),
    inSnapshot: (index: LogIndex) => `Entry ${index}, in the snapshot`,
    title: (command: string, term: Term) => `${command} from term ${term}`,
    fates: {
      committed: 'committed',
      believed: 'believed committed',
      durable: 'on disk, not committed',
      memory: 'not yet on disk',
      doomed: 'will be overwritten',
    },
    index: (index: LogIndex) => `Index ${index}`,
    there: 'there',
    term: 'term',
    /** Labels for what a node holds at the selected index. */
    holds: { disk: 'on disk', memory: 'in memory', snapshot: 'snapshot', other: 'another', none: 'none' },
    client: 'Its client is waiting.',
    inFull: 'The command in full',
    command: formatLogEntryCommand,
  },
  incoming: {
    title: (node: NodeId, count: number) => `On the way to ${node}: ${count}`,
    /** `afterMs` is the time until the message arrives, or null if it has to be delivered manually. */
    when: (from: NodeId, afterMs: number | null) =>
      `${from}, ${afterMs === null ? 'by hand' : `in ${Math.max(0, Math.round(afterMs))} ms`}`,
    more: (count: number) => `and ${count} more`,
  },
  link: {
    kicker: 'Link',
    title: (a: NodeId, b: NodeId, state: 'cut' | 'half' | 'open') =>
      `${a} – ${b}, ${{ cut: 'cut', half: 'one way only', open: 'open' }[state]}`,
    direction: 'Direction',
    state: 'state',
    states: { cut: 'cut', open: 'open' },
    onTheWay: 'on the way',
    settings: (directions: readonly NetworkSettings[]) => [
      { label: 'latency', values: directions.map(({ latencyMs }) => formatMsRange(latencyMs)) },
      { label: 'loss', values: directions.map(({ loss }) => formatPercent(loss)) },
      { label: 'duplication', values: directions.map(({ duplicate }) => formatPercent(duplicate)) },
    ],
    lostInCut: 'A message on a cut link is lost, and its sender isn’t told.',
    cutBoth: 'Cut both ways',
    healBoth: 'Heal both ways',
    act: (cut: boolean, from: NodeId, to: NodeId) => `${cut ? 'Heal' : 'Cut'} ${from} → ${to}`,
    messages: 'Messages on this link',
    messagesTitle: 'On the way',
  },
  message: {
    gone: (id: MessageId) => ({
      kicker: 'Message',
      title: `Message ${id}`,
      text: 'This message is too far from the moment on screen. Go closer to it on the timeline.',
    }),
    way: (from: NodeId, to: NodeId, copy: boolean) => `Message ${from} → ${to}${copy ? ' (a duplicate)' : ''}`,
    leaves: (way: string, at: number | null) => `${way}, ${at === null ? 'not sent yet' : `leaves at ${formatMsAsSeconds(at)}`}`,
    waits: (way: string) => `${way}, waits to be delivered`,
    arrives: (way: string, left: string) => `${way}, arrives ${left}`,
    inInbox: (way: string, to: NodeId) => `${way}, waits in ${to}’s inbox`,
    arrived: (way: string, at: number | null) => `${way}, arrived${at === null ? '' : ` at ${formatMsAsSeconds(at)}`}`,
    lost: 'lost',
    dropped: 'dropped',
    at: (time: number) => ` at ${formatMsAsSeconds(time)}`,
    asOfNow: (then: number | null) =>
      `This shows both nodes as they are now, not as they were ${then === null ? 'then' : `at ${formatMsAsSeconds(then)}`}.`,
    goThen: 'Go to that moment',
    fields: 'Fields',
    drop: 'Drop',
    delay: 'Delay',
    delayTitle: (ms: number) => `It arrives ${ms} ms later`,
    noArrival: 'This message has no arrival time, so it can’t be delayed.',
    duplicate: 'Duplicate',
    deliver: 'Deliver',
    deliverNow: 'Deliver now',
    deliverTitle: 'The message arrives now instead of later',
    hold: 'Hold',
    holdTitle: 'It waits until you deliver it',
    waitsAlready: 'This message is already waiting.',
  },
  node: {
    kicker: 'Node',
    gone: 'This run has no such node.',
    title: formatNodeInspectorTitle,
    role: roleWord,
    diskChanged: 'its disk was changed',
    diskMenu: 'Disk',
    diskIntact: 'its disk is intact',
    paused: 'frozen: it does nothing until you resume it',
    noTimer: 'no timer runs',
    nextHeartbeat: (left: string) => `next heartbeat ${left}`,
    electionTimeout: (left: string) => `times out ${left}`,
    stalled: {
      disk: 'frozen: it waits for its disk',
      pause: 'frozen: it will resume on its own',
      busy: 'frozen: it waits for the processor',
    },
    overrides: (node: NodeOverrides) => describeNodeOverrides(node) && ` · with ${describeNodeOverrides(node)}`,
    slowAs: (settings: NodeSlownessSettings) => (describeNodeSlowness(settings) === '' ? '' : ` · slow: ${describeNodeSlowness(settings)}`),
    clockAt: (rate: number) => ` · clock at ${rate}×`,
    restart: 'Restart',
    crash: 'Crash',
    pause: 'Freeze',
    resume: 'Resume',
    timersStand: (node: NodeId) => `${node} is frozen: its timers can’t fire before it resumes.`,
    heartbeat: 'Trigger heartbeat',
    heartbeatTitle: 'Its heartbeat timer fires now',
    timeout: 'Trigger timeout',
    timeoutTitle: 'Its election timer fires now',
    noVote: (node: NodeId) => `${node} has no vote, so it can’t start an election.`,
  },
  /**
   * Labels of the state tables, which follow the headings of the paper's Figure 2. The paper's variable names aren't translated,
   * so they aren't here.
   */
  state: {
    persistent: 'Persistent',
    onDisk: 'on disk',
    notFsynced: 'not fsynced',
    logOnDisk: 'log[] on disk',
    logNotFsynced: 'log[] not fsynced',
    diskLog: formatLogOnDisk,
    memoryLog: formatLogInMemory,
    volatile: 'Volatile',
    knownLeader: 'leader it knows',
    leader: 'Leader',
    leaderFor: (peer: NodeId) => `Leader for ${peer}`,
    nextHint: 'The entry that the leader sends next',
    matchHint: 'The leader knows that this node has its log up to here',
    state: 'state',
    stateShort: 'p / s / sn',
    stateHint:
      'probe: the leader looks for where the logs agree, one message at a time. stream: the logs agree, so it sends without waiting. ' +
      'snapshot: the leader no longer has the entry at this node’s nextIndex, so it sends its snapshot.',
    peerState,
    chunkAt: 'chunk at',
    chunkHint: 'Where the latest chunk begins in the snapshot',
    heard: 'heard, ms ago',
    heardHint: 'When this node last replied in this term',
    rollbacks: 'backoffs',
    rollbacksHint: 'How often a refusal has moved nextIndex back in this term',
    candidate: 'Candidate',
    preCandidate: 'Pre-candidate',
    needs: (votes: number) => `needs ${votes}`,
    voteOf: (node: NodeId) => `vote of ${node}`,
    /** `granted` is undefined if no reply has arrived. */
    vote: (granted: boolean | undefined) => (granted === undefined ? 'no reply' : granted ? 'yes' : 'no'),
  },
  config: {
    title: 'Configuration',
    since: (index: LogIndex, committed: boolean) =>
      index === 0 ? 'from the start' : `entry ${index}, ${committed ? 'committed' : 'not committed'}`,
    inForceHint: 'A node uses a configuration as soon as it’s in its log, committed or not (paper §6)',
    half: (voters: readonly NodeId[], majority: number) => `${voters.join(' ')} · ${majority} of ${voters.length}`,
    learners: 'learners',
    learnersHint: 'Learners get every entry, but have no vote (dissertation §4.2.1)',
    inIt: (node: NodeId) => `${node} in it`,
  },
  duties: {
    title: 'Under way',
    lease: 'lease',
    leaseHint: 'Until its lease ends, the leader answers reads without asking the others (dissertation §6.4.1)',
    ends: (left: string) => `ends ${left}`,
    none: 'none',
    majorityCheck: 'majority check',
    majorityHint: 'The leader steps down if it hasn’t heard from a majority by then (dissertation §6.2)',
    transfer: 'transfer',
    transferHint: 'The leader takes no commands while it hands over, and gives up after a timeout (dissertation §3.10)',
    /** `left` is the formatted time until the transfer is abandoned, or null if it has no deadline. */
    transferTo: (target: NodeId, told: boolean, left: string | null) =>
      `to ${target}, ${told ? 'told to ask for votes' : 'catches up'}${left === null ? '' : `, ends ${left}`}`,
    change: 'change',
    changeHint: 'Only one change of members runs at a time (paper §6, dissertation §4.1)',
    catchUp: 'catch-up',
    catchUpHint: 'New voters get the log in rounds before they count (dissertation §4.2.1)',
    round: (round: number, target: LogIndex, left: string | null) =>
      `round ${round}, up to ${target}${left === null ? '' : `, ends ${left}`}`,
    inLog: 'in the log, waits for its commit',
    voteRequests: 'vote requests',
    loyalHint:
      'A node that has just heard a leader ignores vote requests, so a removed node can’t disturb it (paper §6, dissertation §4.2.3)',
    ignored: (left: string) => `ignored, ends ${left}`,
    lookedAt: 'looked at',
    leaderHeard: 'leader heard',
    msAgo: (ms: number) => `${ms} ms ago`,
    keepsLeader: 'ignored',
    keepsLeaderHint: 'With HashiCorp timers, a follower ignores vote requests until its own timer has given up its leader',
    handedOver: (target: NodeId) => `to ${target}`,
    handedOverHint: 'This node has handed over, and is waiting to hear who leads (dissertation §3.10)',
  },
  reads: {
    title: 'Reads that wait',
    mode: readModeWord,
    atIndex: 'at index',
    confirmed: 'confirmed',
    hint: (request: RequestId, round: number, index: LogIndex | null) =>
      `Request ${request} will be answered once heartbeat round ${round} is confirmed and index ${index ?? '?'} is applied (dissertation §6.4)`,
    roundHint: (round: number) => `The follower gets the read index once heartbeat round ${round} is confirmed (dissertation §6.4)`,
    applyHint: (request: RequestId) => `Request ${request} will be answered once its read index is applied (dissertation §6.4)`,
    forFollower: (follower: NodeId) => `for ${follower}`,
    asks: (leader: NodeId) => `asks ${leader}`,
    waitsForTerm: 'waits for own term',
    confirmations: formatHeartbeatRoundAcks,
  },
  sessions: {
    title: 'Sessions',
    last: 'last',
    returned: 'returned',
    entry: 'entry',
    hint: (client: ClientId) => `${client}’s latest applied command, and what it returned. A retry gets the same reply (dissertation §6.3)`,
    expired: 'expired',
    ok: 'ok',
    more: (count: number) => `and ${count} more`,
  },
  snapshot: {
    title: 'Snapshot',
    lastEntry: 'last entry',
    lastEntryHint: 'lastIncludedIndex and lastIncludedTerm',
    indexAndTerm: (index: LogIndex) => `${index}, term `,
    size: 'size',
    kept: 'entries kept',
    keptRange: (from: LogIndex, to: LogIndex) => (from === to ? `${to}` : `${from}–${to}`),
    characters: (count: number) => `${formatWithCommas(count)} ${count === 1 ? 'character' : 'characters'}`,
    onDisk: 'on disk',
    durable: (yes: boolean) => (yes ? 'yes' : 'not yet'),
    holds: 'holds',
    contents: (keys: number, sessions: number) => `${countWithNoun(keys, 'key')}, ${countWithNoun(sessions, 'session')}`,
    configuration: 'configuration',
    members: formatConfigMembers,
    incoming: 'Incoming snapshot',
    from: (leader: NodeId) => `from ${leader}`,
    received: 'received',
    receivedHint: 'The chunks are only in memory. After a crash the node needs them all again',
    bytes: (bytes: number, total: number | null) => `${formatWithCommas(bytes)}${total === null ? '' : ` of ${formatWithCommas(total)}`}`,
    receivedLabel: 'Received',
  },
};

/** Abbreviates a peer's replication state to fit a table column. */
function peerState(state: FollowerProgress['state'], short: boolean): string {
  if (short) return { probe: 'p', stream: 's', snapshot: 'sn' }[state];
  return state === 'snapshot' ? 'snapsh.' : state;
}

// Labels of the "What if" controls, which predict the effect of a crash, restart, timeout or message on a node.

export const whatIfWords = {
  region: (node: NodeId) => `What if something happened to ${node} now`,
  lead: 'What if it …',
  label: 'What if it',
  steps: { crash: 'crashed', restart: 'restarted', campaign: 'timed out', heartbeat: 'sent heartbeats', hear: 'heard a message' },
  coming: 'On the way to it',
  nothingComes: 'Nothing is on its way to it.',
  from: (node: NodeId) => `from ${node}`,
  more: (count: number) => `and ${count} more`,
};
