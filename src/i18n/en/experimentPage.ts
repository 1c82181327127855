/** Defines the labels of the experiments page. The text that it shares with the command line is in experimentWords.ts. */
import type { ExperimentResult, ExperimentVariantStatistics } from '../../experiments/experimentResult.ts';
import type { ExperimentPlan, ReplayableTrial } from '../../experiments/trials.ts';
import type { ExperimentMetricName } from '../../experiments/experimentDefinition.ts';
import type { ExperimentSettingName, ExperimentSettings } from '../../experiments/experimentSettings.ts';
import type { ModelledRaftSystem } from '../../experiments/systems.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import type { LogBasedExperimentTexts } from '../../session/experiments/experimentFromLogs.ts';
import type { ExperimentValueOrigin } from '../../session/experiments/experimentInput.ts';
import type { TrialId } from '../../session/experiments/trialProtocol.ts';
import type { ExperimentAdviceText } from './experimentAdvice.ts';
import { experimentWords } from './experimentWords.ts';
import { canvasBlocked } from './exportWords.ts';
import { capitalize, countWithNoun } from './nouns.ts';

const { measures, time } = experimentWords;

const trialsNoun = ({ question }: ExperimentPlan): string => measures[question.measure].dots;

/** Hints shown while the user edits a field. */
const HINTS: Partial<Record<ExperimentSettingName, string>> = {
  roundTripMs: 'What ping shows between two nodes. One time, or a range such as 2–8.',
  writeMs: 'How long one fsync takes: quickest to slowest, such as 1–10.',
  stallMs: 'How long a disk or a process freezes. If you don’t know, take your slowest fsync.',
  timeoutMs: 'Each node waits between this time and twice as long. Or give a range.',
  failing: 'The leader is one of them.',
};

const TIMER_CAPTIONS: Record<ExperimentSettings['timers'], string> = {
  paper: 'Each node waits between this and twice as long',
  ticks: 'Each node waits between 0.9 and 1.9 times this',
  hashicorp: 'Each node checks on its leader after one to two times this',
};

/** Labels of the measured interval on the timeline, for each measure. */
const SPANS: Record<ExperimentMetricName, string> = {
  failover: 'without a leader',
  stall: 'without a working leader',
  write: 'until it’s committed',
  rollingRestart: 'without a leader',
  read: 'out of date',
};

function formatLogSpan(ms: number): string {
  const [size, unit] = ms >= 7_200_000 ? [3_600_000, 'hour'] : ms >= 120_000 ? [60_000, 'minute'] : [1000, 'second'];
  return countWithNoun(Math.ceil(ms / size), unit);
}

export const experimentPageWords = {
  ...experimentWords,
  questions: {
    choose: 'Other questions',
    label: 'Questions',
    one: 'Question',
    open: 'Open a question file…',
    openDetail: 'Or drop it on this page. To write your own, start from Save or share › This question.',
  },
  fields: {
    label: 'Your numbers',
    hints: HINTS,
    wrong: (takes: string) => `This field takes ${takes}.`,
    invalid: (label: string): ExperimentAdviceText => ({
      headline: `Correct “${label}” to get an answer.`,
      detail: 'The plot still shows the runs for its last valid value.',
    }),
    system: { label: 'system', none: 'the paper’s Raft' },
    onlyPauses: 'How long the whole process freezes. A slow disk doesn’t hold up its heartbeats.',
    origins: { logs: 'from your log files', assumed: 'assumed' } satisfies Record<ExperimentValueOrigin, string>,
    loggedRoundTrip: 'The quickest election in your log files took this long, so a round trip takes no longer.',
    choices: { disk: 'its disk', pauses: 'its process', busy: 'its machine', leader: 'the leader' } as Partial<Record<string, string>>,
  },
  count: {
    label: 'Runs made',
    soFar: (plan: ExperimentPlan, made: number) =>
      `${formatWithCommas(made)} of ${formatWithCommas(plan.question.times * plan.columns.length)} ${trialsNoun(plan)}`,
    all: (plan: ExperimentPlan, made: number, ms: number) =>
      `${formatWithCommas(made)} ${trialsNoun(plan)}, run in this page in ${time(Number(ms.toPrecision(2)))}`,
    fewer: (times: number) => `The file asks for ${formatWithCommas(times)} in each column. The command line makes them all.`,
    stop: 'Stop',
    goOn: 'Continue',
    again: 'Try again',
  },
  /** Returns the advice, or the reason why there is none. */
  status(plan: ExperimentPlan, answer: ExperimentResult, count: string | { readonly failed: string }): ExperimentAdviceText {
    if (typeof count === 'object') return { headline: 'The runs couldn’t be made.', detail: `The browser says: ${count.failed}.` };
    return count === 'stopped' && answer.advice.kind === 'counting'
      ? { headline: 'Stopped before there were enough runs for advice.', detail: 'Continue, or change a number.' }
      : experimentWords.advice(plan, answer);
  },
  ofLogs: ({ electionTimeout, from, until, isTimed }: LeaderChangeReport): LogBasedExperimentTexts => ({
    timeout: electionTimeout.isLogged ? 'your timeout' : 'the assumed timeout',
    caveat: `These logs ${isTimed && until > from ? `cover ${formatLogSpan(until - from)}` : 'may cover little time'}. Over months, a disk or a process will freeze for longer than they show. Enter the longest stall that you know of.`,
  }),
  alwaysLeftOut: 'Processors and bandwidth have no limit here, and all nodes are equally far apart.',
  neverAt: (plan: ExperimentPlan, column: number, summary: ExperimentVariantStatistics) =>
    `${capitalize(experimentWords.column(plan, column))}: ${measures[plan.question.measure].never}. ${experimentWords.whyNever(plan, column, summary)}`,
  answer: 'Answer',
  views: { label: 'Shown as', dots: 'Dots', curves: 'Curves', table: 'Table' },
  plot: {
    label: (plan: ExperimentPlan) => `${measures[plan.question.measure].axis}, one dot for each ${measures[plan.question.measure].dot}`,
    keys: 'Left and right choose a column. Up and down choose a longer or a shorter run, with Shift the very next one. Enter plays it.',
    caption(plan: ExperimentPlan): string {
      const { measure, varies } = plan.question;
      const by = varies.length === 0 ? '' : `, by ${experimentWords.varied(plan)}`;
      const { timeoutMs, timers = 'paper' } = plan.columns[0]?.settings ?? {};
      const drawn = varies.join() === 'timeoutMs' && typeof timeoutMs === 'number';
      return `${measures[measure].axis}${by}${drawn ? ` in ms. ${TIMER_CAPTIONS[timers]}` : ''}. Each dot is one ${measures[measure].dot}.`;
    },
    curvesCaption: (plan: ExperimentPlan) =>
      `${measures[plan.question.measure].axis}, and how many of the ${trialsNoun(plan)} were over by then.`,
    scrolls: (plan: ExperimentPlan) => `Scroll sideways for all ${plan.columns.length} columns.`,
    half: 'half',
    p95: '95 of 100',
    longer: (count: number) => `${formatWithCommas(count)} longer`,
    never: ({ question }: ExperimentPlan, count: number) =>
      `${formatWithCommas(count)} ${question.measure === 'read' ? 'no reply' : 'never'}`,
    percent: (share: number) => `${Math.round(100 * share)} %`,
    published: (figure: string, ms: number) => `published: ${figure} ${time(ms)}`,
    thisOne: (ms: number | null) => (ms === null ? 'This one never ended.' : `This one: ${time(ms)}.`),
    pointed: (ms: number | null, cause: string) => `${time(ms)}: ${cause}`,
  },
  run: {
    label: 'The run of one dot',
    none: (plan: ExperimentPlan) => `Click a dot to play that ${measures[plan.question.measure].dot}, and to see why it went that way.`,
    span: (plan: ExperimentPlan, { dot, spans }: ReplayableTrial) =>
      dot.ms === null
        ? measures[plan.question.measure].never
        : `${time(dot.ms)} ${SPANS[plan.question.measure]}${spans.length > 1 ? ', in all' : ''}`,
    show: 'Show this run',
    nodes: 'Nodes',
    back: 'Back',
    whole: 'Open as your own run',
  },
  runTitle: (plan: ExperimentPlan, dot: TrialId) => capitalize(experimentWords.whichDot(plan, dot)),
  flags: {
    button: (system: ModelledRaftSystem) => `For ${system}…`,
    buttonTitle: 'Settings for etcd, Consul, Vault, Nomad or TiKV',
    title: 'Settings for your system',
    system: 'System',
    text: 'Settings to copy',
    counting: (system: ModelledRaftSystem) => `Making the runs with ${system}’s timers…`,
    warning: 'Warning:',
  },
  save: {
    label: 'Save or share',
    csv: { label: 'CSV', detail: 'Every dot, for a spreadsheet' },
    svg: { label: 'SVG', detail: 'The plot, for a paper' },
    png: { label: 'PNG', detail: 'The plot, for a slide or a chat' },
    json: { label: 'This question', detail: 'A file to change, and to open here again' },
    incomplete: 'Wait for all runs',
    invalid: 'Correct the marked field first',
    canvasBlocked,
    failed: (reason: string) => `The picture couldn’t be made: ${reason.replace(/\.$/, '')}.`,
  },
  link: { button: 'Link', title: 'A link to this question', detail: 'It holds your numbers, and gives everyone the same dots.' },
  notPlayed: (reason: string) => `This dot’s run couldn’t be made: ${reason.replace(/\.$/, '')}.`,
  noSuchQuestion: 'This address names a question that the page doesn’t have. Open Experiments and choose one there.',
  noQuestion: (file: string, defect: string) => `${file} can’t be opened as a question. ${defect}.`,
};
