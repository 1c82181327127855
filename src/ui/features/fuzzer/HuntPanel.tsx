/**
 * The fuzzer's panel. Lets the user choose a target and the allowed faults, then shows the progress of the fuzz test and any
 * counterexample.
 */
import { Check } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { formatWithCommas } from '../../../base/numberText.ts';
import { bugZoo, findBug } from '../../../bugs/zoo.ts';
import {
  DEFAULT_FUZZ_EVENT_BUDGET,
  FAULT_CATEGORIES,
  type FuzzCounterexample,
  type FuzzProgress,
  isConclusive,
  ZERO_RUN_COUNTS,
} from '../../../fuzzer/huntFind.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { Segmented } from '../../components/Controls.tsx';
import { Said, Spoken } from '../../components/Said.tsx';
import { useIsStale } from '../../state/editor/staleness.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { FindNotes, KeepMenu, Moments, PaperButtons, PlayFind, useHuntWords } from './FindParts.tsx';
import { backToOwnRun, cancelHunt, type HuntChoice, huntStore, type PanelHunt, startHunt, useHunt } from './huntStore.ts';
import styles from './HuntPanel.module.css';

const KINDS = ['bug', 'run', 'core'] as const;

export function HuntPanel() {
  const hunt = useHunt((state) => state.hunt);
  const root = useRef<HTMLDivElement>(null);
  const isChoosing = hunt === null;
  const wasChoosing = useRef(isChoosing);
  useEffect(() => {
    // The button that had the focus disappeared with the previous view, so move the focus to the new one.
    if (wasChoosing.current !== isChoosing) root.current?.querySelector('button')?.focus();
    wasChoosing.current = isChoosing;
  }, [isChoosing]);
  return (
    <div ref={root} className={styles.panel} data-testid="hunt">
      {hunt === null ? <Choosing /> : <Hunting hunt={hunt} />}
    </div>
  );
}

function Choosing() {
  const words = useHuntWords().panel;
  const setup = useClusterState((state) => state.setup);
  const chosen = useHunt((state) => state.choice);
  const { bugs, code, nodes } = setup.cluster;
  const bugOnShow = findBug(bugs[0] ?? '')?.name;
  const choice = chosen ?? { kind: code === undefined ? 'bug' : 'run', bug: bugOnShow ?? 'clears-its-vote', faults: FAULT_CATEGORIES };
  const change = (part: Partial<HuntChoice>): void => huntStore.setState({ choice: { ...choice, ...part } });
  useEffect(() => {
    // Preselect the known bug of the current run, since that is most likely the one that the user wants to fuzz.
    if (bugOnShow !== undefined) huntStore.setState((state) => ({ choice: state.choice && { ...state.choice, bug: bugOnShow } }));
  }, [bugOnShow]);
  return (
    <div className={styles.form}>
      <header>
        <h2>{words.title}</h2>
        <p className={styles.lead}>{words.lead}</p>
      </header>
      <div className={styles.target}>
        <Segmented
          label={words.what}
          value={choice.kind}
          options={KINDS.map((value) => ({ value, label: words.kinds[value] }))}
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
          {choice.kind === 'bug' && words.bugDoes(findBug(choice.bug)?.does ?? '')}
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
      <div>
        <Button look="strong" onClick={() => void startHunt(choice, setup)}>
          {words.start}
        </Button>
      </div>
    </div>
  );
}

function Hunting({ hunt }: { hunt: PanelHunt }) {
  const all = useHuntWords();
  const words = all.panel;
  const { choice, progress, end, seed } = hunt;
  const page = usePage();
  const find = progress?.counterexample ?? null;
  const evidence = progress ?? ZERO_RUN_COUNTS;
  const ended = end && {
    done: all.noFind(evidence),
    cancelled: words.cancelled(evidence, progress?.phase === 'shrinking'),
    stuck: words.stuck,
    failed: words.failed(end.is === 'failed' ? end.error : ''),
  };
  const share = Math.min(99, Math.floor((100 * (progress?.events ?? 0)) / DEFAULT_FUZZ_EVENT_BUDGET));
  const going = progress?.phase === 'shrinking' ? words.phases.shrinking : words.share(share);
  const sentence = find === null ? (ended?.[end?.is ?? 'done'] ?? going) : plainText(all.title(find));
  const isStale = useIsStale(hunt);
  const isClean = find === null && end?.is === 'done' && isConclusive(evidence) && !isStale;
  const again = (): void => {
    const { staged, left } = huntStore.getState();
    void startHunt(choice, (staged && left?.setup) ?? page.first.store.getState().setup);
  };
  return (
    <>
      <header className={styles.head}>
        <div>
          <p className={styles.kicker}>
            {choice.kind === 'bug' ? words.bugDoes(findBug(choice.bug)?.does ?? '') : words.kinds[choice.kind]}
          </p>
          <h2 data-tone={isStale ? 'stale' : find === null ? isClean && 'good' : 'bad'}>
            {isClean && <Check size={18} aria-hidden />}
            {sentence}
          </h2>
          <Spoken text={end === null ? '' : sentence} quietMs={0} />
        </div>
        <div className={styles.buttons}>
          <Button onClick={end === null ? cancelHunt : again}>{end === null ? words.cancel : words.again}</Button>
          {end !== null && <Button onClick={() => huntStore.setState({ hunt: null })}>{words.change}</Button>}
        </div>
      </header>
      {isStale && <p className={styles.text}>{words.earlier}</p>}
      {isClean && <p className={styles.text}>{words.noProof}</p>}
      {find !== null && <Found find={find} note={end === null ? words.phases.polishing : null} />}
      {find === null && <Figures hunt={hunt} />}
      <details className={styles.tried} open={find === null}>
        <summary>{words.tried}</summary>
        {find !== null && <Figures hunt={hunt} />}
        {progress !== null && <Arms progress={progress} />}
        {choice.kind !== 'run' && (
          <p className={styles.command}>
            {words.command} <code>{commandOf(choice, seed)}</code>
          </p>
        )}
      </details>
    </>
  );
}

function commandOf({ kind, bug, faults }: HuntChoice, seed: number): string {
  const trouble = faults.length < FAULT_CATEGORIES.length ? ` --faults ${faults.join() || 'none'}` : '';
  return `npx raft-playground hunt ${kind === 'bug' ? bug : '--core'}${trouble} --seed ${seed}`;
}

function Found({ find, note }: { find: FuzzCounterexample; note: string | null }) {
  const page = usePage();
  const words = useHuntWords();
  const staged = useHunt((state) => state.staged);
  const blame = words.blame(find);
  return (
    <>
      <p className={styles.text}>
        <strong>{words.label(find)}.</strong> <Said text={words.harm(find)} still /> {blame}
      </p>
      <div className={styles.acts}>
        <PlayFind find={find} />
        <PaperButtons find={find} />
        <KeepMenu find={find} label={words.find.keep} />
        {staged !== null && (
          <Button look="quiet" onClick={() => void backToOwnRun(page)}>
            {words.find.back}
          </Button>
        )}
      </div>
      {staged?.isWithout === true && <p className={styles.text}>{words.find.isWithout}</p>}
      <Moments find={find} />
      <FindNotes find={find} />
      {note !== null && <p className={styles.text}>{note}</p>}
    </>
  );
}

function Figures({ hunt: { progress, seconds } }: { hunt: PanelHunt }) {
  const words = useHuntWords().panel.figures;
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

function Arms({ progress: { arms } }: { progress: FuzzProgress }) {
  const words = useHuntWords().panel;
  const all = arms.reduce((sum, { events }) => sum + events, 0) || 1;
  const departs = arms.some(({ departed }) => departed > 0);
  return (
    <table className={styles.arms}>
      <thead>
        <tr>
          <th scope="col">{words.columns.arm}</th>
          <th scope="col">{words.columns.share}</th>
          <th scope="col">{words.columns.runs}</th>
          {departs && (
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
              {departs && <td>{formatWithCommas(departed)}</td>}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
