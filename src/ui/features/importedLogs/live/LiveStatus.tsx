/** Shows the state of followed logs: whether lines can still arrive, how many have, and which are no longer in memory. */
import { ArrowRightToLine } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '../../../components/Button.tsx';
import { type LiveLogsState, useImportedLogsState } from '../../../state/importedLogs/importedLogsStore.ts';
import { returnToNow } from '../../../state/importedLogs/liveLogs.ts';
import { useImportedLogWords } from '../../../state/language.tsx';
import styles from './LiveStatus.module.css';

const connectionOf = ({ latest, isConnected }: LiveLogsState) => (isConnected ? (latest.status.hasEnded ? 'ended' : 'live') : 'lost');

/** Says in the top bar whether lines can still arrive. Renders nothing for logs that aren't followed. */
export function LiveBadge() {
  const words = useImportedLogWords().live;
  const connection = useImportedLogsState(({ live }) => live && connectionOf(live));
  if (connection === null) return null;
  return (
    <p role="status" className={styles.connection} data-connection={connection}>
      {words.connection[connection]}
    </p>
  );
}

export function LiveStatus({ live, children }: { live: LiveLogsState; children?: ReactNode }) {
  const words = useImportedLogWords().live;
  const { latest, shown } = live;
  const { status, lastLineAt } = latest;
  const connection = connectionOf(live);
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    if (connection !== 'live') return;
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, [connection]);
  const secondsAgo = connection === 'live' && lastLineAt !== null ? Math.floor((now - lastLineAt) / 1000) : null;
  return (
    <section className={styles.status} aria-label={words.label}>
      <p>{words.received(status.receivedLines, secondsAgo)}</p>
      {connection === 'lost' && <p>{words.lost}</p>}
      {words.omissions(status).map((sentence, i) => (
        <p key={i}>{sentence}</p>
      ))}
      {shown !== latest && <p>{words.held}</p>}
      {status.discardedViolations.length > 0 && (
        <p role="alert" className={styles.violated}>
          {words.discardedViolations(status)}
        </p>
      )}
      {children}
    </section>
  );
}

/** Renders *Back to now* while the user is in the past of followed logs. */
export function ReturnToNowButton() {
  const words = useImportedLogWords().live;
  const isInPast = useImportedLogsState(({ live }) => live !== null && (!live.isAtNow || live.shown !== live.latest));
  if (!isInPast) return null;
  return (
    <Button className={styles.backToNow} onClick={returnToNow}>
      {words.backToNow}
      <ArrowRightToLine size={15} aria-hidden />
    </Button>
  );
}

/** Explains why there is nothing to show yet. */
export function WaitingForLines({ live: { latest } }: { live: LiveLogsState }) {
  const { live: words } = useImportedLogWords();
  const unknown = latest.logs.trace.files.filter(({ format }, i) => format === null && latest.logs.texts[i]?.length !== 0);
  return (
    <div className={styles.waiting}>
      <h2>{words.waiting.headline(latest.status.hasEnded)}</h2>
      <p>{words.waiting.detail}</p>
      <code>{words.waiting.command}</code>
      {unknown.map(({ name }, i) => (
        <p key={i}>{words.notRecognisedYet(name)}</p>
      ))}
    </div>
  );
}
