import { useEffect, useMemo, useRef, useState } from 'react';
import { searchIn } from '../../../base/search.ts';
import type { StoryLevel } from '../../../trace/storyText.ts';
import { Button } from '../../components/Button.tsx';
import { Segmented } from '../../components/Segmented.tsx';
import { type Bookmarks, useBookmarks } from '../../state/bookmarks.ts';
import { useAskedWords } from '../../state/language.ts';
import { openOffered } from '../../state/offered.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { useLayout } from '../../state/roomStore.ts';
import { showOverRun } from '../../state/uiStore.ts';
import { useLibraryWords } from '../../state/WordsProvider.tsx';
import { Aside } from './Aside.tsx';
import { moveFocus } from './cardKeys.ts';
import { GoOn } from './GoOn.tsx';
import { Level } from './Level.tsx';
import styles from './Library.module.css';
import type { OpenItem } from './LibraryCard.tsx';
import { type LibraryItem, type LibraryStep, stepsOf } from './librarySteps.ts';
import { Nav } from './Nav.tsx';
import { Recent, useKept } from './Recent.tsx';
import { Search } from './Search.tsx';
import { StepSection } from './StepSection.tsx';

/** A step counts as shown from this far under the top on, in px. */
const HEAD = 120;

/** All runs that come with the page: searched, filtered, and opened where they were left. */
export function Library({ onFile }: { onFile: () => void }) {
  const page = usePage();
  const words = useLibraryWords();
  const { vocabulary } = useAskedWords().find;
  const layout = useLayout();
  const marks = useBookmarks();
  const steps = useMemo(() => stepsOf(words), [words]);
  const { keeping, rows } = useKept();
  const [query, setQuery] = useState('');
  const [filter, setFilter] = useState(noFilter);
  const [chosen, setChosen] = useState<string | null>(null);
  const [shown, setShown] = useState(steps[0]?.id ?? null);
  const list = useRef<HTMLElement>(null);

  const asked = query.trim();
  const search = useMemo(
    () =>
      searchIn(
        steps.flatMap(({ items }) => items),
        vocabulary,
      ),
    [steps, vocabulary],
  );
  const hits = useMemo(() => (asked === '' ? null : search(asked)), [search, asked]);
  const { nearest, found } = words.library;
  const sections = (hits === null ? steps : [foundStep(hits.guessed ? nearest(asked) : found(hits.items.length, asked), hits.items)])
    .map((step) => ({ step, items: step.items.filter((item) => passes(filter, item, marks)) }))
    .filter(({ items }) => items.length > 0);
  const cards = sections.flatMap(({ items }) => items);
  const current = cards.find(({ key }) => key === chosen) ?? cards[0] ?? null;

  const open = useMemo<OpenItem>(() => (item, resume) => void openOffered(page, words, item.offered, resume), [page, words]);
  const focusCard = () => list.current?.querySelector<HTMLElement>('[data-card][tabindex="0"]')?.focus({ preventScroll: true });
  // The keys are the library's from the start.
  useEffect(focusCard, []);
  const go = (id: string) => {
    setQuery('');
    setFilter(noFilter);
    setShown(id);
    // After the steps are there again.
    queueMicrotask(() => list.current?.querySelector(`[data-step="${CSS.escape(id)}"]`)?.scrollIntoView());
  };
  return (
    <div className={styles.library} data-layout={layout}>
      <div className={styles.side}>
        <Search
          query={query}
          onChange={setQuery}
          onEnter={() => current !== null && open(current, false)}
          onDown={focusCard}
          onLeave={() => showOverRun(null)}
        />
        <Nav steps={steps} kept={rows.length} marks={marks} shown={hits === null ? shown : null} onGo={go} onFile={onFile} />
      </div>
      <main
        ref={list}
        className={styles.list}
        onScroll={(event) => setShown(stepInView(event.currentTarget))}
        onFocus={({ target }) => target.dataset.card !== undefined && setChosen(target.dataset.card)}
        onKeyDown={(event) => {
          const card = (event.target as Element).closest('[data-card]');
          if (card !== null && !event.ctrlKey && !event.metaKey && !event.altKey && moveFocus(event.currentTarget, card, event.key))
            event.preventDefault();
        }}
      >
        <header className={styles.head}>
          <h2 className={styles.title}>{words.library.title}</h2>
          <p className={styles.detail}>{words.library.detail}</p>
          <Filters filter={filter} onChange={setFilter} />
        </header>
        {layout !== 'desktop' && hits === null && (
          <div className={styles.goOn}>
            <GoOn steps={steps} marks={marks} onOpen={open} />
          </div>
        )}
        <Recent keeping={keeping} rows={rows} query={asked} />
        {sections.map(({ step, items }) => (
          <StepSection key={step.id} step={step} items={items} marks={marks} current={current?.key ?? null} onOpen={open} />
        ))}
        {cards.length === 0 && (
          <div className={styles.nothing} role="status">
            <p className={styles.nothingTitle}>{words.library.nothingLeft}</p>
            <Button onClick={() => setFilter(noFilter)}>{words.library.showAll}</Button>
          </div>
        )}
      </main>
      {layout === 'desktop' && (
        <aside className={styles.aside} aria-label={words.library.goOn.title}>
          <Aside steps={steps} marks={marks} onOpen={open} onGo={go} />
        </aside>
      )}
    </div>
  );
}

function foundStep(title: string, items: LibraryStep['items']): LibraryStep {
  return { id: 'found', title, number: null, detail: null, items };
}

/** The last step that begins near the top; at the end of the list its last, which may never get there. */
function stepInView(list: HTMLElement): string | null {
  const top = list.getBoundingClientRect().top + HEAD;
  const steps = [...list.querySelectorAll<HTMLElement>('[data-step]')];
  if (list.scrollTop + list.clientHeight >= list.scrollHeight - 1) return steps.at(-1)?.dataset.step ?? null;
  return (steps.findLast((step) => step.getBoundingClientRect().top <= top) ?? steps[0])?.dataset.step ?? null;
}

interface Filter {
  readonly notSeen: boolean;
  readonly level: StoryLevel | null;
}

const noFilter: Filter = { notSeen: false, level: null };

function passes({ notSeen, level }: Filter, item: LibraryItem, marks: Bookmarks): boolean {
  return (level === null || item.level === level) && !(notSeen && marks[item.key]?.seen === true);
}

const levels: readonly StoryLevel[] = [1, 2, 3];

/** Which of the runs are shown. */
function Filters({ filter, onChange }: { filter: Filter; onChange: (filter: Filter) => void }) {
  const { filter: words, level } = useLibraryWords().library;
  return (
    <>
      <Segmented
        label={words.label}
        value={filter.notSeen ? 'notSeen' : 'all'}
        options={[
          { value: 'all', label: words.all },
          { value: 'notSeen', label: words.notSeen },
        ]}
        onChange={(which) => onChange({ ...filter, notSeen: which === 'notSeen' })}
      />
      <Segmented
        label={level.label}
        value={String(filter.level ?? 'any')}
        options={[
          { value: 'any', label: level.any },
          ...levels.map((each) => ({ value: String(each), label: <Level level={each} />, title: level.named[each] })),
        ]}
        onChange={(chosen) => onChange({ ...filter, level: levels.find((each) => String(each) === chosen) ?? null })}
      />
    </>
  );
}
