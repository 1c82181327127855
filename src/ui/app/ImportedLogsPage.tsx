// Fills the frame for log files imported from another system: causes and verdicts in the text column, the nodes or the clients'
// operations on the stage, and the files' lines in the side panel. On request, the stage shows the playground's own run instead.

import { PanelRight } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { colorTermsInOrder } from '../../session/facts/assignTermColors.ts';
import { mergeTermColorSlots, TERM_COLOR_COUNT } from '../../session/facts/termColorSlots.ts';
import { isRaftosImport, raftosTerms } from '../../session/importedLogs/raftos/raftosNodes.ts';
import { Button } from '../components/Button.tsx';
import { ScrollableTextPane } from '../components/ScrollableTextPane.tsx';
import { useTermColors } from '../components/termColors.ts';
import { TextMenu } from '../components/Controls.tsx';
import { CheckOutcomeBadge, CheckResults, ViolationBanner } from '../features/importedLogs/CheckResults.tsx';
import {
  ClientHistoryChartSection,
  ClientHistoryHeadline,
  HistoryOverview,
  LinearizabilityResult,
  type SelectedClientHistory,
  useSelectedClientHistory,
} from '../features/importedLogs/ClientHistoryView.tsx';
import { ClusterAtLogLine, EventHeadline, InferredRaftLogs } from '../features/importedLogs/ClusterAtLogLine.tsx';
import { ImportedLogsText } from '../features/importedLogs/ImportedLogsText.tsx';
import { EvidenceLogLines, useEvidenceEntries } from '../features/importedLogs/leader/LeaderReportView.tsx';
import { LiveBadge, LiveStatus, ReturnToNowButton, WaitingForLines } from '../features/importedLogs/live/LiveStatus.tsx';
import { LogTextPanel } from '../features/importedLogs/LogTextPanel.tsx';
import { EventStepper, LogLanes } from '../features/importedLogs/LogTimeBar.tsx';
import { RaftosTable } from '../features/importedLogs/raftos/RaftosTable.tsx';
import { useLogKeys } from '../features/importedLogs/useLogKeys.ts';
import { InvariantsStatusBadge } from '../features/invariants/InvariantsStatusBadge.tsx';
import { useShowsEverything } from '../state/frameParts.ts';
import {
  type ImportedLogsPanel,
  labReportOf,
  type LiveLogsState,
  selectLogsPanel,
  useCurrentImportedLogs,
  useImportedLogsState,
} from '../state/importedLogs/importedLogsStore.ts';
import { selectedMoment } from '../state/importedLogs/selectedMoment.ts';
import { useImportedLogWords, useWords } from '../state/language.tsx';
import { useLayoutState } from '../state/layoutStore.ts';
import { showOverlayPage } from '../state/mode.ts';
import { useClusterState } from '../state/PageProvider.tsx';
import { useRunBesidePage } from '../state/useRunBesidePage.ts';
import { Frame } from './frame/Frame.tsx';
import { PageTitle } from './frame/OpenRunTitle.tsx';
import { SideTabs } from './frame/SideTabs.tsx';
import { SplitHandle } from './frame/SplitHandle.tsx';
import { StageArea } from './frame/StageArea.tsx';
import { TextColumn } from './frame/TextColumn.tsx';
import { SecondTimeBar, timeBarHeightFor } from './frame/TimeBar.tsx';
import { TopBar } from './frame/TopBar.tsx';
import { MitLabFrame } from './MitLabFrame.tsx';
import styles from './ImportedLogsPage.module.css';

/** The stage's default share of the width, by what it shows. */
const STAGE_SHARES = { nodes: 0.37, run: 0.55, history: 0.58, raftos: 0.66 } as const;
/** The height of the overview of a client history, in px. */
const HISTORY_OVERVIEW_HEIGHT = 150;

export function ImportedLogsPage() {
  const { trace } = useCurrentImportedLogs().read;
  const history = useSelectedClientHistory();
  const report = useImportedLogsState(labReportOf);
  const live = useImportedLogsState((state) => state.live);
  useLogKeys();
  if (isRaftosImport(trace)) return <RaftosFrame live={live} />;
  return (
    <>
      <ImportedTermColors />
      {report !== null ? (
        <MitLabFrame report={report} />
      ) : history !== null && trace.lanes.length + trace.why.length === 0 ? (
        <HistoryFrame {...history} />
      ) : live !== null && trace.lanes.length + trace.why.length === 0 ? (
        <WaitingFrame live={live} />
      ) : (
        <ClusterFrame />
      )}
    </>
  );
}

/** Fills the frame for followed logs that say nothing about a cluster yet. */
function WaitingFrame({ live }: { live: LiveLogsState }) {
  const { over } = useWords().app;
  const { title, waiting } = useImportedLogWords().live;
  return (
    <Frame
      bar={
        <TopBar>
          <PageTitle name={title} onLeave={() => showOverlayPage(null)}>
            <LiveBadge />
          </PageTitle>
        </TopBar>
      }
      columnWidth="wide"
      column={
        <TextColumn label={over.foreign} size="compact" withoutRun>
          <ScrollableTextPane page="waiting" footer={null}>
            <WaitingForLines live={live} />
          </ScrollableTextPane>
        </TextColumn>
      }
      stage={<p className={styles.empty}>{waiting.stage}</p>}
      status={<LiveStatus live={live} />}
    />
  );
}

/** Fills the frame for the log files of a cluster's nodes. */
function ClusterFrame() {
  const { over } = useWords().app;
  const phone = useLayoutState((state) => state.phone);
  const { lanes } = useCurrentImportedLogs().read.trace;
  const nodes = lanes.filter(({ cluster }) => cluster === 0).length;
  const timeHeight = useLayoutState((state) => state.timeline) ?? timeBarHeightFor(nodes);
  const live = useImportedLogsState((state) => state.live);
  const hasNodes = lanes.length > 0;
  const showsRun = useImportedLogsState((state) => state.showsRun) && hasNodes;
  const hasSide = useHasSidePanel();
  const stageShare = STAGE_SHARES[showsRun ? 'run' : 'nodes'];
  useRunBesidePage(showsRun);
  // The side panel gets whatever the stage and the time bar don't show.
  const panels: ImportedLogsPanel[] = ['files'];
  if (hasNodes) panels.push('logs', ...(showsRun ? (['nodes'] as const) : []), ...(phone ? (['timeline'] as const) : []));
  const corner = phone && <OpenLogFilesButton />;
  const timeBar = (
    <>
      <SplitHandle of="timeline" usual={timeBarHeightFor(nodes)} />
      <LogLanes>
        <EventStepper />
      </LogLanes>
    </>
  );
  return (
    <Frame
      bar={<LogsTopBar />}
      columnWidth="wide"
      column={
        <TextColumn label={over.foreign} size="compact" withoutRun={!showsRun}>
          <ImportedLogsText showsRun={showsRun} />
        </TextColumn>
      }
      stage={showsRun ? <SimulatedRun corner={corner} /> : <ClusterAtLogLine corner={corner} />}
      side={hasSide && <LogFilesPanel panels={panels} stageShare={stageShare} />}
      sideWidth={phone ? 'wide' : 'normal'}
      stageShare={stageShare}
      status={live && <LiveStatus live={live}>{!hasNodes && <ReturnToNowButton />}</LiveStatus>}
      time={hasNodes && (phone ? (hasSide || !showsRun) && <EventStepper /> : timeBar)}
      timeHeight={hasNodes && !phone ? timeHeight : null}
      phoneTextShare={showsRun ? 44 : 48}
    />
  );
}

/** Fills the frame for a history of client operations, such as Jepsen writes. */
function HistoryFrame({ all, history }: SelectedClientHistory) {
  const { over } = useWords().app;
  const phone = useLayoutState((state) => state.phone);
  const hasSide = useHasSidePanel();
  const live = useImportedLogsState((state) => state.live);
  return (
    <Frame
      bar={<LogsTopBar />}
      column={
        <TextColumn label={over.foreign} size="compact" withoutRun>
          <ScrollableTextPane page={history.key} footer={null}>
            {phone && <CheckOutcomeBadge short={false} />}
            <ClientHistoryHeadline history={history} />
            <LinearizabilityResult history={history} />
          </ScrollableTextPane>
        </TextColumn>
      }
      stage={<ClientHistoryChartSection all={all} history={history} corner={phone && <OpenLogFilesButton />} />}
      side={hasSide && <LogFilesPanel panels={['files']} stageShare={STAGE_SHARES.history} />}
      sideWidth={phone ? 'wide' : 'normal'}
      stageShare={STAGE_SHARES.history}
      status={
        live && (
          <LiveStatus live={live}>
            <ReturnToNowButton />
          </LiveStatus>
        )
      }
      time={!phone && <HistoryOverview history={history} />}
      timeHeight={phone ? null : HISTORY_OVERVIEW_HEIGHT}
    />
  );
}

/** Fills the frame for the files of raftos. They show one moment, so there is no time bar. */
function RaftosFrame({ live }: { live: LiveLogsState | null }) {
  const { over } = useWords().app;
  const phone = useLayoutState((state) => state.phone);
  const hasSide = useHasSidePanel();
  const logs = useCurrentImportedLogs();
  useTermColors(useMemo(() => colorTermsInOrder(raftosTerms(logs)).terms, [logs]));
  return (
    <Frame
      bar={<LogsTopBar />}
      column={
        <TextColumn label={over.foreign} size="compact" withoutRun>
          <ScrollableTextPane page="verdicts" footer={null} edgeToEdge>
            <ViolationBanner />
            <CheckResults />
          </ScrollableTextPane>
        </TextColumn>
      }
      stage={<RaftosTable corner={phone && <OpenLogFilesButton />} />}
      side={hasSide && <LogFilesPanel panels={['files']} stageShare={STAGE_SHARES.raftos} />}
      sideWidth={phone ? 'wide' : 'normal'}
      stageShare={STAGE_SHARES.raftos}
      status={
        live && (
          <LiveStatus live={live}>
            <ReturnToNowButton />
          </LiveStatus>
        )
      }
      phoneTextShare={28}
    />
  );
}

/** Returns whether the side panel is open. Only a phone, where it replaces the stage and the text, can close it. */
function useHasSidePanel(): boolean {
  const isOpen = useImportedLogsState(({ panel }) => panel !== null);
  return useLayoutState(({ phone }) => !phone) || isOpen;
}

function LogsTopBar() {
  const words = useImportedLogWords();
  const { files } = useCurrentImportedLogs().read.trace;
  const layout = useLayoutState((state) => (state.phone ? 'phone' : state.layout));
  const isFollowed = useImportedLogsState(({ live }) => live !== null);
  return (
    <TopBar>
      <PageTitle name={words.title(files)} onLeave={() => showOverlayPage(null)}>
        <LiveBadge />
        {layout !== 'phone' && <CheckOutcomeBadge short={layout !== 'desktop' || isFollowed} />}
      </PageTitle>
    </TopBar>
  );
}

function OpenLogFilesButton() {
  const { panels } = useImportedLogWords();
  return (
    <Button look="quiet" onClick={({ detail }) => detail < 2 && selectLogsPanel('files')}>
      {panels.files}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
}

function LogFilesPanel({ panels, stageShare }: { panels: readonly ImportedLogsPanel[]; stageShare: number }) {
  const { panels: words, lostLeader } = useImportedLogWords();
  const phone = useLayoutState((state) => state.phone);
  const selected = useImportedLogsState(({ panel }) => panels.find((each) => each === panel) ?? 'files');
  const report = useImportedLogsState(({ tab, showsRun, leaderSelection }) => (tab === 'leader' && !showsRun ? leaderSelection : null));
  const evidence = useEvidenceEntries(selected === 'files' ? report : null);
  const lines = report === null || report.showsAllLines ? <LogTextPanel /> : <EvidenceLogLines choice={report} />;
  return (
    <SideTabs
      tabs={panels.map((id) => ({ id, label: words[id] }))}
      selected={selected}
      onSelect={selectLogsPanel}
      menu={phone && panels.length + evidence.length > 1 ? evidence : undefined}
      stageShare={stageShare}
      actions={
        !phone &&
        evidence.length > 0 && (
          <TextMenu label={lostLeader.lines.shown} entries={evidence}>
            {evidence.find(({ checked }) => checked)?.label}
          </TextMenu>
        )
      }
      onClose={phone ? () => selectLogsPanel(null) : undefined}
      scrolls={selected === 'logs'}
    >
      {selected === 'files' && (
        <div className={styles.stack}>
          {phone && panels.length > 1 && <EventHeadline />}
          {lines}
        </div>
      )}
      {selected === 'logs' && <InferredRaftLogs />}
      {selected === 'nodes' && <ClusterAtLogLine />}
      {selected === 'timeline' && (
        <LogLanes>
          <EventHeadline />
        </LogLanes>
      )}
    </SideTabs>
  );
}

/** Renders the playground's run with playback controls of its own, because the frame's time bar belongs to the log files. */
function SimulatedRun({ corner }: { corner: ReactNode }) {
  const words = useImportedLogWords().played;
  // *Show everything* adds the badge to every stage.
  const hasBadge = !useShowsEverything();
  return (
    <section className={styles.run} aria-label={words.run} tabIndex={-1} data-run>
      <StageArea
        miniLogs
        corner={
          <>
            {hasBadge && <InvariantsStatusBadge short />}
            {corner}
          </>
        }
      />
      <SecondTimeBar />
    </section>
  );
}

/**
 * Assigns colours to the terms of the imported logs. Logs are read as a whole, so terms after the selected line also get a colour
 * while some are unused. The run beside the logs gets the remaining colours.
 */
function ImportedTermColors(): null {
  const logs = useCurrentImportedLogs();
  const led = logs.read.termsWithLeader;
  const next = useImportedLogsState((state) => logs.adjacentEvent(state.selectedLine, 1, selectedMoment(state))) ?? Infinity;
  const ofRun = useClusterState(({ frame }) => frame.termsByColor ?? [], 'shallow');
  const beside = useImportedLogsState((state) => state.showsRun);
  const known = led.filter(({ event }, i) => i < TERM_COLOR_COUNT || event < next).map(({ term }) => term);
  useTermColors(mergeTermColorSlots(colorTermsInOrder(known).terms, beside ? ofRun : []));
  return null;
}
