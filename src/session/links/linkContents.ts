// Defines the contents of a link to a run, the errors from opening a link, and the fingerprint that detects when a shared run
// replays differently than it did for its author.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import type { Frame } from '../contract/frame.ts';
import { currentLeader, displayedClusterTerm } from '../facts/clusterFacts.ts';
import type { SavedViewSettings } from '../page/savedView.ts';

/** Why a link cannot be opened. `i18n/en/shareWords.ts` has the message for each reason. */
export type ShareLinkErrorReason =
  /** The URL contains no link payload. */
  | { readonly kind: 'noRun' }
  /** The link has a version or kind that was not expected, so it presumably comes from a newer version of the page. */
  | { readonly kind: 'newer'; readonly version: string }
  /** The end of the link is missing. */
  | { readonly kind: 'cutOff' }
  /** The checksum or the compressed data is wrong. */
  | { readonly kind: 'altered' }
  | { readonly kind: 'tooLarge'; readonly most: number }
  /** The link decodes, but its contents are invalid. `defect` names the part, what was expected and what was found. */
  | { readonly kind: 'impossible'; readonly defect: string };

/** Thrown when a share link cannot be opened. */
export class LinkError extends Error {
  override readonly name = 'LinkError';
  readonly reason: ShareLinkErrorReason;

  constructor(reason: ShareLinkErrorReason) {
    super(JSON.stringify(reason));
    this.reason = reason;
  }
}

// The contents of a link to a run.

export interface RunLinkContents {
  /** The run with its branches and cursor position. Its story is not included; `told` refers to that. */
  readonly run: SavedRun;
  readonly made: ShareLinkProvenance;
  /** The view settings to restore, or null to leave the page's view as it is. */
  readonly view: ShareLinkViewSettings | null;
  /** The name of the built-in run that supplies this run's story, such as `scenario/figure-7`. Null if it has no story. */
  readonly told: string | null;
  /** The text of the scenario document that supplies the story and its assertions, if it isn't built in. */
  readonly document?: string;
}

/** Records which version of the simulation made a share link, and the state that the run reached there. */
export interface ShareLinkProvenance {
  /** The `RUN_VERSION` of the simulation that made the link. */
  readonly core: number;
  /** The fingerprint of the run at its cursor, or null if the link has none. */
  readonly seen: RunFingerprint | null;
}

/** A summary of the state that a link's author saw. Comparing it after replay shows whether the recipient sees the same run. */
export interface RunFingerprint {
  /** A hash of the newest events up to the cursor, from `hashRecentEvents`. */
  readonly mark: string;
  readonly term: Term;
  readonly commitIndex: LogIndex;
  readonly leader: NodeId | null;
}

/** The view settings that a link restores, such as the playback speed and the selection. */
export interface ShareLinkViewSettings extends SavedViewSettings {
  /** The id of the open side panel, if any. */
  readonly panel: string | null;
}

// Computing the fingerprint.

/**
 * The page always holds at least this many events before its cursor. Once a replay diverges, it draws different random numbers
 * from then on, so the newest events reveal this as well as the whole trace would.
 */
const HASHED_EVENTS = 100;
/** The number of hexadecimal digits of the hash that a link holds. */
const HASH_DIGITS = 6;

/**
 * Summarises the displayed run's state at the current playback position, so that a share link's recipient can tell whether the
 * replay gives the same run.
 */
export function fingerprintRun(frame: Frame, events: readonly TraceEvent[]): RunFingerprint {
  const commitIndex = Math.max(0, ...frame.nodes.map((node) => node.commitIndex));
  return {
    mark: hashRecentEvents(frame.eventCount, events),
    term: displayedClusterTerm(frame),
    commitIndex,
    leader: currentLeader(frame)?.id ?? null,
  };
}

/** Returns a short hash of the last `HASHED_EVENTS` events up to and including event `eventCount`. */
export function hashRecentEvents(eventCount: EventId, events: readonly TraceEvent[]): string {
  const hash = createTraceHash();
  for (const event of events) if (event.id > eventCount - HASHED_EVENTS && event.id <= eventCount) hashEvent(hash, event);
  return traceDigest(hash).slice(0, HASH_DIGITS);
}
