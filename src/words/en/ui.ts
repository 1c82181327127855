/** Words that many places of the page share. */
import { placeText } from './places.ts';

export const ui = {
  copy: 'Copy',
  download: 'Download',
  /** A place on the axis of time: `12.480 s`, `event 12`. */
  place: placeText,
  cancel: 'Cancel',
  close: 'Close',
  /** Of a choice in a menu. */
  inForce: 'in force',
  messages: {
    label: 'Messages on the timeline',
    filters: {
      causes: { label: 'Causes', title: 'Highlight the messages that led to what you selected' },
      all: { label: 'All messages', title: 'Every message' },
      noHeartbeats: { label: 'No heartbeats', title: 'Without heartbeats and their answers' },
    },
  },
  markKey: 'Key of the timeline',
  /** By the timeline's marks. */
  marks: {
    follower: 'follower',
    learner: 'learner',
    preCandidate: 'pre-candidate',
    candidate: 'candidate',
    leader: 'leader',
    oldLeader: 'old leader',
    paused: 'paused',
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
