/**
 * The fuzzer's panel. Lets the user choose the Raft implementation to test and the allowed faults, then shows the progress of the
 * fuzz test and any counterexample.
 */
import { Check } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { formatWithCommas } from '../../../base/numberFormat.ts';
import { bugZoo, findKnownBug } from '../../../bugs/zoo.ts';
import {
  DEFAULT_FUZZ_EVENT_BUDGET,
  FAULT_CATEGORIES,
  type FuzzCounterexample,
  type FuzzProgress,
  isFuzzPassConclusive,
  ZERO_FUZZ_RUN_COUNTS,
} from '../../../fuzzer/fuzzTypes.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { RichTextView, LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useIsResultStale } from '../../state/editor/staleness.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { previewStore } from '../../state/runPreview.ts';
import {
  CounterexampleOriginInfo,
  ExportCounterexampleMenu,
  KeyMomentList,
  CorrectRaftComparisonButtons,
  PlayCounterexampleButton,
  useFuzzerUiTexts,
} from './CounterexampleParts.tsx';
import {
  returnToPreviousRun,
  cancelFuzzTest,
  describedCounterexample,
  showCounterexample,
  type FuzzFormValues,
  fuzzStore,
  type FuzzTestState,
  startFuzzTest,
  useFuzzStore,
} from './fuzzStore.ts';
import styles from './FuzzPanel.module.css';
import { bugsOfNodes } from '../../../trace/nodeOverrides.ts';

const TARGET_KINDS = ['bug', 'run', 'core'] as const;

export function FuzzPanel() {
  const test = useFuzzStore((state) => state.test);
  const root = useRef<HTMLDivElement>(null);
  const isChoosing = test === null;
  const wasChoosing = useRef(isChoosing);
  useEffect(() => {
    // The button that had the focus disappeared with the previous view, so move the focus to the new one.
    if (wasChoosing.current !== isChoosing) root.current?.querySelector('button')?.focus();
    wasChoosing.current = isChoosing;
  }, [isChoosing]);
  return (
    <div ref={root} className={styles.panel} data-testid="hunt">
      {test === null ? <FuzzTestForm /> : <FuzzTestView test={test} />}
    </div>
  );
}

function FuzzTestForm() {
  const words = useFuzzerUiTexts().panel;
  const setup = useClusterState((state) => state.setup);
  const chosen = useFuzzStore((state) => state.choice);
  const { code, nodes } = setup.cluster;
  const bugs = bugsOfNodes(setup.cluster, nodes);
  const currentBug = findKnownBug(bugs[0] ?? '')?.name;
  const choice = chosen ?? { kind: code === undefined ? 'bug' : 'run', bug: currentBug ?? 'clears-its-vote', faults: FAULT_CATEGORIES };
  const change = (part: Partial<FuzzFormValues>): void => fuzzStore.setState({ choice: { ...choice, ...part } });
  useEffect(() => {
    // Preselect the known bug of the current run, since that is most likely the one that the user wants to fuzz.
    if (currentBug !== undefined) fuzzStore.setState((state) => ({ choice: state.choice && { ...state.choice, bug: currentBug } }));
  }, [currentBug]);
  return (
    <div className={styles.form}>
      <header>
        <h2>{words.title}</h2>
        <p className={styles.lead}>{words.lead}</p>
      </header>
      <div className={styles.target}>
        <SegmentedControl
          label={words.what}
          value={choice.kind}
          options={TARGET_KINDS.map((value) => ({ value, label: words.kinds[value] }))}
          onChange={(kind) => change({ kind })}
        />
        {choice.kind === 'bug' && (
          <select aria-label={words.bug} value={choice.bug} onChange={({ target }) => change({ bug: target.value })}>
            {bugZoo.map(({ number, name }) => (
              <option key={name} value={name}>
                {words.bugOption(number, name)}
              </option>
            ))}
          </select>
        )}
        <p className={styles.lead}>
          {choice.kind === 'bug' && words.bugDoes(findKnownBug(choice.bug)?.does ?? '')}
          {choice.kind === 'run' && words.about.run(nodes.length)}
          {choice.kind === 'core' && words.about.core}
        </p>
      </div>
      <fieldset className={styles.faults}>
        <legend>{words.trouble}</legend>
        {FAULT_CATEGORIES.map((fault) => {
          const isOn = choice.faults.includes(fault);
          const faults = FAULT_CATEGORIES.filter((each) => (each === fault ? !isOn : choice.faults.includes(each)));
          return (
            <label key={fault}>
              <input type="checkbox" checked={isOn} onChange={() => change({ faults })} />
              {words.faults[fault]}
            </label>
          );
        })}
      </fieldset>
      <div className={styles.start}>
        <Button look="strong" onClick={() => void startFuzzTest(choice, setup)}>
          {words.start}
        </Button>
      </div>
    </div>
  );
}

function FuzzTestView({ test }: { test: FuzzTestState }) {
  const all = useFuzzerUiTexts();
  const words = all.panel;
  const { choice, progress, end, seed } = test;
  const page = usePage();
  const counterexample = useFuzzStore(describedCounterexample);
  const runCounts = progress ?? ZERO_FUZZ_RUN_COUNTS;
  const ended = end && {
    done: all.noFind(runCounts),
    cancelled: words.cancelled(runCounts, progress?.phase === 'shrinking'),
    stuck: words.stuck,
    failed: words.failed(end.is === 'failed' ? end.error : ''),
  };
  const share = Math.min(99, Math.floor((100 * (progress?.events ?? 0)) / DEFAULT_FUZZ_EVENT_BUDGET));
  const progressText = progress?.phase === 'shrinking' ? words.phases.shrinking : words.share(share);
  const sentence = counterexample === null ? (ended?.[end?.is ?? 'done'] ?? progressText) : plainText(all.title(counterexample));
  const isStale = useIsResultStale(test);
  const isClean = counterexample === null && end?.is === 'done' && isFuzzPassConclusive(runCounts) && !isStale;
  const restart = (): void => {
    const previous = fuzzStore.getState().staged && previewStore.getState().returnTo.fuzzer;
    void startFuzzTest(choice, previous?.run.setup ?? page.first.store.getState().setup);
  };
  return (
    <>
      <header className={styles.head}>
        <div>
          <p className={styles.kicker}>
            {choice.kind === 'bug' ? words.bugDoes(findKnownBug(choice.bug)?.does ?? '') : words.kinds[choice.kind]}
          </p>
          <h2 data-tone={isStale ? 'stale' : counterexample === null ? isClean && 'good' : 'bad'}>
            {isClean && <Check size={18} aria-hidden />}
            {sentence}
          </h2>
          <LiveAnnouncement text={end === null ? '' : sentence} minIntervalMs={0} />
        </div>
        <div className={styles.buttons}>
          <Button onClick={end === null ? cancelFuzzTest : restart}>{end === null ? words.cancel : words.again}</Button>
          {end !== null && <Button onClick={() => fuzzStore.setState({ test: null })}>{words.change}</Button>}
        </div>
      </header>
      {isStale && <p className={styles.text}>{words.earlier}</p>}
      {isClean && <p className={styles.text}>{words.noProof}</p>}
      {counterexample !== null && (
        <CounterexampleDetails counterexample={counterexample} note={end === null ? words.phases.polishing : null} />
      )}
      {counterexample === null && <FuzzStatistics test={test} />}
      <details className={styles.tried} open={counterexample === null}>
        <summary>{words.tried}</summary>
        {counterexample !== null && <FuzzStatistics test={test} />}
        {progress !== null && <ArmTable progress={progress} />}
        {choice.kind !== 'run' && (
          <p className={styles.command}>
            {words.command} <code>{commandLineFor(choice, seed)}</code>
          </p>
        )}
      </details>
    </>
  );
}

function commandLineFor({ kind, bug, faults }: FuzzFormValues, seed: number): string {
  const faultsOption = faults.length < FAULT_CATEGORIES.length ? ` --faults ${faults.join() || 'none'}` : '';
  return `npx raft-playground hunt ${kind === 'bug' ? bug : '--core'}${faultsOption} --seed ${seed}`;
}

function CounterexampleDetails({ counterexample, note }: { counterexample: FuzzCounterexample; note: string | null }) {
  const page = usePage();
  const words = useFuzzerUiTexts();
  const staged = useFuzzStore((state) => state.staged);
  const best = useFuzzStore(({ test }) => test?.found.at(-1) ?? counterexample);
  const blame = words.blame(counterexample);
  return (
    <>
      <p className={styles.text}>
        <strong>{words.label(counterexample)}.</strong> <RichTextView text={words.harm(counterexample)} noLinks /> {blame}
      </p>
      <div className={styles.acts}>
        <PlayCounterexampleButton counterexample={counterexample} />
        <CorrectRaftComparisonButtons counterexample={counterexample} />
        <ExportCounterexampleMenu counterexample={counterexample} label={words.find.keep} />
        {best !== counterexample && (
          <Button onClick={() => void showCounterexample(page, best, words.runTitle(best))}>{words.find.showBetter}</Button>
        )}
        {staged !== null && (
          <Button look="quiet" onClick={() => void returnToPreviousRun(page)}>
            {words.find.back}
          </Button>
        )}
      </div>
      {staged?.counterexample !== counterexample && <p className={styles.text}>{words.find.notShown}</p>}
      {staged?.usesPaperRules === true && <p className={styles.text}>{words.find.isWithout}</p>}
      <KeyMomentList counterexample={counterexample} />
      <CounterexampleOriginInfo counterexample={counterexample} />
      {note !== null && <p className={styles.text}>{note}</p>}
    </>
  );
}

function FuzzStatistics({ test: { progress, seconds } }: { test: FuzzTestState }) {
  const words = useFuzzerUiTexts().panel.figures;
  const { runs = 0, events = 0 } = progress ?? {};
  const figures = [
    [words.seconds, seconds.toFixed(1)],
    [words.runs, formatWithCommas(runs)],
    [words.events, formatWithCommas(events)],
    [words.pace, formatWithCommas(Math.round(events / Math.max(seconds, 0.1) / 100) * 100)],
  ];
  return (
    <dl className={styles.figures}>
      {figures.map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function ArmTable({ progress: { arms } }: { progress: FuzzProgress }) {
  const words = useFuzzerUiTexts().panel;
  const all = arms.reduce((sum, { events }) => sum + events, 0) || 1;
  const hasDivergences = arms.some(({ departed }) => departed > 0);
  return (
    <table className={styles.arms}>
      <thead>
        <tr>
          <th scope="col">{words.columns.arm}</th>
          <th scope="col">{words.columns.share}</th>
          <th scope="col">{words.columns.runs}</th>
          {hasDivergences && (
            <th scope="col" title={words.departedTitle}>
              {words.columns.departed}
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {arms.map(({ arm, runs, events, departed }) => {
          const [name, does] = words.arms[arm];
          const share = Math.round((100 * events) / all);
          return (
            <tr key={arm}>
              <th scope="row">
                {name} <span>{does}</span>
              </th>
              <td>
                <span className={styles.bar} aria-hidden>
                  <span style={{ width: `${share}%` }} />
                </span>
                <span className={styles.share}>{share} %</span>
              </td>
              <td>{formatWithCommas(runs)}</td>
              {hasDivergences && <td>{formatWithCommas(departed)}</td>}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
