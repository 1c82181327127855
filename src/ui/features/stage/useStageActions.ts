// What clicks, menus, slices and drags on the stage do to the run.

import { type RefObject, useRef } from 'react';
import type { ClientId, NodeId } from '../../../raft/types.ts';
import type { Cluster } from '../../../session/contract/cluster.ts';
import type { Page } from '../../../session/contract/page.ts';
import type { StageTool } from '../../../session/contract/pageState.ts';
import { afterFrame, frameLoop } from '../../../session/page/frameLoop.ts';
import type { LinkEnd, RunCommand } from '../../../trace/command.ts';
import type { MessageId } from '../../../trace/names.ts';
import { useWords } from '../../state/language.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { pointIn } from '../../state/pointing.ts';
import { hurry } from '../../state/storyWalk.ts';
import { showOperation, showTab } from '../../state/uiStore.ts';
import { crossedBy, type CutState, type NodePair } from '../../viz/cutLines.ts';
import { markAt, type Point } from '../../viz/plane.ts';
import { pointOn, progressAt, type StageGeometry } from '../../viz/ring.ts';
import type { useCuts } from './CutLines.tsx';
import { linkTrackOf, type LinkTracks } from './Links.tsx';
import { bothWays, linkMenu, type MenuTools, messageMenu, nodeMenu, type StageMenu } from './menus.ts';
import type { GesturePort, MessageDrag, SliceDrag, StageTarget } from './stageGestures.ts';

const CANVAS_REACH = 12;

export interface StageScene {
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly geometry: StageGeometry;
  readonly ways: LinkTracks;
  readonly cuts: ReturnType<typeof useCuts>;
  readonly standing: ReadonlyMap<number, number>;
  readonly onCanvas: boolean;
  /** A click on a link selects it, and its menu needs a right-click. */
  readonly explainsLinks: boolean;
  readonly tool: StageTool;
  readonly openMenu: (menu: StageMenu) => void;
}

export function useStageActions(scene: StageScene): GesturePort {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords();
  const resume = useRef(false);
  const { geometry, ways, cuts, tool } = scene;
  const inFlight = (id: MessageId) => cluster.store.getState().frame.inFlight.find((envelope) => envelope.id === id);

  const toStage = ({ x, y }: Point): Point => {
    if (scene.svg.current === null) return { x, y };
    const inside = pointIn(scene.svg.current, { clientX: x, clientY: y });
    return { x: inside.x / geometry.scale, y: inside.y / geometry.scale };
  };

  const messageAt = (point: Point): MessageId | null => {
    if (!scene.onCanvas) return null;
    const now = page.clock.now();
    const marks = cluster.store.getState().frame.inFlight.flatMap((envelope) => {
      const way = linkTrackOf(ways, envelope.message);
      return way === null ? [] : [[envelope.id, pointOn(way.track, scene.standing.get(envelope.id) ?? progressAt(envelope, now))] as const];
    });
    return markAt(point, marks, CANVAS_REACH);
  };

  const menu = (target: StageTarget, at: Point) => {
    // After the first menu has closed and put the focus back.
    const openNext: MenuTools['openNext'] = (label, entries) => frameLoop.onFrame('dom', () => scene.openMenu({ at, label, entries }));
    const entries = menuFor(page, cluster, target, scene, { words, openNext, sendTo: (node) => sendTo(page, cluster, node) });
    if (entries !== null) scene.openMenu({ at, ...entries });
  };

  const slice = (drawn: SliceDrag) => {
    const before = drawn.line === null ? null : (cuts.picture.lines[drawn.line] ?? null);
    const commands = sliceCommands(cuts.links, cuts.cut, crossedBy(drawn, cuts.links), before?.crosses ?? []);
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
    grasp: (id) => {
      const envelope = inFlight(id);
      const way = envelope === undefined ? null : linkTrackOf(ways, envelope.message);
      return envelope === undefined || way === null ? null : { envelope, track: way.track };
    },
    click: (target, at, alt) => {
      if (!hurry(page)) clicked(cluster, target, alt, scene, () => menu(target, at));
    },
    menu,
    slice,
    dragStarts: () => {
      resume.current = page.store.getState().playing;
      page.pause();
    },
    dragEnds: (drag) => {
      letGo(cluster, drag);
      if (resume.current) page.play();
    },
  };
}

function clicked(
  cluster: Cluster,
  target: StageTarget,
  alt: boolean,
  { cuts, tool, explainsLinks }: StageScene,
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
      if (cuts.cut.has(link.key)) void cluster.command({ type: 'heal', links: bothWays(link.a, link.b) });
      else if (explainsLinks) cluster.select({ kind: 'link', a: link.a, b: link.b });
      else openMenu();
      return;
    }
    case 'client':
      showHistory(cluster, target.client);
      return;
    case 'requests':
      showHistory(cluster, null);
      return;
    case 'empty':
      if (tool === 'select' && cluster.store.getState().selection !== null) cluster.select(null);
      return;
    case 'handle':
      return;
  }
}

/** The client's lane, with what it is at; null: the requests sent by hand. On a phone that is under the timeline. */
function showHistory(cluster: Cluster, id: ClientId | null): void {
  const { clients, operations } = cluster.store.getState().frame;
  const at = clients.find((client) => client.id === id)?.operation ?? null;
  const operation = at === null ? undefined : operations.list[at - operations.first];
  showOperation(operation === undefined ? null : { client: operation.client, number: operation.number });
  showTab('right', 'clients');
  showTab('phone', 'timeline');
}

function menuFor(page: Page, cluster: Cluster, target: StageTarget, { cuts }: StageScene, tools: MenuTools): Omit<StageMenu, 'at'> | null {
  const { frame } = cluster.store.getState();
  const { stage } = tools.words;
  const { menu, reasons } = stage;
  switch (target.kind) {
    case 'node': {
      const node = frame.nodes.find(({ id }) => id === target.node);
      return node === undefined ? null : { label: menu.ofNode(node.id), entries: nodeMenu(page, cluster, node, tools) };
    }
    case 'client': {
      const acting = frame.clients.some(({ id, phase }) => id === target.client && phase !== 'stopped');
      const stop = {
        label: menu.stop,
        disabledReason: acting ? null : reasons.stopped,
        run: () => void cluster.command({ type: 'stopClient', client: target.client }),
      };
      return {
        label: menu.ofClient(target.client),
        entries: [{ label: menu.history, run: () => showHistory(cluster, target.client) }, stop],
      };
    }
    case 'message': {
      const envelope = frame.inFlight.find(({ id }) => id === target.message);
      return envelope === undefined ? null : { label: menu.ofMessage, entries: messageMenu(cluster, stage, envelope) };
    }
    case 'link': {
      const link = cuts.links.find(({ key }) => key === target.key);
      return link === undefined
        ? null
        : { label: menu.ofLink(link.a, link.b), entries: linkMenu(cluster, stage, link, cuts.cut.get(link.key) ?? null) };
    }
    case 'handle':
      return {
        label: menu.ofCut,
        entries: [
          {
            label: menu.healThese,
            run: () => {
              const keys = new Set(cuts.picture.lines[target.line]?.crosses);
              const links = cuts.links.filter(({ key }) => keys.has(key) && cuts.cut.has(key)).flatMap(({ a, b }) => bothWays(a, b));
              void cluster.command({ type: 'heal', links });
            },
          },
        ],
      };
    case 'requests':
    case 'empty':
      return null;
  }
}

/** The client bar takes a node that becomes selected while the client tool is chosen. */
function sendTo(page: Page, cluster: Cluster, node: NodeId): void {
  cluster.select(null);
  page.setTool('client');
  showTab('phone', 'logs');
  afterFrame(() => cluster.select({ kind: 'node', node }));
}

function letGo(cluster: Cluster, drag: MessageDrag | null): void {
  if (drag === null) return;
  const { envelope, outcome } = drag;
  if (outcome.kind === 'drop') void cluster.command({ type: 'drop', message: envelope.id });
  else if (outcome.kind === 'delay') void cluster.command({ type: 'delay', message: envelope.id, byMs: outcome.byMs });
}

// What a slice does, as commands.

/**
 * The commands that cut every link in `crossed` both ways; those of `before`
 * (what the same line crossed until it was moved) that it no longer crosses
 * are healed.
 */
export function sliceCommands(
  links: readonly NodePair[],
  cut: ReadonlyMap<string, CutState>,
  crossed: readonly string[],
  before: readonly string[],
): RunCommand[] {
  const now = new Set(crossed);
  const ends = (wanted: (link: NodePair) => boolean): LinkEnd[] => links.filter(wanted).flatMap(({ a, b }) => bothWays(a, b));
  const added = ends(({ key }) => now.has(key) && cut.get(key) !== 'both' && !before.includes(key));
  const healed = ends(({ key }) => before.includes(key) && !now.has(key) && cut.has(key));
  return [
    ...(added.length > 0 ? [{ type: 'cut', links: added } as const] : []),
    ...(healed.length > 0 ? [{ type: 'heal', links: healed } as const] : []),
  ];
}
