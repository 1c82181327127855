/**
 * Defines the UI texts of the course "Write Raft": its navigation and test list, the verdict on a single-rule exercise, and
 * homework in which students submit code.
 */
import { truncateText } from '../../base/truncateText.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { type CourseStep, homeworkStepsOfCoursePart, positionOfStep } from '../../grader/course/courseSteps.ts';
import type { CodeErrorReport } from '../../grader/grading/gradingProtocol.ts';
import type { WrongRuleFuzzProgress, RuleExampleRun } from '../../grader/rules/gradeRule.ts';
import type { RuleTestCaseResult } from '../../grader/rules/ruleCases.ts';
import type { RealBugReference } from '../../grader/rules/ruleExercises.ts';
import type { ObservedRuleCall } from '../../grader/rules/ruleFailure.ts';
import { type CoursePart, courseParts } from '../../grader/testList.ts';
import type { TestStatusCounts } from '../../grader/testVerdict.ts';
import type { ClientRequestKind } from '../../raft/types.ts';
import type { CodeAnswerRow } from '../../session/homework/codeBatch.ts';
import type { EditorTestResult, GradingSeedAndVersion } from '../../session/homework/codeGrade.ts';
import { say, type SentenceBuildersByKind, type RichText, buildSentenceForKind } from '../text.ts';
import { type AuthorshipOutcome, isCountedSubmission, submissionOutcome } from '../../session/homework/duplicates.ts';
import { coursePartSummaries, courseStepInstructions } from './courseTasks.ts';
import { describeFuzzFailure } from './fuzzWords.ts';
import { describeSandboxError } from './refusals.ts';
import {
  describeDuplicateHomework,
  describeHomeworkNames,
  describeHomeworkTaskSource,
  describeHomeworkFile,
  homeworkRowName,
  isAwaitingGrade,
  describeMissingHomework,
  describeUnreadableHomework,
  BORROWED_HOMEWORK_LABEL,
  DUPLICATE_HOMEWORK_LABEL,
} from './homeworkWords.ts';
import { capitalize, countWithNoun, spellNumber, node, requestNouns } from './nouns.ts';
import { graderWords } from './graderWords.ts';
import { ruleExerciseTexts } from './ruleTasks.ts';
import { labelBlamedLine } from './blameWords.ts';
import { formatCodeDiagnostic } from './diagnostics.ts';

const request = (op: ClientRequestKind): string => requestNouns[op];

const ruleFailures: SentenceBuildersByKind<NonNullable<RuleExampleRun['failure']>> = {
  broken: ({ violation }) => say`In this run that breaks ${violation.property}.`,
  stopped: (failure) => say`In this run ${node(failure.node)} can’t continue with that result, and stops.`,
  endless: () => say`In this run the nodes exchange messages without end.`,
  leaderless: () => say`With the correct rule this run gets a leader. With yours it’s left without one.`,
  unanswered: ({ op }) => say`With the correct rule a ${request(op)} succeeds in this run. With yours none does.`,
  behind: (failure) => say`With the correct rule ${node(failure.node)} commits entries in this run. With yours it commits none.`,
  fuzzed: ({ found }) => describeFuzzFailure(found),
};

function describeRuleFailure({ failure }: RuleExampleRun, fuzzing: WrongRuleFuzzProgress | null): RichText {
  if (failure !== null) return buildSentenceForKind(ruleFailures, failure);
  if (fuzzing?.isOver !== true) return say`Looking for a run in which that does harm: ${formatWithCommas(fuzzing?.runs ?? 0)} tried.`;
  if (fuzzing.isInconclusive === true) return say`Random runs couldn’t tell whether that does harm. It isn’t the correct rule.`;
  return say`That did no harm in ${formatWithCommas(fuzzing.runs)} random runs. It still isn’t the correct rule.`;
}

const MONTHS = 'January February March April May June July August September October November December'.split(' ');

const missingDeclarations = {
  disk: 'Keep the line “export const savesByHand = true”. Without it the page saves for you.',
  snapshots: 'Keep the function onSnapshot. Without it there are no snapshots to test.',
};

const NO_RESULT = 'The tests have no result.';

/** Explains why the tests gave no score: the sandbox failed, the code hung, or a declaration that the tests require was removed. */
function explainUngraded(result: Exclude<EditorTestResult, { passed: number }>): string {
  if (result.kind === 'gradingFailed') return `${describeSandboxError(result.error)} ${NO_RESULT}`;
  return result.kind === 'stuck' ? 'The code hung, so the tests were stopped.' : missingDeclarations[result.stage];
}

/** Formats the score of a group of `size` tests: `8 of 8, 1 remark`. A skipped test counts towards the total, but not as passed. */
function groupTally(tally: TestStatusCounts, size: number): string {
  if (tally.leftOut === size) return 'left out';
  return [`${tally.passed} of ${size - tally.leftOut}`, ...graderWords.caveats(tally)].join(', ');
}

const NOT_GRADED_LABEL = 'not judged';

const rowVerdicts: Readonly<Record<CodeAnswerRow['verdict']['kind'] | AuthorshipOutcome, string>> = {
  passed: 'passed',
  toReview: 'to review',
  borrowed: BORROWED_HOMEWORK_LABEL,
  notYet: 'not yet',
  evades: 'not yet',
  outOfMemory: 'not yet',
  stuck: NOT_GRADED_LABEL,
  interrupted: NOT_GRADED_LABEL,
  gradingFailed: NOT_GRADED_LABEL,
  notRun: 'not run',
  otherTask: 'other task',
  unreadable: 'unreadable',
  missing: 'missing',
};

/** Lists what is known about an error in a student's code: its line, and its message. */
function describeCodeError({ line, slip }: CodeErrorReport): string[] {
  const place = typeof line === 'number' ? [`an error in line ${line}`] : [];
  try {
    return slip ? [...place, truncateText(formatCodeDiagnostic(slip), 120).replace(/\.$/, '')] : place;
  } catch {
    // The diagnostic comes from the thread that ran the student's code, so a malformed one must not break the whole table.
    return place;
  }
}

function verdictNote(verdict: CodeAnswerRow['verdict']): string | null {
  switch (verdict.kind) {
    case 'passed':
    case 'notRun':
      return null;
    case 'notYet': {
      const { loadError } = verdict;
      if (loadError !== undefined) return ['the code can’t run', ...describeCodeError(loadError)].join(': ');
      if (verdict.first === null) return null;
      const error = verdict.runtimeError === undefined ? '' : describeCodeError(verdict.runtimeError).join(': ');
      const first = `${error && `${error}; `}first to fail: ${graderWords.titleOf(verdict.first).replace(/\.$/, '')}`;
      return verdict.needsSeed === true ? `${first} (with this seed, not with the editor’s)` : first;
    }
    case 'outOfMemory':
      return 'used too much memory';
    case 'interrupted':
      return 'the page crashed while this code ran';
    case 'gradingFailed':
      return `grading failed twice: ${truncateText(verdict.error, 120).replace(/\.$/, '')}`;
    case 'evades':
      return verdict.stage === 'disk' ? 'savesByHand is gone' : 'onSnapshot is gone';
    case 'stuck':
      return 'the code hung in both attempts';
    case 'otherTask':
      return `an answer to another task${verdict.title === null ? '' : `, “${truncateText(verdict.title, 60)}”`}`;
    case 'unreadable':
      return describeUnreadableHomework(verdict);
    case 'missing':
      return describeMissingHomework(verdict.isTaskLink);
  }
}

/** Lists the tests that an answer's score doesn't cover. */
function untestedNotes(verdict: CodeAnswerRow['verdict']): string[] {
  const { skipped = 0, leftOut = 0 } = 'of' in verdict ? verdict : {};
  return [
    ...(skipped > 0 ? [`${countWithNoun(skipped, 'test')} skipped`] : []),
    ...(leftOut > 0 ? [`${leftOut} tests of snapshots left out`] : []),
  ];
}

/** Lists everything that the teacher should check in one answer. Empty if there is nothing. */
function rowNote(row: CodeAnswerRow): string {
  const { verdict, same } = row;
  const alike = same && `same code as ${same.as === null ? 'the course’s solution' : truncateText(same.as, 40)}`;
  return [
    describeDuplicateHomework(row),
    describeHomeworkTaskSource(row.taskSource),
    verdictNote(verdict),
    ...untestedNotes(verdict),
    ...describeHomeworkNames(row),
    alike,
    describeHomeworkFile(row),
  ]
    .filter(Boolean)
    .join('; ');
}

const rowVerdict = (row: CodeAnswerRow): string =>
  isCountedSubmission(row) || isAwaitingGrade(row) ? rowVerdicts[submissionOutcome(row)] : DUPLICATE_HOMEWORK_LABEL;
const rowTests = ({ verdict }: CodeAnswerRow): string => ('of' in verdict ? `${verdict.passed} of ${verdict.of}` : '');
const columns = { row: 'row', name: 'name', verdict: 'verdict', tests: 'tests', note: 'to look at' };
const assignmentTitle = (stage: CoursePart): string =>
  stage === 'holdOut' ? 'A whole Raft' : `Part ${courseParts.indexOf(stage) + 1}: ${graderWords.stages[stage]}`;

export const writeRaftCourseWords = {
  /** What each press of the clicker reveals in a presented exercise. */
  reveals: { mistake: 'A tempting wrong answer', run: 'The run that fails', hint: 'A hint', solution: 'The solution' },
  title: 'Write Raft',
  rules: ruleExerciseTexts,
  steps: courseStepInstructions,
  stages: coursePartSummaries,
  tests: graderWords,
  slip: formatCodeDiagnostic,
  unjudged: explainUngraded,
  sandboxError: describeSandboxError,
  noPlace: (place: string) => `“Write Raft” has no step or rule called “${truncateText(place, 40)}”. Explore lists them all.`,

  /** Labels of this course's section in Explore. */
  list: {
    detail: 'Write it in JavaScript or TypeScript (types aren’t checked), and watch the nodes run it. Start with any part.',
    oneRule: 'One rule',
    oneRuleAbout: 'Twenty rules of Raft, a line or two each.',
    done: (done: number, of: number) => `${done} of ${of}`,
  },

  column: {
    course: 'All parts',
    reset: 'Start again',
    part: (number: number, of: number) => (number === 0 ? 'Part 0' : `Part ${number} of ${of}`),
    parts: 'Parts',
    done: 'done',
    goToStep: (step: CourseStep) => `Go to part ${positionOfStep(step).part}, step ${positionOfStep(step).step}`,
    unadapted: (names: string) => `Some of your functions still expect the log to start at entry 1, so tests will fail: ${names}.`,
    back: 'Back',
    next: 'Next',
    skip: 'Skip',
    adjacent: (by: 1 | -1) => (by < 0 ? 'Previous step' : 'Next step'),
    finish: 'Finish',
    hint: 'Hint',
    hintNumber: (number: number) => `Hint ${number}`,
    solution: 'Solution',
    solutionShown: 'Our solution is in the editor now.',
    alreadySolved: 'Your code from earlier steps already passes these tests.',
    undoSolution: 'Bring my text back',
    close: 'Close the tests',
    waits: 'The tests wait until the code can run.',
    toCluster: 'Watch a cluster',
  },

  /** The last screen of the course. */
  ending: {
    headlines: {
      complete: 'Your Raft passes every test.',
      partial: 'Your Raft passes the tests that apply to it.',
      failing: 'Your Raft isn’t finished yet.',
      testing: 'Testing your Raft…',
    },
    savedForYou: 'The page still saves for this code, so the tests of part 6 don’t check any call of node.save().',
    noSnapshots: 'This code takes no snapshots, so their tests are left out. Part 7 adds them.',
    unsolved: (count: number) => `You skipped ${countWithNoun(count, 'step')} of the course.`,
    download: 'Download',
    link: 'Get a link',
    play: 'Play with my Raft',
  },

  cluster: {
    watch: (only: string | null) => `Watch your code on ${only ?? 'all five nodes'}`,
    one: (id: string) => `${id} is yours`,
    all: 'All five are yours',
  },

  testList: {
    title: 'Tests',
    running: 'Testing…',
    doesNotRun: 'The code can’t run yet.',
    noResult: NO_RESULT,
    longNotRun: 'The long tests haven’t run.',
    status: {
      passed: 'passes',
      remark: 'passes with a remark',
      failed: 'fails',
      waiting: 'waits',
      skipped: 'skipped',
      running: 'not run yet',
      stale: 'not run since the last change',
    },
    tally: groupTally,
    lab: (part: string) => `The MIT lab, ${part}`,
    properties: 'Properties',
    kept: 'Regression tests',
    forget: 'Remove this test',
    play: 'Replay test',
    otherRun: 'In the test’s own run, not the one on screen:',
    line: labelBlamedLine,
  },

  rule: {
    inHand: (at: ObservedRuleCall | null) => (at === null ? 'What a node has in hand' : `What ${at.node} has in hand at event ${at.event}`),
    /** Used in place of a node's name for a test case that isn't from the run on the stage. */
    aNode: 'A node',
    how: 'Write the function’s body. The nodes on the stage run it while you type.',
    headlines: {
      unwritten: 'Your function returns nothing yet.',
      broken: 'The verdict waits until the function can run.',
      stuck: 'Your function hung, so it was stopped.',
      wrong: 'Your rule differs from the correct one.',
      right: 'That’s right.',
    },
    gives: ({ gives, wanted }: RuleTestCaseResult) => `Your rule gives ${gives}, and should give ${wanted}.`,
    cases: (right: number, of: number) =>
      right === of ? `right in all ${formatWithCommas(of)} cases` : `right in ${formatWithCommas(right)} of ${formatWithCommas(of)} cases`,
    clean: 'In the run on the stage, every property holds.',
    harm: describeRuleFailure,
    seenIn: (count: number) =>
      `${count === 1 ? 'This very mistake was made before' : `${capitalize(spellNumber(count))} real systems had this very mistake`}`,
    source: ({ where, when }: RealBugReference) =>
      [when && `${MONTHS[when[1] - 1]} ${when[0]}`, where].filter(Boolean).join(', ') || 'found in its source code',
  },

  homework: {
    detail: 'Students write the code in their browser, and send it back in a link. Nothing is uploaded.',
    what: 'what they write',
    asked: assignmentTitle,
    gets: (stage: CoursePart) =>
      stage === 'holdOut'
        ? 'They get a file with empty functions. It has to pass all tests, the MIT lab’s among them. Snapshots are optional.'
        : `They get a whole Raft with this part’s gaps, and no hints. ${coursePartSummaries[stage].about}`,
    toDo: (stage: CoursePart) =>
      stage === 'holdOut'
        ? 'Write the empty functions, from Figure 2 of the paper. Snapshots are optional.'
        : homeworkStepsOfCoursePart(stage)
            .map(({ id }) => courseStepInstructions[id].text)
            .join('\n'),
    label: 'Homework',
    answerOf: (name: string) => `${truncateText(name, 40)}’s answer`,
    changed: 'You’ve changed the code, so this is no longer the verdict on what was handed in.',
    earlierCode: (title: string) => `You wrote code for this part in an earlier task, “${truncateText(title, 60)}”.`,
    copyEarlierCode: 'Continue with that code',
    otherName: 'Change the name',
    yourName: 'Your name',
    nameFirst: 'Write your name first.',
    tooLong: 'The code is too long for a link.',
    handIn: 'Hand in',
    handed: (name: string) => `Send this link to your teacher. It contains your code and the name ${truncateText(name, 40)}.`,
    all: 'All answers',

    held: 'The answers are code. It runs only when you say so, in a sandbox without network or storage.',
    run: (count: number) => (count === 1 ? 'Run it' : 'Run them'),
    runAgain: 'Grade all again',
    retry: 'Try again',
    retryOf: (name: string) => `Try the code of ${name} again`,
    seed: 'Seed',
    badSeed: 'A seed is a whole number with at most 15 digits.',
    terms: ({ seed, version }: GradingSeedAndVersion) =>
      `Graded with seed ${seed} by version ${version}. The same two give the same grades again.`,
    notJudged: NOT_GRADED_LABEL,
    notSaved: 'This browser can’t save the grades, so a crash would lose them. Use “Save as CSV”.',
    editorTests: 'This is the editor’s verdict. A grade comes from the table of all answers, which also uses your seed.',
    stop: 'Stop',
    open: (name: string) => `Open code of ${name}`,
    openShort: 'Open code',
    needsFlag: 'These answers are code, and judging them runs it on this machine. To do that, add --run-code.',
    columns,
    name: homeworkRowName,
    tests: rowTests,
    verdict: rowVerdict,
    /** Every text that `verdict` can return. */
    verdicts: [...Object.values(rowVerdicts), DUPLICATE_HOMEWORK_LABEL],
    note: rowNote,
    /** Builds the table for export, with a header row first. */
    table: (rows: readonly CodeAnswerRow[], terms?: GradingSeedAndVersion): string[][] => [
      [columns.name, columns.verdict, columns.tests, columns.note, 'seed', 'version', columns.row],
      ...rows.map((row) => [
        homeworkRowName(row),
        rowVerdict(row),
        rowTests(row),
        rowNote(row),
        `${terms?.seed ?? ''}`,
        terms?.version ?? '',
        `${row.row}`,
      ]),
    ],
  },
};
