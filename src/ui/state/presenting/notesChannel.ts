/**
 * Connects the presentation window to the teacher's speaker notes window through a BroadcastChannel. Notes flow to the notes
 * window, and key presses flow back.
 */

/** An answer that a student may give: its number (`mark`), its text, the feedback for it (`heard`), and whether it is correct. */
export interface AnticipatedStudentAnswer {
  readonly mark: string;
  readonly text: string;
  readonly heard: string;
  readonly right: boolean;
}

/** Everything that the speaker notes window displays. It is all ready-made text, because that window has no run of its own. */
export interface SpeakerNotesContent {
  /** The name of the lesson or story. */
  readonly name: string;
  readonly title: string | null;
  /** The paragraphs for the teacher to say. */
  readonly say: readonly string[];
  readonly answers: readonly AnticipatedStudentAnswer[];
  /** A suggestion for what to do with the class now, or null to simply continue. */
  readonly advice: string | null;
  /** The results of the polls on this question, newest first. */
  readonly votes: readonly string[];
  readonly moments: readonly string[];
  /** The index of the current item in `moments`, or -1 if there is none. */
  readonly at: number;
  readonly next: string | null;
  /** True on the last slide, where Next does nothing. */
  readonly isLast: boolean;
  readonly blank: boolean;
  /** Says how far the lecture should have got by now. Null if it follows no lecture plan. */
  readonly plan: string | null;
  /** When the presentation began, in ms since 1970. `since` is the same for the current slide. */
  readonly began: number;
  readonly since: number;
  readonly theme: 'light' | 'dark';
}

export type MessageToNotesWindow = { readonly is: 'notes'; readonly notes: SpeakerNotesContent } | { readonly is: 'gone' };
export type MessageFromNotesWindow = { readonly is: 'hello' } | { readonly is: 'key'; readonly key: string };

const channelName = (id: string): string => `raft-playground.notes.${id}`;

export interface PresenterWindowChannel {
  show(notes: SpeakerNotesContent): void;
  /** Tells the notes window that the presentation has ended, and closes the channel. */
  close(): void;
}

/**
 * Opens the presentation window's end of its channel to the speaker-notes window. A notes window that connects later receives the
 * latest notes. `onKey` is called for keys pressed in the notes window.
 */
export function openPresenterWindowChannel(id: string, onKey: (key: string) => void): PresenterWindowChannel {
  const channel = new BroadcastChannel(channelName(id));
  let last: MessageToNotesWindow | null = null;
  const send = (message: MessageToNotesWindow): void => {
    last = message;
    channel.postMessage(message);
  };
  channel.onmessage = ({ data }: MessageEvent<MessageFromNotesWindow>) => {
    if (data.is === 'key') onKey(data.key);
    else if (last !== null) channel.postMessage(last);
  };
  return {
    show: (notes) => send({ is: 'notes', notes }),
    close: () => {
      send({ is: 'gone' });
      channel.close();
    },
  };
}

export interface NotesWindowChannel {
  readonly press: (key: string) => void;
  readonly close: () => void;
}

/** Opens the speaker-notes window's end of its channel to the presentation window, and immediately requests the current notes. */
export function openNotesWindowChannel(id: string, onMessage: (message: MessageToNotesWindow) => void): NotesWindowChannel {
  const channel = new BroadcastChannel(channelName(id));
  const send = (message: MessageFromNotesWindow): void => channel.postMessage(message);
  channel.onmessage = ({ data }: MessageEvent<MessageToNotesWindow>) => onMessage(data);
  send({ is: 'hello' });
  return { press: (key) => send({ is: 'key', key }), close: () => channel.close() };
}
