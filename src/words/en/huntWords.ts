/** What a hunt says: on the page and on the command line. */
import type { ClusterLag, Harm, NodePart } from '../../hunt/huntFind.ts';
import { say, type Sentences, type Text, told } from '../text.ts';
import { agree, counted, node, nodes } from './nouns.ts';
import { violation } from './violations.ts';

const parts: Readonly<Record<NodePart, string>> = { log: 'log', members: 'list of members', sessions: 'table of sessions', data: 'data' };

function lagText(lag: ClusterLag): Text {
  switch (lag.kind) {
    case 'leaderless':
      return say`the latest term still has no leader`;
    case 'joint':
      return say`${node(lag.node)} still has two lists of voters`;
    case 'down':
      return say`${node(lag.node)} is still down`;
    case 'unsaved':
      return say`${node(lag.node)}’s disk still differs from its memory`;
    case 'uncommitted':
      return say`${node(lag.node)} has committed only ${lag.index} of its ${counted(lag.last, 'entry', 'entries')}`;
    case 'unapplied':
      return say`${node(lag.node)} has applied only ${lag.index} of its ${counted(lag.last, 'entry', 'entries')}`;
    case 'astray':
      return say`${node(lag.node)} still doesn’t follow ${node(lag.leader)}`;
    case 'differs':
      return say`${node(lag.node)}’s ${parts[lag.part]} still differs from ${node(lag.leader)}’s`;
  }
}

const harms: Sentences<Harm> = {
  violated: (of) => violation(of.violation.detail),
  stopped: (of) => say`${node(of.node)} stopped: ${of.error}`,
  overlong: (of) => say`After ${of.events.toLocaleString('en-GB')} events the run still goes on.`,
  storm: () => say`Everything works again, but the nodes keep answering each other, faster and faster.`,
  restless: (of) => say`No node is down and every message arrives, but there were ${of.elections} new elections in a row.`,
  noLeader: ({ core, timeouts }) =>
    core === null
      ? say`Everything works again, but after ${timeouts} election timeouts there’s still no leader.`
      : say`${nodes(core)} ${agree(core.length, 'is', 'can reach each other and are')} a majority, but after ${timeouts} election timeouts there’s still no leader.`,
  unequal: (of) => say`Everything has worked again for a long time, but ${lagText(of.lag)}.`,
  unanswered: (of) => say`Everything works again and all logs are equal, but request ${of.request} still has no answer.`,
  misled: (of) =>
    of.told === 'ok'
      ? say`The client of request ${of.request} heard OK, but its command is in the log ${counted(of.times, 'time')}.`
      : say`The client of request ${of.request} was refused, but its command is in the log.`,
  wrongResult: (of) => say`The client of request ${of.request} was told ${of.told}, but the log gives ${of.right}.`,
};

/** What went wrong, in one sentence. */
export function harmText(harm: Harm): Text {
  return told(harms, harm);
}
