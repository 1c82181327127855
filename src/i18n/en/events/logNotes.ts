// Describes a node's decisions about log replication, snapshots and client requests.

import { truncateText } from '../../../base/truncateText.ts';
import type { NoteValuesByKind } from '../../../raft/notes.ts';
import { say } from '../../text.ts';
import { formatLogEntryCommand } from '../entryCommandWords.ts';
import {
  pluralize,
  formatCharRange,
  countWithNoun,
  entries,
  entry,
  index,
  formatIndexRange,
  formatMs,
  node,
  nodes,
  readModeWord,
  requestNouns,
  roleWord,
  term,
} from '../nouns.ts';
import { describeRequestFailure } from '../refusals.ts';
import {
  BOTH_MAJORITIES,
  sentenceWithReason,
  formatNumberComparison,
  type EventSentence,
  describeTimerFiring,
  type NoteSentenceContext,
  formatQuorumCheck,
  describeMessageFromPeer,
  eventSentence,
  type NoteSentenceTable,
} from './eventSentences.ts';

// The sentences that describe a node's recorded decisions about heartbeats and about appending, committing and applying entries
// (paper §5.3 and §5.4.2).

export const replicationSentences = {
  heartbeatSent: ({ peers }, context) => {
    const { event, who } = context;
    const fired = event.kind === 'timer' || event.command?.type === 'heartbeat';
    if (peers === 0) return sentenceWithReason(describeTimerFiring(context, 'heartbeat'), 'there is no other member to send to');
    // List each receiver once, because the network may duplicate a message as it is sent.
    const to = new Set(event.sent.flatMap(({ message }) => (message.type === 'AppendEntries' ? [message.to] : [])));
    const sends = say`sends AppendEntries to ${to.size > 0 ? nodes([...to]) : countWithNoun(peers, 'other node')}`;
    return fired ? sentenceWithReason(describeTimerFiring(context, 'heartbeat'), say`it ${sends}`) : eventSentence(say`${who} ${sends}`);
  },
  heartbeatAccepted: ({ leader, term: of }, context) =>
    eventSentence(say`${context.who} accepts ${describeMessageFromPeer(leader, 'heartbeat', context)} from ${term(of)}`),
  appendRefused,
  truncated: ({ from, to, haveTerm, newTerm }, { who }) =>
    haveTerm === newTerm
      ? eventSentence(say`${who} deletes ${entries(from, to)}`, ', although it has found no entry that differs from the leader’s')
      : sentenceWithReason(
          say`${who} deletes ${entries(from, to)}`,
          say`its ${entry(from)} is from ${term(haveTerm)}, and the leader’s is from ${term(newTerm)}`,
          `t${haveTerm} ≠ t${newTerm}`,
        ),
  appended: ({ from, to, already }, { who }) => {
    if (to < from)
      return sentenceWithReason(say`${who} already has ${already === 1 ? 'that entry' : `all ${already} entries`}`, 'nothing to append');
    return eventSentence(
      say`${who} appends ${entries(from, to)}`,
      already > 0 ? `: it already had the ${already === 1 ? 'one' : already} before` : '',
      formatIndexRange(from, to),
    );
  },
  ackedLess: ({ leader, acked, lastLogIndex }, context) =>
    sentenceWithReason(
      say`${context.who} acknowledges ${acked === 0 ? 'nothing' : say`only up to ${entry(acked)}`}`,
      say`its log ends at ${entry(lastLogIndex)}, but ${describeMessageFromPeer(leader, 'AppendEntries', context)} doesn’t cover the rest`,
      formatNumberComparison(acked, lastLogIndex),
    ),
  durable: ({ lastIndex }, { who }) =>
    eventSentence(lastIndex === 0 ? say`${who}’s write is on disk` : say`${who}’s disk has its log up to ${entry(lastIndex)}`),
  proposed: (values, context) =>
    eventSentence(say`${context.who} appends ${whatIsAppended(values, context)} at index ${index(values.index)} in ${term(values.term)}`),
  proposalRefused: ({ leader, role }, { who }) =>
    sentenceWithReason(
      say`${who} refuses the client`,
      say`it is ${role === 'leader' ? 'no longer able to lead' : `a ${roleWord(role)}`} and ${leader === null ? 'knows no leader' : say`names ${node(leader)}`}`,
    ),
  proposalLost: ({ index: at }, { who }) =>
    sentenceWithReason(say`${who} can’t tell its client what will happen to ${entry(at)}`, 'it no longer leads'),
  matchAdvanced: ({ peer, from, to }, { who }) =>
    sentenceWithReason(say`${who} learns that ${node(peer)} has its log up to ${entry(to)}`, `matchIndex was ${from}`, `${from} → ${to}`),
  ackStale: ({ peer, acked, matchIndex }, context) => {
    const numbers = `${acked} ≤ ${matchIndex}`;
    if (context.rule !== 'backtrack') {
      return sentenceWithReason(
        say`${context.who} learns nothing new`,
        say`${node(peer)} acknowledges ${entry(acked)}, and matchIndex is already ${matchIndex}`,
        numbers,
      );
    }
    const done = say`${context.who} ignores ${describeMessageFromPeer(peer, 'refusal', context)}`;
    return matchIndex === 0 || acked > matchIndex
      ? sentenceWithReason(done, say`it’s no longer waiting for a reply about ${entry(acked)}`)
      : sentenceWithReason(
          done,
          say`${node(peer)} has acknowledged its log up to ${index(matchIndex)}, and ${context.who} relies on that`,
          numbers,
        );
  },
  rolledBack: ({ peer, from, to, conflictTerm, conflictIndex }, { who }) => {
    const theirs =
      conflictIndex === 0
        ? say`${node(peer)} refused`
        : conflictTerm === null
          ? say`${node(peer)} replied that its log ${conflictIndex === 1 ? 'is empty' : say`ends at ${entry(conflictIndex - 1)}`}`
          : say`${node(peer)} replied that it has entries from ${term(conflictTerm)} there, starting at ${index(conflictIndex)}`;
    return sentenceWithReason(say`${who} goes back to ${entry(to)} for ${node(peer)}`, theirs, `${from} → ${to}`);
  },
  sentAgain: ({ peer, to, silentMs, timeoutMs }, { who }) => ({
    brief: say`${who} sends ${node(peer)} the unacknowledged entries again`,
    full: say`${who} hasn’t heard from ${node(peer)} for ${formatMs(silentMs)}, so it sends its log again, starting with ${entry(to)}.`,
    numbers: `${formatMs(silentMs)} ≥ ${formatMs(timeoutMs)}`,
  }),
  commitAdvanced: ({ from, to, copies, needed, leaderCommit, proven }, { event, who }) => {
    const which = entries(from + 1, to);
    if (copies !== null && event.isJoint)
      return sentenceWithReason(say`${who} commits ${which}`, `${BOTH_MAJORITIES} has ${to === from + 1 ? 'it' : 'them'}`);
    if (copies !== null && needed !== null) {
      const held = say`${countWithNoun(copies, 'node has', 'nodes have')} ${to === from + 1 ? 'it' : 'them'}, and ${needed} ${needed === 1 ? 'is' : 'are'} needed`;
      return sentenceWithReason(say`${who} commits ${which}`, held, `${copies} ≥ ${needed}`);
    }
    const [leaderIndex, agreed] = [leaderCommit ?? to, proven ?? to];
    const allowed = Math.min(leaderIndex, agreed);
    return sentenceWithReason(
      to > allowed
        ? say`${who} treats ${which} as committed`
        : say`${who} learns that ${which} ${to === from + 1 ? 'is' : 'are'} committed`,
      say`the leader has committed up to ${index(leaderIndex)}, and the logs agree up to ${index(agreed)}`,
      `min(${leaderIndex}, ${agreed}) ${to === allowed ? '=' : '≠'} ${to}`,
    );
  },
  commitHeld: ({ index: at, entryTerm, currentTerm }, { who }) =>
    sentenceWithReason(
      say`${who} may not commit ${entry(at)} by counting copies`,
      say`the entry is from ${term(entryTerm)}, and ${who} leads ${term(currentTerm)}`,
      `t${entryTerm} ≠ t${currentTerm}`,
    ),
  applied: ({ from, to }, { who }) => eventSentence(say`${who} applies ${entries(from, to)} to its data`, '', formatIndexRange(from, to)),
} satisfies Partial<NoteSentenceTable<keyof NoteValuesByKind>>;

function appendRefused(values: NoteValuesByKind['appendRefused'], context: NoteSentenceContext): EventSentence {
  const { leader, messageTerm, currentTerm, prevLogIndex, prevLogTerm, haveTerm, lastLogIndex } = values;
  const { rule, who } = context;
  const done = say`${who} refuses ${describeMessageFromPeer(leader, 'AppendEntries', context)}`;
  if (rule === 'isStale' || messageTerm < currentTerm) {
    return sentenceWithReason(
      done,
      say`the message is from ${term(messageTerm)}, and ${who} is already in ${term(currentTerm)}`,
      formatNumberComparison(messageTerm, currentTerm),
    );
  }
  const builds = say`it builds on ${entry(prevLogIndex)}`;
  if (haveTerm !== null) {
    return sentenceWithReason(
      done,
      say`${builds} from ${term(prevLogTerm)}, and ${who} has ${term(haveTerm)} there`,
      `t${prevLogTerm} ≠ t${haveTerm}`,
    );
  }
  const ends = lastLogIndex === 0 ? 'is empty' : say`ends at ${index(lastLogIndex)}`;
  return sentenceWithReason(done, say`${builds}, and ${who}’s log ${ends}`, formatNumberComparison(prevLogIndex, lastLogIndex));
}

/** Names the appended entry. Its command is taken from the disk write in the same event, if there is one. */
function whatIsAppended(values: NoteValuesByKind['proposed'], { event, rule }: NoteSentenceContext): string {
  const written = event.persist.flatMap(({ append }) => append).find((each) => each.index === values.index);
  if (written !== undefined && written.command !== null) return truncateText(formatLogEntryCommand(written.command));
  if (rule === 'configTakesEffect') return 'a configuration';
  if (values.request === null) return 'a no-op';
  if (event.command?.type === 'propose') return truncateText(formatLogEntryCommand(event.command.command));
  return event.command?.type === 'read' ? 'the read' : 'the client’s command';
}

// The sentences that describe a node's recorded decisions about taking, sending and installing snapshots (paper §7, dissertation
// chapter 5).

export const snapshotSentences = {
  snapshotTaken: ({ from, to, bytes, kept }, { who }) =>
    sentenceWithReason(
      say`${who} takes a snapshot up to ${index(to)}`,
      kept !== undefined
        ? say`the snapshot has ${countWithNoun(bytes, 'character')}, and it keeps ${entries(to - kept + 1, to)} for followers that are behind`
        : say`the snapshot has ${countWithNoun(bytes, 'character')}, and ${entries(from + 1, to)} ${pluralize(to - from, 'is', 'are')} discarded`,
      `${from} → ${to}`,
    ),
  compactRefused: ({ upTo, lastApplied, snapshotIndex, noConfig }, { who }) => {
    if (upTo === 0) return sentenceWithReason(say`${who} takes no snapshot`, 'nothing is applied yet', `${upTo} ≤ ${snapshotIndex}`);
    const done = say`${who} takes no snapshot up to ${index(upTo)}`;
    if (noConfig) return sentenceWithReason(done, 'a snapshot has to include the configuration, and its log has none up to there');
    return upTo > lastApplied
      ? sentenceWithReason(
          done,
          say`it has applied ${lastApplied === 0 ? 'nothing yet' : say`entries up to ${index(lastApplied)} only`}`,
          formatNumberComparison(upTo, lastApplied),
        )
      : sentenceWithReason(done, say`its last one already goes up to ${index(snapshotIndex)}`, `${upTo} ≤ ${snapshotIndex}`);
  },
  logKept: ({ peer, from, lastApplied }, { who }) =>
    sentenceWithReason(
      say`${who} keeps ${entries(from, lastApplied)} in its log`,
      say`a snapshot is due, but ${node(peer)} is catching up and hasn’t confirmed ${pluralize(lastApplied - from + 1, 'it', 'them')}`,
      `${from} ≤ ${lastApplied}`,
    ),
  logReleased: ({ peer, silentMs, timeoutMs, backlog, backlogLimit }, { who }) => {
    const done = say`${who} stops keeping its log for ${node(peer)}`;
    return backlogLimit !== null && backlog > backlogLimit
      ? sentenceWithReason(
          done,
          say`as far as ${who} knows, ${node(peer)} has fallen ${countWithNoun(backlog, 'entry', 'entries')} behind`,
          `${backlog} > ${backlogLimit}`,
        )
      : sentenceWithReason(
          done,
          say`${node(peer)} hasn’t replied for ${formatMs(silentMs)}`,
          `${formatMs(silentMs)} ≥ ${formatMs(timeoutMs)}`,
        );
  },
  snapshotSent: ({ peer, lastIncludedIndex, nextIndex, offset, bytes, total }, { who }) => {
    const compacted = nextIndex <= lastIncludedIndex;
    const numbers = compacted ? `${nextIndex} ≤ ${lastIncludedIndex}` : null;
    const chunk = `${formatCharRange(offset, bytes)} of ${total}`;
    if (offset > 0)
      return sentenceWithReason(
        say`${who} sends ${node(peer)} the next chunk of its snapshot up to ${index(lastIncludedIndex)}`,
        chunk,
        numbers,
      );
    // The follower may well have the entry at nextIndex, if its replies were lost or are still on their way.
    const why = compacted
      ? say`as far as ${who} knows, ${node(peer)} needs ${entry(nextIndex)}, which ${who} has discarded`
      : say`${who} has no reply to it yet`;
    return sentenceWithReason(
      say`${who} sends ${node(peer)} its snapshot up to ${index(lastIncludedIndex)}`,
      say`${why}${bytes < total ? `; this is ${chunk}` : ''}`,
      numbers,
    );
  },
  chunkTaken: ({ leader, lastIncludedIndex, offset, bytes, done }, context) => {
    const snapshot = say`${describeMessageFromPeer(leader, 'snapshot', context)} up to ${index(lastIncludedIndex)}`;
    return done
      ? sentenceWithReason(say`${context.who} has all of ${snapshot}`, countWithNoun(offset + bytes, 'character'))
      : eventSentence(say`${context.who} keeps ${formatCharRange(offset, bytes)} of ${snapshot}`, ', and asks for the next');
  },
  chunkRefused: ({ leader, messageTerm, currentTerm, lastIncludedIndex, offset, expected }, context) => {
    const { rule, who } = context;
    const snapshot = describeMessageFromPeer(leader, 'snapshot', context);
    return rule === 'isStale'
      ? sentenceWithReason(
          say`${who} refuses ${snapshot}`,
          say`the message is from ${term(messageTerm)}, and ${who} is already in ${term(currentTerm)}`,
          formatNumberComparison(messageTerm, currentTerm),
        )
      : sentenceWithReason(
          say`${who} can’t use this chunk of ${snapshot} up to ${index(lastIncludedIndex)}`,
          say`it begins with character ${offset + 1}, and ${who} waits for character ${expected + 1}`,
          `${offset} ≠ ${expected}`,
        );
  },
  snapshotInstalled,
  snapshotStale: ({ lastIncludedIndex, commitIndex }, { who }) =>
    sentenceWithReason(
      say`${who} doesn’t need the snapshot up to ${index(lastIncludedIndex)}`,
      say`it has committed up to ${index(commitIndex)} already`,
      `${lastIncludedIndex} ≤ ${commitIndex}`,
    ),
} satisfies Partial<NoteSentenceTable<keyof NoteValuesByKind>>;

function snapshotInstalled(values: NoteValuesByKind['snapshotInstalled'], { who }: NoteSentenceContext): EventSentence {
  const { lastIncludedIndex, lastIncludedTerm, haveTerm, kept, dropped } = values;
  const done = say`${who} installs the snapshot up to ${index(lastIncludedIndex)}`;
  const after = (count: number, one: string, many: string) =>
    `the ${count === 1 ? 'entry' : `${count} entries`} after it ${pluralize(count, one, many)}`;
  if (haveTerm === null) {
    if (dropped === 0) return sentenceWithReason(done, 'its log ended before that, and its data now comes from the snapshot');
    return sentenceWithReason(done, `its log has nothing there, and ${after(dropped, 'is deleted', 'are deleted')} as well`);
  }
  const has = say`its log has ${term(haveTerm)} there`;
  if (haveTerm === lastIncludedTerm) {
    const numbers = `t${haveTerm} = t${lastIncludedTerm}`;
    if (dropped > 0) return sentenceWithReason(done, say`though ${has} as well, ${after(dropped, 'is deleted', 'are deleted')}`, numbers);
    return sentenceWithReason(
      done,
      say`${has} as well, and ${kept === 0 ? 'nothing comes after it' : after(kept, 'stays', 'stay')}`,
      numbers,
    );
  }
  const rest =
    kept > 0
      ? `yet ${after(kept, 'stays', 'stay')}`
      : dropped === 0
        ? 'so the whole log is deleted'
        : `and ${after(dropped, 'is deleted', 'are deleted')} as well`;
  return sentenceWithReason(done, say`${has}, not ${lastIncludedTerm}, ${rest}`, `t${haveTerm} ≠ t${lastIncludedTerm}`);
}

// Sentences for the notes about reads, sessions, and refused or lost requests (paper §8, dissertation §6.3 and §6.4).

/** Keys and client names are truncated to this many characters inside a sentence. */
const MAX_NAME_LENGTH = 24;

/** A note without `sinceMs` doesn't record which of these conditions failed. */
const LEASE_CONDITIONS = 'there is none after it has told a successor to take over, or until a majority confirms a recent round';

export const requestSentences = {
  requestRefused: ({ op, reason }, { who }) =>
    sentenceWithReason(say`${who} refuses the ${requestNouns[op]}`, describeRequestFailure(reason)),
  requestLost: ({ op }, { who }) =>
    op === 'read'
      ? sentenceWithReason(say`${who} drops its client’s read`, 'it no longer leads, so it can’t confirm the value')
      : sentenceWithReason(say`${who} can’t tell what will happen to the ${requestNouns[op]}`, 'it no longer leads'),
  readStarted: ({ key, mode, readIndex, round }, { who }) => {
    const done = say`${who} takes a ${readModeWord(mode)} read of ${truncateText(key, MAX_NAME_LENGTH)}`;
    if (readIndex === null) return sentenceWithReason(done, 'it waits until an entry from its own term is committed');
    const applied = readIndex === 0 ? '' : say`${entry(readIndex)} is applied and `;
    return sentenceWithReason(done, say`it replies when ${applied}a majority has confirmed in round ${round} that it still leads`);
  },
  readWaits: ({ commitTerm, currentTerm }, { who }) => {
    const last = commitTerm === 0 ? 'it has committed nothing yet' : say`its last committed entry is from ${term(commitTerm)}`;
    return sentenceWithReason(
      say`${who} may not answer reads yet`,
      say`${last}, and it leads ${term(currentTerm)}`,
      `t${commitTerm} ≠ t${currentTerm}`,
    );
  },
  leaseMissing: ({ leaseMs, sinceMs }, { event, who }) => {
    const asks = '. It asks a majority instead';
    const done = say`${who} holds no lease`;
    if (event.lacksCheckQuorum) return sentenceWithReason(done, `a lease needs CheckQuorum, which is off${asks}`);
    if (sinceMs === null) return sentenceWithReason(done, `${LEASE_CONDITIONS}${asks}`);
    const [since, lasts] = [formatMs(sinceMs), formatMs(leaseMs)];
    return sentenceWithReason(
      done,
      `the last round that a majority confirmed began ${since} ago by its own clock, and a lease lasts ${lasts}${asks}`,
      `${since} ≥ ${lasts}`,
    );
  },
  readServed,
  leaseUnsafe: ({ peer }, { who }) =>
    sentenceWithReason(
      say`${who} doesn’t use a lease`,
      say`the options of ${node(peer)} may let it vote before the lease ends. ${who} asks a majority instead`,
    ),
  readAwaitsApply: ({ readIndex, lastApplied }, { who }) =>
    sentenceWithReason(
      say`${who} can’t answer the read yet`,
      say`it must first apply ${entries(lastApplied + 1, readIndex)}`,
      `${lastApplied} < ${readIndex}`,
    ),
  readIndexAsked: ({ key, leader }, { who }) =>
    sentenceWithReason(
      say`${who} asks ${node(leader)} for the read index`,
      `its own value of ${truncateText(key, MAX_NAME_LENGTH)} may be stale`,
    ),
  readIndexStarted: ({ follower, readIndex }, { who }) =>
    sentenceWithReason(
      say`${who} takes ${node(follower)}’s request for the read index`,
      readIndex === null
        ? 'it waits until an entry from its own term is committed'
        : 'it replies when a majority has confirmed that it still leads',
    ),
  readIndexAnswered: ({ follower, readIndex }, { who }) =>
    readIndex === null
      ? sentenceWithReason(say`${who} gives ${node(follower)} no read index`, 'it doesn’t lead')
      : sentenceWithReason(
          say`${who} gives ${node(follower)} the read index ${readIndex}`,
          say`${node(follower)} may answer once it has applied that far`,
        ),
  readIndexIgnored: ({ leader }, { who }) =>
    sentenceWithReason(say`${who} ignores ${node(leader)}’s ReadIndex reply`, 'no read is waiting for it'),
  applyStarted: ({ index: at, forMs }, { who }) =>
    sentenceWithReason(say`${who} starts to apply ${entry(at)}`, `its state machine is slow, and needs ${formatMs(forMs)}`),
  sessionOpened: ({ client, index: at }, { who }) =>
    sentenceWithReason(say`${who} opens a session for ${truncateText(client, MAX_NAME_LENGTH)}`, say`${entry(at)} is its first command`),
  sessionExpired: ({ client, usedAt }, { who }) =>
    sentenceWithReason(
      say`${who} lets the session of ${truncateText(client, MAX_NAME_LENGTH)} expire`,
      say`it was used last at ${entry(usedAt)}, longer ago than any other`,
    ),
  commandRepeated: ({ client, seq, lastSeq, index: at }, { who }) =>
    sentenceWithReason(
      say`${who} doesn’t apply ${entry(at)} again`,
      `it is command ${seq} of ${truncateText(client, MAX_NAME_LENGTH)}, whose session has had command ${lastSeq}. The client gets the same reply again`,
      `${seq} ≤ ${lastSeq}`,
    ),
  sessionRefused: ({ index: at, reason }, { who }) =>
    sentenceWithReason(say`${who} doesn’t apply ${entry(at)}`, describeRequestFailure(reason)),
} satisfies Partial<NoteSentenceTable<keyof NoteValuesByKind>>;

function readServed(
  { key, mode, lastApplied, confirmed, needed, sinceMs, leaseMs }: NoteValuesByKind['readServed'],
  { event, who }: NoteSentenceContext,
): EventSentence {
  const done = say`${who} reads ${truncateText(key, MAX_NAME_LENGTH)} from its data`;
  const state = lastApplied === 0 ? 'nothing is applied yet' : say`it has applied up to ${index(lastApplied)}`;
  if (confirmed !== null && needed !== null) {
    if (event.isJoint) return sentenceWithReason(done, say`${BOTH_MAJORITIES} says that it still leads, and ${state}`);
    const still = `${countWithNoun(confirmed, 'voter says', 'voters say')} that it still leads, ${needed} ${needed === 1 ? 'is' : 'are'} needed`;
    return sentenceWithReason(done, say`${still}, and ${state}`, formatQuorumCheck(confirmed, needed));
  }
  if (sinceMs !== null && leaseMs !== null) {
    const [since, lasts] = [formatMs(sinceMs), formatMs(leaseMs)];
    return sentenceWithReason(
      say`${done} by its lease`,
      `the last round that a majority confirmed began ${since} ago by its own clock, and the lease lasts ${lasts}`,
      `${since} < ${lasts}`,
    );
  }
  if (mode === 'follower') return sentenceWithReason(done, say`${state}, which covers the leader’s read index`);
  return mode === 'local'
    ? sentenceWithReason(say`${done} without asking another node`, say`${state}, and the value may be stale`)
    : sentenceWithReason(done, state);
}
