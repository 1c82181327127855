/**
 * The components that the fuzz panel and the editor's side panel share to present a counterexample: its key events, remarks on
 * its origin, and buttons to play, compare and export it.
 */
import { Play } from 'lucide-react';
import { findKnownBug } from '../../../bugs/zoo.ts';
import type { CounterexampleKeyEvent, FuzzCounterexample } from '../../../fuzzer/fuzzTypes.ts';
import { counterexampleToPlaywrightTest, counterexampleToScenarioJson } from '../../../session/driving/counterexampleExport.ts';
import { counterexampleToLink } from '../../../session/links/counterexampleLink.ts';
import { Button } from '../../components/Button.tsx';
import type { MenuAction } from '../../components/menuEntry.ts';
import { RichTextView } from '../../components/RichTextView.tsx';
import { TextMenu } from '../../components/Controls.tsx';
import { downloadScenario, scenarioFileName, copyToClipboard } from '../../state/files.ts';
import { useCatalogue } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { showStage } from '../../state/frameParts.ts';
import { fuzzStore, showCounterexample, replayWithCorrectRules, useFuzzStore } from './fuzzStore.ts';
import styles from './CounterexampleParts.module.css';
import { bugsInRun } from '../../../trace/run.ts';

export const useFuzzerUiTexts = () => useCatalogue('hunt');

/**
 * The numbered badge of one of the few events that explain a counterexample. The side panel, the code editor and the timeline all
 * use the same numbers.
 */
export function KeyMomentBadge({ number, small = false }: { number: number; small?: boolean }) {
  return (
    <span className={styles.number} data-small={small || undefined}>
      {number}
    </span>
  );
}

/**
 * Returns a function that opens the failing run `counterexample` in the cluster diagram with its faulty code or bug, unless it is
 * already open that way. The function resolves to whether the counterexample is open.
 */
export function useShowCounterexample(counterexample: FuzzCounterexample): () => Promise<boolean> {
  const page = usePage();
  const words = useFuzzerUiTexts();
  return async () => {
    const { staged } = fuzzStore.getState();
    if (staged?.counterexample === counterexample && !staged.usesPaperRules) return true;
    const isShown = await showCounterexample(page, counterexample, words.runTitle(counterexample));
    if (!isShown) page.notify('bad', words.find.notOpened);
    return isShown;
  };
}

export function KeyMomentList({ counterexample }: { counterexample: FuzzCounterexample }) {
  const page = usePage();
  const words = useFuzzerUiTexts();
  const show = useShowCounterexample(counterexample);
  const isStaged = useFuzzStore(({ staged }) => staged?.counterexample === counterexample && !staged.usesPaperRules);
  const at = useClusterState(({ frame }) =>
    isStaged ? counterexample.moments.find(({ event }) => event.id === frame.eventCount) : undefined,
  );
  const go = async (moment: CounterexampleKeyEvent): Promise<void> => {
    if (!(await show())) return;
    page.pause();
    page.first.seekEvent(moment.event.id);
  };
  if (counterexample.moments.length === 0) return null;
  return (
    <ol className={styles.moments} aria-label={words.find.moments}>
      {counterexample.moments.map((moment, i) => {
        const { title, detail } = words.moment(counterexample, moment);
        return (
          <li key={moment.event.id}>
            <button
              type="button"
              className={styles.moment}
              data-part={moment.part}
              aria-current={at === moment}
              onClick={() => void go(moment)}
            >
              <KeyMomentBadge number={i + 1} />
              <span>
                <span className={styles.title}>
                  <RichTextView text={title} noLinks />
                </span>
                <span className={styles.detail}>
                  <RichTextView text={detail} noLinks />{' '}
                  {moment.line !== null && <span className={styles.line}>{words.find.line(moment.line)}</span>}
                </span>
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** Shows which real implementations had the same bug, and which random run the counterexample was shrunk from. */
export function CounterexampleOriginInfo({ counterexample }: { counterexample: FuzzCounterexample }) {
  const words = useFuzzerUiTexts();
  const bug = findKnownBug(counterexample.similarBug ?? counterexample.run.cluster.bugs[0] ?? '');
  return (
    <div className={styles.notes}>
      {bug !== null && (
        <p>
          {counterexample.similarBug !== null && words.find.alike(bug.name)} {words.find.seenIn(bug.seenIn)}
        </p>
      )}
      <p>
        {words.origin(counterexample)} {words.conditions(counterexample)}
      </p>
    </div>
  );
}

export function PlayCounterexampleButton({ counterexample }: { counterexample: FuzzCounterexample }) {
  const page = usePage();
  const words = useFuzzerUiTexts().find;
  const show = useShowCounterexample(counterexample);
  const isStaged = useFuzzStore(({ staged }) => staged?.counterexample === counterexample);
  const press = async (): Promise<void> => {
    if (!isStaged && !(await show())) return;
    showStage();
    if (!isStaged) return;
    page.seekStart();
    page.play();
  };
  return (
    <Button look="strong" icon={isStaged && <Play size={13} fill="currentColor" />} onClick={() => void press()}>
      {isStaged ? words.play : words.show}
    </Button>
  );
}

/**
 * Buttons that replay a counterexample's steps with the paper's rules, either in place of the faulty run or side by side with it.
 * Renders nothing if the counterexample has neither a bug nor user code.
 */
export function CorrectRaftComparisonButtons({ counterexample }: { counterexample: FuzzCounterexample }) {
  const page = usePage();
  const words = useFuzzerUiTexts();
  const show = useShowCounterexample(counterexample);
  const usesPaperRules = useFuzzStore(({ staged }) => staged?.counterexample === counterexample && staged.usesPaperRules);
  const isCompared = usePageState(({ second }) => second !== null);
  const { cluster, commands } = counterexample.run;
  const { code } = cluster;
  const bugs = bugsInRun(cluster, commands);
  if (bugs.length === 0 && code === undefined) return null;
  const toggle = async (): Promise<void> => {
    if ((await show()) && !usesPaperRules) await replayWithCorrectRules(page, counterexample, words.find.withoutTitle);
  };
  const compare = async (): Promise<void> => {
    if (await show()) await page.compare(code === undefined ? { bugs: [] } : { bugs: [], core: true });
  };
  return (
    <>
      <Button onClick={() => void toggle()}>{usesPaperRules ? words.find.with : words.find.without}</Button>
      {!isCompared && <Button onClick={() => void compare()}>{words.find.sideBySide}</Button>}
    </>
  );
}

export function ExportCounterexampleMenu({ counterexample, label }: { counterexample: FuzzCounterexample; label: string }) {
  const page = usePage();
  const words = useFuzzerUiTexts();
  const texts = words.exported(counterexample);
  const { name } = texts;
  const copy = (text: string): void =>
    void copyToClipboard(text).then(
      () => page.notify('good', words.find.copied),
      () => page.notify('bad', words.find.notCopied),
    );
  const download = (): void => {
    downloadScenario(counterexampleToScenarioJson(counterexample, texts), scenarioFileName(name, counterexample.run.seed));
    if (texts.warning !== null) page.notify('info', texts.warning);
  };
  const entries: MenuAction[] = [
    { label: words.find.copyLink, run: () => copy(new URL(counterexampleToLink(counterexample, name), location.href).href) },
    { label: words.find.download, run: download },
    { label: words.find.copyTest, run: () => copy(counterexampleToPlaywrightTest(counterexample, texts)) },
  ];
  return (
    <TextMenu look="plain" label={label} entries={entries}>
      {label}
    </TextMenu>
  );
}
