// Draws a node in the cluster diagram: its disc, election timer, votes, label and miniature log.

import { createContext, memo, use, useRef } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { findNode } from '../../../session/facts/clusterFacts.ts';
import type { MembershipStatus } from '../../../session/facts/members/memberFacts.ts';
import { type NodeDisplayData, electionTimerArcFraction } from '../../../session/facts/stageFacts.ts';
import { NodeShape } from '../../components/StageShapes.tsx';
import { termColorVars } from '../../components/termColors.ts';
import { useWords } from '../../state/language.tsx';
import { COUNTER_ANIMATION_PACE, useClockAnimation } from '../../state/motion.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { checkMarkPath, crossPath, pauseIconPath, powerIconPath } from '../../viz/glyphPaths.ts';
import {
  type NodeLabelPlacement,
  isRoleCrowdedOut,
  NODE_NAME_FONT,
  type LabelRowCount,
  COMPACT_NODE_NAME_FONT,
  TYPICAL_LABEL_WIDTH,
} from '../../viz/labels/nodeLabels.ts';
import { truncateToWidth, truncateMiddleToWidth, estimateTextWidth } from '../../viz/labels/textWidth.ts';
import type { PlacedNode, StageGeometry } from '../../viz/ring.ts';
import { fineHatchFill, hatchFill } from './HatchPatterns.tsx';
import styles from './NodeMark.module.css';

/** A few words for each node that fails an assertion. They take the place of its activity. */
export const FailingNodesContext = createContext<ReadonlyMap<NodeId, string> | null>(null);

/** Draws a node's shape, plus what is known only in a simulated run: its election timer and whether it is frozen. */
function NodeDisc({ view, radius }: { view: NodeDisplayData; radius: number }) {
  const { form, term, paused } = view;
  const computer = term === 0 && !paused;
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
        <path
          d={pauseIconPath}
          className={styles.bars}
          data-on={form === 'leader' || undefined}
          transform={`translate(0 ${radius * 0.47})`}
        />
      )}
    </>
  );
}

/** Draws a computer icon in place of term 0, which would mean nothing to a beginner. */
function Computer({ radius }: { radius: number }) {
  return (
    <g className={styles.computer} data-mark="computer" transform={`scale(${radius / 27})`}>
      <rect x={-10} y={-10} width={20} height={8} rx={2} />
      <rect x={-10} y={2} width={20} height={8} rx={2} />
      <path d="M-6 -6h.1M-6 6h.1" />
    </g>
  );
}

/** Draws the restart button on a crashed node. */
function RestartBadge({ radius }: { radius: number }) {
  const words = useWords().stage.node;
  return (
    <g className={styles.badge} transform={`translate(${radius * 0.9} ${radius * 0.9})`} data-restart>
      <title>{words.restart}</title>
      <circle r={16} className={styles.badgeReach} />
      <circle r={10} className={styles.badgeDisc} />
      <path d={powerIconPath} transform="translate(0 .8)" />
    </g>
  );
}

/**
 * Draws the remaining election timeout as an arc that shrinks towards 12 o'clock. A full circle is the longest timeout that any
 * node can have.
 */
function TimerArc({ radius, timer }: { radius: number; timer: NonNullable<NodeDisplayData['timer']> }) {
  const circleMs = useClusterState(({ setup, frame }) =>
    Math.max(setup.cluster.options.electionTimeoutMs[1], ...frame.nodes.map((node) => node.electionTimeoutMs)),
  );
  const arc = useRef<SVGCircleElement>(null);
  const circumference = 2 * Math.PI * radius;
  useClockAnimation((now) => {
    arc.current?.setAttribute('stroke-dasharray', `${(electionTimerArcFraction(timer, now, circleMs) * circumference).toFixed(1)} 999`);
  }, circumference / circleMs);
  return (
    <g className={styles.timer}>
      <circle r={radius} className={styles.timerTrack} data-mark="timer" />
      <circle ref={arc} r={radius} className={styles.timerLeft} transform="rotate(-90)" />
    </g>
  );
}

export interface NodeMarkProps {
  readonly view: NodeDisplayData;
  readonly place: PlacedNode;
  readonly geometry: StageGeometry;
  /** The nodes to which this node's links are cut. */
  readonly unreachable: readonly NodeId[] | undefined;
  readonly selected: boolean;
  /** Whether this is the one node in the tab order. The arrow keys move from it to the others. */
  readonly tabbable: boolean;
}

/**
 * Draws one node with its label. It has no event handlers, because the enclosing cluster diagram handles pointer and key events
 * for all nodes.
 */
export const NodeMark = memo(function NodeMark({ view, place, geometry, unreachable, selected, tabbable }: NodeMarkProps) {
  const words = useWords().stage.node;
  const { disc } = geometry;
  const failure = use(FailingNodesContext)?.get(view.id);
  return (
    <g
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-label={words.spoken(view, unreachable)}
      aria-pressed={selected}
      data-testid={`node-${view.id}`}
      data-node={view.id}
      data-focus="node"
      data-form={view.form}
      data-membership={view.membership}
      data-status={view.form === 'crashed' ? 'down' : view.paused ? 'paused' : 'up'}
      data-failing={failure}
      data-term={view.term}
      className={styles.node}
      style={termColorVars(view.term)}
    >
      <NodeLabel view={view} label={place.label} rows={geometry.rows} failure={failure} />
      <g transform={`translate(${place.x} ${place.y})`}>
        <circle r={Math.max(22, disc + 8)} className={styles.reach} />
        <NodeDisc view={view} radius={disc} />
        <MemberBadge membership={view.membership} radius={disc} />
        <VoteIndicators view={view} geometry={geometry} />
        <circle r={disc + 15} className={selected ? styles.selected : styles.unselected} />
        <circle r={disc + 18.5} className={styles.focus} />
        {view.form === 'crashed' && <RestartBadge radius={disc} />}
      </g>
    </g>
  );
});

const badgePaths = { joining: 'M-3.6 0H3.6M0 -3.6V3.6', leaving: 'M-3.6 0H3.6' };

/** Draws a badge during a membership change: a plus on a joining node, and a minus on one that loses its vote. */
function MemberBadge({ membership, radius }: { membership: MembershipStatus; radius: number }) {
  const words = useWords().stage.node;
  const change = membership === 'demoting' ? 'leaving' : membership;
  if (change !== 'joining' && change !== 'leaving') return null;
  return (
    <g transform={`translate(${-radius * 0.86} ${radius * 0.86})`}>
      <title>{words.half[change]}</title>
      <circle r={8} className={styles.memberDisc} />
      <path d={badgePaths[change]} className={styles.memberSign} />
    </g>
  );
}

/** Draws a candidate's votes around its disc, each facing the voter that it comes from. The candidate's own vote faces outwards. */
function VoteIndicators({ view, geometry }: { view: NodeDisplayData; geometry: StageGeometry }) {
  const words = useWords().stage.node;
  const self = geometry.nodes.find((node) => node.id === view.id);
  if (self === undefined) return null;
  // A granted pre-vote is only outlined, because it isn't a real vote.
  const isPreVote = view.form === 'preCandidate';
  const reach = geometry.disc + 10;
  return view.pips.map(({ voter, granted }) => {
    const other = geometry.nodes.find((node) => node.id === voter);
    if (other === undefined) return null;
    const isOwnVote = voter === view.id;
    const dx = isOwnVote ? self.x - geometry.centre.x : other.x - self.x;
    const dy = isOwnVote ? self.y - geometry.centre.y : other.y - self.y;
    const length = Math.hypot(dx, dy) || 1;
    return (
      <g key={voter} transform={`translate(${(dx / length) * reach} ${(dy / length) * reach})`}>
        <title>{words.answer(voter, granted, isPreVote)}</title>
        <circle
          r={granted === true ? 6 : 5}
          className={granted === true ? (isPreVote ? styles.pipNo : styles.pipYes) : granted === false ? styles.pipNo : styles.pip}
        />
        {granted === true && <path d={checkMarkPath} className={isPreVote ? styles.pipCross : styles.pipCheck} transform="scale(.85)" />}
        {granted === false && <path d={crossPath(2)} className={styles.pipCross} />}
      </g>
    );
  });
}

const GAP = 6;
const ROLE_FONT = { size: 12, strong: true } as const;
const DETAIL_FONT = { size: 11, strong: true } as const;

/**
 * Draws a node's name, role, activity and miniature log, as far as there is space. If a long name leaves no room for the role,
 * the role takes the place of the activity.
 */
function NodeLabel({
  view,
  label,
  rows,
  failure,
}: {
  view: NodeDisplayData;
  label: NodeLabelPlacement;
  rows: LabelRowCount;
  failure: string | undefined;
}) {
  const words = useWords().stage.node;
  const type = rows === 1 ? COMPACT_NODE_NAME_FONT : NODE_NAME_FONT;
  const name = truncateMiddleToWidth(view.id, label.room, type);
  // Omit "follower" before the first election, since there is no leader to follow.
  const roleless = view.term === 0 && view.doing.kind === 'timeout' && view.clockRate === 1;
  const left = label.room - estimateTextWidth(name, type) - GAP;
  const full = words.role(view);
  // Nothing else shows a clock's rate, so it takes the place of the role if they don't both fit.
  const role = view.clockRate !== 1 && estimateTextWidth(full, ROLE_FONT) > left ? words.clock(view.clockRate) : full;
  const isRoleBelow = !roleless && isRoleCrowdedOut(estimateTextWidth(role, ROLE_FONT), left);
  const detail = failure ?? (isRoleBelow ? role : undefined);
  return (
    <g className={styles.label}>
      <title>{words.title(view)}</title>
      <text x={label.x} y={label.nameY} textAnchor={label.anchor}>
        <tspan className={rows === 1 ? styles.short : styles.name}>{name}</tspan>
        {rows > 1 && !isRoleBelow && !roleless && (
          <tspan className={styles.role} data-leads={view.form === 'leader' || undefined} dx={GAP}>
            {truncateToWidth(role, left, ROLE_FONT)}
          </tspan>
        )}
      </text>
      {rows > 1 &&
        (detail === undefined ? (
          <ActivityText doing={view.doing} label={label} />
        ) : (
          <text x={label.x} y={label.detailY} textAnchor={label.anchor} className={styles.detail}>
            {truncateToWidth(detail, label.room, DETAIL_FONT)}
          </text>
        ))}
      {rows === 3 && <MiniLog view={view} label={label} />}
    </g>
  );
}

function ActivityText({ doing, label }: { doing: NodeDisplayData['doing']; label: NodeLabelPlacement }) {
  const words = useWords().stage.node;
  const line = useRef<SVGTextElement>(null);
  const written = useRef('');
  useClockAnimation((now) => {
    const text = words.doing(doing, now);
    if (text === written.current || line.current === null) return;
    written.current = text;
    // Updating the text node is cheaper than replacing it.
    (line.current.firstChild ?? line.current).textContent = truncateToWidth(text, label.room, DETAIL_FONT);
  }, COUNTER_ANIMATION_PACE);
  const first = (doing.kind === 'timeout' && doing.first) || undefined;
  return <text ref={line} x={label.x} y={label.detailY} textAnchor={label.anchor} className={styles.detail} data-first={first} />;
}

const SQUARE_PITCH = 12;
const DIGIT_WIDTH = 6.6;
/** A log of up to this many entries needs no index. */
const SHORT_LOG_LENGTH = 3;
/** A longer log shows its last index instead of the value, because its squares say little about its length. */
const MAX_LOG_LENGTH_WITH_VALUE = 9;
const MAX_VALUE_CHARS = 9;

/** Returns a text such as `x = pear` if the dict has exactly one key and the text is short enough, otherwise null. */
function onlyValue(dict: NodeFrame['dict'] | undefined): string | null {
  const [pair] = dict?.size === 1 ? dict : [];
  const text = pair?.join(' = ') ?? null;
  return text !== null && text.length <= MAX_VALUE_CHARS ? text : null;
}

/**
 * Draws a node's last six log entries as squares styled by status, followed by its only value or the last index. If they directly follow a
 * snapshot, that is drawn first.
 */
function MiniLog({ view, label }: { view: NodeDisplayData; label: NodeLabelPlacement }) {
  const { squares, compacted, lastIndex } = view;
  const words = useWords().stage.node;
  const before = compacted === null ? 0 : 1;
  const value = useClusterState(({ frame }) => (lastIndex <= MAX_LOG_LENGTH_WITH_VALUE ? onlyValue(findNode(frame, view.id)?.dict) : null));
  if (lastIndex === 0) return null;
  const marks = (squares.length + before) * SQUARE_PITCH;
  const widthWith = (text: string): number => marks + 3 + text.length * DIGIT_WIDTH;
  const length = lastIndex <= SHORT_LOG_LENGTH ? '' : words.lastIndex(lastIndex);
  const after = [value, length].find((text) => text !== null && widthWith(text) <= TYPICAL_LABEL_WIDTH) ?? String(lastIndex);
  const width = widthWith(after);
  const left = label.anchor === 'start' ? label.x : label.x - (label.anchor === 'end' ? width : width / 2);
  return (
    <g transform={`translate(${left} ${label.stripY})`} className={styles.strip} data-mark="squares">
      {compacted !== null && (
        <g style={termColorVars(compacted)}>
          <rect x={0.5} y={-4.5} width={9} height={9} rx={1.5} className={styles.square} data-fate="committed" />
          <path d="M3 -3V3M5.2 -3V3" className={styles.compacted} />
        </g>
      )}
      {squares.map(({ index, term, fate }, i) => (
        <rect
          key={index}
          x={(i + before) * SQUARE_PITCH + 0.5}
          y={-4.5}
          width={9}
          height={9}
          rx={1.5}
          className={styles.square}
          data-fate={fate}
          style={fate === 'doomed' ? { ...termColorVars(term), fill: fineHatchFill(term) } : termColorVars(term)}
        />
      ))}
      <text x={marks + 3} y={4} className={styles.index}>
        {after}
      </text>
    </g>
  );
}

/** Draws a placeholder in the cluster diagram for a node that is being added, while its worker starts. */
export function StartingNodeMark({ id, geometry }: { id: string; geometry: StageGeometry }) {
  const words = useWords().stage.node;
  const place = geometry.nodes.find((node) => node.id === id);
  if (place === undefined) return null;
  const { label } = place;
  return (
    <g role="img" aria-label={words.startsLabel(id)}>
      <circle cx={place.x} cy={place.y} r={geometry.disc} className={styles.starting} />
      <g className={styles.label}>
        <text x={label.x} y={label.nameY} textAnchor={label.anchor} className={styles.name}>
          {id}
        </text>
        {geometry.rows > 1 && (
          <text x={label.x} y={label.detailY} textAnchor={label.anchor} className={styles.detail}>
            {words.starts}
          </text>
        )}
      </g>
    </g>
  );
}
