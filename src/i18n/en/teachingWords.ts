/**
 * Defines the labels of the lesson player, the list of lessons and presentation mode. The text of each lesson or story is in its
 * own file.
 */
import { formatMsAsSeconds } from '../../base/numberFormat.ts';
import type { LessonStep } from '../../scenarios/lesson/lessonDocument.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { homeworkWords } from './homeworkWords.ts';
import { capitalize, countWithNoun } from './nouns.ts';

const letter = (option: number): string => String.fromCharCode(65 + option);

const lessonWords = {
  /** Formats the numbered title of a lesson, a challenge or a bug. */
  number: {
    lesson: (number: number) => `Lesson ${number}`,
    challenge: (number: number) => `Challenge ${number}`,
    bug: (number: number) => `Bug ${number}`,
  },
  step: (at: number, of: number) => `Step ${at} of ${of}`,
  reset: 'Restart this step',
  /** The same action in a task's footer, which has less room than the menu. */
  resetShort: 'Restart step',
  /** Replaces the text of a step that isn't a task, once the user has changed its run. */
  changed: {
    title: 'You’ve changed the run',
    text: 'This step describes the original run. You can play on to see what your change does. Returning to the lesson undoes it.',
    back: 'Return to the lesson',
  },
  /** Names each kind of step, for screen readers that announce only its heading. */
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
  /** Shown while the outcome of a question is playing. */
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
  /** Gives the verdict on the user's answer: `B is right.`, or `The answer is B. Both get OK.` */
  verdict: (isRight: boolean, { mark, text }: { readonly mark: string; readonly text: string }) =>
    isRight ? `${capitalize(mark)} is right.` : `The answer is ${mark}.${text === '' ? '' : ` ${text}`}`,
  numbers: (numbers: readonly number[]) => `${numbers.slice(0, -1).join(', ')}${numbers.length > 1 ? ' and ' : ''}${numbers.at(-1) ?? ''}`,
  log: (terms: readonly number[]) => (terms.length === 0 ? 'an empty log' : terms.join(' ')),
  whatSeen: 'What did you see?',
  observation: (isRight: boolean, because: string) => (isRight ? `Right. ${because}` : `${because} Look again.`),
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
  fewest: (count: number) => `Best: ${countWithNoun(count, 'action')}`,
  goals: 'Goals',
  /** Announced to screen readers when a goal gets its tick. */
  goalMet: (goal: string) => `Goal met: “${goal}”.`,
  /** Labels for the markers that show in the picture what a goal requires. */
  goal: { leader: 'goal: leader', down: 'goal: down', entry: 'goal', committed: 'goal: committed' },
  /** Labels the entries that a log has lost. They are drawn after the log's end, so the label gives their indexes. */
  gone: (first: number, last: number, until: VirtualMs | null) =>
    `${first === last ? `was entry ${first}` : `were ${first}–${last}`}${until === null ? '' : ` until ${formatMsAsSeconds(until)}`}`,
  of: 'of',
  /** Shown for a goal that was reached but no longer holds. */
  was: 'This was true earlier, but isn’t any more.',
  help: { hint: 'Hint', show: 'Show me where', solve: 'Show solution' },
  done: (count: number, fewest: number) =>
    `Done in ${count === 1 ? 'one action' : `${count} actions`}. The best known solution takes ${fewest}.`,
  /** Shown while an unfinished task is paused. The page doesn't know whether `unmetGoal` can still be reached. */
  paused: (unmetGoal: string | null) =>
    `${unmetGoal === null ? '' : `Not there yet: “${unmetGoal}”. `}Press Play to let time run, try another action, or restart the step.`,
  ruledOut: (goal: string, hasActed: boolean) =>
    `Goal not met: “${goal}”. It’s too late for that now. ${hasActed ? 'Undo your actions, or restart' : 'Restart'} the step.`,
  tampered: {
    disk: 'Rewriting a disk doesn’t count in this task: Raft relies on what its nodes have saved. Undo that, or restart the step.',
    bug: 'Switching on a bug doesn’t count in this task: the node no longer follows Raft’s rules. Undo that, or restart the step.',
  },
  afterLast: { title: 'That was the last lesson', challenges: 'Try the challenges', write: 'Write Raft yourself' },
  otherWay: 'Your way didn’t need every item on the list.',
  solved: 'Done. This is one way to do it.',
  card: { start: 'Start', end: 'End', rule: 'Rule', without: 'Without this rule', course: 'All lessons' },
  course: {
    lessons: 'Lessons',
    detail: (count: number) => `${count} lessons of about five minutes. Start anywhere.`,
    done: (done: number, of: number) => `${done} of ${of} done`,
    groups: ['One leader', 'One log', 'When logs differ', 'On disk', 'In service'],
    minutes: (minutes: number) => `${minutes} min`,
    resume: 'Continue',
    start: 'Start',
    finished: 'done',
    steps: (done: number, of: number) => `${done} of ${of} steps done`,
    challenges: 'Challenges',
    actions: 'your actions / best',
    actionsOf: (yours: number | null, fewest: number) => (yours === null ? String(fewest) : `${yours} / ${fewest}`),
    bugs: 'Find the bug',
    bugsDetail: 'Each run goes wrong because of one mistake in the code.',
    found: (found: number, of: number) => `${found} of ${of}`,
    kept: 'Saved on this device only.',
    save: 'Save to a file',
    clear: 'Clear',
    cleared: 'Your progress in the lessons and exercises has been deleted.',
    undo: 'Undo',
  },
};

const hands = (count: number): string => (count === 1 ? '1 hand' : `${count} hands`);

/** Labels of presentation mode and of the teacher's notes window. "Hands" are the raised hands in a class poll. */
export const presenterWords = {
  /** The accessible name of the slide's text: the narration, the question or its result. */
  slide: 'Slide',
  previous: 'Back',
  next: 'Next',
  notesTitle: 'Open the speaker notes in a second window (N)',
  help: 'Help',
  keys: 'Keys for presenting',
  /** The keys that don't work in the notes window. */
  ownWindowKeys: [
    ['N', 'open the speaker notes'],
    ['F', 'full screen'],
    ['Esc', 'end the presentation'],
  ],
  blank: 'The screen is blank. Press B to show it again.',
  /** Shown if the browser blocks the pop-up window for the notes. */
  noWindow: 'Your browser blocked the notes window. Allow pop-ups for this page, then press N again.',
  hands,
  votingClosed: 'Voting has closed.',
  howToCount: 'Press a letter, then type the number of hands.',
  oneMore: (answer: string, count: number) => `${answer}: ${hands(count)}, one more`,
  oneLess: (answer: string) => `One hand less for: ${answer}`,
  right: 'right',
  somethingElse: 'something else',
  /** Formats an answer that consists of numbers. If there are several, each gets its label, as in `S1: 1, S2: 3`. */
  numbers: (numbers: readonly number[], labels: readonly string[]) =>
    numbers
      .map((number, i) => (labels.length > 1 ? `${labels[i] ?? ''}: ${number}` : number))
      .join(labels.some((label) => label.includes(',')) ? '; ' : ', '),
  reveal: 'Find out',
  rightAnswer: (letter: string, text: string) => `Answer ${letter} · ${text}`,
  rightHands: (right: number, all: number) => `${right} of ${all} got it right.`,
  rightHandsBefore: (right: number, all: number) => `In the vote before, ${right} of ${all} did.`,
  ahead: (lesson: string | null) => (lesson === null ? 'That was the last lesson.' : `Next: ${lesson}.`),
  goals: 'Goals',
  /** Matches the entry numbers that a text mentions, as in "entries 3 and 4". */
  entries: /\bentr(?:y|ies) (\d+)(?:(?:, | and | or | to )(\d+))*/gi,
  teacher: {
    title: 'Notes',
    inMoment: 'in this moment',
    sinceStart: 'since the start',
    now: 'now',
    moments: 'moments',
    /** Labels an answer option in the teacher's notes. */
    answer: (mark: string, right: boolean) => (mark === '' ? (right ? 'right' : 'wrong') : right ? `${mark}, right` : mark),
    answers: 'If they say',
    next: (name: string) => `then: ${name}`,
    votes: (counts: readonly string[]) => `Hands ${counts[0] ?? ''}.${counts.length < 2 ? '' : ` Before: ${counts.slice(1).join('; ')}.`}`,
    vote: (counts: readonly number[]) => counts.join(', '),
    /**
     * Advice for the teacher, chosen by the share of correct answers. According to Crouch and Mazur, peer discussion helps most
     * when that share is neither low nor high.
     */
    advice: {
      vote: 'Let everyone choose before anyone argues. Then count.',
      explain: 'Few got it right. Ask why they chose their answers, point at the screen, then vote again (V).',
      discuss: 'Give neighbours two minutes to convince each other. Then vote again (V).',
      goOn: 'Most got it right. Move on.',
      solve: 'Ask the class for a way. Press PgDn to play one, or Esc to do it by hand and then Shift P to continue.',
    },
    plan: (at: number, of: number, until: string) => `lesson ${at} of ${of}, until ${until}`,
    keys: 'keys, here and in the room’s window',
    keyList: [
      ['PgDn', 'next'],
      ['PgUp', 'back'],
      ['A, B, …', 'choose an answer, then type its number of hands'],
      ['V', 'vote again'],
      ['R', 'play it again'],
      ['B', 'blank the screen (press twice during a vote)'],
      ['L', 'show or hide the logs'],
      ['S', 'spotlight'],
    ],
    back: 'Back',
    on: 'Next',
    lastSlide: 'This is the last slide.',
    blank: 'Blank',
    light: 'Light',
    waiting: 'Waiting for the room’s window.',
    gone: 'The presentation has ended, or its window was closed. Press Shift P there to present again, and N for notes.',
  },
};

export const teachingWords = { lesson: lessonWords, presenter: presenterWords, homework: homeworkWords };
