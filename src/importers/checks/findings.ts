// Accumulates the result of one check on imported logs: it counts the comparisons, stores the first violations and derives the verdict.

import type { ImportedTrace } from '../importedTrace.ts';
import { checkAppliesByFile } from './applicableChecks.ts';
import { lastLineNumber } from '../lines.ts';
import { RestoreBoundaries } from '../restoreBoundaries.ts';
import { misplacedLineDetector, overlappingFilesDetector } from './lineOrder.ts';
import {
  type CheckUndecidedReason,
  type LogCheckId,
  type LogCheckVerdict,
  MAX_STORED_VIOLATIONS,
  type LogViolation,
  type CheckSkippedReason,
} from './checkVerdict.ts';

type EventViolation = Extract<LogViolation, { readonly events: unknown }>;

/**
 * The running result of one check on imported logs. A checker counts its comparisons in `asked`, calls `add` for each violation,
 * and reads `verdict` at the end.
 */
export class LogCheckAccumulator {
  /** The number of items that the check has compared. */
  asked = 0;
  /** The reason that the verdict gives if `asked` is still 0. */
  uncheckedReason: CheckSkippedReason = 'notSaid';
  /** False while a check that compares two values hasn't yet seen such a pair. */
  hasPair: boolean;
  #count = 0;
  #doubt: { readonly why: CheckUndecidedReason; readonly conflict: LogViolation } | undefined;
  readonly #reasonToDoubt: ReturnType<typeof violationDoubtDetector>;
  readonly #reportedKeys = new Set<string>();
  readonly #found: LogViolation[] = [];
  readonly #check: LogCheckId;
  readonly #trace: ImportedTrace;
  readonly #appliesTo: readonly (boolean | null)[];

  constructor(check: LogCheckId, trace: ImportedTrace, { needsPair = false } = {}) {
    this.hasPair = !needsPair;
    this.#check = check;
    this.#trace = trace;
    this.#reasonToDoubt = violationDoubtDetector(trace);
    this.#appliesTo = checkAppliesByFile(check, trace);
  }

  /**
   * Records a violation once per `key`, since a problem such as two leaders shows up on many lines. A violation that may have
   * another explanation only makes the check undecided.
   */
  add(key: string, violation: EventViolation): void {
    if (this.#reportedKeys.has(key)) return;
    if (violation.events.some((event) => this.#appliesTo[this.#trace.events.get(event)?.file ?? -1] === false)) return;
    const doubt = this.#reasonToDoubt(violation);
    if (doubt !== null) return this.addDoubt(doubt, violation);
    this.#reportedKeys.add(key);
    this.#count += 1;
    if (this.#found.length < MAX_STORED_VIOLATIONS) this.#found.push(violation);
  }

  /** Makes the check undecided, unless it is violated. */
  addDoubt(why: CheckUndecidedReason, conflict: EventViolation): void {
    if (this.#doubt?.why !== why) this.#doubt = { why, conflict };
  }

  get verdict(): LogCheckVerdict {
    const asked = Math.max(this.asked, this.#count);
    const check = this.#check;
    if (this.#appliesTo.includes(false) && !this.#appliesTo.includes(true)) return { check, result: 'unasked', why: 'notForSystem' };
    if (this.#count > 0) return { check, result: 'violated', asked, count: this.#count, found: this.#found };
    if (this.#doubt !== undefined) return { check, result: 'undecided', asked, ...this.#doubt };
    if (asked === 0) return { check, result: 'unasked', why: this.uncheckedReason };
    return this.hasPair ? { check, result: 'holds', asked } : { check, result: 'unasked', why: 'noPair' };
  }
}

/** Returns a function that gives the reason why a violation may have another explanation, or null if it has none. */
export function violationDoubtDetector(trace: ImportedTrace): (violation: EventViolation) => CheckUndecidedReason | null {
  const mayBeMisplaced = misplacedLineDetector(trace);
  const restsOnOverlap = overlappingFilesDetector(trace);
  const restores = new RestoreBoundaries(trace);
  return (violation) => {
    const { kind, events } = violation;
    if (events.some((event) => mayBeTruncated(trace, event))) return 'lastLineOpen';
    if (restores.maySeparateEvents(events)) return 'maySpanRestore';
    if (mayBeMisplaced(violation)) return 'linesOutOfOrder';
    if (restsOnOverlap(violation)) return 'filesOverlap';
    if (kind === 'commitFell' && trace.lanes[violation.lane]?.hidesStarts === true) return 'mayHaveRestarted';
    if (kind === 'commitFell' && mayEncloseUnreadLine(trace, events)) return 'inputUnread';
    if ((kind === 'twoLeaders' || kind === 'twoVotes') && events.some((event) => isTermAssumed(trace, event))) return 'termAssumed';
    return null;
  };
}

/** Returns whether a malformed line, which may have announced a restart, can lie between the first and the last of these events. */
function mayEncloseUnreadLine({ events, warnings }: ImportedTrace, between: readonly number[]): boolean {
  const [first, last] = [events.get(Math.min(...between)), events.get(Math.max(...between))];
  if (first === undefined || last === undefined) return false;
  return warnings.some(({ kind, file, line, count }) => {
    if (kind !== 'halfLine' || (file !== first.file && file !== last.file)) return false;
    // A warning has only the first of its lines.
    return (file !== first.file || line > first.line || count > 1) && (file !== last.file || line < last.line);
  });
}

/** Unlike `@raft` lines, the lines that a user's expression matches needn't show every change of term. */
function isTermAssumed({ events, files }: ImportedTrace, at: number): boolean {
  const event = events.get(at);
  return event !== undefined && event.reported.term === undefined && files[event.file]?.format === 'expression';
}

/** A truncated number reads as a different number. */
function mayBeTruncated({ events, files }: ImportedTrace, event: number): boolean {
  const { file = 0, line = 0 } = events.get(event) ?? {};
  const read = files[file];
  return read?.isOpen === true && line === lastLineNumber(read);
}
