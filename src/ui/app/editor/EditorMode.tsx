// Fills the frame for a run with user code (Write Raft): the task or the narration, the nodes above their logs, and the code.

import { useLayoutEffect, useMemo } from 'react';
import { LazyBoundary } from '../../components/lazyComponent.tsx';
import { CodeFileMenu } from '../../features/editor/CodeFileMenu.tsx';
import { RunningCodeStatus, SwitchCodeNowMenu } from '../../features/editor/CodeStatus.tsx';
import { PhoneEditor } from '../../features/editor/PhoneEditor.tsx';
import phoneEditor from '../../features/editor/PhoneEditor.module.css';
import { UserCodeEditor } from '../../features/editor/UserCodeEditor.tsx';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { getEditorRunSync } from '../../state/editor/editorSync.ts';
import { leaveEditor } from '../../state/editor/openEditor.ts';
import { showPart, usePartShown, useTimeBarHeight } from '../../state/frameParts.ts';
import { useEditorWords, useWords } from '../../state/language.tsx';
import { layoutStore, useLayoutState, useMediaQuery } from '../../state/layoutStore.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { Frame } from '../frame/Frame.tsx';
import { OpenRunTitle } from '../frame/OpenRunTitle.tsx';
import { OpenSidePanelButton, SidePanel, useSidePanelTabs } from '../frame/SidePanel.tsx';
import { StageArea } from '../frame/StageArea.tsx';
import { TextColumn } from '../frame/TextColumn.tsx';
import { TimeBar } from '../frame/TimeBar.tsx';
import { TopBar } from '../frame/TopBar.tsx';
import { NarrationColumn, PlaybackFooter } from '../freePlay/FreePlay.tsx';
import { logsOnlyPanel, type PanelDefinition, sidePanels } from '../panels.ts';
import { PanelView } from '../PanelView.tsx';
import { editorColumns, editorStatusLines } from './slots.tsx';
import styles from './EditorMode.module.css';

function useColumn() {
  return useEditorState(({ column }) => (column === null ? undefined : editorColumns[column]));
}

/** Renders the *Code* tab. On a phone, where the side panel covers the stage, it includes a small stage. */
function CodeTab() {
  const Code = useColumn()?.Code;
  const phone = useLayoutState((state) => state.phone);
  if (!phone) return Code === undefined ? <UserCodeEditor /> : <Code />;
  const stage = <StageArea miniLogs />;
  if (Code === undefined) return <PhoneEditor stage={stage} />;
  return (
    <div className={phoneEditor.phone}>
      <div className={phoneEditor.stage}>{stage}</div>
      <div className={styles.phoneCode}>
        <Code />
      </div>
    </div>
  );
}

function StatusLines() {
  return (
    <div className={styles.statuses}>
      {editorStatusLines.map((Status, i) => (
        <LazyBoundary key={i}>
          <Status />
        </LazyBoundary>
      ))}
      <SwitchCodeNowMenu />
    </div>
  );
}

function LogsBelowStage() {
  const { label } = useWords().app.panels.logs;
  return (
    <div className={styles.logs}>
      <h2>{label}</h2>
      <PanelView panel={logsOnlyPanel} />
    </div>
  );
}

export function EditorMode() {
  const page = usePage();
  const words = useEditorWords();
  const { app } = useWords();
  const column = useColumn();
  const panels = useMemo(
    (): PanelDefinition[] => [{ id: 'code', words: () => words.panel, content: { View: CodeTab } }, ...sidePanels],
    [words],
  );
  const { selected } = useSidePanelTabs(panels);
  const showsSide = usePartShown('side');
  const timeHeight = useTimeBarHeight();
  const writes = usePageState((state) => state.tool === 'client');
  const isSelected = useClusterState(({ selection }) => selection !== null);
  const phone = useLayoutState((state) => state.phone);
  // In a low window, only a cluster of three leaves the ring enough room above its logs.
  const isLow = useMediaQuery('(max-height: 800px)');
  const fits = useClusterState(({ frame }) => frame.nodes.length <= (isLow ? 3 : 5));
  const hasRoomForLogs = useLayoutState(({ layout, short }) => layout !== 'tablet' && !short) && fits && timeHeight === null;
  const showsLogsBelow = hasRoomForLogs && showsSide && selected.id === 'code';
  const title = useClusterState((state) => state.title);
  const leave = (): void => void leaveEditor(page);
  useLayoutEffect(() => void getEditorRunSync(page), [page]);
  useLayoutEffect(() => {
    if (!layoutStore.getState().phone) showPart('side');
    return () => showPart('side', false);
  }, []);
  useLayoutEffect(() => {
    if (writes) showPart('side');
  }, [writes]);
  return (
    <Frame
      sideWidth="wide"
      phoneTextShare={52}
      bar={
        <TopBar>
          {/* A menu in the fallback would close when the title has loaded. */}
          <LazyBoundary fallback={<OpenRunTitle name={app.over.write} more={null} onLeave={leave} />}>
            {column?.Title === undefined ? (
              <OpenRunTitle name={title ?? app.over.write} onLeave={leave} />
            ) : (
              <column.Title onLeave={leave} />
            )}
          </LazyBoundary>
        </TopBar>
      }
      column={
        column === undefined ? (
          <NarrationColumn />
        ) : (
          <TextColumn label={words.columns[column.labelKey].label} staysOnSelection size="compact">
            <LazyBoundary fallback={<p className={styles.loading}>{app.loading}</p>}>
              <column.Column />
            </LazyBoundary>
          </TextColumn>
        )
      }
      foot={column === undefined && <PlaybackFooter />}
      stage={
        <StageArea
          narrated={column === undefined}
          miniLogs={!showsLogsBelow && !(showsSide && selected.id === 'logs')}
          selectionActions={column !== undefined && isSelected}
          corner={!showsSide && <OpenSidePanelButton panels={panels} />}
        >
          {showsLogsBelow && <LogsBelowStage />}
        </StageArea>
      }
      side={
        showsSide && (
          <SidePanel
            panels={panels}
            width="wide"
            hasForm={writes && column !== undefined}
            status={
              <>
                {!phone && <RunningCodeStatus />}
                <CodeFileMenu />
              </>
            }
          />
        )
      }
      status={<StatusLines />}
      time={<TimeBar narrated={column === undefined} />}
      timeHeight={timeHeight}
    />
  );
}
