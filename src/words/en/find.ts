/** Finding anything: the palette, and the words that it and the library's search know. */
import type { SearchVocabulary } from '../../base/search.ts';
import type { NodeId } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import { describeRunCommand } from './commands.ts';
import { capital } from './nouns.ts';

/** What students type, and the runs and lessons that they're looking for, mostly by the names of their files. */
const vocabulary: SearchVocabulary = {
  fillers: ['a', 'an', 'the', 'what', 'how', 'is', 'are', 'does', 'do', 'i', 'my', 'to', 'of', 'if', 'when', 'happens', 'mean'],
  synonyms: [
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

export const find = {
  vocabulary,
  title: 'Find anything',
  hint: 'crash, split brain, 12.4 s, set x=1 …',
  list: 'Results',
  looking: 'Looking through lessons and stories…',
  nearest: 'Nothing matches. These come closest',
  groups: { show: 'Show', do: 'Do', open: 'Open', page: 'Page', more: 'Everything else' },
  /** An action's name as its label, and what follows in grey. */
  split: (name: string) => {
    const [label = '', ...rest] = name.split(': ');
    return { label, detail: rest.join(': ') };
  },
  parts: {
    logs: { label: 'Logs', detail: 'what each node has on disk' },
    timeline: { label: 'Timeline', detail: 'who led when, and every message' },
    events: { label: 'Events', detail: 'one line each' },
    console: { label: 'Consoles', detail: 'as in a terminal' },
    clients: { label: 'Clients', detail: 'every request and its answer' },
    figure2: { label: 'Figure 2', detail: 'the paper’s rules as they fire' },
  },
  knows: { label: 'What the leader knows', detail: 'matchIndex, nextIndex' },
  properties: { label: 'Properties', detail: 'Raft’s invariants, and whether they hold' },
  network: { label: 'Network and disks', detail: 'latency, loss, delays' },
  ownLogs: { label: 'Logs of your own cluster', detail: 'etcd, hashicorp/raft, Jepsen' },
  file: { label: 'A saved run', detail: 'from a file' },
  meaning: (word: string) => `What “${word}” means`,
  select: (node: NodeId) => `Select ${node}`,
  command: (command: RunCommand) => capital(describeRunCommand(command)),
  partition: (shape: string, sides: readonly number[]) => `Partition: ${shape}${sides.length === 0 ? '' : `, ${sides.join(' | ')}`}`,
  open: (name: string) => `Open “${name}”`,
  lesson: (name: string) => `Lesson “${name}”`,
  toTime: (time: VirtualMs) => `Go to ${time / 1000} s`,
  toEvent: (event: EventId) => `Go to event ${event}`,
};
