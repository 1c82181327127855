/** Test helper that checks that exporting a run as a scenario and opening it again gives exactly the same run. */
import { startSameThreadRun, runToEventCount } from '../../hosts/inline/sameThreadHost.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import type { Run } from '../../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import type { Frame } from '../contract/frame.ts';
import { deriveComparisonRun } from './deriveSecondRun.ts';
import { RequestRefusedError } from './cancellableWork.ts';
import { openScenario, exportScenarioText } from './scenarioDocuments.ts';
import { TestPage } from './page.testkit.ts';

/** Both runs are played on for this long, so that differences in state that no view shows come to light too. */
const ONWARD_MS = 80;
const ONWARD_BUDGET_MS = 20;

/**
 * Exports the run of `page` up to its cursor, opens the export on a new page, and describes the first difference between the two.
 * Null if there is none.
 */
export async function findReimportDifference(page: TestPage): Promise<string | null> {
  const { frame } = page.state;
  const text = exportScenarioText(page.engine);
  const reopenedPage = new TestPage();
  try {
    const { remarks = [] } = reopenedPage.applyUpdate(await openScenario(reopenedPage.engine, text, minimalFailureReasonFormatter));
    if (remarks.length !== 1) return `opened with remarks: ${remarks.map(({ fact }) => JSON.stringify(fact)).join(' ')}`;
  } catch (error) {
    if (error instanceof RequestRefusedError) return `it can't be opened: ${JSON.stringify(error.reason)}`;
    throw error;
  }
  reopenedPage.applyUpdate(await reopenedPage.engine.seekEvent(Infinity, Infinity));
  const different =
    eventDifference(eventsUpTo(page, frame.eventCount), eventsUpTo(reopenedPage, Infinity)) ??
    (await hashDifference(page, reopenedPage)) ??
    frameDifference(frame, reopenedPage.state.frame);
  if (different !== null) return different;
  const rerun = await rerunDifference(page);
  if (rerun !== null) return rerun;
  if (exportScenarioText(reopenedPage.engine) !== text) return 'exported once more it is another document';
  return onwardDifference(page, reopenedPage);
}

function eventsUpTo(page: TestPage, last: EventId): readonly TraceEvent[] {
  return page.state.events.filter(({ id }) => id <= last);
}

/** Compares the events that both pages still hold, and describes the first difference. */
function eventDifference(was: readonly TraceEvent[], is: readonly TraceEvent[]): string | null {
  const first = Math.max(was[0]?.id ?? 0, is[0]?.id ?? 0);
  const [before, now] = [was, is].map((events) => events.filter(({ id }) => id >= first).map((event) => JSON.stringify(event)));
  const at = (before ?? []).findIndex((event, i) => event !== now?.[i]);
  if (at >= 0) return `event ${first + at} was ${before?.[at] ?? ''} and is ${now?.[at] ?? 'missing'}`;
  return was.at(-1)?.id === is.at(-1)?.id ? null : `it had ${was.at(-1)?.id ?? 0} events and has ${is.at(-1)?.id ?? 0}`;
}

/** Compares trace hashes: the original run against its replay on one thread, then the original against the reopened run. */
async function hashDifference(page: TestPage, reopenedPage: TestPage): Promise<string | null> {
  const { workers, inline } = page.verify();
  if (workers !== inline) return `its own trace, made again, is another: ${workers} became ${inline}`;
  const { run, endEvents } = page.engine.exportRun();
  const opened = reopenedPage.engine.playedRun();
  const [recorded, reopened] = [hashOf(run, endEvents), hashOf({ ...run, ...opened.setup, commands: opened.commands }, opened.endEvents)];
  return recorded === reopened ? null : `the hash of its trace was ${recorded} and is ${reopened}`;
}

function hashOf(run: Run, events: EventId): string {
  const hash = createTraceHash();
  const { simulation, host } = startSameThreadRun(run, run.commands);
  simulation.onEvent((event) => hashEvent(hash, event));
  runToEventCount(simulation, host, events);
  return traceDigest(hash);
}

const COMPARED_FIELDS: readonly (keyof Frame)[] = [
  'time',
  'eventCount',
  'nodes',
  'committedEver',
  'inFlight',
  'inFlightCount',
  'cuts',
  'network',
  'fsyncMs',
  'requests',
  'clients',
  'operations',
  'invariants',
  'metrics',
];
/** Fields that are only compared at the end of a run. Before the end, the next event may be a recorded command that the export omits. */
const COMPARED_FIELDS_AT_END: readonly (keyof Frame)[] = ['nextEventAt', 'moment'];

function frameDifference(was: Frame, is: Frame): string | null {
  for (const field of was.eventCount < was.endEvents ? COMPARED_FIELDS : [...COMPARED_FIELDS, ...COMPARED_FIELDS_AT_END]) {
    const [before, now] = [asText(was[field]), asText(is[field])];
    if (before !== now) return `${field} was ${before} and is ${now}`;
  }
  return null;
}

/** Serialises a value including the contents of maps, which `JSON.stringify` would omit. */
function asText(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => (part instanceof Map ? [...(part as Map<unknown, unknown>)] : part));
}

/** Checks that deriving a second run with an unchanged setup reproduces the current branch. */
async function rerunDifference(page: TestPage): Promise<string | null> {
  const played = page.engine.playedRun();
  const { commands, refused, endEvents } = await deriveComparisonRun(played, played.setup, page.engine.work);
  const was = `${played.endEvents} events, ${JSON.stringify(played.commands)}`;
  const is = `${endEvents} events, ${JSON.stringify(commands)}`;
  return was === is && refused.length === 0 ? null : `opened again without a change, it was ${was} and is ${is}`;
}

async function onwardDifference(page: TestPage, reopenedPage: TestPage): Promise<string | null> {
  const after = page.state.frame.eventCount;
  for (const one of [page, reopenedPage]) {
    const { time } = one.state.frame;
    // The exported run may have recorded events after the cursor. A command starts a new branch without them.
    await one.command({ type: 'heal', links: null }, time);
    one.applyUpdate(await one.engine.advance(time + ONWARD_MS, ONWARD_BUDGET_MS));
  }
  const onward = (one: TestPage): TraceEvent[] => one.state.events.filter(({ id }) => id > after);
  const different = eventDifference(onward(page), onward(reopenedPage)) ?? frameDifference(page.state.frame, reopenedPage.state.frame);
  return different === null ? null : `played on, ${different}`;
}
