// Fills the frame for the raftos lab: the checklist, the nodes above the search for nextIndex, and their terminals and files.

import { useEffect, useLayoutEffect, useMemo } from 'react';
import { isLabRun } from '../../../session/facts/lab/isLabRun.ts';
import { suggestLabActions } from '../../../session/facts/lab/labActions.ts';
import { LabChecklist } from '../../features/lab/LabChecklist.tsx';
import { NextIndexTable } from '../../features/lab/NextIndexTable.tsx';
import { showPart, usePartShown, useTimeBarHeight } from '../../state/frameParts.ts';
import { actInLab, slowDownWhileRebuilding } from '../../state/lab/labPlayback.ts';
import { navigateToLab } from '../../state/lab/openLab.ts';
import { useLabFacts, useLabWords } from '../../state/lab/useLab.ts';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { navigateToOwnRun } from '../../state/runPreview.ts';
import { selectPanel } from '../../state/uiStore.ts';
import { Frame } from '../frame/Frame.tsx';
import { OpenRunTitle } from '../frame/OpenRunTitle.tsx';
import { OpenSidePanelButton, SidePanel } from '../frame/SidePanel.tsx';
import { StageArea } from '../frame/StageArea.tsx';
import { TextColumn } from '../frame/TextColumn.tsx';
import { TimeBar } from '../frame/TimeBar.tsx';
import { TopBar } from '../frame/TopBar.tsx';
import { PlaybackFooter } from '../freePlay/FreePlay.tsx';
import { type ActionScript, SuggestedActions } from '../freePlay/SuggestedActions.tsx';

export function LabMode() {
  const page = usePage();
  const words = useLabWords();
  const { step } = useLabFacts();
  const isStacked = useLayoutState(({ phone, layout }) => phone || layout === 'tablet');
  const isAtStart = useClusterState(({ frame }) => frame.eventCount === 0);
  const playing = usePageState((state) => state.playing);
  const showsSide = usePartShown('side');
  const timeHeight = useTimeBarHeight();
  useTerminalsPanel();
  useEffect(() => slowDownWhileRebuilding(page), [page]);
  return (
    <Frame
      sideWidth="wide"
      phoneTextShare={35}
      bar={
        <TopBar>
          <OpenRunTitle
            kind={words.kind}
            name={words.name}
            more={[{ label: words.again, run: () => void navigateToLab(page) }]}
            onLeave={() => void navigateToOwnRun(page)}
          />
        </TopBar>
      }
      column={<LabColumn />}
      foot={<PlaybackFooter first={isAtStart && !playing} />}
      stage={
        <StageArea narrated miniLogs={!showsSide} corner={!showsSide && <OpenSidePanelButton />}>
          {(!isStacked || step === 'rebuild' || step === null) && <NextIndexTable />}
        </StageArea>
      }
      side={showsSide && <SidePanel width="wide" />}
      time={<TimeBar narrated />}
      timeHeight={timeHeight}
    />
  );
}

function LabColumn() {
  const page = usePage();
  const words = useLabWords();
  const { step } = useLabFacts();
  const phone = useLayoutState((state) => state.phone);
  // While the request form is open, clicking a node picks the request's target.
  const picksTarget = usePageState((state) => state.tool === 'client');
  const script = useMemo(
    (): ActionScript => ({
      // A phone has room only for the buttons that the steps need.
      suggest: (frame) => suggestLabActions(frame).filter(({ kind }) => !phone || kind !== 'cut'),
      label: ({ kind }) => (kind === 'write' ? words.write(step) : null),
      act: (command) => void actInLab(page, command),
    }),
    [page, phone, step, words],
  );
  return (
    <TextColumn label={words.kind} size="compact" staysOnSelection={picksTarget}>
      <LabChecklist />
      <SuggestedActions away={phone && step === null} script={script} />
    </TextColumn>
  );
}

/** Selects *Terminals and files* for as long as the lab is open, and shows it unless it would replace the stage. */
function useTerminalsPanel(): void {
  const { store } = usePage().first;
  const phone = useLayoutState((state) => state.phone);
  useLayoutEffect(() => {
    selectPanel('console');
    showPart('side', !phone);
    return () => {
      // The lab is also hidden while an overlay page covers it.
      if (isLabRun(store.getState())) return;
      selectPanel('logs');
      showPart('side', false);
    };
  }, [store, phone]);
}
