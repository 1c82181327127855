// Turns gestures on the cluster diagram (clicks, context menus, lines drawn to cut links, and message drags) into selections and commands.

import { type RefObject, useRef } from 'react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { StagePointerTool } from '../../../session/contract/pageState.ts';
import type { LinkEnd, RunCommand } from '../../../trace/command.ts';
import type { MessageId } from '../../../trace/ids.ts';
import { showClientHistory } from '../../state/clusterActions.ts';
import { loadAllWords, useWords } from '../../state/language.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { pointerPositionIn } from '../../state/highlights.ts';
import { skipLessonAnswerPlayback } from '../../state/storyNavigation.ts';
import { bothLinkDirections, linksCrossedBy, type LinkCutDirection, type LinkedNodePair } from '../../viz/cutLines.ts';
import { findNearestWithinRadius, type Point } from '../../viz/geometry.ts';
import type { StageGeometry } from '../../viz/ring.ts';
import { pointOnTrack, messageProgressAt } from '../../viz/messageTracks.ts';
import type { useCutLines } from './CutLines.tsx';
import { linkMessageTrackOf, type LinkMessageTracks } from './linkTracks.ts';
import type { StageMenu } from './menus.ts';
import type { StageGestureDelegate, MessageDrag, CutLineDrag, StagePointerTarget } from './stageGestures.ts';

/** The hit radius of a message on the canvas, for a mouse and for touch. Matches the SVG values in Message.module.css. */
const CANVAS_HIT_RADIUS = { fine: 12, coarse: 22 };

/** The current layout and state of the cluster diagram, as needed to interpret a pointer gesture. */
export interface StageGestureContext {
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly geometry: StageGeometry;
  readonly tracks: LinkMessageTracks;
  readonly cuts: ReturnType<typeof useCutLines>;
  readonly stationary: ReadonlyMap<number, number>;
  readonly onCanvas: boolean;
  /** If set, a click on a working link selects it for the inspector instead of opening its menu. The menu then needs a right-click. */
  readonly explainsLinks: boolean;
  readonly tool: StagePointerTool;
  readonly openMenu: (menu: StageMenu) => void;
}

/** Returns the callbacks that carry out the clicks and drags on the cluster diagram that `StageGestures` recognises. */
export function useStageGestureHandlers(scene: StageGestureContext): StageGestureDelegate {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords();
  const resume = useRef(false);
  const { geometry, tracks, cuts, tool } = scene;
  const inFlight = (id: MessageId) => cluster.store.getState().frame.inFlight.find((envelope) => envelope.id === id);

  const toStage = ({ x, y }: Point): Point => {
    if (scene.svg.current === null) return { x, y };
    const inside = pointerPositionIn(scene.svg.current, { clientX: x, clientY: y });
    return { x: inside.x / geometry.scale, y: inside.y / geometry.scale };
  };

  const messageAt = (point: Point): MessageId | null => {
    if (!scene.onCanvas) return null;
    const now = page.clock.now();
    const marks = cluster.store.getState().frame.inFlight.flatMap((envelope) => {
      const track = linkMessageTrackOf(tracks, envelope.message)?.track;
      if (track === undefined) return [];
      return [[envelope.id, pointOnTrack(track, scene.stationary.get(envelope.id) ?? messageProgressAt(envelope, now, track))] as const];
    });
    return findNearestWithinRadius(
      point,
      marks,
      matchMedia('(pointer: coarse)').matches ? CANVAS_HIT_RADIUS.coarse : CANVAS_HIT_RADIUS.fine,
    );
  };

  const menu = (target: StagePointerTarget, at: Point) =>
    void Promise.all([import('./targetMenu.ts'), loadAllWords(words)]).then(([{ openStageContextMenu }, all]) =>
      openStageContextMenu({ page, cluster, words: all, scene }, target, at),
    );

  const slice = (drawn: CutLineDrag) => {
    const before = drawn.line === null ? null : (cuts.picture.lines[drawn.line] ?? null);
    const commands = buildLinkCutCommands(cuts.links, cuts.cut, linksCrossedBy(drawn, cuts.links), before?.crosses ?? []);
    if (commands.length > 0 || before !== null) cuts.remember({ a: drawn.a, b: drawn.b }, before);
    for (const command of commands) void cluster.command(command);
    if (tool === 'slice') page.setTool('select');
  };

  return {
    tool,
    toStage,
    now: () => page.clock.now(),
    cutLine: (index) => cuts.picture.lines[index] ?? null,
    messageAt,
    findDraggable: (id) => {
      const envelope = inFlight(id);
      const linkTrack = envelope === undefined ? null : linkMessageTrackOf(tracks, envelope.message);
      return envelope === undefined || linkTrack === null ? null : { envelope, track: linkTrack.track };
    },
    onClick: (target, at, alt) => {
      if (!skipLessonAnswerPlayback(page)) handleClick(cluster, target, alt, scene, () => menu(target, at));
    },
    onContextMenu: menu,
    onCutDrawn: slice,
    onDragStart: () => {
      resume.current = page.store.getState().playing;
      page.pause();
    },
    onDragEnd: (drag) => {
      finishMessageDrag(cluster, drag);
      if (resume.current) page.play();
    },
  };
}

function handleClick(
  cluster: ClusterHandle,
  target: StagePointerTarget,
  alt: boolean,
  { cuts, tool, explainsLinks }: StageGestureContext,
  openMenu: () => void,
): void {
  switch (target.kind) {
    case 'node':
      if (target.restart) void cluster.command({ type: 'restart', node: target.node });
      else cluster.select({ kind: 'node', node: target.node });
      return;
    case 'message':
      if (alt) void cluster.command({ type: 'duplicate', message: target.message });
      else cluster.select({ kind: 'message', message: target.message });
      return;
    case 'link': {
      const link = cuts.links.find(({ key }) => key === target.key);
      if (link === undefined) return;
      if (cuts.cut.has(link.key)) void cluster.command({ type: 'heal', links: bothLinkDirections(link.a, link.b) });
      else if (explainsLinks) cluster.select({ kind: 'link', a: link.a, b: link.b });
      else openMenu();
      return;
    }
    case 'client':
      showClientHistory(cluster, target.client);
      return;
    case 'requests':
      showClientHistory(cluster, null);
      return;
    case 'empty':
      if (tool === 'select' && cluster.store.getState().selection !== null) cluster.select(null);
      return;
    case 'handle':
      return;
  }
}

function finishMessageDrag(cluster: ClusterHandle, drag: MessageDrag | null): void {
  if (drag === null) return;
  const { envelope, outcome } = drag;
  if (outcome.kind === 'drop') void cluster.command({ type: 'drop', message: envelope.id });
  else if (outcome.kind === 'delay') void cluster.command({ type: 'delay', message: envelope.id, byMs: outcome.byMs });
}

/**
 * Returns the commands for a cut line that the user has drawn or moved. Newly crossed links are cut in both directions. Links in
 * `before`, which the line crossed before it was moved, are healed if it no longer crosses them.
 */
export function buildLinkCutCommands(
  links: readonly LinkedNodePair[],
  cut: ReadonlyMap<string, LinkCutDirection>,
  crossed: readonly string[],
  before: readonly string[],
): RunCommand[] {
  const now = new Set(crossed);
  const ends = (wanted: (link: LinkedNodePair) => boolean): LinkEnd[] =>
    links.filter(wanted).flatMap(({ a, b }) => bothLinkDirections(a, b));
  const added = ends(({ key }) => now.has(key) && cut.get(key) !== 'both' && !before.includes(key));
  const healed = ends(({ key }) => before.includes(key) && !now.has(key) && cut.has(key));
  return [
    ...(added.length > 0 ? [{ type: 'cut', links: added } as const] : []),
    ...(healed.length > 0 ? [{ type: 'heal', links: healed } as const] : []),
  ];
}
