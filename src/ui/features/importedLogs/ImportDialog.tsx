// Renders the dialog for importing log files. It shows each file's detected format and progress, asks for a range if the logs are
// too large, and accepts a regular expression for unknown formats.

import { useEffect, useState } from 'react';
import { LOG_REGEX_GROUP_NAMES, validateLogRegex } from '../../../importers/formats/expression.ts';
import type { LogFormatId } from '../../../importers/references.ts';
import { parseLogRange, LOG_IMPORT_SIZE_LIMITS, formatLogTime, type OversizedLogs } from '../../../session/importedLogs/fileRanges.ts';
import { previewRegexInWorker } from '../../../session/importedLogs/logReader.ts';
import type { LogRegexPreview } from '../../../session/importedLogs/workerProtocol.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import {
  cancelLogImport,
  editLogParsingRegex,
  lastParsingRegexStorage,
  reimportFileAs,
  reimportLogRange,
} from '../../state/importedLogs/importLogFiles.ts';
import { type LogImportState, useImportedLogsState } from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './ImportDialog.module.css';

const RANGE_FORM = 'log-range';

/** Asks which part to import of logs that are too large: a time range if the lines have timestamps, or else a range of line numbers. */
function RangeForm({ whole, offered }: OversizedLogs) {
  const words = useImportedLogWords().reading.range;
  const { of } = whole;
  const textOf = of === 'time' ? formatLogTime : String;
  const [from, setFrom] = useState(textOf(offered.from));
  const [to, setTo] = useState(textOf(offered.to));
  const range = parseLogRange(whole, from, to);
  const isWrong = range === null;
  const field = {
    className: styles.field,
    autoComplete: 'off',
    ...VERBATIM_INPUT,
    'aria-invalid': isWrong || undefined,
    'aria-describedby': `${RANGE_FORM}-state`,
  };
  return (
    <form
      id={RANGE_FORM}
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        if (range !== null) reimportLogRange(range);
      }}
    >
      <label>
        {words.from[of]} <input {...field} autoFocus value={from} onChange={({ target }) => setFrom(target.value)} />
      </label>
      <label>
        {words.to[of]} <input {...field} value={to} onChange={({ target }) => setTo(target.value)} />
      </label>
      <p id={`${RANGE_FORM}-state`} role="status" data-wrong={isWrong || undefined}>
        {isWrong ? words.wrong[of] : words.whole(textOf(whole.from), textOf(whole.to))}
      </p>
    </form>
  );
}

const EXPRESSION_FORM = 'log-expression';

/** The initial expression. It matches many logs unchanged, and serves as an example of how to write one. */
const DEFAULT_EXPRESSION = [
  String.raw`(?<time>(?:\d{4}.\d\d.\d\d.)?\d\d:\d\d:\d\d(?:[.,]\d+)?)`,
  String.raw`\b(?<node>[Ss]\d+|[Nn]ode\W?\d+)\b`,
  String.raw`\b(?:became|becomes|now) (?:a )?(?<role>leader|candidate|follower)`,
  String.raw`\b[Tt]erm\W{0,2}(?<term>\d+)`,
].join('|');

/** How much of a file the live preview reads. */
const PREVIEW_BYTES = 1 << 18;
/** How long the preview waits after the last keystroke, in real ms. */
const PREVIEW_DELAY_MS = 150;

/**
 * Asks for a regular expression, and previews its matches in the file's first lines.
 * @param before the expression that the file was last imported with
 */
function ExpressionForm({ file, before, onDone }: { file: File; before: string | undefined; onDone: (expression: string) => void }) {
  const words = useImportedLogWords();
  const [source, setSource] = useState(() => before ?? lastParsingRegexStorage.read() ?? DEFAULT_EXPRESSION);
  const fault = validateLogRegex(source);
  const { trial, slowAt } = useExpressionPreview(file, fault === null ? source : null);
  const { expression } = words.reading;
  const state =
    fault !== null
      ? words.expressionFault(fault)
      : slowAt !== null
        ? words.slowExpression(`${file.name}:${slowAt}`)
        : trial === null
          ? expression.trying
          : expression.found(trial.parsedLines, trial.lines, file.size <= PREVIEW_BYTES);
  const isWrong = fault !== null || slowAt !== null;
  return (
    <form
      id={EXPRESSION_FORM}
      className={styles.expressionForm}
      onSubmit={(event) => {
        event.preventDefault();
        if (!isWrong) onDone(source);
      }}
    >
      <textarea
        autoFocus
        rows={4}
        {...VERBATIM_INPUT}
        autoComplete="off"
        className={styles.source}
        aria-label={expression.label}
        aria-invalid={isWrong || undefined}
        aria-describedby={`${EXPRESSION_FORM}-state`}
        value={source}
        // A log line can't contain a line break.
        onChange={({ target }) => setSource(target.value.replaceAll(/[\r\n]/g, ''))}
      />
      <p id={`${EXPRESSION_FORM}-state`} role="status" className={styles.state} data-wrong={isWrong || undefined}>
        {state}
      </p>
      {trial !== null && <Preview trial={trial} />}
      <dl className={styles.groups}>
        {LOG_REGEX_GROUP_NAMES.map((group) => (
          <div key={group}>
            <dt>{group}</dt>
            <dd>{expression.groups[group]}</dd>
          </div>
        ))}
      </dl>
    </form>
  );
}

interface PreviewState {
  /** The result of the last expression that finished in time. */
  readonly trial: LogRegexPreview | null;
  readonly slowAt: number | null;
}

/** Tries an expression on the start of a file, in a worker, shortly after it changes. Does nothing while `source` is null. */
function useExpressionPreview(file: File, source: string | null): PreviewState {
  const [tried, setTried] = useState<PreviewState & { readonly of: string | null }>({ of: null, trial: null, slowAt: null });
  useEffect(() => {
    if (source === null) return;
    let cancel = (): void => undefined;
    const timer = setTimeout(() => {
      const trying = previewRegexInWorker(file.slice(0, PREVIEW_BYTES), source);
      ({ cancel } = trying);
      trying.done
        .then((result) =>
          setTried(({ trial }) =>
            'slowAt' in result ? { of: source, trial, slowAt: result.slowAt } : { of: source, trial: result, slowAt: null },
          ),
        )
        // Without a worker there is no preview. The import itself will report the error.
        .catch(() => undefined);
    }, PREVIEW_DELAY_MS);
    return () => {
      clearTimeout(timer);
      cancel();
    };
  }, [file, source]);
  return { trial: tried.trial, slowAt: tried.of === source ? tried.slowAt : null };
}

function Preview({ trial: { sampleLines } }: { trial: LogRegexPreview }) {
  const { preview } = useImportedLogWords().reading.expression;
  return (
    <ol className={styles.preview} aria-label={preview} tabIndex={0}>
      {sampleLines.map(({ text, matches }, i) => {
        const places = matches.toSorted((a, b) => a.from - b.from);
        return (
          <li key={i} data-parsed={matches.length > 0 || undefined}>
            {places.map(({ group, from, to }, at) => (
              <span key={group}>
                {text.slice(places[at - 1]?.to ?? 0, from)}
                <mark>
                  {text.slice(from, to)} <small>{group}</small>
                </mark>
              </span>
            ))}
            {text.slice(places.at(-1)?.to ?? 0)}
          </li>
        );
      })}
    </ol>
  );
}

/** Shows the state of an import: each file's format and progress, or why it couldn't be read. Lets the user choose another format. */
export function ImportDialog() {
  const intake = useImportedLogsState((state) => state.importState);
  const words = useImportedLogWords();
  if (intake === null) return null;
  const { files, state, expressionFile } = intake;
  const file = files[expressionFile ?? -1];
  if (file !== undefined && expressionFile !== null) {
    const { title, detail, back, read } = words.reading.expression;
    return (
      <Dialog
        title={title(file.name)}
        detail={detail}
        width={712}
        onClose={cancelLogImport}
        footer={
          <>
            <Button onClick={() => editLogParsingRegex(null)}>{back}</Button>
            <Button look="strong" type="submit" form={EXPRESSION_FORM}>
              {read}
            </Button>
          </>
        }
      >
        <ExpressionForm
          file={file}
          before={intake.choices[expressionFile]?.expression}
          onDone={(expression) => reimportFileAs(expressionFile, { expression })}
        />
      </Dialog>
    );
  }
  const isAsking = typeof state === 'object' && 'tooMuch' in state;
  return (
    <Dialog
      {...headOf(intake, words.reading)}
      width={712}
      onClose={cancelLogImport}
      footer={
        <>
          <Button onClick={cancelLogImport}>{state === 'reading' || isAsking ? words.reading.cancel : words.reading.close}</Button>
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
      {typeof state === 'object' && 'unread' in state && state.heads.some((lines) => lines.length > 0) && <TriedFormats />}
    </Dialog>
  );
}

function headOf(
  { state, files }: LogImportState,
  words: ReturnType<typeof useImportedLogWords>['reading'],
): { readonly title: string; readonly detail: string } {
  if (state === 'reading') return { title: words.title(files.length), detail: words.detail };
  if (state === 'open') return { title: words.open(files.length), detail: words.openDetail };
  if ('tooMuch' in state)
    return {
      title: words.range.title,
      detail: words.range.detail(state.tooMuch, LOG_IMPORT_SIZE_LIMITS),
    };
  return { title: 'unread' in state ? words.unread : words.stopped, detail: words.unreadDetail };
}

function TriedFormats() {
  const { formats, reading } = useImportedLogWords();
  const tried = Object.entries(formats).flatMap(([id, label]) => (id === 'expression' ? [] : [label]));
  return <p className={styles.tried}>{reading.tried(tried)}</p>;
}

/** Shows one file: its detected format with the line that identified it, and its progress or the reason why it wasn't read. */
function FileState({ intake: { files, choices, signs, done, state }, number }: { intake: LogImportState; number: number }) {
  const words = useImportedLogWords();
  const { reading } = words;
  const file = files[number];
  if (file === undefined) return null;
  const signature = signs?.[number] ?? null;
  const { format: chosen, expression } = choices[number] ?? {};
  const format = expression === undefined ? (chosen ?? signature?.format ?? null) : 'expression';
  const share = done[number] ?? 0;
  const unread = typeof state === 'object' && 'unread' in state ? state : null;
  const warning = unread?.unread.trace.warnings.find((each) => each.file === number);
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
      {signs !== null && warning?.kind !== 'archive' && (
        <div className={styles.sign}>
          <FormatSelect
            name={file.name}
            format={format}
            onChange={(next) => (next === 'expression' ? editLogParsingRegex(number) : reimportFileAs(number, { format: next }))}
          />
          {signature !== null && signature.format === format && (
            <>
              <span>{reading.line(signature.line)}</span>
              <code className="clip">
                {signature.text.slice(Math.max(0, signature.from - 30), signature.from)}
                <strong>{signature.text.slice(signature.from, signature.to)}</strong>
                {signature.text.slice(signature.to, signature.to + 120)}
              </code>
            </>
          )}
          {format === null && warning?.kind !== 'empty' && <span>{reading.unknown}</span>}
          {(format === null || format === 'expression') && (
            <button type="button" className={styles.express} onClick={() => editLogParsingRegex(number)}>
              {reading.express}
            </button>
          )}
        </div>
      )}
      {unread !== null && warning !== undefined && (warning.kind !== 'unknownFormat' || warning.system !== undefined) && (
        <p>{words.trouble(unread.unread.trace, warning)}</p>
      )}
      {heads.length > 0 && (
        <>
          <p className={styles.begins}>{reading.begins}</p>
          <pre className={styles.head}>{heads.map((line) => line.slice(0, 200)).join('\n')}</pre>
        </>
      )}
    </li>
  );
}

function FormatSelect({ name, format, onChange }: { name: string; format: LogFormatId | null; onChange: (format: LogFormatId) => void }) {
  const { formats, reading } = useImportedLogWords();
  return (
    <select
      className={styles.format}
      aria-label={reading.format(name)}
      value={format ?? ''}
      onChange={({ target }) => onChange(target.value as LogFormatId)}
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
