// What a link holds, what its author saw, and why one can't be opened.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import type { KeptRun } from '../contract/engineProtocol.ts';
import type { Frame } from '../contract/frame.ts';
import { newestLeader, termOnShow } from '../facts/clusterFacts.ts';
import type { KeptView } from '../page/opening.ts';

/** Why a link can't be opened, as data; its sentences are in i18n/en/shareWords.ts. */
export type LinkTrouble =
  /** There is none in the address. */
  | { readonly kind: 'noRun' }
  /** Written by a later version of the page. */
  | { readonly kind: 'newer'; readonly version: string }
  /** Its end is missing. */
  | { readonly kind: 'cutOff' }
  /** Something in it is not as it was written. */
  | { readonly kind: 'altered' }
  | { readonly kind: 'tooLarge'; readonly most: number }
  /** It says what no run can be; `defect` has the part, what was expected and what was found. */
  | { readonly kind: 'impossible'; readonly defect: string };

export class LinkDefect extends Error {
  override readonly name = 'LinkDefect';

  constructor(readonly trouble: LinkTrouble) {
    super(JSON.stringify(trouble));
  }
}

// What a link holds.

export interface LinkContents {
  /** With its branches, at the moment that was on show. Its story isn't held: `told` says where it is. */
  readonly run: KeptRun;
  readonly made: LinkOrigin;
  /** Null: however the page is. */
  readonly view: LinkView | null;
  /** The run that comes with the page whose story this one has or had, such as `scenario/figure-7`; null: it has none. */
  readonly told: string | null;
}

/** By which core a link was made, and what that came to. */
export interface LinkOrigin {
  /** The RUN_VERSION of that core. */
  readonly core: number;
  /** Of the run at its moment; null: the link names none. */
  readonly seen: AuthorView | null;
}

/** What its author saw. */
export interface AuthorView {
  /** Of the newest events by then (see linkContents.ts). */
  readonly mark: string;
  readonly term: Term;
  readonly commitIndex: LogIndex;
  readonly leader: NodeId | null;
}

export interface LinkView extends KeptView {
  /** The panel on show beside the stage, by its id. */
  readonly panel: string | null;
}

// What is seen of a run at its moment, so that whoever opens its link can be told whether he sees the same.

/**
 * The page always has so many events before its moment. A core that plays a run differently at all draws other random
 * numbers from there on, so the newest events tell it as well as the whole trace would.
 */
const EVENTS = 100;
/** Hexadecimal digits. */
const DIGITS = 6;

export function seenOf(frame: Frame, events: readonly TraceEvent[]): AuthorView {
  const commitIndex = Math.max(0, ...frame.nodes.map((node) => node.commitIndex));
  return { mark: markOf(frame.eventCount, events), term: termOnShow(frame), commitIndex, leader: newestLeader(frame)?.id ?? null };
}

/** The mark of the newest of these events, up to the one numbered `eventCount`. */
export function markOf(eventCount: EventId, events: readonly TraceEvent[]): string {
  const hash = createTraceHash();
  for (const event of events) if (event.id > eventCount - EVENTS && event.id <= eventCount) hashEvent(hash, event);
  return traceDigest(hash).slice(0, DIGITS);
}
