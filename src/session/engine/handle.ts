/** One request of the page, answered by the engine. The worker around it is src/engineWorker.ts. */
import { assert, unreachable } from '../../base/assert.ts';
import { reportOf } from '../../base/thrown.ts';
import type { Wording } from '../../scenarios/wording.ts';
import { LimitReached } from '../../simulation/limits.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import { KnownRun } from '../contract/knownRun.ts';
import type { EngineAnswer, EngineCall, EngineUpdate, HeardAnswer, UpdateRequest } from '../contract/engineProtocol.ts';
import type { Engine } from './engine.ts';
import { deriving, documents, foreseeing } from './lateCode.ts';
import { Cancelled } from './longWork.ts';
import { Refusal } from './engineRefusal.ts';

/** What scenarios' reasons read as is fetched when a document is opened. */
export type FetchWording = () => Promise<Wording>;

/** What only an engine in the sandbox is asked. The usual one does without that code. */
export type AnswerAboutCode = (call: EngineCall) => Promise<HeardAnswer> | null;

/** Answers calls one after the other, in the order they come; `tell` is how the page hears, before the answer, how far a long one is. */
export function createHandler(
  engine: Engine,
  tell: (answer: EngineAnswer) => void,
  words: FetchWording,
  aboutCode?: AnswerAboutCode,
): (call: EngineCall) => Promise<EngineAnswer> {
  let before: Promise<unknown> = Promise.resolve();
  const known = new KnownRun();
  return (call) => {
    const answer = before.then(async (): Promise<EngineAnswer> => {
      const whole = await answerOne(engine, call, tell, () => aboutCode?.(call) ?? answerTo(engine, call, words));
      return 'update' in whole ? { ...whole, update: known.tell(whole.update) } : whole;
    });
    before = answer;
    return answer;
  };
}

async function answerOne(
  engine: Engine,
  { call }: EngineCall,
  tell: (answer: EngineAnswer) => void,
  work: () => Promise<HeardAnswer>,
): Promise<HeardAnswer> {
  const say = (progress: WorkProgress): void => {
    tell({ call, progress });
  };
  try {
    return await engine.work.of(call, say, work);
  } catch (error) {
    if (error instanceof Cancelled) return { call, cancelled: true };
    if (error instanceof Refusal) return { call, refused: error.reason };
    if (error instanceof LimitReached) return { call, refused: error.limit };
    return { call, failed: reportOf(error) };
  }
}

async function answerTo(engine: Engine, { call, request }: EngineCall, words: FetchWording): Promise<HeardAnswer> {
  if (request.op === 'export') return { call, exported: (await documents()).scenarioText(engine, request.told) };
  if (request.op === 'schedule') return { call, exported: await (await documents()).scheduleText(engine, request.event) };
  if (request.op === 'played') return { call, played: engine.played() };
  if (request.op === 'foresee') {
    const { foresee } = await foreseeing();
    return { call, foreseen: request.what.map((each) => foresee(engine.simulation, each, request.time)) };
  }
  if (request.op === 'eventWith') return { call, other: (await foreseeing()).eventWith(engine.history, request.event, request.bug) };
  if (request.op === 'handlerRun') return { call, ran: null };
  assert(request.op !== 'remake', 'only the sandbox runs code');
  return { call, update: await update(engine, request, words) };
}

async function update(engine: Engine, request: Exclude<UpdateRequest, { op: 'remake' }>, words: FetchWording): Promise<EngineUpdate> {
  switch (request.op) {
    case 'open':
      return engine.open(request);
    case 'scenario':
      return (await documents()).openScenario(engine, request.text, await words());
    case 'advance':
      return engine.advance(request.until, request.budgetMs);
    case 'step':
      return engine.step(request.node);
    case 'stepTo':
      return request.back ? engine.stepBackTo(request.grain) : engine.stepTo(request.grain);
    case 'seekTime':
      return engine.seekTime(request.time);
    case 'seekEvent':
      return engine.seekEvent(request.event, request.time);
    case 'commands':
      return engine.commands(request.given);
    case 'part':
      return engine.part();
    case 'branch':
      return engine.switchBranch(request.branch);
    case 'twin':
      return openSecondRun(engine, request);
    case 'follow':
      return engine.follow(request.moment);
    case 'reopen':
      return engine.reopen(request.run);
    case 'tend':
      return engine.crashLost();
    default:
      return unreachable(request);
  }
}

async function openSecondRun(engine: Engine, { run, setup }: Extract<UpdateRequest, { op: 'twin' }>): Promise<EngineUpdate> {
  const { commands, results, refused, endEvents } = await (await deriving()).deriveSecondRun(run, setup, engine.work);
  const update = await engine.open({ setup, title: run.title, commands, until: { time: run.endTime, events: endEvents } });
  return { ...update, results, refused };
}
