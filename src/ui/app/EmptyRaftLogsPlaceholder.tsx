/** Fills the Logs panel while no node has a log entry yet. */
import { Button } from '../components/Button.tsx';
import { daysAgo } from '../features/library/librarySections.ts';
import { TimelineThumbnail } from '../features/library/LibraryCard.tsx';
import { useSavedRuns } from '../features/library/RecentRuns.tsx';
import { useAllWords, useLazyDialogWords, useLibraryWords, useNoticeWords } from '../state/language.tsx';
import { useClusterState, usePage } from '../state/PageProvider.tsx';
import { showOverlayPage } from '../state/mode.ts';
import { openDialog } from '../state/uiStore.ts';
import styles from './EmptyRaftLogsPlaceholder.module.css';

const MAX_RECENT_RUNS = 4;

/**
 * A placeholder for the panel of the nodes' logs while they are empty. It shows the current run's settings and the most recent
 * saved runs.
 */
export function EmptyRaftLogsPlaceholder() {
  const { emptyLogs: words, fields } = useLazyDialogWords().run;
  const { logs } = useAllWords();
  const { seed, cluster } = useClusterState((state) => state.setup);
  const { size, network, fsyncMs } = useClusterState(
    ({ frame }) => ({ size: frame.nodes.length, network: frame.network, fsyncMs: frame.fsyncMs }),
    'shallow',
  );
  const settings = [
    [fields.size, size],
    [fields.election, words.ms(...cluster.options.electionTimeoutMs)],
    [fields.heartbeat, words.ms(cluster.options.heartbeatMs)],
    [fields.latency, words.ms(...network.latencyMs)],
    [fields.fsync, words.ms(...fsyncMs)],
    [fields.loss, words.percent(network.loss)],
    [fields.seed, seed],
  ] as const;
  return (
    <div className={styles.before} data-testid="before-entries">
      <section className={styles.sentence} aria-label={logs.title}>
        {words.sentence(cluster.options.noOpOnElection)}
      </section>
      <section>
        <header>
          <h2>{words.settings}</h2>
          <Button look="quiet" onClick={() => openDialog('changeRun')}>
            {words.change}
          </Button>
        </header>
        <dl>
          {settings.map(([{ label }, value]) => (
            <div key={label} className={styles.setting}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      </section>
      <RecentRuns />
    </div>
  );
}

function RecentRuns() {
  const page = usePage();
  const { recent, library } = useLibraryWords();
  const notices = useNoticeWords();
  const { keeping, rows } = useSavedRuns();
  const others = rows.filter(({ id }) => id !== keeping.runs.store.getState().currentRunId);
  const open = async (id: string) => {
    const failure = await keeping.open(id);
    if (failure !== null) page.notify('bad', failure === 'gone' ? recent.gone : recent.broken(notices.failed(failure)));
  };
  return (
    <section>
      <header>
        <h2>{recent.title}</h2>
        {others.length > 0 && (
          <Button look="quiet" onClick={() => showOverlayPage('library')}>
            {library.filter.all}
          </Button>
        )}
      </header>
      {others.length === 0 && <p className={styles.none}>{library.noRecent}</p>}
      {others.slice(0, MAX_RECENT_RUNS).map((row) => (
        <button key={row.id} type="button" className={styles.run} onClick={() => void open(row.id)}>
          <TimelineThumbnail small paths={row.picture?.paths ?? []} />
          <span>
            <strong>{notices.runName(row)}</strong>{' '}
            {recent.used(Math.floor((Date.now() - row.usedAt) / 60_000), daysAgo(row.usedAt, Date.now()), row.usedAt)},{' '}
            {notices.runPlace(row.facts.at)}
          </span>
        </button>
      ))}
    </section>
  );
}
