// Shows the results of checking imported logs against Raft's rules: as a list, as a banner and as a badge.

import { Check, CircleAlert, Minus } from 'lucide-react';
import { type LogCheckVerdict, logLinesProvingViolation, type LogViolation } from '../../../importers/checks/checkVerdict.ts';
import {
  assumesInitialValue,
  firstLogViolation,
  mainDoubt,
  linesToInspect,
  mayHaveLostEntries,
  overallLogOutcome,
} from '../../../importers/checks/coverage.ts';
import type { LineRef } from '../../../importers/references.ts';
import { isAboutSecondCluster } from '../../../importers/why/leaderReport.ts';
import { useCurrentImportedLogs, useImportedLogsState } from '../../state/importedLogs/importedLogsStore.ts';
import { showImportSettings } from '../../state/importedLogs/importLogFiles.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { LogLineLink } from './LogLineLink.tsx';
import styles from './CheckResults.module.css';

/**
 * Lists the checks that were run on the logs with their results, then the checks that the logs have no data for, then any import
 * warnings.
 */
export function CheckResults() {
  const words = useImportedLogWords();
  const { verdicts, trace } = useCurrentImportedLogs().read;
  const canReimport = useImportedLogsState(({ request }) => request !== null);
  const asked = verdicts
    .filter(({ result }) => result !== 'unasked')
    .toSorted((a, b) => Number(b.result === 'violated') - Number(a.result === 'violated'));
  const secondClusters = trace.why
    .flatMap(({ remarks }) => remarks.filter(isAboutSecondCluster))
    .map((each) => ({ says: words.lostLeader.statement(each), lines: each.lines }));
  const unasked = verdicts.filter(({ result }) => result === 'unasked');
  return (
    <section className={styles.verdicts} aria-label={words.tabs.verdicts}>
      <h2 className={styles.head}>
        {words.asked.title} <span>{words.asked.detail}</span>
      </h2>
      <p className={styles.trouble}>{words.lostEntries(trace, verdicts)}</p>
      {[...secondClusters, ...words.termResets(trace)].map(({ says, lines }) => (
        <div key={says} className={styles.trouble}>
          <p>{says}</p>
          <LineLinks lines={lines} />
        </div>
      ))}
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
          <CheckResultRow key={verdict.check} verdict={verdict} />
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
                {warning.kind === 'unknownFormat' && canReimport && (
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
  const { trace } = useCurrentImportedLogs().read;
  const isViolated = verdict.result === 'violated';
  const Icon = isViolated ? CircleAlert : verdict.result === 'holds' ? Check : Minus;
  const more = isViolated ? verdict.count - verdict.found.length : 0;
  return (
    <li className={styles.line} data-result={verdict.result}>
      <Icon size={14} aria-hidden />
      <p>{words.checks[verdict.check]}</p>
      <p className={styles.basis} title={words.verdict(trace, verdict)}>
        {words.basis(verdict)}
      </p>
      {((verdict.result === 'undecided' && verdict.conflict === undefined) ||
        (verdict.result === 'holds' && (verdict.isPartial ?? verdict.excludesTermResets ?? verdict.initial) !== undefined)) && (
        <p className={styles.found}>{words.verdict(trace, verdict)}</p>
      )}
      <MissingEvidence verdict={verdict} />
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
      <LineLinks lines={logLinesProvingViolation(trace, found)} />
    </div>
  );
}

/** Explains why a check has no verdict, if particular lines are the reason. */
function MissingEvidence({ verdict }: { verdict: LogCheckVerdict }) {
  const words = useImportedLogWords();
  const { trace } = useCurrentImportedLogs().read;
  const lines = linesToInspect(trace, verdict);
  if (lines.length === 0) return null;
  return (
    <div className={styles.found}>
      <p>{words.verdict(trace, verdict)}</p>
      <LineLinks lines={lines} />
    </div>
  );
}

function LineLinks({ lines }: { lines: readonly LineRef[] }) {
  return (
    <p className={styles.places}>
      {lines.map((line, i) => (
        <LogLineLink key={i} to={line} />
      ))}
    </p>
  );
}

/**
 * Shows a banner with the main violation and its lines, a possible one, or the reason why there is no verdict. The client history
 * view has its own headline instead.
 */
export function ViolationBanner() {
  const words = useImportedLogWords();
  const { trace, verdicts } = useCurrentImportedLogs().read;
  const main = firstLogViolation(verdicts);
  const outcome = overallLogOutcome(trace, verdicts);
  const doubt = mainDoubt(verdicts);
  if (main === null && outcome !== 'undecided')
    return (
      doubt && (
        <section className={styles.finding} aria-label={words.finding}>
          <h2>{words.doubt(doubt)}</h2>
          <MissingEvidence verdict={doubt} />
        </section>
      )
    );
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

/** Renders the overall result of the checks as a badge. */
export function CheckOutcomeBadge({ short }: { short: boolean }) {
  const words = useImportedLogWords();
  const { trace, verdicts } = useCurrentImportedLogs().read;
  const outcome = overallLogOutcome(trace, verdicts);
  const wasViolated = useImportedLogsState(({ live }) => live !== null && live.latest.status.discardedViolations.length > 0);
  // The status of the followed logs names that violation.
  if (wasViolated && outcome !== 'violated') return null;
  const doubt = mainDoubt(verdicts);
  const assumption = assumesInitialValue(verdicts) && words.history.assumesValue;
  const caveat = doubt
    ? words.doubtBadge(doubt.suspected !== undefined)
    : mayHaveLostEntries(trace)
      ? words.lossPossible(short)
      : assumption;
  const shown = outcome === 'holds' && caveat !== false ? 'partial' : outcome;
  const Icon = shown === 'violated' ? CircleAlert : shown === 'holds' ? Check : Minus;
  return (
    <p className={styles.pill} data-outcome={shown} title={words.summary(trace, verdicts).join('\n')}>
      <Icon size={14} aria-hidden /> {shown === outcome ? words.pill(verdicts, outcome, short) : caveat}
    </p>
  );
}
