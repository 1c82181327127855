import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useMemo, useRef, useState } from 'react';
import { changesByCause, type LeaderChange, type LeaderReport } from '../../../../importers/why/leaderReport.ts';
import { termVars } from '../../../components/term.ts';
import { chooseInAnswer, useLogs } from '../../../state/foreign/foreignStore.ts';
import type { LeaderChoice } from '../../../state/foreign/leaderChoice.ts';
import { useForeignWords } from '../../../state/language.ts';
import { timeText } from '../axisTicks.ts';
import styles from './Leader.module.css';

const ROWS = 8;
const ROW_PX = 32;

/** Every change of leader. Many are grouped by cause, and each group shows its longest. */
export function LeaderChanges({ choice }: { choice: LeaderChoice }) {
  const words = useForeignWords().lostLeader;
  const { changes } = choice.report;
  const [isAll, setAll] = useState(false);
  const isMany = changes.length > ROWS;
  const groups = useMemo(() => (isMany ? changesByCause(changes).slice(0, ROWS) : changes.map((change) => [change])), [changes, isMany]);
  return (
    <div className={styles.changes} role="group" aria-label={words.table.label}>
      <p className={styles.heads} aria-hidden>
        <span>{words.table.when}</span>
        <span>{words.table.leader}</span>
        <span>{words.table.why}</span>
        <span>{words.table.gap}</span>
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

function AllChanges({ choice }: { choice: LeaderChoice }) {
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

function ChangeRow({ choice, group }: { choice: LeaderChoice; group: readonly LeaderChange[] }) {
  const logs = useLogs();
  const words = useForeignWords().lostLeader;
  const change = group.find((each) => each === choice.change) ?? group[0];
  if (change === undefined) return null;
  return (
    <button
      type="button"
      className={styles.change}
      aria-pressed={change === choice.change}
      onClick={() => chooseInAnswer({ change, sentence: null })}
    >
      <span className={styles.when}>{choice.report.isTimed ? timeText(logs, change.at, false) : ''}</span>{' '}
      <span className={styles.fromTo}>{words.fromTo(change)}</span> <span>{group.length > 1 ? words.group(group) : words.why(change)}</span>{' '}
      <span className={styles.gap} data-lost={!change.wanted || undefined}>
        {words.gap(change)}
      </span>
    </button>
  );
}

/** More changes than this are too narrow to see on a phone. */
const STRIP_MAX = 200;

/** Who led, as one strip: a phone has the timeline under another tab. */
export function LeaderStrip({ report: { changes, firstLeader, until } }: { report: LeaderReport }) {
  if (changes.length > STRIP_MAX) return null;
  const led = (key: string, name: string | null | undefined, term: number | null, ms: number) =>
    typeof name === 'string' && (
      <span key={key} style={{ ...termVars(term ?? 0), flexGrow: Math.max(0, ms) }}>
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
