import { ChevronRight } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { IconButton } from '../../components/IconButton.tsx';
import { Reading } from '../../components/Reading.tsx';
import { useCalm } from '../../state/calmPage.ts';
import { foldLesson, useAttempt, useCard, useFolded } from '../../state/lessons/lessonAttempts.ts';
import { usePhase } from '../../state/lessons/usePhase.ts';
import { useLessonWords } from '../../state/language.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { hurry } from '../../state/storyWalk.ts';
import { CardFoot, LessonCard } from './LessonCard.tsx';
import { LessonFoot } from './LessonFoot.tsx';
import { LessonHead } from './LessonHead.tsx';
import styles from './LessonPanel.module.css';
import { StepBody } from './StepBody.tsx';
import { useDrawing } from './useDrawing.ts';
import { type LessonView, useLesson } from './useLesson.ts';

/** A lesson beside the stage: what it says, what it asks, and one button to go on. */
export function LessonPanel() {
  const view = useLesson();
  const folded = useFolded();
  const words = useLessonWords();
  if (view === null) return null;
  if (!folded) return <OpenLesson view={view} />;
  return (
    <div className={styles.folded}>
      <IconButton label={words.unfold} onClick={() => foldLesson(false)}>
        <ChevronRight size={16} />
      </IconButton>
      <p className={styles.spine}>
        {words.step(view.at + 1, view.lesson.steps.length)} <strong>{view.lesson.name}</strong>
      </p>
    </div>
  );
}

/** The step's text and buttons. On the calm page the top bar has the head's part. */
export function OpenLesson({ view }: { view: LessonView }) {
  const page = usePage();
  const { lesson, at } = view;
  const card = useCard(lesson.id);
  const phase = usePhase(lesson.id, at);
  useDrawing(view);
  const { looks } = useAttempt(lesson.id, at);
  const words = useLessonWords();
  const calm = useCalm();
  return (
    <div className={styles.panel} onKeyDown={onKey}>
      {calm ? (
        <p className="spoken">{`${lesson.name}. ${words.step(at + 1, lesson.steps.length)}`}</p>
      ) : (
        <LessonHead view={view} card={card} />
      )}
      <Reading
        page={[lesson.id, at, card, phase, looks].join()}
        focused
        foot={card ? <CardFoot lesson={lesson} /> : <LessonFoot view={view} />}
        onClick={() => hurry(page)}
      >
        {card ? <LessonCard lesson={lesson} /> : <StepBody key={`${lesson.id} ${at}`} view={view} />}
      </Reading>
    </div>
  );
}

/** Letters and digits choose, Enter goes on, Esc gives the page its keys back. All others are the page's anyway. */
function onKey(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, key } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof HTMLElement)) return;
  const isRadio = target instanceof HTMLInputElement && target.type === 'radio';
  const types = target instanceof HTMLInputElement && !isRadio;
  const options = types ? [] : [...currentTarget.querySelectorAll<HTMLElement>('[data-option]')];
  const option = options[/^[a-e]$/i.test(key) ? key.toLowerCase().charCodeAt(0) - 97 : Number(key) - 1];
  if (isRadio && (key.startsWith('Arrow') || key === ' ')) {
    // The browser goes from answer to answer there, and takes one.
    event.stopPropagation();
    return;
  }
  if (key === 'Escape') target.blur();
  else if (option !== undefined) {
    option.click();
    option.focus();
  } else if (key === 'Enter' && !(target instanceof HTMLButtonElement)) currentTarget.querySelector<HTMLElement>('[data-ink]')?.click();
  else return;
  event.stopPropagation();
  event.preventDefault();
}
