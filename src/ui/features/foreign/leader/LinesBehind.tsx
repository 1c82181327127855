import { useEffect, useRef } from 'react';
import type { LogStatement } from '../../../../importers/why/leaderReport.ts';
import { lineGist } from '../../../../session/foreign/lineGist.ts';
import { Segmented } from '../../../components/Segmented.tsx';
import { chooseInAnswer, selectLine, showAround, useLogs } from '../../../state/foreign/foreignStore.ts';
import { type LeaderChoice, numberedOf } from '../../../state/foreign/leaderChoice.ts';
import { useForeignWords } from '../../../state/language.ts';
import { timeText } from '../axisTicks.ts';
import { EventMark } from '../EventMark.tsx';
import { TextColumn } from '../TextColumn.tsx';
import { useNames } from '../useNames.ts';
import styles from './Leader.module.css';

/** The lines of each sentence under its number, or the whole text around the chosen one. */
export function LinesBehind({ choice }: { choice: LeaderChoice }) {
  const logs = useLogs();
  const words = useForeignWords().lostLeader.lines;
  const { files } = logs.read.trace;
  const count = files.reduce((sum, _, file) => sum + logs.lineCount(file), 0);
  const chosen = useRef<HTMLLIElement>(null);
  useEffect(() => void chosen.current?.scrollIntoView({ block: 'nearest' }), [choice.sentence]);
  return (
    <section className={styles.behind} aria-label={words.title}>
      <header>
        <h3>{words.title}</h3>
        <p>{words.of(count, files.length)}</p>
        <Segmented
          label={words.shown}
          value={choice.isAround ? 'around' : 'only'}
          options={(['only', 'around'] as const).map((value) => ({ value, label: words[value] }))}
          onChange={(value) => showAround(value === 'around')}
        />
      </header>
      {choice.isAround ? (
        <TextColumn />
      ) : (
        <>
          <ol>
            {numberedOf(choice).map((statement, i) => (
              <li
                key={i}
                ref={statement === choice.sentence ? chosen : null}
                className={styles.group}
                data-chosen={statement === choice.sentence || undefined}
              >
                <span className={styles.number}>{i + 1}</span>
                <LinesOfSentence statement={statement} />
              </li>
            ))}
          </ol>
          <footer>{words.keys}</footer>
        </>
      )}
    </section>
  );
}

export function LinesOfSentence({ statement }: { statement: LogStatement }) {
  const logs = useLogs();
  const words = useForeignWords();
  const names = useNames();
  const { trace } = logs.read;
  const more = statement.count - statement.lines.length;
  return (
    <div className={styles.lines}>
      {statement.lines.map((line, i) => {
        const at = logs.eventAt(line);
        const event = logs.event(at);
        const text = logs.text(line);
        const time = event === null ? line.at : event.time;
        const choose = (): void => {
          chooseInAnswer({ sentence: statement });
          selectLine(line);
        };
        return (
          <button key={i} type="button" className={styles.line} title={text.slice(0, 2000)} onClick={choose}>
            <span>{time === null ? '' : timeText(logs, time, time % 1000 !== 0)}</span> <span>{words.place(trace, line)}</span>{' '}
            <span className={styles.mark}>
              {event !== null && <EventMark event={event} message={logs.messageOf(event)} term={logs.termAt(at)} />}
            </span>
            <span className={styles.text}>
              {names.inLine(lineGist(text)).map((span, k) => (span.isName ? <strong key={k}>{span.text}</strong> : span.text))}
            </span>
          </button>
        );
      })}
      {more > 0 && <p>{words.lostLeader.lines.more(more)}</p>}
    </div>
  );
}
