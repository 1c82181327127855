// Renders the speaker notes window that a teacher uses while presenting.

import { useEffect, useMemo, useState } from 'react';
import type { Root } from 'react-dom/client';
import type { PresenterWords } from '../../../i18n/catalogue.ts';
import { Button, Kbd } from '../../components/Button.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { loadWords } from '../../state/language.tsx';
import {
  type AnticipatedStudentAnswer,
  type SpeakerNotesContent,
  openNotesWindowChannel,
  type MessageToNotesWindow,
} from '../../state/presenting/notesChannel.ts';
import { shortcutKey } from '../../state/keyboard.ts';
import styles from './NotesPage.module.css';

type TeacherWords = PresenterWords['teacher'];

/**
 * Shows what to say now, the possible answers and the elapsed time. The window has no run of its own; it forwards key presses to
 * the presentation window.
 */
function NotesPage({ id, words }: { id: string; words: TeacherWords }) {
  const [message, setMessage] = useState<MessageToNotesWindow | null>(null);
  const [line, setLine] = useState<ReturnType<typeof openNotesWindowChannel> | null>(null);
  const lost = usePresentationClosed(message);
  useEffect(() => {
    const end = openNotesWindowChannel(id, setMessage);
    setLine(end);
    const stop = new AbortController();
    window.addEventListener('keydown', (event) => onKey(event, end.press), { signal: stop.signal });
    return () => {
      stop.abort();
      end.close();
    };
  }, [id]);
  const notes = message?.is === 'notes' && !lost ? message.notes : null;
  useEffect(() => {
    document.title = notes === null ? words.title : `${words.title}: ${notes.name}`;
    if (notes !== null) document.documentElement.dataset['theme'] = notes.theme;
  }, [notes, words]);
  if (notes === null || line === null) {
    const status = message === null ? words.waiting : words.gone;
    return (
      <main className={styles.alone}>
        <span aria-hidden>{status}</span>
        <LiveAnnouncement text={status} minIntervalMs={0} />
      </main>
    );
  }
  return (
    <div className={styles.page}>
      <Head notes={notes} words={words} />
      <SpeakerNotes notes={notes} words={words} />
      <NotesSidebar notes={notes} words={words} />
      <footer className={styles.foot}>
        <Button onClick={() => line.press('PageUp')}>{words.back}</Button>
        <Button aria-pressed={notes.blank} onClick={() => line.press('.')}>
          {notes.blank ? words.light : words.blank}
        </Button>
        <span className={styles.next}>{notes.next !== null && words.next(notes.next)}</span>
        <Button look="strong" disabledReason={notes.isLast ? words.lastSlide : null} onClick={() => line.press('PageDown')}>
          {words.on}
        </Button>
      </footer>
    </div>
  );
}

function Head({ notes: { name, plan, since, began }, words }: { notes: SpeakerNotesContent; words: TeacherWords }) {
  const now = useNow();
  return (
    <header className={styles.head}>
      <h1>{words.title}</h1>
      <p className="clip">{name}</p>
      {plan !== null && <p className={styles.plan}>{plan}</p>}
      <dl>
        <dt>{words.inMoment}</dt>
        <dd>{formatDuration(now - since)}</dd>
        <dt>{words.sinceStart}</dt>
        <dd>{formatDuration(now - began)}</dd>
        <dt>{words.now}</dt>
        <dd>{new Date(now).toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' })}</dd>
      </dl>
    </header>
  );
}

function SpeakerNotes({ notes: { title, say, advice, answers, votes }, words }: { notes: SpeakerNotesContent; words: TeacherWords }) {
  return (
    <main className={styles.say}>
      {title !== null && <h2>{title}</h2>}
      {say
        .filter((each) => each !== '' && each !== title)
        .map((each, i) => (
          <p key={i}>{each}</p>
        ))}
      {advice !== null && <p className={styles.advice}>{advice}</p>}
      {answers.length > 0 && (
        <table className={styles.answers}>
          <caption>{words.answers}</caption>
          <tbody>
            {answers.map((answer, i) => (
              <Answer key={i} answer={answer} words={words} />
            ))}
          </tbody>
        </table>
      )}
      {votes.length > 0 && <p className={styles.votes}>{words.votes(votes)}</p>}
    </main>
  );
}

function Answer({ answer: { mark, text, heard, right }, words }: { answer: AnticipatedStudentAnswer; words: TeacherWords }) {
  return (
    <tr data-right={right || undefined}>
      <th scope="row">{words.answer(mark, right)}</th>
      <td>
        {text !== '' && <strong>{text}</strong>} {heard}
      </td>
    </tr>
  );
}

function NotesSidebar({ notes: { moments, at }, words }: { notes: SpeakerNotesContent; words: TeacherWords }) {
  return (
    <aside className={styles.beside}>
      {moments.length > 0 && <h3>{words.moments}</h3>}
      <ol>
        {moments.map((moment, i) => (
          <li key={i} aria-current={i === at ? 'step' : undefined}>
            {moment}
          </li>
        ))}
      </ol>
      <h3>{words.keys}</h3>
      <dl>
        {words.keyList.map(([key = '', does]) => (
          <div key={key}>
            <dt>
              <Kbd>{key}</Kbd>
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </aside>
  );
}

/** Returns the wall-clock time in ms, updated every second. */
function useNow(): number {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return now;
}

/** Polls whether the presentation window has closed, since it can do so without sending a message. */
function usePresentationClosed(message: MessageToNotesWindow | null): boolean {
  const [lost, setLost] = useState(false);
  useEffect(() => {
    const timer = setInterval(() => setLost((window.opener as Window | null)?.closed === true), 1000);
    return () => clearInterval(timer);
  }, []);
  return useMemo(() => lost && message !== null, [lost, message]);
}

function formatDuration(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/**
 * Forwards a key press to the presentation window. The keys for leaving the presentation, for full screen and for opening these
 * notes work only in that window.
 */
function onKey(event: KeyboardEvent, press: (key: string) => void): void {
  const key = shortcutKey(event);
  if (event.ctrlKey || event.metaKey || event.altKey || /^(Tab|Escape|F\d+|n)$/i.test(key)) return;
  if ((key === ' ' || key === 'Enter') && event.target instanceof HTMLButtonElement) return;
  event.preventDefault();
  press(key);
}

/** Renders the speaker notes into `root`, for the presentation with the given id. */
export async function startSpeakerNotes(root: Root, id: string): Promise<void> {
  const { teacher } = (await loadWords('teaching')).presenter;
  root.render(<NotesPage id={id} words={teacher} />);
}
