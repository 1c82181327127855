/**
 * Every worker of the sandbox: the engine of a run with code, each of its nodes, one that does jobs, or one side of a grading. The only
 * threads of the page on which people's code runs.
 * A composition root like engineWorker.ts, built into one classic script (tools/sandbox.mjs).
 */
import { allowCode, type NodeProgram } from './hosts/nodeProgram.ts';
import { createNodeProcess } from './hosts/worker/nodeProcess.ts';
import type { PortHandover, ToNode } from './hosts/worker/protocol.ts';
import { WorkerHost } from './hosts/worker/workerHost.ts';
import { serveGrading } from './grader/grading/gradingThread.ts';
import { freezeBuiltIns } from './userCode/frozenBuiltIns.ts';
import { runCode } from './userCode/runCode.ts';
import type { EngineAnswer, EngineCall, EngineCancel, EnginePing } from './session/contract/engineProtocol.ts';
import { Engine } from './session/engine/engine.ts';
import { answerAboutCode } from './session/engine/handlerRun.ts';
import { createHandler } from './session/engine/handle.ts';
import { type JobOrder, jobTable, serveJobs } from './session/sandbox/jobTable.ts';
import { probeWork, untilProbed } from './hosts/worker/probe.ts';
import { wording } from './i18n/en/steps.ts';

const ALIVE_MS = 200;
/** Between one second and one and a half. */
const STEP_BEATS = 3;

const now = (): number => performance.now();

const NodeWorker = Worker;
const script = self.location.href;

// What the frame and its policy leave open. WebKit gives even a worker without an origin a cache, and further workers would have it again.
// Messages to the frame would keep its thread busy, which in some browsers is the page's.
for (let scope: object | null = self; scope !== null; scope = Reflect.getPrototypeOf(scope)) {
  for (const name of ['caches', 'Worker', 'postMessage']) Reflect.deleteProperty(scope, name);
}

// Browsers slow down the timers of frames that nobody sees, but not their messages.
const turns = new MessageChannel();
const breathe = (): Promise<void> =>
  new Promise((turned) => {
    turns.port1.onmessage = () => turned();
    turns.port2.postMessage(null);
  });

/** Lets code run on this thread. Each step that comes back is a sign of life, so only a single step can count as stuck, and long work never. */
function runsCode(port: MessagePort): () => void {
  let saidAt = -Infinity;
  const alive = (): void => {
    if (now() - saidAt < ALIVE_MS) return;
    saidAt = now();
    port.postMessage(null);
  };
  allowCode((code, rules): NodeProgram => {
    const program = runCode(code, rules);
    return {
      create: (start) => program.create(start),
      step: (node, input) => {
        alive();
        return program.step(node, input);
      },
    };
  });
  alive();
  return alive;
}

function beEngine(port: MessagePort): void {
  const alive = runsCode(port);
  const say = (answer: EngineAnswer): void => port.postMessage(answer);
  const start = (name: string): Worker => new NodeWorker(script, { name });
  // One host for all runs, so that the nodes' workers are warm when the code changes.
  const host = new WorkerHost([], () => say({ lost: true }), { start, stepBeats: STEP_BEATS, mayBeSlow: untilProbed(start) });
  const engine = new Engine((bugs) => host.reusedFor(bugs), now, breathe);
  const answer = createHandler(engine, say, () => Promise.resolve(wording), answerAboutCode(engine));
  port.onmessage = ({ data }: MessageEvent<EngineCall | EngineCancel | EnginePing>) => {
    if ('ping' in data) say({ alive: true });
    else if ('cancel' in data) engine.work.cancel(data.cancel);
    else {
      // It may have to wait for a node's worker.
      const waiting = setInterval(alive, ALIVE_MS);
      void answer(data)
        .then(say)
        .catch(reportError)
        .finally(() => clearInterval(waiting));
    }
  };
}

function doJobs(port: MessagePort): void {
  const alive = runsCode(port);
  const hear = serveJobs(jobTable, { say: (report) => port.postMessage(report), now, breathe: () => (alive(), breathe()) });
  port.onmessage = ({ data }: MessageEvent<JobOrder>) => hear(data);
}

function beGrading(role: 'answer' | 'grader', port: MessagePort): void {
  const serve = serveGrading(role);
  port.onmessage = ({ data }: MessageEvent<unknown>) => port.postMessage(serve(data));
}

function beNode(port: MessagePort): void {
  allowCode(runCode);
  const answer = createNodeProcess();
  port.onmessage = ({ data }: MessageEvent<ToNode>) => port.postMessage(answer(data));
}

// A promise of somebody's code that is rejected, such as that of a refused fetch, harms nothing here.
self.addEventListener('unhandledrejection', (event) => event.preventDefault());

self.addEventListener(
  'message',
  ({ data: { port, role } }: MessageEvent<PortHandover & { readonly role?: string }>) => {
    if (role === 'probe') return port.postMessage(probeWork());
    if (role === 'answer' || role === 'grader') return beGrading(role, port);
    freezeBuiltIns();
    if (role === 'engine') return beEngine(port);
    return role === 'jobs' ? doJobs(port) : beNode(port);
  },
  { once: true },
);
