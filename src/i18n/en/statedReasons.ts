/** The words for the reasons that servers state in their own logs, for the report on a lost leader. */
import type { StatedReason } from '../../importers/why/leaderReport.ts';

interface ReasonWords {
  readonly clause: (parts: Readonly<Record<'who' | 'whom' | 'was' | 'took', string>>) => string;
  /** What to find out next. Absent if the reason is only a symptom. */
  readonly question?: string;
}

const MEMBERS_QUESTION = 'Why the nodes’ lists of members differ. Compare their configurations and host names.';
const REQUEST_QUESTION = 'Who asked for that: an operator, a script or a shutdown.';

export const statedReasonWords: Readonly<Record<StatedReason, ReasonWords>> = {
  otherCluster: {
    clause: ({ who, whom }) => `${who} had a different cluster id from ${whom}`,
    question: 'Which node’s data directory was created for another cluster. Compare the ids in them.',
  },
  otherMembers: { clause: ({ who, whom }) => `${who} disagreed with ${whom} on the cluster’s members`, question: MEMBERS_QUESTION },
  notMember: { clause: ({ who, was }) => `${who} ${was} not in the cluster’s configuration`, question: MEMBERS_QUESTION },
  noPeers: {
    clause: ({ who }) => `${who} had no list of members, and so started no election`,
    question: 'Why no leader has added this node. Check the join addresses, and that as many nodes run as the bootstrap setting expects.',
  },
  cannotStand: {
    clause: ({ who, was }) => `${who} ${was} not listed as a voter, and so started no election`,
    question: 'Whether the node was removed, hasn’t been promoted yet, or has a new id or address.',
  },
  authenticationFailed: {
    clause: ({ who, whom }) => `${who} failed to authenticate with ${whom}`,
    question: 'Which node has the wrong key, password or certificate.',
  },
  storageFailed: { clause: ({ who }) => `${who} couldn’t write to storage`, question: 'Whether the storage is full or damaged.' },
  higherPriority: {
    clause: ({ who }) => `${who} called an election, having a higher priority than the leader`,
    question: 'Whether that is intended. With equal priorities, a node that comes back doesn’t take over.',
  },
  newerLog: {
    clause: ({ who }) => `${who} called an election, having a newer log than the leader`,
    question: 'Why the leader was slow to catch up after its election.',
  },
  askedToStepDown: { clause: ({ who, was }) => `${who} ${was} asked to give up the lead`, question: REQUEST_QUESTION },
  askedToLead: { clause: ({ who, was }) => `${who} ${was} asked to take over`, question: REQUEST_QUESTION },
  lameDuck: { clause: ({ who }) => `${who} entered lame duck mode, which gives up any lead before a shutdown`, question: REQUEST_QUESTION },
  leaderStopping: { clause: ({ who }) => `${who} learned that the leader was shutting down`, question: REQUEST_QUESTION },
  peerStopping: { clause: ({ who, whom }) => `${who} learned that ${whom} was shutting down`, question: REQUEST_QUESTION },
  resigned: {
    clause: ({ who }) => `${who} resigned at the controller’s request`,
    question: 'Why it resigned. Look for an error just before.',
  },
  othersHaveLeader: {
    clause: ({ who, was }) => `${who} ${was} refused by nodes that still heard a leader`,
    question: 'Why the leader’s messages didn’t arrive. Check that it lists this node, with the right address.',
  },
  badAddress: {
    clause: ({ who, whom }) => `${who} couldn’t find ${whom} at its address`,
    question: 'Why the name didn’t resolve. On Kubernetes, a pod that isn’t running has no address.',
  },
  noMajority: { clause: ({ who, was }) => `${who} ${was} not in touch with a majority` },
  leaderDisconnected: { clause: ({ who }) => `${who} lost the connection to the leader’s node` },
  leaderSuspected: { clause: ({ who, whom }) => `${who} suspected that the leader, ${whom}, was down` },
  leaderTimedOut: { clause: ({ who }) => `${who} heard from no leader for a whole timeout` },
  sawLaterTerm: { clause: ({ who }) => `${who} stepped down on hearing of a later term, which another node had begun` },
  slowProcessing: { clause: ({ who, took }) => `${who} took ${took} to handle its messages` },
  unreachable: { clause: ({ who, whom }) => `${who} couldn’t reach ${whom}` },
  notElectable: { clause: ({ who, was }) => `${who} ${was} not eligible for election` },
  tooFewVotes: { clause: ({ who }) => `${who} got too few votes` },
  noConnections: { clause: ({ who }) => `${who} had no connection to another node yet` },
  behind: { clause: ({ who }) => `${who} had fallen behind in applying the log` },
  rolledBack: { clause: ({ who }) => `${who} began to roll back writes that the new leader didn’t have` },
  missingEntries: { clause: ({ who, whom }) => `${who} lacked entries of the leader, ${whom}, and asked for them again` },
  connectionClosed: { clause: ({ who, whom }) => `${who} lost a connection to ${whom === who ? 'a node on its own host' : whom}` },
  heardFormerLeader: { clause: ({ who, whom }) => `${whom} had led an earlier term, and its messages reached ${who} too late` },
  answeredAsFormerLeader: { clause: ({ who, whom }) => `${who} had led an earlier term, and the replies of ${whom} came too late` },
  notPublished: { clause: ({ who }) => `${who} couldn’t commit the first write after starting, which needs a leader and a majority` },
  askedAfterVoting: { clause: ({ who }) => `${who} got a request for a vote after having voted in that term, as in a split vote` },
  askedForVote: { clause: ({ who, whom }) => `${whom} asked ${who} for a vote` },
  newConsumers: { clause: ({ who }) => `${who} became the leader of consumers that had no other election, as when clients create them` },
};
