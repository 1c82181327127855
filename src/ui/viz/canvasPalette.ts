// The tokens as canvas colours, read again when the theme or the colours of terms change.

import type { Term } from '../../raft/types.ts';

export interface TermPaint {
  readonly fill: string;
  readonly line: string;
  readonly ink: string;
  readonly on: string;
}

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
  /** How much of its strength a faint message keeps. */
  readonly faint: number;
  /** How strong hatching is. */
  readonly hatch: number;
  /** The terms that have a colour, and term 0. */
  readonly terms: ReadonlyMap<Term, TermPaint>;
  /** Of every other term. */
  readonly grey: TermPaint;
}

export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element);
  const read = (name: string): string => style.getPropertyValue(name).trim();
  const dark = element.closest('[data-theme]')?.getAttribute('data-theme') === 'dark';
  const forced = matchMedia('(forced-colors: active)').matches;
  const slot = (n: number): TermPaint =>
    n === 0
      ? { fill: read('--n-4'), line: read('--n-5'), ink: read('--n-6'), on: read('--n-8') }
      : { fill: read(`--t${n}`), line: read(`--t${n}-line`), ink: read(`--t${n}-ink`), on: read(`--t${n}-on`) };
  // Forced colours leave a canvas alone, so the picture takes the system's two colours by itself.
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

/** The colours of `term`. */
export function paintOf(palette: Palette, term: Term): TermPaint {
  return palette.terms.get(term) ?? palette.grey;
}

/** Calls back when the colours of the page, or those of its terms, have changed. Gives the way to stop. */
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

/** What the page's time axes are drawn with: a canvas has it, and so has a pen that writes SVG. */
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
  // The full circle is all that is drawn of arcs, and no path but the one at hand is filled.
  arc(x: number, y: number, radius: number, from: number, to: number): void;
  fill(): void;
  stroke(): void;
  measureText(text: string): Pick<TextMetrics, 'width'>;
};
