/** What is said in front of a class, and in the teacher's notes. What a lesson or a story itself says is in its file. */

const hands = (count: number): string => (count === 1 ? '1 hand' : `${count} hands`);

export const presenter = {
  label: 'Presentation',
  /** What the caption speaks of, the question, what came of it. */
  told: 'What is told',
  place: (at: number, of: number) => `${at} of ${of}`,
  lesson: (at: number, of: number) => `lesson ${at} of ${of}`,
  previous: 'Back',
  next: 'Next',
  notes: 'Notes in a second window',
  leave: 'End the presentation',
  blank: 'The screen is blank. Press B to show it again.',
  /** The browser keeps second windows closed. */
  noWindow: 'Your browser blocked the notes window. Allow pop-ups for this page, then press N again.',
  hands,
  howToCount: 'number, hands, Enter',
  oneMore: (answer: string, count: number) => `${answer}: ${hands(count)}, one more`,
  oneLess: (answer: string) => `One hand less for: ${answer}`,
  right: 'right',
  somethingElse: 'something else',
  numbers: (numbers: readonly number[]) => numbers.join(', '),
  /** What the numbers of an answer count. */
  order: (labels: readonly string[]) => `In this order: ${labels.join(', ')}.`,
  reveal: 'Reveal',
  rightHands: (right: number, all: number) => `${right} of ${all} got it right.`,
  ahead: (lesson: string | null) => (lesson === null ? 'That was the last lesson.' : `Next: ${lesson}.`),
  goals: 'Goals',
  /** Numbers of entries that a text names. */
  entries: /\bentr(?:y|ies) (\d+)(?:(?:, | and | or | to )(\d+))*/gi,
  teacher: {
    title: 'Notes',
    inMoment: 'in this moment',
    sinceStart: 'since the start',
    now: 'now',
    moments: 'moments',
    /** Before what is said of an answer. */
    answer: (mark: string, right: boolean) => (right ? `${mark}, right` : mark),
    answers: 'If they say',
    next: (name: string) => `then: ${name}`,
    votes: (counts: readonly string[]) => `Hands ${counts[0] ?? ''}.${counts.length < 2 ? '' : ` Before: ${counts.slice(1).join('; ')}.`}`,
    vote: (counts: readonly number[]) => counts.join(', '),
    /** From how many have it right: after Crouch and Mazur, talking to neighbours helps most between the two. */
    advice: {
      vote: 'Let everyone choose before anyone argues. Then count.',
      explain: 'Few got it right. Ask why they chose their answers, point at the screen, then vote again (V).',
      discuss: 'Give neighbours two minutes to convince each other. Then vote again (V).',
      goOn: 'Most got it right. Move on.',
      solve: 'Ask the class for a way. Press PgDn to play one, or Esc to end the presentation and do it by hand.',
    },
    plan: (at: number, of: number, until: string) => `lesson ${at} of ${of}, until ${until}`,
    keys: 'keys, here and in the room’s window',
    keyList: [
      ['PgDn', 'next'],
      ['PgUp', 'back'],
      ['1 – 9', 'choose an answer, type its hands, press Enter'],
      ['V', 'vote again'],
      ['R', 'play it again'],
      ['B', 'blank the room’s screen'],
      ['S', 'spotlight'],
    ],
    back: 'Back',
    on: 'Next',
    blank: 'Blank',
    light: 'Light',
    waiting: 'Waiting for the room’s window.',
    gone: 'The presentation has ended, or its window was closed. Start it there again, and press N for notes.',
  },
  /** In the course. */
  give: {
    title: 'In front of a class',
    talk: (minutes: number) => `${minutes} minutes`,
    detail: (lessons: number) => `${lessons} lessons, one after the other`,
  },
};
