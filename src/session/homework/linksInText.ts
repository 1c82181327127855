/** Finds homework links in text, and undoes what mail programs and learning platforms do to them. */
import { hasValidChecksum } from '../links/link.ts';

const LINK = /#v\d{1,6}\.([a-z]+)\.[\w-]*/g;
/** A link and the lines that may continue it. A line may end in quoted-printable's `=`, and start with a reply's `>`. */
const WRAPPED_LINK = /(#v\d{1,6}\.[a-z]+\.)([\w-]*(?:[= ]?\r?\n[> ]*[\w-]+)+)([^"#\r\n]*)/g;
const LINE_BREAK = /([= ]?\r?\n[> ]*)/;
const ANCHOR = /<a\s[^<>]*>([^<>]*)<\/a>/gi;

/** Returns the answer links (`a`) or the task links (`t`) in `text`, including those of coding homework. Each is listed once. */
export function linksIn(text: string, kind: 'a' | 't'): string[] {
  const links = [...text.matchAll(LINK)].flatMap(([link, of]) => (of === kind || of === (kind === 'a' ? 'c' : 'w') ? [link] : []));
  return [...new Set(links)];
}

export function isHtml(text: string): boolean {
  return /^\s*<(?:[!?]|[a-z]+\d?[\s/>])/i.test(text);
}

/** Returns `text` with each link in one piece, and without HTML's repetition of it. Lines keep their numbers. */
export function repairLinks(text: string): string {
  // Mail programs that scan links rewrite their `#` as `%23`.
  const repaired = text
    .replaceAll(/%23(?=v\d)/gi, '#')
    .replaceAll(WRAPPED_LINK, rejoinLink)
    .replaceAll(ANCHOR, dropRepeatedLink);
  // The addresses in other tags, such as that of a namespace, aren't failed attempts to hand in.
  return isHtml(repaired) ? repaired.replaceAll(/<[^<>]*>/g, (tag) => (/#v\d/.test(tag) ? tag : ` ${lineBreaksOf(tag)}`)) : repaired;
}

function lineBreaksOf(text: string): string {
  return text.replaceAll(/[^\n]/g, '');
}

/** Joins as many lines as make the link's checksum match, so that a word on the next line never becomes part of it. */
function rejoinLink(all: string, head: string, wrapped: string, rest: string): string {
  // Pieces of the payload alternate with line breaks.
  const parts = wrapped.split(LINE_BREAK);
  let payload = '';
  for (let at = 0; at < parts.length; at += 2) {
    const piece = parts[at] ?? '';
    payload += piece;
    const isFullLine = piece.length === parts[at - 2]?.length && piece.length === parts[at + 2]?.length;
    if (isFullLine || !hasValidChecksum(payload)) continue;
    const [breaks, after] = [lineBreaksOf(parts.slice(0, at).join('')), parts.slice(at + 1).join('')];
    return after === '' ? head + payload + rest + breaks : head + payload + breaks + after + rest;
  }
  return all;
}

/** Removes an anchor's text if it only shows the link that the anchor points to, or the start of that link. */
function dropRepeatedLink(anchor: string, label: string): string {
  const tag = anchor.slice(0, anchor.indexOf('>') + 1);
  const [target = ''] = tag.match(LINK) ?? [];
  const isRepeated = target !== '' && (label.match(LINK) ?? []).every((shown) => target.startsWith(shown));
  return isRepeated ? `${tag}</a>${lineBreaksOf(label)}` : anchor;
}
