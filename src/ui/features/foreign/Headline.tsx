import { useLogs } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import styles from './NodesPicture.module.css';
import { useMoment } from './useMoment.ts';
import { useNames } from './useNames.ts';

/** What the selected line tells, or the last before it that told something. */
export function Headline() {
  const logs = useLogs();
  const words = useForeignWords();
  const { label } = useNames();
  const { event: at, known } = useMoment();
  const event = logs.event(at);
  if (event === null) return <h2 className={styles.headline}>{words.noEvent}</h2>;
  const node = label(logs.read.trace.lanes[event.lane]?.node ?? '');
  return (
    <header className={styles.headline}>
      <h2>{words.told({ event, message: logs.messageOf(event), node, known: known[event.lane] ?? null, label })}</h2>
      <p>{words.place(logs.read.trace, event)}</p>
    </header>
  );
}
