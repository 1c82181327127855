/**
 * The background fuzzer's UI beside the code editor: a status line that shows its progress, and a rail that explains the
 * counterexample that it found.
 */
import { Check, CircleAlert, X } from 'lucide-react';
import { Fragment, useEffect } from 'react';
import type { FuzzCounterexample } from '../../../fuzzer/huntFind.ts';
import type { Page } from '../../../session/contract/page.ts';
import type { WordsOf } from '../../../i18n/catalogue.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { Said, Spoken } from '../../components/Said.tsx';
import { deskStore, type LineMark, markLines, showRail, useDesk } from '../../state/editor/desk.ts';
import { dropTest, isSameTest, keepTest, useKeptTests } from '../../state/editor/keptTests.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { showTab, uiStore } from '../../state/uiStore.ts';
import { backgroundHunt, backgroundStore, useBackground } from './backgroundHunt.ts';
import { FindNotes, KeepMenu, MomentNumber, Moments, PaperButtons, PlayFind, useHuntWords } from './FindParts.tsx';
import { backToOwnRun, huntStore, showFind, useHunt } from './huntStore.ts';
import styles from './FoundRail.module.css';

type HuntWords = WordsOf<'hunt'>;

const RAIL = 'found';
/** The rails in which the user's code isn't meant to be a complete Raft yet, so it isn't fuzzed. */
const UNFINISHED: readonly (string | null)[] = ['course', 'rule'];

/** The rail that was open before the counterexample rail replaced it. */
let railBefore: string | null = null;

async function openFound(page: Page, words: HuntWords): Promise<void> {
  const { find } = backgroundStore.getState();
  const { rail } = deskStore.getState();
  if (rail !== RAIL) railBefore = rail;
  if (find === null) return;
  if (!(await showFind(page, find, words.runTitle(find)))) return page.notify('bad', words.find.notOpened);
  showRail(RAIL);
  showTab('right', 'code');
  showTab('phone', 'rail');
}

/** The status line of the background fuzzer. Also keeps the fuzzer working on the editor's code for as long as it is mounted. */
export function HuntStatus() {
  const page = usePage();
  const words = useHuntWords();
  const name = useDesk(({ open }) => open?.name ?? null);
  const text = useDesk(({ whole }) => whole);
  const isOurs = useDesk(({ open, whole }) => whole === open?.start && open.name !== 'guest');
  const rail = useDesk((state) => state.rail);
  const rule = useClusterState(({ setup }) => setup.cluster.code?.rule);
  const isStaged = useHunt(({ staged }) => staged !== null);
  // A counterexample's run has its own nodes. While one is on the stage, keep fuzzing the nodes of the user's previous run.
  const left = useHunt((state) => state.left?.setup.cluster.code?.nodes?.join());
  const shown = useClusterState(({ setup }) => setup.cluster.code?.nodes?.join());
  const nodes = isStaged ? left : shown;
  const hunts = rule === undefined && !UNFINISHED.includes(rail) && nodes !== '';
  const { phase, evidence, find, isStale } = useBackground();
  useEffect(() => {
    const code = hunts && text !== null ? { text, ...(nodes !== undefined && { nodes: nodes.split(',') }) } : null;
    backgroundHunt().follow(name, code, isOurs);
  }, [name, text, nodes, hunts, isOurs]);
  useEffect(() => () => backgroundHunt().follow(null, null, false), []);
  useEffect(() => {
    if (find === null || isStale || !hunts || rail === RAIL) return undefined;
    const title = words.background.alarmTitle;
    uiStore.setState({ alarm: { label: words.label(find), title, open: () => void openFound(page, words) } });
    return () => uiStore.setState({ alarm: null });
  }, [page, words, find, isStale, hunts, rail]);
  if (!hunts) return null;
  const said = words.background;
  const shownPhase = isStale ? 'stale' : phase;
  const sentences: Record<string, string> = { stale: said.waits, stuck: said.stuck, shrinking: said.shrinks };
  const sentence = sentences[shownPhase] ?? (evidence.runs === 0 ? said.waits : said.status(evidence));
  return (
    <div className={styles.status} data-testid="hunt-status" data-phase={shownPhase}>
      <Spoken text={find === null ? '' : said.broken(find)} quietMs={3000} />
      {find === null ? (
        <span className="clip">{sentence}</span>
      ) : (
        <button type="button" className={styles.broken} onClick={() => void openFound(page, words)}>
          <CircleAlert size={13} aria-hidden />
          <span className="clip">{isStale ? said.earlier(find) : said.broken(find)}</span>
        </button>
      )}
      {find === null && (shownPhase === 'resting' || shownPhase === 'stuck') && (
        <button type="button" className={styles.more} onClick={() => backgroundHunt().keepLooking()}>
          {phase === 'stuck' ? said.tryAgain : said.more}
        </button>
      )}
    </div>
  );
}

export function FoundRail() {
  const page = usePage();
  const words = useHuntWords();
  const { find: newest, mended, still, isStale } = useBackground();
  const staged = useHunt((state) => state.staged);
  const said = words.background;
  // Keep showing the counterexample that the user opened, even if the fuzzer has since found a better one.
  const isMended = mended !== null && (newest === null || staged?.find.moments.length === 0);
  const find = isMended ? null : (staged?.find.run.cluster.code && staged.find) || newest;
  const leave = async (): Promise<void> => {
    showRail(railBefore);
    if (huntStore.getState().staged !== null) await backToOwnRun(page);
  };
  return (
    <div className={styles.rail} data-testid="found" data-stale={isStale || undefined}>
      <div className={styles.scroll}>
        <header className={styles.head} aria-live="polite">
          <p className={styles.kicker}>{said.found}</p>
          <IconButton label={said.close} className={styles.close} onClick={() => void leave()}>
            <X size={15} />
          </IconButton>
          {isMended && <Mended find={mended} isStale={isStale} />}
          {find === null && !isMended && <p>{isStale ? said.waits : said.nothing}</p>}
          {find !== null && (
            <>
              <h2>{plainText(words.title(find))}</h2>
              <p>{words.blame(find) ?? <Said text={words.harm(find)} still />}</p>
              {find.blame !== null && find.moments.every(({ event, divergence }) => event.id !== find.event || divergence !== null) && (
                <p className={styles.harm}>
                  <Said text={words.harm(find)} still />
                </p>
              )}
              {(isStale || still) && <p className={styles.still}>{isStale ? said.checking : said.still}</p>}
            </>
          )}
        </header>
        {find !== null && <Found find={find} />}
        {newest !== null && newest !== find && (
          <div className={styles.buttons}>
            <Button onClick={() => void openFound(page, words)}>{isMended ? said.next(newest) : said.better(newest)}</Button>
          </div>
        )}
      </div>
      <footer className={styles.foot}>
        {staged !== null && <Button onClick={() => void leave()}>{words.find.back}</Button>}
        {find !== null && <PlayFind find={find} />}
      </footer>
    </div>
  );
}

function Mended({ find, isStale }: { find: FuzzCounterexample; isStale: boolean }) {
  const words = useHuntWords();
  return (
    <>
      <h2 className={styles.mended}>
        {!isStale && <Check size={18} aria-hidden />} {isStale ? words.background.changed : words.background.mended}
      </h2>
      <p>{isStale ? words.background.checking : words.background.isMended(find)}</p>
      <p className={styles.harm}>{words.background.was(plainText(words.title(find)))}</p>
      <div className={styles.after}>
        <KeepTest find={find} />
      </div>
    </>
  );
}

function Found({ find }: { find: FuzzCounterexample }) {
  const words = useHuntWords();
  const isWithout = useHunt(({ staged }) => staged?.isWithout === true);
  const isCurrent = useDesk(({ text }) => text === find.run.cluster.code?.text);
  useEffect(() => {
    // Mark lines only while the source is unchanged, because any edit may move them.
    if (!isCurrent) return undefined;
    markLines(RAIL, { lines: lineMarks(find), head: <MarksHead find={find} /> });
    return () => markLines(RAIL, null);
  }, [find, isCurrent]);
  return (
    <>
      <Moments find={find} />
      <div className={styles.buttons}>
        <PaperButtons find={find} />
        <KeepTest find={find} />
        <KeepMenu find={find} label={words.find.share} />
      </div>
      {isWithout && <p className={styles.without}>{words.find.isWithout}</p>}
      <FindNotes find={find} />
    </>
  );
}

function KeepTest({ find }: { find: FuzzCounterexample }) {
  const words = useHuntWords();
  const name = useDesk(({ open }) => open?.name ?? '');
  const isKept = useKeptTests(name).some((test) => isSameTest(test, find.kept));
  const toggle = (): void => (isKept ? dropTest(name, find.kept) : keepTest(name, { name: words.testName(find), find: find.kept }));
  return (
    <Button aria-pressed={isKept} icon={isKept && <Check size={13} />} title={isKept ? words.find.keptTitle : undefined} onClick={toggle}>
      {isKept ? words.find.kept : words.find.keepTest}
    </Button>
  );
}

function lineMarks({ moments, blame }: FuzzCounterexample): LineMark[] {
  const lines = new Set([...moments.map(({ line }) => line), blame?.line ?? null].filter((line) => line !== null));
  return [...lines].map((line) => {
    const numbers = moments.flatMap((moment, i) => (moment.line === line ? [<MomentNumber key={i} number={i + 1} small />] : []));
    const isBlamed = line === blame?.line;
    return {
      line,
      tone: isBlamed ? 'blamed' : 'decided',
      ...(numbers.length > 0 && { lane: <span className={styles.lane}>{numbers}</span> }),
    };
  });
}

function MarksHead({ find }: { find: FuzzCounterexample }) {
  const words = useHuntWords().find;
  return (
    <span className={styles.marksHead}>
      <strong>{words.ran}</strong>
      {find.moments.map(({ part, line }, i) =>
        line === null ? null : (
          <Fragment key={i}>
            <MomentNumber number={i + 1} small />
            <span>{words.parts[part]}</span>
          </Fragment>
        ),
      )}
    </span>
  );
}
