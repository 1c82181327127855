import { Check, CircleAlert, Minus } from 'lucide-react';
import { termColours } from '../../components/term.ts';
import { useLogs } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import styles from './ForeignBar.module.css';
import { useMoment } from './useMoment.ts';
import { useNames } from './useNames.ts';

/** Which logs these are, what the lines up to the selected one say of the cluster, and whether all that can be asked holds. */
export function ForeignBar({ short = false }: { short?: boolean }) {
  const logs = useLogs();
  const words = useForeignWords();
  const { trace, verdicts } = logs.read;
  const title = words.title(trace.files);
  const asked = verdicts.filter(({ result }) => result !== 'unasked');
  const violated = asked.filter(({ result }) => result === 'violated');
  const undecided = asked.filter(({ result }) => result === 'undecided').length;
  const Icon = violated.length > 0 ? CircleAlert : asked.length === 0 || undecided > 0 ? Minus : Check;
  return (
    <div className={styles.bar}>
      <p className={`${styles.title} clip`} title={title}>
        {title} {!short && <span>{words.observed}</span>}
      </p>
      {!short && trace.lanes.length > 0 && <Facts />}
      <p className={styles.pill} data-violated={violated.length > 0 || undefined}>
        <Icon size={14} aria-hidden />{' '}
        {words.pill(
          asked.length,
          violated.map(({ check }) => check),
          undecided,
          short,
        )}
      </p>
    </div>
  );
}

function Facts() {
  const { facts: words } = useForeignWords();
  const { trace } = useLogs().read;
  const { known, lanes } = useMoment();
  const terms = lanes.flatMap((lane) => known[lane]?.term ?? []);
  const term = terms.length === 0 ? null : Math.max(...terms);
  const names = useNames();
  const leading = lanes.find((lane) => known[lane]?.role === 'leader' && known[lane].term === term);
  // The leader's own log may be missing, or begin later.
  const followed = lanes.flatMap((lane) => (known[lane]?.term === term ? (known[lane].leader ?? []) : []));
  const leader =
    trace.lanes[leading ?? -1]?.node ??
    followed.find((id) => !lanes.some((lane) => trace.lanes[lane]?.node === id && known[lane]?.term === term));
  const commits = lanes.flatMap((lane) => known[lane]?.commit ?? []);
  return (
    <dl className={styles.facts}>
      <div>
        <dt>{words.term}</dt>
        <dd style={{ color: termColours(term ?? 0).ink }}>{term ?? words.unknown}</dd>
      </div>
      <div>
        <dt>{words.leader}</dt>
        <dd>{leader === undefined ? words.none : names.label(leader)}</dd>
      </div>
      <div>
        <dt>{words.commit}</dt>
        <dd>{commits.length === 0 ? words.unknown : words.atLeast(Math.max(...commits))}</dd>
      </div>
    </dl>
  );
}
