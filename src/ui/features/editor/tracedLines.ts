/**
 * Decides which step of the user's code the editor shows, and turns that step's trace into data for each line. All functions are
 * pure.
 *
 * A step is one call of a handler. Its trace lists the lines that ran and what they did (their marks), such as comparisons,
 * assignments and sent messages. A line in a loop runs several times, and each iteration is called a round. The editor shows one
 * round per line, and lines that ran equally often change rounds together. For example, if a loop over four peers took the branch
 * that decided the handler's result for the third peer, every line that ran four times shows round 3.
 */
import type { NodeId } from '../../../raft/types.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { HandlerTraceQuery } from '../../../session/contract/pageCode.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { findEventBackward } from '../../../session/facts/findEvents.ts';
import { messageKind } from '../../../session/facts/messageKind.ts';
import type { ExecutedLineAction, CodeTrace } from '../../../trace/userCodeReport.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/ids.ts';
import type { Violation } from '../../../trace/verdict.ts';

type ClusterView = Pick<ClusterState, 'setup' | 'selection' | 'events' | 'frame'>;

/** Returns the earliest invariant violation up to the current playback position, or null if there is none. */
export function firstViolation({ frame }: Pick<ClusterView, 'frame'>): Violation | null {
  return frame.invariants.flatMap(({ violation }) => violation ?? []).toSorted((a, b) => a.event - b.event)[0] ?? null;
}

/** Returns the earliest event in which an error in user code stopped a node that is still down, or null if there is none. */
export function findCodeErrorEvent({ frame, events }: Pick<ClusterView, 'frame' | 'events'>): TraceEvent | null {
  const stopped = frame.nodes.filter(({ status, error }) => status === 'down' && error !== null);
  const found = stopped.flatMap(
    ({ id }) => findEventBackward(events, frame.eventCount, ({ node, slip }) => node === id && slip !== undefined) ?? [],
  );
  return found.toSorted((a, b) => a.id - b.id)[0] ?? null;
}

/**
 * Chooses the event or message whose code the editor annotates: the selection, or else the first failure, or else the last step
 * that ran user code. During playback, only a selection or a failure is chosen.
 * @param follows true if the user paused or stepped to this moment, which then takes precedence over an earlier failure
 */
export function chooseEventToAnnotate(state: ClusterView, playing: boolean, follows: boolean): EventId | Envelope | null {
  const { selection, events, frame, setup } = state;
  if (selection?.kind === 'event') return selection.event;
  if (selection?.kind === 'message') {
    const isIt = ({ id }: Envelope): boolean => id === selection.message;
    return frame.inFlight.find(isIt) ?? events.findLast(({ sent }) => sent.some(isIt))?.sent.find(isIt) ?? null;
  }
  const chosen = selection?.kind === 'node' ? selection.node : null;
  const failure = findCodeErrorEvent(state)?.id ?? firstViolation(state)?.event ?? null;
  if (playing || (failure !== null && (failure === frame.eventCount || (!follows && chosen === null)))) return failure;
  const isMeant = (node: NodeId | null): boolean =>
    node !== null && (chosen === null ? setup.cluster.code?.nodes?.includes(node) !== false : node === chosen);
  return findEventBackward(events, frame.eventCount, (event) => isMeant(event.node) && runsCode(event))?.id ?? null;
}

function runsCode({ kind, command, sent }: TraceEvent): boolean {
  return sent.length > 0 || kind === 'deliver' || kind === 'timer' || command?.type === 'propose' || command?.type === 'campaign';
}

/**
 * Builds the query for the line-by-line trace of the user's handler that is behind an event or message. A disk event runs no code
 * but releases messages, so the query is for the step that created the first of them.
 */
export function handlerTraceQueryOf({ events }: Pick<ClusterView, 'events'>, subject: EventId | Envelope): HandlerTraceQuery {
  if (typeof subject === 'object') return { message: subject };
  const event = eventAt(events, subject);
  const [message] = event?.kind === 'disk' ? event.sent : [];
  return message === undefined ? { event: subject } : { message };
}

/** What one line of user code did during a step. `rounds` is the number of times that it ran. */
export interface TracedLine {
  readonly line: number;
  readonly rounds: number;
  /** The iteration being shown, counted from 1. `marks` holds what the line did in it. */
  readonly round: number;
  /** True if the user chose this iteration, or if it is the deciding one. */
  readonly isChosen: boolean;
  readonly marks: readonly ExecutedLineAction[];
  readonly decided: boolean;
}

/**
 * Which iteration of each loop in the user's code the editor shows values for, keyed by how often a line ran. The lines of one
 * loop run equally often, so they change iteration together.
 */
export type ChosenLoopIterations = Readonly<Record<number, number>>;

/**
 * Returns the lines of user code that one handler call executed, in execution order. In a loop, each line shows the iteration
 * that the user chose, otherwise the one that decided the result, or else its last.
 */
export function buildTracedLines({ lines, marks, decided, slip }: CodeTrace, chosen: ChosenLoopIterations): TracedLine[] {
  const deciding = decided === null || slip !== null ? undefined : marks[decided];
  const decidingRounds = lines.find(({ line }) => line === deciding?.line)?.rounds;
  return lines.map(({ line, rounds }) => {
    const own = marks.filter((mark) => mark.line === line);
    const usual = rounds === decidingRounds ? deciding?.round : own.at(-1)?.round;
    const round = chosen[rounds] ?? usual ?? rounds;
    return {
      line,
      rounds,
      round,
      isChosen: chosen[rounds] !== undefined || rounds === decidingRounds,
      marks: own.filter((mark) => mark.round === round),
      decided: line === deciding?.line && round === deciding.round,
    };
  });
}

/**
 * If the user has edited exactly one of the executed lines, marks that line as the one that decided the handler's result. When an
 * invariant is violated, that line explains more than the handler's last decision.
 */
export function blameEditedLine(lines: readonly TracedLine[], changed: readonly number[]): readonly TracedLine[] {
  const [suspect, ...others] = lines.filter(({ line }) => changed.includes(line));
  return suspect === undefined || others.length > 0 ? lines : lines.map((each) => ({ ...each, decided: each === suspect }));
}

/** A one-word description of what a node did as the result of the line of user code that decided the step. */
export type HandlerOutcome = 'votes' | 'refuses' | 'accepts' | 'ignores' | 'leads';

const isSideEffect = ({ kind }: ExecutedLineAction): boolean => kind === 'sent' || kind === 'set' || kind === 'did';

/**
 * Classifies what a handler in user code did, as of the line whose condition decided the step. Returns null if no single word
 * describes it.
 */
export function handlerOutcomeOf({ lines, marks, decided, slip, cut }: CodeTrace): HandlerOutcome | null {
  if (decided === null || slip !== null || cut) return null;
  const sideEffects = marks.slice(decided).filter(isSideEffect);
  if (sideEffects.some((mark) => mark.kind === 'set' && mark.field === 'role' && mark.to.text.includes('leader'))) return 'leads';
  const [kind] = sideEffects.flatMap((mark) => (mark.kind === 'sent' ? [messageKind(mark.message)] : []));
  if (kind === 'granted') return 'votes';
  if (kind === 'ack') return 'accepts';
  if (kind === 'denied' || kind === 'refusal') return 'refuses';
  const endsThere = lines.at(-1)?.line === marks[decided]?.line;
  return endsThere && !marks.some(isSideEffect) ? 'ignores' : null;
}

/**
 * Returns the line of user code that the editor scrolls to for a traced handler call: the condition that decided the call's
 * result, or the line of the last side effect if no side effect follows that condition.
 */
export function lineToScrollTo({ marks, decided, lines }: CodeTrace): number | undefined {
  const last = marks.findLastIndex(isSideEffect);
  return (marks[decided !== null && (last < 0 || last > decided) ? decided : last] ?? lines.at(-1))?.line;
}

/** Returns the range of executed lines around `line` that has no long gap. This is usually the enclosing function. */
export function executedLineRangeAround(lines: readonly TracedLine[], line: number): [from: number, to: number] {
  const GAP = 6;
  const numbers = lines.map((each) => each.line).toSorted((a, b) => a - b);
  const from = numbers.reduceRight((first, each) => (each < first && first - each <= GAP ? each : first), line);
  return [from, numbers.reduce((last, each) => (each > last && each - last <= GAP ? each : last), line)];
}
