import { Check, Copy } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { LogStatement } from '../../../../importers/why/leaderReport.ts';
import { Button } from '../../../components/Button.tsx';
import { IconButton } from '../../../components/IconButton.tsx';
import { chooseFiles } from '../../../state/chooseFiles.ts';
import { toClipboard } from '../../../state/clipboard.ts';
import { addDropped, addLogs } from '../../../state/foreign/bringLogs.ts';
import { chooseInAnswer, useLogs } from '../../../state/foreign/foreignStore.ts';
import { type LeaderChoice, numberedOf } from '../../../state/foreign/leaderChoice.ts';
import { useForeignWords } from '../../../state/language.ts';
import { useLayout } from '../../../state/roomStore.ts';
import { timeText } from '../axisTicks.ts';
import styles from './Leader.module.css';
import { LeaderChanges, LeaderStrip } from './LeaderChanges.tsx';
import { LinesOfSentence } from './LinesBehind.tsx';

/** Why did we lose our leader? The answer, every change of leader, and the chosen one sentence by sentence. */
export function LeaderAnswer({ choice }: { choice: LeaderChoice }) {
  const words = useForeignWords().lostLeader;
  const isPhone = useLayout() === 'mobile';
  const { report, change } = choice;
  const { firstLeader, closeCalls, clocksApartMs } = report;
  const section = (title: string, statements: readonly LogStatement[]): ReactNode =>
    statements.length > 0 && (
      <>
        <h3>{title}</h3>
        {statements.map((each, i) => (
          <Sentence key={i} choice={choice} statement={each} />
        ))}
      </>
    );
  return (
    <section className={styles.answer} aria-label={words.label} data-phone={isPhone || undefined}>
      <header>
        <h2>{words.headline(report, change)}</h2>
        <p>{words.summary(report)}</p>
        {clocksApartMs !== null && <p className={styles.warning}>{words.clocksApart(clocksApartMs)}</p>}
      </header>
      {isPhone && change !== undefined && <LeaderStrip report={report} />}
      {change !== undefined && <LeaderChanges choice={choice} />}
      {change === undefined && firstLeader !== null && <Sentence choice={choice} statement={firstLeader} />}
      {section(words.sections.went, change?.went ?? [])}
      {section(words.sections.wasnt, change?.wasnt ?? [])}
      {closeCalls.length > 0 && <CloseCalls choice={choice} />}
      {section(words.sections.looked, report.remarks)}
      <Unsaid choice={choice} />
    </section>
  );
}

/** A sentence with its number. On a phone it opens its lines beneath itself. */
function Sentence({ choice, statement, children }: { choice: LeaderChoice; statement: LogStatement; children?: ReactNode }) {
  const words = useForeignWords().lostLeader;
  const isPhone = useLayout() === 'mobile';
  const isChosen = choice.sentence === statement;
  if (statement.lines.length === 0) {
    return (
      <p className={styles.sentence}>
        <Check size={18} className={styles.fine} aria-hidden /> {words.statement(statement)}
      </p>
    );
  }
  return (
    <div className={styles.group} data-chosen={isChosen || undefined}>
      <button
        type="button"
        className={styles.sentence}
        aria-pressed={isChosen}
        onClick={() => chooseInAnswer({ sentence: isChosen ? null : statement })}
      >
        <span className={styles.number}>{numberedOf(choice).indexOf(statement) + 1}</span> {children ?? words.statement(statement)}
      </button>
      {isPhone && isChosen && <LinesOfSentence statement={statement} />}
    </div>
  );
}

/** The leader's longest silences, each against the election timeout. */
function CloseCalls({ choice }: { choice: LeaderChoice }) {
  const logs = useLogs();
  const words = useForeignWords().lostLeader;
  const { closeCalls, electionTimeout } = choice.report;
  const longest = Math.max(...closeCalls.map(({ ms }) => ms ?? 0));
  return (
    <>
      <h3>{words.sections.close}</h3>
      <p className={styles.prose}>{words.closeness(choice.report)}</p>
      {closeCalls.map((call, i) => {
        const ms = call.ms ?? 0;
        return (
          <Sentence key={i} choice={choice} statement={call}>
            <span className={styles.call} data-longest={ms === longest || undefined} title={words.statement(call)}>
              <span>{timeText(logs, call.at, false)}</span> <span>{words.length(ms)}</span>{' '}
              <span className={styles.gauge}>
                <span style={{ width: `${Math.min(100, (100 * ms) / electionTimeout.ms)}%` }} />
              </span>
              <span>{words.left(electionTimeout.ms - ms)}</span>
            </span>
          </Sentence>
        );
      })}
    </>
  );
}

function Unsaid({ choice: { report, change } }: { choice: LeaderChoice }) {
  const words = useForeignWords().lostLeader;
  const open = words.open(report, change);
  const absent = words.absent(report);
  if (open === null && absent === '') return null;
  return (
    <>
      <h3>{words.sections.open}</h3>
      {open !== null && <p className={styles.prose}>{open.text}</p>}
      {open?.command !== undefined && <Command key={open.command} command={open.command} />}
      {absent !== '' && (
        <p
          className={styles.absent}
          onDrop={(event) => {
            event.preventDefault();
            void addDropped(event.dataTransfer);
          }}
        >
          {absent} <Button onClick={() => chooseFiles(addLogs)}>{words.addLogs}</Button> <span>{words.dropHere}</span>
        </p>
      )}
    </>
  );
}

/** Where the browser refuses to copy, one click selects the command. */
function Command({ command }: { command: string }) {
  const words = useForeignWords().lostLeader;
  const [isCopied, setCopied] = useState(false);
  const copy = (): void =>
    void toClipboard(command).then(
      () => setCopied(true),
      () => setCopied(false),
    );
  return (
    <p className={styles.command}>
      <code>{command}</code>
      <IconButton label={isCopied ? words.copied : words.copy} onClick={copy}>
        {isCopied ? <Check size={14} /> : <Copy size={14} />}
      </IconButton>
    </p>
  );
}
