/** Lists the grader's tests for the user's Raft, and explains one failure: *Expected*, *What happened* and *Why it matters*. */
import { Check, ChevronDown, ChevronRight, Circle, Ellipsis, Info, Minus, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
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
import { joinTexts } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { goToLine, showEditorColumn, useEditorState } from '../../state/editor/editorStore.ts';
import { deleteRegressionTest, useRegressionTests } from '../../state/editor/regressionTests.ts';
import { useEditorSyncState } from '../../state/editor/editorSync.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { showStage } from '../../state/frameParts.ts';
import {
  getTestRunner,
  testKeyOf,
  displayedTestOf,
  testsColumnOfExercise,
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
  const checked = useEditorSyncState((state) => (state.checked?.text === text && !state.checked.runs ? state.checked : null));
  if (checked !== null) return { status: 'waiting', says: checked.failure?.is === 'failed' ? words.noResult : words.doesNotRun };
  if (result === null) return { status: isStale ? 'stale' : 'running', says: words.running };
  if (result.kind === 'gradingFailed') return { status: 'waiting', says: unjudged(result) };
  if (result.kind === 'stuck' || result.kind === 'evades') return { status: 'failed', says: unjudged(result) };
  const verdicts = summary?.verdicts ?? [];
  const says = tests.score(verdicts);
  if (result.kind !== 'passed') return { status: 'failed', says };
  const isPartial = hasLong && !verdicts.some(({ test }) => longRunningTests.includes(test));
  return { status: countTestStatuses(verdicts).remarks > 0 ? 'remark' : 'passed', says: isPartial ? `${says} ${words.longNotRun}` : says };
}

const listed = (tests: readonly GraderTestId[]): readonly ListedTest[] => tests.map((test) => ({ test }));

/** Shows the score in one part of the course, and the tests that need attention. A click on the score lists all of its tests. */
export function TestList({ stage }: { stage: CoursePart }) {
  const { status, says } = useTestSummary();
  const state = useEditorTestResults();
  const [isOpen, setOpen] = useState(false);
  const open = displayedTestOf(state);
  const notable = [...state.verdicts.values()].filter((each) => each === open || (open === null && each.finding !== null));
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <Tests>
      <button type="button" className={styles.group} data-tests={status} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <StatusMark status={status} />
        <strong aria-live="polite">{says}</strong>
        <Chevron size={14} aria-hidden />
      </button>
      {!isOpen ? (
        <Rows tests={notable} isFixed />
      ) : stage === 'holdOut' ? (
        <Groups />
      ) : (
        <Rows tests={[...listed(coursePartSpecTests[stage]), ...regressionTestsOf(state.verdicts)]} />
      )}
    </Tests>
  );
}

export function Tests({ children }: { children: ReactNode }) {
  const { testList, column } = useWriteRaftWords();
  const waits = useEditorSyncState(({ checked }) => checked?.runs === false);
  return (
    <section className={styles.tests} role="group" aria-label={testList.title} data-stale={useEditorTestResults().isStale || undefined}>
      {children}
      {waits && <p className={styles.waits}>{column.waits}</p>}
    </section>
  );
}

const regressionTestsOf = (verdicts: ReadonlyMap<string, TestVerdict>) => [...verdicts.values()].filter(({ test }) => test === 'kept');

/** Lists all tests, in groups. */
export function Groups() {
  const { testList: words, tests } = useWriteRaftWords();
  return [
    ...courseParts.map((each) => ({ name: tests.stages[each], tests: listed(coursePartSpecTests[each]) })),
    ...Object.entries(labTestsByPart).map(([part, ids]) => ({ name: words.lab(part), tests: listed(ids) })),
    { name: words.properties, tests: listed(determinismAndFuzzTests) },
    { name: words.kept, tests: regressionTestsOf(useEditorTestResults().verdicts) },
  ].map((group) => group.tests.length > 0 && <Group key={group.name} {...group} />);
}

/** Renders a collapsible group of tests. While collapsed, it shows only failures and remarks. */
function Group({ name, tests }: { name: string; tests: readonly ListedTest[] }) {
  const words = useWriteRaftWords().testList;
  const { verdicts, isStale } = useEditorTestResults();
  const [isOpen, setOpen] = useState(false);
  // Choose the rows by their last known status, even if it is stale, so that nothing moves while the user types.
  const lastStatus = (test: ListedTest): TestStatus => statusOf(verdicts.get(testKeyOf(test)), false);
  const statuses = tests.map(lastStatus);
  const tally = countTestStatuses(tests.flatMap((test) => verdicts.get(testKeyOf(test)) ?? []));
  const worst = (['failed', 'running', 'waiting', 'remark', 'passed'] as const).find((status) => statuses.includes(status)) ?? 'skipped';
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <div>
      <button type="button" className={styles.group} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <StatusMark status={isStale ? 'stale' : worst} />
        <strong>{name}</strong>
        <span>{words.tally(tally, tests.length)}</span>
        <Chevron size={14} aria-hidden />
      </button>
      <Rows tests={tests.filter((test) => isOpen || ['failed', 'remark'].includes(lastStatus(test)))} />
    </div>
  );
}

/** With `isFixed`, the list has no other failure to choose, so a failure isn't a button. A click on a remark plays its run. */
function Rows({ tests, isFixed = false }: { tests: readonly ListedTest[]; isFixed?: boolean }) {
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
        const isRemark = statusOf(verdict, false) === 'remark';
        const skipped = verdict?.status === 'skipped' ? words.finding(verdict) : null;
        const head = (
          <>
            <StatusMark status={status} />
            <span>{test.name ?? words.title(test.test)}</span>
          </>
        );
        return (
          <li key={key} className={styles.test} data-status={status} data-open={verdict === open || undefined} data-test={test.test}>
            {isRemark || (opens && !isFixed) ? (
              <button
                type="button"
                className={styles.row}
                aria-expanded={isRemark ? undefined : verdict === open}
                onClick={() => void (isRemark ? getTestRunner(page).play(verdict) : getTestRunner(page).selectTest(key))}
              >
                {head}
              </button>
            ) : (
              <p className={styles.row}>{head}</p>
            )}
            {verdict !== undefined && (verdict === open || isRemark) && <FailureDetails verdict={verdict} isStale={state.isStale} />}
            {test.name !== undefined && <RemoveTestButton name={test.name} />}
            {skipped !== null && (
              <p className={styles.remark}>
                <RichTextView noLinks text={joinTexts([skipped.should, skipped.did])} />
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

/** Explains a test's failure or remark, with a link to the line at fault. */
export function FailureDetails({ verdict, isStale }: { verdict: TestVerdict; isStale: boolean }) {
  const { tests, testList: words } = useWriteRaftWords();
  const isRemark = verdict.status === 'passed';
  const isStart = useEditorState(({ open, text }) => !isRemark && open?.place !== undefined && open.start === text);
  const isOnStage = useClusterState(({ title }) => title === tests.titleOf(verdict));
  const place = useRef<HTMLDListElement>(null);
  // Don't scroll while the starter code is unchanged, so that the list begins at its top.
  useEffect(() => {
    if (!isStart && !isRemark) place.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [isStart, isRemark]);
  const text = tests.finding(verdict);
  // Hide the line number for starter code, where it would point to code that the user didn't write or give away a planted flaw.
  // Hide it after an edit too, since the line may have moved.
  // A phone has no room for the link, and marks the line in *Code*.
  const line = useLayoutState((state) => state.phone) || isStart || isStale ? null : (verdict.finding?.line ?? null);
  if (text === null) return null;
  return (
    <>
      {!isOnStage && <p className={styles.otherRun}>{words.otherRun}</p>}
      <dl ref={place} className={styles.finding}>
        {(['should', 'did', 'why'] as const).map(
          (part) =>
            text[part].length > 0 && (
              <div key={part}>
                <dt>
                  {tests.headings[part]} {part === 'why' && <span className={styles.severity}>{text.harm}</span>}
                </dt>
                <dd>
                  <RichTextView noLinks text={text[part]} />{' '}
                  {part === 'did' && line !== null && (
                    <button type="button" onClick={() => goToLine(line)}>
                      {words.line(line, verdict.finding?.blame)}
                    </button>
                  )}
                </dd>
              </div>
            ),
        )}
      </dl>
    </>
  );
}

/** Plays the run of the failure that the list explains. Renders nothing if no test fails. */
export function ReplayTestButton() {
  const page = usePage();
  const { play: label } = useWriteRaftWords().testList;
  if (displayedTestOf(useEditorTestResults()) === null) return null;
  return (
    <Button look="strong" title="Ctrl Enter" onClick={() => void getTestRunner(page).play()}>
      {label}
    </Button>
  );
}

/** Shows under the code editor how many tests pass, unless a task does. A click opens the column that lists them. */
export function TestsStatus() {
  const { text: gradedSource } = useTestResults();
  const { status, says } = useTestSummary();
  const isRule = useClusterState(({ setup }) => setup.cluster.code?.rule !== undefined);
  const place = useEditorState(({ open }) => open?.place);
  const isListed = useEditorState(({ column }) => place !== undefined && column !== null && column !== 'found');
  if (isRule || isListed || gradedSource === null) return null;
  const open = (): void => {
    showEditorColumn(testsColumnOfExercise(place));
    showStage();
  };
  return (
    <button type="button" className={styles.status} data-tests={status} onClick={open}>
      <StatusMark status={status} />
      <span aria-live="polite">{says}</span>
    </button>
  );
}
