/** Creates DOM elements for exported SVG files, sanitising their text so that the file is always well-formed XML. */
import { replaceInvalidXmlChars } from '../../base/xmlText.ts';
import { roundCoordinate } from './geometry.ts';

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

/** The attributes of an SVG element. Null values are omitted. */
export type SvgAttributes = Readonly<Record<string, string | number | null>>;

/** Creates an SVG element. Null attributes are omitted, and numbers are rounded to two decimals. */
export function createSvgElement(name: string, attributes: SvgAttributes = {}, text = ''): SVGElement {
  const element = document.createElementNS(SVG_NAMESPACE, name);
  for (const [key, value] of Object.entries(attributes)) {
    if (value !== null) element.setAttribute(key, typeof value === 'number' ? String(roundCoordinate(value)) : value);
  }
  if (text !== '') element.textContent = replaceInvalidXmlChars(text);
  return element;
}
