/** How the page is worked, and how its pictures are read; the keys are in `actions.ts`. */
export const help = {
  title: 'How this page works',
  detail: 'Every node runs all of Raft in its own worker. The same seed, cluster and actions always give the same run.',
  marksTitle: 'What the marks mean',
  allKeys: 'All keys',
  close: 'Close',
  /** What a mark is, and what to know about it. */
  marks: {
    computer: ['Each disc is a computer.', 'Raft calls it a node. Click one to ask what it’s doing.'],
    term: ['The number is the term.', 'It goes up with every election.'],
    leader: ['A filled disc is the leader.', 'It takes your writes and copies them to the others.'],
    oldLeader: ['Stripes mark an old leader.', 'It thinks it leads, but it can’t commit anything new.'],
    candidate: ['Dashes mark a candidate.', 'It asks for votes. Each tick beside it is a yes.'],
    crashed: ['This node has crashed.', 'Its disk is still there, and you can restart it.'],
    timer: ['The ring is a timer.', 'If it runs out before the next heartbeat, the node asks for votes.'],
    squares: ['The squares are a node’s log.', 'Each is one entry. The filled ones are committed.'],
    entries: ['This message carries entries.', 'The leader is copying its log to another node.'],
    request: ['A diamond asks for a vote.', 'The answer comes back with a tick or a cross.'],
    heartbeat: ['A dot is a heartbeat.', 'It says that the leader is still there. A hollow dot is the answer.'],
    cut: ['This line is a cut.', 'Messages can’t cross it. Drag its end to move it.'],
    link: ['A line is a network link.', 'Click it to cut it.'],
    cell: ['A box is an entry in a log.', 'It has the colour of the term in which it was written.'],
    time: ['This is the run so far.', 'Drag it to go back in time.'],
  },
  pointer: 'Pointer',
  /** What the pointer does, and what comes of it. */
  gestures: [
    { what: 'Click', sentence: 'Select a node, message, link, entry or event to have it explained.' },
    { what: 'Right-click', sentence: 'See what you can do with a node, a message or a link. A long press works too.' },
    { what: 'Drag a message', sentence: 'Move it back along its link to delay it, or off the link to drop it. Alt-click duplicates it.' },
    { what: 'Alt-drag', sentence: 'Draw a line across the stage to cut the links that it crosses.' },
    {
      what: 'Drag the time axis',
      sentence: 'Go to any moment. The wheel zooms. If you act in the past, a branch starts and the old future is kept.',
    },
  ],
  version: (version: string) => `This is version ${version}.`,
  offline: 'Using it offline',
  kept: 'This browser has the whole page, so it also works offline.',
  reading: 'Reading the picture',
  readings: [
    'A node’s shape shows its role. Its number and its colour show its term.',
    'A filled entry is committed. An outlined one is on disk, and a dashed one is only in memory. Stripes mark an entry or a leader that will be replaced. Red marks a lost message, a crash or a broken property.',
  ],
};
