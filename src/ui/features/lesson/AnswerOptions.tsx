/** Renders the answers to a lesson's multiple-choice question. */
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
}

interface RadioOptionsProps extends AnswerOptionsProps {
  readonly small?: boolean;
  /** Includes the marks in the options' accessible names, because the feedback refers to them. */
  readonly namesMarks?: boolean;
}

/**
 * Renders the options of a multiple-choice question as radio buttons. The lesson panel also selects one when its letter or number
 * is pressed.
 */
export function AnswerOptions({ label, options, chosen, onChoose, small = false, namesMarks = false }: RadioOptionsProps) {
  const name = useId();
  return (
    <div role="radiogroup" aria-labelledby={label} className={styles.options} data-small={small || undefined}>
      {options.map((option, i) => (
        <label key={option.mark} className={styles.option}>
          <input type="radio" name={name} className={styles.radio} checked={chosen === i} onChange={() => onChoose(i)} data-option />
          <OptionText option={option} namesMark={namesMarks} />
        </label>
      ))}
    </div>
  );
}

/** Renders the options as buttons, for a question in which choosing an option submits it. */
export function AnswerButtons({ label, options, chosen, onChoose }: AnswerOptionsProps) {
  return (
    <div role="group" aria-labelledby={label} className={styles.options} onKeyDown={moveFocus}>
      {options.map((option, i) => (
        <button
          key={option.mark}
          type="button"
          className={styles.option}
          aria-pressed={chosen === i}
          onClick={() => onChoose(i)}
          data-option
        >
          <OptionText option={option} namesMark={false} />
        </button>
      ))}
    </div>
  );
}

const ARROW_STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

/** Lets the arrow keys move between the buttons. They would otherwise step the run. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, key } = event;
  const step = ARROW_STEPS[key];
  if (event.ctrlKey || event.metaKey || event.altKey || step === undefined || !(target instanceof HTMLButtonElement)) return;
  const buttons = [...currentTarget.querySelectorAll('button')];
  buttons.at((buttons.indexOf(target) + step) % buttons.length)?.focus();
  event.stopPropagation();
  event.preventDefault();
}

function OptionText({ option: { mark, text }, namesMark }: { option: AnswerOptionRow; namesMark: boolean }) {
  return (
    <>
      <span className={styles.mark} aria-hidden={!namesMark}>
        {mark}
      </span>{' '}
      <span>{text}</span>
    </>
  );
}
