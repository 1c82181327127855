/** Keeps the open logs up to date while the command line follows them. */
import { countOmittedLines } from '../../../importers/live/snapshot.ts';
import { fetchLiveUpdates } from '../../../session/importedLogs/live/liveClient.ts';
import { findSameChange, onlyAddsLines, selectLatestChange } from '../../../session/importedLogs/live/liveSelection.ts';
import { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import type { CheckedLiveUpdate } from '../../../session/importedLogs/workerProtocol.ts';
import { importedLogsStore, type LiveLogsState, type PageLogRequest } from './importedLogsStore.ts';

export const isLivePage = (): boolean => new URLSearchParams(location.search).get('handed') === 'live';

interface Following {
  /** Resolves after the first attempt to connect, to whether logs are open. */
  readonly opened: Promise<boolean>;
  /** Resolves at the end, to whether the input should be opened as a file. Rejects if it can't be followed. */
  readonly opensAsFile: Promise<boolean>;
}

let following: Following | undefined;

/** Starts following, unless that has happened. It ends if the input isn't a log, or when the user opens other logs. */
export function followLiveLogs(): Following {
  if (following !== undefined) return following;
  const { promise: opened, resolve: resolveOpened } = Promise.withResolvers<boolean>();
  following = { opened, opensAsFile: receiveUpdates(() => resolveOpened(true)).finally(() => resolveOpened(false)) };
  return following;
}

async function receiveUpdates(onShown: () => void): Promise<boolean> {
  try {
    for await (const update of fetchLiveUpdates()) {
      const { live, logs, showsRun } = importedLogsStore.getState();
      if (live === null && logs !== null) return false;
      if (update === null) {
        if (live === null) throw new Error('the server follows no logs');
        changeLiveState({ isConnected: false });
        continue;
      }
      // The lines that the user is looking at may be missing from the update.
      const isHeld = live !== null && (showsRun || (!live.isAtNow && !onlyAddsLines(live.shown, update)));
      if (isHeld || update.opensAsFile) changeLiveState({ latest: update, isConnected: true });
      else show({ shown: update, latest: update, isConnected: true, isAtNow: live?.isAtNow ?? true });
      if (update.opensAsFile) return true;
      onShown();
    }
    return false;
  } catch (error) {
    changeLiveState({ isConnected: false });
    throw error;
  }
}

function changeLiveState(changed: Partial<LiveLogsState>): void {
  importedLogsStore.setState(({ live }) => ({ live: live && { ...live, ...changed } }));
}

export function returnToNow(): void {
  const { live } = importedLogsStore.getState();
  if (live !== null) show({ ...live, shown: live.latest, isAtNow: true });
}

function show(live: LiveLogsState): void {
  const { leaderSelection: before, selectedLine, tab } = importedLogsStore.getState();
  const { trace } = live.shown.logs;
  const selection = live.isAtNow || before === null ? selectLatestChange(trace) : findSameChange(trace, before);
  const { file, line } = live.isAtNow ? (trace.events.at(-1) ?? trace.operations.at(-1)?.asked ?? { file: 0, line: 1 }) : selectedLine;
  importedLogsStore.setState({
    live,
    logs: new ImportedLogs(live.shown.logs),
    request: requestOf(live.shown),
    selectedLine: { file, line },
    leaderSelection: selection && { ...selection, showsAllLines: before?.showsAllLines ?? false },
    tab: selection === null ? 'verdicts' : before === null ? 'leader' : tab,
    showsRun: false,
  });
}

/** Returns the files for reading them again with other settings. That needs all of their lines. */
function requestOf({ status, logs: { trace, texts } }: CheckedLiveUpdate): PageLogRequest | null {
  if (!status.hasEnded || countOmittedLines(status) > 0) return null;
  const files = trace.files.map(({ name }, i) => new File([texts[i] as Uint8Array<ArrayBuffer>], name));
  return { files, choices: files.map(() => ({})), range: null, lab: null };
}
