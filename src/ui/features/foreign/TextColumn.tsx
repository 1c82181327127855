import { useVirtualizer } from '@tanstack/react-virtual';
import { type CSSProperties, useEffect, useRef } from 'react';
import { readableLine } from '../../../session/foreign/lineGist.ts';
import type { ForeignLogs } from '../../../session/foreign/logs.ts';
import { Segmented } from '../../components/Segmented.tsx';
import { showReading } from '../../state/foreign/bringLogs.ts';
import { selectLine, showFile, showOnlyTold, useForeign, useLogs } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import { Causes } from './Causes.tsx';
import { EventMark } from './EventMark.tsx';
import { FindField } from './FindField.tsx';
import styles from './TextColumn.module.css';
import { useNames } from './useNames.ts';

const LINE_PX = 23;

/** The text as it was written, the mark of each line before it. */
export function TextColumn() {
  const logs = useLogs();
  const words = useForeignWords();
  const place = useForeign((state) => state.place);
  const onlyTold = useForeign((state) => state.onlyTold);
  const { files, events } = logs.read.trace;
  const format = files[place.file]?.format;
  const hasOthers = files.some((_, i) => logs.toldLines(i).length < logs.lineCount(i));
  return (
    <section className={styles.column} aria-label={words.text.label}>
      <div className={styles.files} role="group" aria-label={words.text.files}>
        {files.map(({ name }, i) => (
          <button key={i} type="button" className={styles.file} aria-pressed={i === place.file} title={name} onClick={() => showFile(i)}>
            <span className="clip">{name}</span> <span className={styles.count}>{logs.lineCount(i)}</span>
          </button>
        ))}
        <button type="button" className={styles.format} title={words.reading.change} onClick={() => showReading()}>
          {format === null || format === undefined ? words.reading.noFormat : words.formats[format]}
        </button>
      </div>
      <div className={styles.bar}>
        <FindField />
        {hasOthers && (
          <Segmented
            label={words.text.shown}
            value={onlyTold ? 'told' : 'all'}
            options={[
              { value: 'all', label: words.text.all },
              {
                value: 'told',
                label: words.text.told,
                title: words.text.toldOf(logs.toldLines(place.file).length, logs.lineCount(place.file)),
              },
            ]}
            onChange={(value) => showOnlyTold(value === 'told')}
          />
        )}
      </div>
      <Lines key={place.file} logs={logs} file={place.file} selected={place.line} onlyTold={onlyTold} />
      {events.length > 0 && <Causes />}
    </section>
  );
}

function Lines({ logs, file, selected, onlyTold }: { logs: ForeignLogs; file: number; selected: number; onlyTold: boolean }) {
  const words = useForeignWords();
  const scroller = useRef<HTMLDivElement>(null);
  const told = onlyTold ? logs.toldLines(file) : null;
  const count = told?.length ?? logs.lineCount(file);
  const list = useVirtualizer({ count, getScrollElement: () => scroller.current, estimateSize: () => LINE_PX, overscan: 12 });
  const first = logs.firstLine(file);
  const at = told === null ? selected - first : logs.toldBefore(file, selected + 1) - 1;
  const isFirst = useRef(true);
  useEffect(() => {
    if (at >= 0) list.scrollToIndex(at, { align: isFirst.current ? 'center' : 'auto' });
    isFirst.current = false;
  }, [list, at, told]);
  const items = list.getVirtualItems();
  const isShown = items.some(({ index }) => index === at);
  return (
    <div
      ref={scroller}
      className={styles.lines}
      role="listbox"
      aria-label={words.text.lines}
      tabIndex={0}
      style={{ '--digits': String(logs.lastLine(file)).length } as CSSProperties}
      {...(isShown ? { 'aria-activedescendant': `line-${selected}` } : {})}
    >
      <div role="presentation" style={{ height: list.getTotalSize() }}>
        {items.map(({ index, start }) => {
          const line = told === null ? first + index : (told[index] ?? 0);
          return <Line key={line} logs={logs} file={file} line={line} isSelected={line === selected} top={start} />;
        })}
      </div>
    </div>
  );
}

function Line({ logs, file, line, isSelected, top }: { logs: ForeignLogs; file: number; line: number; isSelected: boolean; top: number }) {
  const names = useNames();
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
      data-told={logs.tells({ file, line }) || undefined}
      data-violation={logs.violationAt({ file, line }) ?? undefined}
      title={text.slice(0, 2000)}
      onClick={() => selectLine({ file, line })}
    >
      <span className={styles.number}>{line}</span>
      <span className={styles.mark}>
        {event !== null && <EventMark event={event} message={logs.messageOf(event)} term={logs.termAt(at)} />}
      </span>
      <span className={styles.text}>
        {names
          .inLine(logs.read.trace.files[file]?.isServerLog === true ? readableLine(text) : text)
          .map((stretch, i) => (stretch.isName ? <strong key={i}>{stretch.text}</strong> : stretch.text))}
      </span>
    </div>
  );
}
