/** Defines how one file describes a system's log to the shared reader in systemReader.ts. */
import type { NodeId, Term } from '../../raft/types.ts';
import type { LogCheckId } from '../checks/checkVerdict.ts';
import type { ImportedEventKind, LoggedNodeState } from '../importedTrace.ts';
import type { LogFormatId } from '../references.ts';
import type { LogTimeMs } from '../timestamps.ts';
import type { LeaderLossEvidence } from '../why/evidence.ts';
import type { StatedReason } from '../why/leaderReport.ts';
import type { SystemProfile } from './systemProfile.ts';

/** What one log line states. */
export interface LineFacts {
  /** The writer's id, as other nodes' lines have it. */
  readonly self?: NodeId | undefined;
  readonly clusterId?: string | undefined;
  /** The address of a node, by default of the writer. */
  readonly endpoint?: { readonly node?: NodeId; readonly address: string } | undefined;
  /** The Raft group, if a process hosts several. An event without one, such as a start, applies to all of the writer's groups. */
  readonly group?: string | undefined;
  /** The writer's number for the connection that the line is about. */
  readonly connection?: string;
  /** The version of a list of members that the writer uses, or that a client has asked for. */
  readonly configVersion?: number | undefined;
  /** True if the group no longer exists after this line. */
  readonly endsGroup?: boolean;
  /** Absent if the line is no event on the timeline. */
  readonly kind?: ImportedEventKind;
  readonly state?: LoggedNodeState;
  /** Replies to the writer's request for votes. A pre-vote is not a vote. */
  readonly replies?: readonly { readonly from: NodeId; readonly term: Term | null; readonly granted: boolean }[];
  readonly evidence?: LeaderLossEvidence | undefined;
}

export interface SystemLogLine {
  facts: LineFacts;
  readonly line: number;
  readonly time: LogTimeMs | null;
  /** The node that wrote the line. It is set after all files have been read, and stays undefined if several nodes may have. */
  node?: NodeId | undefined;
}

export interface SystemDefinition {
  readonly id: LogFormatId;
  /** The title of the cluster. */
  readonly name: string;
  readonly profile: SystemProfile;
  /** The safety rules that hold for this system, and that its lines can show. */
  readonly checks: readonly LogCheckId[];
  /** Matches lines that no other system writes. */
  readonly signature: RegExp;
  /** Matches the start of the system's own line, so that it isn't taken for a wrapper. */
  readonly lineStart: RegExp;
  readonly startupPattern: RegExp;
  /** Returns null for a line that says nothing about elections or faults. */
  readonly parse: (text: string) => LineFacts | 'malformed' | null;
  /** For a system without cluster ids: the members in a line, by names that differ between clusters. */
  readonly membersIn?: (facts: LineFacts) => readonly (string | null | undefined)[];
  /** Corrects facts that depend on the same writer's other lines. */
  readonly reviseLog?: (lines: readonly SystemLogLine[]) => void;
  /** Corrects facts that depend on other nodes' lines. It gets the lines of one `group` in time order. */
  readonly reviseGroup?: (lines: readonly SystemLogLine[]) => void;
}

/** A pattern, and the facts of a line that matches it, which may depend on the captured groups. */
export type LinePattern = readonly [RegExp, LineFacts | 'malformed' | ((...groups: string[]) => LineFacts | 'malformed')];

/** Returns the facts of the first pattern that matches. A group that captured nothing is passed as an empty string. */
export function matchLine(patterns: readonly LinePattern[], text: string): LineFacts | 'malformed' | null {
  for (const [pattern, facts] of patterns) {
    const groups: (string | undefined)[] | undefined = pattern.exec(text)?.slice(1);
    if (groups !== undefined) return typeof facts === 'function' ? facts(...groups.map((group) => group ?? '')) : facts;
  }
  return null;
}

/** Returns the facts of a line that gives a reason, but says nothing about who leads. */
export const stated = (detail: StatedReason, peer?: string): LineFacts => ({ kind: 'note', evidence: { kind: 'stated', detail, peer } });

/** Returns the time between two lines. Lines without timestamps count as simultaneous. */
export const msBetween = (a: SystemLogLine, b: SystemLogLine): number => Math.abs((a.time ?? 0) - (b.time ?? 0));

/** Keeps a line on the timeline, but draws no conclusion from it. */
export function discardFacts(line: SystemLogLine): void {
  line.facts = { group: line.facts.group, kind: 'note' };
}

export const START_WITHOUT_DATA: LineFacts = { kind: 'start', state: { log: { last: 0, from: 1, terms: [] } } };
