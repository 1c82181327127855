import { ChevronLeft, ChevronRight, Columns2 } from 'lucide-react';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { showBeside, showCluster, stepEvent, useForeign, useLogs } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import { useLayout } from '../../state/roomStore.ts';
import { timeText } from './axisTicks.ts';
import { RoleGlyph } from './EventMark.tsx';
import { PlayButton } from './PlayButton.tsx';
import styles from './Steps.module.css';
import { useMoment, useSelectedTime } from './useMoment.ts';

const KEY = ['leader', 'candidate', 'follower', null] as const;

/** Event by event through all files, when that was, and what the lanes' strokes mean. */
export function Steps() {
  const logs = useLogs();
  const words = useForeignWords();
  const { event: at, cluster } = useMoment();
  // A phone has the run under a tab of its own.
  const hasRun = useLayout() === 'mobile';
  const isBeside = useForeign((state) => state.beside);
  const { trace, axis } = logs.read;
  const time = useSelectedTime();
  return (
    <div className={styles.steps}>
      <IconButton label={words.steps.back} shortcut="←" onClick={() => stepEvent(-1)}>
        <ChevronLeft size={18} />
      </IconButton>
      <IconButton label={words.steps.on} shortcut="→" onClick={() => stepEvent(1)}>
        <ChevronRight size={18} />
      </IconButton>
      {time !== null && <p className={styles.time}>{timeText(logs, time, axis.resolution < 1000)}</p>}
      <p className={styles.count}>{words.steps.event(at + 1, trace.events.length)}</p>
      {trace.clusters.length > 1 && (
        <select aria-label={words.lanes.cluster} value={cluster} onChange={({ target }) => showCluster(Number(target.value))}>
          {trace.clusters.map(({ title, passed }, i) => (
            <option key={i} value={i}>
              {words.cluster(i + 1, title, passed)}
            </option>
          ))}
        </select>
      )}
      {!isBeside && !hasRun && (
        <div className={styles.run}>
          <PlayButton />
          <Button icon={<Columns2 size={14} />} title={words.played.besideTitle} onClick={() => showBeside(true)}>
            {words.played.beside}
          </Button>
        </div>
      )}
      <ul className={styles.key}>
        {KEY.map((role) => (
          <li key={role}>
            <RoleGlyph role={role} term={null} /> {words.role(role)}
          </li>
        ))}
      </ul>
    </div>
  );
}
