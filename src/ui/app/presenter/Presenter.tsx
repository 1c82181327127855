import { ChevronLeft, ChevronRight, NotebookText, X } from 'lucide-react';
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { showsLesson, tellsStory } from '../../../session/facts/story/moments.ts';
import { visitStorage } from '../../../session/page/keeping/deviceStorage.ts';
import type { PresenterWords } from '../../../words/catalogue.ts';
import { IconButton } from '../../components/IconButton.tsx';
import { Late } from '../../components/Late.tsx';
import { useLesson } from '../../features/lesson/useLesson.ts';
import { useStory } from '../../features/story/useStory.ts';
import { Clock } from '../../features/transport/Clock.tsx';
import { focusUnseen } from '../../state/focus.ts';
import { useLessonWords, usePresenterWords } from '../../state/language.ts';
import { useCard } from '../../state/lessons/lessonAttempts.ts';
import { usePhase } from '../../state/lessons/usePhase.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { questionOf, useVotes } from '../../state/presenting/hands.ts';
import { type Notes, roomEnd, type RoomEnd } from '../../state/presenting/notesLine.ts';
import { beginTalk, endTalk, lessonAhead, perform, pressKey, useTalk } from '../../state/presenting/talk.ts';
import { uiStore } from '../../state/uiStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { Facts } from '../Facts.tsx';
import type { Panel } from '../panel.ts';
import { PresentedPanel, PresentedSides, PresentedStage } from './PresentedPanel.tsx';
import styles from './Presenter.module.css';
import { lessonSlide, type Slide, storySlide } from './slide.ts';
import { SlideView } from './SlideView.tsx';
import { spokenOf, spotlight } from './spotlight.ts';
import { lessonNotes, type StepNotes, storyNotes } from './teacherNotes.ts';

interface PresenterProps {
  readonly panels: readonly Panel[];
}

/** The page in front of a class: stage, logs and one caption, large, and gone through by a clicker. */
export function Presenter({ panels }: PresenterProps) {
  const page = usePage();
  const words = usePresenterWords();
  const root = useRef<HTMLDivElement>(null);
  const { slide, told } = useTold();
  const second = usePageState((state) => state.second);
  const blank = useTalk((state) => state.blank);
  const lit = useSpotlight(slide, words);
  const openNotes = usePresenterLine(slide, told);
  const isEmpty = slide.title === null && slide.text.length === 0;
  useEffect(() => {
    beginTalk(page);
    if (root.current !== null) focusUnseen(root.current);
    // The library and the course have the page's own size.
    return uiStore.subscribe(({ over }) => over !== null && endTalk());
  }, [page]);
  return (
    <div
      ref={root}
      className={styles.presenter}
      data-presenter
      data-untold={isEmpty || undefined}
      data-compares={second !== null || undefined}
      tabIndex={-1}
    >
      {lit !== null && <style>{lit}</style>}
      <header className={styles.top}>
        <h1 className="clip">{told.name}</h1>
        {told.moments.length > 0 && <span>{words.place(Math.max(0, told.at) + 1, told.moments.length)}</span>}
        <div className={styles.facts}>
          <Facts short />
          <Clock />
        </div>
        <IconButton label={words.previous} shortcut="PgUp" onClick={() => perform(page, 'previous')}>
          <ChevronLeft size={16} />
        </IconButton>
        <IconButton label={words.next} shortcut="PgDn" onClick={() => perform(page, 'next')}>
          <ChevronRight size={16} />
        </IconButton>
        <IconButton label={words.notes} shortcut="N" onClick={openNotes}>
          <NotebookText size={15} />
        </IconButton>
        <IconButton label={words.leave} shortcut="Esc" onClick={endTalk}>
          <X size={16} />
        </IconButton>
      </header>
      <main className={styles.run}>
        {second === null ? (
          <>
            <PresentedStage panels={panels} />
            <Late fallback={<div aria-busy="true" />}>
              <PresentedPanel panels={panels} />
            </Late>
          </>
        ) : (
          <Late fallback={<div aria-busy="true" />}>
            <PresentedSides second={second} panels={panels} />
          </Late>
        )}
      </main>
      {!isEmpty && <SlideView slide={slide} />}
      {blank && (
        <button type="button" className={styles.blank} onClick={() => perform(page, 'blank')}>
          <span className="spoken">{words.blank}</span>
        </button>
      )}
    </div>
  );
}

interface ToldTo {
  readonly slide: Slide;
  readonly told: StepNotes;
}

/** What the room is told, and the teacher. Of a run without a text: nothing but what the headline says. */
function useTold(): ToldTo {
  const all = useAllWords();
  const lesson = useLessonTold();
  const story = useStory();
  const isTold = useClusterState((state) => tellsStory(state) || showsLesson(state));
  const title = useClusterState((state) => state.title);
  if (lesson !== null) return lesson;
  if (story !== null && isTold) return { slide: storySlide(story, all), told: storyNotes(story, all) };
  return {
    slide: { title: null, text: [], beside: null },
    told: { name: title ?? all.app.name, say: [], answers: [], advice: null, votes: [], moments: [], at: -1, next: null, plan: null },
  };
}

/** Null: the run is no lesson's. Answers are found by running on, so it is worked out only when something of it is new. */
function useLessonTold(): ToldTo | null {
  const words = useLessonWords();
  const around = usePresenterWords();
  const view = useLesson();
  const [lesson, at, step] = [view?.lesson ?? null, view?.at ?? 0, view?.step ?? null];
  const id = lesson?.id ?? '';
  const phase = usePhase(id, at);
  const card = useCard(id);
  const asked = useTalk((state) => state.asked);
  const began = useTalk((state) => state.began);
  const plan = useTalk((state) => state.plan);
  const votes = useVotes(questionOf(id, at));
  return useMemo(() => {
    if (lesson === null || step === null) return null;
    const room = { phase, card, asked, votes, began, plan, ahead: lessonAhead(lesson.id, plan)?.name ?? null };
    const both = { lesson: words, presenter: around };
    return { slide: lessonSlide({ lesson, at, step }, room, both), told: lessonNotes({ lesson, at, step }, room, both) };
  }, [lesson, at, step, phase, card, asked, votes, began, plan, words, around]);
}

/** Styles that dim what the caption doesn't speak of; null: the spotlight is off, or it speaks of everybody. */
function useSpotlight({ title, text }: Slide, { entries }: PresenterWords): string | null {
  const on = useTalk((state) => state.spotlight);
  const nodes = useClusterState(({ frame }) => frame.nodes.map(({ id }) => id).join('\n'));
  const said = [title ?? '', ...text].join(' ');
  return useMemo(() => {
    const ids = nodes.split('\n');
    return on ? spotlight(spokenOf(said, ids, entries), ids.length) : null;
  }, [on, nodes, said, entries]);
}

/** One window, however often it is asked for. */
const WINDOW = 'raft-playground-notes';

/** A name that no other tab has. The notes that are open go on when this one is loaded again. */
const storage = visitStorage('notes');
function lineName(): string {
  const name = storage.read() ?? Math.random().toString(36).slice(2);
  storage.write(name);
  return name;
}

/** The room's keys, and the line to the notes. Gives how to open those; the browser allows it only while something is pressed. */
function usePresenterLine({ title }: Slide, told: StepNotes): () => void {
  const page = usePage();
  const words = usePresenterWords();
  const line = useRef<RoomEnd | null>(null);
  const shown = useRef<Notes | null>(null);
  const id = useRef('');
  const openNotes = useCallback(() => {
    const address = new URL(location.href);
    address.hash = '';
    address.search = `?notes=${id.current}`;
    if (window.open(address, WINDOW, 'popup,width=900,height=640') === null) page.notify('info', words.noWindow);
  }, [page, words]);

  // No key that comes once something is on show is missed.
  useLayoutEffect(() => {
    id.current = lineName();
    const open = (): void => {
      line.current = roomEnd(id.current, (key) => pressKey(page, key, openNotes));
      if (shown.current !== null) line.current.show(shown.current);
    };
    const close = (): void => {
      line.current?.close();
      line.current = null;
    };
    open();
    const stop = new AbortController();
    // Before the page's own keys: an elbow crashes no node here.
    window.addEventListener('keydown', (event) => onKey(event, (key) => pressKey(page, key, openNotes)), {
      capture: true,
      signal: stop.signal,
    });
    window.addEventListener('pagehide', close, { signal: stop.signal });
    // A page that somebody comes back to may be as it was left.
    window.addEventListener('pageshow', ({ persisted }) => persisted && open(), { signal: stop.signal });
    return () => {
      stop.abort();
      close();
    };
  }, [page, openNotes]);

  const blank = useTalk((state) => state.blank);
  const began = useTalk((state) => state.began);
  const since = useRef({ moment: '', at: 0 });
  const notes = JSON.stringify({ ...told, title, blank, began });
  useEffect(() => {
    const moment = JSON.stringify([told.name, told.at, title]);
    if (since.current.moment !== moment) since.current = { moment, at: Date.now() };
    const theme = document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light';
    shown.current = { ...told, title, blank, began, since: since.current.at, theme };
    line.current?.show(shown.current);
    // Told anew when something of it is new.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [notes]);
  return openNotes;
}

/** Keys with Ctrl or ⌘ stay the page's and the browser's, and an open window keeps all of its own. */
function onKey(event: KeyboardEvent, press: (key: string) => boolean): void {
  if (event.ctrlKey || event.metaKey || event.altKey || uiStore.getState().dialog !== null) return;
  const { target, key } = event;
  // An explained word’s meaning is closed by Esc, before the presentation is.
  const floats = document.querySelector('[data-radix-popper-content-wrapper]') !== null;
  // Tab goes round the buttons, and a button that was reached so is pressed by Enter or Space.
  const pressed = (key === 'Enter' || key === ' ') && target instanceof HTMLButtonElement && target.matches(':focus-visible');
  if ((floats && key === 'Escape') || pressed || key === 'Tab') return;
  event.stopPropagation();
  if (press(key)) event.preventDefault();
}
