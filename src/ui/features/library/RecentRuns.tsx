// Lists the runs that are saved in this browser, and lets the user open, rename, pin and delete them.

import { Pencil, Pin, PinOff, Trash2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { RefusalOrErrorMessage } from '../../../session/contract/refusalReason.ts';
import { type Autosaver, getAutosaver } from '../../../session/page/storage/autosave.ts';
import {
  MAX_SAVED_RUNS_SIZE,
  type SavedRunMetadata,
  totalSavedRunsSize,
  type UnreadableSavedRun,
} from '../../../session/page/storage/savedRunRow.ts';
import type { RestorableDeletedRun } from '../../../session/page/storage/savedRunCollection.ts';
import { RUN_VERSION } from '../../../trace/run.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { downloadScenario, scenarioFileName } from '../../state/files.ts';
import { useLibraryWords, useNoticeWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { showOverlayPage } from '../../state/mode.ts';
import { TimelineThumbnail } from './LibraryCard.tsx';
import { daysAgo } from './librarySections.ts';
import { navigate } from '../../state/navigation.ts';
import styles from './RecentRuns.module.css';

/** Downloads a saved run as a file, which the page can open like a scenario. */
async function downloadSavedRun(keeping: Autosaver, id: string, name: string): Promise<void> {
  const text = await keeping.runs.exportText(id);
  if (text !== null) downloadScenario(text, scenarioFileName(name, 0));
}

/** Renders one saved run: its thumbnail, name and cursor position. */
function RecentRow({ keeping, row, onDelete }: { keeping: Autosaver; row: SavedRunMetadata; onDelete: () => void }) {
  const { recent: words } = useLibraryWords();
  const notices = useNoticeWords();
  const page = usePage();
  const [renaming, setRenaming] = useState(false);
  const [failure, setFailure] = useState<RefusalOrErrorMessage | null>(null);
  const opener = useRef<HTMLButtonElement>(null);
  const { id, pinned, picture, facts, usedAt, size, core } = row;
  const isOpen = keeping.runs.store.getState().currentRunId === id;
  const name = notices.runName(row);
  const open = async () => {
    if (isOpen) showOverlayPage(null);
    else await navigate(page, async () => setFailure(await keeping.open(id)));
  };
  const rename = (to: string | null, byKey: boolean) => {
    setRenaming(false);
    if (to !== null) void keeping.edit(id, { name: to.trim() === '' ? null : to.trim() });
    // The input is removed during this task, so move the focus afterwards. A click elsewhere keeps its own target.
    if (byKey) queueMicrotask(() => opener.current?.focus());
  };
  return (
    <li
      className={styles.row}
      onKeyDown={(event) => {
        if (event.key !== 'F2' || renaming) return;
        event.preventDefault();
        setRenaming(true);
      }}
    >
      <TimelineThumbnail paths={picture?.paths ?? []} playhead={picture?.playhead ?? null} />
      <div className={styles.text}>
        {renaming ? (
          <NameField name={row.name ?? row.title ?? ''} label={words.newName} onDone={rename} />
        ) : (
          <p className={styles.head}>
            <button ref={opener} type="button" className={styles.name} onClick={() => void open()}>
              {name}
            </button>
            {pinned && <Pin size={13} aria-label={words.pinned} fill="currentColor" />}
            {isOpen && <span className={styles.tag}>{words.open}</span>}
          </p>
        )}
        <p className={styles.facts}>{words.facts(facts, notices.runPlace(facts.at))}</p>
        {core !== RUN_VERSION && failure === null && <p className={styles.warning}>{words.earlier}</p>}
        {failure !== null && (
          <p className={styles.warning} role="alert">
            {failure === 'gone' ? words.gone : words.broken(notices.failed(failure))}{' '}
            {failure !== 'gone' && (
              <Button onClick={() => void downloadSavedRun(keeping, id, row.name ?? row.title ?? 'kept run')}>{words.save}</Button>
            )}
          </p>
        )}
      </div>
      <p className={styles.when}>
        {words.used(Math.floor((Date.now() - usedAt) / 60_000), daysAgo(usedAt, Date.now()), usedAt)}
        <span className={styles.size}>{words.size(size)}</span>
      </p>
      <div className={styles.tools}>
        <IconButton label={`${pinned ? words.unpin : words.pin} ${name}`} onClick={() => void keeping.edit(id, { pinned: !pinned })}>
          {pinned ? <PinOff size={15} /> : <Pin size={15} />}
        </IconButton>
        <IconButton label={`${words.rename} ${name}`} shortcut="F2" onClick={() => setRenaming(true)}>
          <Pencil size={15} />
        </IconButton>
        <IconButton label={`${words.delete} ${name}`} onClick={onDelete}>
          <Trash2 size={15} />
        </IconButton>
      </div>
    </li>
  );
}

/** Edits a run's name. Enter or blur accepts the name, and Escape cancels with null. */
function NameField({ name, label, onDone }: { name: string; label: string; onDone: (name: string | null, byKey: boolean) => void }) {
  const done = useRef(false);
  const end = (to: string | null, byKey: boolean) => {
    if (done.current) return;
    done.current = true;
    onDone(to, byKey);
  };
  return (
    <input
      className={styles.field}
      aria-label={label}
      defaultValue={name}
      maxLength={120}
      autoFocus
      onFocus={({ target }) => target.select()}
      onBlur={({ target }) => end(target.value, false)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        event.preventDefault();
        end(event.key === 'Enter' ? event.currentTarget.value : null, true);
      }}
    />
  );
}

/** Renders a saved run that another version of the page wrote and this version can't read. */
function UnreadableRunRow({
  keeping,
  row: { id, title, newer },
  onDelete,
}: {
  keeping: Autosaver;
  row: UnreadableSavedRun;
  onDelete: () => void;
}) {
  const { recent: words } = useLibraryWords();
  const name = title ?? words.unnamed;
  return (
    <li className={styles.row}>
      <TimelineThumbnail paths={[]} />
      <div className={styles.text}>
        <p className={`${styles.head} ${styles.called}`}>{name}</p>
        <p className={styles.warning}>
          {newer ? words.newer : words.unread} <Button onClick={() => void downloadSavedRun(keeping, id, name)}>{words.save}</Button>
        </p>
      </div>
      <div className={styles.tools}>
        <IconButton label={`${words.delete} ${name}`} onClick={onDelete}>
          <Trash2 size={15} />
        </IconButton>
      </div>
    </li>
  );
}

/** The number of runs shown until the user asks for all, so that the course below stays in view. */
const INITIAL_ROW_COUNT = 4;

/** Returns the runs saved in this browser, most recently used first. Reloads them when the component mounts. */
export function useSavedRuns(): { readonly keeping: Autosaver; readonly rows: readonly SavedRunMetadata[] } {
  const keeping = getAutosaver(usePage());
  const rows = useStore(keeping.runs.store, (state) => state.rows);
  useEffect(() => void keeping.runs.refresh(), [keeping]);
  return { keeping, rows };
}

/** Renders the user's saved runs, as the first section of the library of runs. A non-empty `query` filters them by name. */
export function RecentRuns({ keeping, rows, query }: { keeping: Autosaver; rows: readonly SavedRunMetadata[]; query: string }) {
  const { recent: words } = useLibraryWords();
  const notices = useNoticeWords();
  const refused = useStore(keeping.runs.store, (state) => state.refused);
  const unread = useStore(keeping.runs.store, (state) => state.unread);
  const [all, setAll] = useState(false);
  const [deleted, setDeleted] = useState<{ readonly at: number; readonly name: string; readonly run: RestorableDeletedRun } | null>(null);
  const isFound = (name: string): boolean => name.toLowerCase().includes(query.toLowerCase());
  const found = rows.filter((row) => isFound(notices.runName(row)));
  const unreadableMatches = unread.filter(({ title }) => isFound(title ?? words.unnamed));
  if (found.length + unreadableMatches.length === 0 && (query !== '' || (deleted === null && refused === null))) return null;
  const shown = all || query !== '' ? found : found.slice(0, INITIAL_ROW_COUNT);
  const remove = async (id: string, name: string, at: number) => {
    const run = await keeping.runs.remove(id);
    if (run !== null) setDeleted({ at, name, run });
  };
  const lines = [
    ...shown.map((row, at) => (
      <RecentRow key={row.id} keeping={keeping} row={row} onDelete={() => void remove(row.id, notices.runName(row), at)} />
    )),
    ...unreadableMatches.map((row, i) => (
      <UnreadableRunRow
        key={row.id}
        keeping={keeping}
        row={row}
        onDelete={() => void remove(row.id, row.title ?? words.unnamed, shown.length + i)}
      />
    )),
  ];
  if (deleted !== null) {
    const undo = () => {
      setDeleted(null);
      void keeping.runs.restore(deleted.run);
    };
    lines.splice(deleted.at, 0, <DeletedLine key="deleted" name={deleted.name} onUndo={undo} />);
  }
  return (
    <section className={styles.recent} aria-label={words.title} data-part="recent">
      <h3 className={styles.title}>
        {words.title} <span className={styles.detail}>{refused === null ? words.detail : words.refused[refused]}</span>
      </h3>
      <ul>{lines}</ul>
      {refused === null && (
        <p className={styles.room}>
          {shown.length < found.length && <Button onClick={() => setAll(true)}>{words.all(found.length)}</Button>}
          {words.room(totalSavedRunsSize(rows), MAX_SAVED_RUNS_SIZE)}
        </p>
      )}
    </section>
  );
}

/** Takes the place of a deleted run, and offers to restore it. */
function DeletedLine({ name, onUndo }: { name: string; onUndo: () => void }) {
  const { recent: words } = useLibraryWords();
  return (
    <li className={styles.deleted}>
      <span aria-hidden>{words.deleted(name)}</span>
      <LiveAnnouncement text={words.deleted(name)} minIntervalMs={0} />
      <button type="button" autoFocus onClick={onUndo}>
        {words.undo}
      </button>
    </li>
  );
}
