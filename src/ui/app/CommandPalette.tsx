/**
 * The command palette (*Find*, Ctrl+K), a searchable list of everything that the page can show, do or open. Its items come from
 * paletteItems.ts and paletteLibraryItems.ts.
 */
import { Search } from 'lucide-react';
import { useEffect, useId, useLayoutEffect, useMemo, useState, type KeyboardEvent } from 'react';
import { createSearch } from '../../base/search.ts';
import { TopBarPopover } from '../components/AnchoredPopover.tsx';
import { Kbd } from '../components/Button.tsx';
import { GlossaryDefinition } from '../components/GlossaryDefinition.tsx';
import explainedStyles from '../components/Explained.module.css';
import { loadWords, useAllWords, useLazyDialogWords } from '../state/language.tsx';
import { useMediaQuery } from '../state/layoutStore.ts';
import { uiStore } from '../state/uiStore.ts';
import {
  type GlossaryTermId,
  defaultPaletteItems,
  type PaletteItem,
  type PaletteItemGroup,
  toSearchablePaletteItem,
  typedCommandPaletteItem,
  searchOnlyPaletteItems,
} from './paletteItems.ts';
import { useActionContext } from './useActionContext.ts';
import { VERBATIM_INPUT } from '../components/verbatimInput.ts';
import styles from './CommandPalette.module.css';

interface PaletteResults {
  readonly groups: readonly PaletteItemGroup[];
  /** True while more items may arrive. */
  readonly isLoading: boolean;
  /** The first item, unless the query is empty or only has approximate matches. */
  readonly exactMatch: PaletteItem | undefined;
}

/** Returns the palette's items for `query`. They refer to the cluster's state at the time the palette was opened. */
function usePaletteItems(query: string, explain: (word: GlossaryTermId) => void): PaletteResults {
  const asked = useLazyDialogWords();
  const allWords = useAllWords();
  const pageTools = useActionContext();
  const isHighContrast = useMediaQuery('(forced-colors: active)');
  const [tools] = useState(() => ({ ...pageTools, words: allWords, asked, isHighContrast }));
  const [frame] = useState(() => tools.cluster.store.getState().frame);
  const [listed] = useState(() => defaultPaletteItems(tools));
  const [library, setLibrary] = useState<readonly PaletteItem[] | null>(null);
  useEffect(() => {
    Promise.all([import('./paletteLibraryItems.ts'), loadWords('library')]).then(
      ([{ libraryPaletteItems }, words]) => setLibrary(libraryPaletteItems(tools, { ...tools.words, ...words })),
      // If the library can't be loaded, the other items remain searchable.
      () => setLibrary([]),
    );
  }, [tools]);
  const search = useMemo(() => {
    const all = [...listed.flatMap(({ offers }) => offers), ...searchOnlyPaletteItems(tools, frame, explain), ...(library ?? [])];
    return createSearch(all.map(toSearchablePaletteItem), tools.asked.find.vocabulary);
  }, [tools, frame, listed, library, explain]);
  const { items, guessed } = useMemo(() => search(query), [search, query]);
  const isLoading = library === null;
  const exact = (offers: readonly PaletteItem[]) => ({ groups: [{ title: null, offers }], isLoading, exactMatch: offers[0] });
  if (query.trim() === '') return { groups: listed, isLoading, exactMatch: undefined };
  const typed = typedCommandPaletteItem(tools, frame, query);
  if (typed !== null) return exact([typed, ...(guessed ? [] : items.filter(({ label }) => label !== typed.label))]);
  if (!guessed) return exact(items);
  // While the library is loading, list no approximate matches: Enter would run one, although an exact match may still arrive.
  const group = isLoading ? { title: asked.find.looking, offers: [] } : { title: asked.find.nearest, offers: items };
  return { groups: [group], isLoading, exactMatch: undefined };
}

interface PaletteInput {
  readonly query: string;
  /** True if the user pressed Enter before there were results. */
  readonly isEnterPending: boolean;
  /** True if the user pressed an arrow key before there were results, so that the item they want is unknown. */
  readonly hasMovedSelection?: boolean;
}

const EMPTY_INPUT: PaletteInput = { query: '', isEnterPending: false };

/** Applies a key that was pressed before there were results. */
function applyKey(input: PaletteInput, key: string): PaletteInput {
  if (key === 'Enter') return { ...input, isEnterPending: input.hasMovedSelection !== true };
  if (key === 'ArrowDown' || key === 'ArrowUp') return { ...input, isEnterPending: false, hasMovedSelection: true };
  if (key === 'Backspace') return { query: input.query.slice(0, -1), isEnterPending: false };
  return key.length === 1 ? { query: input.query + key, isEnterPending: false } : input;
}

/** Holds the query and its results. An early Enter runs the first exact match once all items have loaded. */
function usePaletteSearch(explain: (word: GlossaryTermId) => void, run: (item: PaletteItem) => void) {
  const [{ query, isEnterPending }, setInput] = useState(EMPTY_INPUT);
  useLayoutEffect(() => setInput(uiStore.getState().typedAhead.reduce(applyKey, EMPTY_INPUT)), []);
  const { groups, isLoading, exactMatch } = usePaletteItems(query, explain);
  useLayoutEffect(() => {
    if (!isEnterPending || isLoading) return;
    setInput({ query, isEnterPending: false });
    if (exactMatch !== undefined) run(exactMatch);
  }, [query, isEnterPending, isLoading, exactMatch, run]);
  return { query, groups, setInput };
}

/** Renders the search field and its results, and runs the item that the user picks. */
export function CommandPalette({ onClose }: { onClose: () => void }) {
  const { find: words } = useLazyDialogWords();
  const listId = useId();
  const [at, setAt] = useState(0);
  const [explained, setExplained] = useState<GlossaryTermId | null>(null);
  const run = (item: PaletteItem) => {
    if (item.keepsPaletteOpen !== true) onClose();
    item.run();
  };
  const { query, groups, setInput } = usePaletteSearch(setExplained, run);
  const found = groups.flatMap(({ offers }) => offers);
  const moveTo = (i: number) => {
    setAt(i);
    if (i === 0) document.getElementById(listId)?.scrollTo(0, 0);
    else document.getElementById(`${listId}-${i}`)?.scrollIntoView({ block: 'nearest' });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step !== undefined) moveTo((at + step + found.length) % Math.max(1, found.length));
    else if (event.key !== 'Enter') return;
    else if (found[at] !== undefined) run(found[at]);
    setInput((input) => (found.length === 0 ? applyKey(input, event.key) : { ...input, isEnterPending: false }));
    event.preventDefault();
  };
  const line = (item: PaletteItem) => {
    const i = found.indexOf(item);
    return (
      <div
        key={item.id}
        id={`${listId}-${i}`}
        role="option"
        aria-selected={i === at}
        className={styles.option}
        onPointerMove={() => setAt(i)}
        onClick={() => run(item)}
      >
        <span>
          <span className={styles.label}>{item.label}</span> {item.detail}
        </span>
        {item.printedKeys !== undefined && <Kbd>{item.printedKeys}</Kbd>}
      </div>
    );
  };
  return (
    <TopBarPopover anchor="palette" coversButton title={words.title} onClose={onClose} width={440}>
      <label className={styles.field}>
        <Search size={16} aria-hidden />
        <input
          role="combobox"
          aria-expanded
          aria-controls={listId}
          aria-activedescendant={found[at] === undefined ? undefined : `${listId}-${at}`}
          aria-label={words.title}
          placeholder={words.hint}
          {...VERBATIM_INPUT}
          autoFocus
          value={query}
          onChange={(event) => {
            setInput({ query: event.target.value, isEnterPending: false });
            setExplained(null);
            moveTo(0);
          }}
          onKeyDown={onKeyDown}
        />
      </label>
      <div aria-live="polite">
        {groups[0]?.title === words.nearest && <p className="spoken">{words.nearest}</p>}
        {explained !== null && (
          <div className={`${explainedStyles.meaning} ${styles.meaning}`}>
            <GlossaryDefinition what={explained} now={null} />
          </div>
        )}
      </div>
      {/* Keep the focus in the search field when an item is clicked. */}
      <div id={listId} role="listbox" aria-label={words.list} className={styles.list} onMouseDown={(event) => event.preventDefault()}>
        {groups.map(({ title, offers }) => (
          <div key={title ?? ''} role="group" aria-label={title ?? undefined}>
            {title !== null && (
              <p className={styles.group} aria-hidden>
                {title}
              </p>
            )}
            {offers.map(line)}
          </div>
        ))}
      </div>
    </TopBarPopover>
  );
}
