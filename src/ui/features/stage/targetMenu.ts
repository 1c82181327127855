/**
 * Opens the context menu for an element of the cluster diagram. The page's first render doesn't need this file, so it is loaded
 * later, together with the panels.
 */
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { animationFrameLoop } from '../../../session/page/animationFrameLoop.ts';
import { showClientHistory } from '../../state/clusterActions.ts';
import { bothLinkDirections } from '../../viz/cutLines.ts';
import type { Point } from '../../viz/geometry.ts';
import type { useCutLines } from './CutLines.tsx';
import { buildLinkMenu, type NodeMenuContext, buildMessageMenu, buildNodeMenu, currentStateOf, type StageMenu } from './menus.ts';
import type { StagePointerTarget } from './stageGestures.ts';

interface MenuScene {
  readonly cuts: ReturnType<typeof useCutLines>;
  openMenu(menu: StageMenu): void;
}

interface MenuContext {
  readonly page: PageController;
  readonly cluster: ClusterHandle;
  readonly words: NodeMenuContext['words'];
  readonly scene: MenuScene;
}

/**
 * Opens the context menu for a node, client, message, link or cut line at a point of the window. Does nothing for a target
 * without a menu.
 */
export function openStageContextMenu({ page, cluster, words, scene }: MenuContext, target: StagePointerTarget, at: Point): void {
  // Open a follow-up menu one frame later, after the first has closed and restored the focus.
  const openNext: NodeMenuContext['openNext'] = (label, entries) =>
    animationFrameLoop.onFrame('dom', () => scene.openMenu({ at, label, entries }));
  const menu = menuFor(page, cluster, target, scene, { words, openNext });
  if (menu !== null) scene.openMenu({ at, ...menu });
}

function menuFor(
  page: PageController,
  cluster: ClusterHandle,
  target: StagePointerTarget,
  { cuts }: MenuScene,
  tools: NodeMenuContext,
): Omit<StageMenu, 'at'> | null {
  const { frame } = cluster.store.getState();
  const { stageMenus } = tools.words;
  const { menu, reasons } = stageMenus;
  switch (target.kind) {
    case 'node': {
      const node = frame.nodes.find(({ id }) => id === target.node);
      return node === undefined
        ? null
        : { label: menu.ofNode(node.id), entries: () => buildNodeMenu(page, cluster, currentStateOf(cluster, node), tools) };
    }
    case 'client': {
      const isActive = () => cluster.store.getState().frame.clients.some(({ id, phase }) => id === target.client && phase !== 'stopped');
      const stop = () => ({
        label: menu.stop,
        gives: 'stopClient' as const,
        disabledReason: isActive() ? null : reasons.stopped,
        run: () => void cluster.command({ type: 'stopClient', client: target.client }),
      });
      return {
        label: menu.ofClient(target.client),
        entries: () => [{ label: menu.history, run: () => showClientHistory(cluster, target.client) }, stop()],
      };
    }
    case 'message': {
      const envelope = frame.inFlight.find(({ id }) => id === target.message);
      if (envelope === undefined) return null;
      const entries = () => {
        const current = cluster.store.getState().frame.inFlight.find(({ id }) => id === envelope.id);
        return buildMessageMenu(cluster, stageMenus, current ?? envelope).map((entry) =>
          current !== undefined || entry === 'separator' ? entry : { ...entry, disabledReason: reasons.gone },
        );
      };
      return { label: menu.ofMessage, entries };
    }
    case 'link': {
      const link = cuts.links.find(({ key }) => key === target.key);
      return link === undefined ? null : { label: menu.ofLink(link.a, link.b), entries: () => buildLinkMenu(cluster, stageMenus, link) };
    }
    case 'handle':
      return {
        label: menu.ofCut,
        entries: () => [
          {
            label: menu.healThese,
            gives: 'heal',
            run: () => {
              const keys = new Set(cuts.picture.lines[target.line]?.crosses);
              const links = cuts.links
                .filter(({ key }) => keys.has(key) && cuts.cut.has(key))
                .flatMap(({ a, b }) => bothLinkDirections(a, b));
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
