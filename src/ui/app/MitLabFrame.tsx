// Fills the frame for a failed run that `raft-playground lab` has saved: its report in the text column, the nodes and their logs on
// the stage, and the student's source in the side panel.

import { PanelBottom, PanelRight } from 'lucide-react';
import type { LabReport } from '../../session/importedLogs/lab/labReport.ts';
import { Button } from '../components/Button.tsx';
import { CheckResults } from '../features/importedLogs/CheckResults.tsx';
import { ClusterAtLogLine, EventHeadline } from '../features/importedLogs/ClusterAtLogLine.tsx';
import { LogTextPanel } from '../features/importedLogs/LogTextPanel.tsx';
import { EventStepButtons, LogLanes } from '../features/importedLogs/LogTimeBar.tsx';
import { LogTimeline } from '../features/importedLogs/LogTimeline.tsx';
import { LabExplanation } from '../features/importedLogs/mitLab/LabExplanation.tsx';
import { LabRunStrip } from '../features/importedLogs/mitLab/LabRunStrip.tsx';
import { LabSource } from '../features/importedLogs/mitLab/LabSource.tsx';
import { LogsAroundEntry } from '../features/importedLogs/mitLab/LogsAroundEntry.tsx';
import { setPartPreference, usePartShown, useTimeBarHeight } from '../state/frameParts.ts';
import {
  type ImportedLogsPanel,
  selectLogsPanel,
  useCurrentImportedLogs,
  useImportedLogsState,
} from '../state/importedLogs/importedLogsStore.ts';
import { useAllWords, useImportedLogWords } from '../state/language.tsx';
import { useLayoutState } from '../state/layoutStore.ts';
import { showOverlayPage } from '../state/mode.ts';
import { Frame } from './frame/Frame.tsx';
import { PageTitle } from './frame/OpenRunTitle.tsx';
import { SideTabs } from './frame/SideTabs.tsx';
import { SplitHandle } from './frame/SplitHandle.tsx';
import { TextColumn } from './frame/TextColumn.tsx';
import { timeBarHeightFor } from './frame/TimeBar.tsx';
import { TopBar } from './frame/TopBar.tsx';
import styles from './MitLabFrame.module.css';

const STAGE_SHARE = 0.47;

export function MitLabFrame({ report }: { report: LabReport }) {
  const { mitLab: words, panels } = useImportedLogWords();
  const phone = useLayoutState((state) => state.phone);
  const isPanelOpen = useImportedLogsState(({ panel }) => panel !== null);
  const usualHeight = timeBarHeightFor(useCurrentImportedLogs().read.trace.lanes.length);
  const timeHeight = useTimeBarHeight(usualHeight);
  const openCode = phone && (
    <Button look="quiet" onClick={({ detail }) => detail < 2 && selectLogsPanel('code')}>
      {panels.code}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
  return (
    <Frame
      bar={
        <TopBar>
          <PageTitle
            kind={words.kind(report.test.name)}
            name={words.title(report.test.name, report.test.run)}
            onLeave={() => showOverlayPage(null)}
          />
        </TopBar>
      }
      columnWidth="medium"
      column={
        <TextColumn label={words.column} size="compact" withoutRun>
          <LabExplanation report={report} />
        </TextColumn>
      }
      stage={
        <div className={styles.stage}>
          <ClusterAtLogLine corner={openCode} bare />
          {!phone && (
            <div className={styles.logs}>
              <LogsAroundEntry key={report.text} entry={report.entry} />
            </div>
          )}
        </div>
      }
      side={(!phone || isPanelOpen) && <LabPanel report={report} />}
      sideWidth={phone ? 'wide' : 'normal'}
      stageShare={STAGE_SHARE}
      time={<LabTimeBar report={report} usualHeight={usualHeight} />}
      timeHeight={timeHeight}
    />
  );
}

function LabPanel({ report }: { report: LabReport }) {
  const words = useImportedLogWords().panels;
  const phone = useLayoutState((state) => state.phone);
  const panels: ImportedLogsPanel[] = ['code', 'logs', 'files', 'verdicts'];
  if (phone) panels.push('timeline');
  const selected = useImportedLogsState(({ panel }) => panels.find((each) => each === panel) ?? 'code');
  return (
    <SideTabs
      tabs={panels.map((id) => ({ id, label: words[id] }))}
      selected={selected}
      onSelect={selectLogsPanel}
      menu={phone ? [] : undefined}
      stageShare={STAGE_SHARE}
      onClose={phone ? () => selectLogsPanel(null) : undefined}
      scrolls={selected === 'logs' || selected === 'verdicts'}
    >
      {selected === 'code' && <LabSource key={report.text} report={report} />}
      {selected === 'logs' && <LogsAroundEntry key={report.text} entry={report.entry} />}
      {selected === 'files' && (
        <div className={styles.stack}>
          <LogTextPanel />
        </div>
      )}
      {selected === 'verdicts' && <CheckResults />}
      {selected === 'timeline' && (
        <LogLanes>
          <EventHeadline bare />
        </LogLanes>
      )}
    </SideTabs>
  );
}

function LabTimeBar({ report, usualHeight }: { report: LabReport; usualHeight: number }) {
  const { app, frame } = useAllWords();
  const phone = useLayoutState((state) => state.phone);
  const isOpen = usePartShown('timeline');
  const toggle = (
    <Button look="quiet" title={frame.timelineTitle} aria-expanded={isOpen} onClick={() => setPartPreference('timeline', !isOpen)}>
      {app.panels.timeline.label}
      <PanelBottom size={15} aria-hidden />
    </Button>
  );
  return (
    <div className={styles.time}>
      {isOpen && <SplitHandle of="timeline" usual={usualHeight} />}
      <div className={styles.row}>
        <EventStepButtons />
        <LabRunStrip report={report} />
        {!phone && toggle}
      </div>
      {isOpen && <LogTimeline />}
    </div>
  );
}
