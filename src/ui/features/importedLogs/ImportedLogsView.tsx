// Renders the main view of logs imported from another Raft system: its layouts, top bar, event navigation, keyboard shortcuts and
// check results.

import { Check, ChevronLeft, ChevronRight, CircleAlert, Columns2, Minus } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { type LogCheckVerdict, logLinesProvingViolation, type LogViolation } from '../../../importers/checks/checkVerdict.ts';
import { firstLogViolation, overallLogOutcome } from '../../../importers/checks/coverage.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton, SegmentedControl } from '../../components/Controls.tsx';
import { termColors } from '../../components/termColors.ts';
import { showImportSettings } from '../../state/importedLogs/importLogFiles.ts';
import {
  updateLeaderChangeSelection,
  importedLogsStore,
  listSentencesCitingLogs,
  showSurroundingLines,
  showSimulationBesideLogs,
  selectLogCluster,
  selectLogFile,
  selectLogsTab,
  selectAdjacentLogEvent,
  selectAdjacentLogLine,
  useImportedLogsState,
  useCurrentImportedLogs,
} from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { useLayoutBreakpoint } from '../../state/layoutStore.ts';
import { ImportedRoleIcon } from './EventMark.tsx';
import { LogLineLink } from './LogLineLink.tsx';
import { useNodeNames } from './useNodeNames.ts';
import { useStateAtSelectedLine, useSelectedLineTimestamp } from './useSelectedLine.ts';
import { ClientHistoryChartSection, LinearizabilityResult, ClientHistoryView, useSelectedClientHistory } from './ClientHistoryView.tsx';
import { LogTimeline } from './LogTimeline.tsx';
import { LeaderReportView, EvidenceLogLines } from './leader/LeaderReportView.tsx';
import { EventHeadline, InferredRaftLogs, ClusterAtLogLine } from './ClusterAtLogLine.tsx';
import { formatLogTime } from './logTimelineGeometry.ts';
import { ReplayElectionsButton } from './ElectionReplay.tsx';
import { LogTextPanel } from './LogTextPanel.tsx';
import styles from './ImportedLogsView.module.css';
import tabStyles from './LogTextPanel.module.css';

const KEY_HANDLING_ELEMENTS = 'input, textarea, select, [role=dialog], [role=menu], [role=radiogroup], [data-run]';

/** Installs the view's shortcuts: ↑ and ↓ move by line, ← and → move by event, 1–9 select a file, and / focuses the search. */
function useLogKeys(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.target instanceof Element && event.target.closest(KEY_HANDLING_ELEMENTS) !== null) return;
      if (!handleReportKey(event) && !handleLogKey(event.key)) return;
      event.preventDefault();
      // Some of these keys have other bindings on the page.
      event.stopPropagation();
    };
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, []);
}

/**
 * Handles keys in the leader report: ↑ and ↓ select a leader change, 1–9 select a statement, and Enter or A shows the surrounding
 * lines. Returns whether the key was handled.
 */
function handleReportKey({ key, target }: KeyboardEvent): boolean {
  const { leaderSelection, tab, showsRun } = importedLogsStore.getState();
  if (leaderSelection === null || tab !== 'leader' || showsRun) return false;
  const { changes } = leaderSelection.report;
  const isOnControl = target instanceof Element && target.closest('button, a') !== null;
  if (key.toLowerCase() === 'a') showSurroundingLines(!leaderSelection.showsAllLines);
  else if ((key === 'Enter' && !isOnControl) || (key === '/' && !leaderSelection.showsAllLines)) showSurroundingLines(true);
  else if (/^[1-9]$/.test(key))
    updateLeaderChangeSelection({ sentence: listSentencesCitingLogs(leaderSelection)[Number(key) - 1] ?? leaderSelection.sentence });
  else if ((key === 'ArrowDown' || key === 'ArrowUp') && !leaderSelection.showsAllLines) {
    const change = changes[changes.findIndex((each) => each === leaderSelection.change) + (key === 'ArrowDown' ? 1 : -1)];
    if (change !== undefined) updateLeaderChangeSelection({ change, sentence: null });
  } else return false;
  return true;
}

function handleLogKey(key: string): boolean {
  switch (key) {
    case 'ArrowDown':
    case 'ArrowUp':
      selectAdjacentLogLine(key === 'ArrowDown' ? 1 : -1);
      return true;
    case 'ArrowRight':
    case 'ArrowLeft':
      selectAdjacentLogEvent(key === 'ArrowRight' ? 1 : -1);
      return true;
    case '/':
      document.querySelector<HTMLElement>('[data-find]')?.focus();
      return true;
    default:
      if (!/^[1-9]$/.test(key)) return false;
      selectLogFile(Number(key) - 1);
      return true;
  }
}

const LEGEND_ROLES = ['leader', 'candidate', 'follower', null] as const;

/** Renders the controls for stepping through the events of all files, the current event's time, and the legend of roles. */
function EventStepper() {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const { event: at, cluster } = useStateAtSelectedLine();
  // On a phone, the simulated run has a separate tab.
  const hasRun = useLayoutBreakpoint() === 'mobile';
  const isBeside = useImportedLogsState((state) => state.showsRun);
  const { trace, axis } = logs.read;
  const time = useSelectedLineTimestamp();
  return (
    <div className={styles.steps}>
      <IconButton label={words.steps.back} shortcut="←" onClick={() => selectAdjacentLogEvent(-1)}>
        <ChevronLeft size={18} />
      </IconButton>
      <IconButton label={words.steps.on} shortcut="→" onClick={() => selectAdjacentLogEvent(1)}>
        <ChevronRight size={18} />
      </IconButton>
      {time !== null && <p className={styles.stepsTime}>{formatLogTime(logs, time, axis.resolution < 1000)}</p>}
      <p className={styles.count}>{words.steps.event(at + 1, trace.events.length)}</p>
      {trace.clusters.length > 1 && (
        <select aria-label={words.lanes.cluster} value={cluster} onChange={({ target }) => selectLogCluster(Number(target.value))}>
          {trace.clusters.map(({ title, passed }, i) => (
            <option key={i} value={i}>
              {words.cluster(i + 1, title, passed)}
            </option>
          ))}
        </select>
      )}
      {!isBeside && !hasRun && (
        <div className={styles.run}>
          <ReplayElectionsButton />
          <Button icon={<Columns2 size={14} />} title={words.played.besideTitle} onClick={() => showSimulationBesideLogs(true)}>
            {words.played.beside}
          </Button>
        </div>
      )}
      <ul className={styles.key}>
        {LEGEND_ROLES.map((role) => (
          <li key={role}>
            <ImportedRoleIcon role={role} term={null} /> {words.role(role)}
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Lists the checks that were run on the logs with their results, then the checks that the logs have no data for, then any import
 * warnings.
 */
function CheckResults() {
  const words = useImportedLogWords();
  const { verdicts, trace } = useCurrentImportedLogs().read;
  const asked = verdicts
    .filter(({ result }) => result !== 'unasked')
    .toSorted((a, b) => Number(b.result === 'violated') - Number(a.result === 'violated'));
  const unasked = verdicts.filter(({ result }) => result === 'unasked');
  return (
    <section className={styles.verdicts} aria-label={words.tabs.verdicts} tabIndex={0}>
      <h2 className={styles.head}>
        {words.asked.title} <span>{words.asked.detail}</span>
      </h2>
      <p className={styles.trouble}>{words.lostEntries(verdicts)}</p>
      <ul>
        {asked.map((verdict) => (
          <CheckResultRow key={verdict.check} verdict={verdict} />
        ))}
      </ul>
      <h2 className={styles.head}>
        {words.asked.unasked} <span>{words.asked.unaskedDetail}</span>
      </h2>
      <ul>
        {unasked.map((verdict) => (
          <li key={verdict.check} className={styles.line} data-result="unasked">
            <Minus size={14} aria-hidden />
            <p>{words.checks[verdict.check]}</p>
            <p className={styles.basis} title={words.verdict(verdict)}>
              {words.basis(verdict)}
            </p>
          </li>
        ))}
      </ul>
      {trace.warnings.length > 0 && (
        <>
          <h2 className={styles.head}>{words.troubles}</h2>
          <ul>
            {trace.warnings.map((warning, i) => (
              <li key={i} className={styles.trouble}>
                {words.trouble(trace, warning)}{' '}
                {trace.files[warning.file]?.format !== null && <LogLineLink to={warning}>{words.showLine}</LogLineLink>}
                {warning.kind === 'unknownFormat' && (
                  <button type="button" className={styles.express} onClick={() => showImportSettings(warning.file)}>
                    {words.reading.express}
                  </button>
                )}
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

function CheckResultRow({ verdict }: { verdict: LogCheckVerdict }) {
  const words = useImportedLogWords();
  const isViolated = verdict.result === 'violated';
  const Icon = isViolated ? CircleAlert : verdict.result === 'holds' ? Check : Minus;
  const more = isViolated ? verdict.count - verdict.found.length : 0;
  return (
    <li className={styles.line} data-result={verdict.result}>
      <Icon size={14} aria-hidden />
      <p>{words.checks[verdict.check]}</p>
      <p className={styles.basis} title={words.verdict(verdict)}>
        {words.basis(verdict)}
      </p>
      {(verdict.result === 'undecided' || (verdict.result === 'holds' && (verdict.isPartial ?? verdict.initial) !== undefined)) && (
        <p className={styles.found}>{words.verdict(verdict)}</p>
      )}
      {isViolated && verdict.found.map((found, i) => <ViolationItem key={i} found={found} />)}
      {more > 0 && <p className={styles.found}>{words.asked.more(more)}</p>}
    </li>
  );
}

/** Describes one violation, with links to the lines that prove it. */
function ViolationItem({ found }: { found: LogViolation }) {
  const words = useImportedLogWords();
  const { trace } = useCurrentImportedLogs().read;
  return (
    <div className={styles.found}>
      <p>{words.violation(trace, found)}</p>
      <p className={styles.places}>
        {logLinesProvingViolation(trace, found).map((place, i) => (
          <LogLineLink key={i} to={place} />
        ))}
      </p>
    </div>
  );
}

/**
 * Shows imported logs: their text, the nodes at the selected line, the check results and a timeline. `run` is the playground's
 * simulated run, which the user can show beside the logs.
 */
export function ImportedLogsView({ run }: { run: ReactNode }) {
  const layout = useLayoutBreakpoint();
  const { trace } = useCurrentImportedLogs().read;
  useLogKeys();
  const isHistory = trace.lanes.length + trace.why.length === 0;
  return (
    <div className={styles.page}>
      {!isHistory && <ViolationBanner />}
      {layout === 'mobile' ? <PhoneLayout run={run} /> : isHistory ? <ClientHistoryView /> : <WideLayout run={run} />}
    </div>
  );
}

/**
 * Shows a banner with the main violation and its lines, or with the reason why there is no verdict. The client history view has
 * its own headline instead.
 */
function ViolationBanner() {
  const words = useImportedLogWords();
  const { trace, verdicts } = useCurrentImportedLogs().read;
  const main = firstLogViolation(verdicts);
  const outcome = overallLogOutcome(trace, verdicts);
  if (main === null && outcome !== 'undecided') return null;
  return (
    <section className={styles.finding} data-outcome={outcome} aria-label={words.finding}>
      {main === null ? (
        <p>{words.summary(trace, verdicts).at(-1)}</p>
      ) : (
        <>
          <h2>{words.broken(main.check)}</h2>
          <ViolationItem found={main.found} />
        </>
      )}
    </section>
  );
}

function WideLayout({ run }: { run: ReactNode }) {
  const words = useImportedLogWords().tabs;
  const hasNodes = useCurrentImportedLogs().read.trace.lanes.length > 0;
  const answer = useImportedLogsState((state) => state.leaderSelection);
  const view = useImportedLogsState(({ tab }) => (tab === 'leader' || tab === 'verdicts' ? tab : 'text'));
  const views = (['leader', 'text', 'verdicts'] as const).filter((each) => (each === 'leader' ? answer !== null : hasNodes));
  if (useImportedLogsState((state) => state.showsRun)) {
    return (
      <main className={styles.beside}>
        <LogTextPanel />
        <div className={styles.nodes}>
          <ClusterAtLogLine />
        </div>
        {run}
        <TimelineSection />
      </main>
    );
  }
  return (
    <main className={styles.wide} data-view={view}>
      <div className={styles.side}>
        <div className={tabStyles.files} role="group" aria-label={words.label}>
          {views.map((each) => (
            <button key={each} type="button" className={tabStyles.file} aria-pressed={each === view} onClick={() => selectLogsTab(each)}>
              {each === 'text' ? words.stage : words[each]}
            </button>
          ))}
        </div>
        {view === 'leader' && answer !== null && <LeaderReportView choice={answer} />}
        {view === 'text' && <ClusterAtLogLine />}
        {view === 'verdicts' && <CheckResults />}
      </div>
      {view === 'leader' && answer !== null ? <EvidenceLogLines choice={answer} /> : <LogTextPanel />}
      {view === 'text' && (
        <div className={styles.side}>
          <InferredRaftLogs />
          <CheckResults />
        </div>
      )}
      {hasNodes && <TimelineSection />}
    </main>
  );
}

/** Renders the phone layout, which shows one tab at a time. */
function PhoneLayout({ run }: { run: ReactNode }) {
  const words = useImportedLogWords().tabs;
  const shown = useSelectedClientHistory();
  const { trace } = useCurrentImportedLogs().read;
  const hasNodes = trace.lanes.length > 0;
  const answer = useImportedLogsState((state) => state.leaderSelection);
  const others = hasNodes ? (['text', 'picture', 'lanes', 'verdicts', 'run'] as const) : (['text', 'history', 'verdicts'] as const);
  const tabs = answer === null ? others : (['leader', ...others] as const).filter((each) => each !== 'history');
  const tab = useImportedLogsState((state) => (state.showsRun && hasNodes ? 'run' : state.tab));
  return (
    <main className={styles.narrow}>
      <div className={styles.tabs}>
        <SegmentedControl
          label={words.label}
          value={tab}
          options={tabs.map((value) => ({ value, label: words[value] }))}
          onChange={(next) => (next === 'run' ? showSimulationBesideLogs(true) : selectLogsTab(next))}
        />
      </div>
      {hasNodes && (tab === 'text' || tab === 'lanes') && <EventHeadline />}
      {tab === 'leader' && answer !== null && <LeaderReportView choice={answer} />}
      {tab === 'text' && <LogTextPanel />}
      {tab === 'picture' && <ClusterAtLogLine />}
      {tab === 'lanes' && <TimelineSection />}
      {tab === 'run' && run}
      {tab === 'history' && shown !== null && <ClientHistoryChartSection {...shown} />}
      {tab === 'verdicts' && (hasNodes || shown === null ? <CheckResults /> : <LinearizabilityResult history={shown.history} />)}
    </main>
  );
}

function TimelineSection() {
  const words = useImportedLogWords().lanes;
  const { axis } = useCurrentImportedLogs().read;
  return (
    <div className={styles.time}>
      <EventStepper />
      <LogTimeline />
      <p className={styles.note}>{axis.of === 'order' ? words.order : axis.resolution >= 1000 ? words.seconds : words.keys}</p>
    </div>
  );
}

/**
 * Renders the top bar for imported logs: the file names, the term, leader and commit index at the selected line, and the overall
 * check result.
 */
export function ImportedLogsBar({ short = false }: { short?: boolean }) {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const { trace, verdicts } = logs.read;
  const title = words.title(trace.files);
  const outcome = overallLogOutcome(trace, verdicts);
  const Icon = outcome === 'violated' ? CircleAlert : outcome === 'holds' ? Check : Minus;
  return (
    <div className={styles.bar}>
      <p className={`${styles.title} clip`} title={title}>
        {title} {!short && <span>{words.observed}</span>}
      </p>
      {!short && trace.lanes.length > 0 && <ClusterSummary />}
      <p className={styles.pill} data-outcome={outcome} title={words.summary(trace, verdicts).join('\n')}>
        <Icon size={14} aria-hidden /> {words.pill(verdicts, outcome, short)}
      </p>
    </div>
  );
}

function ClusterSummary() {
  const { facts: words } = useImportedLogWords();
  const { trace } = useCurrentImportedLogs().read;
  const { known, lanes } = useStateAtSelectedLine();
  const terms = lanes.flatMap((lane) => known[lane]?.term ?? []);
  const term = terms.length === 0 ? null : Math.max(...terms);
  const names = useNodeNames();
  const leading = lanes.find((lane) => known[lane]?.role === 'leader' && known[lane].term === term);
  // Fall back on the leader that followers name, since the leader's own log may be missing or start later.
  const followed = lanes.flatMap((lane) => (known[lane]?.term === term ? (known[lane].leader ?? []) : []));
  const leader =
    trace.lanes[leading ?? -1]?.node ??
    followed.find((id) => !lanes.some((lane) => trace.lanes[lane]?.node === id && known[lane]?.term === term));
  const commits = lanes.flatMap((lane) => known[lane]?.commit ?? []);
  return (
    <dl className={styles.facts}>
      <div>
        <dt>{words.term}</dt>
        <dd style={{ color: termColors(term ?? 0).ink }}>{term ?? words.unknown}</dd>
      </div>
      <div>
        <dt>{words.leader}</dt>
        <dd>{leader === undefined ? words.none : names.label(leader)}</dd>
      </div>
      <div>
        <dt>{words.commit}</dt>
        <dd>{commits.length === 0 ? words.unknown : words.atLeast(Math.max(...commits))}</dd>
      </div>
    </dl>
  );
}
