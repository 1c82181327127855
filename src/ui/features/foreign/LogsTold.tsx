import type { Known } from '../../../importers/known.ts';
import { termVars } from '../../components/term.ts';
import { useLogs } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import { RoleGlyph } from './EventMark.tsx';
import styles from './LogsTold.module.css';
import { useMoment } from './useMoment.ts';

/** The newest entries that have room, while no number has more than three digits. */
const COLUMNS = 12;

/** The nodes' logs: an entry's term where a line names it, dotted where it is only known to be there. */
export function LogsTold() {
  const words = useForeignWords().logs;
  const { trace } = useLogs().read;
  const { known, lanes } = useMoment();
  const last = Math.max(0, ...lanes.map((lane) => known[lane]?.log.last ?? 0));
  const digits = String(Math.max(last, ...lanes.map((lane) => known[lane]?.term ?? 0))).length;
  const first = Math.max(1, last - Math.floor((COLUMNS * 3) / Math.max(3, digits)) + 1);
  const columns = Array.from({ length: last === 0 ? 0 : last - first + 1 }, (_, i) => first + i);
  return (
    <section className={styles.logs} aria-label={words.title}>
      <h2>{words.title}</h2>
      {last === 0 ? (
        <p className={styles.none}>{words.none}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">
                <span className="spoken">{words.node}</span>
              </th>
              {columns.map((index) => (
                <th key={index} scope="col">
                  {index}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {lanes.map((lane) => {
              const node = known[lane];
              return node === undefined ? null : <Row key={lane} label={trace.lanes[lane]?.label ?? ''} node={node} columns={columns} />;
            })}
          </tbody>
        </table>
      )}
      {last > 0 && <p className={styles.key}>{words.key}</p>}
    </section>
  );
}

function Row({ label, node, columns }: { label: string; node: Known; columns: readonly number[] }) {
  const words = useForeignWords().logs;
  return (
    <tr>
      <th scope="row">
        <span className={styles.name}>
          <RoleGlyph role={node.role} term={node.term} />
          <span className="clip" title={label}>
            {label}
          </span>
        </span>
      </th>
      {columns.map((index) => {
        const term = node.log.terms.get(index);
        const isThere = index <= (node.log.last ?? 0);
        return (
          <td key={index} data-commit={node.commit === index || undefined}>
            {isThere && (
              <span
                className={styles.cell}
                data-known={term !== undefined || undefined}
                style={term === undefined ? undefined : termVars(term)}
                title={words.entry(index, term ?? null)}
              >
                {term ?? <span className="spoken">{words.there}</span>}
              </span>
            )}
          </td>
        );
      })}
    </tr>
  );
}
