// Paints messages on the timeline as lines between lanes. Lines with the same colour and opacity are painted as one path. When
// too many are visible to tell apart, overlapping lines are painted only once.

import { drawnMessagePathFraction } from '../../../session/facts/timeline/timelineCauses.ts';
import type { TimelineMessage } from '../../../session/facts/timeline/timelineData.ts';
import type { TimelineMessageFilter } from '../../state/timelineStore.ts';
import { addCrossToPath, type TimelineMessageLine, paintMessageLines } from '../../viz/lanePainting.ts';
import { laneY, type TimelinePaintContext, type TimelineScene } from './timelineScene.ts';

/** With more visible lines than this, lines that nearly coincide are merged. */
const MERGE_THRESHOLD = 1200;
const MERGE_PX = 2;
/** With more visible lines than this, they are painted more faintly. */
const FADE_THRESHOLD = 350;
const CROSS = 2.75;

/** Returns whether the timeline draws a message under the given filter. */
export function isMessageVisible(message: TimelineMessage, filter: TimelineMessageFilter): boolean {
  return filter !== 'noHeartbeats' || (message.category !== 'heartbeat' && message.category !== 'heartbeatAck');
}

/**
 * Returns whether a message on the timeline is drawn at full opacity. Under the `causes` filter only votes are; under the other
 * filters, all messages are.
 */
export function isMessageEmphasized(message: TimelineMessage, filter: TimelineMessageFilter): boolean {
  return filter !== 'causes' || message.category === 'vote';
}

/**
 * Returns whether a lost message gets a red cross. When the timeline's message filter is `causes`, heartbeats and their replies
 * don't, because they would fill the timeline with red.
 */
export function showsLostMessageCross(message: TimelineMessage, filter: TimelineMessageFilter): boolean {
  const routine = message.category === 'heartbeat' || message.category === 'heartbeatAck';
  return filter !== 'causes' || !routine;
}

/**
 * The line of a message on the timeline. It stops short if the message is lost or still in flight. `endsInLoss` is true if it
 * ends at the point of the loss.
 */
export interface MessageStroke extends TimelineMessageLine {
  readonly endsInLoss: boolean;
}

/** Returns the line to draw for a message, or null if it is outside the visible range. */
export function messageStrokeOf(scene: TimelineScene, message: TimelineMessage): MessageStroke | null {
  const { view, layout, cursor, knownEnd } = scene;
  const x0 = view.applyX(message.from);
  if (x0 > layout.right) return null;
  const y0 = laneY(scene, message.fromLane);
  const y1 = laneY(scene, message.toLane);
  if (message.to === null) {
    // The message is waiting for manual delivery, so draw only a stub.
    return x0 < layout.left - 20 ? null : { term: message.term, x0, y0, x1: x0 + 12, y1: y0 + (y1 - y0) * 0.3, endsInLoss: false };
  }
  const gone = drawnMessagePathFraction(message);
  const now = Math.max(cursor, knownEnd);
  const way = message.to - message.from;
  const known = message.endEvent !== null && message.end !== 'lost' ? 1 : (now - message.from) / (way || 1);
  const share = Math.max(0, Math.min(gone, known));
  const x1 = view.applyX(message.from + way * share);
  if (x1 < layout.left) return null;
  return { term: message.term, x0, y0, x1, y1: y0 + (y1 - y0) * share, endsInLoss: share === gone && isMessageLost(message) };
}

/** Returns whether a message was lost in transit, lost on arrival or dropped by the user. */
export function isMessageLost({ end }: TimelineMessage): boolean {
  return end === 'lost' || end === 'lostOnArrival' || end === 'dropped';
}

export function paintMessages(paintContext: TimelinePaintContext, scene: TimelineScene): void {
  const { ctx, palette, seen } = paintContext;
  const found = visibleMessages(scene);
  const merged = found.length > MERGE_THRESHOLD ? mergeOverlapping(scene, found) : found;
  const [strong, faint, crosses]: [MessageStroke[], MessageStroke[], MessageStroke[]] = [[], [], []];
  for (const { message, line } of merged) {
    (isMessageEmphasized(message, scene.filter) ? strong : faint).push(line);
    if (line.endsInLoss && showsLostMessageCross(message, scene.filter)) crosses.push(line);
  }
  ctx.globalAlpha = fadedOpacity(palette.faintOpacity, found.length);
  paintMessageLines(paintContext, faint, 1);
  ctx.globalAlpha = fadedOpacity(0.85, strong.length);
  paintMessageLines(paintContext, strong, 1.25);
  ctx.globalAlpha = 1;
  if (crosses.length === 0) return;
  seen.add('lost');
  ctx.strokeStyle = palette.error;
  ctx.lineWidth = 1.5;
  ctx.beginPath();
  for (const { x1, y1 } of crosses) addCrossToPath(ctx, x1, y1, CROSS);
  ctx.stroke();
}

/** Returns a reduced opacity when many lines are visible, so that they don't obscure the lanes. */
function fadedOpacity(strength: number, count: number): number {
  return count <= FADE_THRESHOLD ? strength : Math.max(0.07, strength * Math.sqrt(FADE_THRESHOLD / count));
}

interface MessageInView {
  readonly message: TimelineMessage;
  readonly line: MessageStroke;
}

function visibleMessages(scene: TimelineScene): MessageInView[] {
  const from = scene.view.invertX(scene.layout.left);
  const found: MessageInView[] = [];
  for (const message of scene.timeline.messages) {
    if (message.to !== null && message.to < from) continue;
    if (!isMessageVisible(message, scene.filter)) continue;
    const line = messageStrokeOf(scene, message);
    if (line !== null) found.push({ message, line });
  }
  return found;
}

/** Keeps only one of the lines that connect the same two lanes and start at nearly the same x. */
function mergeOverlapping(scene: TimelineScene, found: readonly MessageInView[]): MessageInView[] {
  const lanes = scene.timeline.lanes.length;
  const columns = Math.ceil((scene.layout.right - scene.layout.left) / MERGE_PX) + 2;
  const taken = new Uint8Array(lanes * lanes * columns);
  return found.filter(({ message, line }) => {
    const column = Math.max(0, Math.floor((line.x0 - scene.layout.left) / MERGE_PX) + 1);
    const at = (message.fromLane * lanes + message.toLane) * columns + column;
    if (taken[at] === 1) return false;
    taken[at] = 1;
    return true;
  });
}
