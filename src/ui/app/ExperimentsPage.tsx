// Fills the frame for the Experiments page: inputs and advice in the text column, and the plot as the stage. Selecting a trial
// opens its run in the side panel and the time bar, and explains it in the text column.

import { useEffect, useState } from 'react';
import { ScrollableTextPane } from '../components/ScrollableTextPane.tsx';
import { ExperimentFields, ExperimentHeader, SimulationLimitationsList, TrialProgress } from '../features/experiments/ExperimentColumn.tsx';
import { ExperimentAdvice, ExperimentFigure, ExportButtons, useResultView } from '../features/experiments/ResultPanel.tsx';
import { MeasuredSpans, TrialExplanation, TrialSummary } from '../features/experiments/TrialRun.tsx';
import {
  deselectTrial,
  leaveExperiment,
  markExperimentPageVisible,
  openTrialInSimulator,
  useExperiment,
} from '../state/experiments/experimentStore.ts';
import { showPartTemporarily, useTimeBarHeight } from '../state/frameParts.ts';
import { useAllWords, useExperimentWords } from '../state/language.tsx';
import { useLayoutState } from '../state/layoutStore.ts';
import { usePage } from '../state/PageProvider.tsx';
import { useRunBesidePage } from '../state/useRunBesidePage.ts';
import { Frame } from './frame/Frame.tsx';
import { PageTitle } from './frame/OpenRunTitle.tsx';
import { SideTabs } from './frame/SideTabs.tsx';
import { StageArea } from './frame/StageArea.tsx';
import { TextColumn } from './frame/TextColumn.tsx';
import { PhoneTimeline, TimeBar, timeBarHeightFor } from './frame/TimeBar.tsx';
import { TopBar } from './frame/TopBar.tsx';
import { useRunFiles } from './useRunFiles.ts';

/** The plot's default share of the width while a trial's run is beside it. */
const PLOT_SHARE = 0.64;

export function ExperimentsPage() {
  const page = usePage();
  const files = useRunFiles();
  const { app } = useAllWords();
  const words = useExperimentWords();
  const phone = useLayoutState((state) => state.phone);
  const trial = useExperiment(({ input, played }) => (input.trial === null ? null : played));
  const showsRun = trial !== null;
  const nodes = useExperiment(({ plan }) => Math.max(...plan.columns.map(({ settings }) => settings.nodes)));
  const view = useResultView();
  const timeHeight = useTimeBarHeight(timeBarHeightFor(nodes));
  useEffect(() => markExperimentPageVisible(page), [page]);
  useEffect(() => (showsRun ? showPartTemporarily('timeline', true) : undefined), [showsRun]);
  useRunBesidePage(showsRun);
  return (
    <Frame
      bar={
        <TopBar>
          <PageTitle name={app.over.numbers} onLeave={leaveExperiment} />
        </TopBar>
      }
      columnWidth={showsRun ? 'normal' : 'wide'}
      column={
        <TextColumn label={showsRun ? words.run.label : words.questions.one} size="compact" withoutRun={!showsRun}>
          {showsRun ? (
            <TrialExplanation trial={trial} />
          ) : (
            <ScrollableTextPane page="inputs" footer={<ExportButtons form={view.chart} />}>
              <ExperimentHeader onFile={files.open} />
              <ExperimentFields collapsible={phone} />
              <ExperimentAdvice />
              <TrialProgress />
              <SimulationLimitationsList />
            </ScrollableTextPane>
          )}
        </TextColumn>
      }
      stage={<ExperimentFigure view={view} line={<TrialSummary isOpen={showsRun} />} />}
      side={showsRun && <TrialRunPanel />}
      stageShare={PLOT_SHARE}
      status={showsRun && <MeasuredSpans trial={trial} />}
      time={showsRun && <TimeBar />}
      timeHeight={showsRun ? timeHeight : null}
      phoneTextShare={showsRun ? 26 : 46}
    />
  );
}

/** Shows the nodes of the selected trial. A phone has the timeline here too, and starts with it, because it shows the measured time. */
function TrialRunPanel() {
  const page = usePage();
  const { panels } = useAllWords().app;
  const words = useExperimentWords().run;
  const phone = useLayoutState((state) => state.phone);
  const [chosen, choose] = useState<'nodes' | 'timeline'>('timeline');
  const tab = phone ? chosen : 'nodes';
  const nodes = { id: 'nodes', label: words.nodes } as const;
  return (
    <SideTabs
      tabs={phone ? [{ id: 'timeline', label: panels.timeline.label }, nodes] : [nodes]}
      selected={tab}
      onSelect={choose}
      menu={
        phone
          ? [
              { label: words.back, run: deselectTrial },
              { label: words.whole, run: () => void openTrialInSimulator(page) },
            ]
          : undefined
      }
      stageShare={PLOT_SHARE}
      onClose={deselectTrial}
    >
      {tab === 'timeline' ? <PhoneTimeline /> : <StageArea miniLogs={false} />}
    </SideTabs>
  );
}
