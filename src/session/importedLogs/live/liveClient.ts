/** Fetches followed logs from the command line's server, and has a worker import each version. */
import { describeWorkerError } from '../../../base/workerError.ts';
import { restoreEventList } from '../transfer.ts';
import { createLogWorker } from '../logReader.ts';
import type { CheckedLiveUpdate, LogWorkerRequest } from '../workerProtocol.ts';
import { LIVE_LOGS_PATH } from './liveProtocol.ts';

/** The pause between two updates, which leaves the page time for the user, and that before another attempt to connect, in ms. */
const UPDATE_PAUSE_MS = 150;
const RETRY_PAUSE_MS = 1000;

/**
 * Yields each new state of the logs, and null whenever the server can't be reached. It goes on after their end, because another
 * command may take over the port. The next version is requested only after the last was handled, so a slow page skips versions.
 * @throws Error if the worker crashes
 */
export async function* fetchLiveUpdates(): AsyncGenerator<CheckedLiveUpdate | null, void> {
  // One worker handles all updates, so that the importer is compiled only once.
  const worker = createLogWorker();
  let failure: Error | undefined;
  let rejectCheck: ((error: Error) => void) | undefined;
  worker.onerror = (event) => {
    event.preventDefault();
    failure = new Error(describeWorkerError(event));
    rejectCheck?.(failure);
  };
  const check = (body: ArrayBuffer): Promise<CheckedLiveUpdate> =>
    new Promise((resolve, reject) => {
      if (failure !== undefined) throw failure;
      rejectCheck = reject;
      worker.onmessage = ({ data }: MessageEvent<CheckedLiveUpdate>) => resolve({ ...data, logs: restoreEventList(data.logs) });
      worker.postMessage({ kind: 'live', body } satisfies LogWorkerRequest, [body]);
    });
  try {
    for (let version = ''; ;) {
      const body = await fetchUpdate(version);
      const update = body === null ? null : await check(body);
      yield update;
      version = update?.version ?? '';
      await new Promise((resolve) => setTimeout(resolve, update === null ? RETRY_PAUSE_MS : UPDATE_PAUSE_MS));
    }
  } finally {
    worker.terminate();
  }
}

async function fetchUpdate(after: string): Promise<ArrayBuffer | null> {
  try {
    const response = await fetch(`.${LIVE_LOGS_PATH}?after=${after}`);
    return response.ok ? await response.arrayBuffer() : null;
  } catch {
    return null;
  }
}
