/** "Write Raft": the editor and what stands around it. */

export const editor = {
  title: 'My Raft',
  file: 'my-raft.js',
  panel: { label: 'Code', part: 'The editor' },
  /** What stands beside the stage, and has a tab on a phone. */
  rails: {
    task: { label: 'Task', part: 'The task' },
    tests: { label: 'Tests', part: 'The tests' },
    found: { label: 'Found', part: 'What was found' },
  },
  label: (file: string) => `Code of ${file}`,
  keys: 'Press Esc to leave the editor. F8 goes to the next problem.',
  /** What completion offers after `node.` */
  nodeHas: {
    id: 'this node’s name',
    peers: 'the names of all the others',
    'send(to, message)': 'leaves once the state is on disk',
    'resetElectionTimer()': 'starts a new, random timeout',
    'apply(command)': 'does what a client asked for',
    'save()': 'writes the state to disk, with savesByHand',
    'restore(snapshot)': 'replaces the data with a snapshot’s',
    'random()': '0 to 1, the same in each replay',
    currentTerm: 'the latest term it has seen',
    votedFor: 'who has its vote in this term',
    log: 'log[1] is the first entry',
    role: 'follower, candidate or leader',
    leaderId: 'where clients are sent',
    commitIndex: 'the highest committed entry',
  },
  /** CodeMirror's own texts, by their English. */
  phrases: {
    Find: 'Find',
    Replace: 'Replace with',
    next: 'Next',
    previous: 'Previous',
    all: 'Select all',
    'match case': 'Match case',
    regexp: 'Pattern',
    'by word': 'Whole words',
    replace: 'Replace',
    'replace all': 'Replace all',
    close: 'Close',
    'Go to line': 'Go to line',
    go: 'Go',
    'Fold line': 'Fold',
    'Unfold line': 'Unfold',
    unfold: 'Unfold',
    Completions: 'Suggestions',
  },
};
