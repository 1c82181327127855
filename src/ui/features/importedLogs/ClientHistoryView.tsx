// Renders the view of an imported client history: every operation, whether the history is linearizable and, if it isn't, a small
// counterexample.

import { type ReactNode, useMemo, useRef } from 'react';
import { assumesInitialValue } from '../../../importers/checks/coverage.ts';
import {
  sortedClientNames,
  groupClientHistories,
  clientHistoryAtLine,
  displayedOperationOutcome,
  type ImportedClientHistory,
  type ClientHistoryOperation,
} from '../../../session/importedLogs/clientHistories.ts';
import { selectLogLine, useImportedLogsState, useCurrentImportedLogs } from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { pointerPositionIn } from '../../state/highlights.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { HistoryChart } from './HistoryChart.tsx';
import styles from './ClientHistoryView.module.css';

/**
 * Shows the linearizability result: a small set of operations that no order can explain, if there is one, and how much of the
 * history was checked.
 */
export function LinearizabilityResult({ history }: { history: ImportedClientHistory }) {
  const { history: words, ...all } = useImportedLogWords();
  const { trace, verdicts } = useCurrentImportedLogs().read;
  const { found, operations, lastLine } = history;
  const verdict = verdicts.find(({ check }) => check === 'linearizability');
  const counts = (['ok', 'refused', 'unknown'] as const).map(
    (outcome) => operations.filter((each) => displayedOperationOutcome(each) === outcome).length,
  );
  return (
    <section className={styles.proof} aria-label={all.checks.linearizability}>
      {found !== null && (
        <>
          <p className={styles.detail}>{found.isSmallest ? words.smallest : words.small}</p>
          <h2 className={styles.title}>{words.partOf(found.part.length, operations.length)}</h2>
          <ol>
            {found.part
              .flatMap((id) => operations.find((each) => each.id === id) ?? [])
              .map((operation) => (
                <CounterexampleOperation key={operation.id} operation={operation} isMisfit={operation.id === found.operation} />
              ))}
          </ol>
        </>
      )}
      <dl className={styles.facts}>
        {found === null ? (
          <div>
            <dt>{words.wholeHistory}</dt>
            <dd>{verdict === undefined ? '' : all.verdict(trace, verdict)}</dd>
          </div>
        ) : (
          <>
            <div>
              <dt>{words.upTo(found.line - 1)}</dt>
              <dd>{words.ordered}</dd>
            </div>
            <div className={styles.bad}>
              <dt>{words.theLine(found.line)}</dt>
              <dd>{words.notOrdered}</dd>
            </div>
            {lastLine > found.line && (
              <div>
                <dt>{words.linesFrom(found.line + 1, lastLine)}</dt>
                <dd>{words.notJudged}</dd>
              </div>
            )}
          </>
        )}
        <div>
          <dt>{words.answers}</dt>
          <dd>{words.counts(counts[0] ?? 0, counts[1] ?? 0, counts[2] ?? 0)}</dd>
        </div>
        {trace.warnings.length > 0 && (
          <div>
            <dt>{all.troubles}</dt>
            <dd>{trace.warnings.map((warning) => all.trouble(trace, warning)).join(' ')}</dd>
          </div>
        )}
      </dl>
    </section>
  );
}

function CounterexampleOperation({ operation, isMisfit }: { operation: ClientHistoryOperation; isMisfit: boolean }) {
  const { history: words } = useImportedLogWords();
  const line = useImportedLogsState((state) => state.selectedLine.line);
  const { asked, answered } = operation;
  return (
    <li>
      <button
        type="button"
        className={styles.part}
        data-misfit={isMisfit || undefined}
        aria-pressed={line === (answered ?? asked).line}
        onClick={() => selectLogLine(answered ?? asked)}
      >
        <span className={styles.lines}>{words.lines(asked.line, answered?.line ?? null)}</span>
        <strong>{words.client(operation.client)}</strong>
        <code>{words.operation(operation)}</code>
      </button>
    </li>
  );
}

const LEFT = 16;
const ROW = 7;

/** Draws an overview of the whole history, with one stroke per operation. A click selects the log line at that position. */
export function HistoryOverview({ history }: { history: ImportedClientHistory }) {
  const words = useImportedLogWords().history;
  const area = useRef<HTMLDivElement>(null);
  const box = useElementSize(area);
  const place = useImportedLogsState((state) => state.selectedLine);
  const { operations, lastLine, found, file } = history;
  const clients = sortedClientNames(operations);
  const rows = new Map(clients.map((client, i) => [client, i]));
  const width = (box?.width ?? 0) - 2 * LEFT;
  const pitch = Math.min(ROW, ((box?.height ?? 0) - 8) / Math.max(1, clients.length));
  const x = (line: number): number => LEFT + ((line - 1) / Math.max(1, lastLine - 1)) * width;
  const strokes = (of: readonly ClientHistoryOperation[]): string =>
    of
      .map(
        ({ client, asked, answered }) =>
          `M${x(asked.line).toFixed(1)} ${(6 + (rows.get(client) ?? 0) * pitch).toFixed(1)}H${x(answered?.line ?? lastLine).toFixed(1)}`,
      )
      .join('');
  return (
    <section className={styles.whole} aria-label={words.whole(history.key)}>
      <header className={styles.historyHead}>
        <h2>{words.whole(history.key)}</h2> <p>{words.wholeDetail(operations.length, clients.length, lastLine)}</p>
      </header>
      <div
        ref={area}
        className={styles.area}
        onClick={(event) => {
          const share = (pointerPositionIn(event.currentTarget, event).x - LEFT) / width;
          selectLogLine({ file, line: Math.max(1, Math.min(lastLine, Math.round(1 + share * (lastLine - 1)))) });
        }}
      >
        {box !== null && width > 0 && (
          <svg width={box.width} height={box.height} aria-hidden>
            {found !== null && (
              <rect x={x(found.line)} width={Math.max(0, box.width - x(found.line))} height={box.height} className={styles.after} />
            )}
            <path d={strokes(operations.filter(({ outcome }) => outcome === 'unknown'))} className={styles.unknown} />
            <path d={strokes(operations.filter(({ outcome }) => outcome !== 'unknown'))} className={styles.answered} />
            {found !== null && <path d={strokes(operations.filter(({ id }) => found.part.includes(id)))} className={styles.historyPart} />}
            {found !== null && <path d={strokes(operations.filter(({ id }) => found.operation === id))} className={styles.misfit} />}
            <line x1={x(place.line)} x2={x(place.line)} y2={box.height} className={styles.playhead} />
          </svg>
        )}
      </div>
    </section>
  );
}

/** The client history being shown, and all histories in the logs. */
export interface SelectedClientHistory {
  readonly all: readonly ImportedClientHistory[];
  readonly history: ImportedClientHistory;
}

/** Returns the client history that the selected line belongs to, or null if the logs contain no client operations. */
export function useSelectedClientHistory(): SelectedClientHistory | null {
  const { read } = useCurrentImportedLogs();
  const place = useImportedLogsState((state) => state.selectedLine);
  const all = useMemo(() => groupClientHistories(read), [read]);
  const history = useMemo(() => clientHistoryAtLine(all, place), [all, place]);
  return history === null ? null : { all, history };
}

/** Says whether the history is linearizable. */
export function ClientHistoryHeadline({ history }: { history: ImportedClientHistory }) {
  const words = useImportedLogWords();
  const { trace, verdicts } = useCurrentImportedLogs().read;
  const { found } = history;
  const verdict = verdicts.find(({ check }) => check === 'linearizability');
  const explained = assumesInitialValue(verdicts) ? words.history.unwrittenValue : words.history.explained;
  // Only the result `holds` confirms every reply. A violation for another key says nothing about this one.
  const [headline, detail] =
    found !== null
      ? [
          words.violation(trace, { kind: 'notLinearizable', history: found }),
          [words.history.falseDetail, ...words.failedSwap(trace, found)].join(' '),
        ]
      : verdict?.result === 'violated'
        ? [words.history.otherKey, words.verdict(trace, verdict)]
        : [verdict?.result === 'holds' ? explained : words.history.unjudged, words.summary(trace, verdicts).at(-1)];
  return (
    <header className={styles.head}>
      <h2>{headline}</h2>
      <p>{detail}</p>
    </header>
  );
}

/** Renders the chart of an imported history of client operations, with a selector for the key and a legend. `corner` precedes the legend. */
export function ClientHistoryChartSection({ all, history, corner }: SelectedClientHistory & { readonly corner: ReactNode }) {
  const words = useImportedLogWords();
  return (
    <section className={styles.picture} aria-label={words.history.label}>
      <div className={styles.bar}>
        {all.length > 1 && (
          <select
            aria-label={words.history.key}
            value={all.indexOf(history)}
            onChange={({ target }) => {
              const chosen = all[Number(target.value)];
              const first = chosen?.operations.find(({ id }) => id === chosen.found?.operation) ?? chosen?.operations[0];
              if (first !== undefined) selectLogLine(first.answered ?? first.asked);
            }}
          >
            {all.map((each, i) => (
              <option key={i} value={i}>
                {words.history.named(each.key, each.found !== null, each.operations[0]?.test)}
              </option>
            ))}
          </select>
        )}
        <p>{words.history.places}</p>
        {corner}
        <ul className={styles.legend}>
          {(['ok', 'refused', 'unknown'] as const).map((outcome) => (
            <li key={outcome}>
              <span className={styles.sample} data-outcome={outcome} /> {words.history.outcomes[outcome]}
            </li>
          ))}
        </ul>
      </div>
      <HistoryChart history={history} />
    </section>
  );
}
