// Provides small parts that the views of imported logs share: icons for events and roles, links to log lines, the cluster's state
// at the selected line, and display names for nodes.

import { type ReactNode, useMemo } from 'react';
import type { ImportedEvent, ImportedMessage, ImportedTrace } from '../../../importers/importedTrace.ts';
import type { KnownNodeState } from '../../../importers/knownState.ts';
import type { LineRef } from '../../../importers/references.ts';
import type { Role } from '../../../raft/types.ts';
import type { MessageKind } from '../../../session/facts/messageKind.ts';
import { RoleIcon } from '../../components/InlineMarks.tsx';
import { MessageShape } from '../../components/StageShapes.tsx';
import { termColors, termColorVars } from '../../components/termColors.ts';
import { selectLogLine, selectLogsTab, useImportedLogsState, useOpenLogs } from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { useLayoutName } from '../../state/layoutStore.ts';
import { checkMarkPath, crossPath, powerIconPath } from '../../viz/glyphPaths.ts';
import styles from './EventMark.module.css';
import textColumnStyles from './LogTextPanel.module.css';

/**
 * Renders an imported event's icon, using the same symbols as the stage and the timeline. `term` is the node's term after the
 * event, or null if unknown.
 */
export function EventIcon({ event, message, term }: { event: ImportedEvent; message: ImportedMessage | null; term: number | null }) {
  const { fill, line, on } = term === null ? { fill: 'var(--n-2)', line: 'var(--n-5)', on: 'var(--n-8)' } : termColors(term);
  const { reported } = event;
  if (reported.tally !== undefined) return <span className={styles.tally}>{`${reported.tally.granted}:${reported.tally.refused}`}</span>;
  if (reported.role !== undefined && event.kind === 'role') return <ImportedRoleIcon role={reported.role} term={term} />;
  return (
    <svg className={styles.mark} width="16" height="16" viewBox="-8 -8 16 16" fill="none" stroke={line} strokeWidth="1.4" aria-hidden>
      {message === null ? (
        nodeEventShape(event.kind, fill, on)
      ) : (
        <g transform="scale(.75)" style={termColorVars(term ?? 0)}>
          <MessageShape kind={messageIconKindOf(message)} />
        </g>
      )}
    </svg>
  );
}

/** Renders a small icon for a node's role, or a dotted circle if the logs don't reveal the role. */
export function ImportedRoleIcon({ role, term }: { role: Role | null; term: number | null }) {
  if (role === null) {
    return (
      <svg className={styles.mark} width="15" height="15" viewBox="-7.5 -7.5 15 15" aria-hidden>
        <circle r="5.5" className={styles.unknown} />
      </svg>
    );
  }
  return (
    <span className={styles.mark}>
      <RoleIcon node={{ role, status: 'up', currentTerm: term ?? 0 }} oldLeader={false} />
    </span>
  );
}

/** The icon for each message type. For a reply, the second icon stands for a rejection. */
const iconsByMessageType: Readonly<Record<ImportedMessage['type'], readonly [MessageKind, MessageKind?]>> = {
  RequestVote: ['request'],
  RequestVoteReply: ['granted', 'denied'],
  PreVote: ['preRequest'],
  PreVoteReply: ['preGranted', 'preDenied'],
  AppendEntries: ['entries'],
  AppendEntriesReply: ['ack', 'refusal'],
  InstallSnapshot: ['snapshot'],
  InstallSnapshotReply: ['ack'],
  TimeoutNow: ['timeoutNow'],
  other: ['heartbeat'],
};

/** Returns the icon kind for an imported message. A reply whose result isn't logged is drawn as a plain ring. */
export function messageIconKindOf({ type, granted }: ImportedMessage): MessageKind {
  const [yes, no] = iconsByMessageType[type];
  if (no === undefined || granted === true) return yes;
  return granted === false ? no : 'ack';
}

function nodeEventShape(kind: ImportedEvent['kind'], fill: string, on: string) {
  switch (kind) {
    case 'start':
      return <path d={powerIconPath} stroke="var(--n-8)" />;
    case 'stop':
      return <path d="M0 -5V5" stroke="var(--n-8)" strokeWidth="2" />;
    case 'timeout':
      return <path d="M-5 -3.6H5L0 4.4Z" />;
    case 'vote':
      return (
        <>
          <circle r="5" fill={fill} />
          <path d={checkMarkPath} stroke={on} transform="scale(.75)" />
        </>
      );
    case 'refusal':
      return <path d={crossPath(3)} />;
    case 'transfer':
      return <path d="M-5.5 0H5M1.5 -3.5L5 0L1.5 3.5" />;
    case 'commit':
    case 'log':
    case 'snapshot':
      return <rect x="-4" y="-4" width="8" height="8" rx="1" {...(kind === 'commit' ? { fill } : {})} />;
    case 'members':
      return <path d="M-4 2.5a2 2 0 1 0 .01 0M4 2.5a2 2 0 1 0 .01 0M0 -5.5a2 2 0 1 0 .01 0" />;
    case 'role':
    case 'send':
    case 'receive':
    case 'tally':
    case 'leader':
    case 'note':
      return <circle r="1.6" fill="var(--n-5)" stroke="none" />;
  }
}

/**
 * Renders a link that selects a log line, labelled like `n1.log:163` unless `children` are given. On a phone it also switches to
 * the text tab.
 */
export function LogLineLink({ to, children }: { to: LineRef; children?: ReactNode }) {
  const words = useImportedLogWords();
  const { trace } = useOpenLogs().read;
  const isPhone = useLayoutName() === 'mobile';
  const go = (): void => {
    selectLogLine(to);
    if (isPhone) selectLogsTab('text');
  };
  return (
    <button type="button" className={textColumnStyles.place} onClick={go}>
      {children ?? words.place(trace, to)}
    </button>
  );
}

/** The state of an imported cluster at the selected log line. */
export interface StateAtLine {
  /** The index of the last event at or before the selected line, in the merged order of all files. -1 if there is none. */
  readonly event: number;
  /** The known state of each lane's node at that point. */
  readonly known: readonly KnownNodeState[];
  /** The indexes of the lanes in the cluster that the selected line belongs to. */
  readonly lanes: readonly number[];
  readonly cluster: number;
}

/** Returns the cluster's state as far as the logs reveal it at the selected line. */
export function useStateAtSelectedLine(): StateAtLine {
  const logs = useOpenLogs();
  const place = useImportedLogsState((state) => state.selectedLine);
  const event = logs.momentAt(place);
  return useMemo(() => {
    const { lanes } = logs.read.trace;
    const cluster = lanes[logs.event(event)?.lane ?? 0]?.cluster ?? 0;
    return { event, known: logs.knownAt(event), lanes: lanes.flatMap((lane, i) => (lane.cluster === cluster ? [i] : [])), cluster };
  }, [logs, event]);
}

/**
 * Returns the selected line's timestamp if the line is a Raft event or is evidence for the selected statement. Otherwise returns
 * that of the last event before it. Null if unknown.
 */
export function useSelectedTime(): number | null {
  const logs = useOpenLogs();
  return useImportedLogsState(({ selectedLine, leaderSelection }) => {
    const behind = leaderSelection?.sentence?.lines.find(({ file, line }) => file === selectedLine.file && line === selectedLine.line);
    return (logs.eventAt(selectedLine) === null ? behind?.at : undefined) ?? logs.event(logs.momentAt(selectedLine))?.time ?? null;
  });
}

/** A part of a log line: either a node's display name or verbatim text. */
interface TextSpan {
  readonly text: string;
  readonly isName: boolean;
}

/** Replaces node ids, which can be sixteen hex digits long, with readable names such as those of the log files. */
interface NodeNames {
  /** Returns a node's display name. */
  readonly label: (node: string) => string;
  /** Splits a log line into spans, replacing node ids with display names and dropping the leading date. */
  readonly inLine: (text: string) => readonly TextSpan[];
}

const DATE = /^(?:raft)?\d{4}[-/]\d\d[-/]\d\d[ T]/;
/** Longer lines are truncated, since no row is wide enough to show more. */
const MAX_LINE_LENGTH = 600;

function buildNodeNames({ lanes, why }: Pick<ImportedTrace, 'lanes' | 'why'>): NodeNames {
  const labels = new Map(lanes.map(({ node, label }) => [node, label]));
  // Lines also refer to members by other ids, and mention members whose logs weren't imported.
  for (const { name, ids } of why.flatMap(({ members }) => members))
    for (const id of ids) if (/^[0-9a-f-]{12,}$|:\d+$/.test(id)) labels.set(id, name);
  const ids = [...labels.keys()].filter((id) => id.length > 1).toSorted((a, b) => b.length - a.length);
  const any =
    ids.length === 0 ? null : new RegExp(`(?<!\\w)(?:${ids.map((id) => id.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')})(?!\\w)`, 'g');
  return {
    label: (node) => labels.get(node) ?? node,
    inLine: (line) => {
      const text = line.slice(0, MAX_LINE_LENGTH).replace(DATE, '');
      const spans: TextSpan[] = [];
      let from = 0;
      for (const found of any === null ? [] : text.matchAll(any)) {
        if (found.index > from) spans.push({ text: text.slice(from, found.index), isName: false });
        spans.push({ text: labels.get(found[0]) ?? found[0], isName: true });
        from = found.index + found[0].length;
      }
      return from < text.length ? [...spans, { text: text.slice(from), isName: false }] : spans;
    },
  };
}

const known = new WeakMap<ImportedTrace, NodeNames>();

/** Returns the display names of the nodes in the open logs. */
export function useNodeNames(): NodeNames {
  const { trace } = useOpenLogs().read;
  const names = known.get(trace) ?? buildNodeNames(trace);
  known.set(trace, names);
  return names;
}
