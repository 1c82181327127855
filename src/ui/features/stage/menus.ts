/** Builds the entries of the context menus for nodes, messages and links in the cluster diagram. */
import type { NodeFrame } from '../../../session/contract/frame.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { findNode } from '../../../session/facts/clusterFacts.ts';
import { memberActionsOf, leaderTransferTargets } from '../../../session/facts/members/memberFacts.ts';
import { timeoutCommand } from '../../../session/facts/members/timeoutCommand.ts';
import { runAfterNextPaint } from '../../../session/page/animationFrameLoop.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import type { CommandType, LinkEnd, RunCommand, NodeSlownessSettings } from '../../../trace/command.ts';
import type { Envelope } from '../../../trace/event.ts';
import { buildDiskMenu } from '../../components/diskMenu.ts';
import type { MenuAction, MenuEntry } from '../../components/menuEntry.ts';
import { sendCommandAndNotify } from '../../state/clusterActions.ts';
import { bothLinkDirections, cutDirectionsByLink, linkKey, type LinkCutDirection, type LinkedNodePair } from '../../viz/cutLines.ts';
import type { Point } from '../../viz/geometry.ts';
import { openDialog } from '../../state/uiStore.ts';

/** An open context menu of the cluster diagram, with its position in window coordinates. */
export interface StageMenu {
  readonly at: Point;
  readonly label: string;
  /** Builds the entries from the current frame, so that they stay true while the run plays. */
  readonly entries: () => readonly MenuEntry[];
}

/**
 * Records where the UI offers each type of command, so that a new type doesn't compile until it has been given a place. A test
 * checks the three context menus against this table. `tools` means a button, a dialog or the form for client requests.
 * `scenarios` means that only scenario steps issue the command.
 */
export const uiLocationsByCommand: Readonly<Record<CommandType, 'nodeMenu' | 'linkMenu' | 'messageMenu' | 'tools' | 'scenarios'>> = {
  crash: 'nodeMenu',
  restart: 'nodeMenu',
  pause: 'nodeMenu',
  resume: 'nodeMenu',
  campaign: 'nodeMenu',
  heartbeat: 'nodeMenu',
  change: 'nodeMenu',
  transfer: 'nodeMenu',
  compact: 'nodeMenu',
  code: 'tools',
  slow: 'nodeMenu',
  wipe: 'nodeMenu',
  replace: 'nodeMenu',
  restoreDisk: 'nodeMenu',
  loseWrites: 'nodeMenu',
  recover: 'nodeMenu',
  keepDisk: 'nodeMenu',
  nodeDisk: 'nodeMenu',
  clockRate: 'nodeMenu',
  cut: 'linkMenu',
  heal: 'linkMenu',
  deliver: 'messageMenu',
  hold: 'messageMenu',
  delay: 'messageMenu',
  duplicate: 'messageMenu',
  drop: 'messageMenu',
  propose: 'tools',
  read: 'tools',
  addNode: 'tools',
  startClient: 'tools',
  stopClient: 'tools',
  partition: 'tools',
  network: 'tools',
  disk: 'tools',
  timer: 'scenarios',
  write: 'nodeMenu',
  take: 'scenarios',
  advance: 'scenarios',
};

const CLOCK_RATES: readonly number[] = [0.5, 1, 2];
const DELAY_MS = 50;

/** The texts that a node's context menu needs, and `openNext`, which replaces the menu with a second one. */
export interface NodeMenuContext {
  readonly words: Pick<CoreUiWords, 'stageMenus' | 'memberActions'>;
  openNext(label: string, entries: StageMenu['entries']): void;
}

/** Returns the fields of a menu entry that sends one command. */
function commandAction(cluster: ClusterHandle, command: RunCommand): Pick<MenuAction, 'gives' | 'run'> {
  return { gives: command.type, run: () => void cluster.command(command) };
}

/** Returns the current state of `node`, or the given one if the node isn't in the current frame. */
export function currentStateOf(cluster: ClusterHandle, node: NodeFrame): NodeFrame {
  return findNode(cluster.store.getState().frame, node.id) ?? node;
}

export function buildNodeMenu(page: PageController, cluster: ClusterHandle, node: NodeFrame, tools: NodeMenuContext): MenuEntry[] {
  const { id, status, role } = node;
  const { menu, reasons } = tools.words.stageMenus;
  const give = (type: 'crash' | 'restart' | 'pause' | 'resume' | 'heartbeat') => commandAction(cluster, { type, node: id });
  const notUpReason = status === 'up' ? null : reasons[status];
  const { nodes, cuts } = cluster.store.getState().frame;
  const links = nodes.filter((other) => other.id !== id).flatMap((other) => bothLinkDirections(id, other.id));
  const isolated = links.length > 0 && links.every((link) => isCut(cuts, link));
  return [
    status === 'down'
      ? { label: menu.restart, ...give('restart'), shortcut: 'C' }
      : { label: menu.crash, ...give('crash'), shortcut: 'C', bad: true },
    status === 'paused'
      ? { label: menu.resume, ...give('resume'), shortcut: 'P' }
      : { label: menu.pause, ...give('pause'), shortcut: 'P', disabledReason: status === 'down' ? reasons.down : null },
    role === 'leader' && status !== 'down'
      ? { label: menu.heartbeat, ...give('heartbeat'), disabledReason: notUpReason }
      : {
          label: menu.campaign,
          ...commandAction(cluster, timeoutCommand(node)),
          shortcut: 'T',
          disabledReason: notUpReason ?? (role === 'learner' && !node.isBeingRemoved ? reasons.noVote : null),
        },
    'separator',
    isolated
      ? { label: menu.reconnect, ...commandAction(cluster, { type: 'heal', links }) }
      : {
          label: menu.isolate,
          ...commandAction(cluster, { type: 'cut', links: links.filter((link) => !isCut(cuts, link)) }),
          disabledReason: links.length === 0 ? reasons.alone : null,
        },
    {
      label: menu.links,
      gives: 'cut',
      run: () => tools.openNext(menu.linksOf(id), () => linkEntries(cluster, id, tools)),
      disabledReason: links.length === 0 ? reasons.alone : null,
    },
    { label: menu.send, gives: 'propose', run: () => sendTo(page, cluster, id), shortcut: 'S' },
    'separator',
    ...memberEntries(page, cluster, node, tools),
    'separator',
    // In a homework task, the settings are the teacher's.
    ...(cluster.store.getState().story?.task ? [] : [{ label: menu.settings, run: () => openNodeSettings(page, id) }]),
    {
      label: menu.slow,
      gives: 'slow',
      run: () => tools.openNext(menu.slowOf(id), () => slownessEntries(cluster, currentStateOf(cluster, node), menu.slowKinds)),
    },
    {
      label: menu.disk.open,
      gives: 'nodeDisk',
      run: () => tools.openNext(menu.disk.of(id), () => buildDiskMenu(cluster, currentStateOf(cluster, node), menu.disk)),
    },
    ...CLOCK_RATES.map((rate) => ({
      label: menu.clock(rate),
      checked: node.clockRate === rate,
      ...commandAction(cluster, { type: 'clockRate', node: id, rate }),
    })),
  ];
}

/** Returns one entry for each of the node's links, which opens that link's menu. A keyboard can't reach the links in the diagram. */
function linkEntries(cluster: ClusterHandle, id: NodeId, tools: NodeMenuContext): MenuEntry[] {
  const { stageMenus } = tools.words;
  const { nodes } = cluster.store.getState().frame;
  const links = nodes
    .flatMap(({ id: a }, i) => nodes.slice(i + 1).map(({ id: b }) => ({ a, b })))
    .filter(({ a, b }) => a === id || b === id);
  return links.map((link) => {
    const { menu } = stageMenus;
    const name = menu.ofLink(link.a, link.b);
    const state = cutDirectionOf(cluster, link);
    const labels = { both: menu.cutLink(name), ab: menu.oneWayLink(name, link.a, link.b), ba: menu.oneWayLink(name, link.b, link.a) };
    return {
      label: state === null ? name : labels[state],
      run: () => tools.openNext(name, () => buildLinkMenu(cluster, stageMenus, link)),
    };
  });
}

function cutDirectionOf(cluster: ClusterHandle, { a, b }: Pick<LinkedNodePair, 'a' | 'b'>): LinkCutDirection | null {
  const key = linkKey(a, b);
  return cutDirectionsByLink([{ key, a, b }], cluster.store.getState().frame.cuts).get(key) ?? null;
}

/**
 * Opens the client bar with this node as the recipient. The bar adopts a node that becomes selected while the client tool is
 * active, so the selection is cleared first.
 */
function sendTo(page: PageController, cluster: ClusterHandle, node: NodeId): void {
  cluster.select(null);
  page.setTool('client');
  runAfterNextPaint(() => cluster.select({ kind: 'node', node }));
}

function openNodeSettings(page: PageController, node: NodeId): void {
  page.first.select({ kind: 'node', node });
  openDialog('nodeSettings');
}

/**
 * Returns the entries for slowing a node down. The delays are scaled to the node's election timeout, so that a stall can
 * occasionally cost a leader its leadership.
 */
function slownessEntries(
  cluster: ClusterHandle,
  { id, slow, options }: NodeFrame,
  labels: CoreUiWords['stageMenus']['menu']['slowKinds'],
): MenuEntry[] {
  const [low, high] = options?.electionTimeoutMs ?? cluster.store.getState().setup.cluster.options.electionTimeoutMs;
  const kinds: [string, NodeSlownessSettings][] = [
    [labels.none, {}],
    [labels.disk, { fsyncMs: [low / 2, high], waitsForDisk: true }],
    [labels.pauses, { pauses: { everyMs: [2 * high, 6 * high], forMs: [low / 2, high] } }],
    [labels.busy, { busy: 0.9 }],
    [labels.apply, { applyMs: [low / 2, low] }],
  ];
  return kinds.map(([label, settings]) => ({
    label,
    checked: JSON.stringify(slow?.settings ?? {}) === JSON.stringify(settings),
    ...commandAction(cluster, { type: 'slow', node: id, settings }),
  }));
}

/** Returns the entries for membership, leadership transfer and snapshots. Unavailable entries are disabled with a reason. */
function memberEntries(page: PageController, cluster: ClusterHandle, node: NodeFrame, tools: NodeMenuContext): MenuEntry[] {
  const { frame } = cluster.store.getState();
  const {
    stageMenus: { menu, reasons },
    memberActions,
  } = tools.words;
  const give = (command: RunCommand) => () => void sendCommandAndNotify(page, cluster, command);
  const entries = memberActionsOf(frame, node).map(({ id, command, reason }): MenuEntry => ({
    label: memberActions.labels[id],
    gives: command?.type,
    run: command === null ? () => undefined : give(command),
    disabledReason: reason === null ? null : memberActions.whyNot[reason],
    ...(id === 'remove' ? { bad: true } : id === 'transfer' ? { shortcut: 'L' } : {}),
  }));
  if (node.role !== 'leader' || node.status === 'down') return entries;
  // This list doesn't follow the run: it is sorted by progress, so its entries would change places under the pointer.
  const targets = leaderTransferTargets(frame, node).map(({ to, behind, isDown, command }): MenuEntry => ({
    label: memberActions.handOverTo(to, behind, isDown),
    run: give(command),
  }));
  const last = entries.length - 1;
  return [
    ...entries.slice(0, last),
    {
      label: menu.handOver,
      gives: 'transfer',
      run: () => tools.openNext(memberActions.handOverFrom(node.id), () => targets),
      disabledReason: targets.length === 0 ? reasons.noSuccessor : null,
    },
    ...entries.slice(last),
  ];
}

export function buildMessageMenu(
  cluster: ClusterHandle,
  { menu, reasons }: CoreUiWords['stageMenus'],
  { id: message, deliverAt }: Envelope,
): MenuEntry[] {
  const waits = deliverAt === null ? reasons.waits : null;
  return [
    { label: menu.deliver, ...commandAction(cluster, { type: 'deliver', message }) },
    { label: menu.hold, ...commandAction(cluster, { type: 'hold', message }), disabledReason: waits },
    { label: menu.delay(DELAY_MS), ...commandAction(cluster, { type: 'delay', message, byMs: DELAY_MS }), disabledReason: waits },
    { label: menu.duplicate, ...commandAction(cluster, { type: 'duplicate', message }), shortcut: menu.altClick },
    'separator',
    { label: menu.drop, ...commandAction(cluster, { type: 'drop', message }), bad: true },
  ];
}

export function buildLinkMenu(
  cluster: ClusterHandle,
  { menu, reasons }: CoreUiWords['stageMenus'],
  { a, b }: Pick<LinkedNodePair, 'a' | 'b'>,
): MenuEntry[] {
  const state = cutDirectionOf(cluster, { a, b });
  const cut = (links: readonly LinkEnd[]) => () => void cluster.command({ type: 'cut', links });
  const ab = { from: a, to: b };
  const ba = { from: b, to: a };
  return [
    {
      label: menu.cutBoth,
      gives: 'cut',
      run: cut([...(state === 'ab' ? [] : [ab]), ...(state === 'ba' ? [] : [ba])]),
      disabledReason: state === 'both' ? reasons.cut : null,
    },
    {
      label: state === 'both' ? menu.healOnly(b, a) : menu.cutOnly(a, b),
      gives: state === 'both' ? 'heal' : 'cut',
      run: cutOneDirection(cluster, ab, ba, state === 'ba' || state === 'both'),
      disabledReason: state === 'ab' ? reasons.cut : null,
    },
    {
      label: state === 'both' ? menu.healOnly(a, b) : menu.cutOnly(b, a),
      gives: state === 'both' ? 'heal' : 'cut',
      run: cutOneDirection(cluster, ba, ab, state === 'ab' || state === 'both'),
      disabledReason: state === 'ba' ? reasons.cut : null,
    },
    {
      label: menu.heal,
      ...commandAction(cluster, { type: 'heal', links: [ab, ba] }),
      disabledReason: state === null ? reasons.whole : null,
    },
    'separator',
    { label: menu.inspect, run: () => cluster.select({ kind: 'link', a, b }) },
  ];
}

/** Returns an action that leaves exactly one direction of a link cut, whatever its state was before. */
function cutOneDirection(cluster: ClusterHandle, cut: LinkEnd, open: LinkEnd, openIsCut: boolean): () => void {
  return () => {
    if (openIsCut) void cluster.command({ type: 'heal', links: [open] });
    if (!isCut(cluster.store.getState().frame.cuts, cut)) void cluster.command({ type: 'cut', links: [cut] });
  };
}

function isCut(cuts: readonly LinkEnd[], { from, to }: LinkEnd): boolean {
  return cuts.some((link) => link.from === from && link.to === to);
}
