/** Renders the text of the imported log files as a virtualised list, with a menu of the files and a search field. */
import { useVirtualizer } from '@tanstack/react-virtual';
import { Search } from 'lucide-react';
import { type CSSProperties, type ReactNode, useEffect, useRef, useState } from 'react';
import type { ImportedMessage } from '../../../importers/importedTrace.ts';
import { sourceLineOf } from '../../../importers/lines.ts';
import { searchLogLines, type ImportedLogs } from '../../../session/importedLogs/logs.ts';
import { compactJsonLogLine, compactProgramLine } from '../../../session/importedLogs/lineSummaries.ts';
import { TextMenu } from '../../components/Controls.tsx';
import { showImportSettings } from '../../state/importedLogs/importLogFiles.ts';
import {
  importedLogsStore,
  selectLogLine,
  selectLogFile,
  showOnlyParsedLines,
  useImportedLogsState,
  useCurrentImportedLogs,
} from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { EventIcon } from './EventMark.tsx';
import { LogLineLink } from './LogLineLink.tsx';
import { useNodeNames } from './useNodeNames.ts';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './LogTextPanel.module.css';

const LINE_PX = 23;

/** Shows the lines of the selected log file, each preceded by the icon of its event. */
export function LogTextPanel() {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const place = useImportedLogsState((state) => state.selectedLine);
  const onlyParsed = useImportedLogsState((state) => state.onlyParsedLines);
  return (
    <section className={styles.column} aria-label={words.text.label}>
      <div className={styles.bar}>
        <FileMenu />
        <FindField />
      </div>
      <Lines key={place.file} logs={logs} file={place.file} selected={place.line} onlyParsed={onlyParsed} />
      {logs.read.trace.events.length > 0 && <MessageEndLinks />}
    </section>
  );
}

/** Renders the menu that chooses the file, hides its unrecognised lines, and opens the settings that it was parsed with. */
function FileMenu() {
  const logs = useCurrentImportedLogs();
  const { text: words, reading, formats } = useImportedLogWords();
  const { file } = useImportedLogsState((state) => state.selectedLine);
  const onlyParsed = useImportedLogsState((state) => state.onlyParsedLines);
  const { files } = logs.read.trace;
  const format = files[file]?.format ?? null;
  const canReimport = useImportedLogsState(({ request }) => request !== null);
  const settings = { label: format === null ? reading.noFormat : formats[format], detail: reading.change, run: () => showImportSettings() };
  const filter = {
    label: words.onlyParsed,
    detail: words.parsedOf(logs.parsedLines(file).length, logs.lineCount(file)),
    checked: onlyParsed,
    run: () => showOnlyParsedLines(!onlyParsed),
  };
  return (
    <TextMenu
      look="plain"
      label={words.files}
      align="start"
      entries={[
        ...files.map(({ name }, i) => ({
          id: i,
          label: name,
          // The text of a file that couldn't be read isn't kept.
          detail: files[i]?.format === null && logs.lineCount(i) === 0 ? reading.noFormat : words.lineCount(logs.lineCount(i)),
          checked: i === file,
          run: () => selectLogFile(i),
        })),
        'separator',
        ...(files.some((_, i) => logs.parsedLines(i).length < logs.lineCount(i)) ? [filter] : []),
        ...(canReimport ? [settings] : []),
      ]}
    >
      {files[file]?.name}
    </TextMenu>
  );
}

function Lines({ logs, file, selected, onlyParsed }: { logs: ImportedLogs; file: number; selected: number; onlyParsed: boolean }) {
  const words = useImportedLogWords();
  const scroller = useRef<HTMLDivElement>(null);
  const recognizedLines = onlyParsed ? logs.parsedLines(file) : null;
  const count = recognizedLines?.length ?? logs.lineCount(file);
  const list = useVirtualizer({ count, getScrollElement: () => scroller.current, estimateSize: () => LINE_PX, overscan: 12 });
  const first = logs.firstLine(file);
  const at = recognizedLines === null ? selected - first : logs.countParsedBefore(file, selected + 1) - 1;
  const isFirst = useRef(true);
  useEffect(() => {
    if (at >= 0) list.scrollToIndex(at, { align: isFirst.current ? 'center' : 'auto' });
    isFirst.current = false;
  }, [list, at, onlyParsed]);
  const items = list.getVirtualItems();
  const isShown = items.some(({ index }) => index === at);
  return (
    <div
      ref={scroller}
      className={styles.lines}
      role="listbox"
      aria-label={words.text.lines}
      tabIndex={0}
      style={{ '--digits': String(sourceLineOf(logs.read.trace.files, { file, line: logs.lastLine(file) })).length } as CSSProperties}
      {...(isShown ? { 'aria-activedescendant': `line-${selected}` } : {})}
    >
      <div role="presentation" style={{ height: list.getTotalSize() }}>
        {items.map(({ index, start }) => {
          const line = recognizedLines === null ? first + index : (recognizedLines[index] ?? 0);
          return <Line key={line} logs={logs} file={file} line={line} isSelected={line === selected} top={start} />;
        })}
      </div>
    </div>
  );
}

function Line({ logs, file, line, isSelected, top }: { logs: ImportedLogs; file: number; line: number; isSelected: boolean; top: number }) {
  const names = useNodeNames();
  const text = logs.text({ file, line });
  const at = logs.eventAt({ file, line });
  const event = logs.event(at);
  return (
    <div
      id={`line-${line}`}
      role="option"
      aria-selected={isSelected}
      className={styles.line}
      style={{ transform: `translateY(${top}px)` }}
      data-parsed={logs.isParsed({ file, line }) || undefined}
      data-violation={logs.violationAt({ file, line }) ?? undefined}
      title={text.slice(0, 2000)}
      onClick={() => selectLogLine({ file, line })}
    >
      <span className={styles.number}>{sourceLineOf(logs.read.trace.files, { file, line })}</span>
      <span className={styles.mark}>
        {event !== null && <EventIcon event={event} message={logs.messageOf(event)} term={logs.termAt(at)} />}
      </span>
      <span className={styles.text}>
        {names
          .inLine(logs.read.trace.files[file]?.isServerLog === true ? compactJsonLogLine(text) : compactProgramLine(text))
          .map((stretch, i) => (stretch.isName ? <strong key={i}>{stretch.text}</strong> : stretch.text))}
      </span>
    </div>
  );
}

/** Links to the lines where the selected line's messages were sent or received. */
function MessageEndLinks() {
  const logs = useCurrentImportedLogs();
  const names = useNodeNames();
  const { text: words } = useImportedLogWords();
  const place = useImportedLogsState((state) => state.selectedLine);
  const event = logs.event(logs.eventAt(place));
  const { messages } = logs.read.trace;
  const end = (message: ImportedMessage | undefined, isArrival: boolean, key: string): ReactNode => {
    if (message === undefined) return null;
    const other = logs.event(isArrival ? message.sent : message.received);
    if (other === null)
      return (
        <span key={key}>
          {isArrival ? words.notSent(message, names.label(message.from)) : words.notArrived(message, names.label(message.to))}{' '}
        </span>
      );
    return (
      <span key={key}>
        {isArrival ? words.sentAt(message.type) : words.arrivedAt(message.type)} <LogLineLink to={other} />.{' '}
      </span>
    );
  };
  return (
    <p className={styles.causes}>
      {event === null && !logs.isParsed(place) && words.nothing}
      {event !== null && event.receives !== null && end(messages[event.receives], true, 'receives')}
      {event?.sends.map((sent) => end(messages[sent], false, String(sent)))}
    </p>
  );
}

/**
 * Renders the search field. Enter finds the next matching line and Shift+Enter the previous one. A node can be searched for by id
 * or by display name.
 */
function FindField() {
  const logs = useCurrentImportedLogs();
  const { text: words } = useImportedLogWords();
  const [query, setQuery] = useState('');
  const [result, setResult] = useState('');
  const search = useRef(0);
  const lines = logs.read.trace.files.reduce((sum, _, file) => sum + logs.lineCount(file), 0);

  const go = async (step: -1 | 1): Promise<void> => {
    const number = (search.current += 1);
    if (query === '') return;
    const byId = logs.read.trace.lanes.reduce((text, { node, label }) => text.replaceAll(label, node), query);
    const searchSteps = searchLogLines(logs, [query, byId], importedLogsStore.getState().selectedLine, step);
    for (let next = searchSteps.next(); ; next = searchSteps.next()) {
      if (number !== search.current) return;
      if (next.done === true) {
        if (next.value !== null) selectLogLine(next.value);
        return setResult(next.value === null ? words.notFound : '');
      }
      setResult(words.finding);
      // Yield to the event loop, so that the page stays responsive.
      await new Promise((turned) => setTimeout(turned));
    }
  };

  return (
    <label className={styles.find}>
      <Search size={14} aria-hidden />
      <input
        type="text"
        value={query}
        placeholder={words.find(lines)}
        aria-label={words.findLabel}
        data-find
        {...VERBATIM_INPUT}
        onChange={({ target }) => {
          search.current += 1;
          setQuery(target.value);
          setResult('');
        }}
        onKeyDown={(event) => {
          if (event.key === 'Enter') void go(event.shiftKey ? -1 : 1);
          else if (event.key === 'Escape') event.currentTarget.blur();
          else return;
          event.preventDefault();
          event.stopPropagation();
        }}
      />
      <span role="status">{result}</span>
    </label>
  );
}
