// Accumulates the result of one check on imported logs: it counts the comparisons, stores the first violations and derives the verdict.

import type { ImportedTrace } from '../importedTrace.ts';
import { checkAppliesByFile } from './applicableChecks.ts';
import { lastLineNumber } from '../lines.ts';
import { RestoreBoundaries } from '../restoreBoundaries.ts';
import { misplacedLineDetector } from './lineOrder.ts';
import {
  type CheckUndecidedReason,
  type LogCheckId,
  type LogCheckVerdict,
  MAX_STORED_VIOLATIONS,
  type LogViolation,
  type CheckSkippedReason,
} from './checkVerdict.ts';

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
  #undecidedReason: CheckUndecidedReason | undefined;
  readonly #mayBeMisplaced: (violation: LogViolation) => boolean;
  readonly #restores: RestoreBoundaries;
  readonly #reportedKeys = new Set<string>();
  readonly #found: LogViolation[] = [];
  readonly #check: LogCheckId;
  readonly #trace: ImportedTrace;
  readonly #appliesTo: readonly (boolean | null)[];

  constructor(check: LogCheckId, trace: ImportedTrace, { needsPair = false } = {}) {
    this.hasPair = !needsPair;
    this.#check = check;
    this.#trace = trace;
    this.#mayBeMisplaced = misplacedLineDetector(trace);
    this.#restores = new RestoreBoundaries(trace);
    this.#appliesTo = checkAppliesByFile(check, trace);
  }

  /**
   * Records a violation once per `key`, since a problem such as two leaders shows up on many lines. A violation that depends on a
   * possibly truncated line only makes the check undecided, because a truncated number reads as a different number.
   */
  add(key: string, violation: Extract<LogViolation, { readonly events: unknown }>): void {
    if (this.#reportedKeys.has(key)) return;
    if (violation.events.some((event) => this.#appliesTo[this.#trace.events.get(event)?.file ?? -1] === false)) return;
    if (violation.events.some((event) => this.#mayBeTruncated(event))) {
      this.#undecidedReason = 'lastLineOpen';
      return;
    }
    if (this.#restores.maySeparateEvents(violation.events)) {
      this.#undecidedReason = 'maySpanRestore';
      return;
    }
    if (this.#mayBeMisplaced(violation)) {
      this.#undecidedReason = 'linesOutOfOrder';
      return;
    }
    if (violation.kind === 'commitFell' && this.#trace.lanes[violation.lane]?.hidesStarts === true) {
      this.#undecidedReason = 'mayHaveRestarted';
      return;
    }
    this.#reportedKeys.add(key);
    this.#count += 1;
    if (this.#found.length < MAX_STORED_VIOLATIONS) this.#found.push(violation);
  }

  get verdict(): LogCheckVerdict {
    const asked = Math.max(this.asked, this.#count);
    const check = this.#check;
    if (this.#appliesTo.includes(false) && !this.#appliesTo.includes(true)) return { check, result: 'unasked', why: 'notForSystem' };
    if (this.#count > 0) return { check, result: 'violated', asked, count: this.#count, found: this.#found };
    if (this.#undecidedReason !== undefined) return { check, result: 'undecided', asked, why: this.#undecidedReason };
    if (asked === 0) return { check, result: 'unasked', why: this.uncheckedReason };
    return this.hasPair ? { check, result: 'holds', asked } : { check, result: 'unasked', why: 'noPair' };
  }

  #mayBeTruncated(event: number): boolean {
    const { file = 0, line = 0 } = this.#trace.events.get(event) ?? {};
    const read = this.#trace.files[file];
    return read?.isOpen === true && line === lastLineNumber(read);
  }
}
