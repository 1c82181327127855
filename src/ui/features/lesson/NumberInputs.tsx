/** Renders the fields in which a student answers a lesson's question with numbers. */
import { useState } from 'react';
import { normalizeTypedNumbers } from '../../../base/typedNumbers.ts';
import styles from './Prediction.module.css';

interface NumbersProps {
  readonly labels: readonly string[];
  readonly numbers: readonly number[] | null;
  readonly onChange: (numbers: readonly number[] | null) => void;
}

/**
 * Renders one small input field for each number in the answer to a lesson's question. Reports the numbers after each change, or
 * null while a field is empty.
 */
export function NumberInputs({ labels, numbers, onChange }: NumbersProps) {
  const [typed, setTyped] = useState(() => labels.map((_, i) => String(numbers?.[i] ?? '')));
  const type = (at: number, text: string): void => {
    const next = typed.map((each, i) => (i === at ? normalizeTypedNumbers(text).replace(/\D/g, '').slice(0, 4) : each));
    setTyped(next);
    onChange(next.includes('') ? null : next.map(Number));
  };
  return (
    <div className={styles.numbers}>
      {labels.map((label, i) => (
        <label key={label} className={styles.number}>
          <span>{label}</span>
          <input inputMode="numeric" autoComplete="off" value={typed[i]} onChange={({ target }) => type(i, target.value)} />
        </label>
      ))}
    </div>
  );
}
