import { ChevronUp } from 'lucide-react';
import { useRef, useState, type PointerEvent } from 'react';
import type { Words } from '../../../words/catalogue.ts';
import { plain } from '../../../words/text.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { nextInStory, previousInStory } from '../../state/storyWalk.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { StoryFoot } from './StoryFoot.tsx';
import { StoryHead } from './StoryHead.tsx';
import { StoryText } from './StoryText.tsx';
import { useStory, type StoryView } from './useStory.ts';
import styles from './StoryStrip.module.css';

/** How far a finger goes until it means another chapter, in px. */
const SWIPE = 48;

/** The story of a comparison on a phone, in two lines. A tap or a swipe up opens its text, a swipe sideways goes to another chapter. */
export function StoryStrip() {
  const page = usePage();
  const view = useStory();
  const all = useAllWords();
  const words = all.story;
  const [open, setOpen] = useState(false);
  const pressed = useRef<{ x: number; y: number } | null>(null);
  if (view === null) return null;
  const { letter, name, line } = briefly(view, all);
  const lifted = ({ clientX, clientY }: PointerEvent) => {
    const from = pressed.current ?? { x: clientX, y: clientY };
    pressed.current = null;
    const [right, up] = [clientX - from.x, from.y - clientY];
    if (up > SWIPE && up > Math.abs(right)) setOpen(true);
    else if (right < -SWIPE) nextInStory(page);
    else if (right > SWIPE) previousInStory(page);
  };
  return (
    <>
      <button
        type="button"
        className={styles.strip}
        title={words.open}
        onClick={() => setOpen(true)}
        onPointerDown={({ clientX: x, clientY: y }) => (pressed.current = { x, y })}
        onPointerUp={lifted}
      >
        {letter !== null && (
          <span className={styles.letter} aria-hidden>
            {letter}
          </span>
        )}
        <span className={styles.text}>
          <span className={`${styles.name} clip`}>{name}</span>
          <span className={`${styles.line} clip`}>{line}</span>
        </span>
        <ChevronUp size={18} aria-hidden />
      </button>
      {open && (
        <Dialog title={view.story.name ?? words.untitled} onClose={() => setOpen(false)} footer={<StoryFoot view={view} />}>
          <div className={styles.sheet}>
            <StoryHead view={view} titled={false} />
            <StoryText view={view} />
          </div>
        </Dialog>
      )}
    </>
  );
}

/** A letter or event number, a name, and as much as fits into a line. */
function briefly(
  { open, place, ended, story }: StoryView,
  { story: words, breach }: Words,
): { letter: string | null; name: string; line: string } {
  if (place.is === 'off' || place.is === 'changed') return { letter: null, name: words[place.is].title, line: words[place.is].text };
  if (ended && (story.ending?.saw ?? null) !== null) return { letter: null, name: words.saw, line: story.ending?.saw ?? '' };
  if (open?.kind === 'chapter') return { letter: open.letter, name: open.chapter.name, line: open.chapter.text.join(' ') };
  if (open !== null)
    return { letter: null, name: `${open.violation.property}, ${words.event(open.at.event)}`, line: plain(breach(open.violation.detail)) };
  return { letter: null, name: story.name ?? words.untitled, line: story.description ?? '' };
}
