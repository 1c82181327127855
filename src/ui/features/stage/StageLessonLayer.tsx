/**
 * Draws a lesson's annotations on the cluster diagram: the node roles that the lesson's goals require, and numbered badges for
 * the Raft rules that the lesson explains.
 */
import type { NodeId } from '../../../raft/types.ts';
import { keepMatchingLessonEvents } from '../../../session/lessons/lessonAnswers.ts';
import type { LessonAnnotations } from '../../state/highlights.ts';
import { useLessonWords } from '../../state/language.tsx';
import { useClusterState, usePageState } from '../../state/PageProvider.tsx';
import { boxAround, type Box, boxesOverlap, type Segment } from '../../viz/geometry.ts';
import { buildLeaderMarkerPath } from '../../viz/glyphPaths.ts';
import { type LabelCandidate, placementCost } from '../../viz/labels/labelSolver.ts';
import { estimateTextWidth } from '../../viz/labels/textWidth.ts';
import type { PlacedNode, StageGeometry } from '../../viz/ring.ts';
import styles from './LessonLayer.module.css';

/** How long a rule's number stays visible during playback, in real ms. */
const RULE_BADGE_MS = 1500;
const LABEL = { size: 11, height: 14 };
/** The gap between a node's disc and the ring that marks a goal. */
const GOAL_RING_GAP = 11;

interface LabelSpace {
  readonly geometry: StageGeometry;
  readonly taken: readonly Box[];
  /** The cut lines, which labels should avoid. */
  readonly lines: readonly Segment[];
}

/**
 * In the cluster diagram, draws a ring around each node that a lesson's goal requires to be leader or down. Also shows the number
 * that the lesson gives a Raft rule, at the node where that rule has just applied.
 */
export function StageLessonLayer({ marks: { ghosts, rules }, ...room }: { marks: LessonAnnotations } & LabelSpace) {
  const { geometry } = room;
  const speed = usePageState((state) => (state.playing ? state.speed : null));
  const now = useClusterState(
    ({ frame, events }) =>
      keepMatchingLessonEvents(rules, events).filter(({ event, time }) =>
        speed === null ? event === frame.eventCount : event <= frame.eventCount && frame.time - time <= RULE_BADGE_MS * speed,
      ),
    'shallow',
  );
  const placeOf = (id: NodeId | null) => geometry.nodes.find((node) => node.id === id);
  return (
    <g aria-hidden className={styles.layer}>
      {ghosts.map((ghost) => {
        const place = 'node' in ghost ? placeOf(ghost.node) : undefined;
        if (place === undefined || (ghost.is !== 'leader' && ghost.is !== 'down')) return null;
        return <GoalRing key={`${ghost.is} ${place.id}`} is={ghost.is} place={place} room={room} />;
      })}
      {now.map(({ number, node }) => {
        const place = placeOf(node);
        return place === undefined ? null : <RuleBadge key={number} number={number} place={place} disc={geometry.disc} />;
      })}
    </g>
  );
}

function GoalRing({ is, place, room }: { is: 'leader' | 'down'; place: PlacedNode; room: LabelSpace }) {
  const { goal: words } = useLessonWords();
  const ring = room.geometry.disc + GOAL_RING_GAP;
  const label = placeGoalLabel(words[is], place, room);
  return (
    <g data-testid="goal">
      <g transform={`translate(${place.x} ${place.y})`}>
        <circle r={ring} className={styles.ring} />
        {is === 'leader' && <path d={buildLeaderMarkerPath(ring)} className={styles.notches} />}
      </g>
      {label !== null && (
        <text x={label.left} y={label.bottom - 3} className={styles.label}>
          {words[is]}
        </text>
      )}
    </g>
  );
}

/** Returns a position next to the ring where the label covers nothing, or null if there is none. */
function placeGoalLabel(text: string, place: PlacedNode, { geometry: { disc, width, height }, taken, lines }: LabelSpace): Box | null {
  const { x, y } = place;
  const wide = estimateTextWidth(text, { size: LABEL.size }) + 4;
  const ring = disc + GOAL_RING_GAP;
  const spots = [0, -0.6, 0.6, -1, 1].flatMap((up, i) => {
    const beside = Math.sqrt(ring ** 2 - (up * disc) ** 2) + 6;
    const top = y + up * disc - LABEL.height / 2;
    return [x + beside, x - beside - wide].map((left, j): LabelCandidate => ({
      penalty: 2 * i + j,
      box: { left, top, right: left + wide, bottom: top + LABEL.height },
    }));
  });
  // Ignore the node's own bounding box: its disc is round, and the candidate positions already avoid it.
  const others = taken.filter((box) => !boxesOverlap(box, boxAround(place, 1)));
  const costs = spots.map((spot) =>
    placementCost(spot, { stage: { left: 0, top: 0, right: width, bottom: height }, taken: others, lines }),
  );
  const minCost = Math.min(...costs);
  return minCost > 100 ? null : (spots[costs.indexOf(minCost)]?.box ?? null);
}

function RuleBadge({ number, place, disc }: { number: number; place: PlacedNode; disc: number }) {
  const away = (disc + 12) * Math.SQRT1_2;
  return (
    <g transform={`translate(${place.x - away} ${place.y - away})`} data-testid={`moment-at-${place.id}`} className={styles.moment}>
      <circle r={9} />
      <text dy=".355em">{number}</text>
    </g>
  );
}
