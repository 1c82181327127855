/**
 * The components that the fuzz panel and the editor's rail share to present a counterexample: its key moments, notes on its
 * origin, and buttons to play, compare and export it.
 */
import { ChevronDown, Play } from 'lucide-react';
import { use } from 'react';
import { findBug } from '../../../bugs/zoo.ts';
import type { KeyMoment, FuzzCounterexample } from '../../../fuzzer/huntFind.ts';
import { formatScenario } from '../../../scenarios/export/export.ts';
import { counterexampleToPlaywrightTest } from '../../../session/driving/testText.ts';
import { counterexampleToLink } from '../../../session/links/findExports.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { Menu } from '../../components/Menu.tsx';
import type { MenuAction } from '../../components/menuEntry.ts';
import { Said } from '../../components/Said.tsx';
import { saveScenario, scenarioFileName, toClipboard } from '../../state/files.ts';
import { loadWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { showTab } from '../../state/uiStore.ts';
import { huntStore, showFind, showWithout, useHunt } from './huntStore.ts';
import styles from './FindParts.module.css';

export const useHuntWords = () => use(loadWords('hunt'));

/** The numbered badge of a counterexample's key moment. The rail, the code editor and the timeline all use the same numbers. */
export function MomentNumber({ number, small = false }: { number: number; small?: boolean }) {
  return (
    <span className={styles.number} data-small={small || undefined}>
      {number}
    </span>
  );
}

/**
 * Returns a function that opens `counterexample` on the stage with its faulty code or bug, unless it is already open that way.
 * The function resolves to whether the counterexample is open.
 */
export function useShowing(find: FuzzCounterexample): () => Promise<boolean> {
  const page = usePage();
  const words = useHuntWords();
  return async () => {
    const { staged } = huntStore.getState();
    if (staged?.find === find && !staged.isWithout) return true;
    const isShown = await showFind(page, find, words.runTitle(find));
    if (!isShown) page.notify('bad', words.find.notOpened);
    return isShown;
  };
}

export function Moments({ find }: { find: FuzzCounterexample }) {
  const page = usePage();
  const words = useHuntWords();
  const show = useShowing(find);
  const isStaged = useHunt(({ staged }) => staged?.find === find && !staged.isWithout);
  const at = useClusterState(({ frame }) => (isStaged ? find.moments.find(({ event }) => event.id === frame.eventCount) : undefined));
  const go = async (moment: KeyMoment): Promise<void> => {
    if (!(await show())) return;
    page.pause();
    page.first.seekEvent(moment.event.id);
  };
  if (find.moments.length === 0) return null;
  return (
    <ol className={styles.moments} aria-label={words.find.moments}>
      {find.moments.map((moment, i) => {
        const { title, detail } = words.moment(find, moment);
        return (
          <li key={moment.event.id}>
            <button
              type="button"
              className={styles.moment}
              data-part={moment.part}
              aria-current={at === moment}
              onClick={() => void go(moment)}
            >
              <MomentNumber number={i + 1} />
              <span>
                <span className={styles.title}>
                  <Said text={title} still />
                </span>
                <span className={styles.detail}>
                  <Said text={detail} still /> {moment.line !== null && <span className={styles.line}>{words.find.line(moment.line)}</span>}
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
export function FindNotes({ find }: { find: FuzzCounterexample }) {
  const words = useHuntWords();
  const { bugs, nodes } = find.run.cluster;
  const bug = findBug(find.similarBug ?? bugs[0] ?? '');
  return (
    <div className={styles.notes}>
      {bug !== null && (
        <p>
          {find.similarBug !== null && words.find.alike(bug.name)} {words.find.seenIn(bug.seenIn)}
        </p>
      )}
      <p>
        {words.origin(find)} {nodes.some(({ term }) => term > 0) && words.find.prepared}
      </p>
    </div>
  );
}

export function PlayFind({ find }: { find: FuzzCounterexample }) {
  const page = usePage();
  const words = useHuntWords().find;
  const show = useShowing(find);
  const isStaged = useHunt(({ staged }) => staged?.find === find);
  const press = async (): Promise<void> => {
    if (!isStaged && !(await show())) return;
    showTab('phone', 'stage');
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
export function PaperButtons({ find }: { find: FuzzCounterexample }) {
  const page = usePage();
  const words = useHuntWords();
  const show = useShowing(find);
  const isWithout = useHunt(({ staged }) => staged?.find === find && staged.isWithout);
  const isCompared = usePageState(({ second }) => second !== null);
  const { bugs, code } = find.run.cluster;
  if (bugs.length === 0 && code === undefined) return null;
  const toggle = async (): Promise<void> => {
    if ((await show()) && !isWithout) await showWithout(page, find, words.find.withoutTitle(find));
  };
  const compare = async (): Promise<void> => {
    if (await show()) await page.compare(code === undefined ? { bugs: [] } : { bugs: [], core: true });
  };
  return (
    <>
      <Button onClick={() => void toggle()}>{isWithout ? words.find.with : words.find.without}</Button>
      {!isCompared && <Button onClick={() => void compare()}>{words.find.sideBySide}</Button>}
    </>
  );
}

export function KeepMenu({ find, label }: { find: FuzzCounterexample; label: string }) {
  const page = usePage();
  const words = useHuntWords();
  const name = words.runTitle(find);
  const copy = (text: string): void =>
    void toClipboard(text).then(
      () => page.notify('good', words.find.copied),
      () => page.notify('bad', words.find.notCopied),
    );
  const scenario = (): string => formatScenario({ ...find.scenario, name, description: plainText(words.harm(find)) });
  const entries: MenuAction[] = [
    { label: words.find.copyLink, run: () => copy(new URL(counterexampleToLink(find, name), location.href).href) },
    { label: words.find.download, run: () => saveScenario(scenario(), scenarioFileName(name, find.run.seed)) },
    { label: words.find.copyTest, run: () => copy(counterexampleToPlaywrightTest(find, name)) },
  ];
  return (
    <Menu
      label={label}
      entries={entries}
      trigger={
        <Button>
          {label} <ChevronDown size={13} aria-hidden />
        </Button>
      }
    />
  );
}
