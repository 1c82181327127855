/**
 * Entry point of the network worker, the thread that runs the simulation and holds a port to every node's worker. It creates the
 * engine and answers the page's calls, pings and cancellations.
 *
 * Like main.tsx, this is a composition root: it supplies the engine with the messages of the scenario format, which live in a
 * higher layer that the engine may not import.
 */
import './session/page/channel/trustedTypes.ts';
import type { EngineReply, NumberedEngineRequest, EngineCancelMessage, EnginePing } from './session/contract/engineProtocol.ts';
import { WorkerHost } from './hosts/worker/workerHost.ts';
import type { FailureReasonFormatter } from './scenarios/decodedScenario.ts';
import { Engine } from './session/engine/engine.ts';
import { createEngineRequestHandler, prefetchLazyModules } from './session/engine/requestHandler.ts';

const postToPage = (answer: EngineReply): void => {
  self.postMessage(answer);
};
const host = new WorkerHost(() => postToPage({ lost: true }));
const engine = new Engine(
  (cluster) => host.reuseForRun(cluster),
  () => performance.now(),
  () => new Promise((resolve) => setTimeout(resolve)),
);
const loadWording = async (): Promise<FailureReasonFormatter> =>
  (await import('./i18n/en/scenarioReasons.ts')).englishScenarioReasonFormatter;
const handleCall = createEngineRequestHandler(engine, postToPage, loadWording);

// Turn unhandled rejections into worker errors, so that the page learns about them too.
self.addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  reportError(event.reason);
});

/**
 * Delay between the first reply and prefetching the lazily loaded modules. The page needs the CPU for its first paint in that
 * time. A call that needs one of these modules sooner imports it itself.
 */
const PREFETCH_DELAY_MS = 250;
let prefetchStarted = false;

function schedulePrefetch(): void {
  if (prefetchStarted) return;
  prefetchStarted = true;
  // If the download fails, try again after the next reply.
  setTimeout(() => void Promise.all([prefetchLazyModules(), loadWording()]).catch(() => (prefetchStarted = false)), PREFETCH_DELAY_MS);
}

self.onmessage = ({ data }: MessageEvent<NumberedEngineRequest | EngineCancelMessage | EnginePing>) => {
  if ('ping' in data) postToPage({ alive: true });
  else if ('cancel' in data) engine.work.cancel(data.cancel);
  else void handleCall(data).then(postToPage).then(schedulePrefetch);
};
