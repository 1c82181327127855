// Says in the text column whether the recording's assertions pass.

import { Check } from 'lucide-react';
import { useStore } from 'zustand';
import { findFailingNodes, findNodeObstacle } from '../../../session/facts/recorder/failingNodes.ts';
import type { RecordingVerdict } from '../../../session/facts/recorder/recordingFacts.ts';
import { RunAnnouncement } from '../../components/RichTextView.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { recorderStore, selectStep } from '../../state/recorder/recording.ts';
import { useRecorderWords, useRecording } from '../../state/recorder/useRecording.ts';
import { showPanel } from '../../state/uiStore.ts';
import styles from './RecordingVerdictView.module.css';

/** The headline while the step with this index fails at the moment that is shown. */
export function FailureHeadline({ verdict, index }: { verdict: RecordingVerdict; index: number }) {
  const words = useRecorderWords();
  const { scenario, results } = useRecording();
  const problem = results.steps[index]?.problem;
  const edit = useStore(recorderStore, (state) => state.edit);
  const [node] = findFailingNodes(scenario, results, index).keys();
  const obstacle = useClusterState(({ frame }) => (node === undefined ? null : findNodeObstacle(frame, node)), 'shallow');
  return (
    <div className={styles.failure} data-testid="verdict">
      <h2 data-headline>{words.verdict(verdict)}</h2>
      {problem && (
        <p>
          {words.problem(problem)} {obstacle && words.obstacle(obstacle)}
        </p>
      )}
      {edit?.passedBefore.includes(index) && <p>{words.passedBefore(index + 1, edit)}</p>}
      <ShowStepButton index={index} />
    </div>
  );
}

/** The line above the narration. */
export function VerdictLine({ verdict }: { verdict: RecordingVerdict }) {
  const words = useRecorderWords();
  const [failing] = verdict.failing;
  const tone =
    failing !== undefined || verdict.violated.length > 0
      ? 'bad'
      : verdict.passed > 0 && verdict.ineffective.length + verdict.vacuous.length === 0
        ? 'good'
        : 'plain';
  return (
    <p className={styles.line} data-testid="verdict" data-tone={tone}>
      {tone === 'good' && <Check size={15} aria-hidden />}
      {words.verdict(verdict)} {failing !== undefined && <ShowStepButton index={failing} />}
    </p>
  );
}

/** Announces the verdict and, if the step with index `failing` fails, its problem. It outlives the two views that take turns to show them. */
export function VerdictAnnouncement({ verdict, failing }: { verdict: RecordingVerdict; failing: number | undefined }) {
  const words = useRecorderWords();
  const { steps } = useRecording().results;
  const problem = failing === undefined ? null : steps[failing]?.problem;
  return <RunAnnouncement text={`${words.verdict(verdict)} ${problem ? words.problem(problem) : ''}`} />;
}

function ShowStepButton({ index }: { index: number }) {
  const page = usePage();
  const words = useRecorderWords();
  const show = () => {
    showPanel('steps');
    selectStep(page, index);
  };
  return (
    <button type="button" className={styles.show} onClick={show}>
      {words.showStep(index + 1)}
    </button>
  );
}
