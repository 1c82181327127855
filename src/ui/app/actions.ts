// Lists every user action with its keyboard shortcuts. The keyboard handler, the Help dialog, the command palette and the
// menus all read this list, in this order. To add an action, add an entry.

import type { NodeId } from '../../raft/types.ts';
import type { ClusterHandle, ClusterState } from '../../session/contract/cluster.ts';
import type { PageController } from '../../session/contract/page.ts';
import type { MembershipActionUnavailableReason } from '../../session/contract/refusalReason.ts';
import { type NodeMembershipAction, memberActionsOf, leaderTransferTargets } from '../../session/facts/members/memberFacts.ts';
import { isLessonRun, hasStoryToShow } from '../../session/facts/story/storyMoments.ts';
import { runAsPendingOperation } from '../../session/page/busy.ts';
import { crashLeader } from '../../session/page/faultActions.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { FirstRenderWords, LazyDialogWords } from '../../i18n/catalogue.ts';
import type { RunFileActions } from './useRunFiles.ts';
import { addNode, sendCommandAndNotify, stopClients } from '../state/clusterActions.ts';
import { selectAdjacentStepUnit, nextPlaybackSpeed, setSpeedByCommand, stepBack, stepForward } from '../state/stepping.ts';
import { skipLessonAnswerPlayback, goToNextChapter, goToPreviousChapter, togglePlayOrRestart } from '../state/storyNavigation.ts';
import { isOverlayPageShown, setPresenting, showOverlayPage } from '../state/mode.ts';
import { type DialogName, showPanel, uiStore } from '../state/uiStore.ts';
import { isPartShown, setPartPreference, toggleEverything } from '../state/frameParts.ts';
import { dismissLatestNoticeWhen } from '../state/outdatedNotices.ts';
import { layoutStore } from '../state/layoutStore.ts';
import { platformShortcut } from '../state/keyboard.ts';
import { timeoutCommand } from '../../session/facts/members/timeoutCommand.ts';

/** Returns the selected node, or the node of the selected entry or event. Null if a message, a link or nothing is selected. */
function selectedNode({ selection, events }: Pick<ClusterState, 'selection' | 'events'>): NodeId | null {
  switch (selection?.kind) {
    case 'node':
    case 'entry':
      return selection.node;
    case 'event':
      return events[selection.event - (events[0]?.id ?? 1)]?.node ?? null;
    default:
      return null;
  }
}

/** The objects and callbacks that a page action (a keyboard shortcut, menu entry or toolbar button) can use. */
export interface PageActionContext {
  readonly page: PageController;
  /** The cluster that actions apply to. */
  readonly cluster: ClusterHandle;
  readonly words: FirstRenderWords;
  readonly openDialog: (name: DialogName) => void;
  readonly files: RunFileActions;
  /** Downloads the run up to the cursor as a manual schedule, with one step for each delivery. */
  readonly downloadSchedule: (event: null) => void;
  /** Moves the focus to the client bar. */
  readonly focusClient: () => void;
  /** Moves the focus to the lesson, which has its own keyboard shortcuts. */
  readonly focusLesson: () => void;
  /** Opens the explanation of the selection or the latest event: the inspector. */
  readonly showWhy: () => void;
}

/** The id of a user action on the page. The type is derived from the table of UI labels, so an action without a label doesn't compile. */
export type PageActionId = keyof LazyDialogWords['actions']['names'];
export type PageActionGroup = keyof LazyDialogWords['actions']['groups'];

/**
 * The sections of the menus. `run` has buttons in free play's top bar, and `faults` and `page` have controls of their own except on
 * a phone.
 */
export type ActionMenuSection = 'run' | 'export' | 'faults' | 'cluster' | 'page';

export interface PageAction {
  readonly id: PageActionId;
  readonly group: PageActionGroup;
  /**
   * Shortcuts in the form that `matchShortcutAction` compares: a key's name, optionally prefixed with `Shift+` or `Mod+`. Empty if the
   * action has none.
   */
  readonly keys: readonly string[];
  /** The shortcut's label, if it isn't the name of the first of `keys`. */
  readonly keysLabel?: string;
  /** Whether the action is available; always, if omitted. While it isn't, its keys are left to the browser. */
  readonly when?: (state: ClusterState) => boolean;
  /** The menu section that lists the action. If omitted, no menu does. */
  readonly menu?: ActionMenuSection;
  readonly run: (tools: PageActionContext, key: string) => void;
}

/** Calls `then` with the selected node, or asks the user to select one first. */
function withNode(
  { page, cluster, words: { missingNode: words } }: PageActionContext,
  purpose: keyof FirstRenderWords['missingNode']['purposes'],
  then: (node: NodeId) => void,
): void {
  const node = selectedNode(cluster.store.getState());
  if (node !== null) return then(node);
  page.notify('info', words.selectFirst(words.purposes[purpose]));
  // The notice would cover the buttons that appear for the selected node.
  dismissLatestNoticeWhen(page, cluster, () => selectedNode(cluster.store.getState()) !== null);
}

function statusOf(cluster: ClusterHandle, node: NodeId): 'up' | 'paused' | 'down' {
  return cluster.store.getState().frame.nodes.find((each) => each.id === node)?.status ?? 'down';
}

function triggerTimeout(cluster: ClusterHandle, id: NodeId): void {
  const node = cluster.store.getState().frame.nodes.find((each) => each.id === id);
  if (node !== undefined) void cluster.command(timeoutCommand(node));
}

function crashOrRestart({ page, cluster }: PageActionContext): void {
  const node = selectedNode(cluster.store.getState());
  if (node === null) crashLeader(page, cluster);
  else void cluster.command({ type: statusOf(cluster, node) === 'down' ? 'restart' : 'crash', node });
}

/** Heals all links. Without a cut it sends no command, which would start a branch if the cursor is in the past. */
function healNetwork({ page, cluster, words }: PageActionContext): void {
  if (cluster.store.getState().frame.cuts.length === 0) page.notify('info', words.app.noLinkCut);
  else void cluster.command({ type: 'heal', links: null });
}

function selectByNumber({ page, cluster, words }: PageActionContext, key: string): void {
  const node = cluster.store.getState().frame.nodes[Number(key) - 1];
  if (node === undefined) page.notify('info', words.missingNode.noSuchNode(key));
  else cluster.select({ kind: 'node', node: node.id });
}

/** Returns true if an overlay page covers the run and doesn't show it beside its own content. */
export function isRunHidden(): boolean {
  return isOverlayPageShown() && !uiStore.getState().showsRunBeside;
}

function handleEscape(page: PageController, cluster: ClusterHandle): void {
  if (isRunHidden()) showOverlayPage(null);
  else if (page.store.getState().tool !== 'select') page.setTool('select');
  else if (cluster.store.getState().selection !== null) cluster.select(null);
  else if (isOverlayPageShown()) showOverlayPage(null);
}

function toggleSidePanel({ page, words }: PageActionContext): void {
  if (page.store.getState().second !== null) page.notify('info', words.app.noPanelInComparison);
  else setPartPreference('side', !isPartShown('side'));
}

function toggleTimeline({ page, words }: PageActionContext): void {
  if (page.store.getState().second !== null) page.notify('info', words.app.ownTimelineInComparison);
  else if (layoutStore.getState().phone) showPanel('timeline');
  else setPartPreference('timeline', !isPartShown('timeline'));
}

function stepSpeed(page: PageController, direction: -1 | 1): void {
  setSpeedByCommand(page, nextPlaybackSpeed(page.store.getState().speed, direction));
}

const loadLazyModes = (page: PageController) => runAsPendingOperation(page.store, () => import('../state/lazyModes.ts'));
const loadRecorder = (page: PageController) => runAsPendingOperation(page.store, () => import('../state/recorder/recording.ts'));

function undoOrRedo(page: PageController, by: -1 | 1): void {
  if (page.first.store.getState().story?.recording) void loadRecorder(page).then(({ moveInUndoHistory }) => moveInUndoHistory(page, by));
  else if (by < 0) page.undo();
  else page.redo();
}

function isStoryShown(state: ClusterState): boolean {
  return hasStoryToShow(state) && !state.isStoryHidden;
}

const timeActions: readonly PageAction[] = [
  {
    id: 'toggle',
    group: 'time',
    keys: ['Space'],
    run: ({ page }) => (skipLessonAnswerPlayback(page) ? undefined : togglePlayOrRestart(page)),
  },
  { id: 'stepForward', group: 'time', keys: ['ArrowRight'], keysLabel: '→', run: ({ page }) => stepForward(page) },
  { id: 'stepBack', group: 'time', keys: ['ArrowLeft'], keysLabel: '←', run: ({ page }) => stepBack(page) },
  {
    id: 'nodeForward',
    group: 'time',
    keys: ['Shift+ArrowRight'],
    keysLabel: 'Shift →',
    run: (tools) => withNode(tools, 'follow', (node) => tools.page.stepForward(node)),
  },
  {
    id: 'nodeBack',
    group: 'time',
    keys: ['Shift+ArrowLeft'],
    keysLabel: 'Shift ←',
    run: (tools) => withNode(tools, 'follow', (node) => tools.page.stepBack(node)),
  },
  { id: 'finer', group: 'time', keys: [','], run: () => selectAdjacentStepUnit(-1) },
  { id: 'coarser', group: 'time', keys: ['.'], run: () => selectAdjacentStepUnit(1) },
  { id: 'skipWait', group: 'time', keys: ['j'], run: ({ page }) => page.skipWait() },
  { id: 'end', group: 'time', keys: ['End'], run: ({ page }) => page.seekEnd() },
  { id: 'start', group: 'time', keys: ['Home'], run: ({ page }) => page.seekStart() },
  {
    id: 'nextChapter',
    group: 'time',
    keys: ['PageDown'],
    keysLabel: 'PgDn',
    when: isStoryShown,
    run: ({ page }) => goToNextChapter(page),
  },
  {
    id: 'previousChapter',
    group: 'time',
    keys: ['PageUp'],
    keysLabel: 'PgUp',
    when: isStoryShown,
    run: ({ page }) => goToPreviousChapter(page),
  },
  { id: 'undo', group: 'time', keys: ['Mod+z'], run: ({ page }) => undoOrRedo(page, -1) },
  { id: 'redo', group: 'time', keys: ['Mod+Shift+z', 'Mod+y'], run: ({ page }) => undoOrRedo(page, 1) },
  { id: 'slower', group: 'time', keys: ['['], run: ({ page }) => stepSpeed(page, -1) },
  { id: 'faster', group: 'time', keys: [']'], run: ({ page }) => stepSpeed(page, 1) },
];

/** Actions on the selected node: membership changes, leadership transfer and taking a snapshot. */
const membershipActions: readonly PageAction[] = [
  membershipAction('learner', []),
  membershipAction('voter', []),
  membershipAction('remove', []),
  membershipAction('transfer', ['l']),
  membershipAction('snapshot', []),
];

function membershipAction(id: NodeMembershipAction['id'], keys: readonly string[]): PageAction {
  const run = (tools: PageActionContext): void =>
    withNode(tools, 'member', (node) => {
      const made = commandFor(tools, node, id);
      if (typeof made === 'string') tools.page.notify('info', { kind: 'notNow', node, reason: made });
      else void sendCommandAndNotify(tools.page, tools.cluster, made);
    });
  return { id: `node.${id}`, group: 'nodes', keys, run };
}

/**
 * Returns the command for a membership action, or the reason why it isn't possible. A leader transfers leadership to the node
 * with the most of its log.
 */
function commandFor(
  { cluster }: PageActionContext,
  id: NodeId,
  what: NodeMembershipAction['id'],
): RunCommand | MembershipActionUnavailableReason {
  const { frame } = cluster.store.getState();
  const node = frame.nodes.find((each) => each.id === id);
  if (node === undefined) return 'notThere';
  const action = memberActionsOf(frame, node).find((each) => each.id === what);
  if (action !== undefined) return action.command ?? action.reason;
  return leaderTransferTargets(frame, node)[0]?.command ?? 'noOtherVoter';
}

const nodeActions: readonly PageAction[] = [
  {
    id: 'selectNode',
    group: 'nodes',
    keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
    keysLabel: '1–9',
    run: selectByNumber,
  },
  { id: 'crash', group: 'nodes', keys: ['c'], run: crashOrRestart },
  { id: 'crashLeader', group: 'nodes', keys: [], menu: 'faults', run: ({ page, cluster }) => crashLeader(page, cluster) },
  {
    id: 'pause',
    group: 'nodes',
    keys: ['p'],
    run: (tools) =>
      withNode(
        tools,
        'pause',
        (node) => void tools.cluster.command({ type: statusOf(tools.cluster, node) === 'paused' ? 'resume' : 'pause', node }),
      ),
  },
  {
    id: 'timeout',
    group: 'nodes',
    keys: ['t'],
    run: (tools) => withNode(tools, 'timeout', (node) => triggerTimeout(tools.cluster, node)),
  },
  { id: 'addNode', group: 'nodes', keys: ['a'], menu: 'cluster', run: ({ page, cluster }) => void addNode(page, cluster) },
  { id: 'members', group: 'nodes', keys: ['m'], menu: 'cluster', run: (tools) => tools.openDialog('members') },
  ...membershipActions,
  { id: 'hunt', group: 'page', keys: [], menu: 'cluster', run: () => showPanel('hunt') },
  { id: 'why', group: 'nodes', keys: ['w'], run: (tools) => tools.showWhy() },
];

const networkActions: readonly PageAction[] = [
  { id: 'slice', group: 'network', keys: ['x'], menu: 'faults', run: ({ page }) => page.setTool('slice') },
  { id: 'partition', group: 'network', keys: ['g'], menu: 'faults', run: (tools) => tools.openDialog('partition') },
  {
    id: 'heal',
    group: 'network',
    keys: ['h', 'Delete'],
    menu: 'faults',
    run: healNetwork,
  },
  { id: 'autopilotOff', group: 'network', keys: [], run: ({ page }) => page.setAutopilot(null) },
  { id: 'autopilotCalm', group: 'network', keys: [], run: ({ page }) => page.setAutopilot('calm') },
  { id: 'autopilotLively', group: 'network', keys: [], run: ({ page }) => page.setAutopilot('lively') },
  { id: 'autopilotWild', group: 'network', keys: [], run: ({ page }) => page.setAutopilot('wild') },
  { id: 'client', group: 'network', keys: ['s'], run: (tools) => tools.focusClient() },
  { id: 'addClient', group: 'network', keys: ['k'], menu: 'faults', run: (tools) => tools.openDialog('client') },
  { id: 'stopClients', group: 'network', keys: [], run: ({ page, cluster }) => stopClients(page, cluster) },
];

const pageActions: readonly PageAction[] = [
  {
    id: 'newRun',
    group: 'page',
    keys: ['n'],
    menu: 'run',
    run: (tools) => tools.openDialog('newRun'),
  },
  {
    id: 'record',
    group: 'page',
    keys: ['r'],
    menu: 'run',
    run: ({ page }) => void loadLazyModes(page).then(({ navigateToRecorder }) => navigateToRecorder(page)),
  },
  {
    id: 'course',
    group: 'page',
    keys: ['u'],
    run: () => showOverlayPage('course'),
  },
  {
    id: 'open',
    group: 'page',
    keys: ['o'],
    run: () => showOverlayPage('library'),
  },
  {
    id: 'write',
    group: 'page',
    keys: ['Shift+w'],
    run: ({ page }) => void loadLazyModes(page).then(({ navigateToEditor }) => navigateToEditor(page)),
  },
  { id: 'explore', group: 'page', keys: [], run: () => showOverlayPage('explore') },
  { id: 'numbers', group: 'page', keys: ['Shift+n'], run: () => showOverlayPage('numbers') },
  { id: 'lesson', group: 'page', keys: ['q'], when: isLessonRun, run: (tools) => tools.focusLesson() },
  {
    id: 'compare',
    group: 'page',
    keys: ['v'],
    menu: 'export',
    run: (tools) => tools.openDialog('compare'),
  },
  { id: 'endComparison', group: 'page', keys: [], run: ({ page }) => page.endComparison() },
  { id: 'everything', group: 'page', keys: ['Shift+e'], run: () => toggleEverything() },
  { id: 'logs', group: 'page', keys: ['Shift+l'], run: toggleSidePanel },
  { id: 'timeline', group: 'page', keys: ['Shift+t'], run: toggleTimeline },
  { id: 'present', group: 'page', keys: ['Shift+p'], menu: 'export', run: () => setPresenting(true) },
  {
    id: 'share',
    group: 'page',
    keys: ['Shift+s'],
    menu: 'run',
    run: (tools) => tools.openDialog('share'),
  },
  { id: 'changeRun', group: 'page', keys: [], menu: 'export', run: (tools) => tools.openDialog('changeRun') },
  { id: 'export', group: 'page', keys: [], menu: 'export', run: ({ files }) => files.download() },
  { id: 'copy', group: 'page', keys: [], menu: 'export', run: ({ files }) => files.copy() },
  { id: 'copyTest', group: 'page', keys: [], menu: 'export', run: ({ files }) => files.copyTest() },
  { id: 'clip', group: 'page', keys: [], menu: 'export', run: (tools) => tools.openDialog('clip') },
  { id: 'schedule', group: 'page', keys: [], menu: 'export', run: ({ downloadSchedule }) => downloadSchedule(null) },
  { id: 'homework', group: 'page', keys: [], menu: 'export', run: () => showOverlayPage('homework') },
  { id: 'clear', group: 'page', keys: ['Escape'], keysLabel: 'Esc', run: ({ page, cluster }) => handleEscape(page, cluster) },
  {
    id: 'palette',
    group: 'page',
    keys: ['Mod+k'],
    menu: 'page',
    run: (tools) => tools.openDialog('palette'),
  },
  { id: 'marks', group: 'page', keys: ['?'], run: (tools) => tools.openDialog(isOverlayPageShown() ? 'help' : 'marks') },
  { id: 'help', group: 'page', keys: [], run: (tools) => tools.openDialog('help') },
  { id: 'themeSystem', group: 'page', keys: [], run: ({ page }) => page.setTheme('system') },
  { id: 'themeLight', group: 'page', keys: [], run: ({ page }) => page.setTheme('light') },
  { id: 'themeDark', group: 'page', keys: [], run: ({ page }) => page.setTheme('dark') },
];

export const allPageActions: readonly PageAction[] = [...timeActions, ...nodeActions, ...networkActions, ...pageActions];

/** Returns the action's shortcut as it is displayed, or an empty string if it has none. */
export function shortcutLabel({ keysLabel, keys: [first = ''] }: PageAction): string {
  const keys = first.replace('Mod', platformShortcut('Ctrl')).split('+');
  return keysLabel ?? keys.map((key) => (key.length === 1 ? key.toUpperCase() : key)).join(' ');
}
