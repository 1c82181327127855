import { useRef } from 'react';
import { type NodeView, timerShare } from '../../../session/facts/stageNode.ts';
import { NodeShape } from '../../components/StageShapes.tsx';
import { useCalm } from '../../state/calmPage.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useMotion } from '../../state/useMotion.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { pauseBars, power } from '../../viz/glyphPaths.ts';
import { hatchFill } from './Hatches.tsx';
import styles from './Node.module.css';

/** A node's shape with what only a run knows: its timer, and whether it's paused. */
export function NodeDisc({ view, radius }: { view: NodeView; radius: number }) {
  const { form, term, paused } = view;
  const computer = useCalm() && term === 0 && !paused;
  const hatched = form === 'oldLeader';
  return (
    <>
      {view.timer !== null && <TimerArc radius={radius + 7} timer={view.timer} />}
      <NodeShape
        form={form}
        radius={radius}
        numeral={computer ? null : term}
        paused={paused}
        fill={hatched ? hatchFill(term) : undefined}
      />
      {computer && <Computer radius={radius} />}
      {paused && (
        <path d={pauseBars} className={styles.bars} data-on={form === 'leader' || undefined} transform={`translate(0 ${radius * 0.47})`} />
      )}
    </>
  );
}

/** In place of term 0, which says nothing to a beginner. */
function Computer({ radius }: { radius: number }) {
  return (
    <g className={styles.computer} data-mark="computer" transform={`scale(${radius / 27})`}>
      <rect x={-10} y={-10} width={20} height={8} rx={2} />
      <rect x={-10} y={2} width={20} height={8} rx={2} />
      <path d="M-6 -6h.1M-6 6h.1" />
    </g>
  );
}

/** A crashed node's button. */
export function RestartBadge({ radius }: { radius: number }) {
  const words = useWords().stage.node;
  return (
    <g className={styles.badge} transform={`translate(${radius * 0.9} ${radius * 0.9})`} data-restart>
      <title>{words.restart}</title>
      <circle r={16} className={styles.badgeReach} />
      <circle r={10} className={styles.badgeDisc} />
      <path d={power} transform="translate(0 .8)" />
    </g>
  );
}

/** What is left of the election timer, draining towards 12 o’clock. The longest timeout that anybody may have is a full circle. */
function TimerArc({ radius, timer }: { radius: number; timer: NonNullable<NodeView['timer']> }) {
  const circleMs = useClusterState(({ setup, frame }) =>
    Math.max(setup.cluster.options.electionTimeoutMs[1], ...frame.nodes.map((node) => node.electionTimeoutMs)),
  );
  const arc = useRef<SVGCircleElement>(null);
  const around = 2 * Math.PI * radius;
  useMotion((now) => {
    arc.current?.setAttribute('stroke-dasharray', `${(timerShare(timer, now, circleMs) * around).toFixed(1)} 999`);
  });
  return (
    <g className={styles.timer}>
      <circle r={radius} className={styles.timerTrack} data-mark="timer" />
      <circle ref={arc} r={radius} className={styles.timerLeft} transform="rotate(-90)" />
    </g>
  );
}
