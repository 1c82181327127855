/**
 * The background fuzzer's UI beside the code editor: a status line that shows its progress, and a column that explains the
 * counterexample that it found.
 */
import { Check, CircleAlert, X } from 'lucide-react';
import { Fragment, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { type FuzzCounterexample, markOfBlame } from '../../../fuzzer/fuzzTypes.ts';
import { isAllowedByPaper, isHarmlessViolation } from '../../../fuzzer/severity.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { CatalogueChunkWords } from '../../../i18n/catalogue.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { RichTextView, LiveAnnouncement } from '../../components/RichTextView.tsx';
import { editorStore, type EditorLineMark, setEditorMarks, showEditorColumn, useEditorState } from '../../state/editor/editorStore.ts';
import {
  deleteRegressionTest,
  isTestOfCounterexample,
  saveRegressionTest,
  useRegressionTests,
} from '../../state/editor/regressionTests.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { previewStore } from '../../state/runPreview.ts';
import { uiStore, showPanelBesideStage } from '../../state/uiStore.ts';
import { showStage } from '../../state/frameParts.ts';
import { getBackgroundFuzzer, backgroundFuzzStore, useBackgroundFuzz } from './backgroundFuzzer.ts';
import {
  CounterexampleOriginInfo,
  ExportCounterexampleMenu,
  KeyMomentBadge,
  KeyMomentList,
  CorrectRaftComparisonButtons,
  PlayCounterexampleButton,
  useFuzzerUiTexts,
} from './CounterexampleParts.tsx';
import { returnToPreviousRun, fuzzStore, showCounterexample, useFuzzStore } from './fuzzStore.ts';
import styles from './CounterexampleColumn.module.css';

type FuzzWords = CatalogueChunkWords<'hunt'>;

const COLUMN = 'found';
/** The columns in which the user's code isn't meant to be a complete Raft yet, so it isn't fuzzed. */
const INCOMPLETE_CODE_COLUMNS: readonly (string | null)[] = ['course', 'rule'];

/** The column that was open before the counterexample column replaced it. */
let previousColumn: string | null = null;

async function openCounterexampleColumn(page: PageController, words: FuzzWords): Promise<void> {
  const { counterexample } = backgroundFuzzStore.getState();
  const { column } = editorStore.getState();
  if (column !== COLUMN) previousColumn = column;
  if (counterexample === null) return;
  if (!(await showCounterexample(page, counterexample, words.runTitle(counterexample)))) return page.notify('bad', words.find.notOpened);
  showEditorColumn(COLUMN);
  showPanelBesideStage('code');
  showStage();
}

/**
 * The status line of the fuzzer that tests the user's code in the background. Also keeps the fuzzer working on the editor's code
 * for as long as it is mounted.
 */
export function BackgroundFuzzStatus() {
  const page = usePage();
  const words = useFuzzerUiTexts();
  const name = useEditorState(({ open }) => open?.name ?? null);
  const source = useEditorState(({ lastValidSource }) => lastValidSource);
  const isUnchanged = useEditorState(({ open, lastValidSource }) => lastValidSource === open?.start && open.name !== 'guest');
  const column = useEditorState((state) => state.column);
  const rule = useClusterState(({ setup }) => setup.cluster.code?.rule);
  const isStaged = useFuzzStore(({ staged }) => staged !== null);
  // A counterexample's run has its own nodes. While one is on the stage, keep fuzzing the nodes of the user's previous run.
  const previousNodes = useStore(previewStore, ({ returnTo }) => returnTo.fuzzer?.run.setup.cluster.code?.nodes?.join());
  const currentNodes = useClusterState(({ setup }) => setup.cluster.code?.nodes?.join());
  // No node runs the code in a replay by the correct rules, which a reload or a link can reopen. Then fuzz it on all nodes.
  const nodes = (isStaged ? previousNodes : currentNodes) || undefined;
  const shouldFuzz = rule === undefined && !INCOMPLETE_CODE_COLUMNS.includes(column);
  const { phase, failure, runCounts, counterexample, isStale } = useBackgroundFuzz();
  useEffect(() => {
    const code = shouldFuzz && source !== null ? { text: source, ...(nodes !== undefined && { nodes: nodes.split(',') }) } : null;
    getBackgroundFuzzer().setCode(name, code, isUnchanged);
  }, [name, source, nodes, shouldFuzz, isUnchanged]);
  useEffect(() => () => getBackgroundFuzzer().setCode(null, null, false), []);
  useEffect(() => {
    if (counterexample === null || isStale || !shouldFuzz || column === COLUMN) return undefined;
    const title = words.background.alarmTitle(counterexample);
    uiStore.setState({ alarm: { label: words.background.alarm, title, open: () => void openCounterexampleColumn(page, words) } });
    return () => uiStore.setState({ alarm: null });
  }, [page, words, counterexample, isStale, shouldFuzz, column]);
  if (!shouldFuzz) return null;
  const backgroundWords = words.background;
  const shownPhase = isStale ? 'stale' : phase;
  const sentences: Record<string, string> = {
    stale: backgroundWords.waits,
    stopped: failure?.is === 'failed' ? backgroundWords.failed(failure.error) : backgroundWords.stuck,
    shrinking: backgroundWords.shrinks,
  };
  const sentence = sentences[shownPhase] ?? (runCounts.runs === 0 ? backgroundWords.waits : backgroundWords.status(runCounts));
  return (
    <div className={styles.status} data-testid="hunt-status" data-phase={shownPhase}>
      <LiveAnnouncement text={counterexample === null ? '' : backgroundWords.broken(counterexample)} minIntervalMs={3000} />
      {counterexample === null ? (
        <span className="clip">{sentence}</span>
      ) : (
        <button type="button" className={styles.broken} onClick={() => void openCounterexampleColumn(page, words)}>
          <CircleAlert size={13} aria-hidden />
          <span className="clip">{isStale ? backgroundWords.earlier(counterexample) : backgroundWords.broken(counterexample)}</span>
        </button>
      )}
      {counterexample === null && (shownPhase === 'resting' || shownPhase === 'stopped') && (
        <button type="button" className={styles.more} onClick={() => getBackgroundFuzzer().keepLooking()}>
          {phase === 'stopped' ? backgroundWords.tryAgain : backgroundWords.more}
        </button>
      )}
    </div>
  );
}

export function CounterexampleColumn() {
  const page = usePage();
  const words = useFuzzerUiTexts();
  const { phase, counterexample: newest, fixed, stillFails, isStale } = useBackgroundFuzz();
  const staged = useFuzzStore((state) => state.staged);
  const backgroundWords = words.background;
  // Keep showing the counterexample that the user opened, even if the fuzzer has since found a better one.
  const isFixed = fixed !== null && (newest === null || staged?.isOutdated === true);
  const counterexample = isFixed ? null : (staged?.counterexample.run.cluster.code && staged.counterexample) || newest;
  const hasSearched = !isStale && (phase === 'resting' || phase === 'stopped');
  const header = useRef<HTMLElement>(null);
  // The button that opened the column may be gone. The focus would then return to the editor, which doesn't scroll while it has it.
  useEffect(() => header.current?.focus({ preventScroll: true }), []);
  const leave = async (): Promise<void> => {
    showEditorColumn(previousColumn);
    if (fuzzStore.getState().staged !== null) await returnToPreviousRun(page);
  };
  return (
    <div className={styles.column} data-testid="found" data-stale={isStale || undefined}>
      <div className={styles.scroll}>
        <header ref={header} tabIndex={-1} data-heading className={styles.head} aria-live="polite">
          <p className={styles.kicker}>{backgroundWords.found}</p>
          <IconButton label={backgroundWords.close} className={styles.close} onClick={() => void leave()}>
            <X size={15} />
          </IconButton>
          {isFixed && <FixedNotice counterexample={fixed} isStale={isStale} />}
          {counterexample === null && !isFixed && <p>{hasSearched ? backgroundWords.nothing : backgroundWords.waits}</p>}
          {counterexample !== null && (
            <>
              <h2>{plainText(words.title(counterexample))}</h2>
              <p>{words.blame(counterexample) ?? <RichTextView text={words.harm(counterexample)} noLinks />}</p>
              {counterexample.blame !== null &&
                counterexample.moments.every(({ event, divergence }) => event.id !== counterexample.event || divergence !== null) && (
                  <p className={styles.harm}>
                    <RichTextView text={words.harm(counterexample)} noLinks />
                  </p>
                )}
              {(isStale || stillFails) && <p className={styles.still}>{isStale ? backgroundWords.checking : backgroundWords.still}</p>}
            </>
          )}
          {!isFixed && !isStale && <StageViolationNote isFixed={false} />}
        </header>
        {counterexample !== null && <CounterexampleDetails counterexample={counterexample} />}
        {newest !== null && newest !== counterexample && (
          <div className={styles.buttons}>
            <Button onClick={() => void openCounterexampleColumn(page, words)}>
              {isFixed ? backgroundWords.next(newest) : backgroundWords.better(newest)}
            </Button>
          </div>
        )}
      </div>
      <footer className={styles.foot}>
        {staged !== null && <Button onClick={() => void leave()}>{words.find.back}</Button>}
        {counterexample !== null && <PlayCounterexampleButton counterexample={counterexample} />}
      </footer>
    </div>
  );
}

function FixedNotice({ counterexample, isStale }: { counterexample: FuzzCounterexample; isStale: boolean }) {
  const words = useFuzzerUiTexts();
  // In a timed run, almost any change shifts the later events, so the steps may pass without ever reaching the failing situation.
  const isTimed = counterexample.run.network.mode === 'timed';
  return (
    <>
      {isStale || isTimed ? (
        <h2>{isStale ? words.background.changed : words.background.passes}</h2>
      ) : (
        <h2 className={styles.fixed}>
          <Check size={18} aria-hidden /> {words.background.fixed}
        </h2>
      )}
      <p>{isStale ? words.background.checking : words.background.isFixed(counterexample)}</p>
      {isTimed && !isStale && <p>{words.background.mayBeTiming}</p>}
      <p className={styles.harm}>{words.background.was(plainText(words.title(counterexample)))}</p>
      {!isStale && <StageViolationNote isFixed />}
      <div className={styles.after}>
        <SaveAsTestButton counterexample={counterexample} />
      </div>
    </>
  );
}

/** Explains a violation that the stage shows in red, but that the fuzzer's verdict beside it doesn't count. */
function StageViolationNote({ isFixed }: { isFixed: boolean }) {
  const words = useFuzzerUiTexts().background;
  const isStaged = useFuzzStore(({ staged }) => staged !== null);
  const sentence = useClusterState(({ frame }) => {
    const violations = frame.invariants.flatMap(({ violation }) => violation ?? []).toSorted((a, b) => a.event - b.event);
    const failure = violations.find((each) => !isAllowedByPaper(each) && !isHarmlessViolation(each));
    if (isFixed && failure !== undefined) return words.otherRunFails(failure.property);
    const [first] = violations;
    return first === undefined || first === failure ? null : words.harmless(first.property);
  });
  return isStaged && sentence !== null && <p className={styles.harm}>{sentence}</p>;
}

function CounterexampleDetails({ counterexample }: { counterexample: FuzzCounterexample }) {
  const words = useFuzzerUiTexts();
  const usesPaperRules = useFuzzStore(({ staged }) => staged?.usesPaperRules === true);
  const isCurrent = useEditorState(({ text }) => text === counterexample.run.cluster.code?.text);
  // Except at the failure, the editor follows the events, so that each key moment shows its own lines.
  const suspectLine = useClusterState(({ frame }) => (frame.eventCount === counterexample.event ? counterexample.blame?.line : undefined));
  useEffect(() => {
    // Mark lines only while the source is unchanged, because any edit may move them.
    if (!isCurrent) return undefined;
    setEditorMarks(COLUMN, { lines: lineMarks(counterexample), head: <LineMarksLegend counterexample={counterexample} />, suspectLine });
    return () => setEditorMarks(COLUMN, null);
  }, [counterexample, isCurrent, suspectLine]);
  return (
    <>
      <KeyMomentList counterexample={counterexample} />
      <div className={styles.buttons}>
        <CorrectRaftComparisonButtons counterexample={counterexample} />
        <SaveAsTestButton counterexample={counterexample} />
        <ExportCounterexampleMenu counterexample={counterexample} label={words.find.share} />
      </div>
      {usesPaperRules && <p className={styles.without}>{words.find.isWithout}</p>}
      <CounterexampleOriginInfo counterexample={counterexample} />
    </>
  );
}

function SaveAsTestButton({ counterexample }: { counterexample: FuzzCounterexample }) {
  const words = useFuzzerUiTexts();
  const name = useEditorState(({ open }) => open?.name ?? '');
  const isSaved = useRegressionTests(name).some((test) => isTestOfCounterexample(test, counterexample.kept));
  const toggle = (): void =>
    isSaved
      ? deleteRegressionTest(name, counterexample.kept)
      : saveRegressionTest(name, { name: words.testName(counterexample), find: counterexample.kept });
  return (
    <Button
      aria-pressed={isSaved}
      icon={isSaved && <Check size={13} />}
      title={isSaved ? words.find.keptTitle : undefined}
      onClick={toggle}
    >
      {isSaved ? words.find.kept : words.find.keepTest}
    </Button>
  );
}

function lineMarks({ moments, blame }: FuzzCounterexample): EditorLineMark[] {
  const lines = new Set([...moments.map(({ line }) => line), blame?.line ?? null].filter((line) => line !== null));
  return [...lines].map((line) => {
    const numbers = moments.flatMap((moment, i) => (moment.line === line ? [<KeyMomentBadge key={i} number={i + 1} small />] : []));
    return {
      line,
      tone: (line === blame?.line && markOfBlame(blame)?.tone) || 'decided',
      ...(numbers.length > 0 && { lane: <span className={styles.lane}>{numbers}</span> }),
    };
  });
}

function LineMarksLegend({ counterexample }: { counterexample: FuzzCounterexample }) {
  const words = useFuzzerUiTexts().find;
  return (
    <span className={styles.marksHead}>
      <strong>{words.ran}</strong>
      {counterexample.moments.map(({ part, line }, i) =>
        line === null ? null : (
          <Fragment key={i}>
            <KeyMomentBadge number={i + 1} small />
            <span>{words.parts[part]}</span>
          </Fragment>
        ),
      )}
    </span>
  );
}
