// The button that runs the scenario with many seeds in a worker, with its progress and its result.

import { useStore } from 'zustand';
import { Button } from '../../../components/Button.tsx';
import { LiveAnnouncement } from '../../../components/RichTextView.tsx';
import { useCatalogue } from '../../../state/language.tsx';
import { usePage } from '../../../state/PageProvider.tsx';
import { applySuggestedWaits, SEED_COUNT, seedSweepStore, startSeedSweep } from '../../../state/recorder/seedSweepStore.ts';
import { useRecording } from '../../../state/recorder/useRecording.ts';
import styles from './TrySeeds.module.css';

export function TrySeeds({ onOpenSeed }: { onOpenSeed: (seed: number) => void }) {
  const page = usePage();
  const words = useCatalogue('recorderTools').seeds;
  const isManual = useRecording().scenario.network?.mode === 'manual';
  const { job, status, error, result, waits } = useStore(seedSweepStore);
  const failsWithOwnSeed = useRecording().results.steps.some(({ problem }) => problem !== null);
  const isRunning = status === 'running';
  const tried = result?.tried ?? 0;
  const isSweeping = isRunning && tried < SEED_COUNT;
  const hasProblem = (...kinds: string[]) => result?.problems.some(({ problem }) => kinds.includes(problem.kind)) === true;
  const sentences = [
    status === null && (isManual ? words.manual : words.hint),
    status === 'cancelled' && words.stopped(tried),
    !isSweeping && result !== null && words.summary(result),
    isRunning && !isSweeping && hasProblem('assertion') && words.tryingWaits,
    (status === 'failed' || status === 'stuck') && tried < SEED_COUNT && words.failed(error),
  ];
  return (
    <div className={styles.seeds}>
      <div className={styles.row}>
        <Button disabled={isManual} onClick={() => (isRunning ? job?.abort() : void startSeedSweep(page))}>
          {isRunning ? words.cancel : words.start(SEED_COUNT)}
        </Button>
        {isSweeping && <progress aria-label={words.progress} max={SEED_COUNT} value={tried} />}
        <p role="status">{sentences.filter(Boolean).join(' ')}</p>
      </div>
      {waits !== null && (
        <div className={styles.row}>
          <p aria-hidden>{words.withWaits(waits, tried)}</p>
          <LiveAnnouncement text={words.withWaits(waits, tried)} minIntervalMs={0} />
          <Button onClick={() => void applySuggestedWaits(page, waits)}>{words.addWaits(waits)}</Button>
        </div>
      )}
      {!isRunning &&
        result?.problems.map(({ problem, firstSeed, count }) => (
          <div key={firstSeed} className={styles.row} data-problem={problem.kind}>
            <p>{words.problem(problem, count)}</p>
            <Button onClick={() => onOpenSeed(firstSeed)}>{words.open(firstSeed)}</Button>
          </div>
        ))}
      {!isRunning && waits === null && !failsWithOwnSeed && !hasProblem('violation') && hasProblem('assertion', 'failed', 'skipped') && (
        <p>{words.advice}</p>
      )}
    </div>
  );
}
