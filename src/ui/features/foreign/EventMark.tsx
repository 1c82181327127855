import type { ForeignEvent, ForeignMessage } from '../../../importers/trace.ts';
import type { Role } from '../../../raft/types.ts';
import type { MessageKind } from '../../../session/facts/messageKind.ts';
import { RoleMark } from '../../components/RoleMark.tsx';
import { MessageShape } from '../../components/StageShapes.tsx';
import { termColours, termVars } from '../../components/term.ts';
import { check, cross, power } from '../../viz/glyphPaths.ts';
import styles from './EventMark.module.css';

/** What a line tells, in the glyphs of stage and lanes. `term`: of its node after it; null: unknown. */
export function EventMark({ event, message, term }: { event: ForeignEvent; message: ForeignMessage | null; term: number | null }) {
  const { fill, line, on } = term === null ? { fill: 'var(--n-2)', line: 'var(--n-5)', on: 'var(--n-8)' } : termColours(term);
  const { says } = event;
  if (says.tally !== undefined) return <span className={styles.tally}>{`${says.tally.granted}:${says.tally.refused}`}</span>;
  if (says.role !== undefined && event.kind === 'role') return <RoleGlyph role={says.role} term={term} />;
  return (
    <svg className={styles.mark} width="16" height="16" viewBox="-8 -8 16 16" fill="none" stroke={line} strokeWidth="1.4" aria-hidden>
      {message === null ? (
        ofNode(event.kind, fill, on)
      ) : (
        <g transform="scale(.75)" style={termVars(term ?? 0)}>
          <MessageShape kind={kindOfMessage(message)} />
        </g>
      )}
    </svg>
  );
}

/** A node's form in small; dotted where no line says what it is. */
export function RoleGlyph({ role, term }: { role: Role | null; term: number | null }) {
  if (role === null) {
    return (
      <svg className={styles.mark} width="15" height="15" viewBox="-7.5 -7.5 15 15" aria-hidden>
        <circle r="5.5" className={styles.unknown} />
      </svg>
    );
  }
  return (
    <span className={styles.mark}>
      <RoleMark node={{ role, status: 'up', currentTerm: term ?? 0 }} oldLeader={false} />
    </span>
  );
}

/** The shape of each type, and of an answer that says no. */
const kinds: Readonly<Record<ForeignMessage['type'], readonly [MessageKind, MessageKind?]>> = {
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

/** An answer of which no line says more is a plain ring. */
export function kindOfMessage({ type, granted }: ForeignMessage): MessageKind {
  const [yes, no] = kinds[type];
  if (no === undefined || granted === true) return yes;
  return granted === false ? no : 'ack';
}

function ofNode(kind: ForeignEvent['kind'], fill: string, on: string) {
  switch (kind) {
    case 'start':
      return <path d={power} stroke="var(--n-8)" />;
    case 'stop':
      return <path d="M0 -5V5" stroke="var(--n-8)" strokeWidth="2" />;
    case 'timeout':
      return <path d="M-5 -3.6H5L0 4.4Z" />;
    case 'vote':
      return (
        <>
          <circle r="5" fill={fill} />
          <path d={check} stroke={on} transform="scale(.75)" />
        </>
      );
    case 'refusal':
      return <path d={cross(3)} />;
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
