import type { FormatId } from '../../../importers/lineRef.ts';
import { readable } from '../../../session/foreign/fileRanges.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { closeIntake, express, readAs } from '../../state/foreign/bringLogs.ts';
import { type Intake, useForeign } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import { EXPRESSION_FORM, ExpressionForm } from './ExpressionForm.tsx';
import { RANGE_FORM, RangeForm } from './RangeForm.tsx';
import styles from './ReadingDialog.module.css';

/** What files are taken for and how far they are read; why nothing came of them; and in which other way they are to be read. */
export function ReadingDialog() {
  const intake = useForeign((state) => state.intake);
  const words = useForeignWords();
  if (intake === null) return null;
  const { files, state, expressing } = intake;
  const file = files[expressing ?? -1];
  if (file !== undefined && expressing !== null) {
    const { title, detail, back, read } = words.reading.expression;
    return (
      <Dialog
        title={title(file.name)}
        detail={detail}
        width={712}
        onClose={closeIntake}
        footer={
          <>
            <Button onClick={() => express(null)}>{back}</Button>
            <Button look="strong" type="submit" form={EXPRESSION_FORM}>
              {read}
            </Button>
          </>
        }
      >
        <ExpressionForm
          file={file}
          before={intake.choices[expressing]?.expression}
          onDone={(expression) => readAs(expressing, { expression })}
        />
      </Dialog>
    );
  }
  const isAsking = typeof state === 'object' && 'tooMuch' in state;
  return (
    <Dialog
      {...headOf(intake, words.reading)}
      width={712}
      onClose={closeIntake}
      footer={
        <>
          <Button onClick={closeIntake}>{state === 'reading' || isAsking ? words.reading.cancel : words.reading.close}</Button>
          {isAsking && (
            <Button look="strong" type="submit" form={RANGE_FORM}>
              {words.reading.range.read}
            </Button>
          )}
        </>
      }
    >
      {isAsking && <RangeForm key={JSON.stringify(state)} {...state.tooMuch} />}
      {typeof state === 'object' && 'slow' in state && (
        <p role="alert" className={styles.alert}>
          {words.slowExpression(`${files[state.slow.file]?.name}:${state.slow.line}`)}
        </p>
      )}
      {typeof state === 'object' && 'failed' in state && (
        <p role="alert" className={styles.alert}>
          {words.reading.failed(state.failed)}
        </p>
      )}
      <ul>
        {files.map((_, i) => (
          <FileState key={i} intake={intake} number={i} />
        ))}
      </ul>
      {typeof state === 'object' && 'unread' in state && <Tried />}
    </Dialog>
  );
}

function headOf(
  { state, files }: Intake,
  words: ReturnType<typeof useForeignWords>['reading'],
): { readonly title: string; readonly detail: string } {
  if (state === 'reading') return { title: words.title(files.length), detail: words.detail };
  if (state === 'open') return { title: words.open(files.length), detail: words.openDetail };
  if ('tooMuch' in state)
    return {
      title: words.range.title,
      detail: words.range.detail(state.tooMuch.bytes, state.tooMuch.lines, readable.bytes, readable.lines),
    };
  return { title: 'unread' in state ? words.unread : words.stopped, detail: words.unreadDetail };
}

function Tried() {
  const { formats, reading } = useForeignWords();
  const tried = Object.entries(formats).flatMap(([id, label]) => (id === 'expression' ? [] : [label]));
  return <p className={styles.tried}>{reading.tried(tried)}</p>;
}

/** One file: what it is taken for and by which line, how far it is read, or why it wasn't. */
function FileState({ intake: { files, choices, signs, done, state }, number }: { intake: Intake; number: number }) {
  const words = useForeignWords();
  const { reading } = words;
  const file = files[number];
  if (file === undefined) return null;
  const sign = signs?.[number] ?? null;
  const { format: chosen, expression } = choices[number] ?? {};
  const format = expression === undefined ? (chosen ?? sign?.format ?? null) : 'expression';
  const share = done[number] ?? 0;
  const unread = typeof state === 'object' && 'unread' in state ? state : null;
  const trouble = unread?.unread.trace.troubles.find((each) => each.file === number);
  const heads = unread?.heads[number] ?? [];
  return (
    <li className={styles.file}>
      <p className={styles.name}>
        <strong className="clip">{file.name}</strong> <span>{reading.size(file.size)}</span>
      </p>
      {state === 'reading' && (
        <div className={styles.track} role="progressbar" aria-label={file.name} aria-valuenow={Math.round(share * 100)}>
          <div style={{ width: `${share * 100}%` }} />
        </div>
      )}
      {signs !== null && (
        <div className={styles.sign}>
          <Format
            name={file.name}
            format={format}
            onChange={(next) => (next === 'expression' ? express(number) : readAs(number, { format: next }))}
          />
          {sign !== null && sign.format === format && (
            <>
              <span>{reading.line(sign.line)}</span>
              <code className="clip">
                {sign.text.slice(Math.max(0, sign.from - 30), sign.from)}
                <strong>{sign.text.slice(sign.from, sign.to)}</strong>
                {sign.text.slice(sign.to, sign.to + 120)}
              </code>
            </>
          )}
          {format === null && <span>{reading.unknown}</span>}
          {(format === null || format === 'expression') && (
            <button type="button" className={styles.express} onClick={() => express(number)}>
              {reading.express}
            </button>
          )}
        </div>
      )}
      {unread !== null && trouble !== undefined && trouble.kind !== 'unknownFormat' && <p>{words.trouble(unread.unread.trace, trouble)}</p>}
      {heads.length > 0 && (
        <>
          <p className={styles.begins}>{reading.begins}</p>
          <pre className={styles.head}>{heads.map((line) => line.slice(0, 200)).join('\n')}</pre>
        </>
      )}
    </li>
  );
}

function Format({ name, format, onChange }: { name: string; format: FormatId | null; onChange: (format: FormatId) => void }) {
  const { formats, reading } = useForeignWords();
  return (
    <select
      className={styles.format}
      aria-label={reading.format(name)}
      value={format ?? ''}
      onChange={({ target }) => onChange(target.value as FormatId)}
    >
      {format === null && <option value="">{reading.noFormat}</option>}
      {Object.entries(formats).map(([id, label]) => (
        <option key={id} value={id}>
          {label}
        </option>
      ))}
    </select>
  );
}
