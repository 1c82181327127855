/**
 * Lists the grader's tests for the user's Raft, one sentence each. The order never changes, and a failing test is expanded to
 * explain the failure.
 */
import { Check, ChevronDown, ChevronRight, Circle, Ellipsis, Info, Minus, Play, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import {
  type CoursePart,
  courseParts,
  labTestsByPart,
  longRunningTests,
  type GraderTestId,
  coursePartSpecTests,
  determinismAndFuzzTests,
} from '../../../grader/testList.ts';
import { countTestStatuses, type TestVerdict } from '../../../grader/testVerdict.ts';
import { Button } from '../../components/Button.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { goToLine, showEditorRail, useEditorState } from '../../state/editor/editorStore.ts';
import { deleteRegressionTest, useRegressionTests } from '../../state/editor/regressionTests.ts';
import { useEditorSyncState } from '../../state/editor/editorSync.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useLayoutBreakpoint, useMediaQuery } from '../../state/layoutStore.ts';
import { showTab } from '../../state/uiStore.ts';
import {
  getTestRunner,
  testKeyOf,
  displayedTestOf,
  testsRailOfExercise,
  coursePartOfExercise,
  useEditorTestResults,
} from '../../state/editor/testResults.ts';
import styles from './TestList.module.css';

type ListedTest = Pick<TestVerdict, 'test' | 'name'>;
/**
 * A test's display status. `'remark'` means that it passed with a remark, and `'stale'` that its result is for an older version
 * of the code.
 */
type TestStatus = TestVerdict['status'] | 'remark' | 'running' | 'stale';

const statusIcons = { passed: Check, remark: Info, failed: X, waiting: Ellipsis, skipped: Minus, running: Circle, stale: Circle };

function statusOf(verdict: TestVerdict | undefined, isStale: boolean): TestStatus {
  if (verdict === undefined) return 'running';
  if (isStale) return 'stale';
  return verdict.status === 'passed' && verdict.finding !== null ? 'remark' : verdict.status;
}

function StatusMark({ status }: { status: TestStatus }) {
  const Mark = statusIcons[status];
  return (
    <Mark className={styles.mark} data-status={status} size={14} role="img" aria-label={useWriteRaftWords().testList.status[status]} />
  );
}

/** Returns the current test results. Also starts grading the editor's code on every change, for as long as the page is open. */
export function useTestResults() {
  const page = usePage();
  useEffect(() => void getTestRunner(page), [page]);
  return useEditorTestResults();
}

/** Returns the overall test status of the code in the editor, with a one-sentence summary. */
export function useTestSummary(): { readonly status: TestStatus; readonly says: string } {
  const { testList: words, tests, unjudged } = useWriteRaftWords();
  const { result, summary, isStale } = useTestResults();
  const text = useEditorState((state) => state.text);
  const hasLong = useEditorState(({ open }) => coursePartOfExercise(open?.place) === 'holdOut');
  const cannotRun = useEditorSyncState(({ checked }) => checked?.text === text && !checked.runs);
  if (cannotRun) return { status: 'waiting', says: words.doesNotRun };
  if (result === null) return { status: isStale ? 'stale' : 'running', says: words.running };
  if (result.kind === 'stuck' || result.kind === 'evades') return { status: 'failed', says: unjudged(result) };
  const verdicts = summary?.verdicts ?? [];
  const says = tests.score(verdicts);
  if (result.kind !== 'passed') return { status: 'failed', says };
  const isPartial = hasLong && !verdicts.some(({ test }) => longRunningTests.includes(test));
  return { status: countTestStatuses(verdicts).remarks > 0 ? 'remark' : 'passed', says: isPartial ? `${says} ${words.longNotRun}` : says };
}

const listed = (tests: readonly GraderTestId[]): readonly ListedTest[] => tests.map((test) => ({ test }));

/** Lists the grader's tests for one part of the "Write Raft" course. For the last part it lists all tests, in groups. */
export function TestList({ stage }: { stage: CoursePart }) {
  const { testList: words, tests, rail } = useWriteRaftWords();
  const { verdicts, isStale } = useTestResults();
  const isLow = useMediaQuery('(max-height: 760px) and (min-width: 768px)');
  const waits = useEditorSyncState(({ checked }) => checked?.runs === false);
  const groups = [
    ...courseParts.map((each) => ({ name: tests.stages[each], tests: listed(coursePartSpecTests[each]) })),
    ...Object.entries(labTestsByPart).map(([part, ids]) => ({ name: words.lab(part), tests: listed(ids) })),
    { name: words.properties, tests: listed(determinismAndFuzzTests) },
    { name: words.kept, tests: [...verdicts.values()].filter(({ test }) => test === 'kept') },
  ];
  return (
    <section className={styles.tests} role="group" aria-label={words.title} data-stale={isStale || undefined}>
      {stage === 'holdOut' ? (
        groups.map((group) => group.tests.length > 0 && <Group key={group.name} {...group} />)
      ) : isLow ? (
        <Group name={null} tests={listed(coursePartSpecTests[stage])} />
      ) : (
        <Rows tests={listed(coursePartSpecTests[stage])} />
      )}
      {waits && <p className={styles.waits}>{rail.waits}</p>}
    </section>
  );
}

/**
 * Renders a collapsible group of tests. While collapsed, it shows only the tests that need attention. A group without a name is
 * labelled with the number of passing tests.
 */
function Group({ name, tests }: { name: string | null; tests: readonly ListedTest[] }) {
  const words = useWriteRaftWords().testList;
  const { verdicts, isStale } = useEditorTestResults();
  const [isOpen, setOpen] = useState(false);
  // Choose the rows by their last known status, even if it is stale, so that nothing moves while the user types.
  const lastStatus = (test: ListedTest): TestStatus => statusOf(verdicts.get(testKeyOf(test)), false);
  const statuses = tests.map(lastStatus);
  const tally = countTestStatuses(tests.flatMap((test) => verdicts.get(testKeyOf(test)) ?? []));
  const passed = statuses.filter((status) => status === 'passed').length;
  const worst = (['failed', 'running', 'waiting', 'remark', 'passed'] as const).find((status) => statuses.includes(status)) ?? 'skipped';
  const isShown = (test: ListedTest): boolean =>
    name === null ? lastStatus(test) !== 'passed' : lastStatus(test) === 'failed' || lastStatus(test) === 'remark';
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <div>
      {(name !== null || passed > 0) && (
        <button type="button" className={styles.group} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          <StatusMark status={isStale ? 'stale' : name === null ? 'passed' : worst} />
          <strong>{name ?? words.pass(passed)}</strong>
          {name !== null && <span>{words.tally(tally, tests.length)}</span>}
          <Chevron size={14} aria-hidden />
        </button>
      )}
      <Rows tests={isOpen ? tests : tests.filter(isShown)} />
    </div>
  );
}

function Rows({ tests }: { tests: readonly ListedTest[] }) {
  const page = usePage();
  const words = useWriteRaftWords().tests;
  const state = useEditorTestResults();
  const open = displayedTestOf(state);
  return (
    <ul>
      {tests.map((test) => {
        const key = testKeyOf(test);
        const verdict = state.verdicts.get(key);
        const status = statusOf(verdict, state.isStale);
        const opens = verdict?.status === 'failed' || verdict?.status === 'waiting';
        const remark = verdict === undefined || opens ? null : words.finding(verdict);
        const head = (
          <>
            <StatusMark status={status} />
            <span>{test.name ?? words.title(test.test)}</span>
          </>
        );
        return (
          <li key={key} className={styles.test} data-status={status} data-open={verdict === open || undefined} data-test={test.test}>
            {opens ? (
              <button
                type="button"
                className={styles.row}
                aria-expanded={verdict === open}
                onClick={() => void getTestRunner(page).selectTest(key)}
              >
                {head}
              </button>
            ) : (
              <p className={styles.row}>{head}</p>
            )}
            {verdict === open && <FailureDetails verdict={open} isStale={state.isStale} />}
            {test.name !== undefined && <RemoveTestButton name={test.name} />}
            {remark !== null && (
              <p className={styles.remark}>
                <RichTextView noLinks text={remark.should} /> <RichTextView noLinks text={remark.did} /> {remark.why}
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}

function RemoveTestButton({ name }: { name: string }) {
  const words = useWriteRaftWords().testList;
  const text = useEditorState(({ open }) => open?.name ?? '');
  const test = useRegressionTests(text).find((each) => each.name === name);
  return (
    <Button look="quiet" className={styles.forget} onClick={() => test && deleteRegressionTest(text, test.find)}>
      {words.forget}
    </Button>
  );
}

/** Explains a test failure (expected and actual behaviour), with buttons to play the failing run and go to the line at fault. */
function FailureDetails({ verdict, isStale }: { verdict: TestVerdict; isStale: boolean }) {
  const page = usePage();
  const { tests, testList: words } = useWriteRaftWords();
  const isPhone = useLayoutBreakpoint() === 'mobile';
  const isStart = useEditorState(({ open, text }) => open?.place !== undefined && open.start === text);
  const place = useRef<HTMLDivElement>(null);
  // Don't scroll while the starter code is unchanged, so that the user reads the task first.
  useEffect(() => {
    if (!isStart) place.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [isStart]);
  const text = tests.finding(verdict);
  // Hide the line number for starter code, where it would point to code that the user didn't write or give away a planted flaw.
  // Hide it after an edit too, since the line may have moved.
  const line = isStart || isStale ? null : (verdict.finding?.line ?? null);
  if (text === null) return null;
  const play = (): void => {
    if (isPhone) showTab('phone', 'code');
    void getTestRunner(page).play();
  };
  return (
    <div ref={place} className={styles.finding}>
      <p>
        <RichTextView noLinks text={text.should} /> <RichTextView noLinks text={text.did} />
      </p>
      <p className={styles.why}>
        {text.harm}. {text.why}
      </p>
      <div className={styles.buttons}>
        <Button look="strong" icon={<Play size={12} fill="currentColor" />} title="Ctrl Enter" onClick={play}>
          {words.play}
        </Button>
        {line !== null && (
          <Button look="quiet" onClick={() => goToLine(line)}>
            {words.line(line)}
          </Button>
        )}
      </div>
    </div>
  );
}

/** Shows under the code editor how many tests pass. A click opens the sidebar that lists them. */
export function TestsStatus() {
  const { text: gradedSource } = useTestResults();
  const { status, says } = useTestSummary();
  const isRule = useClusterState(({ setup }) => setup.cluster.code?.rule !== undefined);
  const place = useEditorState(({ open }) => open?.place);
  if (isRule || gradedSource === null) return null;
  const open = (): void => {
    showEditorRail(testsRailOfExercise(place));
    showTab('phone', 'rail');
  };
  return (
    <button type="button" className={styles.status} data-tests={status} onClick={open}>
      <StatusMark status={status} />
      <span aria-live="polite">{says}</span>
    </button>
  );
}
