// Renders the report that answers "Why did we lose our leader?" for imported logs. It lists every leader change, explains the
// selected one, and shows the log lines that support each statement.

import { useVirtualizer } from '@tanstack/react-virtual';
import { ChevronDown, Minus } from 'lucide-react';
import { Fragment, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import {
  type LeaderChange,
  type LeaderChangeReport,
  type LeaderLossStatement,
  remarksBeside,
  detailsBeside,
} from '../../../../importers/why/leaderReport.ts';
import { groupChangesByCause } from '../../../../importers/why/severity.ts';
import { summarizeLogLine } from '../../../../session/importedLogs/lineSummaries.ts';
import { Button } from '../../../components/Button.tsx';
import { Popover } from '../../../components/Menu.tsx';
import type { MenuAction } from '../../../components/menuEntry.ts';
import { termColorVars } from '../../../components/termColors.ts';
import {
  updateLeaderChangeSelection,
  selectLogLine,
  showSurroundingLines,
  useCurrentImportedLogs,
} from '../../../state/importedLogs/importedLogsStore.ts';
import { type LeaderChangeSelection, listSentencesCitingLogs, listShownStatements } from '../../../state/importedLogs/leaderSelection.ts';
import { useImportedLogWords } from '../../../state/language.tsx';
import { useLayoutState } from '../../../state/layoutStore.ts';
import { EventIcon } from '../EventMark.tsx';
import { useNodeNames } from '../useNodeNames.ts';
import { formatLogTime } from '../logTimelineGeometry.ts';
import { OpenQuestions } from './OpenQuestions.tsx';
import { navigateAfter } from '../../../state/navigation.ts';
import { usePage } from '../../../state/PageProvider.tsx';
import styles from './LeaderReportView.module.css';

const ROWS = 8;
const ROW_PX = 43;

/** Lists the leader changes. If there are many, they are grouped by cause, and each group shows its longest outage. */
function LeaderChanges({ choice }: { choice: LeaderChangeSelection }) {
  const words = useImportedLogWords().lostLeader;
  const { changes } = choice.report;
  const [isAll, setAll] = useState(false);
  const isMany = changes.length > ROWS;
  const groups = useMemo(
    () => (isMany ? groupChangesByCause(changes).slice(0, ROWS) : changes.map((change) => [change])),
    [changes, isMany],
  );
  return (
    <div className={styles.changes} role="group" aria-label={words.inProductTerms(choice.report, words.table.label)}>
      <p className={styles.heads} aria-hidden>
        <span>{words.table.when}</span>
        <span>{words.inProductTerms(choice.report, words.table.leader)}</span>
        <span>{words.inProductTerms(choice.report, words.table.gap)}</span>
      </p>
      {isMany && isAll ? <AllChanges choice={choice} /> : groups.map((group, i) => <ChangeRow key={i} choice={choice} group={group} />)}
      {isMany && (
        <button type="button" className={styles.all} onClick={() => setAll(!isAll)}>
          {isAll ? words.table.byCause : words.table.all(changes.length)}
        </button>
      )}
    </div>
  );
}

/** Renders a button that names the selected leader change and opens the list of all, so that a phone has room for the explanation. */
function LeaderChangesPopover({ choice, change }: { choice: LeaderChangeSelection; change: LeaderChange }) {
  const { table, inProductTerms } = useImportedLogWords().lostLeader;
  const { changes } = choice.report;
  const [isOpen, setOpen] = useState(false);
  return (
    <Popover
      label={inProductTerms(choice.report, table.label)}
      align="start"
      open={isOpen}
      onOpenChange={setOpen}
      trigger={
        <Button className={styles.chooser}>
          {inProductTerms(choice.report, table.place(changes.indexOf(change) + 1, changes.length))} <ChevronDown size={14} aria-hidden />
        </Button>
      }
    >
      {/* Selecting a change closes the popover. */}
      <div
        role="presentation"
        onClick={({ target }) => target instanceof Element && target.closest('[aria-pressed]') !== null && setOpen(false)}
      >
        <LeaderChanges choice={choice} />
      </div>
    </Popover>
  );
}

function AllChanges({ choice }: { choice: LeaderChangeSelection }) {
  const { changes } = choice.report;
  const scroller = useRef<HTMLDivElement>(null);
  const list = useVirtualizer({
    count: changes.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_PX,
    overscan: ROWS,
  });
  const at = changes.findIndex((change) => change === choice.change);
  useEffect(() => list.scrollToIndex(at), [list, at]);
  const items = list.getVirtualItems();
  return (
    <div ref={scroller} style={{ height: (ROWS + 0.5) * ROW_PX, overflowY: 'auto' }}>
      <div style={{ height: list.getTotalSize(), paddingTop: items[0]?.start }}>
        {items.map(({ index }) => (
          <div key={index} ref={list.measureElement} data-index={index}>
            <ChangeRow choice={choice} group={changes.slice(index, index + 1)} />
          </div>
        ))}
      </div>
    </div>
  );
}

function ChangeRow({ choice, group }: { choice: LeaderChangeSelection; group: readonly LeaderChange[] }) {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords().lostLeader;
  const change = group.find((each) => each === choice.change) ?? group[0];
  // A group can have thousands of changes.
  const summary = useMemo(() => (group.length > 1 ? words.group(group) : null), [group, words]);
  if (change === undefined) return null;
  return (
    <button
      type="button"
      className={styles.change}
      aria-pressed={change === choice.change}
      onClick={() => updateLeaderChangeSelection({ change, sentence: null })}
    >
      <span className={styles.when}>{choice.report.isTimed ? formatLogTime(logs, change.at, false) : ''}</span>{' '}
      <span className={styles.fromTo}>{words.fromTo(change)}</span>{' '}
      <span className={styles.why}>{words.inProductTerms(choice.report, summary ?? words.why(change))}</span>{' '}
      <span className={styles.gap} data-lost={!change.wanted || undefined}>
        {words.gap(change)}
      </span>
    </button>
  );
}

/** With more changes than this, the strip's segments would be too narrow to see on a phone. */
const MAX_STRIP_CHANGES = 200;

/** Shows the successive leaders as one strip. Used on phones, where the timeline is in another tab. */
function LeaderStrip({ report: { changes, firstLeader, until } }: { report: LeaderChangeReport }) {
  // The strip can't represent a period for which the logs don't say who led.
  const hasUnknownTime = changes.some(({ isDated, went }) => !isDated || went.some(({ kind }) => kind === 'termsSkipped'));
  if (changes.length > MAX_STRIP_CHANGES || hasUnknownTime) return null;
  const led = (key: string, name: string | null | undefined, term: number | null, ms: number) =>
    typeof name === 'string' && (
      <span key={key} style={{ ...termColorVars(term ?? 0), flexGrow: Math.max(0, ms) }}>
        {name}
      </span>
    );
  return (
    <p className={styles.strip} aria-hidden>
      {firstLeader !== null && led('first', changes[0]?.from, firstLeader.term, (changes[0]?.at ?? until) - firstLeader.at)}
      {changes.flatMap((change, i) => [
        <span key={i} data-gap={change.wanted ? 'wanted' : 'lost'} style={{ flexGrow: change.withoutLeaderMs?.[1] ?? 1 }} />,
        led(`after ${i}`, change.to, change.term, (changes[i + 1]?.at ?? until) - change.until),
      ])}
    </p>
  );
}

/** Returns the menu entries that switch between the lines that the report cites and all lines. */
export function useEvidenceEntries(choice: LeaderChangeSelection | null): MenuAction[] {
  const words = useImportedLogWords().lostLeader.lines;
  return (choice === null ? [] : [false, true]).map((all) => ({
    label: all ? words.around : words.only,
    checked: all === choice?.showsAllLines,
    run: () => showSurroundingLines(all),
  }));
}

/** Shows the log lines that support each numbered statement of the report. */
export function EvidenceLogLines({ choice }: { choice: LeaderChangeSelection }) {
  const words = useImportedLogWords().lostLeader.lines;
  const chosen = useRef<HTMLLIElement>(null);
  // Followed logs replace the sentence with each update, which must not scroll.
  const { kind, at } = choice.sentence ?? {};
  useEffect(() => {
    chosen.current?.scrollIntoView({ block: 'nearest' });
  }, [kind, at]);
  return (
    <section className={styles.behind} aria-label={words.title}>
      <ol>
        {listSentencesCitingLogs(choice).map((statement, i) => (
          <li
            key={i}
            ref={statement === choice.sentence ? chosen : null}
            className={styles.group}
            data-chosen={statement === choice.sentence || undefined}
          >
            <span className={styles.number}>{i + 1}</span>
            <StatementLines statement={statement} />
          </li>
        ))}
      </ol>
      <footer>{words.keys}</footer>
    </section>
  );
}

function StatementLines({ statement }: { statement: LeaderLossStatement }) {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const names = useNodeNames();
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
          updateLeaderChangeSelection({ sentence: statement });
          selectLogLine(line);
        };
        return (
          <button key={i} type="button" className={styles.line} title={text.slice(0, 2000)} onClick={choose}>
            <span>{time === null ? '' : formatLogTime(logs, time, time % 1000 !== 0)}</span> <span>{words.place(trace, line)}</span>{' '}
            <span className={styles.mark}>
              {event !== null && <EventIcon event={event} message={logs.messageOf(event)} term={logs.termAt(at)} />}
            </span>
            <span className={styles.text}>
              {names.inLine(summarizeLogLine(text)).map((span, k) => (span.isName ? <strong key={k}>{span.text}</strong> : span.text))}
            </span>
          </button>
        );
      })}
      {more > 0 && <p>{words.lostLeader.lines.more(more)}</p>}
    </div>
  );
}

/**
 * Shows the report on why leaders changed in the imported logs: a summary, every leader change, and the statements that explain
 * the selected change.
 */
export function LeaderReportView({ choice }: { choice: LeaderChangeSelection }) {
  const { lostLeader: words, lostEntries } = useImportedLogWords();
  const { trace, verdicts } = useCurrentImportedLogs().read;
  const isPhone = useLayoutState((state) => state.phone);
  const { report, change } = choice;
  const { firstLeader, twoLeaders, closeCalls, clocksApartMs } = report;
  const summary = useMemo(() => words.summary(report, change), [words, report, change]);
  const [headline, ...rest] = words.headline(report, change).split(/(?<=\.) /);
  const section = (title: string, statements: readonly LeaderLossStatement[], answer = ''): ReactNode =>
    (statements.length > 0 || answer !== '') && (
      <>
        <h3>{words.inProductTerms(report, title)}</h3>
        {answer !== '' && <p className={styles.prose}>{words.inProductTerms(report, answer)}</p>}
        <StatementList choice={choice} statements={statements} />
      </>
    );
  return (
    <section className={styles.answer} aria-label={words.label}>
      <header>
        <h2>{headline}</h2>
        {rest.length > 0 && <p className={styles.lead}>{rest.join(' ')}</p>}
        <p>{summary}</p>
        <p>{lostEntries(trace, verdicts)}</p>
        {clocksApartMs !== null && <p className={styles.warning}>{words.clocksApart(clocksApartMs)}</p>}
      </header>
      {isPhone && change !== undefined && <LeaderStrip report={report} />}
      {change !== undefined && (isPhone ? <LeaderChangesPopover choice={choice} change={change} /> : <LeaderChanges choice={choice} />)}
      {change === undefined && twoLeaders.length === 0 && firstLeader !== null && <StatementItem choice={choice} statement={firstLeader} />}
      {section(words.sections.twoLeaders, twoLeaders)}
      {(change === undefined ? [] : words.questions(report, change)).map(({ title, answer, statements }) => (
        <Fragment key={title}>{section(title, statements, answer)}</Fragment>
      ))}
      {section(words.sections.wasnt, change?.wasnt ?? [])}
      {closeCalls.length > 0 && <CloseCalls choice={choice} />}
      {section(words.sections.looked, [...remarksBeside(report, change), ...detailsBeside(report, change)])}
      <OpenQuestions choice={choice} />
      <TimeoutExperimentOffer choice={choice} />
    </section>
  );
}

/** Renders statements, with a note in place of those that the page omits. */
function StatementList({ choice, statements }: { choice: LeaderChangeSelection; statements: readonly LeaderLossStatement[] }) {
  const words = useImportedLogWords().lostLeader;
  const shown = new Set(listShownStatements(choice));
  const omitted = statements.filter((each) => !shown.has(each));
  return statements
    .filter((each) => shown.has(each) || each === omitted[0])
    .map((each, i) =>
      shown.has(each) ? (
        <StatementItem key={i} choice={choice} statement={each} />
      ) : (
        <p key={i} className={styles.prose}>
          {words.omitted(omitted.length)}
        </p>
      ),
    );
}

/** Renders one numbered statement. It is plain text on a phone, where the side panel with its lines isn't beside it. */
function StatementItem({
  choice,
  statement,
  children,
}: {
  choice: LeaderChangeSelection;
  statement: LeaderLossStatement;
  children?: ReactNode;
}) {
  const words = useImportedLogWords().lostLeader;
  const isPhone = useLayoutState((state) => state.phone);
  const isChosen = choice.sentence === statement;
  const text = words.inProductTerms(choice.report, words.statement(statement));
  if (statement.lines.length === 0) {
    return (
      <p className={styles.sentence}>
        <Minus size={18} className={styles.unseen} aria-hidden /> {text}
      </p>
    );
  }
  const content = (
    <>
      <span className={styles.number}>{listSentencesCitingLogs(choice).indexOf(statement) + 1}</span> {children ?? text}
    </>
  );
  if (isPhone) return <p className={styles.sentence}>{content}</p>;
  return (
    <div className={styles.group} data-chosen={isChosen || undefined}>
      {' '}
      <button
        type="button"
        className={styles.sentence}
        aria-pressed={isChosen}
        onClick={() => updateLeaderChangeSelection({ sentence: isChosen ? null : statement })}
      >
        {content}
      </button>
    </div>
  );
}

/** Shows the leader's longest silences, each compared with the election timeout. */
function CloseCalls({ choice }: { choice: LeaderChangeSelection }) {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords().lostLeader;
  const { closeCalls, electionTimeout } = choice.report;
  const longest = Math.max(...closeCalls.map(({ ms }) => ms ?? 0));
  return (
    <>
      <h3>{words.sections.close}</h3>
      <p className={styles.prose}>{words.closeness(choice.report)}</p>
      {closeCalls.map((call, i) => {
        const ms = call.ms ?? 0;
        return (
          <StatementItem key={i} choice={choice} statement={call}>
            <span className={styles.call} data-longest={ms === longest || undefined} title={words.statement(call)}>
              <span>{formatLogTime(logs, call.at, false)}</span> <span>{words.length(ms)}</span>{' '}
              <span className={styles.gauge}>
                <span style={{ width: `${Math.min(100, (100 * ms) / electionTimeout.ms)}%` }} />
              </span>
              <span>{words.left(electionTimeout.ms - ms)}</span>
            </span>
          </StatementItem>
        );
      })}
    </>
  );
}

/** Offers to run an experiment on the election timeout, using figures from this cluster's logs. */
function TimeoutExperimentOffer({ choice: { report, change } }: { choice: LeaderChangeSelection }) {
  const words = useImportedLogWords().lostLeader.otherTimeout(report, change);
  const page = usePage();
  const ask = (): void =>
    void navigateAfter(page, import('../../../state/experiments/experimentStore.ts'), ({ openExperimentFromLogs }) =>
      openExperimentFromLogs(report),
    );
  return (
    <p className={styles.otherTimeout}>
      {words.text} <Button onClick={ask}>{words.ask}</Button>
    </p>
  );
}
