// Dispatches the page's requests to the engine (the object that owns the simulated run), and turns results and errors into
// replies. src/engineWorker.ts and src/sandboxWorker.ts connect this module to a worker's messages.

import { assert, formatErrorWithStack, unreachable } from '../../base/assert.ts';
import type { FailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { LimitReached } from '../../simulation/limits.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type {
  EngineReply,
  NumberedEngineRequest,
  EngineUpdate,
  DecodedEngineReply,
  EngineUpdateRequest,
} from '../contract/engineProtocol.ts';
import { EngineUpdateCodec } from '../contract/updateCodec.ts';
import type { Engine } from './engine.ts';
import { WorkCancelledError, RequestRefusedError } from './cancellableWork.ts';

/** Loads the messages for the scenario runner's reports. They are only needed once a scenario document is opened or checked. */
export type FailureFormatterLoader = () => Promise<FailureReasonFormatter>;

/**
 * Handles the requests that only the sandboxed simulation worker, which runs user code, supports, and returns null for all
 * others. It is passed in so that the regular simulation worker doesn't have to bundle that code.
 */
export type UserCodeRequestHandler = (call: NumberedEngineRequest) => Promise<DecodedEngineReply> | null;

/**
 * Returns the function with which the simulation worker handles the page's calls, one at a time and in order of arrival. While a
 * long call is running, its progress is reported through `sendProgress`.
 */
export function createEngineRequestHandler(
  engine: Engine,
  sendProgress: (answer: EngineReply) => void,
  loadWording: FailureFormatterLoader,
  handleUserCode?: UserCodeRequestHandler,
): (call: NumberedEngineRequest) => Promise<EngineReply> {
  let previousCall: Promise<unknown> = Promise.resolve();
  const known = new EngineUpdateCodec();
  return (call) => {
    const answer = previousCall.then(async (): Promise<EngineReply> => {
      const reply = await runCall(engine, call, sendProgress, () => handleUserCode?.(call) ?? dispatchRequest(engine, call, loadWording));
      return 'update' in reply ? { ...reply, update: known.encode(reply.update) } : reply;
    });
    previousCall = answer;
    return answer;
  };
}

async function runCall(
  engine: Engine,
  { call }: NumberedEngineRequest,
  sendProgress: (answer: EngineReply) => void,
  work: () => Promise<DecodedEngineReply>,
): Promise<DecodedEngineReply> {
  const onProgress = (progress: WorkProgress): void => {
    sendProgress({ call, progress });
  };
  try {
    return await engine.work.runCall(call, onProgress, work);
  } catch (error) {
    if (error instanceof WorkCancelledError) return { call, cancelled: true };
    if (error instanceof RequestRefusedError) return { call, refused: error.reason };
    if (error instanceof LimitReached) return { call, refused: error.limit };
    return { call, failed: formatErrorWithStack(error) };
  }
}

async function dispatchRequest(
  engine: Engine,
  { call, request }: NumberedEngineRequest,
  loadWording: FailureFormatterLoader,
): Promise<DecodedEngineReply> {
  if (request.op === 'export') return { call, exported: (await loadScenarioDocuments()).exportScenarioText(engine, request.told) };
  if (request.op === 'schedule')
    return { call, exported: await (await loadScenarioDocuments()).exportStepwiseScenarioText(engine, request.event) };
  if (request.op === 'played') return { call, played: engine.playedRun() };
  if (request.op === 'foresee') {
    const { dryRunHypotheticalInput } = await loadDryRun();
    return { call, foreseen: request.what.map((each) => dryRunHypotheticalInput(engine.simulation, each, request.time)) };
  }
  if (request.op === 'eventWith')
    return { call, other: (await loadDryRun()).replayEventWithBug(engine.history, request.event, request.bug) };
  if (request.op === 'inspect')
    return { call, inspected: await (await import('./inspect.ts')).answerRunQuery(engine, request.question, loadWording) };
  if (request.op === 'handlerRun') return { call, ran: null };
  assert(request.op !== 'remake', 'only the sandbox runs code');
  return { call, update: await dispatchUpdateRequest(engine, request, loadWording) };
}

async function dispatchUpdateRequest(
  engine: Engine,
  request: Exclude<EngineUpdateRequest, { op: 'remake' }>,
  loadWording: FailureFormatterLoader,
): Promise<EngineUpdate> {
  const recorder = async () => new (await import('./recorder.ts')).EngineRecorder(engine, await loadWording());
  switch (request.op) {
    case 'open':
      return engine.open(request);
    case 'scenario': {
      const [{ openScenario }, wording] = await Promise.all([loadScenarioDocuments(), loadWording()]);
      return openScenario(engine, request.text, wording);
    }
    case 'advance':
      return engine.advance(request.until, request.budgetMs, request.lastEvent);
    case 'step':
      return engine.step(request.node);
    case 'stepTo':
      return request.back ? engine.stepBackTo(request.grain) : engine.stepTo(request.grain);
    case 'seekTime':
      return engine.seekTime(request.time);
    case 'seekEvent':
      return engine.seekEvent(request.event, request.time);
    case 'commands':
      return (engine.story?.recording ? await recorder() : engine).applyCommands(request.given);
    case 'record':
      return (await recorder()).change(request.change);
    case 'part':
      return engine.branchAtCursor(request.time);
    case 'branch':
      return engine.switchBranch(request.branch);
    case 'twin':
      return openSecondRun(engine, request, loadWording);
    case 'follow':
      return engine.followMoment(request.moment);
    case 'reopen':
      return (request.run.story?.recording ? await recorder() : engine).reopen(request.run);
    case 'tend':
      return engine.crashLostNodes();
    default:
      return unreachable(request);
  }
}

async function openSecondRun(
  engine: Engine,
  request: Extract<EngineUpdateRequest, { op: 'twin' }>,
  loadWording: FailureFormatterLoader,
): Promise<EngineUpdate> {
  const { run, setup, steps } = request;
  const own = steps && (await (await import('./separateSteps.ts')).resolveComparedSteps(request, steps, engine.work, await loadWording()));
  const { commands, results, refused, endEvents } = await (await loadSecondRun()).deriveComparisonRun(run, setup, engine.work, own);
  const update = await engine.open({ setup, title: run.title, commands, until: { time: run.endTime, events: endEvents } });
  return { ...update, results, refused, ...(own && { separate: own.separate }) };
}

// The modules below aren't needed for the first paint, so they are loaded lazily and the first run appears sooner. They are
// prefetched after the first reply, because the user must be able to save a run even if the server has gone away by then.

/** Loads the module that opens and exports scenario documents. */
function loadScenarioDocuments(): Promise<typeof import('./scenarioDocuments.ts')> {
  return import('./scenarioDocuments.ts');
}

/** Loads the module that checks whether a scenario document can express a command. */
function loadExportabilityChecker(): Promise<typeof import('../../scenarios/exportable.ts')> {
  return import('../../scenarios/exportable.ts');
}

/** Loads the module for dry runs. */
function loadDryRun(): Promise<typeof import('./dryRun.ts')> {
  return import('./dryRun.ts');
}

/** Loads the module that derives the second run of a comparison. */
function loadSecondRun(): Promise<typeof import('./deriveSecondRun.ts')> {
  return import('./deriveSecondRun.ts');
}

/** Prefetches the simulation worker's lazily loaded modules, so that they are available if the web server becomes unreachable. */
export async function prefetchLazyModules(): Promise<void> {
  await Promise.all([loadScenarioDocuments(), loadExportabilityChecker(), loadDryRun(), loadSecondRun(), import('./prepareSavedRun.ts')]);
}
