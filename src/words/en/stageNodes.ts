/** What the stage says of a node. */
import type { NodeId } from '../../raft/types.ts';
import type { NodeDoing, NodeForm, NodeView } from '../../session/facts/stageNode.ts';
import type { VoteCount } from '../../session/facts/voteCount.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { agree, inTime, timeLeft } from './nouns.ts';

export const stageNodes = {
  role,
  doing,
  /** For a screen reader. */
  spoken: (view: NodeView) => `${view.id}, ${role(view)}, term ${view.term}, log up to ${view.lastIndex}`,
  /** Where there is room for no more than a name. */
  title: (view: NodeView) => `${view.id}, ${role(view)}`,
  answer,
  half: { joining: 'votes in the new half only', leaving: 'votes in the old half only' },
  restart: 'Restart',
  emptyLog: 'log empty',
  starts: 'starting up',
  startsLabel: (id: NodeId) => `${id}: starting up`,
};

const forms: Record<Exclude<NodeForm, 'crashed'>, string> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
  oldLeader: 'old leader',
  learner: 'learner',
};

/** A voter is the usual case; what isn't one is told, in place of the follower's word where that says nothing more. */
function role({ form, membership, paused, stopped, clockRate, slow }: NodeView): string {
  if (form === 'crashed') return stopped ? 'stopped' : 'crashed';
  const told = form === 'follower' || form === 'learner';
  const plain = membership === 'voter' || membership === form;
  const is = plain ? forms[form] : told ? membership : `${forms[form]}, ${membership}`;
  const rate = clockRate === 1 ? '' : `, clock ${rateText(clockRate)}`;
  return `${paused ? 'paused ' : slow ? 'slow ' : ''}${is}${rate}`;
}

/** `½×`, `2×`. */
export function rateText(rate: number): string {
  return `${rate === 0.5 ? '½' : rate}×`;
}

/** The line below the name, at virtual time `now`. `plain`: for a beginner. */
function doing(what: NodeDoing, now: VirtualMs, plain = false): string {
  switch (what.kind) {
    case 'crashed':
      return 'disk intact';
    case 'stopped':
      return 'it stopped on its own';
    case 'paused':
      return 'frozen until resumed';
    case 'stalled':
      if (what.by === 'pause' && what.until !== null) return countdown('resumes', what.until - now);
      return what.by === 'disk' ? 'waits for its disk' : 'machine is busy';
    case 'snapshot':
      return what.share === null ? `gets snapshot ≤${what.through}` : `gets snapshot, ${Math.floor(100 * what.share)} %`;
    case 'transfer':
      return `hands over to ${what.target}`;
    case 'catchUp':
      return `catch-up, round ${what.round}`;
    case 'heartbeat':
      return what.at === null ? 'no heartbeat due' : countdown('heartbeat', what.at - now);
    case 'replaced':
      return what.by === null ? 'was replaced' : `${what.by} leads now`;
    case 'powerless':
      return 'can’t commit';
    case 'votes':
      return votes(what);
    case 'preVotes':
      return preVotes(what);
    case 'listens':
      return 'listens, has no vote';
    case 'votesUntold':
      return 'a voter, not told yet';
    case 'outside':
      return 'not a member';
    case 'untold':
      return 'not told yet';
    case 'timeout':
      if (plain && what.at !== null) return `waits ${timeLeft(what.at - now)}`;
      return what.at === null ? 'no timer running' : countdown('timeout', what.at - now);
  }
}

/** `timeout in 131 ms`, `timeout now`. */
function countdown(what: string, left: VirtualMs): string {
  if (left <= 0) return `${what} now`;
  return `${what} ${inTime(left)}`;
}

type VotesDoing = Extract<NodeDoing, { kind: 'votes' | 'preVotes' }>;

/** `1 vote, needs 3`; in a joint configuration, how many of each list of members: `still needs 1 old, 2 new`. P6 */
function votes({ given, tally }: VotesDoing): string {
  if (tally === null) return `${given} ${agree(given, 'vote', 'votes')}`;
  const { halves } = tally;
  const [only] = halves;
  if (only === undefined || halves.length > 1) return shares(halves);
  return `${only.have} ${agree(only.have, 'vote', 'votes')}, needs ${only.majority}`;
}

function preVotes({ given, tally }: VotesDoing): string {
  if (tally === null) return `${given} would vote`;
  const { halves } = tally;
  const [only] = halves;
  if (only === undefined || halves.length > 1) return shares(halves);
  return `${only.have} would vote, needs ${only.majority}`;
}

function shares(halves: VoteCount['halves']): string {
  const missing = halves.flatMap(({ have, majority }, i) => (have < majority ? [`${majority - have} ${i === 0 ? 'old' : 'new'}`] : []));
  return missing.length === 0 ? 'has both majorities' : `still needs ${missing.join(', ')}`;
}

/** What a voter has answered a candidate, or one that asks first (`ahead`). */
function answer(voter: NodeId, granted: boolean | null, ahead: boolean): string {
  if (granted === null) return `${voter}: no answer yet`;
  const yes = ahead ? 'would vote for it' : 'granted';
  const no = ahead ? 'wouldn’t vote for it' : 'refused';
  return `${voter}: ${granted ? yes : no}`;
}
