// Small elements for use inside a line of text: a node's name, its role icon, a term number, and a reference to a section of the
// Raft paper.

import type { NodeId, Term } from '../../raft/types.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import { useWords } from '../state/language.tsx';
import { termColors } from './termColors.ts';
import styles from './InlineMarks.module.css';

/** The number of characters kept at the end of a shortened name. Similar names usually differ there. */
const KEPT_SUFFIX_LENGTH = 3;

/** Renders a node's name on one line. If the name doesn't fit, its middle is replaced by an ellipsis. */
export function NodeName({ id }: { id: NodeId }) {
  const letters = Array.from(id);
  if (letters.length <= 2 * KEPT_SUFFIX_LENGTH) return <span className="clip">{id}</span>;
  return (
    <span className={styles.name} title={id}>
      <span className="clip">{letters.slice(0, -KEPT_SUFFIX_LENGTH).join('')}</span>
      <span>{letters.slice(-KEPT_SUFFIX_LENGTH).join('')}</span>
    </span>
  );
}

type RoleIconNode = Pick<NodeFrame, 'status' | 'role' | 'currentTerm'>;

/**
 * Renders a small icon for a node's role, in the colour of its term: a ring for a follower, a filled disc for a leader, a hollow
 * disc for a stale leader, a dashed ring for a candidate, and a dashed ring with a dot for a pre-candidate.
 */
export function RoleIcon({ node, oldLeader, coloredTerms }: { coloredTerms?: readonly Term[]; node: RoleIconNode; oldLeader: boolean }) {
  const { fill, line } = termColors(node.currentTerm, coloredTerms);
  return (
    <svg width="15" height="15" viewBox="-7.5 -7.5 15 15" aria-hidden>
      {node.status === 'down' ? (
        <g fill="none" stroke="var(--n-5)" strokeWidth="1.25">
          <circle r="5.5" />
          <path d="M-3.6-3.6 3.6 3.6M3.6-3.6-3.6 3.6" />
        </g>
      ) : (
        <g fill="none" stroke={line} strokeWidth="1.5">
          <Disc node={node} oldLeader={oldLeader} fill={fill} line={line} />
          {node.status === 'paused' && <path d="M-1.75-2.5v5M1.75-2.5v5" stroke="var(--n-8)" />}
        </g>
      )}
    </svg>
  );
}

function Disc({ node, oldLeader, fill, line }: { node: RoleIconNode; oldLeader: boolean; fill: string; line: string }) {
  if (oldLeader) {
    return (
      <>
        <circle r="6.5" />
        <circle r="3.75" />
      </>
    );
  }
  switch (node.role) {
    case 'leader':
      return (
        <>
          <circle r="6.5" />
          {node.status === 'up' && <circle r="4.25" fill={fill} stroke="none" />}
        </>
      );
    case 'candidate':
      return <circle r="5.5" strokeDasharray="2.6 1.72" />;
    case 'preCandidate':
      return (
        <>
          <circle r="5.5" strokeDasharray="2.6 1.72" strokeWidth="1.25" />
          <circle r="1.25" fill={line} stroke="none" />
        </>
      );
    case 'learner':
      return <circle r="5.5" strokeDasharray="1 1.9" />;
    case 'follower':
      return <circle r="5.5" />;
  }
}

/** Renders a term number in that term's colour. */
export function TermNumber({ term }: { term: Term }) {
  return (
    <span className={styles.numeral} style={{ color: termColors(term).ink }}>
      {term}
    </span>
  );
}

/**
 * Renders references to the Raft paper or dissertation, such as `§5.3`, with the document's name as a tooltip. `sections` use the
 * notation of the rule descriptions. The dissertation's sections come last and after its name, unless the tag is `compact`.
 */
export function PaperSectionTag({ sections, compact }: { sections: readonly string[]; compact?: true }) {
  const words = useWords();
  const labels = [...new Map(sections.flatMap((section) => words.sections(section)).map((each) => [each.label, each])).values()];
  if (labels.length === 0) return null;
  if (!compact) labels.sort((a, b) => Number('source' in a) - Number('source' in b));
  return (
    <span className={styles.tag} data-compact={compact}>
      {labels.map(({ label, title, source }, i) => (
        <span key={label} title={title}>
          {i > 0 ? ', ' : ''}
          {!compact && source !== labels[i - 1]?.source && `${source} `}
          {label}
        </span>
      ))}
    </span>
  );
}
