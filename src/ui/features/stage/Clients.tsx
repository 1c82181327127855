// Draws the requests that the user sent manually next to the nodes that received them.

import { memo } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import { useWords } from '../../state/language.tsx';
import { terminalPromptIconPath } from '../../viz/glyphPaths.ts';
import { type UserRequestsPlacement, REQUEST_LABEL_HEIGHT } from '../../viz/labels/clientPlaces.ts';
import styles from './Clients.module.css';
import type { UserSentRequestLabel } from './requestLabels.ts';

export interface UserRequestsMarkProps {
  readonly node: NodeId;
  readonly place: UserRequestsPlacement;
  readonly lines: readonly UserSentRequestLabel[];
}

/**
 * Draws the requests that the user sent by hand to one node: a terminal icon with an arrow to the node, and each request's
 * command and outcome.
 */
export const UserRequestsMark = memo(
  function ClientMark({ node, place, lines }: UserRequestsMarkProps) {
    const words = useWords().stage.request;
    const { terminal, text } = place;
    const arrow = { from: place.arrow.a, to: place.arrow.b };
    const angle = (Math.atan2(arrow.to.y - arrow.from.y, arrow.to.x - arrow.from.x) * 180) / Math.PI;
    return (
      <g role="img" aria-label={words.spoken(node, lines)} className={styles.client} data-testid={`client-${node}`} data-asks>
        <line x1={arrow.from.x} y1={arrow.from.y} x2={arrow.to.x} y2={arrow.to.y} className={styles.arrow} />
        <path d="M-5 -4.4L0 0L-5 4.4" className={styles.arrow} transform={`translate(${arrow.to.x} ${arrow.to.y}) rotate(${angle})`} />
        <rect x={terminal.x - 11} y={terminal.y - 9} width={22} height={18} rx={3} className={styles.terminal} data-requests />
        <path d={terminalPromptIconPath} className={styles.prompt} transform={`translate(${terminal.x} ${terminal.y})`} />
        {!place.hasLabel && <title>{lines.map((line) => `${line.fullCommand}: ${line.outcome}`).join('\n')}</title>}
        {place.hasLabel &&
          lines.map((line, i) => (
            <g key={line.id} textAnchor={text.anchor} transform={`translate(${text.x} ${text.y + i * REQUEST_LABEL_HEIGHT})`}>
              <title>{line.fullCommand}</title>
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
    before.node === after.node && before.place === after.place && JSON.stringify(before.lines) === JSON.stringify(after.lines),
);
