// Judges a node whose `@raft` lines restart in term 0, although it had to keep a later term on disk. Either it lost that term, or it
// printed its first line before it had loaded its state. The lines that follow can tell which.

import type { ImportedEvent, ImportedTrace } from '../importedTrace.ts';
import type { LogViolation } from './checkVerdict.ts';
import type { LogCheckAccumulator } from './findings.ts';

type TermViolation = Extract<LogViolation, { readonly kind: 'termFell' | 'termForgotten' }>;

export class TermZeroRestarts {
  /** By lane: the restart that hasn't been judged yet. */
  readonly #open = new Map<number, TermViolation>();
  readonly #messages: ImportedTrace['messages'];
  readonly #result: LogCheckAccumulator;

  constructor({ messages }: ImportedTrace, result: LogCheckAccumulator) {
    this.#messages = messages;
    this.#result = result;
  }

  begin(violation: TermViolation): void {
    this.#open.set(violation.lane, violation);
  }

  /** A node has lost its term if it goes on in a lower one, campaigns for it again, or gets it back only from a message. */
  add({ lane, reported: { term, role, vote, log }, sends, receives }: ImportedEvent): void {
    const violation = this.#open.get(lane);
    if (violation === undefined) return;
    const hasTermAgain = [term, ...sends.map((sent) => this.#messages[sent]?.term)].some((each) => (each ?? 0) >= violation.from);
    const campaignsAgain = term === violation.from && (role === 'candidate' || role === 'leader');
    if (hasTermAgain && !campaignsAgain && receives === null) return this.endProcess(lane);
    // A node that has never had a term has no vote and no entry, so these were loaded.
    const hasLoaded = term === 0 && (typeof vote === 'string' || log?.terms.some((each) => (each ?? 0) > 0) === true);
    if (receives === null && sends.length === 0 && (term ?? 0) === 0 && !hasLoaded) return;
    this.#open.delete(lane);
    this.#result.add(String(violation.events[1]), violation);
  }

  /** Leaves the check undecided if the lane's restart is still open. */
  endProcess(lane: number): void {
    const violation = this.#open.get(lane);
    if (violation !== undefined) this.#result.addDoubt('mayPrecedeLoad', violation);
    this.#open.delete(lane);
  }

  end(): void {
    for (const lane of this.#open.keys()) this.endProcess(lane);
  }
}
