/** Renders the radio group for the answers to a lesson's multiple-choice question. */
import { type KeyboardEvent, useId } from 'react';
import styles from './AnswerOptions.module.css';

/** One option of a multiple-choice question. */
export interface AnswerOptionRow {
  /** The letter or number shown before the option. */
  readonly mark: string;
  readonly text: string;
}

interface AnswerOptionsProps {
  /** The id of the element that contains the question. */
  readonly label: string;
  readonly options: readonly AnswerOptionRow[];
  readonly chosen: number | null;
  readonly onChoose: (option: number) => void;
  readonly small?: boolean;
  /** Includes the marks in the options' accessible names, because the feedback refers to them. */
  readonly namesMarks?: boolean;
  /** Set if choosing an option submits it. Arrow keys then only move the focus, and Space or Enter chooses. */
  readonly submits?: boolean;
}

const ARROW_STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

function moveFocusOrChoose(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, key } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof HTMLInputElement)) return;
  const radios = [...currentTarget.querySelectorAll('input')];
  const step = ARROW_STEPS[key];
  if (step !== undefined) radios.at((radios.indexOf(target) + step) % radios.length)?.focus();
  else if (key === 'Enter' && !target.checked) target.click();
  else return;
  event.stopPropagation();
  event.preventDefault();
}

/**
 * Renders the options of a multiple-choice question as radio buttons. The lesson panel also selects one when its letter or number
 * is pressed.
 */
export function AnswerOptions({
  label,
  options,
  chosen,
  onChoose,
  small = false,
  namesMarks = false,
  submits = false,
}: AnswerOptionsProps) {
  const name = useId();
  return (
    <div
      role="radiogroup"
      aria-labelledby={label}
      className={styles.options}
      data-small={small || undefined}
      onKeyDown={submits ? moveFocusOrChoose : undefined}
    >
      {options.map(({ mark, text }, i) => (
        <label key={mark} className={styles.option}>
          <input type="radio" name={name} className={styles.radio} checked={chosen === i} onChange={() => onChoose(i)} data-option />
          <span className={styles.mark} aria-hidden={!namesMarks}>
            {mark}
          </span>{' '}
          <span>{text}</span>
        </label>
      ))}
    </div>
  );
}
