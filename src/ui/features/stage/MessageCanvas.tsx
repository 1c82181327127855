// Draws the messages in flight on a canvas when there are too many for SVG. The symbols and trails look the same as in SVG.

import { useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react';
import type { Envelope } from '../../../trace/event.ts';
import { termColors } from '../../components/termColors.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { pixelRatio } from '../../state/layoutStore.ts';
import type { StageGeometry } from '../../viz/ring.ts';
import { pointOnTrack, messageProgressAt } from '../../viz/messageTracks.ts';
import { linkMessageTrackOf, type LinkMessageTracks } from './linkTracks.ts';
import { messageTrailEnd, groupMessagesIntoTrails } from './MessageTrail.tsx';
import { MessageSpriteCache, MAX_SPRITE_RADIUS } from './messageSprites.ts';
import styles from './MessageCanvas.module.css';
import { onCanvasInvalidated } from '../../state/canvas.ts';

export interface MessageCanvasProps {
  readonly geometry: StageGeometry;
  readonly messages: readonly Envelope[];
  readonly tracks: LinkMessageTracks;
  readonly stationary: ReadonlyMap<number, number>;
  /**
   * Whether the run is timed. If so, a message without an arrival time is drawn as held. In a manual run, no message has an
   * arrival time.
   */
  readonly timed: boolean;
  readonly playing: boolean;
}

/**
 * Draws messages and their trails on a canvas over the cluster diagram. The canvas ignores pointer events:
 * `useStageGestureHandlers` finds the message under the pointer.
 */
export function MessageCanvas({ geometry, messages, tracks, stationary, timed, playing }: MessageCanvasProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const cache = useRef<MessageSpriteCache | null>(null);
  const zoom = pixelRatio();
  const ratio = geometry.scale * zoom;
  const box = canvasBounds(tracks, ratio);
  const trails = [...groupMessagesIntoTrails(messages, tracks).values()];
  const marks = messages.flatMap((envelope) => {
    const way = linkMessageTrackOf(tracks, envelope.message);
    return way === null ? [] : [{ envelope, track: way.track }];
  });
  const draw = (now: number): void => {
    const context = canvas.current?.getContext('2d') ?? null;
    if (context === null) return;
    if (cache.current?.ratio !== ratio) cache.current = new MessageSpriteCache(context.canvas, ratio);
    const sprites = cache.current;
    context.resetTransform();
    context.clearRect(0, 0, box.width, box.height);
    context.setTransform(ratio, 0, 0, ratio, -box.left, -box.top);
    context.lineWidth = 1.5;
    for (const trail of trails) {
      const { track } = trail.way;
      const end = pointOnTrack(track, Math.max(0, messageTrailEnd(trail, stationary, now)));
      context.strokeStyle = sprites.resolveColor(termColors(trail.term).line);
      context.beginPath();
      context.moveTo(track.a.x, track.a.y);
      context.lineTo(end.x, end.y);
      context.stroke();
    }
    context.setTransform(1, 0, 0, 1, -box.left, -box.top);
    for (const { envelope, track } of marks) {
      const at = pointOnTrack(track, stationary.get(envelope.id) ?? messageProgressAt(envelope, now, track));
      sprites.draw(context, envelope, track.angle, timed && envelope.deliverAt === null, at);
    }
  };
  const { clock } = usePage();
  const redraw = useEffectEvent(() => draw(clock.now()));
  // During playback, the clock's next tick draws new messages. Drawing them here too would draw twice in one frame.
  const messagesWhilePaused = playing ? null : messages;
  useLayoutEffect(() => redraw(), [messagesWhilePaused, tracks, ratio]);
  useEffect(() => clock.subscribe(() => redraw()), [clock]);
  useEffect(
    () =>
      onCanvasInvalidated(() => {
        cache.current = null;
        redraw();
      }),
    [],
  );
  const style = { left: box.left / zoom, top: box.top / zoom, width: box.width / zoom, height: box.height / zoom };
  return (
    <canvas
      ref={canvas}
      width={box.width}
      height={box.height}
      style={style}
      className={styles.canvas}
      data-testid="message-canvas"
      aria-hidden
    />
  );
}

/**
 * Returns the part of the stage that messages can cover, in whole device px. The canvas is no larger than this, because the
 * browser composites all of it in every frame.
 */
function canvasBounds(tracks: LinkMessageTracks, ratio: number): { left: number; top: number; width: number; height: number } {
  const ends = [...tracks.values()].flatMap(({ track }) => [track.a, track.b]);
  const span = (values: readonly number[]): [from: number, size: number] => {
    if (values.length === 0) return [0, 0];
    const from = Math.floor((Math.min(...values) - MAX_SPRITE_RADIUS) * ratio);
    return [from, Math.ceil((Math.max(...values) + MAX_SPRITE_RADIUS) * ratio) - from];
  };
  const [left, width] = span(ends.map(({ x }) => x));
  const [top, height] = span(ends.map(({ y }) => y));
  return { left, top, width, height };
}
