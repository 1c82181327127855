/**
 * The network worker: holds the simulation and a port to every node's worker. A second composition root beside main.tsx,
 * as it gives the engine the words of the scenario format, which stand above it.
 */
import './session/page/channel/ownScripts.ts';
import type { EngineAnswer, EngineCall, EngineCancel, EnginePing } from './session/contract/engineProtocol.ts';
import { WorkerHost } from './hosts/worker/workerHost.ts';
import type { Wording } from './scenarios/decodedScenario.ts';
import { Engine } from './session/engine/engine.ts';
import { createHandler, fetchLateCode } from './session/engine/handle.ts';

const say = (answer: EngineAnswer): void => {
  self.postMessage(answer);
};
const engine = new Engine(
  (bugs) =>
    new WorkerHost(bugs, () => {
      say({ lost: true });
    }),
  () => performance.now(),
  () => new Promise((turned) => setTimeout(turned)),
);
const wording = async (): Promise<Wording> => (await import('./i18n/en/steps.ts')).wording;
const answer = createHandler(engine, say, wording);

// What nobody caught is told to the page, promises included.
self.addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  reportError(event.reason);
});

/** After its first answer the page draws its first picture, and needs the processor for that. A call that needs later code fetches it itself. */
const FETCH_AFTER_MS = 250;
let fetching = false;

function fetchLater(): void {
  if (fetching) return;
  fetching = true;
  // What can't be fetched now is asked for again after the next answer.
  setTimeout(() => void Promise.all([fetchLateCode(), wording()]).catch(() => (fetching = false)), FETCH_AFTER_MS);
}

self.onmessage = ({ data }: MessageEvent<EngineCall | EngineCancel | EnginePing>) => {
  if ('ping' in data) say({ alive: true });
  else if ('cancel' in data) engine.work.cancel(data.cancel);
  else void answer(data).then(say).then(fetchLater);
};
