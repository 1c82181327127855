import { memo } from 'react';
import type { NodeId, RequestId } from '../../../raft/types.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { prompt } from '../../viz/glyphPaths.ts';
import { REQUEST_HIGH, type ClientPlace } from '../../viz/labels/clientPlaces.ts';
import { textWidth } from '../../viz/labels/textWidth.ts';
import styles from './Clients.module.css';

export interface ClientLine {
  readonly id: RequestId;
  readonly command: string;
  /** The command whole, for the title. */
  readonly whole: string;
  readonly outcome: string;
  readonly status: RequestRecord['status'];
}

const COMMAND = { size: 12, data: true, strong: true } as const;
const OUTCOME = { size: 11 } as const;
/** Widths go in steps, so that a terminal stays where it is when its words change. */
const STEP = 30;
const LEAST = 90;

/** px that have room for all of the lines. */
export function widthOf(lines: readonly ClientLine[]): number {
  const widest = Math.max(...lines.map((line) => Math.max(textWidth(line.command, COMMAND), textWidth(line.outcome, OUTCOME))));
  return Math.max(LEAST, Math.ceil(widest / STEP) * STEP);
}

export interface ClientMarkProps {
  readonly node: NodeId;
  readonly place: ClientPlace;
  readonly lines: readonly ClientLine[];
}

/** The clients that ask one node: a terminal, and by it what they asked and what became of it. */
export const ClientMark = memo(
  function ClientMark({ node, place, lines }: ClientMarkProps) {
    const { terminal, text } = place;
    const arrow = { from: place.arrow.a, to: place.arrow.b };
    const angle = (Math.atan2(arrow.to.y - arrow.from.y, arrow.to.x - arrow.from.x) * 180) / Math.PI;
    return (
      <g className={styles.client} data-testid={`client-${node}`} data-asks>
        <line x1={arrow.from.x} y1={arrow.from.y} x2={arrow.to.x} y2={arrow.to.y} className={styles.arrow} />
        <path d="M-5 -4.4L0 0L-5 4.4" className={styles.arrow} transform={`translate(${arrow.to.x} ${arrow.to.y}) rotate(${angle})`} />
        <rect x={terminal.x - 11} y={terminal.y - 9} width={22} height={18} rx={3} className={styles.terminal} data-requests />
        <path d={prompt} className={styles.prompt} transform={`translate(${terminal.x} ${terminal.y})`} />
        {!place.worded && <title>{lines.map((line) => `${line.whole}: ${line.outcome}`).join('\n')}</title>}
        {place.worded &&
          lines.map((line, i) => (
            <g key={line.id} textAnchor={text.anchor} transform={`translate(${text.x} ${text.y + i * REQUEST_HIGH})`}>
              <title>{line.whole}</title>
              <text className={styles.command}>{line.command}</text>
              <text y={13} className={styles.outcome} data-status={line.status}>
                {line.outcome}
              </text>
            </g>
          ))}
      </g>
    );
  },
  (before, after) =>
    before.node === after.node &&
    before.place === after.place &&
    before.lines.length === after.lines.length &&
    before.lines.every((line, i) => line.id === after.lines[i]?.id && line.outcome === after.lines[i]?.outcome),
);
