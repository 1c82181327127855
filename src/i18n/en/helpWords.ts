// Defines the text of the help dialog and of the command palette, and the synonyms that search understands.

import type { StopWordsAndSynonyms } from '../../base/search.ts';
import type { NodeId } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { describeRunCommand } from './commandWords.ts';
import { capitalize } from './nouns.ts';

/** The text of the help dialog: how to use the page and read its pictures. The names of keyboard actions are in `actionWords.ts`. */
export const helpWords = {
  title: 'How this page works',
  detail: 'Every node runs all of Raft in its own worker. The same seed, cluster and actions always give the same run.',
  marksTitle: 'What the marks mean',
  more: 'More help',
  close: 'Close',
  /** A title and an explanation for each kind of mark in the picture. */
  marks: {
    computer: ['Each disc is a node.', 'It runs its own copy of Raft. Click one to ask what it’s doing.'],
    term: ['The number is the term.', 'It goes up with every election.'],
    leader: ['A filled disc is the leader.', 'It takes your writes and copies them to the others.'],
    oldLeader: ['Stripes mark an old leader.', 'It thinks it leads, but it can’t commit anything new.'],
    candidate: ['Dashes mark a candidate.', 'It asks for votes. Each tick beside it is a yes.'],
    crashed: ['This node is down.', 'Its disk is still there, and you can restart it.'],
    timer: ['The ring is a timer.', 'If it runs out before the next heartbeat, the node asks for votes.'],
    squares: ['The squares are a node’s log.', 'Each is one entry. The filled ones are committed.'],
    entries: ['This message carries entries.', 'The leader is copying its log to another node.'],
    request: ['A diamond asks for a vote.', 'The reply comes back with a tick or a cross.'],
    vote: ['A diamond with a tick is a vote.', 'A candidate needs votes from a majority.'],
    heartbeat: ['A dot is a heartbeat.', 'It says that the leader is still there. A hollow dot is the reply.'],
    reply: ['A hollow dot is a reply.', 'It says yes to a heartbeat, to entries or to another request.'],
    cut: ['This line is a cut.', 'Messages can’t cross it. Drag its end to move it.'],
    lost: ['A red cross is a lost message.', 'Its sender isn’t told.'],
    snapshot: ['This message sends a snapshot.', 'It stands in for entries that the leader has discarded.'],
    client: ['This is a client.', 'It sends a request to a node and waits for the reply.'],
    lanes: ['Each row is one node over time.', 'It’s thick while the node leads. Slanted lines are messages.'],
    link: ['A line is a network link.', 'Click it for the option to cut it.'],
    cell: ['A box is an entry in a log.', 'It has the colour of the term in which it was written.'],
    time: ['This is the run so far.', 'Drag it to go back in time.'],
  } satisfies Record<string, [title: string, detail: string]>,
  pointer: 'Pointer',
  /** Each pointer gesture and its effect. */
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
    'A leader’s disc is filled, a candidate’s is dashed, and a follower’s is hollow. A node’s number and its colour show its term.',
    'A filled entry is committed. An outlined one is on disk, and a dashed one is only in memory. Stripes mark an entry or a leader that will be replaced. Red marks a lost message, a crash or a broken property.',
    'In the timeline, a node’s row is thick while it leads, and dashed while it is a candidate. A triangle marks an election timeout, and a slanted line is a message.',
  ],
};

// The command palette, and the vocabulary that it shares with the library's search.

const machineFailures = ['machine', 'server', 'node', 'member', 'host', 'hardware', 'disk'].flatMap((what) =>
  ['die', 'dead', 'failed', 'failure', 'broke', 'replac', 'swap'].map((how) => `${what} ${how}`),
);

/** Maps the terms that students type to the runs and lessons that they are looking for, mostly by file name. */
const vocabulary: StopWordsAndSynonyms = {
  fillers: ['a', 'an', 'the', 'what', 'how', 'is', 'are', 'does', 'do', 'i', 'my', 'to', 'of', 'if', 'when', 'happens', 'mean'],
  synonyms: [
    // An operator's problem leads to the comparison first, because a story may show only the wrong way.
    {
      typed: [
        'lost quorum',
        'lose quorum',
        'quorum loss',

        'quorum recover',
        'lost majority',
        'majority dead',
        'majority die',
        'disaster',
        'force new cluster',
        'peers.json',
      ],
      means: ['comparison/quorum-recovery', 'lost-quorum'],
      ranksFirst: true,
    },
    { typed: ['backup', 'restor'], means: ['comparison/old-backup', 'restore the backup', 'make a backup'], ranksFirst: true },
    {
      typed: ['disk full', 'disk space', 'no space', 'out of space', 'enospc'],
      means: ['comparison/disk-space', 'free up space', 'fill the disk'],
      ranksFirst: true,
    },
    { typed: machineFailures, means: ['comparison/failed-node', 'replacing a failed node safely', 'replace-node-wiped'], ranksFirst: true },
    {
      typed: ['upgrad', 'rolling restart', 'rolling update', 'new version', 'mixed version'],
      means: ['comparison/rolling-upgrade'],
      ranksFirst: true,
    },
    { typed: ['back up'], means: ['make a backup', 'comparison/old-backup'] },
    { typed: ['erase', 'format disk', 'empty disk'], means: ['wipe the disk', 'comparison/failed-node'] },
    {
      typed: [
        'tune',
        'tuning',
        'benchmark',
        'statistic',
        'measure',
        'experiment',
        'plot',
        'chart',
        'graph',
        'throughput',
        'calculat',
        'figure 16',
      ],
      means: ['experiments'],
    },
    {
      typed: [
        'universit',
        'college',
        'school',
        'class',
        'seminar',
        'semester',
        'syllabus',
        'curricul',
        'instructor',
        'professor',
        'student',
      ],
      means: ['teach', 'present to a room', 'homework', 'learn lessons'],
    },
    { typed: ['teach', 'lectur', 'slide', 'projector', 'beamer', 'poll'], means: ['teach', 'present to a room'] },
    { typed: ['assignment', 'coursework', 'grade', 'grading', 'exams', 'submission'], means: ['homework', 'teach'] },
    { typed: ['movie', 'animat', 'mp4', 'webm', 'powerpoint', 'keynote'], means: ['clip for slides'] },
    // The earlier names of places.
    { typed: ['ask with numbers'], means: ['experiments'] },
    { typed: ['course'], means: ['learn lessons', 'teach'] },
    { typed: ['pause'], means: ['freeze or resume', 'paused-leader'] },
    { typed: ['send'], means: ['write or read'] },
    { typed: ['invariant'], means: ['properties'] },
    { typed: ['dictionary'], means: ['data'] },
    { typed: ['slice'], means: ['cut links'] },
    { typed: ['newest'], means: ['back to now'] },
    { typed: ['heal all', 'heal every', 'heal the cut'], means: ['heal the network'] },
    { typed: ['cut the network'], means: ['partition the network'] },
    { typed: ['acknowledgement', 'answer'], means: ['reply'] },
    { typed: ['hunt'], means: ['fuzz test'] },
    { typed: ['bug zoo'], means: ['known bugs'] },
    { typed: ['side by side'], means: ['comparisons', 'second cluster'] },
    {
      typed: ['split brain', 'two leaders', 'multiple leaders', 'zombie', 'stale leader'],
      means: ['partition-minority', 'old-leader-returns', 'cut-in-two', 'half-is-enough', 'three-leaders', 'paused-leader'],
    },
    {
      typed: ['partition', 'netsplit', 'network split', 'network fail', 'isolat', 'disconnect', 'unreachable', 'cut off'],
      means: ['partition-minority', 'cut-in-two', 'one-way-cut', 'old-leader-returns', 'check-quorum'],
    },
    {
      typed: [
        'failover',
        'fail over',
        'leader die',
        'leader dead',
        'leader fail',
        'leader crash',
        'leader down',
        'kill',
        'outage',
        'reelect',
      ],
      means: ['raftos-lab', 'the-lab', 'crash the leader', 'old-leader-returns', 'paused-leader', 'who-may-win'],
    },
    {
      typed: ['lost data', 'lose data', 'losing data', 'data loss', 'lost write', 'lose write', 'vanish', 'disappear', 'entry gone'],
      means: [
        'old-leader-returns',
        'figure-8-overwritten',
        'lose-a-write',
        'commits-old-term',
        'crash-before-fsync',
        'returns-with-empty-disk',
      ],
    },
    {
      typed: ['rollback', 'roll back', 'truncat', 'diverg', 'inconsistent', 'log repair'],
      means: ['append-replaces', 'figure-7', 'rebuild-slow', 'rebuild-fast', 'backtracking', 'old-leader-returns'],
    },
    { typed: ['quorum', 'fault toleran', 'how many nodes'], means: ['majority', 'why-agree-at-all', 'half-is-enough'] },
    { typed: ['tie', 'deadlock', 'livelock', 'stalemate'], means: ['split-vote', 'random-timeouts'] },
    {
      typed: ['flapping', 'election storm', 'disrupt', 'unstable'],
      means: ['rejoin-without-prevote', 'keeping-a-leader', 'removed-node-disturbs', 'stickiness'],
    },
    { typed: ['replicat'], means: ['a-write', 'append-extends', 'sent-again', 'flow-control'] },
    { typed: ['compaction', 'log grow', 'checkpoint'], means: ['snapshots', 'snapshot'] },
    {
      typed: ['reconfig', 'membership', 'scale', 'add server', 'remove server'],
      means: ['new-members', 'add-node', 'joint-consensus', 'single-server-change', 'removed-leader'],
    },
    { typed: ['idempoten', 'dedup', 'duplicate'], means: ['exactly-once', 'clients-retry', 'no-deduplication'] },
    { typed: ['lineariz', 'linearis', 'dirty read', 'old value', 'consistency'], means: ['local-read', 'read-index', 'lease-broken'] },
    { typed: ['persist', 'durab', 'power', 'reboot'], means: ['the-disk', 'crash-before-fsync', 'vote-once', 'forgets-its-vote'] },
    { typed: ['freeze', 'frozen', 'hang', 'garbage collect', 'gc'], means: ['paused-leader'] },
    { typed: ['skew', 'ntp'], means: ['lease-drift', 'lease-broken'] },
    { typed: ['packet', 'flaky'], means: ['sent-again', 'lost-vote', 'duplicate-and-reordered'] },
  ],
};

export const commandPaletteWords = {
  vocabulary,
  title: 'Find anything',
  hint: 'crash, split brain, 12.4 s, x = 1 …',
  list: 'Results',
  looking: 'Looking through lessons and stories…',
  nearest: 'Nothing matches. These come closest',
  groups: { show: 'Show', do: 'Do', open: 'Open', page: 'Page', more: 'Everything else' },
  /** Splits an action's name at its first colon into a label and a detail, which is shown in grey. */
  split: (name: string) => {
    const [label = '', ...rest] = name.split(': ');
    return { label, detail: rest.join(': ') };
  },
  parts: {
    logs: { label: 'Logs', detail: 'what each node has on disk' },
    timeline: { label: 'Timeline', detail: 'who led when, and every message' },
    events: { label: 'Events', detail: 'one line each' },
    console: { label: 'Terminals and files', detail: 'each node’s console, .log and .state_machine' },
    clients: { label: 'Clients', detail: 'every request and its reply' },
    figure2: { label: 'Figure 2', detail: 'the paper’s rules as they fire' },
    hunt: { label: 'Fuzz test', detail: 'fuzzing: thousands of random runs' },
  },
  knows: { label: 'What the leader knows', detail: 'matchIndex, nextIndex' },
  properties: { label: 'Properties', detail: 'what Raft guarantees, and whether it holds' },
  themeOverridden: (theme: string) => `${theme}: no effect while high-contrast mode is on`,
  notImportedLogs: 'of the simulated run, not of the imported logs',
  network: { label: 'Network and disks', detail: 'latency, loss, delays' },
  lab: { label: 'The raftos lab, by hand', detail: 'three terminals: crash the leader yourself' },
  ownLogs: { label: 'Logs of your own cluster', detail: 'etcd, hashicorp/raft, Jepsen' },
  teach: { label: 'Teach', detail: 'lectures, homework, a quiz and teaching notes' },
  file: { label: 'A saved run', detail: 'from a file' },
  exploreKeywords: {
    mitLab: '6.5840 6.824 golang',
    logFiles: 'Consul Vault Nomad Kafka RabbitMQ NATS MongoDB ClickHouse Keeper',
    followLogs: 'tail -f',
    exampleLogs: 'etcd sample example logs',
  },
  textSize: (percent: number) => `Text size: ${percent} %`,
  meaning: (word: string) => `What “${word}” means`,
  select: (node: NodeId) => `Select ${node}`,
  onNode: (node: NodeId, detail?: string) => (detail === undefined ? node : `${node}, ${detail}`),
  command: (command: RunCommand) => capitalize(describeRunCommand(command)),
  partition: (shape: string, sides: readonly number[]) => `Partition: ${shape}${sides.length === 0 ? '' : `, ${sides.join(' | ')}`}`,
  open: (name: string) => `Open “${name}”`,
  lesson: (name: string) => `Lesson “${name}”`,
  toTime: (time: VirtualMs) => `Go to ${time / 1000} s`,
  toEvent: (event: EventId) => `Go to event ${event}`,
};
