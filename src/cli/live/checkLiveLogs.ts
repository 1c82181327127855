/** `check-logs --follow`: prints a line for each leader change and each violation, until input or output ends, or Ctrl+C is pressed. */
import { liveLogWords, sourceLineWords } from '../../i18n/en/liveLogWords.ts';
import { INTERLEAVED_NOTE } from '../../i18n/en/lostLeaderCoverage.ts';
import { type LogCheckOutcome, overallLogOutcome } from '../../importers/checks/coverage.ts';
import { type LiveFinding, LiveFindingTracker } from '../../importers/live/findingTracker.ts';
import { LiveLogs } from '../../importers/live/liveLogs.ts';
import type { CheckedLogs, LogImportFunction } from '../../importers/live/snapshot.ts';
import { decodeBytes } from '../../session/importedLogs/decodeBytes.ts';
import type { Terminal } from '../io/terminal.ts';
import { formatLiveFinding, liveFindingJson } from '../reports/liveLogReport.ts';
import { FollowedInputs } from './followedInputs.ts';

/** After a check, the next waits this many times as long as it took, which leaves most of the time for reading. */
const PAUSE_FACTOR = 3;
/** Nothing is printed during a pause, and on a busy machine even a small check can take a second. */
const MAX_PAUSE_MS = 500;

/** Prints the notes on the input that aren't in `noted` yet, and adds them to it. */
function printNewNotes({ trace, verdicts }: CheckedLogs, hasEnded: boolean, noted: Set<string>, printError: Terminal['printError']): void {
  for (const warning of trace.warnings) {
    const key = `${warning.file} ${warning.kind}`;
    const isPremature = !hasEnded && (warning.kind === 'empty' || warning.kind === 'nothingTold');
    if (isPremature || noted.has(key)) continue;
    noted.add(key);
    const isWaiting = !hasEnded && warning.kind === 'unknownFormat';
    printError(
      `note: ${isWaiting ? liveLogWords.notRecognisedYet(trace.files[warning.file]?.name ?? '') : sourceLineWords.trouble(trace, warning)}`,
    );
  }
  for (const verdict of verdicts) {
    if (verdict.result !== 'undecided' || verdict.why !== 'linesMayBeLate' || noted.has(verdict.check)) continue;
    noted.add(verdict.check);
    printError(`note: ${liveLogWords.undecided(trace, verdict)}`);
  }
  if (!noted.has('interleaved') && trace.why.some(({ coverage }) => coverage.isInterleaved === true)) {
    noted.add('interleaved');
    printError(`note: ${INTERLEAVED_NOTE}`);
  }
}

/** Returns the outcome for all lines, or null if none was recognised. */
export async function checkLiveLogs(
  names: readonly string[],
  importFiles: LogImportFunction,
  isJson: boolean,
  { print, printError, now, onInterrupt, isOutputClosed }: Terminal,
): Promise<LogCheckOutcome | null> {
  const logs = new LiveLogs(importFiles, decodeBytes);
  const tracker = new LiveFindingTracker();
  const noted = new Set<string>();
  const report = ({ trace, verdicts }: CheckedLogs, findings: readonly LiveFinding[]): void => {
    printNewNotes({ trace, verdicts }, logs.status.hasEnded, noted, printError);
    for (const finding of findings)
      print(`${isJson ? JSON.stringify(liveFindingJson(trace, finding)) : formatLiveFinding(trace, finding)}\n`);
  };
  logs.onDiscard = (checked) => report(checked, tracker.flush(checked));

  const inputs = new FollowedInputs(logs, printError);
  let latest = { checked: logs.check(), version: logs.version, nextCheckAt: 0 };
  const reportNews = (): void => {
    const begun = now();
    if (latest.version !== logs.version) {
      if (begun < latest.nextCheckAt) return;
      latest = {
        checked: logs.check(),
        version: logs.version,
        nextCheckAt: now() + Math.min(MAX_PAUSE_MS, PAUSE_FACTOR * (now() - begun)),
      };
    }
    report(latest.checked, tracker.confirmed(latest.checked, begun));
    if (isOutputClosed()) inputs.stop();
  };

  try {
    for (const name of new Set(names)) await inputs.add(name);
    const restoreInterrupt = onInterrupt(() => inputs.stop());
    printError('Following the logs. Ctrl+C stops it.');
    await inputs.run(reportNews).finally(restoreInterrupt);
  } finally {
    inputs.stop();
  }

  const checked = logs.checkFinally();
  const { trace, verdicts } = checked;
  const { status } = logs;
  report(checked, tracker.flush(checked));
  for (const sentence of liveLogWords.omissions(status)) printError(`note: ${sentence}`);
  if (status.discardedViolations.length > 0) {
    printError(liveLogWords.discardedViolations(status));
    return 'violated';
  }
  if (trace.files.every(({ told }) => told === 0) && trace.why.length === 0) return null;
  for (const line of sourceLineWords.summary(trace, verdicts)) printError(line);
  return overallLogOutcome(trace, verdicts);
}
