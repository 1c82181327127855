/**
 * Implements the canvas drawing API by recording SVG elements, so that code written for a canvas can also export a vector
 * picture. Only rectangular clips, full circles and uniform scaling are supported.
 */
import { type Box, roundCoordinate, intersectBoxes } from './geometry.ts';
import type { DrawingContext } from './canvasPalette.ts';

/** One SVG element recorded by an `SvgContext`. */
export interface RecordedSvgElement {
  readonly name: 'path' | 'text';
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly text: string;
  /** The rectangle to which the element is clipped. Null if it isn't clipped. */
  readonly clip: Box | null;
}

/** Matches the weight, size and family in a CSS font such as `600 11px Arial, sans-serif`. */
const FONT_PATTERN = /^(?:(\d+) )?([\d.]+)px (.*)$/;
/** The distance from the vertical middle of text down to its baseline, in ems. */
const MIDDLE_TO_BASELINE_EM = 0.35;
const anchors: Partial<Record<CanvasTextAlign, string>> = { center: 'middle', right: 'end', end: 'end' };

interface DrawingStyle {
  readonly fillStyle: string;
  readonly strokeStyle: string;
  readonly lineWidth: number;
  readonly globalAlpha: number;
  readonly lineDashOffset: number;
  readonly lineJoin: CanvasLineJoin;
  readonly font: string;
  readonly textAlign: CanvasTextAlign;
  readonly textBaseline: CanvasTextBaseline;
}

interface DrawingState extends DrawingStyle {
  readonly dash: readonly number[];
  readonly clip: Box | null;
  readonly at: readonly [number, number];
  readonly size: number;
}

/** A `DrawingContext` that records what is drawn as SVG elements instead of painting pixels. */
export class SvgContext implements DrawingContext, DrawingStyle {
  fillStyle = '#000';
  strokeStyle = '#000';
  lineWidth = 1;
  globalAlpha = 1;
  lineDashOffset = 0;
  lineJoin: CanvasLineJoin = 'miter';
  font = '10px sans-serif';
  textAlign: CanvasTextAlign = 'start';
  textBaseline: CanvasTextBaseline = 'alphabetic';
  /** The recorded elements, in drawing order. */
  readonly drawn: RecordedSvgElement[] = [];
  readonly #widthOf: (text: string, font: string) => number;
  readonly #savedStates: DrawingState[] = [];
  #dash: readonly number[] = [];
  #clip: Box | null = null;
  #origin: readonly [number, number] = [0, 0];
  #scale = 1;
  #path = '';
  #box: Box | null = null;

  constructor(widthOf: (text: string, font: string) => number) {
    this.#widthOf = widthOf;
  }

  save(): void {
    const { fillStyle, strokeStyle, lineWidth, globalAlpha, lineDashOffset, lineJoin, font, textAlign, textBaseline } = this;
    const style: DrawingStyle = { fillStyle, strokeStyle, lineWidth, globalAlpha, lineDashOffset, lineJoin, font, textAlign, textBaseline };
    this.#savedStates.push({ ...style, dash: this.#dash, clip: this.#clip, at: this.#origin, size: this.#scale });
  }

  restore(): void {
    const saved = this.#savedStates.pop();
    if (saved === undefined) return;
    const { dash, clip, at, size, ...style } = saved;
    Object.assign(this, style);
    [this.#dash, this.#clip, this.#origin, this.#scale] = [dash, clip, at, size];
  }

  translate(x: number, y: number): void {
    this.#origin = [this.#x(x), this.#y(y)];
  }

  /** Scales both axes by the same factor. */
  scale(factor: number): void {
    this.#scale *= factor;
  }

  setLineDash(dash: number[]): void {
    this.#dash = dash;
  }

  /** Discards everything drawn so far, whichever rectangle is given. */
  clearRect(): void {
    this.drawn.length = 0;
  }

  beginPath(): void {
    this.#path = '';
    this.#box = null;
  }

  closePath(): void {
    this.#path += 'z';
  }

  moveTo(x: number, y: number): void {
    this.#path += `M${this.#point(x, y)}`;
  }

  lineTo(x: number, y: number): void {
    this.#path += `${this.#path === '' ? 'M' : 'L'}${this.#point(x, y)}`;
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.#box = { left: this.#x(x), top: this.#y(y), right: this.#x(x + width), bottom: this.#y(y + height) };
    this.#path += this.#boxPath(x, y, width, height);
  }

  roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    const r = Math.min(radius, width / 2, height / 2);
    const corner = (dx: number, dy: number): string =>
      `a${this.#scaled(r)} ${this.#scaled(r)} 0 0 1 ${this.#scaled(dx)} ${this.#scaled(dy)}`;
    const [across, down] = [width - 2 * r, height - 2 * r];
    this.#path +=
      `M${this.#point(x + r, y)}h${this.#scaled(across)}${corner(r, r)}v${this.#scaled(down)}${corner(-r, r)}` +
      `h${this.#scaled(-across)}${corner(-r, -r)}v${this.#scaled(-down)}${corner(r, -r)}z`;
  }

  arc(x: number, y: number, radius: number): void {
    const half = (direction: number): string =>
      `a${this.#scaled(radius)} ${this.#scaled(radius)} 0 1 1 ${this.#scaled(direction * 2 * radius)} 0`;
    this.#path += `M${this.#point(x - radius, y)}${half(1)}${half(-1)}z`;
  }

  clip(): void {
    if (this.#box !== null) this.#clip = intersectBoxes(this.#clip ?? this.#box, this.#box);
  }

  fill(): void {
    this.#draw('path', { d: this.#path, ...this.#fillAttributes() });
  }

  stroke(): void {
    this.#draw('path', { d: this.#path, fill: 'none', ...this.#strokeAttributes() });
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.#draw('path', { d: this.#boxPath(x, y, width, height), ...this.#fillAttributes() });
  }

  strokeRect(x: number, y: number, width: number, height: number): void {
    this.#draw('path', { d: this.#boxPath(x, y, width, height), fill: 'none', ...this.#strokeAttributes() });
  }

  fillText(text: string, x: number, y: number): void {
    this.#draw('text', { ...this.#textAttributes(text, x, y), ...this.#fillAttributes() }, text);
  }

  strokeText(text: string, x: number, y: number): void {
    this.#draw('text', { ...this.#textAttributes(text, x, y), fill: 'none', ...this.#strokeAttributes() }, text);
  }

  measureText(text: string): { width: number } {
    return { width: this.#widthOf(text, this.font) };
  }

  #draw(name: RecordedSvgElement['name'], attributes: RecordedSvgElement['attributes'], text = ''): void {
    if (name === 'path' ? attributes['d'] === '' : text === '') return;
    this.drawn.push({
      name,
      attributes: this.globalAlpha === 1 ? attributes : { ...attributes, opacity: roundCoordinate(this.globalAlpha) },
      text,
      clip: this.#clip,
    });
  }

  #fillAttributes(): RecordedSvgElement['attributes'] {
    return { fill: this.fillStyle };
  }

  #strokeAttributes(): RecordedSvgElement['attributes'] {
    const dash =
      this.#dash.length === 0
        ? {}
        : { 'stroke-dasharray': this.#dash.join(' '), 'stroke-dashoffset': roundCoordinate(this.lineDashOffset) };
    return { stroke: this.strokeStyle, 'stroke-width': this.#scaled(this.lineWidth), 'stroke-linejoin': this.lineJoin, ...dash };
  }

  #textAttributes(text: string, x: number, y: number): RecordedSvgElement['attributes'] {
    const [, weight = '400', size = '10', family = ''] = FONT_PATTERN.exec(this.font) ?? [];
    const down = this.textBaseline === 'middle' ? MIDDLE_TO_BASELINE_EM * Number(size) : 0;
    return {
      x: roundCoordinate(this.#x(x)),
      y: roundCoordinate(this.#y(y + down)),
      'font-family': family,
      'font-size': size,
      'font-weight': weight,
      'text-anchor': anchors[this.textAlign] ?? 'start',
      // The layout relies on this width, and the viewer may have other fonts.
      textLength: roundCoordinate(this.measureText(text).width),
      lengthAdjust: 'spacingAndGlyphs',
    };
  }

  #boxPath(x: number, y: number, width: number, height: number): string {
    return `M${this.#point(x, y)}h${this.#scaled(width)}v${this.#scaled(height)}h${this.#scaled(-width)}z`;
  }

  #x(x: number): number {
    return this.#origin[0] + x * this.#scale;
  }

  #y(y: number): number {
    return this.#origin[1] + y * this.#scale;
  }

  #point(x: number, y: number): string {
    return `${roundCoordinate(this.#x(x))} ${roundCoordinate(this.#y(y))}`;
  }

  #scaled(length: number): number {
    return roundCoordinate(length * this.#scale);
  }
}
