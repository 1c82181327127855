/** Names the longest stall in a cluster's logs, and the experiment that finds an election timeout to outlast it. */
import { experimentPageWords } from '../../i18n/en/experimentPage.ts';
import { formatDuration } from '../../i18n/en/lostLeaderClauses.ts';
import { describeAbsence } from '../../i18n/en/lostLeaderMembers.ts';
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { experimentFromLogs, longestUnreportedFreeze } from '../../session/experiments/experimentFromLogs.ts';
import { DEFAULT_EXPERIMENT_ID } from '../../session/experiments/experimentInput.ts';
import { subcommandLaunchPrefix } from '../io/invocation.ts';
import { formatFieldArguments } from './experimentReport.ts';

/**
 * Returns no lines unless the logs show a stall of at least half the election timeout. The last line is a command, with the inputs
 * that the page takes from the same logs.
 */
export function formatStallAdvice(report: LeaderChangeReport): string[] {
  const { question, values, origins, system } = experimentFromLogs(report, experimentPageWords.ofLogs(report));
  const freeze = longestUnreportedFreeze(report);
  const measuredMs = freeze?.estimatedMs ?? report.timing.longestStallMs ?? 0;
  const { ms: timeoutMs, isLogged } = report.electionTimeout;
  if (origins?.stallMs !== 'logs' || Number(values.stallMs) < timeoutMs / 2) return [];
  const isMeasured = Math.ceil(measuredMs) >= Number(values.stallMs);
  const names = question.fields.map(({ name }) => name).filter((name) => name in values);
  const assumed = names.filter((name) => origins[name] === 'assumed');
  const fields = formatFieldArguments(Object.fromEntries(names.map((name) => [name, values[name]])));
  const measured =
    freeze === undefined
      ? `The longest stall took ${formatDuration(measuredMs)}. That is the longest slow write, late heartbeat or freeze that a line reports.`
      : `${describeAbsence(freeze.span)}. That is the longest stall that the logs show. With the time until it was noticed, it took about ${formatDuration(measuredMs)}.`;
  const target = measuredMs > Number(values.stallMs) ? `${formatDuration(Number(values.stallMs))}, the experiment’s limit` : 'the stall';
  return [
    isMeasured
      ? measured
      : `No line reports the whole stall. It cost the leader its lead, so it counts as one election timeout: ${isLogged ? '' : 'probably '}${formatDuration(timeoutMs)}.`,
    'A gap between log lines doesn’t count by itself, because an idle node writes none either.',
    `To find an election timeout that outlasts ${target} (${assumed.join(' and ')} ${assumed.length === 1 ? 'is' : 'are'} assumed), run:`,
    `  ${subcommandLaunchPrefix('experiment')} ${DEFAULT_EXPERIMENT_ID} ${fields}${system ? ` --for ${system}` : ''}`,
  ];
}
