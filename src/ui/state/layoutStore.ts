// Holds the user's layout preferences (text size, panel sizes, open parts of the frame), and the scale and breakpoint that
// follow from the window's size. The preferences are saved in the browser.

import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { createLocalStorageItem, hasStoredData } from '../../session/page/storage/deviceStorage.ts';
import { screenStore } from './mode.ts';
import { asRecord, PersistentStore } from './persistentStore.ts';
import { polyfillZoom } from './zoomPolyfill.ts';

// Larger text scales the whole page, so a "page px" can be larger than a window px. Breakpoints apply to page px: a 1280 px
// window at 125 % is 1024 page px wide and gets the laptop layout.

/** The text size that the user prefers, in percent. */
export type TextSize = 100 | 125 | 150;
export const textSizes: readonly TextSize[] = [100, 125, 150];

export type LayoutBreakpoint = 'mobile' | 'tablet' | 'laptop' | 'desktop';

export interface PageScaleAndLayout {
  /** Window px per page px. */
  readonly scale: number;
  readonly layout: LayoutBreakpoint;
  /** True if the page is so short that not all parts fit at once. */
  readonly short: boolean;
}

/** Above this window size the page scales up in proportion, because large screens are viewed from farther away. */
const UNSCALED_MAX = { width: 1600, height: 900 } as const;
/**
 * Enlarging the text never shrinks the page below this size, in page px. `phone` is the minimum width for phone-sized windows,
 * and `wide` for all others.
 */
const MIN_PAGE_SIZE = { phone: 320, wide: 768, height: 460 } as const;
const PHONE_BREAKPOINT = 768;
const PHONE_ON_ITS_SIDE_MAX = { width: 1023, height: 560 } as const;
const SHORT_PAGE_HEIGHT = 640;

/** Computes the UI's scale factor and chooses the page layout, for a window of the given size in px. */
export function computeScaleAndLayout(width: number, height: number, textSize: TextSize): PageScaleAndLayout {
  const ofWindow = Math.max(1, Math.min(width / UNSCALED_MAX.width, height / UNSCALED_MAX.height));
  const maxScale = Math.min(width / (width < PHONE_BREAKPOINT ? MIN_PAGE_SIZE.phone : MIN_PAGE_SIZE.wide), height / MIN_PAGE_SIZE.height);
  const scale = Math.max(1, Math.min((ofWindow * textSize) / 100, maxScale));
  const own = { width: width / scale, height: height / scale };
  return { scale, layout: layoutOf(own.width, own.height), short: own.height < SHORT_PAGE_HEIGHT };
}

/** The size of a presentation in page px. In a 1280×720 window, its smallest text (11 px) is then 16 window px. */
const PRESENTATION_SIZE = { width: 876, height: 492 } as const;

/** Returns the scale in presentation mode. Phones aren't scaled. */
function presentationScale(width: number, height: number): number {
  return width < PHONE_BREAKPOINT
    ? 1
    : Math.max(1280 / PRESENTATION_SIZE.width, Math.min(width / PRESENTATION_SIZE.width, height / PRESENTATION_SIZE.height));
}

/**
 * Picks the layout for a size in page px. The tablet layout stacks the stage above the logs and needs height, so a short page,
 * such as one zoomed to 200 %, gets the laptop layout instead.
 */
function layoutOf(width: number, height: number): LayoutBreakpoint {
  if (width >= 1280) return 'desktop';
  if (width >= 1024) return 'laptop';
  if (height < SHORT_PAGE_HEIGHT && width >= 640) return 'laptop';
  return width >= PHONE_BREAKPOINT ? 'tablet' : 'mobile';
}

interface LayoutPreferences {
  readonly textSize: TextSize;
  /** The stage's share of the width that it splits with the side panel, from 0 to 1. Null for the layout's default. */
  readonly stageShare: number | null;
  /** The width of the text column, which holds the inspector, and the open time bar's height in page px. Null for the default. */
  readonly inspector: number | null;
  readonly timeline: number | null;
  /** Whether the user has closed the timeline or the side panel under *Show everything*. Null decides by the window's height. */
  readonly timelineFolded: boolean | null;
  readonly rightFolded: boolean;
  /** Whether *Show everything* is on. */
  readonly everything: boolean;
  /** Whether the user has opened or closed each part while it is off. Null if they haven't, in which case it opens on first use. */
  readonly calmLogs: boolean | null;
  readonly calmTimeline: boolean | null;
  readonly calmKnows: boolean | null;
}

/** The minimum and maximum size of each resizable panel. */
export const panelSizeLimits = {
  stageShare: [0.3, 0.75],
  inspector: [300, 560],
  timeline: [150, 420],
} as const satisfies Partial<Record<keyof LayoutPreferences, readonly [number, number]>>;
export type ResizablePanel = keyof typeof panelSizeLimits;

const defaults: LayoutPreferences = {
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
const savedPreferences = new PersistentStore<LayoutPreferences>(createLocalStorageItem('room'), parseLayoutPreferences);
// A browser that has saved data but no `everything` preference shows everything. So a new visitor's default, which is off,
// must be saved before anything else is.
if (!hasStoredData()) savedPreferences.change(() => ({ everything: false }));

interface WindowMetrics extends PageScaleAndLayout {
  /** True on a phone, upright or on its side, which has room for either the stage or the side panel. */
  readonly phone: boolean;
}

export type LayoutState = LayoutPreferences & WindowMetrics;

export const layoutStore = createStore<LayoutState>(() => {
  const choices = savedPreferences.store.getState();
  return { ...choices, ...measureWindow(choices.textSize) };
});

export function useLayoutState<T>(selector: (state: LayoutState) => T): T {
  return useStore(layoutStore, selector);
}

export function useLayoutBreakpoint(): LayoutBreakpoint {
  return useLayoutState((state) => state.layout);
}

/** Changes some layout preferences and saves them. */
export function setLayoutPreferences(choices: Partial<LayoutPreferences>): void {
  layoutStore.setState(choices);
  if (choices.textSize !== undefined) layoutStore.setState(measureWindow(choices.textSize));
  savedPreferences.change((now) => ({ ...asRecord(now), ...choices }));
}

/** Sets a panel's size, clamped to its limits. Null restores the default. */
export function setPanelSize(which: ResizablePanel, size: number | null): void {
  setLayoutPreferences({ [which]: size === null ? null : clampSize(which, size) });
}

function clampSize(which: ResizablePanel, size: number): number {
  const [min, maxScale] = panelSizeLimits[which];
  return Math.min(maxScale, Math.max(min, size));
}

/** Updates the scale and layout whenever the window or the screen changes. Returns a function that stops this. */
export function watchWindowSize(): () => void {
  const measure = (): void => layoutStore.setState(({ textSize }) => measureWindow(textSize));
  const show = (): void => {
    const { style } = document.documentElement;
    const { scale } = layoutStore.getState();
    if (scale !== 1) polyfillZoom();
    style.setProperty('--scale', String(scale));
    // WebKit doesn't zoom viewport units, and other browsers do. An empty value restores those of base.css.
    style.setProperty('--vw', scale === 1 ? '' : `${innerWidth / scale / 100}px`);
    style.setProperty('--vh', scale === 1 ? '' : `${innerHeight / scale / 100}px`);
  };
  const resize = (): void => {
    measure();
    show();
  };
  resize();
  window.addEventListener('resize', resize);
  const stops = [layoutStore.subscribe(show), screenStore.subscribe(measure)];
  return () => {
    window.removeEventListener('resize', resize);
    for (const stop of stops) stop();
  };
}

/** Returns the number of device pixels per pixel of the page's layout, the factor that a canvas needs to look sharp. */
export function pixelRatio(): number {
  return (window.devicePixelRatio || 1) * layoutStore.getState().scale;
}

function measureWindow(textSize: TextSize): WindowMetrics {
  if (typeof innerWidth === 'undefined') return { scale: 1, layout: 'desktop', short: false, phone: false };
  const size = computeScaleAndLayout(innerWidth, innerHeight, textSize);
  const isOnItsSide = innerWidth <= PHONE_ON_ITS_SIDE_MAX.width && innerHeight <= PHONE_ON_ITS_SIDE_MAX.height;
  const metrics = { ...size, phone: size.layout === 'mobile' || isOnItsSide };
  // Only the scale changes, so that the layout hidden behind the presentation stays as it was.
  return screenStore.getState() === 'room' ? { ...metrics, scale: presentationScale(innerWidth, innerHeight) } : metrics;
}

/** Parses saved preferences, which another version may have written. Missing or invalid fields get their defaults. */
export function parseLayoutPreferences(all: unknown): LayoutPreferences {
  const choices: Partial<Record<keyof LayoutPreferences, unknown>> = asRecord(all);
  const size = (which: ResizablePanel): number | null => {
    const value = choices[which];
    return typeof value === 'number' && Number.isFinite(value) ? clampSize(which, value) : null;
  };
  const flag = (which: keyof LayoutPreferences): boolean | null => {
    const value = choices[which];
    return typeof value === 'boolean' ? value : null;
  };
  return {
    textSize: textSizes.find((each) => each === choices.textSize) ?? defaults.textSize,
    stageShare: size('stageShare'),
    inspector: size('inspector'),
    timeline: size('timeline'),
    timelineFolded: flag('timelineFolded'),
    rightFolded: choices.rightFolded === true,
    everything: flag('everything') ?? defaults.everything,
    calmLogs: flag('calmLogs'),
    calmTimeline: flag('calmTimeline'),
    calmKnows: flag('calmKnows'),
  };
}

/** Returns true if the page is short, but not a phone's. Media queries measure the window, so they miss enlarged text. */
export function useIsCramped(): boolean {
  return useLayoutState((state) => state.short && !state.phone);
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
