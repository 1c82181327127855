import type { ReactNode } from 'react';
import type { Message } from '../../../raft/messages.ts';
import type { Entry } from '../../../raft/types.ts';
import { messageKind } from '../../../session/facts/messageKind.ts';
import { termColours } from '../../components/term.ts';
import { MessageShape } from '../../components/StageShapes.tsx';
import { glyphNumber, stackHeight } from '../../viz/messageGlyphs.ts';
import styles from './Message.module.css';

/** A message’s shape with what it carries. Entries have the colours of their own terms. */
export function MessageGlyph({ message }: { message: Message }): ReactNode {
  const kind = messageKind(message);
  if (kind === 'entries' && message.type === 'AppendEntries') return <Entries entries={message.entries} />;
  return (
    <>
      <MessageShape kind={kind} />
      {(kind === 'snapshot' || kind === 'chunk') && <PageNumber message={message} x={kind === 'chunk' ? -0.5 : 3.5} />}
    </>
  );
}

/** Up to which index the snapshot goes. */
function PageNumber({ message, x }: { message: Message; x: number }) {
  const index = glyphNumber(message) ?? 0;
  return (
    <text x={x} y={3.8} className={styles.pageNumber} style={{ fontSize: index > 999 ? 7 : index > 99 ? 8 : undefined }}>
      {index}
    </text>
  );
}

/** Up to three squares, the newest in front with the count. */
function Entries({ entries }: { entries: readonly Entry[] }) {
  const height = stackHeight(entries.length);
  const shown = entries.length <= height ? entries : [entries[0], entries[entries.length >> 1], entries.at(-1)];
  const middle = (height - 1) / 2;
  return shown.map((entry, i) => {
    if (entry === undefined) return null;
    const { fill, line, on } = termColours(entry.term);
    const front = i === shown.length - 1;
    const x = (i - middle) * 3;
    return (
      <g key={entry.index}>
        <rect
          x={x - 5.5}
          y={-x - 5.5}
          width={11}
          height={11}
          rx={1.5}
          style={{ fill, stroke: front && height === 1 ? line : 'var(--n-0)' }}
          className={styles.entry}
        />
        {front && (
          <text x={x} y={3.5 - x} className={styles.count} style={{ fill: on, fontSize: entries.length > 9 ? 8 : undefined }}>
            {entries.length}
          </text>
        )}
      </g>
    );
  });
}
