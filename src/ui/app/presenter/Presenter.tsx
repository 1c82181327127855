// Presentation mode, for teaching a class: the cluster diagram, the logs and one caption in large type, controlled with a
// clicker. It also sends the speaker notes to a second window.

import { ChevronLeft, ChevronRight, NotebookText, X } from 'lucide-react';
import { lazy, useCallback, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { isLessonRun, hasStoryToShow } from '../../../session/facts/story/storyMoments.ts';
import { createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import type { PresenterWords } from '../../../i18n/catalogue.ts';
import { IconButton } from '../../components/Controls.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { ComparisonSideHeader, useComparisonLabels } from '../../features/compare/ComparePanel.tsx';
import { useLesson } from '../../features/lesson/useLesson.ts';
import type { MatrixSizes } from '../../features/logs/geometry.ts';
import { useStory } from '../../features/story/StoryChapterList.tsx';
import { VirtualTimeDisplay } from '../../features/transport/PlaybackBar.tsx';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { focusWithoutRing } from '../../state/focus.ts';
import { useAllWords, useLessonWords, usePresenterWords, useWords } from '../../state/language.tsx';
import { useLessonSummaryShown, useLessonQuestionPhase } from '../../state/lessons/lessonNavigation.ts';
import { ClusterProvider, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { pollKeyOf, usePolls } from '../../state/presenting/classPolls.ts';
import { type SpeakerNotesContent, openPresenterWindowChannel, type PresenterWindowChannel } from '../../state/presenting/notesChannel.ts';
import {
  beginPresentation,
  endPresentation,
  nextLessonInLecture,
  performPresenterAction,
  handlePresenterKey,
  usePresentationState,
} from '../../state/presenting/presentation.ts';
import { useFrameIgnoringHeartbeats } from '../../state/timelineStore.ts';
import { isOverlayPageShown, screenStore } from '../../state/mode.ts';
import { uiStore } from '../../state/uiStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { panelsInDock, type PanelDefinition } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import { ClusterStatusSummary } from '../TopBar.tsx';
import {
  buildLessonSpeakerNotes,
  buildLessonSlide,
  type Slide,
  type StepSpeakerNotes,
  buildStorySpeakerNotes,
  buildStorySlide,
} from './slide.ts';
import { SlideView } from './SlideView.tsx';
import styles from './Presenter.module.css';

/** Renders the stage with its headline. The style sheet hides its toolbar. */
function PresentedStage({ panels }: { panels: readonly PanelDefinition[] }) {
  const words = useWords();
  return panelsInDock(panels, 'stage').map((panel) => (
    <section key={panel.id} className={styles.stage} aria-label={panel.words(words).label}>
      <PanelView panel={panel} />
    </section>
  ));
}

/** Renders both clusters of a comparison, each with its own headline. */
function PresentedSides({ second, panels }: { second: ClusterHandle; panels: readonly PanelDefinition[] }) {
  const sides = useComparisonLabels(second);
  return (
    <>
      <Side side="A" title={sides.a} panels={panels} />
      <ClusterProvider cluster={second}>
        <Side side="B" title={sides.b} panels={panels} />
      </ClusterProvider>
    </>
  );
}

function Side({ side, title, panels }: { side: 'A' | 'B'; title: string; panels: readonly PanelDefinition[] }) {
  const { regions } = useWords().app;
  return (
    <section className={styles.side} aria-label={regions.cluster(side, title)}>
      <ComparisonSideHeader side={side} title={title} />
      {panelsInDock(panels, 'stage').map((panel) => (
        <div key={panel.id} className={styles.stage}>
          <PanelView panel={panel} half />
        </div>
      ))}
    </section>
  );
}

/** Renders the panel that the lesson's step asks for, or else the logs. */
function PresentedPanel({ panels }: { panels: readonly PanelDefinition[] }) {
  const words = useWords();
  const wanted = useLesson()?.step.panel ?? 'logs';
  const panel = panels.find(({ id }) => id === wanted);
  if (wanted === 'logs' || panel === undefined) return <PresentedLogs />;
  return (
    <section className={styles.panel} aria-label={panel.words(words).label} data-scrolls={panel.scrolls || undefined}>
      <PanelView panel={panel} />
    </section>
  );
}

type LogParts = typeof import('../LogsView.tsx');

const PresentedLogs = lazy(async () => {
  const parts = await import('../LogsView.tsx');
  return { default: () => <Logs parts={parts} /> };
});

const PADDING = 14;
/** Maximum number of nodes for which log cells have space for two lines. */
const MAX_TWO_LINE_ROWS = 6;
/** Widths in px of a cell that shows only a term, of the row headers, and of the gap between cells. */
const [TERM, HEAD, GAP] = [20, 92, 3];

/** Renders the logs as stored on disk. The leader's view of them is too much detail for a lecture. */
function Logs({ parts: { logColumnRangeOf, chooseCellWidth, matrixSizesFor, LogMatrix } }: { parts: LogParts }) {
  const words = useWords().app.panels.logs;
  const frame = useFrameIgnoringHeartbeats();
  const place = useRef<HTMLElement>(null);
  const { base, last, hasSnapshot } = logColumnRangeOf(frame.nodes);
  const count = frame.nodes.length;
  const width = (useElementSize(place)?.width ?? 0) - 2 * PADDING;
  const columns = last - base + (hasSnapshot ? 1 : 0);
  const dense = count > MAX_TWO_LINE_ROWS;
  const wide = chooseCellWidth(width, columns, false);
  // Cells that show only a term can be narrow, which the twelve columns of Figure 7 need.
  const cell = dense ? Math.max(TERM, Math.min(wide, Math.floor((width - HEAD) / columns) - GAP)) : wide;
  const sizes = useMemo(
    (): MatrixSizes => ({
      ...matrixSizesFor(count, cell, 'usual'),
      ...(dense ? { columnHeaderHeight: 26, rowPitch: 28, cellHeight: 24 } : { rowPitch: 42 }),
    }),
    [matrixSizesFor, count, cell, dense],
  );
  return (
    <section ref={place} className={styles.logs} aria-label={words.label} data-dense={dense || undefined}>
      <LogMatrix frame={frame} sizes={sizes} view="disks" />
    </section>
  );
}

const PresentedCourse = lazyComponent(async () => (await import('../editor/CourseParts.tsx')).ExercisePresentationView);

interface PresenterProps {
  readonly panels: readonly PanelDefinition[];
}

/** Renders the current lesson, story (narrated run) or plain run in presentation mode. */
export function Presenter({ panels }: PresenterProps) {
  const page = usePage();
  const words = usePresenterWords();
  const root = useRef<HTMLDivElement>(null);
  const { slide, told } = usePresentedContent();
  const second = usePageState((state) => state.second);
  const blank = usePresentationState((state) => state.blank);
  const lit = useSpotlight(slide, words);
  const openNotes = usePresenterControls(slide, told);
  const hasCode = useClusterState(({ setup }) => setup.cluster.code !== undefined);
  const showsCourse = useEditorState(({ rail }) => rail === 'rule' || rail === 'course' || rail === 'holdOut') && hasCode;
  const isEmpty = slide.title === null && slide.text.length === 0;
  useEffect(() => {
    beginPresentation(page);
    if (root.current !== null) focusWithoutRing(root.current);
    // Opening an overlay page, such as the library, also ends the lecture plan.
    return screenStore.subscribe(() => isOverlayPageShown() && endPresentation());
  }, [page]);
  return (
    <div
      ref={root}
      className={styles.presenter}
      data-presenter
      data-untold={isEmpty || undefined}
      data-written={showsCourse || undefined}
      data-compares={second !== null || undefined}
      tabIndex={-1}
    >
      {lit !== null && <style>{lit}</style>}
      <header className={styles.top}>
        <h1 className="clip">{told.name}</h1>
        {told.moments.length > 0 && <span>{words.place(Math.max(0, told.at) + 1, told.moments.length)}</span>}
        <div className={styles.facts}>
          <ClusterStatusSummary short />
          <VirtualTimeDisplay />
        </div>
        <IconButton label={words.previous} shortcut="PgUp" onClick={() => performPresenterAction(page, 'previous')}>
          <ChevronLeft size={16} />
        </IconButton>
        <IconButton label={words.next} shortcut="PgDn" onClick={() => performPresenterAction(page, 'next')}>
          <ChevronRight size={16} />
        </IconButton>
        <IconButton label={words.notes} shortcut="N" onClick={openNotes}>
          <NotebookText size={15} />
        </IconButton>
        <IconButton label={words.leave} shortcut="Esc" onClick={endPresentation}>
          <X size={16} />
        </IconButton>
      </header>
      <main className={styles.run}>
        {second === null ? (
          <>
            <PresentedStage panels={panels} />
            <LazyBoundary fallback={<div aria-busy="true" />}>
              {showsCourse ? <PresentedCourse /> : <PresentedPanel panels={panels} />}
            </LazyBoundary>
          </>
        ) : (
          <LazyBoundary fallback={<div aria-busy="true" />}>
            <PresentedSides second={second} panels={panels} />
          </LazyBoundary>
        )}
      </main>
      {!isEmpty && <SlideView slide={slide} />}
      {blank && (
        <button type="button" className={styles.blank} onClick={() => performPresenterAction(page, 'blank')}>
          <span className="spoken">{words.blank}</span>
        </button>
      )}
    </div>
  );
}

interface PresentedContent {
  readonly slide: Slide;
  readonly told: StepSpeakerNotes;
}

/** Returns the slide for the class and the notes for the teacher. Both are empty for a run without a lesson or story. */
function usePresentedContent(): PresentedContent {
  const all = useAllWords();
  const lesson = useLessonContent();
  const story = useStory();
  const isGuided = useClusterState((state) => hasStoryToShow(state) || isLessonRun(state));
  const title = useClusterState((state) => state.title);
  if (lesson !== null) return lesson;
  if (story !== null && isGuided) return { slide: buildStorySlide(story, all), told: buildStorySpeakerNotes(story, all) };
  return {
    slide: { title: null, text: [], beside: null },
    told: { name: title ?? all.app.name, say: [], answers: [], advice: null, votes: [], moments: [], at: -1, next: null, plan: null },
  };
}

/**
 * Returns the slide and notes of the current lesson step, or null outside a lesson. The result is memoised, because finding the
 * answers means simulating ahead.
 */
function useLessonContent(): PresentedContent | null {
  const words = useLessonWords();
  const around = usePresenterWords();
  const view = useLesson();
  const [lesson, at, step] = [view?.lesson ?? null, view?.at ?? 0, view?.step ?? null];
  const id = lesson?.id ?? '';
  const phase = useLessonQuestionPhase(id, at);
  const card = useLessonSummaryShown(id);
  const asked = usePresentationState((state) => state.asked);
  const began = usePresentationState((state) => state.began);
  const plan = usePresentationState((state) => state.plan);
  const votes = usePolls(pollKeyOf(id, at));
  return useMemo(() => {
    if (lesson === null || step === null) return null;
    const room = { phase, card, asked, votes, began, plan, ahead: nextLessonInLecture(lesson.id, plan)?.name ?? null };
    const both = { lesson: words, presenter: around };
    return { slide: buildLessonSlide({ lesson, at, step }, room, both), told: buildLessonSpeakerNotes({ lesson, at, step }, room, both) };
  }, [lesson, at, step, phase, card, asked, votes, began, plan, words, around]);
}

/**
 * Returns CSS that dims the nodes and entries that the caption doesn't mention. Null if the spotlight is off or there is nothing
 * to dim.
 */
function useSpotlight({ title, text }: Slide, { entries }: PresenterWords): string | null {
  const on = usePresentationState((state) => state.spotlight);
  const nodes = useClusterState(({ frame }) => frame.nodes.map(({ id }) => id).join('\n'));
  const caption = [title ?? '', ...text].join(' ');
  return useMemo(() => {
    const ids = nodes.split('\n');
    return on ? spotlightCss(findSpotlightTargets(caption, ids, entries), ids.length) : null;
  }, [on, nodes, caption, entries]);
}

/** A fixed window name, so that opening the notes again reuses their window. */
const NOTES_WINDOW_NAME = 'raft-playground-notes';

/** Stores this tab's unique channel id, so that an open notes window keeps working after this tab is reloaded. */
const storage = createSessionStorageItem('notes');
function notesChannelId(): string {
  const name = storage.read() ?? Math.random().toString(36).slice(2);
  storage.write(name);
  return name;
}

/**
 * Handles the presenter's keys and keeps the notes window up to date. Returns a function that opens that window; browsers allow
 * this only during a click or key press.
 */
function usePresenterControls({ title }: Slide, told: StepSpeakerNotes): () => void {
  const page = usePage();
  const words = usePresenterWords();
  const line = useRef<PresenterWindowChannel | null>(null);
  const shown = useRef<SpeakerNotesContent | null>(null);
  const id = useRef('');
  const openNotes = useCallback(() => {
    const address = new URL(location.href);
    address.hash = '';
    address.search = `?notes=${id.current}`;
    if (window.open(address, NOTES_WINDOW_NAME, 'popup,width=900,height=640') === null) page.notify('info', words.noWindow);
  }, [page, words]);

  // Use a layout effect, so that the listeners are in place before the first paint and no key press is missed.
  useLayoutEffect(() => {
    id.current = notesChannelId();
    const open = (): void => {
      line.current = openPresenterWindowChannel(id.current, (key) => handlePresenterKey(page, key, openNotes));
      if (shown.current !== null) line.current.show(shown.current);
    };
    const close = (): void => {
      line.current?.close();
      line.current = null;
    };
    open();
    const stop = new AbortController();
    // Capture keys before the page's own shortcuts, so that a stray key press can't crash a node during a lecture.
    window.addEventListener('keydown', (event) => onKey(event, (key) => handlePresenterKey(page, key, openNotes)), {
      capture: true,
      signal: stop.signal,
    });
    window.addEventListener('pagehide', close, { signal: stop.signal });
    // Reconnect when the page is restored from the back/forward cache.
    window.addEventListener('pageshow', ({ persisted }) => persisted && open(), { signal: stop.signal });
    return () => {
      stop.abort();
      close();
    };
  }, [page, openNotes]);

  const blank = usePresentationState((state) => state.blank);
  const began = usePresentationState((state) => state.began);
  const since = useRef({ moment: '', at: 0 });
  const notes = JSON.stringify({ ...told, title, blank, began });
  useEffect(() => {
    const moment = JSON.stringify([told.name, told.at, title]);
    if (since.current.moment !== moment) since.current = { moment, at: Date.now() };
    const theme = document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light';
    shown.current = { ...told, title, blank, began, since: since.current.at, theme };
    line.current?.show(shown.current);
    // `notes` is the serialised content, so the notes are sent only when they have changed.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [notes]);
  return openNotes;
}

/**
 * Passes a key press to the presenter. Keys with Ctrl, ⌘ or Alt are left to the page and the browser, and an open dialog keeps
 * all keys.
 */
function onKey(event: KeyboardEvent, press: (key: string) => boolean): void {
  if (event.ctrlKey || event.metaKey || event.altKey || uiStore.getState().dialog !== null) return;
  const { target, key } = event;
  // Escape closes an open glossary popover before it ends the presentation.
  const floats = document.querySelector('[data-radix-popper-content-wrapper]') !== null;
  // Enter and Space activate a button that was reached with Tab.
  const pressed = (key === 'Enter' || key === ' ') && target instanceof HTMLButtonElement && target.matches(':focus-visible');
  // While the editor has the focus, only the clicker's PageUp and PageDown go to the presenter.
  const types = target instanceof HTMLElement && target.isContentEditable && !key.startsWith('Page');
  if (types || (floats && key === 'Escape') || pressed || key === 'Tab') return;
  event.stopPropagation();
  if (press(key)) event.preventDefault();
}

/** The nodes and log entries that a caption in presentation mode mentions. They stay bright while the rest is dimmed. */
export interface SpotlightTargets {
  readonly nodes: readonly NodeId[];
  readonly entries: readonly LogIndex[];
}

/**
 * Finds the node ids and log indexes that `text` mentions, so that presentation mode can highlight them. The pattern `entries`
 * matches how the UI's language refers to log entries.
 */
export function findSpotlightTargets(text: string, nodes: readonly NodeId[], entries: RegExp): SpotlightTargets {
  const words = new Set(text.split(/[^\p{L}\p{N}_-]+/u));
  const numbers = [...text.matchAll(entries)].flatMap(([named]) => (named.match(/\d+/g) ?? []).map(Number));
  return { nodes: nodes.filter((id) => words.has(id)), entries: [...new Set(numbers)] };
}

/**
 * Returns the CSS that dims everything except the mentioned nodes and entries, or null if there is nothing to dim. If all nodes
 * are mentioned, no node is dimmed.
 */
function spotlightCss({ nodes, entries }: SpotlightTargets, all: number): string | null {
  const named = nodes.length > 0 && nodes.length < all ? nodes.map((id) => `[data-node="${CSS.escape(id)}"]`) : [];
  const columns = entries.map((index) => `[data-index="${index}"]`);
  const dimmed = [
    ...(named.length === 0 ? [] : [`[data-focus=node]:not(${named.join()})`, `[role=gridcell]:not(${named.join()})`]),
    ...(columns.length === 0 ? [] : [`[role=gridcell]:not(${columns.join()})`]),
  ];
  return dimmed.length === 0 ? null : `${dimmed.map((marks) => `[data-presenter] ${marks}`).join()}{opacity:.3}`;
}
