/**
 * Converts a rendered part of the page to a standalone SVG image that needs no style sheets, CSS variables or browser-only
 * features.
 *
 * The converter does no layout of its own. It walks the DOM, and reads the positions and computed styles that the browser has
 * worked out. Backgrounds, borders and outlines become shapes. Each visual line of text becomes a `<text>` element at its
 * measured position, so a paragraph that wraps twice yields three elements. Inline SVG is copied with its styles turned into
 * attributes, and a canvas is embedded as a bitmap. Text that overflows a clipping ancestor is cut to the visible part. Only the
 * CSS that the exported views use is supported.
 */
import { type Box, intersectBoxes } from '../../../viz/geometry.ts';
import { type SvgAttributes, createSvgElement } from '../../../viz/svgElement.ts';
import { type SvgPaint, parseSvgPaint, parseStripeGradient, copySvgElement, fontAttributesOf } from './inlineSvgStyles.ts';

/** How far strokes, halos and anti-aliasing may reach beyond a measured box, in px. */
const BOUNDS_MARGIN = 3;
/** Scaled text can be wider than on the page, by less than this share. */
const TEXT_GROWTH = 0.1;
/** Text with fewer characters isn't fitted to its measured width, because a rounded measurement would visibly distort it. */
const MIN_FITTED_LENGTH = 4;

/**
 * Converts `root` and its descendants to an SVG element whose viewBox is the size of `root` in px.
 * @param bounds receives the area of the page that each shape may cover. A shape without an entry may be anywhere.
 */
export function domToSvg(root: HTMLElement, bounds = new Map<Element, Box>()): SVGElement {
  const { left, top, width, height } = root.getBoundingClientRect();
  const { fontFamily } = getComputedStyle(root);
  const picture = createSvgElement('svg', { viewBox: `0 0 ${width} ${height}`, 'font-family': fontFamily });
  const defs = createSvgElement('defs');
  picture.append(defs);
  new DomToSvgConverter({ left, top }, defs, fontFamily, bounds).box(root, picture, { left: 0, top: 0, right: width, bottom: height });
  const named = picture.querySelectorAll('[id]');
  const text = named.length === 0 ? '' : picture.outerHTML;
  for (const each of named) if (!text.includes(`url(#${each.id})`)) each.remove();
  for (const empty of [...picture.querySelectorAll('defs, defs g')].reverse()) if (empty.childElementCount === 0) empty.remove();
  return picture;
}

class DomToSvgConverter {
  readonly #from: { readonly left: number; readonly top: number };
  readonly #defs: Element;
  readonly #family: string;
  readonly #bounds: Map<Element, Box>;
  /** One range measures all text, because every change to the document updates every range that hasn't been collected yet. */
  readonly #range = document.createRange();

  constructor(from: { readonly left: number; readonly top: number }, defs: Element, family: string, bounds: Map<Element, Box>) {
    this.#from = from;
    this.#defs = defs;
    this.#family = family;
    this.#bounds = bounds;
  }

  /** Converts an element and its descendants. `clip` is the area that its ancestors leave visible. */
  box(element: HTMLElement, into: Element, clip: Box): void {
    const style = getComputedStyle(element);
    const { opacity } = style;
    // Skip invisible elements. Text meant only for screen readers is hidden with a clip path.
    if (style.display === 'none' || style.visibility === 'hidden' || style.clipPath !== 'none' || opacity === '0') return;
    const place = this.#placeOf(element.getBoundingClientRect());
    const target = opacity === '1' ? into : createSvgElement('g', { opacity });
    if (target !== into) into.append(target);
    const common = intersectBoxes(place, clip);
    if (common.left < common.right && common.top < common.bottom) this.#background(place, style, target);
    const childClip = style.overflowX === 'visible' ? clip : common;
    for (const child of element.childNodes) {
      if (child instanceof Text) this.#text(child, style, target, childClip);
      else if (child instanceof SVGSVGElement) this.#inlineSvg(child, target);
      else if (child instanceof HTMLCanvasElement) this.#canvas(child, target);
      else if (child instanceof HTMLElement) this.box(child, target, childClip);
    }
  }

  /** Appends a shape that lies within `place`, or at most `reach` px outside it. */
  #add(shape: Element, into: Element, { left, top, right, bottom }: Box, reach = 0): void {
    const { left: x, top: y } = this.#from;
    const margin = BOUNDS_MARGIN + reach;
    this.#bounds.set(shape, { left: x + left - margin, top: y + top - margin, right: x + right + margin, bottom: y + bottom + margin });
    into.append(shape);
  }

  #placeOf({ left, top, right, bottom }: DOMRect): Box {
    const { left: x, top: y } = this.#from;
    return { left: left - x, top: top - y, right: right - x, bottom: bottom - y };
  }

  #background(place: Box, style: CSSStyleDeclaration, into: Element): void {
    const { backgroundImage, borderStyle, outlineStyle } = style;
    const background = parseSvgPaint(style.backgroundColor);
    if (background === null && backgroundImage === 'none' && borderStyle === 'none' && outlineStyle === 'none') return;
    const round = radiusOf(place, style);
    if (background !== null) this.#add(createSvgElement('rect', { ...rectOf(place, 0), rx: round, ...fillOf(background) }), into, place);
    const stripes = backgroundImage === 'none' ? null : parseStripeGradient(backgroundImage);
    if (stripes !== null) {
      const { paint, width, pitch, rotation } = stripes;
      // Equal patterns have equal ids, also in pictures that are later combined.
      const id = ['stripes', paint.colour, paint.opacity, width, pitch, rotation].join('-').replace(/[^\w-]/g, '_');
      const pattern = createSvgElement('pattern', {
        id,
        width: pitch,
        height: pitch,
        patternUnits: 'userSpaceOnUse',
        patternTransform: `rotate(${rotation})`,
      });
      pattern.append(createSvgElement('rect', { width, height: pitch, ...fillOf(paint) }));
      if (this.#defs.querySelector(`#${id}`) === null) this.#defs.append(pattern);
      this.#add(createSvgElement('rect', { ...rectOf(place, 0), rx: round, fill: `url(#${id})` }), into, place);
    }
    if (borderStyle !== 'none') for (const shape of borderShapes(place, style, round)) this.#add(shape, into, place);
    if (outlineStyle === 'none') return;
    const outline = parseSvgPaint(style.outlineColor);
    const width = Number.parseFloat(style.outlineWidth);
    if (outline === null || width === 0) return;
    const out = Number.parseFloat(style.outlineOffset) + width / 2;
    this.#add(
      createSvgElement('rect', { ...rectOf(place, -out), rx: round + out, fill: 'none', ...strokeOf(outline, width) }),
      into,
      place,
      Math.max(0, out + width),
    );
  }

  #inlineSvg(svg: SVGSVGElement, into: Element): void {
    const matrix = svg.getScreenCTM();
    if (matrix === null) return;
    const { a, b, c, d, e, f } = matrix;
    const numbers = [a, b, c, d, e - this.#from.left, f - this.#from.top].map((part) => Math.round(part * 1000) / 1000);
    const group = createSvgElement('g', { transform: `matrix(${numbers.join(' ')})` });
    for (const child of svg.children) copySvgElement(child, group, this.#family);
    // A drawing may overflow its element.
    const parts = [svg, ...svg.children].map((part) => part.getBoundingClientRect()).filter(({ width, height }) => width + height > 0);
    const edges = (side: keyof Box): number[] => parts.map((part) => this.#placeOf(part)[side]);
    const place = {
      left: Math.min(...edges('left')),
      top: Math.min(...edges('top')),
      right: Math.max(...edges('right')),
      bottom: Math.max(...edges('bottom')),
    };
    if (group.childElementCount > 0) this.#add(group, into, place);
  }

  /** Embeds a canvas as a bitmap. The page draws large numbers of messages on a canvas. */
  #canvas(canvas: HTMLCanvasElement, into: Element): void {
    into.append(createSvgElement('image', { ...rectOf(this.#placeOf(canvas.getBoundingClientRect()), 0), href: canvas.toDataURL() }));
  }

  #text(node: Text, style: CSSStyleDeclaration, into: Element, clip: Box): void {
    for (const { from, to, place } of linesOf(node, this.#range)) {
      const box = this.#placeOf(place);
      const middle = (box.top + box.bottom) / 2;
      if (middle < clip.top || middle > clip.bottom || box.left >= clip.right || box.right <= clip.left) continue;
      const color = parseSvgPaint(style.color);
      const written = node.data
        .slice(from, box.right <= clip.right + 1 ? to : this.#visibleEnd(node, from, to, style, clip.right))
        .trimEnd();
      const first = written.search(/\S/);
      if (color === null || first < 0) continue;
      // SVG drops leading and trailing spaces and collapses repeated ones.
      const text =
        written.slice(first).replace(/\s(?=\s)/g, '\u00A0') + (box.right > clip.right + 1 && style.textOverflow === 'ellipsis' ? '…' : '');
      const font = fontAttributesOf(style, this.#family);
      const { left, right } = this.#extentOf(node, from + first, from + written.length) ?? box;
      const isFitted = text.length >= MIN_FITTED_LENGTH && box.right <= clip.right + 1;
      const type: SvgAttributes = {
        x: left,
        y: box.top + ascentOf(`${font['font-weight'] ?? 400} ${font['font-size']}px ${font['font-family'] ?? this.#family}`),
        ...font,
        // At another scale or with the viewer's fonts, text has another width, and the parts of a sentence would overlap or drift apart.
        ...(isFitted && { textLength: right - left, lengthAdjust: 'spacingAndGlyphs' }),
      };
      const covered = { ...box, right: Math.max(box.right, right) + (right - left) * TEXT_GROWTH };
      const around = Number.parseFloat(style.webkitTextStrokeWidth);
      const halo = around > 0 ? parseSvgPaint(style.webkitTextStrokeColor) : null;
      if (halo !== null)
        this.#add(
          createSvgElement('text', { ...type, fill: 'none', ...strokeOf(halo, around), 'stroke-linejoin': 'round' }, text),
          into,
          covered,
        );
      this.#add(createSvgElement('text', { ...type, ...fillOf(color) }, text), into, covered);
    }
  }

  /** Returns the offset at which a line of text must be cut to end before `right`. */
  #visibleEnd(node: Text, from: number, to: number, style: CSSStyleDeclaration, right: number): number {
    if (this.#rightOf(node, from, to) <= right + 1) return to;
    const limit = right - (style.textOverflow === 'ellipsis' ? Number.parseFloat(style.fontSize) * 0.8 : 0);
    let end = to;
    while (end > from + 1 && this.#rightOf(node, from, end) > limit) end -= 1;
    return end;
  }

  /** Returns the horizontal extent of text within one line. Text that mixes writing directions has several boxes. */
  #extentOf(node: Text, from: number, to: number): Pick<Box, 'left' | 'right'> | null {
    this.#range.setStart(node, from);
    this.#range.setEnd(node, to);
    const boxes = [...this.#range.getClientRects()].filter(({ width }) => width > 0).map((rect) => this.#placeOf(rect));
    if (boxes.length === 0) return null;
    return { left: Math.min(...boxes.map(({ left }) => left)), right: Math.max(...boxes.map(({ right }) => right)) };
  }

  #rightOf(node: Text, from: number, to: number): number {
    const range = this.#range;
    range.setStart(node, from);
    range.setEnd(node, to);
    return range.getBoundingClientRect().right - this.#from.left;
  }
}

/** The page loads no fonts, so a measurement stays valid. */
const ascents = new Map<string, number>();

/** Returns a CSS font's ascent: the distance from the top of a line to its baseline, in px. */
function ascentOf(font: string): number {
  const known = ascents.get(font);
  if (known !== undefined) return known;
  const context = document.createElement('canvas').getContext('2d');
  if (context === null) return 0;
  context.font = font;
  const ascent = context.measureText('x').fontBoundingBoxAscent;
  ascents.set(font, ascent);
  return ascent;
}

interface TextLine {
  readonly from: number;
  readonly to: number;
  readonly place: DOMRect;
}

/** Splits a text node into the visual lines that the browser has wrapped it into. */
function linesOf(node: Text, range: Range): TextLine[] {
  range.selectNodeContents(node);
  const places = [...range.getClientRects()].filter(({ width }) => width > 0);
  const [place] = places;
  if (place === undefined) return [];
  if (places.length === 1) return [{ from: 0, to: node.length, place }];
  let from = 0;
  return places.map((each) => {
    let to = from;
    for (; to < node.length; to += 1) {
      range.setStart(node, to);
      range.setEnd(node, to + 1);
      if (range.getBoundingClientRect().top > each.top + each.height / 2) break;
    }
    const line = { from, to, place: each };
    from = to;
    return line;
  });
}

const sides = ['Top', 'Right', 'Bottom', 'Left'] as const;

function borderShapes(place: Box, style: CSSStyleDeclaration, round: number): SVGElement[] {
  // A shorthand has a single value if all four sides are alike.
  const { borderStyle, borderWidth, borderColor } = style;
  if (borderStyle !== style.borderTopStyle || borderWidth.includes(' ') || borderColor !== style.borderTopColor)
    return sides.flatMap((side) => sideShapes(place, style, side));
  const paint = parseSvgPaint(borderColor);
  const width = Number.parseFloat(borderWidth);
  if (paint === null || width === 0) return [];
  const dash = borderStyle === 'dashed' ? { 'stroke-dasharray': `${2 * width} ${1.6 * width}` } : {};
  const rx = Math.max(0, round - width / 2);
  return [createSvgElement('rect', { ...rectOf(place, width / 2), rx, fill: 'none', ...strokeOf(paint, width), ...dash })];
}

function sideShapes(place: Box, style: CSSStyleDeclaration, side: (typeof sides)[number]): SVGElement[] {
  const look = style[`border${side}Style`];
  const paint = look === 'none' ? null : parseSvgPaint(style[`border${side}Color`]);
  const width = Number.parseFloat(style[`border${side}Width`]);
  if (paint === null || width === 0) return [];
  // A double border is two thin lines with an equally thin gap.
  const insets = look === 'double' ? [width / 6, (5 * width) / 6] : [width / 2];
  const stroke = strokeOf(paint, look === 'double' ? width / 3 : width);
  return insets.map((inset) => createSvgElement('path', { d: sidePath(place, side, inset), ...stroke }));
}

function sidePath({ left, top, right, bottom }: Box, side: (typeof sides)[number], inset: number): string {
  const line = (x0: number, y0: number, x1: number, y1: number): string =>
    `M${x0.toFixed(2)} ${y0.toFixed(2)}L${x1.toFixed(2)} ${y1.toFixed(2)}`;
  switch (side) {
    case 'Top':
      return line(left, top + inset, right, top + inset);
    case 'Right':
      return line(right - inset, top, right - inset, bottom);
    case 'Bottom':
      return line(left, bottom - inset, right, bottom - inset);
    case 'Left':
      return line(left + inset, top, left + inset, bottom);
  }
}

/** Returns the corner radius in px, or 0 if the top left and bottom right corners differ. */
function radiusOf({ left, right }: Box, style: CSSStyleDeclaration): number {
  const { borderTopLeftRadius: radius, borderBottomRightRadius: other } = style;
  if (radius !== other) return 0;
  return Number.parseFloat(radius) * (radius.endsWith('%') ? (right - left) / 100 : 1);
}

function rectOf({ left, top, right, bottom }: Box, inset: number): SvgAttributes {
  return { x: left + inset, y: top + inset, width: Math.max(0, right - left - 2 * inset), height: Math.max(0, bottom - top - 2 * inset) };
}

function fillOf({ colour, opacity }: SvgPaint): SvgAttributes {
  return { fill: colour, 'fill-opacity': opacity === 1 ? null : opacity };
}

function strokeOf({ colour, opacity }: SvgPaint, width: number): SvgAttributes {
  return { stroke: colour, 'stroke-width': width, 'stroke-opacity': opacity === 1 ? null : opacity };
}
