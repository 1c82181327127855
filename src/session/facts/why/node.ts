/** The questions that a reader may have about one node now. */
import type { Note, NoteKind } from '../../../raft/notes.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { doomedFrom, isOldLeader, newestLeader } from '../clusterFacts.ts';
import { type Events, findBack, lastNote, noteOf } from '../events.ts';
import { clusterConfig, membershipIn } from '../members/membership.ts';
import { answer } from './answer.ts';
import { whyAsking, whyNotElected } from './candidate.ts';
import { chainOf } from './chain.ts';
import { fact, order, rule } from './check.ts';
import { copiesOf } from './copies.ts';
import { entryToAsk, whyEntry } from './entry.ts';
import { whyEvent } from './event.ts';
import { whyListening, whySnapshot } from './follower.ts';
import { whyHandingOver, whyLeading, whyOldLeader } from './leader.ts';
import { whyNotUp } from './leaderless.ts';
import type { CauseLink, Why } from './why.ts';

/** How long a refusal or a lost leadership stays the first thing to ask about, in virtual ms. */
const FRESH_MS = 250;

/** Tells one question from the others about a node, whatever its answer. */
export function questionOf({ about }: Why): string {
  return about.kind === 'event' ? about.asks : about.kind;
}

/** With their answers, the likeliest first; there is always one. */
export function whysOf(frame: Frame, events: Events, node: NodeFrame): readonly [Why, ...Why[]] {
  if (node.status !== 'up') return [whyNotUp(frame, events, node)];
  const [first, ...rest] = [...ofRole(frame, events, node)].filter((why) => why !== null);
  return [first ?? whyListening(frame, events, node), ...rest];
}

function ofRole(frame: Frame, events: Events, node: NodeFrame): readonly (Why | null)[] {
  const index = entryToAsk(frame, node);
  const entry = index === null ? null : whyEntry(frame, events, node, index);
  switch (node.role) {
    case 'leader': {
      if (isOldLeader(node, frame)) return [whyOldLeader(frame, events, node), entry];
      const { transfer, config } = node;
      return [
        transfer === null ? null : whyHandingOver(frame, events, node, transfer),
        whyCatchingUp(frame, events, node),
        config.votersOutgoing.length === 0 ? null : whyJoint(frame, events, node),
        entry,
        whyLeading(frame, events, node),
      ];
    }
    case 'candidate':
      return [whyNotElected(frame, events, node), entry];
    case 'preCandidate':
      return [whyAsking(frame, events, node), entry];
    case 'follower':
    case 'learner': {
      const doomed = doomedFrom(frame, node) !== Infinity;
      const voteless = whyNoVoter(frame, events, node);
      // Who is in no configuration is sent nothing, so it has nobody to follow.
      const listening = voteless === null || voteless.about.kind === 'catchesUp' ? whyListening(frame, events, node) : null;
      const decided = [whySnapshot(frame, events, node), freshDecision(frame, events, node), doomed ? entry : null, voteless];
      return [...decided, listening, doomed ? null : entry, whyVoted(frame, events, node)];
    }
  }
}

/** Why it gave its vote of this term to another node; null: it hasn't, or that isn't at hand. */
function whyVoted(frame: Frame, events: Events, { id, votedFor, currentTerm }: NodeFrame): Why | null {
  if (votedFor === null || votedFor === id) return null;
  const event = lastNote(
    events,
    frame.eventCount,
    id,
    'voteGranted',
    ({ candidate, messageTerm }) => candidate === votedFor && messageTerm === currentTerm,
  );
  return event === null
    ? null
    : whyEvent(
        events,
        event,
        'vote',
        event.notes.find(({ what }) => what === 'voteGranted'),
      );
}

const refusals: ReadonlySet<NoteKind> = new Set(['voteRefused', 'appendRefused', 'preVoteRefused', 'voteIgnored', 'chunkRefused']);
const acceptances: ReadonlySet<NoteKind> = new Set(['appended', 'heartbeatAccepted', 'voteGranted', 'chunkTaken']);

/** A follower that has just stepped down or refused: that is what one wants to know. */
function freshDecision(frame: Frame, events: Events, node: NodeFrame): Why | null {
  const latest = (fits: (event: TraceEvent) => boolean) =>
    findBack(events, frame.eventCount, (event) => event.node === node.id && fits(event), frame.time - FRESH_MS);
  const down = latest(({ notes }) => notes.some(isStepDown));
  if (down !== null) return whyEvent(events, down, 'stepDown', down.notes.find(isStepDown));
  const isRefusal = ({ what }: Note) => refusals.has(what);
  const refused = latest(({ notes }) => notes.some(isRefusal));
  if (refused === null) return null;
  // Once it has accepted something of the same node, the refusal is no longer the point.
  const from = refused.message?.message.from;
  const since = latest(
    ({ id, message, notes }) => id > refused.id && message?.message.from === from && notes.some(({ what }) => acceptances.has(what)),
  );
  if (since !== null) return null;
  const note = refused.notes.find(isRefusal);
  return whyEvent(events, refused, note?.what === 'voteIgnored' ? 'ignore' : 'refuse', note);
}

function isStepDown({ what, values }: Note): boolean {
  return what === 'quorumLost' || (what === 'steppedDown' && (values.from === 'leader' || values.from === 'candidate'));
}

// Why a node has no vote, or votes twice over: learners, newcomers, the removed, and joint configurations. P6, T4

/** A leader in the middle of a change: two majorities. P6 */
function whyJoint(frame: Frame, events: Events, leader: NodeFrame): Why {
  const { id, config, configIndex: index, commitIndex } = leader;
  const { tally } = copiesOf(frame, events, leader, index);
  const committed = index <= commitIndex;
  return answer(
    frame,
    { kind: 'joint', node: id, index, config, tally: committed ? null : tally },
    [rule('configTakesEffect', 'decides', { config }), rule('leavesJoint', committed ? 'passes' : 'moot'), fact('copies', tally, index)],
    inForceSince(frame, events, id, index),
  );
}

/** New voters that don't vote yet; null when the leader waits for none. T4.2.1 */
function whyCatchingUp(frame: Frame, events: Events, leader: NodeFrame): Why | null {
  const { change, config } = leader;
  if (change === null || change.catchUp === null) return null;
  const {
    voters,
    learners,
    catchUp: { round, target },
  } = change;
  const joining = voters
    .filter((peer) => peer !== leader.id && !config.voters.includes(peer))
    .map((peer) => ({ node: peer, match: leader.progress[peer]?.matchIndex ?? 0 }));
  return answer(
    frame,
    { kind: 'catchesUp', joining, round, target },
    [
      ...joining.map(({ match }) => rule('isCaughtUp', 'decides', order(match, target))),
      fact('members', { config: { voters, votersOutgoing: [], learners } }),
    ],
    chainOf(events, lastNote(events, frame.eventCount, leader.id, 'catchUpStarted'), 3),
  );
}

/** A node without a vote, or with one that it has lost; null when it votes or learns. */
function whyNoVoter(frame: Frame, events: Events, node: NodeFrame): Why | null {
  const { id } = node;
  const leader = newestLeader(frame);
  const joins = leader !== null && leader.change?.voters.includes(id) === true && !leader.config.voters.includes(id);
  const catchingUp = joins ? whyCatchingUp(frame, events, leader) : null;
  if (catchingUp !== null) return catchingUp;
  const { config } = clusterConfig(frame);
  if (membershipIn(config, id) !== 'outside') return null;
  const members = fact('members', { config });
  const index = removedWith(frame, events, leader ?? node, id);
  const campaigns = node.electionAt !== null;
  if (membershipIn(node.config, id) !== 'outside') {
    if (index === 'never')
      return answer(frame, { kind: 'mistaken', node: id, index: node.configIndex, leader: leader?.id ?? null }, [
        rule('configTakesEffect', 'decides'),
        members,
        fact('goesBy', { config: node.config }),
      ]);
    const checks = [rule('configTakesEffect', 'decides'), members, fact('goesBy', { config: node.config })];
    return answer(
      frame,
      { kind: 'notTold', node: id, index, sends: leader?.progress[id] === undefined ? null : leader.id, campaigns },
      checks,
    );
  }
  const checks = [rule('mayCampaign', 'decides'), members];
  const isNew = node.configIndex === 0 && node.entries.length === 0 && node.snapshotIndex === 0;
  if (isNew || index === 'never') return answer(frame, { kind: 'new', node: id }, checks);
  return answer(frame, { kind: 'removed', node: id, index, campaigns }, checks, inForceSince(frame, events, id, node.configIndex));
}

/** The entry of `holder` that took `id` out of the configuration; null: it lies in the snapshot; `never`: `id` was in none. */
function removedWith(frame: Frame, events: Events, holder: NodeFrame, id: NodeId): LogIndex | null | 'never' {
  const changes = holder.entries.flatMap(({ index, command }) =>
    command !== null && 'config' in command ? [{ index, config: command.config }] : [],
  );
  const [first] = changes;
  const before =
    first === undefined ? null : lastNote(events, frame.eventCount, holder.id, 'configInForce', ({ index }) => index === first.index);
  if (holder.configIndex === 0) return 'never';
  const start = holder.snapshot?.config ?? (before === null ? undefined : noteOf(before, 'configInForce')?.values.before);
  let isMember = start === undefined || membershipIn(start, id) !== 'outside';
  let removed: LogIndex | null | 'never' = isMember || holder.snapshot !== null ? null : 'never';
  for (const { index, config } of changes) {
    const stays = membershipIn(config, id) !== 'outside';
    if (isMember && !stays) removed = index;
    isMember = stays;
  }
  return removed;
}

function inForceSince(frame: Frame, events: Events, node: NodeId, index: LogIndex): CauseLink[] {
  return chainOf(
    events,
    lastNote(events, frame.eventCount, node, 'configInForce', (values) => values.index === index),
    4,
  );
}
