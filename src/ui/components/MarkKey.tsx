// The legend that explains the timeline's symbols, and the control that filters which messages the timeline shows.

import type { ReactNode } from 'react';
import { useWords } from '../state/language.tsx';
import { type MarkKind, messageFilters, setMessageFilter, useTimelineState } from '../state/timelineStore.ts';
import { boltPath } from '../viz/glyphPaths.ts';
import { Segmented } from './Controls.tsx';
import { Explained } from './Glossed.tsx';
import styles from './MarkKey.module.css';

interface MarkKeyLine {
  readonly kinds: readonly MarkKind[];
  readonly glyph: ReactNode;
}

const grey = 'var(--n-6)';

function Sample({ width = 22, children }: { width?: number; children: ReactNode }) {
  return (
    <svg width={width} height="14" viewBox={`0 0 ${width} 14`} aria-hidden>
      {children}
    </svg>
  );
}

const hatched = (
  <Sample>
    <g stroke={grey} fill="none">
      <path d="M0 4.5h22M0 9.5h22" />
      <path d="M0 9.5 5 4.5M5.5 9.5l5-5M11 9.5l5-5M16.5 9.5l5-5" strokeWidth="1.4" />
    </g>
  </Sample>
);

const lines: readonly MarkKeyLine[] = [
  {
    kinds: ['follower'],
    glyph: (
      <Sample>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" />
      </Sample>
    ),
  },
  {
    kinds: ['candidate'],
    glyph: (
      <Sample>
        <path d="M0 7h22" stroke={grey} strokeWidth="4" strokeDasharray="5 3.5" />
      </Sample>
    ),
  },
  {
    kinds: ['preCandidate'],
    glyph: (
      <Sample>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" strokeDasharray="5 3.5" />
      </Sample>
    ),
  },
  {
    kinds: ['leader'],
    glyph: (
      <Sample>
        <path d="M0 7h22" stroke={grey} strokeWidth="7" />
      </Sample>
    ),
  },
  {
    kinds: ['election'],
    glyph: (
      <Sample width={12}>
        <path d="M1.5 3.5h9L6 11Z" fill="none" stroke="var(--n-8)" strokeWidth="1.25" />
      </Sample>
    ),
  },
  {
    kinds: ['preVote'],
    glyph: (
      <Sample width={12}>
        <path d="M1.5 3.5h9L6 11Z" fill="none" stroke="var(--n-5)" />
      </Sample>
    ),
  },
  {
    kinds: ['snapshot'],
    glyph: (
      <Sample width={11}>
        <path d="M1 2h9v10H1zM3.5 3.5v7" fill="none" stroke={grey} strokeWidth="1.25" />
      </Sample>
    ),
  },
  {
    kinds: ['members'],
    glyph: (
      <Sample width={10}>
        <path d="M1 3h8v8H1z" fill="none" stroke="var(--n-8)" strokeWidth="1.25" />
      </Sample>
    ),
  },
  {
    kinds: ['handover'],
    glyph: (
      <Sample width={9}>
        <path d={boltPath} transform="translate(4.5 7) scale(.6)" fill={grey} />
      </Sample>
    ),
  },
  { kinds: ['commit'], glyph: <span className={styles.commit}>n</span> },
  {
    kinds: ['crash', 'lost'],
    glyph: (
      <Sample width={10}>
        <path d="m1.5 3.5 7 7m0-7-7 7" stroke="var(--bad)" strokeWidth="1.75" />
      </Sample>
    ),
  },
  {
    kinds: ['violation'],
    glyph: (
      <Sample width={10}>
        <path d="M4 0h2v14H4zM0 0h10L5 7Z" fill="var(--bad)" />
      </Sample>
    ),
  },
  { kinds: ['oldLeader'], glyph: hatched },
  {
    kinds: ['paused'],
    glyph: (
      <Sample>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" opacity=".4" />
      </Sample>
    ),
  },
  {
    kinds: ['restart'],
    glyph: (
      <Sample width={10}>
        <circle cx="5" cy="7" r="3.75" fill="none" stroke="var(--n-8)" strokeWidth="1.5" />
      </Sample>
    ),
  },
  {
    kinds: ['learner'],
    glyph: (
      <Sample>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" strokeDasharray="1.75 3.5" />
      </Sample>
    ),
  },
];

/** Returns the legend's icon for a kind of timeline mark, or null if the legend has none for it. */
export function markGlyph(kind: string): ReactNode {
  return lines.find(({ kinds }) => kinds.some((each) => each === kind))?.glyph ?? null;
}

/** Renders the timeline's legend. Lists only the kinds of mark that are currently visible, the most common first, and as many as fit. */
export function MarkKey() {
  const { ui: words } = useWords();
  const marks = useTimelineState((state) => state.marks);
  const seen = new Set(marks);
  return (
    <ul className={styles.key} aria-label={words.markKey}>
      {lines
        .filter(({ kinds }) => kinds.some((kind) => seen.has(kind)))
        .map(({ kinds, glyph }) => (
          <li key={kinds[0]} className={styles.line}>
            {glyph}
            {kinds
              .filter((kind) => seen.has(kind))
              .map((kind) => (
                <Explained key={kind} what={kind}>
                  {words.marks[kind]}
                </Explained>
              ))}
          </li>
        ))}
    </ul>
  );
}

/** Renders the control that chooses which messages the timeline draws. */
export function MessageFilterControl() {
  const { messages: words } = useWords().ui;
  const filter = useTimelineState((state) => state.filter);
  const options = messageFilters.map((value) => ({ value, ...words.filters[value] }));
  return <Segmented label={words.label} value={filter} options={options} onChange={setMessageFilter} />;
}
