// Reads the CSS design tokens into plain colour values for drawing on a canvas.

import type { Term } from '../../raft/types.ts';

/** The canvas colours of one term. The field names match the CSS tokens, such as `--t1-ink`. */
export interface TermCanvasColors {
  readonly fill: string;
  readonly line: string;
  /** Text in the term's colour on the page's background. */
  readonly ink: string;
  /** Text on top of `fill`. */
  readonly on: string;
}

/** The current theme's colours and fonts, resolved for use on a canvas. */
export interface CanvasPalette {
  readonly background: string;
  readonly recessed: string;
  readonly subtle: string;
  readonly guideLine: string;
  readonly textMuted: string;
  readonly textSecondary: string;
  readonly foreground: string;
  readonly error: string;
  readonly fontUi: string;
  readonly fontData: string;
  /** The opacity of a de-emphasised message. */
  readonly faintOpacity: number;
  /** The opacity of hatching. */
  readonly hatchOpacity: number;
  /** The colours of the terms that currently have one, and of term 0. */
  readonly terms: ReadonlyMap<Term, TermCanvasColors>;
  /** The colours of all other terms. */
  readonly grey: TermCanvasColors;
}

/** Resolves the design tokens that apply to `element`. In forced-colours mode it returns system colours instead, except for an export. */
export function readCanvasPalette(element: Element, { isExport = false } = {}): CanvasPalette {
  const style = getComputedStyle(element);
  const read = (name: string): string => style.getPropertyValue(name).trim();
  const dark = element.closest('[data-theme]')?.getAttribute('data-theme') === 'dark';
  const forced = !isExport && matchMedia('(forced-colors: active)').matches;
  const slot = (n: number): TermCanvasColors =>
    n === 0
      ? { fill: read('--n-4'), line: read('--n-5'), ink: read('--n-6'), on: read('--n-8') }
      : { fill: read(`--t${n}`), line: read(`--t${n}-line`), ink: read(`--t${n}-ink`), on: read(`--t${n}-on`) };
  // Forced-colours mode doesn't affect a canvas, so use the system's colours explicitly.
  const plain: TermCanvasColors = { fill: 'CanvasText', line: 'CanvasText', ink: 'CanvasText', on: 'Canvas' };
  const coloredTerms = (document.documentElement.dataset['terms'] ?? '').split(' ').map(Number);
  return {
    background: forced ? 'Canvas' : read('--n-0'),
    recessed: forced ? 'Canvas' : read('--n-1'),
    subtle: forced ? 'Canvas' : read('--n-2'),
    guideLine: forced ? 'GrayText' : read('--n-5'),
    textMuted: forced ? 'CanvasText' : read('--n-6'),
    textSecondary: forced ? 'CanvasText' : read('--n-7'),
    foreground: forced ? 'CanvasText' : read('--n-8'),
    error: forced ? 'CanvasText' : read('--bad'),
    fontUi: read('--font-ui'),
    fontData: read('--font-data'),
    hatchOpacity: Number(read('--hatch')) || 0.62,
    faintOpacity: dark ? 0.34 : 0.3,
    terms: new Map(
      forced ? [[0, { ...plain, fill: 'GrayText' }]] : [...coloredTerms.map((term, i) => [term, slot(i + 1)] as const), [0, slot(0)]],
    ),
    grey: forced ? plain : { fill: read('--n-6'), line: read('--n-6'), ink: read('--n-7'), on: read('--n-0') },
  };
}

/** Returns the colours of `term`, or grey if the term has no colour. */
export function canvasColorsOf(palette: CanvasPalette, term: Term): TermCanvasColors {
  return palette.terms.get(term) ?? palette.grey;
}

/**
 * The subset of the canvas 2D API with which timelines and plots are drawn. Both a real canvas context and `SvgContext` implement
 * it, so the same code can draw on screen and export SVG.
 */
export type DrawingContext = Pick<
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
