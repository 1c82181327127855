/** A word of the glossary in small, as the page draws it. */
import type { ReactNode } from 'react';
import type { Role } from '../../raft/types.ts';
import type { AskedWords } from '../../words/catalogue.ts';
import { diamond } from '../viz/glyphPaths.ts';
import { markGlyph } from './MarkKey.tsx';
import { RoleMark } from './RoleMark.tsx';

type ExplainedTerm = keyof AskedWords['glossary']['terms'];

const roles: Partial<Record<ExplainedTerm, Role>> = {
  follower: 'follower',
  candidate: 'candidate',
  preCandidate: 'preCandidate',
  learner: 'learner',
  oldLeader: 'leader',
};

const terms = [1, 1, 2];

/** Cells of a log; those from `hollow` on aren't committed. */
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

const pictures: Partial<Record<ExplainedTerm, ReactNode>> = {
  entry: cells(1),
  log: cells(3),
  committed: cells(3, 2),
  vote: (
    <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden>
      <path d={diamond(5.5)} fill="none" stroke="var(--n-6)" strokeWidth="1.5" />
    </svg>
  ),
  heartbeat: (
    <svg width="8" height="8" viewBox="-4 -4 8 8" aria-hidden>
      <circle r="3" fill="var(--n-6)" />
    </svg>
  ),
};

export function TermPicture({ what }: { what: ExplainedTerm }) {
  const role = roles[what];
  if (role !== undefined) return <RoleMark node={{ status: 'up', role, currentTerm: 1 }} coloured={[1]} oldLeader={what === 'oldLeader'} />;
  return pictures[what] ?? markGlyph(what);
}
