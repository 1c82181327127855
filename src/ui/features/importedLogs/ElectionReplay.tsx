// Renders the controls for replaying the elections of imported logs in the simulator: the buttons that start and continue
// the replay, the menu of elections, and their narration.

import { type ReactNode, useState } from 'react';
import { isPlaybackPastMoment, isRunFollowingStory } from '../../../session/facts/story/storyMoments.ts';
import { TextMenu } from '../../components/Controls.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { ContinueButton } from '../../components/ScrollableTextPane.tsx';
import {
  type LogsWithSimulatedRun,
  selectLogEvent,
  useImportedLogsState,
  useCurrentImportedLogs,
} from '../../state/importedLogs/importedLogsStore.ts';
import { replayLogsInSimulator, explainReplayDivergence } from '../../state/importedLogs/logReplay.ts';
import { useImportedLogWords, useWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { goToNextChapter, isAtLastStoryStop, restartStory } from '../../state/storyNavigation.ts';
import { LogLineLink } from './LogLineLink.tsx';
import styles from './ElectionReplay.module.css';

/** Returns the replay details if the current run is a replay of the open logs, and null otherwise. */
function useElectionReplay(): LogsWithSimulatedRun | null {
  const played = useImportedLogsState((state) => state.replay);
  const logs = useImportedLogsState((state) => state.logs);
  const document = useClusterState((state) => state.story?.document ?? null);
  return played !== null && played.logs === logs && played.document === document ? played : null;
}

/** Returns how far the replay has been played. It is `changed` once the user has intervened. */
function useReplayProgress(): 'notStarted' | 'started' | 'finished' | 'changed' {
  return useClusterState((state) => {
    if (state.story === null || !isRunFollowingStory(state.story, state.frame)) return 'changed';
    if (isAtLastStoryStop(state)) return 'finished';
    return state.frame.eventCount === 0 ? 'notStarted' : 'started';
  });
}

function ContinueReplayButton() {
  const page = usePage();
  const { played } = useImportedLogWords();
  const { story } = useWords();
  const progress = useReplayProgress();
  // A phone has little room for text, and Play is right above it.
  if (useLayoutState(({ phone }) => phone) && progress !== 'changed') return null;
  return (
    <ContinueButton ready onClick={() => (progress === 'finished' ? restartStory(page) : goToNextChapter(page))}>
      {{ notStarted: played.first, started: story.on, finished: story.again, changed: played.back }[progress]}
    </ContinueButton>
  );
}

/** Renders the button that makes simulated nodes replay the elections in the logs. */
export function ReplayElectionsButton({ showsRun }: { showsRun: boolean }) {
  const page = usePage();
  const words = useImportedLogWords();
  const { trace, termsWithLeader } = useCurrentImportedLogs().read;
  const [isBusy, setBusy] = useState(false);
  if (useElectionReplay() !== null) return showsRun && <ContinueReplayButton />;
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

/** Shows a text that screen readers announce, followed by `children`, which they don't. */
function AnnouncedParagraph({ text, children }: { text: string; children?: ReactNode }) {
  return (
    <>
      <p>
        <span aria-hidden>{text}</span> {children}
      </p>
      <LiveAnnouncement text={text} minIntervalMs={0} />
    </>
  );
}

function ElectionList({ played }: { played: LogsWithSimulatedRun }) {
  const page = usePage();
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  // The index of the current election, or -1 after the last one.
  const now = useClusterState(({ story, frame }) => (story?.chapters ?? []).findIndex(({ until }) => !isPlaybackPastMoment(frame, until)));
  const progress = useReplayProgress();
  const phone = useLayoutState((state) => state.phone);
  if (progress === 'changed') return <AnnouncedParagraph text={words.played.changed} />;
  const { story, followed } = played;
  const show = (i: number): void => {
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
          ...followed.ends.map((_, i) => ({ label: words.played.chapter(story, i, followed), checked: i === now, run: () => show(i) })),
          'separator',
          { label: words.played.again, run: () => void replayLogsInSimulator(page, words) },
        ]}
      >
        {election === undefined ? words.played.afterElections : words.played.chapter(story, now, followed)}
      </TextMenu>
      <AnnouncedParagraph text={election === undefined ? words.played.pastEnd : words.played.text(story, now, followed).join(' ')}>
        {at !== null && <LogLineLink to={at} />}
      </AnnouncedParagraph>
      {stopped !== null ? <p>{stopped}</p> : election !== undefined && progress === 'finished' && <p>{words.played.ending}</p>}
      {election !== undefined && followed.ends.length > 1 && (
        <p className={styles.stopped}>
          {words.played.progress(now + 1, followed.ends.length)} {phone && progress !== 'finished' && words.played.pressPlay}
        </p>
      )}
      {isSplit && <p className={styles.stopped}>{words.played.twoClusters}</p>}
      {story.before + story.after > 0 && <p className={styles.stopped}>{words.played.leftOut(story.before, story.after)}</p>}
    </>
  );
}
