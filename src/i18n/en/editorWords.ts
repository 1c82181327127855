/**
 * Defines the messages of the code editor: its menus, version history and diagnostics, and the annotations on the lines that ran
 * in an event.
 */
import { formatWithCommas, formatMsAsSeconds } from '../../base/numberFormat.ts';
import { type CourseStep, positionOfStep } from '../../grader/course/courseSteps.ts';
import type { FunctionOfOtherStep } from '../../grader/course/stepFolds.ts';
import type { Message } from '../../raft/messages.ts';
import type { NodeId } from '../../raft/types.ts';
import { type MessageKind, messageKind } from '../../session/facts/messageKind.ts';
import type { ExecutedLineAction, Diagnostic, CodeTrace } from '../../trace/userCodeReport.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { plainText } from '../text.ts';
import { pluralize, capitalize, spellNumber, joinWithAnd, nodes } from './nouns.ts';
import { formatCodeDiagnostic } from './diagnostics.ts';
import { describeSandboxError } from './refusals.ts';

const HALF_A_DAY_MS = 12 * 3600_000;

const outcomes = { votes: 'votes', refuses: 'refuses', accepts: 'accepts', ignores: 'ignores it', leads: 'leads' };
const sentAs: Partial<Record<MessageKind, string>> = { granted: ', granted', denied: ', refused', ack: ', accepted', refusal: ', refused' };
const versionLabels = {
  reset: 'Before the reset',
  file: 'Before a file replaced it',
  version: 'Before you went back',
  presented: 'Typed while presenting',
  solution: 'Before you took the solution',
  link: 'Before another text replaced it',
  tab: 'From another tab',
};

const yesOrNo = (holds: boolean): string => (holds ? 'yes' : 'no');

function describeNodeCall(what: Extract<ExecutedLineAction, { kind: 'did' }>['what'], value: string | null): string {
  const verb = { resetElectionTimer: 'new timeout', apply: 'applies', save: 'saves', restore: 'restores', random: 'draws' }[what];
  return value === null ? verb : `${verb} ${value}`;
}

/** Says which node handled which input in a traced event. `short` selects the wording for phones. */
function stepTitle({ node, handlers, marks }: CodeTrace, message: Message | null, short: boolean): string {
  const handler = handlers.at(-1) ?? '';
  const sent = marks.flatMap((mark) => (mark.kind === 'sent' ? [mark.message] : []));
  if (message === null) {
    const titles: Partial<Record<string, string>> = {
      onElectionTimeout: `${node} times out`,
      onHeartbeatTimeout: sent.some(({ type }) => type === 'AppendEntries')
        ? `${node} sends heartbeats`
        : `${node}’s ${short ? '' : 'heartbeat '}timer fires`,
      onCommand: `${node} gets a command`,
      onSnapshot: `${node} takes a snapshot`,
    };
    return titles[handler] ?? `${node} runs ${handler}`;
  }
  const { from } = message;
  const replies = sent.some(({ to }) => to === from);
  if (short) return `${node} ${message.type.endsWith('Reply') ? 'gets a reply from' : replies ? 'replies to' : 'hears from'} ${from}`;
  const verb = replies ? 'replies to' : 'gets';
  const heard: Partial<Record<MessageKind, string>> = {
    request: `${verb} ${from}’s request for a vote`,
    granted: `gets ${from}’s vote`,
    denied: `gets ${from}’s refusal to vote`,
    heartbeat: `${verb} ${from}’s heartbeat`,
    entries: `gets entries from ${from}`,
    ack: `gets ${from}’s OK`,
    refusal: `gets ${from}’s refusal`,
    snapshot: `gets a snapshot from ${from}`,
  };
  return `${node} ${heard[messageKind(message)] ?? `gets ${from}’s ${message.type}`}`;
}

function describeTracePoint(mark: ExecutedLineAction): string {
  switch (mark.kind) {
    case 'called':
      return [mark.name, ...mark.values.map(({ name, text }) => `${name} ${text}`)].join(', ');
    case 'compared':
      return `${mark.left.text} ${mark.operator} ${mark.right.text}, ${yesOrNo(mark.result)}`;
    case 'tested':
      return `${mark.value.text}, ${yesOrNo(mark.result)}`;
    case 'set':
      return `${mark.field} from ${mark.from.text} to ${mark.to.text}`;
    case 'sent':
      return `${mark.message.type} to ${mark.message.to}${sentAs[messageKind(mark.message)] ?? ''}`;
    case 'did':
      return describeNodeCall(mark.what, mark.value?.text ?? null);
    case 'printed':
      return `prints ${mark.text}`;
    case 'returned':
      return `returns ${mark.value.text}`;
    case 'branched':
      return '';
  }
}

/** The maximum number of trace points announced to a screen reader. The deciding line is announced even if it comes later. */
const MAX_ANNOUNCED_POINTS = 30;

/** Describes a trace for screen readers, with one sentence for each trace point in execution order: "Line 44: 1 < 2, yes, S2 refuses." */
function announceTrace({ node, marks, decided }: CodeTrace, outcome: keyof typeof outcomes | null): string {
  return marks
    .flatMap((mark, i) => {
      if (mark.kind === 'branched' || (i >= MAX_ANNOUNCED_POINTS && i !== decided)) return [];
      const subject = mark.kind === 'tested' ? `${mark.text} is ` : '';
      return [
        `Line ${mark.line}: ${subject}${describeTracePoint(mark)}${i === decided && outcome !== null ? `, ${node} ${outcomes[outcome]}` : ''}.`,
      ];
    })
    .join(' ');
}

/** Says which step of the course a folded function belongs to, as seen from the step `current`. */
function foldRemark({ step, isLater }: FunctionOfOtherStep, current: CourseStep): string {
  const position = positionOfStep(step);
  const place = step.part === current.part ? `step ${position.step}` : `part ${position.part}`;
  return isLater ? `you write this in ${place}` : `from ${place}`;
}

export const editorWords = {
  file: 'my-raft.js',
  /** Each document has its own file name, so that downloads and tabs can be told apart. */
  stepFile: (step: CourseStep) => {
    const position = positionOfStep(step);
    return step.part === 'holdOut' ? 'course-raft.js' : `part${position.part}-step${position.step}.js`;
  },
  homeworkFile: 'homework-raft.js',
  answerFile: 'answer-raft.js',
  foldRemark,
  panel: { label: 'Code', part: 'The editor' },
  /** Names of the columns beside the stage, which are tabs on a phone. */
  columns: {
    task: { label: 'Task', part: 'The task' },
    tests: { label: 'Tests', part: 'The tests' },
    found: { label: 'Found', part: 'What was found' },
  },
  label: (file: string) => `Code of ${file}`,
  keys: 'Press Esc to leave the editor. F8 goes to the next problem, and Alt with the up or down arrow to another run of this handler.',
  who: {
    busy: 'Taking your change…',
    lastWhole: 'The nodes run your last valid code.',
    look: (line: number) => `Line ${line}`,
    lookTitle: 'Go to the problem (F8)',
    unused: 'No node runs this.',
    run: (running: readonly NodeId[], all: number) => {
      if (running.length === 0) return '';
      if (running.length === all && all > 2) return `All ${spellNumber(all)} nodes run this.`;
      return `${plainText(nodes(running))} ${pluralize(running.length, 'runs', 'run')} this.`;
    },
    stopped: (ids: readonly NodeId[]) =>
      ids.length > 2
        ? `${capitalize(spellNumber(ids.length))} nodes have stopped.`
        : `${plainText(nodes(ids))} ${pluralize(ids.length, 'has', 'have')} stopped.`,
  },
  /** Labels of the bar above the source code, which shows the current event. */
  strip: {
    label: 'The step on show',
    step: stepTitle,
    time: (time: VirtualMs) => `${formatMsAsSeconds(time)} s`,
    earlier: (node: NodeId) => `The last time ${node} ran this handler`,
    later: (node: NodeId) => `The next time ${node} runs this handler`,
    none: { earlier: 'This is the first time.', later: 'This is the last time so far.' },
    goThere: 'Go there',
    otherText: 'with an earlier text',
    noCode: 'None of this code ran in that event.',
    hint: (short: boolean) => (short ? 'Pause to see which lines ran.' : 'Pause, or click a message, to see which lines ran.'),
  },
  /** Shown above the complete Raft until the user edits it. */
  invitation: {
    text: (line: number) => `This is a whole Raft. Try to break it: in line ${line}, change <= to <`,
    toLine: (line: number) => `Go to line ${line}`,
    oneRule: 'Start with one rule',
    course: 'Write it step by step',
  },
  /** Annotations beside the lines that ran. */
  lane: {
    answer: (holds: boolean, outcome: string | null) => `${yesOrNo(holds)}${outcome === null ? '' : `: ${outcome}`}`,
    outcome: (node: NodeId, outcome: keyof typeof outcomes) => `${node} ${outcomes[outcome]}`,
    sent: (to: NodeId, kind: MessageKind) => `to ${to}${sentAs[kind] ?? ''}`,
    did: describeNodeCall,
    returns: 'returns',
    countsAs: 'counts as',
    round: (round: number, rounds: number) =>
      round === rounds ? `× ${formatWithCommas(rounds)}` : `${formatWithCommas(round)} of ${formatWithCommas(rounds)}`,
    turn: (by: -1 | 1) => (by < 0 ? 'The round before (Alt+,)' : 'The next round (Alt+.)'),
    all: (marks: readonly ExecutedLineAction[]) =>
      marks.map((mark) => ('result' in mark && 'text' in mark ? `${mark.text}: ` : '') + describeTracePoint(mark)).join('\n'),
  },
  /** Hints at the editor's top and bottom edges, which count the executed lines that are scrolled out of view. */
  beyond: {
    above: (lines: number) => `↑ ${lines} more ran`,
    below: (lines: number) => `↓ ${lines} more ran`,
  },
  spoken: {
    trace: announceTrace,
    slip: (slip: Diagnostic) => `${slip.line === null ? '' : `Line ${slip.line}: `}${formatCodeDiagnostic(slip)}`,
  },
  /** Diagnostics and their quick fixes, shown under a line or above the source code. */
  slips: {
    sentence: formatCodeDiagnostic,
    stuck: 'This code hung, so the page stopped it. Look for a regular expression that takes for ever, or for data that keeps growing.',
    unchecked: (error: string) => `${describeSandboxError(error)} This edit wasn’t checked.`,
    stopped: (node: NodeId) => `${node} stopped here.`,
    meanwhile: 'Meanwhile the nodes run your last valid code.',
    use: (name: string) => `Use ${name}`,
    restart: (node: NodeId) => `Restart ${node}`,
    undo: 'Undo my last change',
  },
  later: {
    label: 'Apply as a rolling upgrade',
    title: 'The past keeps the old text, and nodes get your change at this moment',
    all: (ids: readonly NodeId[]) => `Give it to ${ids.length > 2 ? `all ${spellNumber(ids.length)} nodes` : plainText(nodes(ids))} now`,
    one: (node: NodeId) => `Give it to ${node} only`,
  },
  remarks: {
    unsaved: {
      tab: 'Your browser’s storage is full. This text is saved only until you close the tab.',
      nowhere: 'Your browser won’t save this text. Download it before you close or reload the page.',
    },
    download: 'Download',
    guest: 'This text came with the run. You can change it, and your own Raft stays as it is.',
    toMine: 'Go to my Raft',
    earlier: 'This run was made with an earlier version of your text.',
    runThis: 'Run this version',
    backToThat: 'Go back to that one',
  },
  menu: {
    label: 'This text: versions, files, the way out',
    guestFile: 'their-raft.js',
    versions: 'Earlier versions…',
    reset: 'Reset',
    resetDetail: 'Start over. Your text stays among the earlier versions.',
    untouched: 'Nothing is changed',
    wasReset: 'The text is as it was at the start.',
    download: 'Download',
    open: 'Open a file…',
    taken: 'This is your Raft now. The code that it had before is among its earlier versions.',
    take: 'Make this my Raft',
    takeDetail: 'Yours stays among its earlier versions.',
    toMine: 'Go to my Raft',
  },
  versions: {
    title: 'Earlier versions',
    detail: 'The marked lines differ from your text. If you go back, your text becomes a version too.',
    none: 'Each time you change the text, the version before appears here.',
    preview: 'The chosen version',
    restore: 'Go back to this version',
    before: (next: number | keyof typeof versionLabels) =>
      typeof next === 'number' ? `Before you changed line ${next}` : versionLabels[next],
    when: (time: number, now: number) =>
      new Date(time).toLocaleString(undefined, { timeStyle: 'medium', ...(now - time > HALF_A_DAY_MS && { dateStyle: 'medium' }) }),
  },
  files: {
    tooLarge: (name: string, bytes: number) =>
      `${name} has ${Math.round(bytes / 1e6)} MB, which is too much for the editor. A whole Raft has about 8 kB.`,
    noText: (name: string) => `${name} can’t be read as text. Your text is as it was.`,
    empty: (name: string) => `${name} is empty. Your text is as it was.`,
    same: (name: string) => `${name} has the text that’s already in the editor.`,
    opened: (name: string) => `${name} is in the editor now.`,
    undo: 'Undo',
  },
  /** The prompt for code that doesn't run until the user confirms it. */
  held: {
    foreign: {
      title: 'This run comes with code',
      detail: 'Nothing of it has run yet. It can’t reach the network, this page or your files.',
    },
    stopped: { title: 'Run this code again?', detail: 'It was running when the page last stopped, and may have used up the memory.' },
    /** Over plain HTTP, a tab that has crashed can't be told from one that is still open. */
    stoppedOrOpen: 'Either another tab has just started it, or it was running when the page last stopped and may have used up the memory.',
    differs: (lines: readonly number[]) =>
      lines.length === 0
        ? 'It’s the playground’s own text, unchanged.'
        : `It’s the playground’s own text, except for ${lines.length > 4 ? `the ${lines.length} marked lines` : `${pluralize(lines.length, 'line', 'lines')} ${plainText(joinWithAnd(lines))}`}.`,
    label: 'The code of this run',
    which: 'Which text',
    text: (number: number) => `Text ${number}`,
    run: 'Run it',
    drop: 'Don’t run it',
  },
  phone: {
    ran: 'The lines that ran',
    whole: 'Show the whole text',
    withStage: 'Show the stage and the lines that ran',
    edit: (line: number) => `Change line ${line}`,
    line: (line: number) => `Line ${line}`,
    done: 'Done',
    keys: 'Signs and fields',
  },
  /** Translations of CodeMirror's built-in messages, keyed by their English text. */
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
