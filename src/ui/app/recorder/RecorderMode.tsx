// Fills the frame for the recorder: free play's narration and actions, beside the scenario that they are recorded in.

import { type ReactNode, useLayoutEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { plainText } from '../../../i18n/text.ts';
import { latestViolation } from '../../../session/facts/brokenInvariants.ts';
import { leadershipInFrame } from '../../../session/facts/clusterFacts.ts';
import { findFailingNodes } from '../../../session/facts/recorder/failingNodes.ts';
import { suggestRecorderActions } from '../../../session/facts/recorder/recorderActions.ts';
import { judgeRecording } from '../../../session/facts/recorder/recordingFacts.ts';
import { FailureHeadline, VerdictAnnouncement, VerdictLine } from '../../features/recorder/RecordingVerdictView.tsx';
import { FailingNodesContext } from '../../features/stage/NodeMark.tsx';
import { useClusterHeadline } from '../../features/stage/StageHeadline.tsx';
import { showPart, usePartShown, useTimeBarHeight } from '../../state/frameParts.ts';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { moveInUndoHistory, recorderStore, stopRecording, watchRecordings } from '../../state/recorder/recording.ts';
import { useRecorderWords, useRecording } from '../../state/recorder/useRecording.ts';
import { selectPanel } from '../../state/uiStore.ts';
import { Frame } from '../frame/Frame.tsx';
import { OpenRunTitle } from '../frame/OpenRunTitle.tsx';
import { OpenSidePanelButton, SidePanel } from '../frame/SidePanel.tsx';
import { StageArea } from '../frame/StageArea.tsx';
import { TimeBar } from '../frame/TimeBar.tsx';
import { TopBar } from '../frame/TopBar.tsx';
import { PlaybackFooter } from '../freePlay/FreePlay.tsx';
import { Narration, useNarration } from '../freePlay/Narration.tsx';
import { type ActionScript, SuggestedActions } from '../freePlay/SuggestedActions.tsx';
import { sidePanels, useHasInspector } from '../panels.ts';
import { useActionMenu } from '../useActionMenu.ts';
import { useRecorderPanels } from './recorderPanels.tsx';
import styles from './RecorderMode.module.css';

export function RecorderMode() {
  const page = usePage();
  const words = useRecorderWords();
  const menu = useActionMenu();
  const phone = useLayoutState((state) => state.phone);
  const title = useClusterState((state) => state.title);
  const showsSide = usePartShown('side');
  const timeHeight = useTimeBarHeight();
  const own = useRecorderPanels();
  const panels = useMemo(() => [...own, ...sidePanels], [own]);
  useLayoutEffect(() => {
    watchRecordings(page);
    selectPanel('steps');
    showPart('side', !phone);
    return () => {
      // The recorder is also hidden while an overlay page covers it.
      if (page.first.store.getState().story?.recording) return;
      selectPanel('logs');
      showPart('side', false);
    };
  }, [page, phone]);
  const phoneEntries = [
    { label: words.stop, run: () => void stopRecording(page) },
    { label: words.undo.label, run: () => void moveInUndoHistory(page, -1) },
    { label: words.redo.label, run: () => void moveInUndoHistory(page, 1) },
  ];
  return (
    <Frame
      sideWidth={phone ? 'wide' : 'normal'}
      bar={
        <TopBar>
          <OpenRunTitle
            name={title ?? words.name}
            more={phone ? phoneEntries : [...menu('faults'), ...menu('cluster')]}
            stop={{ label: words.stop, run: () => void stopRecording(page) }}
          />
        </TopBar>
      }
      column={<RecorderColumn />}
      foot={<PlaybackFooter />}
      stage={<RecorderStage corner={!showsSide && <OpenSidePanelButton panels={panels} />} />}
      side={showsSide && <SidePanel panels={panels} pinned={own} />}
      time={<TimeBar narrated />}
      timeHeight={timeHeight}
    />
  );
}

/** Returns what the text column shows instead of the narration: the inspector, or the step that fails at this moment. */
function useColumnContent() {
  const { scenario, results } = useRecording();
  const verdict = useMemo(() => judgeRecording(scenario, results), [scenario, results]);
  // While the request form is open, clicking a node picks the request's target.
  const picksTarget = usePageState((state) => state.tool === 'client');
  const inspects = useHasInspector() && !picksTarget;
  const selected = useStore(recorderStore, (state) => state.selected);
  const failing = useClusterState(({ frame }) => {
    const here =
      latestViolation(frame) === null ? verdict.failing.filter((index) => results.steps[index]?.at.event === frame.eventCount) : [];
    return here.includes(selected) ? selected : here[0];
  });
  return { verdict, inspects, failing };
}

function RecorderStage({ corner }: { corner: ReactNode }) {
  const { inspects, failing } = useColumnContent();
  const headline = useClusterHeadline();
  const narrated = useNarration(headline).title.map(({ text }) => plainText(text));
  const isInColumn = !inspects && failing === undefined && headline.title.every(({ text }) => narrated.includes(plainText(text)));
  const { nodeLabel } = useRecorderWords();
  const { scenario, results } = useRecording();
  const labels = useMemo(() => {
    const nodes = failing === undefined ? [] : [...findFailingNodes(scenario, results, failing)];
    return new Map(nodes.map(([id, difference]) => [id, nodeLabel(difference)]));
  }, [scenario, results, failing, nodeLabel]);
  return (
    <FailingNodesContext value={labels}>
      <StageArea narrated miniLogs hidesHeadline={isInColumn} corner={corner} />
    </FailingNodesContext>
  );
}

function RecorderColumn() {
  const page = usePage();
  const words = useRecorderWords();
  const { verdict, inspects, failing } = useColumnContent();
  const stale = useClusterState(({ frame }) => leadershipInFrame(frame).replaced.map(({ id }) => id), 'shallow');
  const phone = useLayoutState((state) => state.phone);
  const script = useMemo(
    (): ActionScript => ({
      suggest: (frame) => suggestRecorderActions(frame, phone),
      label: (offer) => words.action(offer, stale),
      act: (command) => void page.first.command(command),
    }),
    [page, words, stale, phone],
  );
  return (
    <section className={styles.column} aria-label={words.name} data-region="left">
      {failing === undefined || inspects ? (
        <>
          <VerdictLine verdict={verdict} />
          <Narration inspects={inspects} />
        </>
      ) : (
        <FailureHeadline verdict={verdict} index={failing} />
      )}
      <VerdictAnnouncement verdict={verdict} failing={failing} />
      {/* Users select a node in order to act on it, so the actions stay wherever there is room. */}
      <SuggestedActions away={inspects && phone} script={script} />
    </section>
  );
}
