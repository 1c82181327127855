/** Which step of somebody's code is on show, and what each of its lines did. Pure. */
import type { NodeId } from '../../../raft/types.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { HandlerQuestion } from '../../../session/contract/pageCode.ts';
import { eventAt, findBack } from '../../../session/facts/eventWindow.ts';
import { messageKind } from '../../../session/facts/messageKind.ts';
import type { CodeMark, CodeTrace } from '../../../trace/code.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/names.ts';
import type { Violation } from '../../../trace/verdict.ts';

type Shown = Pick<ClusterState, 'setup' | 'selection' | 'events' | 'frame'>;

/** The first property that broke up to the cursor, and where. */
export function firstBreach({ frame }: Pick<Shown, 'frame'>): Violation | null {
  return frame.invariants.flatMap(({ violation }) => violation ?? []).toSorted((a, b) => a.event - b.event)[0] ?? null;
}

/** The event in which a slip stopped a node that is still down; the earliest, if there are several. */
export function stoppingEvent({ frame, events }: Pick<Shown, 'frame' | 'events'>): TraceEvent | null {
  const stopped = frame.nodes.filter(({ status, error }) => status === 'down' && error !== null);
  const found = stopped.flatMap(
    ({ id }) => findBack(events, frame.eventCount, ({ node, slip }) => node === id && slip !== undefined) ?? [],
  );
  return found.toSorted((a, b) => a.id - b.id)[0] ?? null;
}

/**
 * What the marks are about: what is selected, else what went wrong, else the last thing that the code did. `follows`: somebody has paused or
 * stepped to this moment, and so asks about it rather than about an earlier mishap. While time plays there is no last thing.
 */
export function subjectOf(state: Shown, playing: boolean, follows: boolean): EventId | Envelope | null {
  const { selection, events, frame, setup } = state;
  if (selection?.kind === 'event') return selection.event;
  if (selection?.kind === 'message') {
    const isIt = ({ id }: Envelope): boolean => id === selection.message;
    return frame.inFlight.find(isIt) ?? events.findLast(({ sent }) => sent.some(isIt))?.sent.find(isIt) ?? null;
  }
  const chosen = selection?.kind === 'node' ? selection.node : null;
  const mishap = stoppingEvent(state)?.id ?? firstBreach(state)?.event ?? null;
  if (playing || (mishap !== null && (mishap === frame.eventCount || (!follows && chosen === null)))) return mishap;
  const isMeant = (node: NodeId | null): boolean =>
    node !== null && (chosen === null ? setup.cluster.code?.nodes?.includes(node) !== false : node === chosen);
  return findBack(events, frame.eventCount, (event) => isMeant(event.node) && runsCode(event))?.id ?? null;
}

function runsCode({ kind, command, sent }: TraceEvent): boolean {
  return sent.length > 0 || kind === 'deliver' || kind === 'timer' || command?.type === 'propose' || command?.type === 'campaign';
}

/** A write that becomes durable runs no code, but it lets messages go that the code has made. */
export function questionOf({ events }: Pick<Shown, 'events'>, subject: EventId | Envelope): HandlerQuestion {
  if (typeof subject === 'object') return { message: subject };
  const event = eventAt(events, subject);
  const [message] = event?.kind === 'disk' ? event.sent : [];
  return message === undefined ? { event: subject } : { message };
}

export interface TracedLine {
  readonly line: number;
  readonly rounds: number;
  /** The round on show, from 1, and what the line did in it. */
  readonly round: number;
  /** Somebody has asked for this round, or it's the one that decided. */
  readonly isChosen: boolean;
  readonly marks: readonly CodeMark[];
  readonly decided: boolean;
}

/** By how often a line ran, the round that somebody has chosen. The lines of one loop run equally often, so they turn together. */
export type ChosenRounds = Readonly<Record<number, number>>;

/** In the order in which they ran. Without a choice each shows the round that decided, or else its last. */
export function tracedLines({ lines, marks, decided, slip }: CodeTrace, chosen: ChosenRounds): TracedLine[] {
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

/** Where a property breaks and just one of the lines that ran was changed, that one explains more than the handler's last decision. */
export function withSuspect(lines: readonly TracedLine[], changed: readonly number[]): readonly TracedLine[] {
  const [suspect, ...others] = lines.filter(({ line }) => changed.includes(line));
  return suspect === undefined || others.length > 0 ? lines : lines.map((each) => ({ ...each, decided: each === suspect }));
}

export type CodeOutcome = 'votes' | 'refuses' | 'accepts' | 'ignores' | 'leads';

const isDeed = ({ kind }: CodeMark): boolean => kind === 'sent' || kind === 'set' || kind === 'did';

/** What came of the line that decided, where one word says it. */
export function outcomeOf({ lines, marks, decided, slip, cut }: CodeTrace): CodeOutcome | null {
  if (decided === null || slip !== null || cut) return null;
  const deeds = marks.slice(decided).filter(isDeed);
  if (deeds.some((mark) => mark.kind === 'set' && mark.field === 'role' && mark.to.text.includes('leader'))) return 'leads';
  const [kind] = deeds.flatMap((mark) => (mark.kind === 'sent' ? [messageKind(mark.message)] : []));
  if (kind === 'granted') return 'votes';
  if (kind === 'ack') return 'accepts';
  if (kind === 'denied' || kind === 'refusal') return 'refuses';
  const endsThere = lines.at(-1)?.line === marks[decided]?.line;
  return endsThere && !marks.some(isDeed) ? 'ignores' : null;
}

/** The line to bring into sight: the one that decided, unless the step had done all that it does by then. */
export function chiefLine({ marks, decided, lines }: CodeTrace): number | undefined {
  const last = marks.findLastIndex(isDeed);
  return (marks[decided !== null && (last < 0 || last > decided) ? decided : last] ?? lines.at(-1))?.line;
}

/** The lines that ran without a long gap around `line`: as a rule, its function. */
export function stretchAround(lines: readonly TracedLine[], line: number): [from: number, to: number] {
  const GAP = 6;
  const numbers = lines.map((each) => each.line).toSorted((a, b) => a - b);
  const from = numbers.reduceRight((first, each) => (each < first && first - each <= GAP ? each : first), line);
  return [from, numbers.reduce((last, each) => (each > last && each - last <= GAP ? each : last), line)];
}
