// The page for another system's logs, with the playground's run beside them if wanted.

import { type ReactNode, useEffect, useMemo } from 'react';
import { colorTermsInOrder, mergeTermColorSlots, TERM_COLOR_COUNT } from '../../session/facts/colouredTerms.ts';
import { termsWithLeader } from '../../session/importedLogs/logs.ts';
import { useTermColours } from '../components/termInk.ts';
import { ImportedLogsView } from '../features/importedLogs/ForeignView.tsx';
import { ReplayedElections, SimulatedRunHeader } from '../features/importedLogs/PlayedRun.tsx';
import { useForeign, useLogs } from '../state/importedLogs/foreignStore.ts';
import { useForeignWords, useWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { uiStore } from '../state/uiStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { OverPanel } from './OverPanel.tsx';
import { docked, type Panel } from './panel.ts';
import { PanelView } from './PanelView.tsx';
import styles from './ForeignPage.module.css';

export interface RunBesideProps {
  readonly panels: readonly Panel[];
  /** Whether everything holds in it. */
  readonly pill: ReactNode;
  readonly transport: ReactNode;
}

/** The playground's run beside other systems' logs: its stage, and its own time. */
function RunBeside({ panels, pill, transport }: RunBesideProps) {
  const { parts } = useWords().app;
  const words = useForeignWords().played;
  useEffect(() => {
    uiStore.setState({ inSight: true });
    return () => uiStore.setState({ inSight: false });
  }, []);
  return (
    <section className={styles.run} aria-label={words.run} tabIndex={-1} data-run>
      <SimulatedRunHeader>{pill}</SimulatedRunHeader>
      <div className={styles.upper}>
        {docked(panels, 'stage').map((panel) => (
          <div key={panel.id} className={styles.stage}>
            <PanelView panel={panel} half />
          </div>
        ))}
        <ReplayedElections />
        <OverPanel place="sheet" panels={panels} />
      </div>
      <div className={styles.transport}>
        <ErrorBoundary part={parts.transport}>{transport}</ErrorBoundary>
      </div>
    </section>
  );
}

export { ImportedLogsBar as ForeignBar } from '../features/importedLogs/ForeignView.tsx';

/** Logs of another system, and beside them, if wanted, the playground's run. */
export function ForeignPage(run: RunBesideProps) {
  return (
    <>
      <ColoursOfLogs />
      <ImportedLogsView run={<RunBeside {...run} />} />
    </>
  );
}

/** A log is read as a whole, so leaders after the selected line have colours too, while some are free. The run beside it gets what's left. */
function ColoursOfLogs(): null {
  const logs = useLogs();
  const led = useMemo(() => termsWithLeader(logs.read.trace, logs.read.terms), [logs]);
  const next = useForeign(({ place }) => logs.adjacentEvent(place, 1)) ?? Infinity;
  const ofRun = useClusterState(({ frame }) => frame.termsByColor ?? [], 'shallow');
  const beside = useForeign((state) => state.beside);
  const known = led.filter(({ event }, i) => i < TERM_COLOR_COUNT || event < next).map(({ term }) => term);
  useTermColours(mergeTermColorSlots(colorTermsInOrder(known).terms, beside ? ofRun : []));
  return null;
}
