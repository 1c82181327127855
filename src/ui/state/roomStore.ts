// Holds the user's layout preferences (text size, panel sizes, calm page or full layout), and the scale and breakpoint that
// follow from the window's size. The preferences are saved in the browser.

import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { deviceStorage, hasStoredData } from '../../session/page/storage/deviceStorage.ts';
import { entryAtFirst } from './address/historyEntry.ts';
import { fieldsIn, Shared } from './shared.ts';

// Larger text scales the whole page, so a "page px" can be larger than a window px. Breakpoints apply to page px: a 1280 px
// window at 125 % is 1024 page px wide and gets the laptop layout.

/** The text size that the user prefers, in percent. */
export type TextSize = 100 | 125 | 150;
export const textSizes: readonly TextSize[] = [100, 125, 150];

export type LayoutName = 'mobile' | 'tablet' | 'laptop' | 'desktop';

export interface PageRoom {
  /** Window px per page px. */
  readonly scale: number;
  readonly layout: LayoutName;
  /** True if the page is so short that collapsible parts start out collapsed. */
  readonly short: boolean;
}

/** Above this window size the page scales up in proportion, because large screens are viewed from farther away. */
const FULL = { width: 1600, height: 900 } as const;
/**
 * Enlarging the text never shrinks the page below this size, in page px. `phone` is the minimum width for phone-sized windows,
 * and `wide` for all others.
 */
const LEAST = { phone: 320, wide: 768, height: 460 } as const;
const PHONE = 768;
const SHORT = 640;

/** Computes the scale and layout for a window of the given size in px. */
export function pageRoom(width: number, height: number, wish: TextSize): PageRoom {
  const ofWindow = Math.max(1, Math.min(width / FULL.width, height / FULL.height));
  const most = Math.min(width / (width < PHONE ? LEAST.phone : LEAST.wide), height / LEAST.height);
  const scale = Math.max(1, Math.min((ofWindow * wish) / 100, most));
  const own = { width: width / scale, height: height / scale };
  return { scale, layout: layoutOf(own.width, own.height), short: own.height < SHORT };
}

/** The size of a presentation in page px. In a 1280×720 window, its smallest text (11 px) is then 16 window px. */
const PRESENTED = { width: 876, height: 492 } as const;

/** Returns the scale in presentation mode. Phones aren't scaled. */
function presentedScale(width: number, height: number): number {
  return width < PHONE ? 1 : Math.max(1280 / PRESENTED.width, Math.min(width / PRESENTED.width, height / PRESENTED.height));
}

/**
 * Picks the layout for a size in page px. The tablet layout stacks the stage above the logs and needs height, so a short page,
 * such as one zoomed to 200 %, gets the laptop layout instead.
 */
function layoutOf(width: number, height: number): LayoutName {
  if (width >= 1280) return 'desktop';
  if (width >= 1024) return 'laptop';
  if (height < SHORT && width >= 640) return 'laptop';
  return width >= PHONE ? 'tablet' : 'mobile';
}

interface Choices {
  readonly textSize: TextSize;
  /** The stage's share of the width that it splits with the right column, from 0 to 1. Null for the layout's default. */
  readonly stageShare: number | null;
  /** The inspector's width and the timeline's height in page px. Null for the default. */
  readonly inspector: number | null;
  readonly timeline: number | null;
  /** Whether the timeline is collapsed to a strip. Null to decide by the window's height. */
  readonly timelineFolded: boolean | null;
  readonly rightFolded: boolean;
  /** True for the full layout (*Show everything*), false for the calm page. */
  readonly everything: boolean;
  /** Whether the user has opened or closed each part of the calm page. Null if they haven't, in which case it opens on first use. */
  readonly calmLogs: boolean | null;
  readonly calmTimeline: boolean | null;
  readonly calmKnows: boolean | null;
}

/** The minimum and maximum size of each resizable panel. */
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
/** The saved preferences. A tab reads them once at start and ignores changes by other tabs, whose windows may have other sizes. */
const kept = new Shared<Choices>(deviceStorage('room'), readChoices);
// A browser that has saved data but no `everything` preference keeps the full layout. So a new visitor's default, the calm page,
// must be saved before anything else is.
if (!hasStoredData()) kept.change(() => ({ everything: false }));

interface RoomState extends Choices, PageRoom {
  /** True in presentation mode, which shows little and makes it large. It survives a reload but isn't saved as a preference. */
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

/** Changes some layout preferences and saves them. */
export function setRoom(choices: Partial<Choices>): void {
  roomStore.setState(choices);
  const { textSize, presenting } = roomStore.getState();
  if (choices.textSize !== undefined) roomStore.setState(measured(textSize, presenting));
  kept.change((now) => ({ ...fieldsIn(now), ...choices }));
}

/** Enters or leaves presentation mode. */
export function present(presenting: boolean): void {
  roomStore.setState({ presenting, ...measured(roomStore.getState().textSize, presenting) });
}

/** Sets a panel's size, clamped to its limits. Null restores the default. */
export function setSize(which: PanelSize, size: number | null): void {
  setRoom({ [which]: size === null ? null : within(which, size) });
}

function within(which: PanelSize, size: number): number {
  const [least, most] = bounds[which];
  return Math.min(most, Math.max(least, size));
}

/** Updates the scale and layout whenever the window is resized. Returns a function that stops this. */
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

/** Returns device pixels per page px, the factor that a canvas needs to look sharp. */
export function pixelRatio(): number {
  return (window.devicePixelRatio || 1) * roomStore.getState().scale;
}

function measured(textSize: TextSize, presenting: boolean): PageRoom {
  if (typeof innerWidth === 'undefined') return { scale: 1, layout: 'desktop', short: false };
  const room = pageRoom(innerWidth, innerHeight, textSize);
  // Only the scale changes, so that the layout hidden behind the presentation stays as it was.
  return presenting ? { ...room, scale: presentedScale(innerWidth, innerHeight) } : room;
}

/** Parses saved preferences, which another version may have written. Missing or invalid fields get their defaults. */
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

/** Returns whether a CSS media query matches, and re-renders when that changes. */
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
