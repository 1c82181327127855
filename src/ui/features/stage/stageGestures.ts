// Recognises pointer gestures on the stage, for mouse, pen and touch: click, right-click, long press, drawing a cut line, and
// dragging a message.
//
// One set of listeners on the SVG root serves all elements, which identify themselves with data attributes. A press that is
// released within 5 px is a click, and a touch or pen held there for 500 ms opens the context menu. Once the pointer moves
// further, the press becomes a drag. On the handle of a cut line, it moves that end. With the cutting tool, or with Alt outside
// nodes and messages, it draws a new cut line. Otherwise, on a message, it drags the message.

import type { MouseEvent, PointerEvent } from 'react';
import type { ClientId, NodeId } from '../../../raft/types.ts';
import type { StageTool } from '../../../session/contract/pageState.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { MessageId, VirtualMs } from '../../../trace/names.ts';
import { distance, type Point, type Segment } from '../../viz/plane.ts';
import { messageDragOutcome, type MessageDragOutcome, type MessageTrack } from '../../viz/ring.ts';

const LONG_PRESS_MS = 500;
const MOVED_PX = 5;
const SHORTEST_SLICE = 12;

/** A message that the user is dragging. `outcome` is what releasing it at `at` would do. */
export interface MessageDrag {
  readonly envelope: Envelope;
  readonly track: MessageTrack;
  readonly at: Point;
  readonly outcome: MessageDragOutcome;
}

/** A cut line that the user is drawing. `line` is the index of the existing line whose end is being moved, or null for a new line. */
export interface SliceDrag extends Segment {
  readonly line: number | null;
}

/** The queries that `StageGestures` makes about the stage, and the callbacks through which it reports gestures. */
export interface GesturePort {
  readonly tool: StageTool;
  /** Converts a point from window px to stage units. */
  toStage(client: Point): Point;
  now(): VirtualMs;
  cutLine(index: number): Segment | null;
  /** Returns the message that the canvas draws at a point, or null if there is none. */
  messageAt(point: Point): MessageId | null;
  grasp(message: MessageId): { readonly envelope: Envelope; readonly track: MessageTrack } | null;
  click(target: StageTarget, client: Point, alt: boolean): void;
  menu(target: StageTarget, client: Point): void;
  slice(slice: SliceDrag): void;
  /** Called when the user starts to drag a message. Playback must pause during the drag. */
  dragStarts(): void;
  dragEnds(drag: MessageDrag | null): void;
}

interface Press {
  readonly pointer: number;
  readonly target: StageTarget;
  readonly client: Point;
  readonly alt: boolean;
  readonly timer: number | null;
  moved: boolean;
}

type StagePointer = PointerEvent<SVGSVGElement>;
type StageMouse = MouseEvent<SVGSVGElement>;

/**
 * Tracks one pointer at a time from press to release, and reports the resulting gesture to a delegate. During a drag it calls
 * `showDrag`, so that the stage can draw a preview.
 */
export class StageGestures {
  readonly #port: () => GesturePort;
  readonly #show: (slice: SliceDrag | null, drag: MessageDrag | null) => void;
  #press: Press | null = null;
  #slice: SliceDrag | null = null;
  #drag: MessageDrag | null = null;

  /** Takes a function that returns the current delegate, because the stage can render again during a drag. */
  constructor(port: () => GesturePort, show: (slice: SliceDrag | null, drag: MessageDrag | null) => void) {
    this.#port = port;
    this.#show = show;
  }

  readonly down = (event: StagePointer): void => {
    if (event.button !== 0 || this.#press !== null) return;
    const target = this.#find(event);
    const client = clientPoint(event);
    const timer = event.pointerType === 'mouse' ? null : window.setTimeout(() => this.#longPress(), LONG_PRESS_MS);
    this.#press = { pointer: event.pointerId, target, client, alt: event.altKey, timer, moved: false };
    if (target.kind !== 'node' || this.#port().tool === 'slice') event.currentTarget.setPointerCapture(event.pointerId);
  };

  readonly move = (event: StagePointer): void => {
    const press = this.#press;
    if (press === null || press.pointer !== event.pointerId) return;
    const client = clientPoint(event);
    const at = this.#port().toStage(client);
    if (!press.moved) {
      if (distance(press.client, client) < MOVED_PX) return;
      press.moved = true;
      stopTimer(press);
      this.#begin(press, at);
    }
    if (this.#slice !== null) this.#hold({ ...this.#slice, b: at }, null);
    else if (this.#drag !== null) {
      const { envelope, track } = this.#drag;
      this.#hold(null, { envelope, track, at, outcome: messageDragOutcome(envelope, track, at, this.#port().now()) });
    }
  };

  readonly up = (event: StagePointer): void => {
    const press = this.#press;
    if (press === null || press.pointer !== event.pointerId) return;
    const slice = this.#slice;
    const drag = this.#drag;
    this.#release();
    if (slice !== null) {
      if (distance(slice.a, slice.b) >= SHORTEST_SLICE) this.#port().slice(slice);
    } else if (drag !== null) this.#port().dragEnds(drag);
    else if (!press.moved) this.#port().click(press.target, press.client, press.alt);
  };

  readonly cancel = (): void => {
    const dragged = this.#drag !== null;
    this.#release();
    if (dragged) this.#port().dragEnds(null);
  };

  readonly contextMenu = (event: StageMouse): void => {
    event.preventDefault();
    this.cancel();
    const target = this.#find(event);
    // When opened by keyboard (Menu key or Shift+F10), the menu appears at the focused element.
    const at = event.button === 2 || event.clientX !== 0 ? clientPoint(event) : middleOf(event.target);
    if (target.kind !== 'empty') this.#port().menu(target, at);
  };

  /** Handles the clicks of screen readers, which come without pointer events. */
  readonly click = (event: StageMouse): void => {
    if (event.detail === 0) this.#port().click(targetOf(event.target), middleOf(event.target), event.altKey);
  };

  /** Keeps a mouse click from focusing an element of the stage, so that the page's keyboard shortcuts still work afterwards. */
  readonly mouseDown = (event: StageMouse): void => {
    event.preventDefault();
    const { activeElement } = document;
    if (activeElement instanceof HTMLElement || activeElement instanceof SVGElement) activeElement.blur();
  };

  #longPress(): void {
    const press = this.#press;
    if (press === null || press.moved) return;
    this.#release();
    this.#port().menu(press.target, press.client);
  }

  /** Starts a drag, once the pointer has moved too far for a click. */
  #begin(press: Press, at: Point): void {
    this.#slice = this.#startOfSlice(press);
    if (this.#slice !== null || press.target.kind !== 'message') return;
    const grasped = this.#port().grasp(press.target.message);
    if (grasped === null) return;
    this.#port().dragStarts();
    this.#drag = { ...grasped, at, outcome: { kind: 'none' } };
  }

  #startOfSlice({ target, client, alt }: Press): SliceDrag | null {
    const port = this.#port();
    const at = port.toStage(client);
    if (target.kind === 'handle') {
      const line = port.cutLine(target.line);
      return line === null ? null : { a: target.end === 'a' ? line.b : line.a, b: at, line: target.line };
    }
    const knife = port.tool === 'slice' || (alt && target.kind !== 'message' && target.kind !== 'node');
    return knife ? { a: at, b: at, line: null } : null;
  }

  #find(event: StageMouse): StageTarget {
    const target = targetOf(event.target);
    if (target.kind !== 'empty' && target.kind !== 'link') return target;
    const port = this.#port();
    const message = port.messageAt(port.toStage(clientPoint(event)));
    return message === null ? target : { kind: 'message', message };
  }

  #hold(slice: SliceDrag | null, drag: MessageDrag | null): void {
    this.#slice = slice;
    this.#drag = drag;
    this.#show(slice, drag);
  }

  #release(): void {
    if (this.#press !== null) stopTimer(this.#press);
    this.#press = null;
    if (this.#slice !== null || this.#drag !== null) this.#hold(null, null);
  }
}

function stopTimer({ timer }: Press): void {
  if (timer !== null) clearTimeout(timer);
}

function clientPoint({ clientX, clientY }: { clientX: number; clientY: number }): Point {
  return { x: clientX, y: clientY };
}

/** Returns the centre of an element in window coordinates. */
export function middleOf(target: EventTarget | null): Point {
  if (!(target instanceof Element)) return { x: 0, y: 0 };
  const { left, top, width, height } = target.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

// The element of the stage that a pointer or key event applies to.

export type StageTarget =
  | { readonly kind: 'node'; readonly node: NodeId; readonly restart: boolean }
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'link'; readonly key: string }
  /** An automatic client. */
  | { readonly kind: 'client'; readonly client: ClientId }
  /** The terminal icon of the user's manual requests. */
  | { readonly kind: 'requests' }
  /** One end of the cut line with index `line`. */
  | { readonly kind: 'handle'; readonly line: number; readonly end: 'a' | 'b' }
  | { readonly kind: 'empty' };

/** Identifies the element of the stage that a DOM element belongs to, from the data attributes of it and its ancestors. */
export function targetOf(element: EventTarget | null): StageTarget {
  if (!(element instanceof Element)) return { kind: 'empty' };
  if (element.closest('[data-requests]') !== null) return { kind: 'requests' };
  const marked = element.closest<SVGElement>('[data-message],[data-node],[data-handle],[data-link],[data-client]');
  const { message, node, handle, link, client } = marked?.dataset ?? {};
  if (message !== undefined) return { kind: 'message', message: Number(message) };
  if (node !== undefined) return { kind: 'node', node, restart: element.closest('[data-restart]') !== null };
  if (handle !== undefined) return { kind: 'handle', line: parseInt(handle, 10), end: handle.endsWith('a') ? 'a' : 'b' };
  if (client !== undefined) return { kind: 'client', client };
  if (link !== undefined) return { kind: 'link', key: link };
  return { kind: 'empty' };
}
