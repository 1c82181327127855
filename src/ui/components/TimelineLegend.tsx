// The legend that explains the timeline's symbols, and the menu that filters which messages the timeline shows.

import type { ReactNode } from 'react';
import { useAllWords } from '../state/language.tsx';
import { type TimelineMarkKind, messageFilters, setMessageFilter, useTimelineState } from '../state/timelineStore.ts';
import { lightningBoltIconPath } from '../viz/glyphPaths.ts';
import { TextMenu } from './Controls.tsx';
import { GlossaryWord } from './GlossaryText.tsx';
import styles from './TimelineLegend.module.css';

interface LegendEntry {
  readonly kinds: readonly TimelineMarkKind[];
  readonly glyph: ReactNode;
}

const grey = 'var(--n-6)';

function LegendIcon({ width = 22, children }: { width?: number; children: ReactNode }) {
  return (
    <svg width={width} height="14" viewBox={`0 0 ${width} 14`} aria-hidden>
      {children}
    </svg>
  );
}

const hatched = (
  <LegendIcon>
    <g stroke={grey} fill="none">
      <path d="M0 4.5h22M0 9.5h22" />
      <path d="M0 9.5 5 4.5M5.5 9.5l5-5M11 9.5l5-5M16.5 9.5l5-5" strokeWidth="1.4" />
    </g>
  </LegendIcon>
);

const legendEntries: readonly LegendEntry[] = [
  {
    kinds: ['follower'],
    glyph: (
      <LegendIcon>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['candidate'],
    glyph: (
      <LegendIcon>
        <path d="M0 7h22" stroke={grey} strokeWidth="4" strokeDasharray="5 3.5" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['preCandidate'],
    glyph: (
      <LegendIcon>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" strokeDasharray="5 3.5" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['leader'],
    glyph: (
      <LegendIcon>
        <path d="M0 7h22" stroke={grey} strokeWidth="7" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['election'],
    glyph: (
      <LegendIcon width={12}>
        <path d="M1.5 3.5h9L6 11Z" fill="none" stroke="var(--n-8)" strokeWidth="1.25" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['preVote'],
    glyph: (
      <LegendIcon width={12}>
        <path d="M1.5 3.5h9L6 11Z" fill="none" stroke="var(--n-5)" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['snapshot'],
    glyph: (
      <LegendIcon width={11}>
        <path d="M1 2h9v10H1zM3.5 3.5v7" fill="none" stroke={grey} strokeWidth="1.25" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['members'],
    glyph: (
      <LegendIcon width={10}>
        <path d="M1 3h8v8H1z" fill="none" stroke="var(--n-8)" strokeWidth="1.25" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['handover'],
    glyph: (
      <LegendIcon width={9}>
        <path d={lightningBoltIconPath} transform="translate(4.5 7) scale(.6)" fill={grey} />
      </LegendIcon>
    ),
  },
  { kinds: ['commit'], glyph: <span className={styles.commit}>n</span> },
  {
    kinds: ['crash', 'lost'],
    glyph: (
      <LegendIcon width={10}>
        <path d="m1.5 3.5 7 7m0-7-7 7" stroke="var(--bad)" strokeWidth="1.75" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['violation'],
    glyph: (
      <LegendIcon width={10}>
        <path d="M4 0h2v14H4zM0 0h10L5 7Z" fill="var(--bad)" />
      </LegendIcon>
    ),
  },
  { kinds: ['oldLeader'], glyph: hatched },
  {
    kinds: ['paused'],
    glyph: (
      <LegendIcon>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" opacity=".4" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['restart'],
    glyph: (
      <LegendIcon width={10}>
        <circle cx="5" cy="7" r="3.75" fill="none" stroke="var(--n-8)" strokeWidth="1.5" />
      </LegendIcon>
    ),
  },
  {
    kinds: ['learner'],
    glyph: (
      <LegendIcon>
        <path d="M0 7h22" stroke={grey} strokeWidth="1.75" strokeDasharray="1.75 3.5" />
      </LegendIcon>
    ),
  },
];

/** Returns the legend's icon for a kind of timeline mark, or null if the legend has none for it. */
export function timelineLegendIcon(kind: string): ReactNode {
  return legendEntries.find(({ kinds }) => kinds.some((each) => each === kind))?.glyph ?? null;
}

/** Renders the timeline's legend. Lists only the kinds of mark that are currently visible, the most common first, and as many as fit. */
export function TimelineLegend() {
  const { timelineLegend: words } = useAllWords();
  const marks = useTimelineState((state) => state.marks);
  const seen = new Set(marks);
  return (
    <ul className={styles.key} aria-label={words.markKey}>
      {legendEntries
        .filter(({ kinds }) => kinds.some((kind) => seen.has(kind)))
        .map(({ kinds, glyph }) => (
          <li key={kinds[0]} className={styles.line}>
            {glyph}
            {kinds
              .filter((kind) => seen.has(kind))
              .map((kind) => (
                <GlossaryWord key={kind} entry={kind}>
                  {words.marks[kind]}
                </GlossaryWord>
              ))}
          </li>
        ))}
    </ul>
  );
}

/** Renders the menu that chooses which messages the timeline draws. */
export function MessageFilterMenu() {
  const { messages: words } = useAllWords().timelineLegend;
  const filter = useTimelineState((state) => state.filter);
  return (
    <TextMenu
      label={words.label}
      align="start"
      entries={messageFilters.map((each) => ({
        label: words.filters[each].label,
        detail: words.filters[each].title,
        checked: each === filter,
        run: () => setMessageFilter(each),
      }))}
    >
      {words.filters[filter].label}
    </TextMenu>
  );
}
