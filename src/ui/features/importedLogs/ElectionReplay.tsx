// Renders the controls for replaying the elections of imported logs in the simulator: the button that starts the replay, the
// run's header and the list of elections.

import { Play, X } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { isPlaybackPastMoment } from '../../../session/facts/story/storyMoments.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { termColorVars } from '../../components/termColors.ts';
import {
  type LogsWithSimulatedRun,
  replayLogsInSimulator,
  selectLogEvent,
  showSimulationBesideLogs,
  useImportedLogsState,
  useCurrentImportedLogs,
  explainReplayDivergence,
} from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useLayoutBreakpoint } from '../../state/layoutStore.ts';
import { LogLineLink } from './LogLineLink.tsx';
import styles from './ElectionReplay.module.css';

/** Returns the replay details if the current run is a replay of the open logs, and null otherwise. */
function useElectionReplay(): LogsWithSimulatedRun | null {
  const played = useImportedLogsState((state) => state.replay);
  const logs = useImportedLogsState((state) => state.logs);
  const document = useClusterState((state) => state.story?.document ?? null);
  return played !== null && played.logs === logs && played.document === document ? played : null;
}

/** Renders the button that makes simulated nodes replay the elections in the logs. */
export function ReplayElectionsButton() {
  const page = usePage();
  const words = useImportedLogWords();
  const { lanes } = useCurrentImportedLogs().read.trace;
  const isPlayed = useElectionReplay() !== null;
  const [isBusy, setBusy] = useState(false);
  const hasElection = lanes.some(({ spans }) => spans.some(({ role }) => role === 'candidate' || role === 'leader'));
  const play = (): void => {
    setBusy(true);
    void replayLogsInSimulator(page, words).finally(() => setBusy(false));
  };
  return (
    <Button
      look={isPlayed ? 'plain' : 'strong'}
      icon={<Play size={13} />}
      title={words.played.playTitle}
      disabled={isBusy}
      disabledReason={hasElection ? null : words.played.noElection}
      onClick={play}
    >
      {isPlayed ? words.played.again : words.played.play}
    </Button>
  );
}

/** Lists the replayed elections. A click shows an election both in the logs and in the simulated run. */
export function ReplayedElections() {
  const played = useElectionReplay();
  return played === null ? null : <ElectionList played={played} />;
}

/** Scrolls the current election into view. */
function reveal(item: HTMLElement | null): void {
  item?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

function ElectionList({ played }: { played: LogsWithSimulatedRun }) {
  const page = usePage();
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  // The index of the current election, or -1 after the last one.
  const now = useClusterState(({ story, frame }) => (story?.chapters ?? []).findIndex(({ until }) => !isPlaybackPastMoment(frame, until)));
  const { story, followed } = played;
  const show = (i: number): void => {
    if (page.first.store.getState().frame.branch !== 0) page.switchBranch(0);
    page.seekTime(followed.counted[i] ?? 0);
    selectLogEvent(story.elections[i]?.at ?? null);
  };
  const stopped = explainReplayDivergence(played, words);
  const election = story.elections[now];
  const at = logs.event(election?.at ?? null);
  return (
    <div className={styles.story}>
      <ol aria-label={words.played.story}>
        {followed.ends.map((_, i) => {
          const replayed = story.elections[i];
          if (replayed === undefined) return null;
          return (
            <li key={replayed.term} ref={i === now ? reveal : null}>
              <button
                type="button"
                className={styles.election}
                style={termColorVars(replayed.term)}
                aria-current={i === now ? 'step' : undefined}
                aria-label={words.played.chapter(story, replayed)}
                title={words.played.show}
                onClick={() => show(i)}
              >
                <b>{replayed.term}</b> {replayed.hasWinner ? story.nodes[replayed.candidates[0] ?? -1] : '–'}
              </button>
            </li>
          );
        })}
      </ol>
      <p className={styles.text} role="status">
        {election === undefined ? words.played.ending : words.played.text(story, now, followed)} {at !== null && <LogLineLink to={at} />}
      </p>
      {stopped !== null && <p className={styles.stopped}>{stopped}</p>}
      {story.before + story.after > 0 && <p className={styles.stopped}>{words.played.leftOut(story.before, story.after)}</p>}
    </div>
  );
}

/** Renders the header of the simulated run that is shown beside the logs. `children` are status details about that run. */
export function SimulatedRunHeader({ children }: { children: ReactNode }) {
  const words = useImportedLogWords().played;
  const title = useClusterState((state) => state.title) ?? words.own;
  const isPhone = useLayoutBreakpoint() === 'mobile';
  return (
    <header className={styles.head}>
      <h2 className="clip" title={title}>
        {title}
      </h2>
      {children}
      <ReplayElectionsButton />
      {!isPhone && (
        <IconButton label={words.alone} onClick={() => showSimulationBesideLogs(false)}>
          <X size={15} />
        </IconButton>
      )}
    </header>
  );
}
