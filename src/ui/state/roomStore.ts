// What this browser's user has made of the page's room: the size of type, and how panels share the rest. Remembered.

import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { deviceStorage, hasStoredData } from '../../session/page/storage/deviceStorage.ts';
import { entryAtFirst } from './address/historyEntry.ts';
import { fieldsIn, Shared } from './shared.ts';

// How large the page's type is in a window, and which layout that leaves room for. Pure.

/** A wish for larger type, in percent. */
export type TextSize = 100 | 125 | 150;
export const textSizes: readonly TextSize[] = [100, 125, 150];

export type LayoutName = 'mobile' | 'tablet' | 'laptop' | 'desktop';

export interface PageRoom {
  /** px of the window for one px of the page. */
  readonly scale: number;
  readonly layout: LayoutName;
  /** So low that what can fold is folded until somebody unfolds it. */
  readonly short: boolean;
}

/** From this window on type grows in proportion: it is looked at from farther away. */
const FULL = { width: 1600, height: 900 } as const;
/** No wish for larger type leaves the page less room than this, in its own px; the first for windows of a phone's width. */
const LEAST = { phone: 320, wide: 768, height: 460 } as const;
const PHONE = 768;
const SHORT = 640;

/** What a window of so many px comes to. */
export function pageRoom(width: number, height: number, wish: TextSize): PageRoom {
  const ofWindow = Math.max(1, Math.min(width / FULL.width, height / FULL.height));
  const most = Math.min(width / (width < PHONE ? LEAST.phone : LEAST.wide), height / LEAST.height);
  const scale = Math.max(1, Math.min((ofWindow * wish) / 100, most));
  const own = { width: width / scale, height: height / scale };
  return { scale, layout: layoutOf(own.width, own.height), short: own.height < SHORT };
}

/** What a presentation is drawn in: at 1280×720 its smallest type, a label of 11 px, is 16 px of the window. */
const PRESENTED = { width: 876, height: 492 } as const;

/** px of the window for one px of a page that is presented to a room; a phone has its own size. */
function presentedScale(width: number, height: number): number {
  return width < PHONE ? 1 : Math.max(1280 / PRESENTED.width, Math.min(width / PRESENTED.width, height / PRESENTED.height));
}

/** Stage over logs needs height; a low page, such as one zoomed to 200 %, has them side by side. */
function layoutOf(width: number, height: number): LayoutName {
  if (width >= 1280) return 'desktop';
  if (width >= 1024) return 'laptop';
  if (height < SHORT && width >= 640) return 'laptop';
  return width >= PHONE ? 'tablet' : 'mobile';
}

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
if (!hasStoredData()) kept.change(() => ({ everything: false }));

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

// What the browser says of its window and its user’s wishes.

export function useMediaQuery(query: string): boolean {
  const subscribe = useCallback(
    (changed: () => void) => {
      const list = matchMedia(query);
      list.addEventListener('change', changed);
      return () => list.removeEventListener('change', changed);
    },
    [query],
  );
  return useSyncExternalStore(subscribe, () => matchMedia(query).matches);
}

export function useReducedMotion(): boolean {
  return useMediaQuery('(prefers-reduced-motion: reduce)');
}
