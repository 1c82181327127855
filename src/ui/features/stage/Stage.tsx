// The stage: an SVG picture of the cluster, with the nodes in a ring and the links, messages and clients between them.
//
// React renders the stage once per snapshot of the cluster (`Frame`), that is, when its state changes. Movement between two
// snapshots bypasses React: each message and election timer subscribes to the playback clock with `useClockAnimation` and sets
// its own SVG attributes. With many messages in flight, a canvas draws them instead (see canvasThreshold.ts).
//
// Nodes, messages and links have no event handlers of their own. They identify themselves with data attributes, `StageGestures`
// recognises clicks and drags on the root element, and `useStageGestureHandlers` turns those into selections and commands.

import {
  createContext,
  useContext,
  type ComponentType,
  type KeyboardEvent,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { ClusterSelection } from '../../../session/contract/cluster.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { buildNodeDisplayData, type NodeDisplayData, nodePausedSince } from '../../../session/facts/stageFacts.ts';
import { isFreePlayRun } from '../../../session/facts/story/storyMoments.ts';
import { animationFrameLoop } from '../../../session/page/animationFrameLoop.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { ContextMenu } from '../../components/Menu.tsx';
import { useShowsEverything } from '../../state/frameParts.ts';
import { focusWithoutRing, wasFocusedByKeyboard } from '../../state/focus.ts';
import { useWords } from '../../state/language.tsx';
import { useClockAnimation, useCellAnimationFlag } from '../../state/motion.ts';
import { useClusterState, usePageState } from '../../state/PageProvider.tsx';
import { useLessonAnnotations } from '../../state/highlights.ts';
import { useReducedMotion } from '../../state/layoutStore.ts';
import { useUiState } from '../../state/uiStore.ts';
import { type PlacedNode, type StageGeometry, layoutStage } from '../../viz/ring.ts';
import { messageSpeedOnTrack } from '../../viz/messageTracks.ts';
import { useStageLabelLayout } from './useStageLabelLayout.ts';
import { shouldUseMessageCanvas } from './canvasThreshold.ts';
import { CutLines, MessageDragOverlay, CutHandles, CutLineDragPreview, useCutLines } from './CutLines.tsx';
import { NetworkLinks } from './NetworkLinks.tsx';
import { HatchPatterns } from './HatchPatterns.tsx';
import { linkMessageTrackOf, buildLinkMessageTracks, placeStationaryMessages } from './linkTracks.ts';
import { lostMessageDisplayMs, findRecentLostMessages } from './LostMessageMark.tsx';
import type { StageMenu } from './menus.ts';
import type { MessageCanvasProps } from './MessageCanvas.tsx';
import { StartingNodeMark } from './NodeMark.tsx';
import {
  type StageGestureDelegate,
  type MessageDrag,
  elementCenter,
  type CutLineDrag,
  StageGestures,
  stagePointerTargetOf,
} from './stageGestures.ts';
import { UserSentRequestsLayer, LegendLayer, LostMessagesLayer, MessagesLayer, NodesLayer } from './StageLayers.tsx';
import { useStageGestureHandlers } from './useStageGestureHandlers.ts';
import styles from './Stage.module.css';

const RELAYOUT_MS = 240;

/**
 * Returns the geometry to draw. When a node is added or removed, the others glide to their new positions. A resize takes effect
 * at once.
 */
function useRelayout(target: StageGeometry, reducedMotion: boolean): StageGeometry {
  const last = useRef(target);
  const [moving, setMoving] = useState<{ readonly to: StageGeometry; readonly shown: StageGeometry } | null>(null);
  useLayoutEffect(() => {
    const from = last.current;
    last.current = target;
    const resized = from.width !== target.width || from.height !== target.height;
    if (reducedMotion || resized || from === target || from.nodes.length === 0 || from.nodes.length === target.nodes.length) return;
    let cancelFrame = (): void => undefined;
    let began: number | null = null;
    const draw = (now: number): void => {
      began ??= now;
      const t = (now - began) / RELAYOUT_MS;
      if (t >= 1) {
        setMoving(null);
        return;
      }
      setMoving({ to: target, shown: interpolateGeometry(from, target, easeInOut(t)) });
      cancelFrame = animationFrameLoop.onFrame('dom', draw);
    };
    setMoving({ to: target, shown: interpolateGeometry(from, target, 0) });
    cancelFrame = animationFrameLoop.onFrame('dom', draw);
    return () => cancelFrame();
  }, [target, reducedMotion]);
  return moving?.to === target ? moving.shown : target;
}

/** Loaded when the first automatic client appears. */
const AutoClientsLayer = lazyComponent(async () => (await import('./AutoClientsLayer.tsx')).AutoClientsLayer);

const LessonLayer = lazyComponent(async () => (await import('./StageLessonLayer.tsx')).StageLessonLayer);

/**
 * Draws the cluster in an area of the given size, and handles pointer and keyboard input on it. With `inClip`, the drawing depends only
 * on the run and the moment, and not on real time, the open lesson's annotations or the user's preference for reduced motion.
 */
export function Stage({ widthPx, heightPx, inClip = false }: { widthPx: number; heightPx: number; inClip?: boolean }) {
  const words = useWords().stage;
  const frame = useClusterState((state) => state.frame);
  const events = useClusterState((state) => state.events);
  const selection = useClusterState((state) => state.selection);
  const tool = usePageState((state) => state.tool);
  const playing = usePageState((state) => state.playing);
  const speed = usePageState((state) => state.speed);
  const marks = useLessonAnnotations();
  const reducedMotion = useReducedMotion() && !inClip;
  const gate = useCellAnimationFlag(frame);
  const { menu, openMenu, closeMenu } = useStageMenu();
  const svg = useRef<SVGSVGElement>(null);

  const starting = useStartingNode(frame);
  const names = [...frame.nodes.map((node) => node.id), ...(starting === null ? [] : [starting])].join('\n');
  const squares = useContext(MiniLogsContext);
  const target = useMemo(
    () => layoutStage(widthPx, heightPx, names === '' ? [] : names.split('\n'), squares),
    [widthPx, heightPx, names, squares],
  );
  const geometry = useRelayout(target, reducedMotion || inClip);
  const views = useNodeViews(frame, events);
  const cuts = useCutLines(frame, events, geometry);
  const tracks = useMemo(() => buildLinkMessageTracks(geometry, cuts.since, cuts.picture.lines), [geometry, cuts.since, cuts.picture]);
  const places = useStageLabelLayout(frame, geometry, cuts.picture);
  const holdMs = lostMessageDisplayMs(frame.network, speed);
  const lost = findRecentLostMessages(events, frame, holdMs);
  const stationary = placeStationaryMessages(frame.inFlight, tracks, reducedMotion);
  const outside = views
    .filter(({ membership }) => membership === 'outside')
    .map(({ id }) => id)
    .join();
  const Canvas = useMessageCanvas(inClip ? 0 : frame.inFlight.length, playing);
  const onCanvas = Canvas !== null;
  // Messages move themselves on each clock tick. This empty subscription only lets the fastest one set the frame rate.
  const paces = [...frame.inFlight, ...lost.map(({ envelope }) => envelope)].map((envelope) => {
    const way = linkMessageTrackOf(tracks, envelope.message);
    return reducedMotion || way === null ? 0 : messageSpeedOnTrack(way.track, envelope);
  });
  useClockAnimation(() => undefined, geometry.scale * Math.max(0, ...paces));

  const free = useClusterState(isFreePlayRun);
  const explainsLinks = !useShowsEverything() && free;
  const actions = useStageGestureHandlers({ svg, geometry, tracks, cuts, stationary, onCanvas, tool, explainsLinks, openMenu });
  const { slice, drag, handlers } = useStageGestures(actions);
  if (frame.nodes.length === 0) return null;
  const inSvg = onCanvas ? selectedMessage(frame, selection) : frame.inFlight;
  const canvas = onCanvas && (
    <Canvas
      geometry={geometry}
      messages={frame.inFlight.filter((envelope) => envelope !== inSvg[0])}
      tracks={tracks}
      stationary={stationary}
      playing={playing}
      timed={frame.network.mode === 'timed'}
    />
  );
  // During playback the canvas is above links and nodes, like SVG messages. When paused it is below them, so that the selected
  // message and its label are on top.
  return (
    <>
      {!playing && canvas}
      <svg
        ref={svg}
        className={styles.svg}
        viewBox={`0 0 ${geometry.width} ${geometry.height}`}
        role="group"
        aria-label={words.cluster(frame.nodes.length)}
        data-tool={tool}
        data-motion={gate.open}
        {...handlers}
        onKeyDown={createKeyHandler(actions)}
      >
        <HatchPatterns />
        <NetworkLinks
          links={cuts.links}
          outside={outside}
          cut={cuts.cut}
          lines={cuts.picture.lines}
          gap={geometry.disc + 8}
          selected={
            selection?.kind === 'link'
              ? selectedLinkKey(
                  selection.a,
                  selection.b,
                  geometry.nodes.map((node) => node.id),
                )
              : null
          }
        />
        <LegendLayer
          messages={frame.inFlight.map(({ message }) => message)}
          lost={lost.length > 0}
          geometry={geometry}
          taken={places.taken}
        />
        <CutLines
          picture={cuts.picture}
          groups={cuts.groups}
          links={cuts.links}
          cut={cuts.cut}
          cutTimes={cuts.since}
          captionPositions={places.cutCaptions}
        />
        <LostMessagesLayer lost={lost} tracks={tracks} holdMs={holdMs} reducedMotion={reducedMotion} />
        {frame.clients.length > 0 && (
          <LazyBoundary>
            <AutoClientsLayer frame={frame} geometry={geometry} places={places.autoClients} reducedMotion={reducedMotion} />
          </LazyBoundary>
        )}
        <UserSentRequestsLayer clients={places.clients} />
        {starting !== null && <StartingNodeMark id={starting} geometry={geometry} />}
        <NodesLayer views={views} geometry={geometry} unreachable={cuts.unreachable} selection={selection} />
        <CutHandles lines={cuts.picture.lines} />
        <MessagesLayer
          frame={frame}
          messages={inSvg}
          tracks={tracks}
          stationary={stationary}
          selection={selection}
          paused={!playing && !inClip}
          width={geometry.width}
          taken={places.taken}
        />
        {marks !== null && !inClip && (
          <LazyBoundary>
            <LessonLayer marks={marks} geometry={geometry} taken={places.taken} lines={cuts.picture.lines} />
          </LazyBoundary>
        )}
        {slice !== null && <CutLineDragPreview slice={slice} geometry={geometry} />}
        {drag !== null && <MessageDragOverlay drag={drag} />}
      </svg>
      {playing && canvas}
      <ContextMenu at={menu?.at ?? null} label={menu?.label ?? ''} entries={menu?.entries ?? []} onClose={closeMenu} />
    </>
  );
}

/** Whether each node shows a miniature of its log. A mode that shows the logs in a panel switches it off, so that no fact appears twice. */
export const MiniLogsContext = createContext(true);

/**
 * Returns the canvas component while there are too many messages for SVG, otherwise null. Its code is loaded on first need, and
 * SVG stays in use until then or if loading fails.
 */
function useMessageCanvas(count: number, playing: boolean): ComponentType<MessageCanvasProps> | null {
  const [Canvas, setCanvas] = useState<ComponentType<MessageCanvasProps> | null>(null);
  const was = useRef(false);
  const usesCanvas = (was.current = shouldUseMessageCanvas(count, playing, was.current));
  useEffect(() => {
    if (usesCanvas) import('./MessageCanvas.tsx').then(({ MessageCanvas }) => setCanvas(() => MessageCanvas)).catch(() => undefined);
  }, [usesCanvas]);
  return usesCanvas ? Canvas : null;
}

/** Returns the selected message, if any, as a list. It stays in SVG, because the canvas can't highlight or label it. */
function selectedMessage(frame: Frame, selection: ClusterSelection | null): readonly Envelope[] {
  return selection?.kind === 'message' ? frame.inFlight.filter(({ id }) => id === selection.message) : [];
}

/** Holds the state of the context menu. Opening it focuses the element that it belongs to, so that the focus returns there on closing. */
function useStageMenu() {
  const [menu, setMenu] = useState<StageMenu | null>(null);
  const openMenu = (next: StageMenu) => {
    const mark = document.elementFromPoint(next.at.x, next.at.y)?.closest('[data-focus]');
    if (mark instanceof SVGElement && mark !== document.activeElement) focusWithoutRing(mark);
    setMenu(next);
  };
  return { menu, openMenu, closeMenu: () => setMenu(null) };
}

/** Returns the id of the node whose worker is starting, or null once that node is in the frame. */
function useStartingNode(frame: Frame): string | null {
  const starting = useUiState((state) => state.startingNode);
  return starting === null || frame.nodes.some((node) => node.id === starting) ? null : starting;
}

/** Returns the key of the link between two nodes, which lists them in cluster order. */
function selectedLinkKey(a: string, b: string, ids: readonly string[]): string {
  return ids.indexOf(a) < ids.indexOf(b) ? `${a}-${b}` : `${b}-${a}`;
}

// The direction in which each arrow key moves the focus.

const FOCUS_STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/**
 * Returns the stage's key handler. The arrow keys move the focus among nodes or among messages, and Enter and Space act as a
 * click. That applies only to elements focused by keyboard, so after a mouse click these keys still control playback.
 */
function createKeyHandler({ onClick, onContextMenu }: StageGestureDelegate) {
  return (event: KeyboardEvent<SVGSVGElement>) => {
    const mark = event.target;
    if (!(mark instanceof SVGElement) || !mark.matches('[data-focus]')) return;
    // Not every browser turns Shift+F10 into a contextmenu event.
    if (event.shiftKey && event.key === 'F10') {
      onContextMenu(stagePointerTargetOf(mark), elementCenter(mark));
      event.preventDefault();
    }
    if (event.ctrlKey || event.metaKey || event.shiftKey || !wasFocusedByKeyboard(mark)) return;
    if (event.key === 'Enter' || event.key === ' ') {
      onClick(stagePointerTargetOf(mark), elementCenter(mark), event.altKey);
      event.preventDefault();
      return;
    }
    const step = FOCUS_STEPS[event.key];
    if (step === undefined || event.altKey) return;
    event.preventDefault();
    const all = [...event.currentTarget.querySelectorAll<SVGElement>(`[data-focus="${mark.dataset['focus']}"]`)];
    all[(all.indexOf(mark) + step + all.length) % all.length]?.focus();
  };
}

interface DragState {
  readonly slice: CutLineDrag | null;
  readonly drag: MessageDrag | null;
}

/** Returns the event handlers for the stage's SVG element, and the cut line or message being dragged. Esc cancels a drag. */
function useStageGestures(delegate: StageGestureDelegate) {
  const newest = useRef(delegate);
  useLayoutEffect(() => {
    newest.current = delegate;
  });
  const [dragState, setDragState] = useState<DragState>({ slice: null, drag: null });
  const gestures = useMemo(
    () =>
      new StageGestures(
        () => newest.current,
        (slice, drag) => setDragState({ slice, drag }),
      ),
    [],
  );
  const busy = dragState.slice !== null || dragState.drag !== null;
  useEffect(() => {
    if (!busy) return;
    const cancelOnEscape = (event: globalThis.KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      gestures.cancel();
    };
    window.addEventListener('keydown', cancelOnEscape, { capture: true });
    return () => window.removeEventListener('keydown', cancelOnEscape, { capture: true });
  }, [busy, gestures]);
  const handlers = {
    onMouseDown: gestures.mouseDown,
    onPointerDown: gestures.pointerDown,
    onPointerMove: gestures.pointerMove,
    onPointerUp: gestures.pointerUp,
    onPointerCancel: gestures.cancel,
    onContextMenu: gestures.contextMenu,
    onClick: gestures.click,
  };
  return { ...dragState, handlers };
}

/** Returns each node's display data. An unchanged node keeps the same object, so that it isn't rendered again. */
function useNodeViews(frame: Frame, events: readonly TraceEvent[]): readonly NodeDisplayData[] {
  const known = useRef(new Map<NodeId, { text: string; view: NodeDisplayData }>());
  const pauses = useRef(new Map<NodeId, { node: NodeFrame; at: number }>());
  return frame.nodes.map((node) => {
    const view = buildNodeDisplayData(frame, node, frozenSince(node, frame, events, pauses.current));
    const text = JSON.stringify(view);
    const before = known.current.get(node.id);
    if (before?.text === text) return before.view;
    known.current.set(node.id, { text, view });
    return view;
  });
}

/** Returns the time at which a node was frozen, or null if it isn't frozen. The events are searched only when the node has changed. */
function frozenSince(
  node: NodeFrame,
  frame: Frame,
  events: readonly TraceEvent[],
  known: Map<NodeId, { node: NodeFrame; at: number }>,
): number | null {
  if (node.status !== 'paused') return null;
  const before = known.get(node.id);
  if (before?.node === node) return before.at;
  const at = nodePausedSince(node.id, events, frame.eventCount) ?? frame.time;
  known.set(node.id, { node, at });
  return at;
}

/**
 * Interpolates between two layouts of the cluster diagram, from `from` at `t` = 0 to `to` at `t` = 1. A node that exists only in
 * `to` is at its final position throughout.
 */
export function interpolateGeometry(from: StageGeometry, to: StageGeometry, t: number): StageGeometry {
  if (t >= 1) return to;
  const mix = (a: number, b: number): number => a + (b - a) * t;
  const places = new Map(from.nodes.map((node) => [node.id, node]));
  return {
    ...to,
    centre: { x: mix(from.centre.x, to.centre.x), y: mix(from.centre.y, to.centre.y) },
    rx: mix(from.rx, to.rx),
    ry: mix(from.ry, to.ry),
    disc: mix(from.disc, to.disc),
    nodes: to.nodes.map((node) => interpolateNode(places.get(node.id), node, mix)),
  };
}

function interpolateNode(from: PlacedNode | undefined, to: PlacedNode, mix: (a: number, b: number) => number): PlacedNode {
  if (from === undefined) return to;
  const { label } = to;
  const x = mix(from.x, to.x);
  const y = mix(from.y, to.y);
  // A label that switches sides takes its new side at once and moves with its node. Other labels are interpolated.
  const labelX = from.label.anchor === label.anchor ? mix(from.label.x, label.x) : label.x + x - to.x;
  return {
    ...to,
    x,
    y,
    label: {
      ...label,
      x: labelX,
      nameY: mix(from.label.nameY, label.nameY),
      detailY: mix(from.label.detailY, label.detailY),
      stripY: mix(from.label.stripY, label.stripY),
    },
  };
}

/** Eases a progress value between 0 and 1, so that movement starts and ends slowly (smoothstep). */
export function easeInOut(t: number): number {
  return t * t * (3 - 2 * t);
}
