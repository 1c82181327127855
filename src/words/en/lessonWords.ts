/** The lesson beside the stage, and the course. What a lesson itself says is in its file. */
import { seconds } from '../../base/numberText.ts';
import type { LessonStep } from '../../scenarios/lesson/lessonDocument.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { capital } from './nouns.ts';

const letter = (option: number): string => String.fromCharCode(65 + option);

export const lesson = {
  /** By what it is. */
  number: {
    lesson: (number: number) => `Lesson ${number}`,
    challenge: (number: number) => `Challenge ${number}`,
    bug: (number: number) => `Bug ${number}`,
  },
  step: (at: number, of: number) => `Step ${at} of ${of}`,
  left: (minutes: number) => (minutes <= 1 ? 'about a minute left' : `about ${minutes} min left`),
  fold: 'Fold the lesson',
  unfold: 'Unfold the lesson',
  reset: 'Restart this step',
  /** What the step is for who hears its heading alone. */
  kind: { show: 'Watch', predict: 'A question', reveal: 'What happened', do: 'Your turn', play: 'Free play' } satisfies Record<
    LessonStep['kind'],
    string
  >,
  back: 'Back',
  skip: 'Skip',
  again: 'Again',
  next: 'Next',
  findOut: 'Find out',
  justWatch: 'Just watch',
  finish: 'Finish',
  /** While the picture plays what came of a question. */
  watch: 'Watch what happens.',
  toTheEnd: 'Skip ahead',
  whyNotYet: {
    answer: 'Choose an answer first, or skip the question.',
    saw: 'Say what you saw first, or skip the question.',
    goal: 'Reach the goals first, or skip the task.',
  },
  letter,
  nobody: 'no node',
  pickNode: 'Choose a node here or in the picture.',
  /** `B is right.`, or `It’s B. Both hear OK.` */
  verdict: (isRight: boolean, { mark, text }: { readonly mark: string; readonly text: string }) =>
    isRight ? `${capital(mark)} is right.` : `It’s ${mark}.${text === '' ? '' : ` ${text}`}`,
  numbers: (numbers: readonly number[]) => `${numbers.slice(0, -1).join(', ')}${numbers.length > 1 ? ' and ' : ''}${numbers.at(-1) ?? ''}`,
  log: (terms: readonly number[]) => (terms.length === 0 ? 'an empty log' : terms.join(' ')),
  whatSeen: 'What did you see?',
  lookAgain: 'Look again',
  moment: (number: number) => `Moment ${number}`,
  drawing: {
    label: (node: string) => `${node}’s log, as you expect it`,
    place: (index: number, term: number | null) => (term === null ? `entry ${index}, empty` : `entry ${index}, term ${term}`),
    terms: 'Add an entry from term',
    term: (term: number) => `Term ${term}`,
    remove: 'Remove the last entry',
    begin: 'Or start from',
    own: (node: string) => `${node}’s log`,
    nothing: 'an empty log',
  },
  actions: (count: number) => `Your actions: ${count}`,
  fewest: (count: number) => `Shortest way we know: ${count}`,
  goals: 'Goals',
  /** Beside what a goal wants, drawn where it would be. */
  goal: { leader: 'goal: leader', down: 'goal: down', entry: 'goal', committed: 'goal: committed' },
  /** Beside the entries that a log has lost, of which some have room. */
  gone: (count: number, shown: number, until: VirtualMs) =>
    count === 1
      ? `was here until ${seconds(until)}`
      : `${shown < count ? `${shown} of ${count} entries that ` : ''}were here until ${seconds(until)}`,
  of: 'of',
  /** Of a goal whose tick came off again. */
  was: 'This was done, but it has been undone since.',
  help: { hint: 'Hint', show: 'Show', solve: 'Solve' },
  done: (count: number, fewest: number) =>
    `Done in ${count === 1 ? 'one action' : `${count} actions`}. The shortest way we know takes ${fewest}.`,
  solved: 'Done. This is one way to do it.',
  card: { start: 'Start', end: 'End', rule: 'Rule', without: 'Without this rule', course: 'Course' },
  course: {
    title: 'Course',
    detail: (count: number) => `${count} lessons of about five minutes. Start anywhere.`,
    done: (done: number, of: number) => `${done} of ${of} done`,
    groups: ['One leader', 'One log', 'When logs differ', 'On disk', 'In service'],
    minutes: (minutes: number) => `${minutes} min`,
    goOn: 'Go on',
    begin: 'Begin',
    finished: 'done',
    steps: (done: number, of: number) => `${done} of ${of} steps done`,
    challenges: 'Challenges',
    actions: 'your actions / shortest way we know',
    actionsOf: (yours: number | null, fewest: number) => (yours === null ? String(fewest) : `${yours} / ${fewest}`),
    bugs: 'Find the bug',
    found: (found: number, of: number) => `${found} of ${of}`,
    bug: (number: number, name: string, found: boolean) => `${number}. ${name}${found ? ', found' : ''}`,
    kept: 'Saved on this device only.',
    save: 'Save to a file',
    clear: 'Clear',
    cleared: 'Your progress in the lessons has been deleted.',
  },
};
