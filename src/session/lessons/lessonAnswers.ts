// What a prediction's answer is, found by running on; and what a lesson points out afterwards.

import type { Entry, NodeId } from '../../raft/types.ts';
import type {
  AskedNumber,
  DecidingRule,
  MeasuredNumber,
  Option,
  PredictStep,
  RevealStep,
  Sign,
  Slip,
} from '../../scenarios/lesson/lessonDocument.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import { eventAt } from '../facts/eventWindow.ts';
import { eventsLike, holds, nodesLike, read, type SeenMoment, valuesOf } from './holds.ts';
import { lessonSegment } from './lessonRun.ts';

/** An answer, given or right. */
export type LessonAnswer =
  | { readonly by: 'choice'; readonly option: number }
  /** Null: nobody. */
  | { readonly by: 'node'; readonly node: string | null }
  | { readonly by: 'numbers' | 'drawing'; readonly numbers: readonly number[] };

/** The right one. */
export function answerOf({ run, at, until, asks }: PredictStep): LessonAnswer {
  const seen = lessonSegment(run, at, until);
  switch (asks.by) {
    case 'choice':
      return { by: 'choice', option: rightOf(asks.options, seen)[0] ?? -1 };
    case 'node':
      return { by: 'node', node: nodesLike(asks.facts, seen)[0] ?? null };
    case 'numbers':
      return { by: 'numbers', numbers: asks.numbers.map((each) => numberOf(each, seen)) };
    case 'drawing':
      return { by: 'drawing', numbers: seen.nodes.find(({ id }) => id === asks.node)?.entries.map(({ term }) => term) ?? [] };
  }
}

/** Places of the options that hold; a lesson's test sees to it that it is one. */
export function rightOf(options: readonly Option[], seen: SeenMoment): number[] {
  return options.flatMap(({ when }, i) => (holds(when, seen) ? [i] : []));
}

export function sameAnswer(a: LessonAnswer, b: LessonAnswer): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** What this answer hears. */
export function heardBy({ asks }: PredictStep, answer: LessonAnswer, right: LessonAnswer): string {
  if (asks.by === 'choice') return answer.by === 'choice' ? (asks.options[answer.option]?.because ?? '') : '';
  if (asks.by === 'node') return answer.by === 'node' ? (asks.reasons[answer.node ?? 'nobody'] ?? '') : '';
  if (sameAnswer(answer, right)) return asks.right;
  const said = 'numbers' in answer ? answer.numbers : [];
  return asks.slips.find((slip) => isMeant(slip, said))?.because ?? asks.otherwise;
}

function isMeant(slip: Slip, said: readonly number[]): boolean {
  return 'said' in slip ? slip.said.length === said.length && slip.said.every((each, i) => each === said[i]) : said.includes(slip.with);
}

function numberOf({ value, of }: AskedNumber, seen: SeenMoment): number {
  return read(value, of === null ? seen : lessonSegment(of.run, of.at, of.until));
}

/** A rule where it decided, with what it compared. */
export interface DecidedRule extends Pick<DecidingRule, 'names' | 'so' | 'cites'> {
  /** Its place among the rules of the reveal, from 1. */
  readonly number: number;
  readonly event: EventId;
  readonly time: VirtualMs;
  readonly node: NodeId | null;
  /** Null: nobody, or nothing. */
  readonly left: Side;
  readonly sign: Sign;
  readonly right: Side;
  /** Which of the two are terms. */
  readonly terms: readonly [left: boolean, right: boolean];
}

type Side = string | number | null;

/** The rules of a reveal, each at the first event that is like it. @throws Error where none is, or it compares otherwise */
export function decidedRules({ run, at, until, rules }: RevealStep): DecidedRule[] {
  const seen = lessonSegment(run, at, until);
  return rules.map(({ event: pattern, compares, names, so, cites }, i) => {
    const [event] = eventsLike(pattern, seen);
    if (event === undefined) throw new Error(`nothing like ${JSON.stringify(pattern)} happens between ${at} and ${until} ms`);
    const values = new Map<string, unknown>(Object.entries(valuesOf(event, pattern) ?? {}));
    const side = (compared: string | MeasuredNumber): Side => {
      if (typeof compared !== 'string') return read(compared, seen);
      const value = values.get(compared);
      if (value === null || typeof value === 'string' || typeof value === 'number') return value;
      throw new Error(`the event has no ${compared}; it has ${[...values.keys()].join(', ')}`);
    };
    const [left, sign, right] = [side(compares[0]), compares[1], side(compares[2])];
    if (!isSo(left, sign, right)) throw new Error(`${left} ${sign} ${right} is not so (${names})`);
    return {
      number: i + 1,
      event: event.id,
      time: event.time,
      node: event.node,
      left,
      sign,
      right,
      terms: [isTerm(compares[0]), isTerm(compares[2])],
      names,
      so,
      cites,
    };
  });
}

/** By what it is called: `entryTerm`, `lastTerm`, `entries.2`. */
function isTerm(compared: string | MeasuredNumber): boolean {
  return /term$|^entries/i.test(typeof compared === 'string' ? compared : compared.is === 'field' ? compared.path.join('.') : '');
}

function isSo(a: Side, sign: Sign, b: Side): boolean {
  if (sign === '=' || sign === '≠') return (a === b) === (sign === '=');
  const [left, right] = [Number(a), Number(b)];
  return { '<': left < right, '>': left > right, '≤': left <= right, '≥': left >= right }[sign];
}

// What a lesson says of events, where it is so of the run on the page.

interface LessonMoment {
  readonly event: EventId;
  readonly time: VirtualMs;
  readonly node: NodeId | null;
}

/** Those whose event has come about here as it did in the lesson: somebody may have acted before it. */
export function momentsIn<T extends LessonMoment>(moments: readonly T[], events: readonly TraceEvent[]): readonly T[] {
  return moments.filter((moment) => {
    const event = eventAt(events, moment.event);
    return event !== null && event.time === moment.time && event.node === moment.node;
  });
}

// What a reveal's stretch took out of the logs.

/** An entry that stood in a log when the stretch began. */
export interface RemovedEntry {
  readonly node: NodeId;
  readonly entry: Entry;
  /** What deleted it, and when. */
  readonly event: EventId;
  readonly time: VirtualMs;
}

/** In the order in which they went. */
export function removedEntries({ run, at, until }: RevealStep): RemovedEntry[] {
  const { nodes } = lessonSegment(run, at, at);
  const gone = new Map<string, RemovedEntry>();
  for (const { id: event, time, node, notes } of lessonSegment(run, at, until).events) {
    for (const note of notes) {
      if (note.what !== 'truncated' || node === null) continue;
      const { from, to } = note.values;
      for (const entry of nodes.find(({ id }) => id === node)?.entries ?? []) {
        const place = `${node} ${entry.index}`;
        if (entry.index >= from && entry.index <= to && !gone.has(place)) gone.set(place, { node, entry, event, time });
      }
    }
  }
  return [...gone.values()];
}
