// Renders the text column of imported logs: the main violation, and tabs for the leader report, the verdicts and the simulated run.

import { TextMenu } from '../../components/Controls.tsx';
import { ScrollableTextPane } from '../../components/ScrollableTextPane.tsx';
import {
  selectLogsTab,
  showSimulationBesideLogs,
  useCurrentImportedLogs,
  useImportedLogsState,
} from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { CheckOutcomeBadge, CheckResults, ViolationBanner } from './CheckResults.tsx';
import { ReplayElectionsButton, SimulatedRunText } from './ElectionReplay.tsx';
import { LeaderReportView } from './leader/LeaderReportView.tsx';
import styles from './ImportedLogsText.module.css';

export function ImportedLogsText({ showsRun }: { showsRun: boolean }) {
  const { tabs: words, mitLab, lostLeader } = useImportedLogWords();
  const problem = useImportedLogsState(({ request }) => (request?.lab && 'problem' in request.lab ? request.lab.problem : null));
  const phone = useLayoutState((state) => state.phone);
  const hasNodes = useCurrentImportedLogs().read.trace.lanes.length > 0;
  const report = useImportedLogsState((state) => state.leaderSelection);
  const tab = useImportedLogsState((state) => (showsRun ? 'run' : state.tab));
  const tabs = (['leader', 'verdicts', 'run'] as const).filter(
    (each) => ({ leader: report !== null, verdicts: true, run: hasNodes })[each],
  );
  const labels = { ...words, leader: report === null ? words.leader : lostLeader.inProductTerms(report.report, words.leader) };
  const choices = tabs.map((each) => ({
    label: labels[each],
    checked: each === tab,
    run: () => (each === 'run' ? showSimulationBesideLogs() : selectLogsTab(each)),
  }));
  return (
    <>
      {problem !== null && (
        <p role="status" className={styles.problem}>
          {mitLab.problem(problem)}
        </p>
      )}
      {/* A phone has room for either the banner or the text about the run. */}
      {!(phone && showsRun) && <ViolationBanner />}
      {phone ? (
        <div className={styles.tabs}>
          <TextMenu label={words.label} align="start" entries={choices}>
            {labels[tab]}
          </TextMenu>
          <CheckOutcomeBadge short={showsRun} />
        </div>
      ) : (
        <div className={styles.tabs} role="group" aria-label={words.label}>
          {choices.map(({ label, checked, run }) => (
            <button key={label} type="button" className={styles.tab} aria-pressed={checked} onClick={run}>
              {label}
            </button>
          ))}
        </div>
      )}
      <ScrollableTextPane page={tab} footer={hasNodes && (showsRun || !phone) && <ReplayElectionsButton showsRun={showsRun} />} edgeToEdge>
        {tab === 'leader' && report !== null && <LeaderReportView choice={report} />}
        {tab === 'verdicts' && <CheckResults />}
        {tab === 'run' && <SimulatedRunText />}
      </ScrollableTextPane>
    </>
  );
}
