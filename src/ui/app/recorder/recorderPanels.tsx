// The recorder's tabs of the side panel, which all show the same scenario.

import { type ComponentType, useMemo } from 'react';
import { useStore } from 'zustand';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import { lazyComponent } from '../../components/lazyComponent.tsx';
import { AssertionPicker } from '../../features/recorder/AssertionPicker.tsx';
import { PlaywrightStepLines, PlaywrightTab } from '../../features/recorder/playwright/PlaywrightTab.tsx';
import { TrySeeds } from '../../features/recorder/seeds/TrySeeds.tsx';
import { StepList } from '../../features/recorder/StepList.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { editRecording, recorderStore, selectStep } from '../../state/recorder/recording.ts';
import { useRecorderWords, useRecording } from '../../state/recorder/useRecording.ts';
import { logsPanel, type PanelDefinition } from '../panels.ts';
import { PanelView } from '../PanelView.tsx';
import { ExportButtons } from './ExportButtons.tsx';
import styles from './RecorderMode.module.css';

const JsonTab = lazyComponent(async () => (await import('../../features/recorder/json/JsonTab.tsx')).JsonTab);

export function useRecorderPanels(): readonly PanelDefinition[] {
  const { tabs } = useRecorderWords();
  return useMemo(() => {
    const panel = (id: keyof typeof tabs, View: ComponentType): PanelDefinition => ({
      id,
      words: () => ({ label: tabs[id], part: tabs[id] }),
      content: { View },
    });
    return [panel('steps', StepsPanel), panel('json', JsonPanel), panel('playwright', PlaywrightPanel)];
  }, [tabs]);
}

function StepsPanel() {
  const isPicking = useStore(recorderStore, (state) => state.isPicking);
  const selected = useStore(recorderStore, (state) => state.selected);
  const phone = useLayoutState((state) => state.phone);
  const { scenario } = useRecording();
  return (
    <div className={styles.panel}>
      {isPicking ? (
        <AssertionPicker>
          <PanelView panel={logsPanel} />
        </AssertionPicker>
      ) : (
        <>
          <StepList />
          {!phone && <PlaywrightStepLines scenario={scenario} index={selected} />}
          {!phone && <RecordingSeeds />}
          <ExportButtons />
        </>
      )}
    </div>
  );
}

function RecordingSeeds() {
  const page = usePage();
  const { scenario } = useRecording();
  const openSeed = async (seed: number): Promise<void> => {
    await editRecording(page, (document) => ({ ...document, seed }), -1, Infinity);
    const firstProblem = page.first.store.getState().story?.recording?.steps.findIndex(({ problem }) => problem !== null) ?? -1;
    if (firstProblem >= 0) selectStep(page, firstProblem);
  };
  return (scenario.steps ?? []).length > 0 && <TrySeeds onOpenSeed={(seed) => void openSeed(seed)} />;
}

function JsonPanel() {
  const page = usePage();
  const words = useRecorderWords();
  const { scenario } = useRecording();
  const change = async (edited: ScenarioDocument): Promise<string | null> => {
    await editRecording(page, () => edited, -1, Infinity);
    const { refused } = recorderStore.getState();
    return refused && words.refused(refused.reason);
  };
  return <JsonTab scenario={scenario} onChange={change} />;
}

function PlaywrightPanel() {
  const phone = useLayoutState((state) => state.phone);
  return (
    <div className={styles.panel}>
      <PlaywrightTab />
      {phone && <RecordingSeeds />}
    </div>
  );
}
