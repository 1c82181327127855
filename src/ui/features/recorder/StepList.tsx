// The recording's steps in plain words, and the buttons that add to them.

import { CircleCheck, Redo2, Undo2 } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { findChapterStep } from '../../../scenarios/recording/editSteps.ts';
import { countStepsDone } from '../../../session/facts/recorder/recordingFacts.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { moveInUndoHistory, recorderStore, selectStep, setPicking } from '../../state/recorder/recording.ts';
import { useRecorderWords, useRecording } from '../../state/recorder/useRecording.ts';
import { openDialog } from '../../state/uiStore.ts';
import { AddStepMenu } from './AddStepMenu.tsx';
import { RefusedEdit, StepRow } from './StepRow.tsx';
import { StepSentence } from './StepSentence.tsx';
import { platformShortcut } from '../../state/keyboard.ts';
import styles from './Steps.module.css';

/** A schedule can have thousands of steps, so only the page with the selected step is rendered. */
const PAGE_SIZE = 200;

export function StepList() {
  const page = usePage();
  const words = useRecorderWords();
  const { scenario, results } = useRecording();
  const { steps = [] } = scenario;
  const done = useClusterState(({ frame }) => countStepsDone(results, frame));
  const first = useStore(recorderStore, ({ selected }) => Math.max(0, Math.floor(selected / PAGE_SIZE) * PAGE_SIZE));
  const shared = useMemo(() => {
    const endTimes = results.steps.map(({ at }) => at.time);
    return { scenario, ids: results.nodes, chapterSteps: (scenario.chapters ?? []).map((chapter) => findChapterStep(chapter, endTimes)) };
  }, [scenario, results]);
  const list = useRef<HTMLDivElement>(null);
  const refused = useStore(recorderStore, (state) => state.refused);
  // These run after the selected row has scrolled into view, and take precedence.
  useEffect(() => {
    list.current?.querySelector('form, input')?.scrollIntoView({ block: 'nearest' });
  }, []);
  useEffect(() => {
    if (refused !== null) list.current?.querySelector('[role=alert]')?.scrollIntoView({ block: 'nearest' });
  }, [refused]);
  return (
    <>
      <div ref={list} className={styles.list} data-recorded-steps>
        <StartRow />
        {first > 0 && (
          <Button look="quiet" onClick={() => selectStep(page, first - 1)}>
            {words.earlierSteps}
          </Button>
        )}
        <ol aria-label={words.tabs.steps}>
          {steps.slice(first, first + PAGE_SIZE).map((step, i) => (
            <StepRow
              key={first + i}
              {...shared}
              step={step}
              index={first + i}
              result={results.steps[first + i]}
              isAhead={first + i >= done}
            />
          ))}
        </ol>
        {first + PAGE_SIZE < steps.length && (
          <Button look="quiet" onClick={() => selectStep(page, first + PAGE_SIZE)}>
            {words.laterSteps}
          </Button>
        )}
        {steps.length === 0 && <p className={styles.empty}>{words.empty}</p>}
      </div>
      <ListButtons />
    </>
  );
}

function StartRow() {
  const words = useRecorderWords();
  const { scenario } = useRecording();
  return (
    <div className={styles.row}>
      <p className={styles.sentence}>
        {words.start}{' '}
        <button type="button" className={styles.value} title={words.settings} onClick={() => openDialog('changeRun')}>
          {words.nodeCount(scenario.cluster.nodes.length)}
        </button>{' '}
        <StepSentence text={words.seedAndName(scenario)} nodes={[]} scenario={scenario} index={-1} />
      </p>
      <RefusedEdit index={-1} />
    </div>
  );
}

function ListButtons() {
  const page = usePage();
  const words = useRecorderWords();
  const { versions, version } = useStore(recorderStore);
  const phone = useLayoutState((state) => state.phone);
  return (
    <div className={styles.add}>
      <Button icon={<CircleCheck size={15} aria-hidden />} onClick={() => setPicking(page, true)}>
        {words.addAssertion}
      </Button>
      <AddStepMenu />
      <span />
      {!phone && version < versions.length - 1 && (
        <IconButton
          label={words.redo.label}
          shortcut={platformShortcut(words.redo.shortcut)}
          onClick={() => void moveInUndoHistory(page, 1)}
        >
          <Redo2 size={16} aria-hidden />
        </IconButton>
      )}
      {!phone && (
        <IconButton
          label={words.undo.label}
          shortcut={platformShortcut(words.undo.shortcut)}
          disabledReason={version > 0 ? null : words.nothingToUndo}
          onClick={() => void moveInUndoHistory(page, -1)}
        >
          <Undo2 size={16} aria-hidden />
        </IconButton>
      )}
    </div>
  );
}
