// Renders the library's two sidebars: the table of contents, and suggestions for what to open next.

import { Bug, ChartScatter, ChevronRight, Columns2, FileText, FolderOpen, History } from 'lucide-react';
import { sketches } from 'virtual:sketches';
import type { PageController } from '../../../session/contract/page.ts';
import type { StoryLevel } from '../../../trace/scenario.ts';
import { Button } from '../../components/Button.tsx';
import { hasSavedLogs } from '../../state/importedLogs/importLogFiles.ts';
import { useImportedLogsState } from '../../state/importedLogs/importedLogsStore.ts';
import { useLibraryWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import type { StoryBookmarks } from '../../state/storyNavigation.ts';
import { showOverlayPage } from '../../state/mode.ts';
import { ViolatedPropertyTag, DifficultyLevel, type OpenLibraryRunHandler, TimelineThumbnail, StoryProgressBadge } from './LibraryCard.tsx';
import { daysAgo, findLastUnfinishedRun, type LibraryItem, type LibrarySection, findNextUnseenRun } from './librarySections.ts';
import styles from './LibrarySidebars.module.css';

const levels: readonly StoryLevel[] = [1, 2, 3];
const icons: Readonly<Record<string, typeof Bug>> = { zoo: Bug, sideBySide: Columns2 };

interface LibraryNavProps {
  readonly steps: readonly LibrarySection[];
  /** The number of runs saved in this browser. */
  readonly savedRunCount: number;
  readonly marks: StoryBookmarks;
  /** The id of the section that is in view. */
  readonly currentSection: string | null;
  readonly onGo: (id: string) => void;
  readonly onFile: () => void;
}

/**
 * Renders the table of contents: each section with how many of its runs have been seen, then links to files, experiments and
 * imported logs.
 */
export function LibraryNav({ steps, savedRunCount, marks, currentSection, onGo, onFile }: LibraryNavProps) {
  const { library: words, recent, app } = useLibraryWords();
  const page = usePage();
  const hasLogs = useImportedLogsState((state) => state.logs !== null) || hasSavedLogs();
  const rows = (some: readonly LibrarySection[]) =>
    some.map((step) => <Row key={step.id} step={step} marks={marks} shown={step.id === currentSection} onGo={onGo} />);
  return (
    <nav className={styles.nav} aria-label={words.course}>
      {savedRunCount > 0 && (
        <button
          type="button"
          className={`${styles.row} ${styles.recent}`}
          aria-current={currentSection === 'recent' || undefined}
          onClick={() => onGo('recent')}
        >
          <History size={15} aria-hidden />
          <span className={styles.title}>{recent.title}</span>
          <span className={styles.count}>{savedRunCount}</span>
        </button>
      )}
      <h2 className={styles.head}>{words.course}</h2>
      <ul>{rows(steps.filter(({ number }) => number !== null))}</ul>
      <h2 className={styles.head}>{words.more}</h2>
      <ul>{rows(steps.filter(({ number }) => number === null))}</ul>
      <h2 className={styles.head}>{words.own}</h2>
      <button type="button" className={styles.row} title={words.fromFileTitle} onClick={onFile}>
        <FolderOpen size={15} aria-hidden />
        {words.fromFile}
      </button>
      <button type="button" className={styles.row} onClick={() => showOverlayPage('numbers')}>
        <ChartScatter size={15} aria-hidden />
        {app.over.numbers}
      </button>
      {hasLogs && (
        <button type="button" className={styles.row} onClick={() => void openLogs(page)}>
          <FileText size={15} aria-hidden />
          {words.readLogs}
        </button>
      )}
      <ul className={styles.levels} aria-label={words.level.label}>
        {levels.map((level) => (
          <li key={level}>
            <DifficultyLevel level={level} /> <span aria-hidden>{words.level.named[level]}</span>
          </li>
        ))}
      </ul>
    </nav>
  );
}

async function openLogs(page: PageController): Promise<void> {
  const { restoreImportedLogs } = await import('../../state/importedLogs/importLogFiles.ts');
  if (await restoreImportedLogs(page)) showOverlayPage('foreign');
}

function Row({
  step: { id, number, title, items },
  marks,
  shown,
  onGo,
}: {
  step: LibrarySection;
  marks: StoryBookmarks;
  shown: boolean;
  onGo: (id: string) => void;
}) {
  const words = useLibraryWords().library;
  const Icon = icons[id];
  const seen = items.filter(({ key }) => marks[key]?.seen === true).length;
  return (
    <li>
      <button type="button" className={styles.row} aria-current={shown || undefined} onClick={() => onGo(id)}>
        {number !== null && <span className={styles.number}>{number}</span>}
        {Icon !== undefined && <Icon size={15} aria-hidden />}
        <span className={styles.title}>{title}</span>
        <span className={styles.count} aria-hidden>
          {words.seenOf(seen, items.length)}
        </span>
        <span className="spoken">{words.seenOfSpoken(seen, items.length)}</span>
      </button>
    </li>
  );
}

/**
 * Offers to resume the most recent narrated run that the user hasn't finished, or else to open the next unseen run of the course.
 * Renders nothing if all have been seen.
 */
export function ContinueStoryCard({
  steps,
  marks,
  onOpen,
}: {
  steps: readonly LibrarySection[];
  marks: StoryBookmarks;
  onOpen: OpenLibraryRunHandler;
}) {
  const words = useLibraryWords().library.goOn;
  const left = findLastUnfinishedRun(steps, marks);
  const item = left?.item ?? findNextUnseenRun(steps, marks);
  if (item === null) return null;
  const title = left !== null ? words.title : Object.keys(marks).length === 0 ? words.first : words.next;
  return (
    <section aria-label={title}>
      <h3 className={styles.onTitle}>{title}</h3>
      <div className={styles.card}>
        <TimelineThumbnail small paths={sketches[item.key]?.paths ?? []} />
        <div className={styles.text}>
          <p className={styles.name}>{item.name}</p>
          <p className={styles.description}>
            {left === null ? item.summary : words.stopped(left.mark.chapter, left.mark.of, daysAgo(left.mark.at, Date.now()))}
          </p>
          <p className={styles.buttons}>
            <Button look="strong" onClick={() => onOpen(item, true)}>
              {left === null ? words.open : words.resume}
            </Button>
            {left !== null && (
              <Button look="quiet" onClick={() => onOpen(item, false)}>
                {words.again}
              </Button>
            )}
          </p>
        </div>
      </div>
    </section>
  );
}

const SUGGESTED_BUGS = 3;
const SUGGESTED_COMPARISONS = 2;

interface LibrarySuggestionsProps {
  readonly steps: readonly LibrarySection[];
  readonly marks: StoryBookmarks;
  readonly onOpen: OpenLibraryRunHandler;
  readonly onGo: (id: string) => void;
}

/** Suggests what to open next: a run to continue with, and a few known bugs and comparisons, unseen ones first. */
export function LibrarySuggestions({ steps, marks, onOpen, onGo }: LibrarySuggestionsProps) {
  const words = useLibraryWords().library;
  const few = (id: string, maxItems: number, detail: ((count: number) => string) | null) => {
    const step = steps.find((each) => each.id === id);
    if (step === undefined) return null;
    const { title, items } = step;
    const next = [...items.filter(({ key }) => marks[key]?.seen !== true), ...items].slice(0, maxItems);
    return (
      <div className={styles.part}>
        <h3 className={styles.asideTitle}>
          {title} {detail !== null && <span className={styles.detail}>{detail(items.length)}</span>}
        </h3>
        <ul className={styles.list}>
          {next.map((item) => (
            <CompactCard key={item.key} item={item} marks={marks} onOpen={onOpen} />
          ))}
        </ul>
        <button type="button" className={styles.all} aria-label={`${title}: ${words.all(items.length)}`} onClick={() => onGo(id)}>
          {words.all(items.length)} <ChevronRight size={14} aria-hidden />
        </button>
      </div>
    );
  };
  return (
    <>
      <ContinueStoryCard steps={steps} marks={marks} onOpen={onOpen} />
      {few('zoo', SUGGESTED_BUGS, words.mistakes)}
      {few('sideBySide', SUGGESTED_COMPARISONS, null)}
    </>
  );
}

function CompactCard({ item, marks, onOpen }: { item: LibraryItem; marks: StoryBookmarks; onOpen: OpenLibraryRunHandler }) {
  return (
    <li>
      <button type="button" className={styles.short} onClick={(event) => onOpen(item, event.shiftKey)}>
        <TimelineThumbnail small paths={sketches[item.key]?.paths ?? []} />
        <span className={styles.asideText}>
          <span className={styles.asideName}>
            {item.number} {item.name}
          </span>{' '}
          {item.breaks.map((property) => (
            <ViolatedPropertyTag key={property} property={property} />
          ))}
          {item.breaks.length === 0 && <span className={styles.asideDescription}>{item.summary}</span>}{' '}
          <StoryProgressBadge mark={marks[item.key]} />
        </span>
      </button>
    </li>
  );
}
