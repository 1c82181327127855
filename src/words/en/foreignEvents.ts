/** What a line of another system's log tells, as a sentence. Nodes are called as `label` has it. */
import type { Known } from '../../importers/known.ts';
import type { ForeignEvent, ForeignMessage } from '../../importers/trace.ts';
import type { Role } from '../../raft/types.ts';

/** An event with what is needed to speak of it. */
export interface SpokenEvent {
  readonly event: ForeignEvent;
  readonly message: ForeignMessage | null;
  readonly node: string;
  readonly known: Known | null;
  readonly label: (node: string) => string;
}

const becomes: Readonly<Record<Role, string>> = {
  follower: 'follows',
  preCandidate: 'asks whether it could win',
  candidate: 'becomes a candidate',
  leader: 'leads',
  learner: 'learns',
};

export function told({ event, message, node, known, label }: SpokenEvent): string {
  const { says, kind } = event;
  const inTerm = known?.term === null || known === null ? '' : ` in term ${known.term}`;
  if (says.tally !== undefined) return `${node} counts ${says.tally.granted} for it and ${says.tally.refused} against${inTerm}.`;
  switch (kind) {
    case 'start':
      return `${node} starts${inTerm}.`;
    case 'stop':
      return `${node} stops.`;
    case 'role':
      return says.role === undefined ? `${node} changes its role.` : `${node} ${becomes[says.role]}${inTerm}.`;
    case 'timeout':
      return `${node} begins an election.`;
    case 'vote':
      return typeof says.vote === 'string'
        ? `${node} votes for ${label(says.vote) === node ? 'itself' : label(says.vote)}${inTerm}.`
        : `${node} says yes${inTerm}.`;
    case 'log':
      return says.log === undefined ? `${node} mentions its log.` : `The log of ${node} ends at ${says.log.last}.`;
    case 'commit':
      return says.commit === undefined ? `${node} commits.` : `${node} has committed up to ${says.commit}.`;
    case 'snapshot':
      return `${node} mentions a snapshot.`;
    case 'members':
      return says.voters === undefined || says.voters.length === 0
        ? `${node} mentions its configuration.`
        : `In ${node}’s configuration, ${new Intl.ListFormat('en-GB').format(says.voters.map(label))} vote.`;
    case 'leader':
      return typeof says.leader === 'string'
        ? `${node} thinks ${label(says.leader) === node ? 'it' : label(says.leader)} is the leader${inTerm}.`
        : `${node} knows of no leader${inTerm}.`;
    case 'transfer':
      return message === null ? `${node} hands leadership over.` : letter(message, event.receives !== null, label);
    case 'send':
    case 'receive':
    case 'refusal':
      return message === null ? `${node} refuses something${inTerm}.` : letter(message, kind === 'receive', label);
    case 'tally':
    case 'note':
      return `${node} says something else.`;
  }
}

/** `hasCome`: the line is the receiver’s. */
function letter({ type, from, to, term, granted }: ForeignMessage, hasCome: boolean, label: (node: string) => string): string {
  const [a, b] = [label(from), label(to)];
  const inTerm = term === null ? '' : ` in term ${term}`;
  switch (type) {
    case 'RequestVote':
      return hasCome ? `${b} is asked by ${a} for its vote${inTerm}.` : `${a} asks ${b} for its vote${inTerm}.`;
    case 'PreVote':
      return hasCome ? `${b} is asked by ${a} whether it would vote for it.` : `${a} asks ${b} whether it would vote for it.`;
    case 'RequestVoteReply':
      if (granted === false) return `${a} refuses ${b} its vote${inTerm}.`;
      return hasCome ? `${b} has the vote of ${a}${inTerm}.` : `${a} gives ${b} its vote${inTerm}.`;
    case 'PreVoteReply':
      return `${a} ${granted === false ? 'wouldn’t' : 'would'} vote for ${b}.`;
    case 'TimeoutNow':
      return hasCome ? `${b} is told by ${a} to start an election now.` : `${a} tells ${b} to start an election now.`;
    case 'AppendEntries':
      return hasCome ? `${b} hears from its leader ${a}${inTerm}.` : `${a} sends ${b} entries or a heartbeat${inTerm}.`;
    case 'AppendEntriesReply':
      return `${a} ${granted === false ? 'refuses what' : 'has what'} ${b} sent${inTerm}.`;
    case 'InstallSnapshot':
      return hasCome ? `${b} gets a snapshot from ${a}.` : `${a} sends ${b} a snapshot.`;
    case 'InstallSnapshotReply':
      return `${a} answers the snapshot of ${b}.`;
    case 'other':
      return hasCome ? `${b} gets a message from ${a}.` : `${a} sends ${b} a message.`;
  }
}
