// The content of a glossary popover: the definition of a Raft word, with an icon and, for some words, a diagram.

import type { ReactNode } from 'react';
import type { Role } from '../../raft/types.ts';
import { nodesForGlossaryTerm } from '../../session/facts/ruleFacts.ts';
import type { LazyDialogWords } from '../../i18n/catalogue.ts';
import { useLazyDialogWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { diamondPath } from '../viz/glyphPaths.ts';
import { timelineLegendIcon } from './TimelineLegend.tsx';
import { RoleIcon, PaperSectionTag } from './InlineMarks.tsx';
import { RichTextView } from './RichTextView.tsx';
import styles from './Explained.module.css';

// The key of a glossary entry.

type GlossaryKey = keyof LazyDialogWords['glossary']['terms'];

const roles: Partial<Record<GlossaryKey, Role>> = {
  follower: 'follower',
  candidate: 'candidate',
  preCandidate: 'preCandidate',
  learner: 'learner',
  oldLeader: 'leader',
};

const terms = [1, 1, 2];

/** Draws a small log of `count` entries. Entries from position `hollow` on are drawn as uncommitted. */
const cells = (count: number, hollow = count): ReactNode => (
  <svg width={count * 12} height="12" aria-hidden>
    {terms.slice(0, count).map((term, i) => (
      <rect
        key={i}
        x={i * 12 + 1}
        y="1"
        width="10"
        height="10"
        rx="2"
        fill={i < hollow ? `var(--t${term})` : 'none'}
        stroke={`var(--t${term}-line)`}
      />
    ))}
  </svg>
);

const icons: Partial<Record<GlossaryKey, ReactNode>> = {
  entry: cells(1),
  log: cells(3),
  committed: cells(3, 2),
  vote: (
    <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden>
      <path d={diamondPath(5.5)} fill="none" stroke="var(--n-6)" strokeWidth="1.5" />
    </svg>
  ),
  heartbeat: (
    <svg width="8" height="8" viewBox="-4 -4 8 8" aria-hidden>
      <circle r="3" fill="var(--n-6)" />
    </svg>
  ),
};

function GlossaryIcon({ what }: { what: GlossaryKey }) {
  const role = roles[what];
  if (role !== undefined)
    return <RoleIcon node={{ status: 'up', role, currentTerm: 1 }} coloredTerms={[1]} oldLeader={what === 'oldLeader'} />;
  return icons[what] ?? timelineLegendIcon(what);
}

/**
 * Renders a glossary entry: its icon, definition and paper sections, and either the nodes to which it currently applies or its
 * current value.
 */
export function GlossaryDefinition({ what, now }: { what: keyof LazyDialogWords['glossary']['terms']; now: string | null }) {
  const { terms, now: nowIs, nodes: formatNodes } = useLazyDialogWords().glossary;
  const { name, sentence, sections, where } = terms[what];
  const nodes = useClusterState(({ frame }) => nodesForGlossaryTerm(what, frame), 'shallow');
  return (
    <>
      <strong className={styles.name}>
        <GlossaryIcon what={what} />
        {name}
      </strong>
      <p>{sentence}</p>
      <GlossaryDiagram of={what} />
      {where !== undefined && <p className={styles.where}>{where}</p>}
      <p className={styles.now}>
        <span>
          {nodes !== null && (now === null || nodes.length > 0) ? <RichTextView text={formatNodes(nodes)} /> : now !== null && nowIs(now)}
        </span>
        <PaperSectionTag sections={sections} />
      </p>
    </>
  );
}

/** Draws one log entry, filled if it is committed. */
function Cell({ x, term, filled }: { x: number; term: number; filled: boolean }) {
  return (
    <rect
      x={x}
      y="10"
      width="34"
      height="22"
      rx="3"
      fill={filled ? `var(--t${term})` : 'var(--n-0)'}
      stroke={`var(--t${term}-line)`}
      strokeWidth="1.25"
    />
  );
}

const voters = [20, 60, 100, 140, 180];

/** Draws a line along three of the five voters, to mark a majority. */
function MajorityLine({ from, y, term }: { from: number; y: number; term: number }) {
  const [first = 0, last = 0] = [voters[from], voters[from + 2]];
  return <path d={`M${first - 12} ${y}H${last + 12}`} stroke={`var(--t${term}-line)`} strokeWidth="3" strokeLinecap="round" />;
}

const diagrams: Readonly<Record<string, ReactNode>> = {
  term: (
    <>
      {[1, 2, 3].map((term, i) => (
        <g key={term}>
          <path d={`M${4 + 68 * i} 22h18`} stroke={`var(--t${term}-line)`} strokeWidth="2.5" strokeDasharray="5 3" />
          <path d={`M${24 + 68 * i} 22h44`} stroke={`var(--t${term})`} strokeWidth="7" />
          <text x={28 + 68 * i} y="11" fill={`var(--t${term}-ink)`} fontSize="11" fontWeight="600">
            {term}
          </text>
        </g>
      ))}
    </>
  ),
  leader: (
    <>
      <path d="M42 21H92M42 21 92 8M42 21 92 34" stroke="var(--t1-line)" />
      <circle cx="28" cy="21" r="13" fill="var(--n-0)" stroke="var(--t1-line)" strokeWidth="2" />
      <circle cx="28" cy="21" r="9.5" fill="var(--t1)" />
      {[8, 21, 34].map((y) => (
        <circle key={y} cx="100" cy={y} r="5" fill="var(--n-0)" stroke="var(--t1-line)" strokeWidth="1.5" />
      ))}
    </>
  ),
  commitIndex: (
    <>
      <Cell x={4} term={1} filled />
      <Cell x={42} term={1} filled />
      <Cell x={80} term={2} filled />
      <Cell x={122} term={2} filled={false} />
      <path d="M118 3V39" stroke="var(--n-8)" strokeWidth="2" />
    </>
  ),
  majority: (
    <>
      <MajorityLine from={0} y={6} term={1} />
      <MajorityLine from={2} y={38} term={2} />
      {voters.map((x) => (
        <circle key={x} cx={x} cy="22" r="8" fill={x === 100 ? 'var(--n-8)' : 'var(--n-0)'} stroke="var(--n-6)" strokeWidth="1.5" />
      ))}
    </>
  ),
};

/** Draws the diagram for a glossary entry. Only a few entries have one. */
function GlossaryDiagram({ of }: { of: string }) {
  const picture = diagrams[of];
  return picture === undefined ? null : (
    <svg viewBox="0 0 210 42" width="210" height="42" fill="none" aria-hidden>
      {picture}
    </svg>
  );
}
