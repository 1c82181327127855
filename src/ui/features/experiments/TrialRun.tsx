// Describes one trial of an experiment: in a line above the plot, in the text column, and as marks on its run's timeline.

import { ArrowLeft } from 'lucide-react';
import { type CSSProperties, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { ReplayableTrial } from '../../../experiments/trials.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button } from '../../components/Button.tsx';
import { LiveAnnouncement, RichTextView } from '../../components/RichTextView.tsx';
import { ContinueButton, ScrollableTextPane } from '../../components/ScrollableTextPane.tsx';
import { deselectTrial, openTrialInSimulator, selectTrial, useExperiment } from '../../state/experiments/experimentStore.ts';
import { translateToPageLanguage, useExperimentWords } from '../../state/language.tsx';
import { useLayoutState, useReducedMotion } from '../../state/layoutStore.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { useTimelineState } from '../../state/timelineStore.ts';
import styles from './Experiments.module.css';

/**
 * Renders the line above the plot: what happened in the marked trial, with a button that opens its run. While that run is open,
 * the text column describes the trial, and the line has the advice instead.
 */
export function TrialSummary({ isOpen }: { isOpen: boolean }) {
  const page = usePage();
  const words = useExperimentWords();
  const autoplay = !useReducedMotion();
  const plan = useExperiment((state) => state.plan);
  const trial = useExperiment((state) => state.played);
  const advice = useExperiment(({ answer, count }) => (isOpen ? words.status(plan, answer, count).headline : null));
  const reason = trial === null ? null : plainText(words.why(trial));
  const hasDots = useExperiment(({ columns }) => columns.some((trials) => trials.some(({ ms }) => ms !== null)));
  const hint = hasDots ? words.run.none(plan) : '';
  const text = advice ?? (trial === null ? hint : `${words.plot.thisOne(trial.dot.ms)} ${reason}`);
  return (
    <>
      <p className={styles.summary} title={text}>
        {text}
      </p>
      {trial !== null && !isOpen && (
        <Button data-trial onClick={() => void selectTrial(page, trial.dot, autoplay)}>
          {words.run.show}
        </Button>
      )}
      <LiveAnnouncement text={isOpen ? (reason ?? '') : ''} minIntervalMs={0} />
    </>
  );
}

/** Explains the selected trial's result in the text column. */
export function TrialExplanation({ trial }: { trial: ReplayableTrial }) {
  const page = usePage();
  const words = useExperimentWords();
  const plan = useExperiment((state) => state.plan);
  // A phone has these actions above the run.
  const phone = useLayoutState((state) => state.phone);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // The button that opened the run had the focus and has been removed.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, []);
  const footer = (
    <>
      <Button look="quiet" icon={<ArrowLeft size={15} aria-hidden />} onClick={deselectTrial}>
        {words.run.back}
      </Button>
      <ContinueButton ready onClick={() => void openTrialInSimulator(page)}>
        {words.run.whole}
      </ContinueButton>
    </>
  );
  return (
    <ScrollableTextPane page="trial" footer={!phone && footer}>
      <header className={styles.question}>
        <h2 ref={heading} tabIndex={-1} data-heading>
          {words.runTitle(plan, trial.dot)}
        </h2>
        <p>{translateToPageLanguage(plan.question.name)}</p>
      </header>
      <div className={styles.reason}>
        <h3>{words.run.span(plan, trial)}</h3>
        <p>
          <RichTextView text={words.why(trial)} />
        </p>
      </div>
    </ScrollableTextPane>
  );
}

/** Highlights the intervals of the timeline that add up to the trial's measured value. */
export function MeasuredSpans({ trial }: { trial: ReplayableTrial }) {
  const words = useExperimentWords().run;
  const plan = useExperiment((state) => state.plan);
  const picture = useTimelineState((state) => state.picture);
  if (picture === null) return null;
  const { left, right, width, lanes } = picture.layout;
  const spans = trial.spans.filter(([from, to]) => to > from);
  const longest = Math.max(...spans.map(([from, to]) => to - from));
  return createPortal(
    <div
      className={styles.spans}
      style={{ clipPath: `inset(0 ${width - right}px 0 ${left}px)`, '--left': left, '--right': right } as CSSProperties}
    >
      {spans.map(([from, to]) => (
        <p key={from} style={{ '--from': from, '--to': to, top: (lanes[0] ?? 0) - 20 } as CSSProperties}>
          {to - from === longest && <span>{words.span(plan, trial)}</span>}
        </p>
      ))}
    </div>,
    picture.element,
  );
}
