// Copies the page's SVG drawings into a standalone image, turning the styles that they get from style sheets into attributes.

import { replaceInvalidXmlChars } from '../../../../base/xmlText.ts';
import { type SvgAttributes, createSvgElement } from '../../../viz/svgElement.ts';

/** The attributes that are copied from the original, most of which describe position and size. */
const GEOMETRY_ATTRIBUTES: ReadonlySet<string> = new Set([
  'id',
  'd',
  'x',
  'y',
  'x1',
  'y1',
  'x2',
  'y2',
  'cx',
  'cy',
  'r',
  'rx',
  'ry',
  'width',
  'height',
  'dx',
  'dy',
  'textLength',
  'lengthAdjust',
  'transform',
  'clip-path',
  'patternUnits',
  'patternTransform',
]);
/** Elements that only define paints and clips for others. Browsers disagree on whether their `display` is `none`. */
const DEFINITION_ELEMENTS: ReadonlySet<string> = new Set(['defs', 'pattern', 'clipPath']);
const SHAPES: ReadonlySet<string> = new Set(['path', 'line', 'rect', 'circle']);
/** Selects the buttons inside a drawing, which are left out of the image. */
const BUTTON_SELECTOR = '[data-restart]';

/** Appends a copy of an SVG element to `into`, with its computed styles as attributes. `family` is the image's default font family. */
export function copySvgElement(element: Element, into: Element, family: string): void {
  const { localName } = element;
  const style = getComputedStyle(element);
  const { opacity } = style;
  const isDefinition = DEFINITION_ELEMENTS.has(localName);
  if (element.matches(BUTTON_SELECTOR) || (style.display === 'none' && !isDefinition) || opacity === '0') return;
  const given = { ...geometryAttributesOf(element), opacity: opacity === '1' ? null : opacity };
  if (isDefinition || localName === 'g') {
    const group = createSvgElement(localName, given);
    for (const child of element.children) copySvgElement(child, group, family);
    if (group.childElementCount > 0) into.append(group);
  } else if (style.visibility === 'hidden') {
    return;
  } else if (SHAPES.has(localName)) {
    const paints = { ...(localName === 'line' ? {} : fillAttributesOf(style)), ...strokeAttributesOf(style) };
    // Skip invisible shapes that only serve as pointer targets.
    if ('stroke' in paints || (paints.fill ?? 'none') !== 'none') into.append(createSvgElement(localName, { ...given, ...paints }));
  } else if (localName === 'text') {
    // Not every SVG viewer supports `paint-order`, so draw the halo as a separate text element.
    const halo = style.paintOrder.startsWith('stroke') ? strokeAttributesOf(style) : {};
    if ('stroke' in halo) into.append(copyTextElement(element, { ...given, fill: 'none', ...halo }, family, false));
    into.append(copyTextElement(element, given, family, true));
  }
}

function copyTextElement(element: Element, given: SvgAttributes, family: string, hasFill: boolean): SVGElement {
  const style = getComputedStyle(element);
  const text = createSvgElement(element.localName, {
    ...given,
    ...fontAttributesOf(style, family),
    ...(hasFill ? fillAttributesOf(style) : {}),
    ...portablePositionOf(element, style),
  });
  for (const child of element.childNodes) {
    if (child instanceof Element) {
      if (child.localName === 'tspan') text.append(copyTextElement(child, geometryAttributesOf(child), family, hasFill));
    } else text.append(replaceInvalidXmlChars(child.textContent ?? ''));
  }
  return text;
}

/** Returns plain coordinates for text that LibreOffice would misplace: it ignores `dy` beside `y`, and anchors each span of a line on its own. */
function portablePositionOf(element: Element, style: CSSStyleDeclaration): SvgAttributes {
  if (!(element instanceof SVGTextElement)) return element.hasAttribute('x') ? {} : { 'text-anchor': null };
  const dy = element.getAttribute('dy') ?? '';
  const hasSpans = element.querySelector('tspan:not([x])') !== null && element.getNumberOfChars() > 0;
  return {
    ...(dy.endsWith('em') && {
      dy: null,
      y: Number(element.getAttribute('y')) + Number.parseFloat(dy) * Number.parseFloat(style.fontSize),
    }),
    ...(hasSpans && { x: element.getStartPositionOfChar(0).x, 'text-anchor': null }),
  };
}

/** Returns the SVG font attributes for a computed style. Default values, including the font `family`, are null. */
export function fontAttributesOf(style: CSSStyleDeclaration, family: string): SvgAttributes {
  const { fontSize, fontWeight, fontFamily, letterSpacing, wordSpacing, textAnchor } = style;
  return {
    'font-size': Number.parseFloat(fontSize),
    'font-weight': fontWeight === '400' ? null : fontWeight,
    'font-family': fontFamily === family ? null : fontFamily,
    'letter-spacing': Number.parseFloat(letterSpacing) || null,
    'word-spacing': Number.parseFloat(wordSpacing) || null,
    'text-anchor': textAnchor === 'start' ? null : textAnchor,
  };
}

function geometryAttributesOf(element: Element): SvgAttributes {
  const attributes: Record<string, string | null> = {};
  for (const name of element.getAttributeNames()) {
    if (GEOMETRY_ATTRIBUTES.has(name))
      attributes[name] = element.getAttribute(name)?.replace(/\d*\.\d{3,}/g, (long) => String(Number(Number(long).toFixed(2)))) ?? null;
  }
  return attributes;
}

function fillAttributesOf(style: CSSStyleDeclaration): { fill: string; 'fill-opacity'?: number } {
  const paint = parseSvgPaint(style.fill);
  if (paint === null) return { fill: 'none' };
  const opacity = paint.opacity * Number(style.fillOpacity);
  return { fill: paint.colour, ...(opacity === 1 ? {} : { 'fill-opacity': opacity }) };
}

function strokeAttributesOf(style: CSSStyleDeclaration): SvgAttributes {
  const paint = parseSvgPaint(style.stroke);
  const width = paint === null ? 0 : Number.parseFloat(style.strokeWidth);
  if (paint === null || width === 0) return {};
  const opacity = paint.opacity * Number(style.strokeOpacity);
  return {
    stroke: paint.colour,
    'stroke-opacity': opacity === 1 ? null : opacity,
    'stroke-width': width,
    'stroke-dasharray': style.strokeDasharray === 'none' ? null : style.strokeDasharray.replaceAll('px', ''),
    'stroke-dashoffset': Number.parseFloat(style.strokeDashoffset) || null,
    'stroke-linecap': style.strokeLinecap === 'butt' ? null : style.strokeLinecap,
    'stroke-linejoin': style.strokeLinejoin === 'miter' ? null : style.strokeLinejoin,
  };
}

// A colour or pattern, in a form that every SVG viewer understands.

export interface SvgPaint {
  /** Either `#rrggbb` or a pattern reference such as `url(#id)`. */
  readonly colour: string;
  readonly opacity: number;
}

/** The page has few colours, and a clip asks for thousands in each frame. */
const parsedPaints = new Map<string, SvgPaint | null>();

/** Parses a computed CSS colour or pattern reference. Returns null if it paints nothing. */
export function parseSvgPaint(computed: string): SvgPaint | null {
  if (!parsedPaints.has(computed)) parsedPaints.set(computed, parseNewPaint(computed));
  return parsedPaints.get(computed) ?? null;
}

function parseNewPaint(computed: string): SvgPaint | null {
  const named = /^url\(["']?#([^"')]+)["']?\)/.exec(computed);
  if (named !== null) return { colour: `url(#${named[1]})`, opacity: 1 };
  const numbers = (computed.match(/[\d.]+(?:e-\d+)?/g) ?? []).map(Number);
  if (numbers.length < 3) return null;
  const [red = 0, green = 0, blue = 0, opacity = 1] = numbers;
  // Mixed colours are computed as `color(…)`, with channels from 0 to 1.
  const channelScale = computed.startsWith('color(') ? 255 : 1;
  const hex = [red, green, blue]
    .map((part) =>
      Math.min(255, Math.round(part * channelScale))
        .toString(16)
        .padStart(2, '0'),
    )
    .join('');
  return opacity === 0 ? null : { colour: `#${hex}`, opacity };
}

/** A pattern of parallel stripes, each `width` px wide and repeating every `pitch` px. */
export interface StripePattern {
  readonly paint: SvgPaint;
  readonly width: number;
  readonly pitch: number;
  /** The rotation from vertical, in degrees. */
  readonly rotation: number;
}

/**
 * Parses a computed background such as `repeating-linear-gradient(-45deg, rgb(1, 2, 3) 0px, rgb(1, 2, 3) 1.75px, rgba(0, 0, 0, 0)
 * 1.75px, …)` into a stripe pattern. Returns null for any other background.
 */
export function parseStripeGradient(background: string): StripePattern | null {
  const [, angle = '180', inner = ''] = /^repeating-linear-gradient\((?:(-?[\d.]+)deg, ?)?(.*)\)/.exec(background) ?? [];
  const paint = parseSvgPaint(/(?:rgba?|color)\([^)]*\)/.exec(inner)?.[0] ?? '');
  const stops = [...inner.matchAll(/([\d.]+)px/g)].map(([, px]) => Number(px));
  const [, width, ...others] = stops;
  const pitch = others.at(-1);
  return paint === null || width === undefined || pitch === undefined ? null : { paint, width, pitch, rotation: Number(angle) - 90 };
}
