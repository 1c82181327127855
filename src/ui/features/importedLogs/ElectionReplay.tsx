// Renders the controls for replaying the elections of imported logs in the simulator: the button that starts the replay and
// the menu of elections.

import { useState } from 'react';
import { isPlaybackPastMoment } from '../../../session/facts/story/storyMoments.ts';
import { TextMenu } from '../../components/Controls.tsx';
import { ContinueButton } from '../../components/ScrollableTextPane.tsx';
import {
  type LogsWithSimulatedRun,
  selectLogEvent,
  useImportedLogsState,
  useCurrentImportedLogs,
} from '../../state/importedLogs/importedLogsStore.ts';
import { replayLogsInSimulator, explainReplayDivergence } from '../../state/importedLogs/logReplay.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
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
  const { trace, termsWithLeader } = useCurrentImportedLogs().read;
  const [isBusy, setBusy] = useState(false);
  // The menu of elections starts it again.
  if (useElectionReplay() !== null) return null;
  const hasElection =
    termsWithLeader.length > 0 || trace.lanes.some(({ spans }) => spans.some(({ role, term }) => term !== null && role === 'candidate'));
  const play = (): void => {
    setBusy(true);
    void replayLogsInSimulator(page, words).finally(() => setBusy(false));
  };
  return (
    <ContinueButton
      ready
      title={words.played.playTitle}
      disabled={isBusy}
      disabledReason={hasElection ? null : words.played.noElection}
      onClick={play}
    >
      {words.played.play}
    </ContinueButton>
  );
}

/** Names the simulated run, and offers the elections that it replays. Choosing one shows it both in the log files and in the run. */
export function SimulatedRunText() {
  const words = useImportedLogWords().played;
  const title = useClusterState((state) => state.title) ?? words.own;
  const played = useElectionReplay();
  return (
    <div className={styles.story} data-run>
      <h2>{title}</h2>
      {played === null ? <p>{words.about}</p> : <ElectionList played={played} />}
    </div>
  );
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
  const isSplit = logs.read.trace.why.some(({ forcedClusters }) => forcedClusters.length > 0);
  const election = story.elections[now];
  const at = logs.event(election?.at ?? null);
  return (
    <>
      <TextMenu
        look="plain"
        label={words.played.elections}
        align="start"
        entries={[
          ...story.elections
            .slice(0, followed.ends.length)
            .map((each, i) => ({ label: words.played.chapter(story, each), checked: i === now, run: () => show(i) })),
          'separator',
          { label: words.played.again, run: () => void replayLogsInSimulator(page, words) },
        ]}
      >
        {election === undefined ? words.played.afterElections : words.played.chapter(story, election)}
      </TextMenu>
      <p role="status">
        {election === undefined ? words.played.ending : words.played.text(story, now, followed).join(' ')}{' '}
        {at !== null && <LogLineLink to={at} />}
      </p>
      {election !== undefined && followed.ends.length > 1 && (
        <p className={styles.stopped}>{words.played.progress(now + 1, followed.ends.length)}</p>
      )}
      {isSplit && <p className={styles.stopped}>{words.played.twoClusters}</p>}
      {stopped !== null && <p className={styles.stopped}>{stopped}</p>}
      {story.before + story.after > 0 && <p className={styles.stopped}>{words.played.leftOut(story.before, story.after)}</p>}
    </>
  );
}
