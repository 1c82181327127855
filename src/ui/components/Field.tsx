// Form fields, each with a label and an explanatory sentence: a switch, a number or text, a range, a choice, and a cluster option.

import { Switch as Radix } from 'radix-ui';
import { type ComponentProps, type ReactNode, useId } from 'react';
import type { ClusterOptionDescriptor } from '../../session/facts/optionTable.ts';
import type { FormFieldError, NumberRangeDraft } from '../state/formDrafts.ts';
import { useLazyDialogWords, useAllWords } from '../state/language.tsx';
import { SegmentedControl } from './Controls.tsx';
import { PaperSectionTag } from './InlineMarks.tsx';
import { VERBATIM_INPUT } from './verbatimInput.ts';
import styles from './Field.module.css';

/** Renders an on/off switch with a label and an optional explanation. */
export function Switch({
  label,
  detail,
  checked,
  disabled = false,
  onChange,
}: {
  label: string;
  detail?: ReactNode;
  checked: boolean;
  disabled?: boolean;
  onChange: (checked: boolean) => void;
}) {
  const id = useId();
  return (
    <div className={styles.switchRow}>
      <div>
        <label htmlFor={id} className={styles.label}>
          {label}
        </label>
        {detail !== undefined && (
          <p id={`${id}-detail`} className={styles.detail}>
            {detail}
          </p>
        )}
      </div>
      <Radix.Root
        id={id}
        className={styles.root}
        checked={checked}
        disabled={disabled}
        onCheckedChange={onChange}
        {...(detail === undefined ? {} : { 'aria-describedby': `${id}-detail` })}
      >
        <Radix.Thumb className={styles.thumb} />
      </Radix.Root>
    </div>
  );
}

/** The validation errors and warnings to show under a form field. */
export interface ValidationMessages {
  readonly errors: readonly FormFieldError[];
  readonly warnings: readonly FormFieldError[];
}

function ValidationMessageList({ id, remarks }: { id: string; remarks: ValidationMessages }) {
  return (
    <div id={id} aria-live="polite">
      {remarks.errors.map(({ text }) => (
        <p key={text} className={styles.error}>
          {text}
        </p>
      ))}
      {remarks.warnings.map(({ text }) => (
        <p key={text} className={styles.warning}>
          {text}
        </p>
      ))}
    </div>
  );
}

interface FieldProps {
  label: string;
  sentence: ReactNode;
  remarks: ValidationMessages;
  unit?: string;
}

/** Lays out a field. `id` is that of its first input. */
function FieldLayout({ label, sentence, remarks, id, children }: FieldProps & { id: string; children: ReactNode }) {
  return (
    <div className={styles.field}>
      <div className={styles.head}>
        <label htmlFor={id}>{label}</label>
        <div className={styles.inputs}>{children}</div>
      </div>
      <p className={styles.sentence}>{sentence}</p>
      <ValidationMessageList id={`${id}-remarks`} remarks={remarks} />
    </div>
  );
}

interface InputProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  remarksId: string;
  remarks: ValidationMessages;
  onChange: (value: string) => void;
}

function Input({ remarksId, remarks, onChange, ...input }: InputProps) {
  return (
    <input
      className={styles.input}
      inputMode="decimal"
      autoComplete="off"
      aria-invalid={remarks.errors.length > 0 || undefined}
      aria-describedby={remarksId}
      onChange={(event) => onChange(event.target.value)}
      {...input}
    />
  );
}

interface SingleFieldProps extends FieldProps {
  value: string;
  placeholder?: string;
  /** The value is a name or other text, and not a number. */
  isText?: boolean;
  extra?: ReactNode;
  onChange: (value: string) => void;
}

/** Renders an input with its label, explanation and validation messages. */
export function InputField({ value, onChange, placeholder, isText = false, extra, ...frame }: SingleFieldProps) {
  const id = useId();
  return (
    <FieldLayout {...frame} id={id}>
      <Input
        id={id}
        value={value}
        placeholder={placeholder}
        remarks={frame.remarks}
        remarksId={`${id}-remarks`}
        onChange={onChange}
        {...(isText && { inputMode: 'text', ...VERBATIM_INPUT })}
      />
      {frame.unit !== undefined && <span className={styles.unit}>{frame.unit}</span>}
      {extra}
    </FieldLayout>
  );
}

/** Renders two number inputs, for the minimum and maximum of a range. */
export function RangeField({
  value,
  onChange,
  ...frame
}: FieldProps & {
  value: NumberRangeDraft;
  onChange: (value: NumberRangeDraft) => void;
}) {
  const words = useAllWords().ranges;
  const id = useId();
  const shared = { remarks: frame.remarks, remarksId: `${id}-remarks` };
  return (
    <FieldLayout {...frame} id={id}>
      <Input {...shared} id={id} aria-label={words.lowest(frame.label)} value={value.low} onChange={(low) => onChange({ ...value, low })} />
      <span className={styles.unit}>{words.to}</span>
      <Input {...shared} aria-label={words.highest(frame.label)} value={value.high} onChange={(high) => onChange({ ...value, high })} />
      {frame.unit !== undefined && <span className={styles.unit}>{frame.unit}</span>}
    </FieldLayout>
  );
}

/** Renders a short explanation under a choice or a group of fields. */
export function FieldNote({ children }: { children: ReactNode }) {
  return <p className={styles.note}>{children}</p>;
}

/** Lays out a choice control (`children`) next to its label, with an explanation below. */
export function ChoiceField({ label, sentence, children }: { label: ReactNode; sentence: ReactNode; children: ReactNode }) {
  return (
    <div>
      <div className={styles.row}>
        {label}
        {children}
      </div>
      <FieldNote>{sentence}</FieldNote>
    </div>
  );
}

/**
 * Renders the field for one cluster option: a switch, a choice or a number, depending on the option's kind. The explanation cites
 * the section of the Raft paper or thesis that describes the option.
 */
export function ClusterOptionField({
  entry,
  value,
  errors,
  onChange,
}: {
  entry: ClusterOptionDescriptor;
  value: boolean | string;
  errors: readonly FormFieldError[];
  onChange: (value: boolean | string) => void;
}) {
  const { options: words } = useLazyDialogWords();
  const { key, section } = entry;
  const { label } = words.table[key];
  const sentence = (
    <>
      {words.table[key].sentence} <PaperSectionTag sections={[section]} />
    </>
  );
  switch (entry.kind) {
    case 'switch':
      return <Switch label={label} detail={sentence} checked={value === true} onChange={onChange} />;
    case 'choice':
      return (
        <ChoiceField label={<span>{label}</span>} sentence={sentence}>
          <SegmentedControl
            label={label}
            value={value === 'single' ? 'single' : 'joint'}
            options={entry.choices.map((choice) => ({ value: choice, label: words.choices[choice] }))}
            onChange={onChange}
          />
        </ChoiceField>
      );
    case 'count':
    case 'share': {
      const unit = entry.kind === 'share' ? '%' : entry.unit && words.units[entry.unit];
      return (
        <InputField
          label={label}
          sentence={sentence}
          value={String(value)}
          remarks={{ errors, warnings: [] }}
          onChange={onChange}
          {...(unit === null ? {} : { unit })}
          {...(entry.kind === 'count' ? { placeholder: words.none[entry.none] } : {})}
        />
      );
    }
  }
}
