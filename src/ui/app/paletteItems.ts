// Builds the command palette's items: panels, actions, node commands, partitions, playback speeds, glossary terms, and commands
// typed in full such as `x = 1`.

import type { SearchableItem } from '../../base/search.ts';
import type { DictCommand } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../../session/contract/frame.ts';
import { currentLeader } from '../../session/facts/clusterFacts.ts';
import { memberActionsOf } from '../../session/facts/members/memberFacts.ts';
import { partitionPresets, planPartition } from '../../session/facts/partitionShapes.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { CoreUiWords, LazyDialogWords } from '../../i18n/catalogue.ts';
import { buildDiskMenu } from '../components/diskMenu.ts';
import { type EntryId, openExploreEntry, type SectionId, sections } from '../features/explore/entries.ts';
import { autoOpenPart, setPartPreference } from '../state/frameParts.ts';
import { sendCommandAndNotify } from '../state/clusterActions.ts';
import { navigateToLab } from '../state/lab/openLab.ts';
import { layoutStore, setLayoutPreferences, textSizes } from '../state/layoutStore.ts';
import { playbackSpeeds, setSpeedByCommand } from '../state/stepping.ts';
import { screenStore, showOverlayPage } from '../state/mode.ts';
import { showPanel } from '../state/uiStore.ts';
import { type PageAction, type PageActionId, allPageActions, type PageActionContext, shortcutLabel } from './actions.ts';
import { isPanelAvailable, logsPanel, type PanelDefinition, sidePanels, timelinePanel } from './panels.ts';
import { timeoutCommand } from '../../session/facts/members/timeoutCommand.ts';

/** A command that the user typed in full into the palette: a time or event to jump to, a playback speed, or a client request. */
export type TypedPaletteCommand =
  | { readonly is: 'time'; readonly time: VirtualMs }
  | { readonly is: 'event'; readonly event: EventId }
  /** Virtual seconds per real second. */
  | { readonly is: 'speed'; readonly speed: number }
  | { readonly is: 'propose'; readonly command: DictCommand }
  | { readonly is: 'read'; readonly key: string };

/**
 * Parses input such as `12.4 s`, `350 ms`, `event 154`, `1/100`, `2x`, `x = 1`, `set x=1`, `append x=1`, `delete x` or `get x`. Returns
 * null for anything else.
 */
export function parseTypedPaletteCommand(typed: string): TypedPaletteCommand | null {
  const text = typed.trim();
  const [, amount, unit] = /^(\d+(?:\.\d+)?) ?(s|ms)$/i.exec(text) ?? [];
  if (amount !== undefined) return { is: 'time', time: Number(amount) * (unit?.toLowerCase() === 's' ? 1000 : 1) };
  const [, event] = /^event #?(\d+)$/i.exec(text) ?? [];
  if (event !== undefined) return { is: 'event', event: Number(event) };
  const [, over, under] = /^(\d+(?:\.\d+)?)(?:\/(\d+))?[x×]?$/i.exec(text) ?? [];
  if (over !== undefined && (under !== undefined || /[x×]$/i.test(text))) {
    const speed = Number(over) / Number(under ?? 1);
    return speed > 0 && Number.isFinite(speed) ? { is: 'speed', speed } : null;
  }
  const [, write = 'set', key, value] = /^(?:(set|append) )?([^\s=]+) ?= ?(.+)$/i.exec(text) ?? [];
  if (key !== undefined && value !== undefined) {
    return { is: 'propose', command: write.toLowerCase() === 'set' ? { set: [key, value] } : { append: [key, value] } };
  }
  const [, ask, of] = /^(get|read|delete) (\S+)$/i.exec(text) ?? [];
  if (ask === undefined || of === undefined) return null;
  return ask.toLowerCase() === 'delete' ? { is: 'propose', command: { delete: of } } : { is: 'read', key: of };
}

export interface PaletteItem {
  readonly id: string;
  readonly label: string;
  readonly detail?: string;
  /** Additional texts that the search matches. The first holds the keywords. */
  readonly also?: readonly string[];
  /** The keyboard shortcut, as it is displayed. */
  readonly printedKeys?: string;
  /** The item shows its result inside the palette, which stays open. */
  readonly keepsPaletteOpen?: true;
  readonly run: () => void;
}

export interface PaletteContext extends PageActionContext {
  readonly words: CoreUiWords;
  readonly asked: LazyDialogWords;
  readonly isHighContrast: boolean;
}

export interface PaletteItemGroup {
  readonly title: string | null;
  readonly offers: readonly PaletteItem[];
}

export type GlossaryTermId = keyof LazyDialogWords['glossary']['terms'];

/**
 * Actions that the palette omits: selecting a node needs a digit key, the palette is already open, and panels have items that
 * only show them and never hide them.
 */
const omittedActions: readonly PageActionId[] = ['selectNode', 'palette', 'logs', 'timeline', 'hunt'];

/** Actions that export the simulated run, even while imported logs cover it. */
const exportActions: readonly PageActionId[] = ['share', 'export', 'copy', 'copyTest', 'clip', 'schedule'];

/**
 * Returns the items that the command palette lists before the user types: the most common ones, grouped under Show, Do, Open and
 * Page, and then all other actions.
 */
export function defaultPaletteItems(tools: PaletteContext): PaletteItemGroup[] {
  const { groups, network, lab, ownLogs, teach, file } = tools.asked.find;
  const state = tools.cluster.store.getState();
  const all = allPageActions
    .filter(({ id, when }) => !omittedActions.includes(id) && when?.(state) !== false)
    .map((action) => actionItem(tools, action));
  const named = (...ids: PageActionId[]): PaletteItem[] => ids.flatMap((id) => all.filter((item) => item.id === id));
  const first = [
    { title: groups.show, offers: [...panelItems(tools), ...(state.frame.hidesConclusions === true ? [] : spoilerItems(tools))] },
    {
      title: groups.do,
      offers: [
        ...named('crashLeader', 'partition', 'addNode'),
        { id: 'network', ...network, run: () => tools.openDialog('network') },
        ...named('compare'),
      ],
    },
    {
      title: groups.open,
      offers: [
        ...named('explore', 'course', 'open', 'write', 'numbers'),
        { id: 'teach', ...teach, run: () => showOverlayPage('teach') },
        { id: 'lab', ...lab, run: () => void navigateToLab(tools.page) },
        { id: 'ownLogs', ...ownLogs, run: () => tools.files.open() },
      ],
    },
    { title: groups.page, offers: named('present', 'export', 'everything', 'marks') },
  ];
  const sizes = textSizes.map((textSize) => ({
    id: `size ${textSize}`,
    label: tools.asked.find.textSize(textSize),
    run: () => setLayoutPreferences({ textSize }),
  }));
  const rest = all.filter((item) => !first.some(({ offers }) => offers.includes(item)));
  return [...first, { title: groups.more, offers: [...rest, ...sizes, { id: 'file', ...file, run: () => tools.files.open() }] }];
}

/** Returns the items that appear only as search results: node commands, partitions, speeds, glossary terms and Explore's entries. */
export function searchOnlyPaletteItems(tools: PaletteContext, frame: Frame, explain: (word: GlossaryTermId) => void): PaletteItem[] {
  const { find, glossary } = tools.asked;
  return [
    ...frame.nodes.flatMap((node) => nodeItems(tools, frame, node)),
    ...frame.nodes.flatMap((node) => diskItems(tools, node)),
    ...partitionItems(tools, frame),
    ...playbackSpeeds.map((speed) => speedItem(tools, speed)),
    ...Object.entries(glossary.terms).map(([word, { name, forms = [], sentence }]): PaletteItem => ({
      id: `word ${word}`,
      label: find.meaning(name),
      also: [forms.join(' '), '', sentence],
      keepsPaletteOpen: true,
      run: () => explain(word as GlossaryTermId),
    })),
    ...exploreItems(tools),
  ];
}

function exploreItems({ page, files, asked: { explore, find } }: PaletteContext): PaletteItem[] {
  const keywords: Partial<Record<EntryId, string>> = find.exploreKeywords;
  return (Object.keys(sections) as SectionId[]).flatMap((section) =>
    sections[section].entries
      // These are a menu, an entry that needs imported logs, and a panel that has its own item.
      .filter((id) => id !== 'questions' && id !== 'openedLogs' && id !== 'fuzz')
      .map((id) => ({
        id: `explore ${id}`,
        label: explore.entries[id],
        detail: explore.sections[section].title,
        also: [keywords[id] ?? ''],
        run: () => openExploreEntry(id, { page, chooseFiles: files.open }),
      })),
  );
}

/** Extends an item of the command palette with the texts by which it can be searched. */
export function toSearchablePaletteItem(item: PaletteItem): PaletteItem & SearchableItem {
  const [keywords = '', ...rest] = item.also ?? [];
  return { ...item, texts: [item.label, `${item.detail ?? ''} ${keywords} ${item.printedKeys ?? ''}`, ...rest] };
}

function actionItem(tools: PaletteContext, action: PageAction): PaletteItem {
  const { names, groups } = tools.asked.actions;
  const { find } = tools.asked;
  const { label, detail } = find.split(names[action.id]);
  const omitsLogs = screenStore.getState() === 'foreign' && exportActions.includes(action.id);
  const isOverridden = tools.isHighContrast && ['themeLight', 'themeDark'].includes(action.id);
  return {
    id: action.id,
    label,
    detail: isOverridden ? find.themeOverridden(detail) : omitsLogs ? find.notImportedLogs : detail,
    also: [`${action.id} ${groups[action.group]}`],
    run: () => action.run(tools, ''),
    ...(action.keys.length === 0 ? {} : { printedKeys: shortcutLabel(action) }),
  };
}

function panelItems(tools: PaletteContext): PaletteItem[] {
  const { cluster } = tools;
  const { find } = tools.asked;
  return Object.entries(find.parts).flatMap(([id, said]) => {
    const panel = [...sidePanels, timelinePanel].find((each) => each.id === id);
    if (panel === undefined || !isPanelAvailable(panel, cluster.store.getState())) return [];
    const action = allPageActions.find((each) => each.id === id);
    return [
      {
        id: `show ${id}`,
        ...said,
        also: [find.groups.show],
        run: () => reveal(tools, panel),
        ...(action === undefined ? {} : { printedKeys: shortcutLabel(action) }),
      },
    ];
  });
}

/** Returns the items that could give away the answer to a lesson's question. */
function spoilerItems(tools: PaletteContext): PaletteItem[] {
  const { knows, properties } = tools.asked.find;
  const showKnows = (): void => {
    setPartPreference('knows', true);
    reveal(tools, logsPanel);
  };
  return [
    { id: 'knows', ...knows, run: showKnows },
    { id: 'properties', ...properties, run: () => tools.openDialog('properties') },
  ];
}

/** Opens a panel. A panel that is already open stays open. */
function reveal({ page, words }: PaletteContext, panel: PanelDefinition): void {
  if (page.store.getState().second !== null && panel !== timelinePanel) return page.notify('info', words.app.noPanelInComparison);
  showOverlayPage(null);
  const isTab = panel !== timelinePanel || layoutStore.getState().phone;
  setPartPreference(isTab ? 'side' : 'timeline', true);
  if (isTab) showPanel(panel.id);
}

/**
 * Returns the command palette's item for a cluster command that the user typed in full, which is listed before the search
 * results. Null if `typed` is no such command, or no node is up to take the request.
 */
export function typedCommandPaletteItem(tools: PaletteContext, frame: Frame, typed: string): PaletteItem | null {
  const { find } = tools.asked;
  const parsed = parseTypedPaletteCommand(typed);
  const to = (currentLeader(frame) ?? frame.nodes.find(({ status }) => status === 'up'))?.id;
  switch (parsed?.is) {
    case undefined:
      return null;
    case 'time':
      return { id: 'typed', label: find.toTime(parsed.time), run: () => tools.page.seekTime(parsed.time) };
    case 'event':
      return { id: 'typed', label: find.toEvent(parsed.event), run: () => tools.cluster.seekEvent(parsed.event) };
    case 'speed':
      return { ...speedItem(tools, parsed.speed), id: 'typed' };
    case 'propose':
      return to === undefined ? null : { ...commandItem(tools, { type: 'propose', to, command: parsed.command }), id: 'typed' };
    case 'read':
      return to === undefined ? null : { ...commandItem(tools, { type: 'read', to, key: parsed.key, mode: 'readIndex' }), id: 'typed' };
  }
}

function nodeItems(tools: PaletteContext, frame: Frame, node: NodeFrame): PaletteItem[] {
  const { id, status } = node;
  const types = { up: ['crash', 'pause', 'campaign'], paused: ['resume', 'crash'], down: ['restart'] } as const;
  const done = memberActionsOf(frame, node).flatMap(({ id, command }) =>
    (id === 'transfer' || id === 'snapshot') && command !== null ? [command] : [],
  );
  return [
    { id: `select ${id}`, label: tools.asked.find.select(id), run: () => tools.cluster.select({ kind: 'node', node: id }) },
    ...types[status].map((type) => commandItem(tools, type === 'campaign' ? timeoutCommand(node) : { type, node: id })),
    ...done.map((command) => commandItem(tools, command)),
  ];
}

function diskItems({ cluster, words, asked }: PaletteContext, node: NodeFrame): PaletteItem[] {
  const { disk } = words.stageMenus.menu;
  const forbidden = cluster.store.getState().story?.task?.forbidden ?? [];
  return buildDiskMenu(cluster, node, disk)
    .filter((entry) => entry !== 'separator')
    .filter(({ gives, disabledReason = null }) => disabledReason === null && !forbidden.some((type) => type === gives))
    .map(({ label, detail, run }) => ({
      id: `disk ${node.id} ${label}`,
      label,
      detail: asked.find.onNode(node.id, detail),
      also: [disk.of(node.id)],
      run,
    }));
}

function commandItem({ page, cluster, asked }: PaletteContext, command: RunCommand): PaletteItem {
  return {
    id: JSON.stringify(command),
    label: asked.find.command(command),
    run: () => {
      if (command.type === 'propose') autoOpenPart('side');
      void sendCommandAndNotify(page, cluster, command);
    },
  };
}

function partitionItems({ cluster, words, asked }: PaletteContext, frame: Frame): PaletteItem[] {
  const { partition } = words.faults;
  return partitionPresets.flatMap((shape) => {
    const made = planPartition(frame, shape);
    if (typeof made === 'string') return [];
    const label = asked.find.partition(partition.shapes[shape], made.sides);
    return [
      {
        id: `cut ${shape}`,
        label,
        also: [partition.shapeDoes[shape]],
        run: () => made.commands.forEach((command) => void cluster.command(command)),
      },
    ];
  });
}

function speedItem({ page, words }: PaletteContext, speed: number): PaletteItem {
  return { id: `speed ${speed}`, label: words.transport.speedLabel(speed), run: () => setSpeedByCommand(page, speed) };
}
