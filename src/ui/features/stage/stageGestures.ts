// Recognises pointer gestures on the cluster diagram, for mouse, pen and touch: click, right-click, long press, drawing a line
// that cuts network links, and dragging a message.
//
// One set of listeners on the SVG root serves all elements, which identify themselves with data attributes. A press that is
// released in place is a click, and a touch or pen held there for 500 ms opens the context menu. Once the pointer moves
// further, the press becomes a drag. On the handle of a cut line, it moves that end. With the cutting tool, or with Alt outside
// nodes and messages, it draws a new cut line. Otherwise, on a message, it drags the message.

import type { MouseEvent, PointerEvent } from 'react';
import type { ClientId, NodeId } from '../../../raft/types.ts';
import type { StagePointerTool } from '../../../session/contract/pageState.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { MessageId, VirtualMs } from '../../../trace/ids.ts';
import { dragThreshold } from '../../state/pointerDrag.ts';
import { distance, type Point, type Segment } from '../../viz/geometry.ts';
import { messageDragOutcome, type MessageDragOutcome, type MessageTrack } from '../../viz/messageTracks.ts';

const LONG_PRESS_MS = 500;
const MIN_CUT_LENGTH = 12;

/** A message that the user is dragging. `outcome` is what releasing it at `at` would do. */
export interface MessageDrag {
  readonly envelope: Envelope;
  readonly track: MessageTrack;
  readonly at: Point;
  readonly outcome: MessageDragOutcome;
}

/**
 * A line that the user is dragging across the cluster diagram to cut network links. `line` is the index of the existing line
 * whose end is being moved, or null for a new line.
 */
export interface CutLineDrag extends Segment {
  readonly line: number | null;
}

/** The queries that `StageGestures` makes about the cluster diagram, and the callbacks through which it reports pointer gestures. */
export interface StageGestureDelegate {
  readonly tool: StagePointerTool;
  /** Converts a point from window px to stage units. */
  readonly toStage: (client: Point) => Point;
  readonly now: () => VirtualMs;
  readonly cutLine: (index: number) => Segment | null;
  /** Returns the message that the canvas draws at a point, or null if there is none. */
  readonly messageAt: (point: Point) => MessageId | null;
  readonly findDraggable: (message: MessageId) => { readonly envelope: Envelope; readonly track: MessageTrack } | null;
  readonly onClick: (target: StagePointerTarget, client: Point, alt: boolean) => void;
  readonly onContextMenu: (target: StagePointerTarget, client: Point) => void;
  readonly onCutDrawn: (slice: CutLineDrag) => void;
  /** Called when the user starts to drag a message. Playback must pause during the drag. */
  readonly onDragStart: () => void;
  readonly onDragEnd: (drag: MessageDrag | null) => void;
}

interface Press {
  readonly pointer: number;
  readonly target: StagePointerTarget;
  readonly client: Point;
  readonly alt: boolean;
  readonly timer: number | null;
  moved: boolean;
}

type StagePointer = PointerEvent<SVGSVGElement>;
type StageMouse = MouseEvent<SVGSVGElement>;

/**
 * Tracks one pointer at a time on the cluster diagram, from press to release, and reports the resulting gesture to a delegate.
 * During a drag it calls `showDrag`, so that the diagram can draw a preview.
 */
export class StageGestures {
  readonly #delegate: () => StageGestureDelegate;
  readonly #showDrag: (slice: CutLineDrag | null, drag: MessageDrag | null) => void;
  #press: Press | null = null;
  #slice: CutLineDrag | null = null;
  #drag: MessageDrag | null = null;

  /** Takes a function that returns the current delegate, because the stage can render again during a drag. */
  constructor(delegate: () => StageGestureDelegate, showDrag: (slice: CutLineDrag | null, drag: MessageDrag | null) => void) {
    this.#delegate = delegate;
    this.#showDrag = showDrag;
  }

  readonly pointerDown = (event: StagePointer): void => {
    if (event.button !== 0 || this.#isDragging()) return;
    // A second finger is ignored. Otherwise the earlier press gives way: it is a palm, or was released outside the diagram.
    if (event.pointerType === 'touch' && this.#press?.moved === false) return;
    this.#release();
    const target = this.#findTarget(event);
    const client = clientPoint(event);
    const timer = event.pointerType === 'mouse' ? null : window.setTimeout(() => this.#longPress(), LONG_PRESS_MS);
    this.#press = { pointer: event.pointerId, target, client, alt: event.altKey, timer, moved: false };
    if (target.kind !== 'node' || this.#delegate().tool === 'slice') event.currentTarget.setPointerCapture(event.pointerId);
  };

  readonly pointerMove = (event: StagePointer): void => {
    const press = this.#press;
    if (press === null || press.pointer !== event.pointerId) return;
    const client = clientPoint(event);
    const at = this.#delegate().toStage(client);
    if (!press.moved) {
      if (distance(press.client, client) < dragThreshold(event)) return;
      press.moved = true;
      stopTimer(press);
      this.#beginDrag(press, at);
    }
    if (this.#slice !== null) this.#setDrag({ ...this.#slice, b: at }, null);
    else if (this.#drag !== null) {
      const { envelope, track } = this.#drag;
      this.#setDrag(null, { envelope, track, at, outcome: messageDragOutcome(envelope, track, at, this.#delegate().now()) });
    }
  };

  readonly pointerUp = (event: StagePointer): void => {
    const press = this.#press;
    if (press === null || press.pointer !== event.pointerId) return;
    const slice = this.#slice;
    const drag = this.#drag;
    this.#release();
    if (slice !== null) {
      if (distance(slice.a, slice.b) >= MIN_CUT_LENGTH) this.#delegate().onCutDrawn(slice);
    } else if (drag !== null) this.#delegate().onDragEnd(drag);
    else if (!press.moved) this.#delegate().onClick(press.target, press.client, press.alt);
  };

  /** Abandons the gesture, unless the event is about another pointer, such as a palm that the system has rejected. */
  readonly cancel = (event?: StagePointer): void => {
    if (event && event.pointerId !== this.#press?.pointer) return;
    const dragged = this.#drag !== null;
    this.#release();
    if (dragged) this.#delegate().onDragEnd(null);
  };

  readonly contextMenu = (event: StageMouse): void => {
    event.preventDefault();
    // Some systems send this event for a finger or palm that rests.
    if (this.#press?.timer && (this.#isDragging() || this.#delegate().tool === 'slice')) return;
    this.cancel();
    const target = this.#findTarget(event);
    // When opened by keyboard (Menu key or Shift+F10), the menu appears at the focused element.
    const at = event.button === 2 || event.clientX !== 0 ? clientPoint(event) : elementCenter(event.target);
    if (target.kind !== 'empty') this.#delegate().onContextMenu(target, at);
  };

  /** Handles the clicks of screen readers, which come without pointer events. */
  readonly click = (event: StageMouse): void => {
    if (event.detail === 0) this.#delegate().onClick(stagePointerTargetOf(event.target), elementCenter(event.target), event.altKey);
  };

  /** Keeps a mouse click from focusing an element of the stage, so that the page's keyboard shortcuts still work afterwards. */
  readonly mouseDown = (event: StageMouse): void => {
    event.preventDefault();
    const { activeElement } = document;
    if (activeElement instanceof HTMLElement || activeElement instanceof SVGElement) activeElement.blur();
  };

  #longPress(): void {
    const press = this.#press;
    if (press === null || press.moved || this.#delegate().tool === 'slice') return;
    this.#release();
    this.#delegate().onContextMenu(press.target, press.client);
  }

  /** Starts a drag, once the pointer has moved too far for a click. */
  #beginDrag(press: Press, at: Point): void {
    this.#slice = this.#startOfSlice(press);
    if (this.#slice !== null || press.target.kind !== 'message') return;
    const draggable = this.#delegate().findDraggable(press.target.message);
    if (draggable === null) return;
    this.#delegate().onDragStart();
    this.#drag = { ...draggable, at, outcome: { kind: 'none' } };
  }

  #startOfSlice({ target, client, alt }: Press): CutLineDrag | null {
    const delegate = this.#delegate();
    const at = delegate.toStage(client);
    if (target.kind === 'handle') {
      const line = delegate.cutLine(target.line);
      return line === null ? null : { a: target.end === 'a' ? line.b : line.a, b: at, line: target.line };
    }
    const isCutting = delegate.tool === 'slice' || (alt && target.kind !== 'message' && target.kind !== 'node');
    return isCutting ? { a: at, b: at, line: null } : null;
  }

  #findTarget(event: StageMouse): StagePointerTarget {
    const target = stagePointerTargetOf(event.target);
    if (target.kind !== 'empty' && target.kind !== 'link') return target;
    const delegate = this.#delegate();
    const message = delegate.messageAt(delegate.toStage(clientPoint(event)));
    return message === null ? target : { kind: 'message', message };
  }

  #setDrag(slice: CutLineDrag | null, drag: MessageDrag | null): void {
    this.#slice = slice;
    this.#drag = drag;
    this.#showDrag(slice, drag);
  }

  #isDragging(): boolean {
    return this.#slice !== null || this.#drag !== null;
  }

  #release(): void {
    if (this.#press !== null) stopTimer(this.#press);
    this.#press = null;
    if (this.#isDragging()) this.#setDrag(null, null);
  }
}

function stopTimer({ timer }: Press): void {
  if (timer !== null) clearTimeout(timer);
}

function clientPoint({ clientX, clientY }: { clientX: number; clientY: number }): Point {
  return { x: clientX, y: clientY };
}

/** Returns the centre of an element in window coordinates. */
export function elementCenter(target: EventTarget | null): Point {
  if (!(target instanceof Element)) return { x: 0, y: 0 };
  const { left, top, width, height } = target.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

// The element of the cluster diagram that a pointer or key event applies to.

export type StagePointerTarget =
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

/** Identifies the part of the cluster diagram that a DOM element belongs to, from the data attributes of that element and its ancestors. */
export function stagePointerTargetOf(element: EventTarget | null): StagePointerTarget {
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
