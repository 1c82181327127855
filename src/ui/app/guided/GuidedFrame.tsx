// Fills the frame for a lesson, a story or a homework task, with the panels and tools that the current step needs.

import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react';
import type { LessonStepUiNeeds } from '../../../session/lessons/stepUiNeeds.ts';
import type { MenuEntry } from '../../components/menuEntry.ts';
import type { OverlayPageName } from '../../state/address/historyEntry.ts';
import {
  type FramePart,
  showPart,
  showPartTemporarily,
  usePartShown,
  useShowsEverything,
  useTimeBarHeight,
} from '../../state/frameParts.ts';
import { useAllWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { showOverlayPage } from '../../state/mode.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { navigateToOwnRun } from '../../state/runPreview.ts';
import { selectPanel, uiStore } from '../../state/uiStore.ts';
import { Frame } from '../frame/Frame.tsx';
import { OpenRunTitle, type StepProgress } from '../frame/OpenRunTitle.tsx';
import { OpenSidePanelButton, SidePanel, useSidePanelTabs } from '../frame/SidePanel.tsx';
import { StageArea } from '../frame/StageArea.tsx';
import { TextColumn } from '../frame/TextColumn.tsx';
import { TimeBar } from '../frame/TimeBar.tsx';
import { TopBar } from '../frame/TopBar.tsx';
import { logsOnlyPanel, logsPanel, sidePanels } from '../panels.ts';

interface GuidedFrameProps {
  /** The accessible name of the text's region. */
  readonly label: string;
  /** Identifies the current step. Panels that the user opens or closes, and typed input, are reset when it changes. */
  readonly scene: string;
  readonly title: { readonly kind: string; readonly name: string; readonly progress?: StepProgress | undefined };
  /** The step's own entries in the *More* menu. */
  readonly more?: readonly MenuEntry[];
  /** The page that *Leave* goes to, in place of free play. */
  readonly leavesTo?: OverlayPageName;
  /** The panels and tools that the step needs. */
  readonly needs: LessonStepUiNeeds;
  /** Whether the logs start with the leader's view of them (nextIndex and matchIndex) shown. */
  readonly knows?: boolean;
  /** Renders the time bar of a step that plays only a part of the run. `isWhole` asks for the usual controls and the timeline. */
  readonly excerpt?: ((isWhole: boolean) => ReactNode) | undefined;
  /** The step's text and buttons. */
  readonly children: ReactNode;
}

const allNeeds: LessonStepUiNeeds = { side: 'logs', data: true, acts: true, client: true, tools: true };

export function GuidedFrame({ label, scene, title, more = [], leavesTo, needs, knows = false, excerpt, children }: GuidedFrameProps) {
  const page = usePage();
  const { frame: words } = useAllWords();
  const everything = useShowsEverything();
  const isDesktop = useLayoutState(({ layout }) => layout === 'desktop');
  const hasManyNodes = useClusterState(({ frame }) => frame.nodes.length > 5);
  const [allToolsIn, setAllToolsIn] = useState<string | null>(null);
  const hasAllTools = allToolsIn === scene;
  const { acts, tools, client, data } = hasAllTools ? allNeeds : needs;
  const panels = useMemo(
    () => sidePanels.map((panel) => (panel === logsPanel && !data && !everything ? logsOnlyPanel : panel)),
    [data, everything],
  );
  const { selected } = useSidePanelTabs(panels);
  const writes = useScene(scene, needs);
  useTemporaryPart('knows', knows, title.name);
  useTemporaryPart('timeline', false, title.name);
  const showsSide = usePartShown('side');
  const timeHeight = useTimeBarHeight();
  const allTools = { label: words.allTools, checked: hasAllTools, run: () => setAllToolsIn(hasAllTools ? null : scene) };
  const leave = async (): Promise<void> => {
    if ((await navigateToOwnRun(page)) && leavesTo !== undefined) showOverlayPage(leavesTo);
  };
  return (
    <Frame
      columnWidth="wide"
      phoneTextShare={acts || (needs.isSideFirst === true && hasManyNodes) ? 36 : title.progress?.menu === undefined ? 48 : 42}
      bar={
        <TopBar>
          <OpenRunTitle {...title} more={needs.client && needs.tools ? more : [...more, allTools]} onLeave={() => void leave()} />
        </TopBar>
      }
      column={
        <TextColumn label={label} staysOnSelection={acts} size={isDesktop && !showsSide ? 'wide' : 'narrow'}>
          {children}
        </TextColumn>
      }
      stage={
        <StageArea
          miniLogs={!showsSide || selected.id !== 'logs'}
          selectionActions={acts}
          tools={tools}
          onWrite={client && !showsSide ? () => page.setTool('client') : null}
          corner={!showsSide && <OpenSidePanelButton panels={panels} />}
        />
      }
      side={showsSide && <SidePanel key={scene} panels={panels} hasForm={client || writes} />}
      time={excerpt === undefined || hasAllTools ? <TimeBar /> : excerpt(everything || timeHeight !== null)}
      timeHeight={timeHeight}
    />
  );
}

/** Opens or closes a part when a lesson or story (`name`) starts, and restores it afterwards. */
function useTemporaryPart(part: FramePart, shown: boolean, name: string): void {
  useLayoutEffect(() => showPartTemporarily(part, shown), [part, shown, name]);
}

/** Resets the tool and the side panel whenever `scene` changes. Returns true while the user is writing a request. */
function useScene(scene: string, { side, isSideFirst = false }: LessonStepUiNeeds): boolean {
  const page = usePage();
  const phone = useLayoutState((state) => state.phone);
  const writes = usePageState((state) => state.tool === 'client');
  useLayoutEffect(() => {
    const { title } = page.first.store.getState();
    const special = side !== null && side !== 'logs';
    page.setTool('select');
    if (special) selectPanel(side);
    // A link may have asked for a particular panel.
    showPart('side', (!phone || isSideFirst) && (side !== null || (uiStore.getState().panel ?? 'logs') !== 'logs'));
    return () => {
      // Don't leave a special panel, such as the raftos lab's terminals, selected for the next run.
      if (special && page.first.store.getState().title !== title) selectPanel('logs');
      showPart('side', false);
    };
  }, [page, scene, side, isSideFirst, phone]);
  useLayoutEffect(() => {
    if (writes) showPart('side');
  }, [writes]);
  return writes;
}
