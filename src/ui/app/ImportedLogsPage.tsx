// The page that shows log files imported from another system, optionally with the playground's own run beside them.

import { type ReactNode, useEffect, useMemo } from 'react';
import { mergeTermColorSlots, TERM_COLOR_COUNT } from '../../session/facts/termColorSlots.ts';
import { colorTermsInOrder } from '../../session/facts/assignTermColors.ts';
import { termsWithLeader } from '../../session/importedLogs/logs.ts';
import { useTermColors } from '../components/termColors.ts';
import { ImportedLogsView } from '../features/importedLogs/ImportedLogsView.tsx';
import { ReplayedElections, SimulatedRunHeader } from '../features/importedLogs/ElectionReplay.tsx';
import { useImportedLogsState, useCurrentImportedLogs } from '../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords, useWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { uiStore } from '../state/uiStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { OverlayPanel } from './OverlayPanel.tsx';
import { panelsInDock, type PanelDefinition } from './panel.ts';
import { PanelView } from './PanelView.tsx';
import styles from './ImportedLogsPage.module.css';

/** The components that an overlay page needs in order to show the current run beside its own content. */
export interface SimulationBesidePageProps {
  readonly panels: readonly PanelDefinition[];
  /** The badge that says whether all properties hold in the run. */
  readonly pill: ReactNode;
  readonly transport: ReactNode;
}

/** Renders the playground's run, with its stage and playback controls, beside the imported logs. */
function RunBesideLogs({ panels, pill, transport }: SimulationBesidePageProps) {
  const { parts } = useWords().app;
  const words = useImportedLogWords().played;
  useEffect(() => {
    uiStore.setState({ showsRunBeside: true });
    return () => uiStore.setState({ showsRunBeside: false });
  }, []);
  return (
    <section className={styles.run} aria-label={words.run} tabIndex={-1} data-run>
      <SimulatedRunHeader>{pill}</SimulatedRunHeader>
      <div className={styles.upper}>
        {panelsInDock(panels, 'stage').map((panel) => (
          <div key={panel.id} className={styles.stage}>
            <PanelView panel={panel} half />
          </div>
        ))}
        <ReplayedElections />
        <OverlayPanel place="sheet" panels={panels} />
      </div>
      <div className={styles.transport}>
        <ErrorBoundary part={parts.transport}>{transport}</ErrorBoundary>
      </div>
    </section>
  );
}

export { ImportedLogsBar } from '../features/importedLogs/ImportedLogsView.tsx';

/** Renders the imported logs and, on request, the playground's run beside them. */
export function ImportedLogsPage(run: SimulationBesidePageProps) {
  return (
    <>
      <ImportedTermColors />
      <ImportedLogsView run={<RunBesideLogs {...run} />} />
    </>
  );
}

/**
 * Assigns colours to the terms of the imported logs. Logs are read as a whole, so terms after the selected line also get a colour
 * while some are unused. The run beside the logs gets the remaining colours.
 */
function ImportedTermColors(): null {
  const logs = useCurrentImportedLogs();
  const led = useMemo(() => termsWithLeader(logs.read.trace, logs.read.terms), [logs]);
  const next = useImportedLogsState(({ selectedLine }) => logs.adjacentEvent(selectedLine, 1)) ?? Infinity;
  const ofRun = useClusterState(({ frame }) => frame.termsByColor ?? [], 'shallow');
  const beside = useImportedLogsState((state) => state.showsRun);
  const known = led.filter(({ event }, i) => i < TERM_COLOR_COUNT || event < next).map(({ term }) => term);
  useTermColors(mergeTermColorSlots(colorTermsInOrder(known).terms, beside ? ofRun : []));
  return null;
}
