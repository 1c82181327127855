// The glyphs of nodes and messages: their path data, what each shows, and their key.

import type { Message } from '../../raft/messages.ts';
import type { Entry, Term } from '../../raft/types.ts';
import { type LegendMark, messageKind, type MessageKind } from '../../session/facts/messageKind.ts';

// Path data of the glyphs, around their middle. The same data serves SVG and canvas.

/** A square on its corner. */
export function diamond(reach: number): string {
  return `M0 ${-reach}L${reach} 0L0 ${reach}L${-reach} 0Z`;
}

/** A bolt, 12 × 20: campaign at once. */
export const boltCorners = [
  [2.4, -10],
  [-6, 2],
  [-0.6, 2],
  [-2.4, 10],
  [6, -2],
  [0.6, -2],
] as const;
export const bolt = `M${boltCorners.map((corner) => corner.join(' ')).join('L')}Z`;

/** A snapshot, 24 × 20, with the spine that the log's snapshot cell has. */
export const page =
  'M-10.5 -10H10.5A1.5 1.5 0 0 1 12 -8.5V8.5A1.5 1.5 0 0 1 10.5 10H-10.5A1.5 1.5 0 0 1 -12 8.5V-8.5A1.5 1.5 0 0 1 -10.5 -10Z';

/** The two lines of a page's spine. */
export const spine = 'M-8.6 -6.5V6.5M-5.8 -6.5V6.5';

/** A chunk: a smaller page, and the edges of those before and after it. */
export const chunkPage = 'M-7.5 -7.5H6.5A1.5 1.5 0 0 1 8 -6V7A1.5 1.5 0 0 1 6.5 8.5H-7.5A1.5 1.5 0 0 1 -9 7V-6A1.5 1.5 0 0 1 -7.5 -7.5Z';
export const chunkStack = 'M-6.4 -9.6H8.6A1.7 1.7 0 0 1 10.2 -8V5.8M-4 -11.6H10.6A1.7 1.7 0 0 1 12.2 -10V3.6';

export const check = 'M-3.1 .2L-.9 2.5L3.2 -2.3';

export function cross(reach: number): string {
  return `M${-reach} ${-reach}L${reach} ${reach}M${-reach} ${reach}L${reach} ${-reach}`;
}

/** Points along the way of travel; begins at the origin. */
export const chevron = 'M0 -4.4L4.6 0L0 4.4';

/** The chevron `ahead` px before a mark that travels in direction `angle` (degrees): turned here, as a transform of its own costs in each frame. */
export function chevronAhead(ahead: number, angle: number): string {
  const cos = Math.cos((angle * Math.PI) / 180);
  const sin = Math.sin((angle * Math.PI) / 180);
  const at = (along: number, across: number) => `${round(along * cos - across * sin)} ${round(along * sin + across * cos)}`;
  return `M${at(ahead, -4.4)}L${at(ahead + 4.6, 0)}L${at(ahead, 4.4)}`;
}

/** A power sign: restart. */
export const power = 'M0 -5.2V-.6M-3.4 -3.3A4.6 4.6 0 1 0 3.4 -3.3';

/** A prompt, inside a terminal of 22 × 18. */
export const prompt = 'M-6.5 -3.4L-3 0L-6.5 3.4M-1 3.8H4.5';

/** Half an arrow head at the origin, for the direction that still passes; points to the left. */
export const halfArrow = 'M13 0H0L8.5 -6.6';

/** Two bars: the process stands still. */
export const pauseBars = 'M-4 -5V5M4 -5V5';

/** Around a message that is held: a clock ring with a gap and a hand outside. */
export const heldRing = 'M-8.6 2.8A9.1 9.1 0 1 0 .6 -9.1M0 -11.5V-14.5';

/** A leader's three notches, from its ring of radius `ring` outward. */
export function notches(ring: number): string {
  return [-17, 0, 17]
    .map((degrees) => {
      const angle = (degrees * Math.PI) / 180;
      const from = ring + 1;
      const to = ring + (degrees === 0 ? 9 : 7.5);
      const at = (r: number) => `${round(r * Math.sin(angle))} ${round(-r * Math.cos(angle))}`;
      return `M${at(from)}L${at(to)}`;
    })
    .join('');
}

/** The cross behind a crashed node's numeral: from the edge inward. */
export function crashCross(disc: number): string {
  const far = round(disc * Math.SQRT1_2);
  const near = round(disc * 0.4);
  const arm = (sx: number, sy: number) => `M${sx * far} ${sy * far}L${sx * near} ${sy * near}`;
  return arm(-1, -1) + arm(1, -1) + arm(-1, 1) + arm(1, 1);
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}

// What a message's glyph shows, and the key of the glyphs on screen.

/** How a part of a glyph is filled and stroked: a class of StageShapes.module.css. */
export type GlyphLook = 'stroke' | 'hollow' | 'solid' | 'unreal' | 'spine' | 'onSolid';

/** The parts of each message's glyph, from the bottom up. A shape is path data, or the radius of a circle. */
// prettier-ignore
export const glyphParts: Readonly<Record<MessageKind, readonly (readonly [look: GlyphLook, shape: string | number])[]>> = {
  request: [['hollow', diamond(7.5)]],
  granted: [['solid', diamond(8.5)], ['onSolid', check]],
  denied: [['hollow', diamond(8)], ['stroke', cross(2.2)]],
  preRequest: [['unreal', diamond(7.5)]],
  preGranted: [['unreal', diamond(8.5)], ['stroke', check]],
  preDenied: [['unreal', diamond(8)], ['stroke', cross(2.2)]],
  snapshot: [['solid', page], ['spine', spine]],
  chunk: [['stroke', chunkStack], ['solid', chunkPage]],
  timeoutNow: [['solid', bolt]],
  entries: [['solid', 'M-4-5.5H4Q5.5-5.5 5.5-4V4Q5.5 5.5 4 5.5H-4Q-5.5 5.5-5.5 4V-4Q-5.5-5.5-4-5.5Z']],
  heartbeat: [['solid', 3.5]],
  ack: [['hollow', 4.5]],
  refusal: [['hollow', 6.5], ['stroke', cross(2.5)]],
};

/** The squares that stand for these entries, from the back to the front: the first, the middle and the last. A square is at (x, −x). */
export function stackedEntries(entries: readonly Entry[]): readonly { readonly term: Term; readonly x: number }[] {
  const shown = entries.length <= 3 ? entries : entries.filter((_, i) => i === 0 || i === entries.length >> 1 || i === entries.length - 1);
  return shown.map(({ term }, i) => ({ term, x: (i - (shown.length - 1) / 2) * 3 }));
}

/** What a glyph has written on it: how many entries, or up to which index a snapshot goes; null: nothing. */
export function glyphNumber(message: Message): number | null {
  if (message.type === 'AppendEntries') return message.entries.length === 0 ? null : message.entries.length;
  return message.type === 'InstallSnapshot' ? message.lastIncludedIndex : null;
}

/** Diamonds are votes, dashed where they are not real yet (T9.6); round is an answer; a page is a snapshot. */
const order: readonly LegendMark[] = [
  'request',
  'granted',
  'denied',
  'preRequest',
  'preGranted',
  'preDenied',
  'timeoutNow',
  'snapshot',
  'chunk',
  'entries',
  'heartbeat',
  'ack',
  'refusal',
  'lost',
];

/** The marks on screen, in a fixed order. */
export function legend(messages: readonly Message[], anyLost: boolean): readonly LegendMark[] {
  const shown = new Set<LegendMark>(messages.map(messageKind));
  if (anyLost) shown.add('lost');
  return order.filter((mark) => shown.has(mark));
}

/** How far a glyph reaches from its middle along the way; trail and chevron keep clear of it. */
export function glyphReach(kind: MessageKind, entries: number): number {
  switch (kind) {
    case 'request':
    case 'preRequest':
      return 8;
    case 'granted':
    case 'denied':
    case 'preGranted':
    case 'preDenied':
      return 8.5;
    case 'snapshot':
      return 12;
    case 'chunk':
      return 12.5;
    case 'timeoutNow':
      return 7;
    case 'entries':
      return 6 + 3 * (stackHeight(entries) - 1);
    case 'heartbeat':
      return 3.5;
    case 'ack':
      return 4.5;
    case 'refusal':
      return 6.5;
  }
}

export function reachOf(message: Message): number {
  return glyphReach(messageKind(message), glyphNumber(message) ?? 0);
}

/** So many squares stand for so many entries. */
export function stackHeight(entries: number): number {
  return Math.min(3, Math.max(1, entries));
}
