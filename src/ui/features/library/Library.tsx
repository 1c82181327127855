// Renders Explore's section Library in full: all built-in runs as cards, with search, filters and arrow-key navigation.

import { Search as Lens, X } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { createSearch } from '../../../base/search.ts';
import type { StoryLevel } from '../../../trace/scenario.ts';
import { Button, Kbd } from '../../components/Button.tsx';
import { IconButton, SegmentedControl } from '../../components/Controls.tsx';
import { useLazyDialogWords, useLibraryWords } from '../../state/language.tsx';
import { navigateToBuiltInRun } from '../../state/builtInRuns.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { goToPagePart, requestedPagePart } from '../../state/pageParts.ts';
import { type StoryBookmarks, useBookmarks } from '../../state/storyNavigation.ts';
import { showOverlayPage } from '../../state/mode.ts';
import { DifficultyLevel, LibraryCard, type OpenLibraryRunHandler } from './LibraryCard.tsx';
import { LibraryNav } from './LibraryNav.tsx';
import { type LibraryItem, type LibrarySection, librarySections } from './librarySections.ts';
import { RecentRuns, useSavedRuns } from './RecentRuns.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './Library.module.css';

interface CardSectionProps {
  readonly step: Pick<LibrarySection, 'id' | 'number' | 'title' | 'detail'>;
  readonly items: readonly LibraryItem[];
  readonly marks: StoryBookmarks;
  /** The key of the card that is in the tab order. */
  readonly current: string | null;
  readonly onOpen: OpenLibraryRunHandler;
}

/** Renders one section of the library, or the search results. */
function CardSection({ step: { id, number, title, detail }, items, marks, current, onOpen }: CardSectionProps) {
  return (
    <section className={styles.step} aria-label={title} data-part={id}>
      <h3 className={styles.sectionTitle}>
        {number !== null && <span className={styles.number}>{number}</span>}
        {title}
      </h3>
      {detail !== null && <p className={styles.sectionDetail}>{detail}</p>}
      <ul className={styles.cards}>
        {items.map((item) => (
          <LibraryCard key={item.key} item={item} mark={marks[item.key]} current={item.key === current} onOpen={onOpen} />
        ))}
      </ul>
    </section>
  );
}

interface SearchProps {
  readonly query: string;
  readonly onChange: (query: string) => void;
  /** Called on Enter, to open the first result. */
  readonly onEnter: () => void;
  /** Called on the down arrow, to focus the results. */
  readonly onDown: () => void;
  /** Called on Escape if the field is already empty. */
  readonly onLeave: () => void;
}

/** Renders the search field. Pressing `/` anywhere in the library focuses it. */
function Search({ query, onChange, onEnter, onDown, onLeave }: SearchProps) {
  const words = useLibraryWords().library;
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const typing = event.target instanceof Element && event.target.closest('input, textarea, [role=dialog]') !== null;
      if (event.key !== '/' || event.defaultPrevented || typing) return;
      event.preventDefault();
      field.current?.focus();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, []);
  const does: Readonly<Record<string, () => void>> = {
    Enter: onEnter,
    ArrowDown: onDown,
    Escape: () => (query === '' ? onLeave() : onChange('')),
  };
  return (
    <div className={styles.search} role="search">
      <Lens size={15} aria-hidden />
      <input
        ref={field}
        type="text"
        value={query}
        placeholder={words.search}
        aria-label={words.searchLabel}
        {...VERBATIM_INPUT}
        autoComplete="off"
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={(event) => {
          const act = does[event.key];
          if (act === undefined) return;
          event.preventDefault();
          act();
        }}
      />
      {query === '' ? (
        <Kbd>/</Kbd>
      ) : (
        <IconButton
          label={words.clear}
          onClick={() => {
            onChange('');
            field.current?.focus();
          }}
        >
          <X size={14} />
        </IconButton>
      )}
    </div>
  );
}

/** A section counts as current once it starts within this many px of the top. */
const SCROLL_OFFSET_PX = 120;

/** Lists all built-in runs. The user can search and filter them, and resume one where they left it. */
export function Library({ onFile }: { onFile: () => void }) {
  const page = usePage();
  const words = useLibraryWords();
  const { vocabulary } = useLazyDialogWords().find;
  const marks = useBookmarks();
  const steps = librarySections(words);
  const { keeping, rows } = useSavedRuns();
  const [query, setQuery] = useState('');
  const [filter, setFilter] = useState(noFilter);
  const [chosen, setChosen] = useState<string | null>(null);
  const [shown, setShown] = useState(steps[0]?.id ?? null);
  const list = useRef<HTMLDivElement>(null);

  const searchText = query.trim();
  const search = useMemo(
    () =>
      createSearch(
        steps.flatMap(({ items }) => items),
        vocabulary,
      ),
    [steps, vocabulary],
  );
  const hits = useMemo(() => (searchText === '' ? null : search(searchText)), [search, searchText]);
  const { nearest, found } = words.library;
  const sections = (
    hits === null ? steps : [searchResultsSection(hits.guessed ? nearest(searchText) : found(hits.items.length, searchText), hits.items)]
  )
    .map((step) => ({ step, items: step.items.filter((item) => matchesFilter(filter, item, marks)) }))
    .filter(({ items }) => items.length > 0);
  const cards = sections.flatMap(({ items }) => items);
  const current = cards.find(({ key }) => key === chosen) ?? cards[0] ?? null;

  const open = useMemo<OpenLibraryRunHandler>(
    () => (item, resume) => void navigateToBuiltInRun(page, words, item.offered, resume),
    [page, words],
  );
  const focusCard = () => list.current?.querySelector<HTMLElement>('[data-card][tabindex="0"]')?.focus({ preventScroll: true });
  // Focus a card, so that the arrow keys work immediately.
  useEffect(() => {
    if (!goToPagePart(list.current, requestedPagePart())) focusCard();
  }, []);
  const go = (id: string) => {
    setQuery('');
    setFilter(noFilter);
    setShown(id);
    // Scroll after the sections have been rendered again.
    queueMicrotask(() => goToPagePart(list.current, id));
  };
  return (
    <div className={styles.library}>
      <div className={styles.side}>
        <Search
          query={query}
          onChange={setQuery}
          onEnter={() => current !== null && open(current, false)}
          onDown={focusCard}
          onLeave={() => showOverlayPage(null)}
        />
        <LibraryNav
          steps={steps}
          savedRunCount={rows.length}
          marks={marks}
          currentSection={hits === null ? shown : null}
          onGo={go}
          onFile={onFile}
        />
      </div>
      <div
        ref={list}
        role="region"
        aria-label={words.library.runs}
        className={styles.list}
        onScroll={(event) => setShown(sectionInView(event.currentTarget))}
        onFocus={({ target }) => target.dataset.card !== undefined && setChosen(target.dataset.card)}
        onKeyDown={(event) => {
          const card = (event.target as Element).closest('[data-card]');
          if (card !== null && !event.ctrlKey && !event.metaKey && !event.altKey && moveFocus(event.currentTarget, card, event.key))
            event.preventDefault();
        }}
      >
        <div className={styles.filters}>
          <Filters filter={filter} onChange={setFilter} />
        </div>
        <RecentRuns keeping={keeping} rows={rows} query={searchText} />
        {sections.map(({ step, items }) => (
          <CardSection key={step.id} step={step} items={items} marks={marks} current={current?.key ?? null} onOpen={open} />
        ))}
        {cards.length === 0 && (
          <div className={styles.nothing}>
            <p className={styles.nothingTitle} aria-hidden>
              {words.library.nothingLeft}
            </p>
            <LiveAnnouncement text={words.library.nothingLeft} minIntervalMs={0} />
            <Button onClick={() => setFilter(noFilter)}>{words.library.showAll}</Button>
          </div>
        )}
      </div>
    </div>
  );
}

function searchResultsSection(title: string, items: LibrarySection['items']): LibrarySection {
  return { id: 'found', title, number: null, detail: null, items };
}

/**
 * Returns the id of the last section that starts near the top. At the end of the list, returns the final section, which may never
 * reach the top.
 */
function sectionInView(list: HTMLElement): string | null {
  const top = list.getBoundingClientRect().top + SCROLL_OFFSET_PX;
  const steps = [...list.querySelectorAll<HTMLElement>('[data-part]')];
  if (list.scrollTop + list.clientHeight >= list.scrollHeight - 1) return steps.at(-1)?.dataset.part ?? null;
  return (steps.findLast((step) => step.getBoundingClientRect().top <= top) ?? steps[0])?.dataset.part ?? null;
}

interface Filter {
  readonly notSeen: boolean;
  readonly level: StoryLevel | null;
}

const noFilter: Filter = { notSeen: false, level: null };

function matchesFilter({ notSeen, level }: Filter, item: LibraryItem, marks: StoryBookmarks): boolean {
  return (level === null || item.level === level) && !(notSeen && marks[item.key]?.seen === true);
}

const levels: readonly StoryLevel[] = [1, 2, 3];

/** Renders the filters for unseen runs and for difficulty. */
function Filters({ filter, onChange }: { filter: Filter; onChange: (filter: Filter) => void }) {
  const { filter: words, level } = useLibraryWords().library;
  return (
    <>
      <SegmentedControl
        label={words.label}
        value={filter.notSeen ? 'notSeen' : 'all'}
        options={[
          { value: 'all', label: words.all },
          { value: 'notSeen', label: words.notSeen },
        ]}
        onChange={(which) => onChange({ ...filter, notSeen: which === 'notSeen' })}
      />
      <SegmentedControl
        label={level.label}
        value={String(filter.level ?? 'any')}
        options={[
          { value: 'any', label: level.any },
          ...levels.map((each) => ({ value: String(each), label: <DifficultyLevel level={each} />, title: level.named[each] })),
        ]}
        onChange={(chosen) => onChange({ ...filter, level: levels.find((each) => String(each) === chosen) ?? null })}
      />
    </>
  );
}

// A card's top left corner on the screen, in px.

interface CardCorner {
  readonly left: number;
  readonly top: number;
}

/** Cards whose tops differ by at most this many px are in the same row. */
const SAME_ROW_PX = 4;

/**
 * Returns the index of the card that an arrow key leads to from card `at`, or null if there is none. Left and right wrap between
 * rows; up and down stay in the column.
 */
export function findNeighbourCard(boxes: readonly CardCorner[], at: number, key: string): number | null {
  const from = boxes[at];
  if (from === undefined) return null;
  if (key === 'ArrowLeft') return at > 0 ? at - 1 : null;
  if (key === 'ArrowRight') return at < boxes.length - 1 ? at + 1 : null;
  const down = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
  const beyond = boxes.flatMap((box, i) =>
    (box.top - from.top) * down > SAME_ROW_PX ? [{ i, away: Math.abs(box.top - from.top), aside: Math.abs(box.left - from.left) }] : [],
  );
  const nearest = Math.min(...beyond.map(({ away }) => away));
  const row = beyond.filter(({ away }) => away <= nearest + SAME_ROW_PX);
  return row.sort((a, b) => a.aside - b.aside)[0]?.i ?? null;
}

/** Moves the focus among the cards in `container`. Returns whether the key was an arrow key. */
function moveFocus(container: HTMLElement, card: Element, key: string): boolean {
  if (!key.startsWith('Arrow')) return false;
  const cards = [...container.querySelectorAll<HTMLElement>('[data-card]')];
  const next = findNeighbourCard(
    cards.map((each) => each.getBoundingClientRect()),
    cards.findIndex((each) => each === card),
    key,
  );
  if (next !== null) cards[next]?.focus();
  return true;
}
