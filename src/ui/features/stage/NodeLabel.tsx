import { useRef } from 'react';
import type { NodeView } from '../../../session/facts/stageNode.ts';
import { useMotion } from '../../state/useMotion.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { NAME, SHORT_NAME, type LabelPlace, type Rows } from '../../viz/labels/nodeLabels.ts';
import { fitted, fittedName, textWidth } from '../../viz/labels/textWidth.ts';
import { MiniLog } from './MiniLog.tsx';
import styles from './Node.module.css';
import { useCalm } from '../../state/calmPage.ts';

const GAP = 6;
const ROLE = { size: 12, strong: true } as const;
const DETAIL = { size: 11, strong: true } as const;

/** Name and role, what it waits for, and its log, as far as there is room: a role is what its disc shows too. */
export function NodeLabel({ view, label, rows }: { view: NodeView; label: LabelPlace; rows: Rows }) {
  const words = useWords().stage.node;
  const type = rows === 1 ? SHORT_NAME : NAME;
  const name = fittedName(view.id, label.room, type);
  const role = words.role(view);
  // Before the first election there is nothing to follow.
  const roleless = useCalm() && view.term === 0 && view.doing.kind === 'timeout' && view.clockRate === 1;
  const left = label.room - textWidth(name, type) - GAP;
  return (
    <g className={styles.label}>
      <title>{words.title(view)}</title>
      <text x={label.x} y={label.nameY} textAnchor={label.anchor}>
        <tspan className={rows === 1 ? styles.short : styles.name}>{name}</tspan>
        {rows > 1 && left > 40 && !roleless && (
          <tspan className={styles.role} data-leads={view.form === 'leader' || undefined} dx={GAP}>
            {fitted(role, left, ROLE)}
          </tspan>
        )}
      </text>
      {rows > 1 && <Detail doing={view.doing} label={label} />}
      {rows === 3 && <MiniLog view={view} label={label} />}
    </g>
  );
}

function Detail({ doing, label }: { doing: NodeView['doing']; label: LabelPlace }) {
  const words = useWords().stage.node;
  const line = useRef<SVGTextElement>(null);
  const calm = useCalm();
  const written = useRef('');
  useMotion((now) => {
    const text = words.doing(doing, now, calm);
    if (text === written.current || line.current === null) return;
    written.current = text;
    line.current.textContent = fitted(text, label.room, DETAIL);
  });
  const first = (doing.kind === 'timeout' && doing.first) || undefined;
  return <text ref={line} x={label.x} y={label.detailY} textAnchor={label.anchor} className={styles.detail} data-first={first} />;
}
