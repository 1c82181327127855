/** The line between stage and time: what has just happened; at the beginning, three ways in. */
export const statusLine = {
  label: 'What just happened',
  /** A lesson asks what comes next. */
  asked: 'Paused for your answer. Or press play and just watch.',
  nothingYet: 'Nothing has happened yet.',
  causedBy: 'caused by:',
  whyTitle: 'Why? (W)',
  invitation: {
    label: 'Three ways in',
    or: 'or just press play',
    putAway: 'Hide these suggestions',
    ways: {
      election: { name: 'First election', sentence: 'See who asks first, and who votes.', length: '10 seconds' },
      oldLeader: { name: 'The old leader returns', sentence: 'Two nodes lead, and an entry is lost.', length: 'a story' },
      breakIt: { name: 'Break it yourself', sentence: 'Crash the leader, cut links, write.', length: 'free play' },
    },
  },
  skip: { label: 'Skip to the next event', title: 'Nothing happens for a while. Skip to the next event (J)' },
};
