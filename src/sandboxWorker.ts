/**
 * Entry point of every worker in the sandbox. These workers are the only threads of the page that execute user code.
 *
 * The first message assigns the worker its role: simulating a run with user code, running one of that run's nodes, running
 * one-off jobs, either executing or judging code that is being graded, or measuring CPU speed. Like engineWorker.ts this is a
 * composition root. tools/sandbox.mjs builds it into a single classic script.
 */
import { allowUserCode, type NodeProgram } from './hosts/nodeProgram.ts';
import { createNodeWorkerHandler } from './hosts/worker/nodeProcess.ts';
import type { MessagePortHandover, NodeWorkerRequest } from './hosts/worker/protocol.ts';
import { freezeBuiltIns } from './userCode/frozenBuiltIns.ts';
import { createUserCodeProgram } from './userCode/userCodeProgram.ts';
import type { EngineReply, NumberedEngineRequest, EngineCancelMessage, EnginePing } from './session/contract/engineProtocol.ts';
import type { JobRequest } from './session/sandbox/jobTable.ts';
import { runCpuSpeedProbe, createSlowWorkerCheck } from './hosts/worker/probe.ts';

/** Evaluates the modules that a node doesn't need. They are part of the same script, so nothing is fetched. */
async function loadServices() {
  const { WorkerHost } = await import('./hosts/worker/workerHost.ts');
  const { createGradingMessageHandler } = await import('./grader/grading/gradingThread.ts');
  const { Engine } = await import('./session/engine/engine.ts');
  const { createUserCodeHandler } = await import('./session/engine/handlerRun.ts');
  const { createEngineRequestHandler } = await import('./session/engine/requestHandler.ts');
  const { englishScenarioReasonFormatter } = await import('./i18n/en/scenarioReasons.ts');
  const { sandboxJobsByName, createJobHandler } = await import('./session/sandbox/jobTable.ts');
  return {
    WorkerHost,
    createGradingMessageHandler,
    Engine,
    createUserCodeHandler,
    createEngineRequestHandler,
    englishScenarioReasonFormatter,
    sandboxJobsByName,
    createJobHandler,
  };
}

type Services = Awaited<ReturnType<typeof loadServices>>;

const ALIVE_INTERVAL_MS = 200;
/** Number of 500 ms timer beats after which a node's step counts as stuck, which amounts to 1 to 1.5 seconds. */
const STEP_TIMEOUT_BEATS = 3;

const now = (): number => performance.now();

const NodeWorker = Worker;
const script = self.location.href;

// Remove the globals that the sandbox frame and its content policy leave accessible. WebKit gives `caches` even to a worker
// without an origin, and a nested `Worker` would get it back. `postMessage` could flood the frame's thread, which in some
// browsers is also the page's thread.
for (let scope: object | null = self; scope !== null; scope = Reflect.getPrototypeOf(scope)) {
  for (const name of ['caches', 'Worker', 'postMessage']) Reflect.deleteProperty(scope, name);
}

// Yield through a message channel: browsers throttle timers in invisible frames, but not messages.
const yieldChannel = new MessageChannel();
const yieldToEventLoop = (): Promise<void> =>
  new Promise((resolve) => {
    yieldChannel.port1.onmessage = () => resolve();
    yieldChannel.port2.postMessage(null);
  });

/**
 * Allows user code to run on this thread, and returns a function that sends a rate-limited liveness signal over `port`. Every
 * node step also sends that signal, so only a single step that never returns counts as stuck, and long work made of many steps
 * never does.
 */
function enableUserCode(port: MessagePort): () => void {
  let lastSignalAt = -Infinity;
  const signalAlive = (): void => {
    if (now() - lastSignalAt < ALIVE_INTERVAL_MS) return;
    lastSignalAt = now();
    port.postMessage(null);
  };
  allowUserCode((code, rules): NodeProgram => {
    const program = createUserCodeProgram(code, rules);
    return {
      create: (start) => program.create(start),
      step: (node, input) => {
        signalAlive();
        return program.step(node, input);
      },
      rulesWith: (rule) => program.rulesWith(rule),
    };
  });
  signalAlive();
  return signalAlive;
}

function serveAsEngine(port: MessagePort, services: Services): void {
  const { Engine, WorkerHost, createEngineRequestHandler, createUserCodeHandler, englishScenarioReasonFormatter } = services;
  const signalAlive = enableUserCode(port);
  const postToPage = (answer: EngineReply): void => port.postMessage(answer);
  const start = (name: string): Worker => new NodeWorker(script, { name });
  const host = new WorkerHost(() => postToPage({ lost: true }), {
    start,
    stepTimeoutBeats: STEP_TIMEOUT_BEATS,
    mayBeSlow: createSlowWorkerCheck(start),
  });
  const engine = new Engine((cluster) => host.reuseForRun(cluster), now, yieldToEventLoop);
  const answer = createEngineRequestHandler(
    engine,
    postToPage,
    () => Promise.resolve(englishScenarioReasonFormatter),
    createUserCodeHandler(engine),
  );
  port.onmessage = ({ data }: MessageEvent<NumberedEngineRequest | EngineCancelMessage | EnginePing>) => {
    if ('ping' in data) postToPage({ alive: true });
    else if ('cancel' in data) engine.work.cancel(data.cancel);
    else {
      // Keep signalling liveness, because the call may have to wait for a node's worker.
      const waiting = setInterval(signalAlive, ALIVE_INTERVAL_MS);
      void answer(data)
        .then(postToPage)
        .catch(reportError)
        .finally(() => clearInterval(waiting));
    }
  };
}

function serveAsJobRunner(port: MessagePort, { createJobHandler, sandboxJobsByName, englishScenarioReasonFormatter }: Services): void {
  const signalAlive = enableUserCode(port);
  const handleOrder = createJobHandler(sandboxJobsByName, {
    postReport: (report) => port.postMessage(report),
    now,
    wording: englishScenarioReasonFormatter,
    yieldToEventLoop: () => (signalAlive(), yieldToEventLoop()),
  });
  port.onmessage = ({ data }: MessageEvent<JobRequest>) => handleOrder(data);
}

function serveAsGradingSide(role: 'answer' | 'grader', port: MessagePort, { createGradingMessageHandler }: Services): void {
  const serve = createGradingMessageHandler(role);
  port.onmessage = ({ data }: MessageEvent<unknown>) => port.postMessage(serve(data));
}

function serveAsNode(port: MessagePort): void {
  allowUserCode(createUserCodeProgram);
  const answer = createNodeWorkerHandler();
  port.onmessage = ({ data }: MessageEvent<NodeWorkerRequest>) => port.postMessage(answer(data));
}

/** A node's worker is started without a role. Messages wait in `port` until it has a listener. */
async function takeRole(role: string | undefined, port: MessagePort): Promise<void> {
  if (role === undefined) {
    freezeBuiltIns();
    return serveAsNode(port);
  }
  // A probe loads the services too, because it must take longer than the start of any healthy worker.
  const services = await loadServices();
  if (role === 'probe') return port.postMessage(runCpuSpeedProbe());
  if (role === 'answer' || role === 'grader') return serveAsGradingSide(role, port, services);
  freezeBuiltIns();
  return role === 'engine' ? serveAsEngine(port, services) : serveAsJobRunner(port, services);
}

// Ignore promises that user code leaves rejected, such as that of a blocked `fetch`. They are harmless here.
self.addEventListener('unhandledrejection', (event) => event.preventDefault());

self.addEventListener(
  'message',
  ({ data: { port, role } }: MessageEvent<MessagePortHandover & { readonly role?: string }>) => {
    takeRole(role, port).catch(reportError);
  },
  { once: true },
);
