// Decides whether a program that logs every send must have logged a given one in the lines that were read. Those may be an excerpt.

import type { Term } from '../../raft/types.ts';
import type { ImportedEvent, ImportedMessage, ImportedTrace } from '../importedTrace.ts';
import { type LogTimeMs, MAX_CLOCK_SKEW_MS } from '../timestamps.ts';
import { firstUnreadLines } from './coverage.ts';

export class SendCoverage {
  readonly #trace: ImportedTrace;
  readonly #hasUnreadLines: boolean;
  /** By lane: the first term that the node logged or sent, and its event. */
  readonly #firstTerms: ({ readonly is: Term; readonly at: number } | undefined)[] = [];
  /** How far two clocks may differ: the usual tolerance, plus the most by which a message seems to arrive before it was sent. */
  readonly #skewMs: number;

  constructor(trace: ImportedTrace) {
    const { events, messages } = trace;
    this.#trace = trace;
    this.#hasUnreadLines = firstUnreadLines(trace).some((line) => line < Infinity);
    events.forEach(({ lane, reported, sends }, at) => {
      const term = reported.term ?? messages[sends[0] ?? -1]?.term;
      if (typeof term === 'number') this.#firstTerms[lane] ??= { is: term, at };
    });
    const earlyBy = ({ sent, received }: ImportedMessage): number =>
      (events.get(sent ?? -1)?.time ?? -Infinity) - (events.get(received ?? -1)?.time ?? Infinity);
    this.#skewMs = MAX_CLOCK_SKEW_MS + messages.reduce((most, message) => Math.max(most, earlyBy(message)), 0);
  }

  /** Returns whether the lines of lane `sender` cover all the time in which it could have sent a message that arrived at this event. */
  covers(sender: number, message: ImportedMessage, { file, time }: Pick<ImportedEvent, 'file' | 'time'>): boolean {
    if (this.#hasUnreadLines || !this.#beginsBefore(sender, message) || this.#mayHaveLostOutput(sender, time)) return false;
    const last = this.#trace.lanes[sender]?.lives.at(-1)?.until;
    return last?.file === file || (last?.time ?? -Infinity) > (time ?? Infinity) + this.#skewMs;
  }

  /** A message can be overtaken, delayed for any time and outlive its sender's process, so only its term dates it. */
  #beginsBefore(sender: number, { type, term, received }: ImportedMessage): boolean {
    const first = this.#firstTerms[sender];
    if (first === undefined || first.at > (received ?? 0)) return false;
    // Pre-votes and their replies can carry a term that their sender isn't in yet.
    if (type === 'PreVoteReply') return false;
    return first.is + (type === 'PreVote' ? 1 : 0) < (term ?? 1);
  }

  /** Returns whether a process of the node was killed around that time, which loses the lines in its buffer. */
  #mayHaveLostOutput(lane: number, time: LogTimeMs | null): boolean {
    const { lanes, events } = this.#trace;
    return (lanes[lane]?.lives ?? []).some(({ end, until }, i, lives) => {
      if (end !== 'restart') return false;
      const [from, to] = [until.time ?? -Infinity, events.get(lives[i + 1]?.from ?? -1)?.time ?? Infinity];
      return time === null || (from - this.#skewMs <= time && time <= to + this.#skewMs);
    });
  }
}
