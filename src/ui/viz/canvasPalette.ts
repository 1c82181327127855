// Reads the CSS design tokens into plain colour values for drawing on a canvas, and signals when they must be read again because
// the theme or the term colours have changed.

import type { Term } from '../../raft/types.ts';

/** The canvas colours of one term. The field names match the CSS tokens, such as `--t1-ink`. */
export interface TermPaint {
  readonly fill: string;
  readonly line: string;
  /** Text in the term's colour on the page's background. */
  readonly ink: string;
  /** Text on top of `fill`. */
  readonly on: string;
}

/** The current theme's colours and fonts, resolved for use on a canvas. */
export interface Palette {
  readonly ground: string;
  readonly sunk: string;
  readonly soft: string;
  readonly dots: string;
  readonly mute: string;
  readonly text2: string;
  readonly ink: string;
  readonly bad: string;
  readonly fontUi: string;
  readonly fontData: string;
  /** The opacity of a de-emphasised message. */
  readonly faint: number;
  /** The opacity of hatching. */
  readonly hatch: number;
  /** The colours of the terms that currently have one, and of term 0. */
  readonly terms: ReadonlyMap<Term, TermPaint>;
  /** The colours of all other terms. */
  readonly grey: TermPaint;
}

/** Resolves the design tokens that apply to `element`. In forced-colours mode it returns system colours instead. */
export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element);
  const read = (name: string): string => style.getPropertyValue(name).trim();
  const dark = element.closest('[data-theme]')?.getAttribute('data-theme') === 'dark';
  const forced = matchMedia('(forced-colors: active)').matches;
  const slot = (n: number): TermPaint =>
    n === 0
      ? { fill: read('--n-4'), line: read('--n-5'), ink: read('--n-6'), on: read('--n-8') }
      : { fill: read(`--t${n}`), line: read(`--t${n}-line`), ink: read(`--t${n}-ink`), on: read(`--t${n}-on`) };
  // Forced-colours mode doesn't affect a canvas, so use the system's colours explicitly.
  const plain: TermPaint = { fill: 'Canvas', line: 'CanvasText', ink: 'CanvasText', on: 'CanvasText' };
  const coloured = (document.documentElement.dataset['terms'] ?? '').split(' ').map(Number);
  return {
    ground: forced ? 'Canvas' : read('--n-0'),
    sunk: forced ? 'Canvas' : read('--n-1'),
    soft: forced ? 'Canvas' : read('--n-2'),
    dots: forced ? 'GrayText' : read('--n-5'),
    mute: forced ? 'CanvasText' : read('--n-6'),
    text2: forced ? 'CanvasText' : read('--n-7'),
    ink: forced ? 'CanvasText' : read('--n-8'),
    bad: forced ? 'CanvasText' : read('--bad'),
    fontUi: read('--font-ui'),
    fontData: read('--font-data'),
    hatch: Number(read('--hatch')) || 0.62,
    faint: dark ? 0.34 : 0.3,
    terms: new Map(forced ? [] : [...coloured.map((term, i) => [term, slot(i + 1)] as const), [0, slot(0)]]),
    grey: forced ? plain : { fill: read('--n-6'), line: read('--n-6'), ink: read('--n-7'), on: read('--n-0') },
  };
}

/** Returns the colours of `term`, or grey if the term has no colour. */
export function paintOf(palette: Palette, term: Term): TermPaint {
  return palette.terms.get(term) ?? palette.grey;
}

/** Calls `changed` whenever the theme, forced-colours mode or the term colours change. Returns a function that unsubscribes. */
export function onTheme(changed: () => void): () => void {
  const observer = new MutationObserver(changed);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme', 'data-terms'] });
  const forced = matchMedia('(forced-colors: active)');
  forced.addEventListener('change', changed);
  return () => {
    observer.disconnect();
    forced.removeEventListener('change', changed);
  };
}

/**
 * The subset of the canvas 2D API with which timelines and plots are drawn. Both a real canvas context and `SvgContext` implement
 * it, so the same code can draw on screen and export SVG.
 */
export type Pen = Pick<
  CanvasRenderingContext2D,
  | 'fillStyle'
  | 'strokeStyle'
  | 'lineWidth'
  | 'globalAlpha'
  | 'lineDashOffset'
  | 'lineJoin'
  | 'font'
  | 'textAlign'
  | 'textBaseline'
  | 'setLineDash'
  | 'save'
  | 'restore'
  | 'translate'
  | 'scale'
  | 'clearRect'
  | 'beginPath'
  | 'closePath'
  | 'moveTo'
  | 'lineTo'
  | 'rect'
  | 'roundRect'
  | 'clip'
  | 'fillRect'
  | 'strokeRect'
  | 'fillText'
  | 'strokeText'
> & {
  // Only full circles are drawn with `arc`, and only the current path is filled or stroked.
  arc(x: number, y: number, radius: number, from: number, to: number): void;
  fill(): void;
  stroke(): void;
  measureText(text: string): Pick<TextMetrics, 'width'>;
};
