/** Draws the nodes' logs on the handout, with one column for each index, and the key to their marks. */
import type { LogIndex, Term } from '../../../raft/types.ts';
import type { HandoutNodeLog } from '../../../session/facts/handout.ts';
import { termColorVars } from '../../components/termColors.ts';
import { useAllWords } from '../../state/language.tsx';
import styles from './Handout.module.css';

/** The number of entries that fit into the whole width of an A4 page, a half and a third. */
const ENTRIES_IN = { whole: 25, half: 12, third: 6 };

/** Returns the indexes to draw. Of those that every node has compacted, only the last is included. */
function indexesOf(logs: readonly HandoutNodeLog[]): LogIndex[] {
  const first = Math.max(1, Math.min(...logs.map(({ compacted }) => compacted)));
  const last = Math.max(1, ...logs.map(({ compacted, entries }) => entries.at(-1)?.index ?? compacted));
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
}

export function picturesPerRow(pictures: readonly (readonly HandoutNodeLog[])[]): number {
  // Three letters of a name are about as wide as an entry.
  const forNames = Math.max(0, ...pictures.flat().map(({ node }) => Math.floor(node.length / 3)));
  const longest = forNames + Math.max(...pictures.map((logs) => indexesOf(logs).length));
  return longest <= ENTRIES_IN.third ? 3 : longest <= ENTRIES_IN.half ? 2 : 1;
}

/** Logs that are too long for the page continue in further tables. */
export function HandoutLogs({ logs, colors }: { logs: readonly HandoutNodeLog[]; colors: readonly Term[] }) {
  const { handout: words } = useAllWords();
  const all = indexesOf(logs);
  const tables = all.flatMap((_, i) => (i % ENTRIES_IN.whole === 0 ? [all.slice(i, i + ENTRIES_IN.whole)] : []));
  return tables.map((indexes) => (
    <table key={indexes[0]} className={styles.logs}>
      <thead>
        <tr>
          <td>{words.index}</td>
          {indexes.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {logs.map((log) => (
          <tr key={log.node} data-down={log.status === 'down' || undefined}>
            <th scope="row">
              {log.node} <span>{log.status === 'up' ? words.role(log.role, log.old) : words.status[log.status]}</span>
            </th>
            {indexes.map((index) => (
              <td key={index}>
                <Cell log={log} index={index} colors={colors} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  ));
}

function Cell({ log: { compacted, entries }, index, colors }: { log: HandoutNodeLog; index: LogIndex; colors: readonly Term[] }) {
  const entry = entries[index - (entries[0]?.index ?? 0)];
  if (entry === undefined) return index <= compacted && <i className={styles.cell} data-compacted />;
  return (
    <i className={styles.cell} data-committed={entry.committed || undefined} style={termColorVars(entry.term, colors)}>
      {entry.term}
    </i>
  );
}

export function HandoutKey({ hasSnapshots }: { hasSnapshots: boolean }) {
  const { handout: words } = useAllWords();
  return (
    <section>
      <h2>{words.marks}</h2>
      <ul className={styles.marks}>
        <li>
          <i className={styles.cell} data-committed style={termColorVars(2, [1, 2])}>
            2
          </i>{' '}
          {words.committed}
        </li>
        <li>
          <i className={styles.cell} style={termColorVars(2, [1, 2])}>
            2
          </i>{' '}
          {words.onDisk}
        </li>
        {hasSnapshots && (
          <li>
            <i className={styles.cell} data-compacted /> {words.compacted}
          </li>
        )}
      </ul>
      <p>{words.numbers}</p>
    </section>
  );
}
