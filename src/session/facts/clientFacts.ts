/**
 * Derives what each automatic client is doing at the current playback position: which node it is talking to, which message is in
 * flight, and whether something was lost or timed out (paper §8, dissertation §6.3).
 */
import { unreachable } from '../../base/assert.ts';
import type { ClientId, NodeId } from '../../raft/types.ts';
import type { AutoClientState, ClientOperation, AutoClientStep } from '../../trace/client.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { Frame } from '../contract/frame.ts';

/** A request or a reply travelling between a client and a node. `from` and `to` are its departure and arrival times in virtual ms. */
export interface ClientMessageTrip {
  readonly what: 'request' | 'answer';
  readonly from: VirtualMs;
  readonly to: VirtualMs;
  /** True if the message will never arrive. */
  readonly lost: boolean;
  /** True for a reply that reports success. */
  readonly good: boolean;
}

/** The current activity of an automatic client. `attempt` counts from 1. */
export type AutoClientActivity =
  | { readonly kind: 'begins' | 'done' | 'stopped' | 'sessionExpired' }
  /** The client is waiting to retry at `node`. `late` means that its last attempt timed out. */
  | { readonly kind: 'next'; readonly node: NodeId; readonly late: boolean }
  /** The client is sending a request. `redirected` means that another node referred it to `node`. */
  | { readonly kind: 'asks'; readonly node: NodeId; readonly attempt: number; readonly redirected: boolean }
  | { readonly kind: 'waits'; readonly node: NodeId; readonly attempt: number }
  | { readonly kind: 'requestLost' | 'answerLost'; readonly attempt: number }
  | { readonly kind: 'hears'; readonly node: NodeId; readonly good: boolean };

/** The data needed to draw one automatic client. */
export interface AutoClientDisplayData {
  readonly id: ClientId;
  /** The client's current or most recent operation. Null before its first one. */
  readonly operation: ClientOperation | null;
  /** The node that the client is currently talking to, if any. */
  readonly asking: NodeId | null;
  readonly doing: AutoClientActivity;
  /** `late` means that no reply came in time; the client cannot know whether a message was lost. */
  readonly tone: 'plain' | 'done' | 'late' | 'lost';
  readonly journey: ClientMessageTrip | null;
}

/** The number of events searched backwards for a client's last steps. */
const MAX_LOOK_BACK_EVENTS = 3000;

/**
 * Returns the display data of every automatic client (a simulated client that keeps sending requests) that has started, in
 * starting order.
 */
export function buildAutoClientDisplays(frame: Frame, events: readonly TraceEvent[]): AutoClientDisplayData[] {
  if (frame.clients.length === 0) return [];
  return frame.clients.map((client) => buildClientView(client, frame, lastTwoSteps(client.id, frame, events)));
}

function buildClientView(client: AutoClientState, frame: Frame, [last, before]: readonly AutoClientStep[]): AutoClientDisplayData {
  const { id, phase, target } = client;
  const { first, list } = frame.operations;
  const operation = client.operation === null ? null : (list[client.operation - first] ?? null);
  const view = { id, operation, asking: null, journey: null, tone: 'plain' } as const;
  switch (phase) {
    case 'stopped':
      return {
        ...view,
        doing: { kind: last?.did === 'hears' && last.reply?.reason?.kind === 'sessionExpired' ? 'sessionExpired' : 'stopped' },
      };
    case 'thinks':
      return { ...view, ...restingState(operation, last, target) };
    case 'sends':
      return { ...view, asking: target, doing: sendingActivity(client, operation, before), journey: requestTrip(client, false) };
    case 'waits':
      return { ...view, asking: target, ...waitingState(client, operation, requestOf(client, frame)) };
    case 'hears': {
      const request = requestOf(client, frame);
      const good = request?.status === 'ok';
      const journey = {
        what: 'answer',
        from: request?.resolvedAt ?? frame.time,
        to: client.wakeAt ?? frame.time,
        lost: false,
        good,
      } as const;
      return { ...view, asking: target, doing: { kind: 'hears', node: target, good }, journey };
    }
    default:
      return unreachable(phase);
  }
}

function restingState(
  operation: ClientOperation | null,
  last: AutoClientStep | undefined,
  next: NodeId,
): Pick<AutoClientDisplayData, 'doing' | 'tone'> {
  if (operation === null) return { doing: { kind: 'begins' }, tone: 'plain' };
  if (operation.outcome !== 'open') return { doing: { kind: 'done' }, tone: 'done' };
  const late = last?.did === 'timesOut';
  return { doing: { kind: 'next', node: next, late }, tone: late ? 'late' : 'plain' };
}

function sendingActivity(
  { target }: AutoClientState,
  operation: ClientOperation | null,
  before: AutoClientStep | undefined,
): AutoClientActivity {
  const attempt = operation?.attempts ?? 1;
  const redirected = before?.did === 'hears' && before.reply?.status === 'refused' && before.reply.leader === target;
  return { kind: 'asks', node: target, attempt, redirected: redirected && attempt > 1 };
}

function waitingState(
  client: AutoClientState,
  operation: ClientOperation | null,
  request: RequestRecord | null,
): Pick<AutoClientDisplayData, 'doing' | 'tone' | 'journey'> {
  const { target } = client;
  const attempt = operation?.attempts ?? 1;
  if (client.request === null) return { doing: { kind: 'requestLost', attempt }, tone: 'lost', journey: requestTrip(client, true) };
  if (request === null || request.resolvedAt === null)
    return { doing: { kind: 'waits', node: target, attempt }, tone: 'plain', journey: null };
  const to = request.resolvedAt + meanLatency(client);
  const journey = { what: 'answer', from: request.resolvedAt, to, lost: true, good: request.status === 'ok' } as const;
  return { doing: { kind: 'answerLost', attempt }, tone: 'lost', journey };
}

function requestTrip(client: AutoClientState, lost: boolean): ClientMessageTrip {
  const from = client.timeoutAt - client.settings.timeoutMs;
  return { what: 'request', from, to: lost || client.wakeAt === null ? from + meanLatency(client) : client.wakeAt, lost, good: false };
}

function meanLatency({ settings: { latencyMs } }: AutoClientState): number {
  return (latencyMs[0] + latencyMs[1]) / 2;
}

function requestOf({ request }: AutoClientState, { requests }: Frame): RequestRecord | null {
  if (request === null) return null;
  return requests[request - (requests[0]?.id ?? 0)] ?? null;
}

/** Returns the client's last two steps up to the cursor, newest first. */
function lastTwoSteps(id: ClientId, { eventCount }: Frame, events: readonly TraceEvent[]): AutoClientStep[] {
  const found: AutoClientStep[] = [];
  const last = Math.min(events.length - 1, eventCount - (events[0]?.id ?? 1));
  for (let i = last; i >= Math.max(0, last - MAX_LOOK_BACK_EVENTS) && found.length < 2; i -= 1) {
    const step = events[i]?.client;
    if (step?.client === id) found.push(step);
  }
  return found;
}
