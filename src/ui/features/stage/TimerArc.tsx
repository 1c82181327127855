import { useRef } from 'react';
import { timerShare, type NodeView } from '../../../session/facts/stageNode.ts';
import styles from './Node.module.css';
import { useClusterState } from '../../state/useClusterState.ts';
import { useMotion } from '../../state/useMotion.ts';

/** What is left of the election timer, draining towards 12 o’clock. The longest timeout that anybody may have is a full circle. */
export function TimerArc({ radius, timer }: { radius: number; timer: NonNullable<NodeView['timer']> }) {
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
