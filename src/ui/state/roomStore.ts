/** What this browser's user has made of the page's room: the size of type, and how panels share the rest. Remembered. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { deviceStorage, hasKeptAnything } from '../../session/page/keeping/deviceStorage.ts';
import { entryAtFirst } from './address/historyEntry.ts';
import { pageRoom, presentedScale, textSizes, type LayoutName, type PageRoom, type TextSize } from './pageRoom.ts';
import { fieldsIn, Shared } from './shared.ts';

interface Choices {
  readonly textSize: TextSize;
  /** The stage's share of the width beside the right column, 0…1; null: as the layout has it. */
  readonly stageShare: number | null;
  /** px of the page; null: as the design has it. */
  readonly inspector: number | null;
  readonly timeline: number | null;
  /** Whether only a strip is left of it; null: as there is room. */
  readonly timelineFolded: boolean | null;
  readonly rightFolded: boolean;
  /** The whole page, not the calm one. */
  readonly everything: boolean;
  /** What the reader has opened or closed on the calm page; null: neither yet, so it comes with its first use. */
  readonly calmLogs: boolean | null;
  readonly calmTimeline: boolean | null;
  readonly calmKnows: boolean | null;
}

/** What a panel can be given, from … to. */
export const bounds = {
  stageShare: [0.3, 0.75],
  inspector: [300, 560],
  timeline: [110, 420],
} as const satisfies Partial<Record<keyof Choices, readonly [number, number]>>;
export type PanelSize = keyof typeof bounds;

const usual: Choices = {
  textSize: 100,
  stageShare: null,
  inspector: null,
  timeline: null,
  timelineFolded: null,
  rightFolded: false,
  everything: true,
  calmLogs: null,
  calmTimeline: null,
  calmKnows: null,
};
/** Each tab has the room that it began with, and what is changed in it: they may be of different sizes. */
const kept = new Shared<Choices>(deviceStorage('room'), readChoices);
// A browser from before the calm page has made no choice, and keeps the page that it knows. So a new one's is written down at once.
if (!hasKeptAnything()) kept.change(() => ({ everything: false }));

interface RoomState extends Choices, PageRoom {
  /** The page is shown to a room: little on it, and large. Remembered over a reload alone. */
  readonly presenting: boolean;
}

export const roomStore = createStore<RoomState>(() => {
  const choices = kept.store.getState();
  const presenting = entryAtFirst?.shows === 'room';
  return { ...choices, ...measured(choices.textSize, presenting), presenting };
});

export function useRoom<T>(selector: (state: RoomState) => T): T {
  return useStore(roomStore, selector);
}

export function useLayout(): LayoutName {
  return useRoom((state) => state.layout);
}

/** Changes some of it, and remembers. */
export function setRoom(choices: Partial<Choices>): void {
  roomStore.setState(choices);
  const { textSize, presenting } = roomStore.getState();
  if (choices.textSize !== undefined) roomStore.setState(measured(textSize, presenting));
  kept.change((now) => ({ ...fieldsIn(now), ...choices }));
}

/** Shows the page to a room, or is its own again. */
export function present(presenting: boolean): void {
  roomStore.setState({ presenting, ...measured(roomStore.getState().textSize, presenting) });
}

/** null goes back to the layout's own size. */
export function setSize(which: PanelSize, size: number | null): void {
  setRoom({ [which]: size === null ? null : within(which, size) });
}

function within(which: PanelSize, size: number): number {
  const [least, most] = bounds[which];
  return Math.min(most, Math.max(least, size));
}

/** Keeps the page in step with its window; gives how to stop. */
export function watchWindow(): () => void {
  const measure = (): void => roomStore.setState(({ textSize, presenting }) => measured(textSize, presenting));
  const show = ({ scale }: PageRoom): void => document.documentElement.style.setProperty('--scale', String(scale));
  measure();
  show(roomStore.getState());
  window.addEventListener('resize', measure);
  const stop = roomStore.subscribe(show);
  return () => {
    window.removeEventListener('resize', measure);
    stop();
  };
}

/** Device pixels for a px of the page: what a canvas needs to be sharp. */
export function pixelRatio(): number {
  return (window.devicePixelRatio || 1) * roomStore.getState().scale;
}

function measured(textSize: TextSize, presenting: boolean): PageRoom {
  if (typeof innerWidth === 'undefined') return { scale: 1, layout: 'desktop', short: false };
  const room = pageRoom(innerWidth, innerHeight, textSize);
  // The page itself waits as it was.
  return presenting ? { ...room, scale: presentedScale(innerWidth, innerHeight) } : room;
}

/** What another version has kept is read as far as it fits. */
export function readChoices(all: unknown): Choices {
  const choices: Partial<Record<keyof Choices, unknown>> = fieldsIn(all);
  const size = (which: PanelSize): number | null => {
    const value = choices[which];
    return typeof value === 'number' && Number.isFinite(value) ? within(which, value) : null;
  };
  const flag = (which: keyof Choices): boolean | null => {
    const value = choices[which];
    return typeof value === 'boolean' ? value : null;
  };
  return {
    textSize: textSizes.find((each) => each === choices.textSize) ?? usual.textSize,
    stageShare: size('stageShare'),
    inspector: size('inspector'),
    timeline: size('timeline'),
    timelineFolded: flag('timelineFolded'),
    rightFolded: choices.rightFolded === true,
    everything: flag('everything') ?? usual.everything,
    calmLogs: flag('calmLogs'),
    calmTimeline: flag('calmTimeline'),
    calmKnows: flag('calmKnows'),
  };
}
