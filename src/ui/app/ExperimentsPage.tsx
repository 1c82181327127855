/** The Experiments page: the experiment's settings on the left, its results on the right, and the run of the selected trial below. */
import { type CSSProperties, type KeyboardEvent, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { ReplayableTrial } from '../../experiments/trials.ts';
import { plainText } from '../../i18n/text.ts';
import { Button, Kbd } from '../components/Button.tsx';
import { RichTextView, LiveAnnouncement } from '../components/RichTextView.tsx';
import { ExperimentResultPanel } from '../features/experiments/ResultPanel.tsx';
import { TrialProgress, SimulationLimitationsList, ExperimentFields, ExperimentHeader } from '../features/experiments/ExperimentRail.tsx';
import { StatusLine } from '../features/statusLine/StatusLine.tsx';
import { PlaybackBar } from '../features/transport/PlaybackBar.tsx';
import { useExperimentWords, useWords } from '../state/language.tsx';
import { markExperimentPageVisible, openTrialInSimulator, useExperiment } from '../state/experiments/experimentStore.ts';
import { useClusterState, usePage, usePageState } from '../state/PageProvider.tsx';
import { useLayoutBreakpoint } from '../state/layoutStore.ts';
import { useTimelineState } from '../state/timelineStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import type { SimulationBesidePageProps } from './ImportedLogsPage.tsx';
import { OverlayPanel } from './OverlayPanel.tsx';
import { panelsInDock } from './panel.ts';
import { PanelView } from './PanelView.tsx';
import { useActionContext } from './useActionContext.ts';
import styles from './ExperimentsPage.module.css';

export function ExperimentsPage({ onFile, ...run }: SimulationBesidePageProps & { readonly onFile: () => void }) {
  const page = usePage();
  const words = useExperimentWords();
  const isPhone = useLayoutBreakpoint() === 'mobile';
  const hasRun = useExperiment(({ played }) => played !== null);
  const lanes = useExperiment(({ plan }) => Math.min(TIMELINE_SIZE.lanes, Math.max(...plan.columns.map(({ settings }) => settings.nodes))));
  useEffect(() => markExperimentPageVisible(page), [page]);
  // Escape closes the inspector first, and leaves the page only when nothing is selected.
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !hasRun || page.first.store.getState().selection === null) return;
    page.first.select(null);
    event.preventDefault();
  };
  const inspector = hasRun && <OverlayPanel place={isPhone ? 'sheet' : 'over'} panels={run.panels} />;
  if (isPhone)
    return (
      <main className={styles.phone} onKeyDown={onKey}>
        <div className={styles.scroll}>
          <div className={styles.rail}>
            <ExperimentHeader onFile={onFile} />
            <ExperimentFields collapsible />
          </div>
          <ExperimentResultPanel />
          <div className={styles.padded}>
            <TrialProgress />
          </div>
          <TrialRunView {...run} lanes={lanes} isPhone />
          <div className={styles.rail}>
            <SimulationLimitationsList />
          </div>
        </div>
        {inspector}
      </main>
    );
  return (
    <main className={styles.page} data-many-lanes={lanes > 3 || undefined} onKeyDown={onKey}>
      <section className={styles.rail} aria-label={words.questions.one} tabIndex={-1}>
        <ExperimentHeader onFile={onFile} />
        <ExperimentFields collapsible={false} />
        <SimulationLimitationsList />
        <TrialProgress />
      </section>
      <div className={styles.upper}>
        <ExperimentResultPanel />
        {inspector}
      </div>
      <TrialRunView {...run} lanes={lanes} isPhone={false} />
    </main>
  );
}

/**
 * Heights in px: `frame` for the playback controls, flags and axis together, and `lane` for each node. `lanes` is the maximum
 * number of lanes that get space.
 */
const TIMELINE_SIZE = { frame: 118, lane: 22, lanes: 7 };

function TrialRunView({
  panels,
  transport,
  lanes,
  isPhone,
}: SimulationBesidePageProps & { readonly lanes: number; readonly isPhone: boolean }) {
  const words = useExperimentWords();
  const { parts } = useWords().app;
  const plan = useExperiment((state) => state.plan);
  const played = useExperiment((state) => state.played);
  // Reserve the height before a trial is selected, so that the plot's dots don't move under the pointer.
  const height = { '--time': `${TIMELINE_SIZE.frame + TIMELINE_SIZE.lane * lanes}px` } as CSSProperties;
  return (
    <section className={styles.run} style={height} aria-label={words.run.label}>
      {played === null ? (
        <p className={styles.none}>{words.run.none(plan)}</p>
      ) : (
        <>
          <TrialExplanation played={played} isPhone={isPhone} />
          <div className={styles.transport}>
            <ErrorBoundary part={parts.transport}>{isPhone ? transport : <PlaybackBar />}</ErrorBoundary>
          </div>
          <div className={styles.timeline}>
            {panelsInDock(panels, 'time').map((panel) => (
              <PanelView key={panel.id} panel={panel} />
            ))}
            <MeasuredSpans played={played} />
          </div>
        </>
      )}
    </section>
  );
}

/** Explains the selected trial's result. While the user steps through its run, describes the current event instead. */
function TrialExplanation({ played, isPhone }: { played: ReplayableTrial; isPhone: boolean }) {
  const tools = useActionContext();
  const words = useExperimentWords();
  const { why } = useWords().app;
  const plan = useExperiment((state) => state.plan);
  const playing = usePageState((state) => state.playing);
  const isAtEnd = useClusterState(({ frame }) => frame.eventCount === played.endEvents);
  const reason = words.why(played);
  const line = useRef<HTMLDivElement>(null);
  const isChosen = useExperiment(({ input }) => input.trial !== null);
  useEffect(() => {
    if (isPhone && isChosen) line.current?.scrollIntoView({ block: 'nearest' });
  }, [played, isPhone, isChosen]);
  return (
    <div ref={line} className={styles.reason}>
      {playing || isAtEnd ? (
        <>
          <p className={styles.sentence} title={plainText(reason)}>
            <RichTextView text={reason} />
          </p>
          <span className={styles.which}>{words.whichDot(plan, played.dot)}</span>
          <Button look={isPhone ? 'plain' : 'quiet'} onClick={() => tools.showWhy()}>
            {why} {!isPhone && <Kbd>W</Kbd>}
          </Button>
        </>
      ) : (
        <div className={styles.event}>
          <StatusLine place={isPhone ? 'phone' : 'row'} />
        </div>
      )}
      <Button onClick={() => void openTrialInSimulator(tools.page)}>{words.run.whole}</Button>
      <LiveAnnouncement text={isChosen ? plainText(reason) : ''} minIntervalMs={0} />
    </div>
  );
}

/** Highlights the intervals of the timeline that add up to the trial's measured value. */
function MeasuredSpans({ played }: { played: ReplayableTrial }) {
  const words = useExperimentWords().run;
  const plan = useExperiment((state) => state.plan);
  const picture = useTimelineState((state) => state.picture);
  if (picture === null) return null;
  const { left, right, width, lanes } = picture.layout;
  const spans = played.spans.filter(([from, to]) => to > from);
  const longest = Math.max(...spans.map(([from, to]) => to - from));
  return createPortal(
    <div className={styles.spans} style={{ clipPath: `inset(0 ${width - right}px 0 ${left}px)` }}>
      {spans.map(([from, to]) => (
        <p key={from} style={{ '--from': from, '--to': to, top: (lanes[0] ?? 0) - 20 } as CSSProperties}>
          {to - from === longest && <span>{words.span(plan, played)}</span>}
        </p>
      ))}
    </div>,
    picture.element,
  );
}
