/** Defines the messages for comparing two clusters side by side: the setup dialog, the panel, and the table of metrics. */
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { AppliedValue, ClusterVerdict } from '../../session/facts/clusterOutcome.ts';
import type { ComparedMetric, SetupDifferences, ComparisonMetricId, ComparisonMetricValue } from '../../session/facts/comparedMetrics.ts';
import type { EngineRefusalReason } from '../../session/contract/refusalReason.ts';
import type { RunCommand } from '../../trace/command.ts';
import { frameWords } from './sidePanelWords.ts';
import { describeRunCommand } from './commandWords.ts';
import type { RunSetup } from '../../trace/run.ts';
import { plainText } from '../text.ts';
import { raftOptionWords } from './runWords.ts';
import { describeCommandRefusal } from './refusals.ts';
import { bugsOfNodes } from '../../trace/nodeOverrides.ts';
import { formatAtTime } from './nouns.ts';

export const clusterComparisonWords = {
  dialog: {
    title: 'Compare with a second cluster',
    detail: 'It runs beside this one, with the same seed and the same commands. Which option should differ?',
    cancel: 'Cancel',
    start: 'Compare',
    notValid: 'A field isn’t valid yet.',
    nothingDiffers: 'Switch an option first.',
    differs,
    bug: (name: string) => `Bug: ${name}`,
    bugDetail: 'When it’s off, the second cluster follows the correct rule instead.',
    here: (value: string) => `This cluster: ${value}.`,
    leave: 'Leave it as it is',
    ready: 'Or open a built-in comparison',
  },
  panel: {
    heading: (subject: string) => `What differs: ${subject}`,
    bug: (letter: string, name: string, does: string) => `Only ${letter} starts with the bug ${name}: a node ${does}.`,
    note: 'Both clusters have the same seed and the same nodes. Whatever you do happens in both.',
    change: 'Change the comparison…',
    atLeaders: (write: string, leaders: readonly string[]) => `${write} at ${leaders.join(', ')}`,
    downloadB: 'Download B',
    onlyInA: 'Only in A',
    command: (command: RunCommand) => describeRunCommand(command),
    refused: (time: number | null, reason: EngineRefusalReason) =>
      `${formatAtTime(time)}. In B: ${plainText(describeCommandRefusal(reason))}`,
    before: (count: number) => `and ${count} before.`,
  },
  /** For clusters that differ in their steps. */
  steps: {
    labels: { subject: 'Steps', a: 'The wrong way', b: 'The right way' },
    verdictOf: (letter: string) => `Verdict for ${letter}`,
    verdict: describeVerdict,
    values: (values: readonly AppliedValue[]) =>
      values
        .map(({ key, value, nodes }, i) => `${i === 0 ? 'Applied: ' : ''}${key}\u00a0=\u00a0${String(value)} on ${nodes.join(', ')}`)
        .join('; '),
    openAlone: (letter: string) => `Open ${letter} alone`,
    descriptionAlone: 'One cluster of the comparison, on its own. To see or edit its steps, choose Record in the ⋯ menu.',
    nameAlone: (comparison: string, side: string) => `${comparison}: ${side.toLowerCase()}`,
  },
  subject: listDifferences,
  side: clusterLabel,
  metrics: {
    caption: 'Metrics of both clusters',
    all: 'All metrics',
    allWithTimeline: 'All metrics and the timeline',
    backToClusters: 'Back to the clusters',
    noneDiffers: 'No metric differs so far.',
    /** The label of each metric, and a tooltip with its exact definition. */
    rows: {
      term: { label: 'Highest term', title: 'The highest term that any node has seen' },
      leader: { label: 'Leader', title: 'Who leads now, and whether it can commit' },
      elections: { label: 'Elections held', title: 'How often a node raised its term and asked for votes' },
      leaders: { label: 'Leaders elected', title: 'How often a candidate won' },
      leaderless: { label: 'Time without a working leader', title: 'Virtual time in which no leader was followed by a majority' },
      messages: { label: 'Messages sent', title: 'All messages, the lost ones included' },
      refusals: { label: 'Appends refused', title: 'AppendEntries that a follower refused' },
      rollbacks: { label: 'nextIndex backoffs', title: 'How often a leader moved a nextIndex back' },
      refusedWrites: { label: 'Writes refused', title: 'Attempts to write that were refused, for example at a node that didn’t lead' },
      committed: { label: 'Entries committed', title: 'The highest index that was ever committed' },
    } satisfies Record<ComparisonMetricId, { label: string; title: string }>,
    value: formatMetric,
    spoken: announceMetrics,
  },
  key: {
    label: 'Key of the timeline',
    leader: 'a leader',
    nobody: 'no leader',
    election: 'election',
    commit: 'commit',
    crash: 'crash',
    diverges: 'steps diverge',
  },
  playhead: 'Playhead of both clusters',
};

function describeVerdict({ state, first, brokeAssumption }: ClusterVerdict): string {
  const result = {
    checking: '',
    holds: 'No property is violated so far.',
    undecided: 'No violation was found, but one check gave up.',
    stuck: 'No leader, although a majority could elect one. No safety violation was found.',
    violated: `${brokeAssumption ? 'After that, ' : ''}${first} was violated.`,
  }[state];
  return brokeAssumption ? `The operator broke an assumption of Raft. ${result}` : result;
}

/** Lists what differs between the two clusters, such as `PreVote` or `PreVote, Bugs`. */
function listDifferences({ options, bugs, code }: SetupDifferences): string {
  const all = [...options.map(({ key }) => raftOptionWords.table[key].label), ...(bugs ? ['Bugs'] : []), ...(code ? ['Code'] : [])];
  return all.length === 0 ? 'nothing' : all.join(', ');
}

/** Names one cluster by its values of the settings that differ. `which` is 0 for the first cluster and 1 for the second. */
function clusterLabel({ options, bugs, code }: SetupDifferences, { cluster }: RunSetup, which: 0 | 1): string {
  const values = options.map((entry) => {
    const separator = typeof cluster.options[entry.key] === 'boolean' ? ' ' : ': ';
    return raftOptionWords.table[entry.key].label + separator + raftOptionWords.value(entry, cluster.options);
  });
  if (bugs) values.push(bugsOfNodes(cluster, cluster.nodes).join(', ') || 'no bug');
  if (code) values.push(cluster.code?.nodes?.length === 0 ? 'built-in Raft' : 'your code');
  return values.length === 0 ? (which === 0 ? 'first cluster' : 'second cluster') : values.join(', ');
}

function differs(names: readonly string[]): string {
  const [first, ...more] = names;
  if (first === undefined) return 'The same so far.';
  return more.length === 0 ? `Differs in ${first}.` : `Differs in ${names.length} options. With only one, it’s easier to see what it does.`;
}

function formatMetric(value: ComparisonMetricValue): string {
  switch (value.kind) {
    case 'count':
      return formatWithCommas(value.count);
    case 'ms':
      return `${formatWithCommas(value.ms)} ms`;
    case 'term':
      return String(value.term);
    case 'leader':
      return `${value.leaders.join(', ')}${value.hindered ? `, ${frameWords.facts.hindered}` : ''}`;
    case 'nobody':
      return 'none';
  }
}

/** Lists the metrics that differ in one sentence, for screen readers. */
function announceMetrics(metrics: readonly ComparedMetric[]): string {
  const differing = metrics
    .filter((metric) => metric.differs)
    .map(({ id, a, b }) => `${clusterComparisonWords.metrics.rows[id].label}: ${formatMetric(a)} and ${formatMetric(b)}`);
  return differing.length === 0 ? clusterComparisonWords.metrics.noneDiffers : `${differing.join('; ')}.`;
}
