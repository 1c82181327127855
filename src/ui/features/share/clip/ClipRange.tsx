// The controls for where a clip begins and ends: a slider, a field for each end, and a story's chapters.

import { useState } from 'react';
import { SliderTrack } from '../../../components/SliderTrack.tsx';
import { useAllWords, useLazyDialogWords } from '../../../state/language.tsx';
import { ClipChapterSelect } from './ClipChapterSelect.tsx';
import { type ClipChapter, type ClipEdge, type ClipPlan, findInvalidClipEdges } from './clipPlan.ts';
import styles from './ClipDialog.module.css';

interface ClipRangeProps {
  readonly plan: ClipPlan;
  readonly chapters: readonly ClipChapter[];
  readonly disabled: boolean;
  readonly onChange: (plan: ClipPlan, moved: ClipEdge) => void;
}

export function ClipRange({ plan, chapters, disabled, onChange }: ClipRangeProps) {
  const words = useLazyDialogWords().clip;
  const { ui } = useAllWords();
  const [typed, setTyped] = useState<Partial<Record<ClipEdge, string>>>({});
  // Times are typed in seconds, as the time bar shows them.
  const decimals = plan.axis === 'time' ? 3 : 0;
  const move = (next: ClipPlan, edge: ClipEdge): void => onChange(edge === 'to' ? { ...next, lastEvent: undefined } : next, edge);
  const type = (edge: ClipEdge, text: string): void => {
    setTyped({ ...typed, [edge]: text });
    const value = text.trim() === '' ? NaN : Number(text.replace(',', '.'));
    move({ ...plan, [edge]: Math.round(value * 10 ** decimals) }, edge);
  };
  // An empty run has no valid range, which is no error of the user's.
  const invalid = plan.end === 0 ? [] : findInvalidClipEdges(plan);
  const field = (edge: ClipEdge) => (
    <label>
      {words.edges[plan.axis][edge]}
      <input
        inputMode="decimal"
        autoComplete="off"
        value={typed[edge] ?? (plan[edge] / 10 ** decimals).toFixed(decimals)}
        aria-invalid={invalid.includes(edge) || undefined}
        onChange={(event) => type(edge, event.target.value)}
      />
    </label>
  );
  return (
    <>
      {chapters.length > 1 && (
        <ClipChapterSelect
          chapters={chapters}
          plan={plan}
          onChange={(next) => {
            setTyped({});
            onChange(next, 'to');
          }}
        />
      )}
      <div className={styles.range}>
        {field('from')}
        <SliderTrack
          label={words.stretch}
          min={0}
          max={Math.max(1, plan.end)}
          disabled={disabled || plan.end === 0}
          format={(position) => ui.place(plan.axis, position)}
          value={[plan.from, plan.to].map((position) => Math.min(plan.end, Math.max(0, position || 0)))}
          onValueChange={([from = 0, to = 0]) => {
            setTyped({});
            move({ ...plan, from, to }, from === plan.from ? 'to' : 'from');
          }}
        />
        {field('to')}
      </div>
    </>
  );
}
