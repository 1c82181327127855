// Defines the labels of the timeline's legend and message filter.

export const timelineLegendWords = {
  messages: {
    label: 'Messages on the timeline',
    filters: {
      causes: { label: 'Causes', title: 'Highlight the messages that led to what you selected' },
      all: { label: 'All messages', title: 'Every message' },
      noHeartbeats: { label: 'No heartbeats', title: 'Without heartbeats and their replies' },
    },
  },
  markKey: 'Key of the timeline',
  /** Legend labels for the timeline's marks. */
  marks: {
    follower: 'follower',
    learner: 'learner',
    preCandidate: 'pre-candidate',
    candidate: 'candidate',
    leader: 'leader',
    oldLeader: 'old leader',
    paused: 'frozen',
    election: 'election timeout',
    commit: 'entry committed',
    preVote: 'pre-vote',
    snapshot: 'snapshot',
    members: 'members',
    handover: 'TimeoutNow',
    restart: 'restart',
    crash: 'crash',
    lost: 'lost',
    violation: 'violation',
  },
};
