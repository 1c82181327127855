// Positions clients on the stage, each drawn as a terminal icon with a label. The user's manual requests appear next to the node
// that they were sent to. Automatic clients appear at the left and right edges. Both kinds avoid nodes, labels and each other.

import { type Box, distance, lengthIn, outside, overlap, type Point, type Segment, shared, shortened } from '../plane.ts';
import { type NodePlace, occupied, type StageGeometry, type Track } from '../ring.ts';
import type { Anchor } from './nodeLabels.ts';
import { type CandidateSpot, costOf, type Ground } from './settle.ts';

/** The position of the terminal icon, arrow and label for the manual requests sent to one node. */
export interface ClientPlace extends CandidateSpot {
  readonly terminal: Point;
  /** The arrow from the terminal icon to the node. */
  readonly arrow: Segment;
  /** The anchor and baseline of the label's first line. */
  readonly text: { readonly x: number; readonly y: number; readonly anchor: Anchor };
  /** False if there is no room for the label. Its text is also in the icon's tooltip. */
  readonly worded: boolean;
}

/** A node with manual requests to display, and the size of their label. */
export interface Asker {
  readonly node: NodePlace;
  /** The width of the label's widest line, in px. Each of the `requests` takes two lines. */
  readonly width: number;
  readonly requests: number;
}

/** The height of one request's two lines in a label, in px. */
export const REQUEST_HIGH = 29;
const TERMINAL = { wide: 11, high: 9 } as const;
const DIRECTIONS = 16;
const DISTANCES: readonly number[] = [34, 56, 80, 108];
/** The cost per px of an arrow that crosses a label or node, where it would seem to start from there. */
const ARROW_OVER = 8;

/** Finds a position for each manual client. Earlier clients are placed first, so a later one never moves them. */
export function clientPlaces(askers: readonly Asker[], geometry: StageGeometry, ground: Ground): ClientPlace[] {
  const taken = [...ground.taken];
  return askers.map((asker) => {
    const spots = spotsOf(asker, geometry, taken);
    const free = spots.filter((spot) => outside(spot.box, ground.stage) < 1 && taken.every((box) => !overlap(box, spot.box)));
    // Also avoid the node's links, since the request will cause messages to travel along them.
    const lines = [...ground.lines, ...geometry.nodes.filter((b) => b !== asker.node).map((b) => ({ a: asker.node, b }))];
    const place = best(free.length > 0 ? free : spots.map(withoutWords), { ...ground, taken, lines });
    taken.push(place.box);
    return place;
  });
}

function best(spots: readonly ClientPlace[], ground: Ground): ClientPlace {
  return spots.map((spot) => ({ spot, cost: costOf(spot, ground) })).reduce((a, b) => (b.cost < a.cost ? b : a)).spot;
}

function withoutWords(spot: ClientPlace): ClientPlace {
  const { x, y } = spot.terminal;
  return {
    ...spot,
    worded: false,
    box: { left: x - TERMINAL.wide, top: y - TERMINAL.high, right: x + TERMINAL.wide, bottom: y + TERMINAL.high },
  };
}

function spotsOf(asker: Asker, geometry: StageGeometry, taken: readonly Box[]): ClientPlace[] {
  const { node } = asker;
  const { disc, width, height } = geometry;
  const wish = likedTerminal(node, disc);
  const spots: ClientPlace[] = [];
  for (const away of DISTANCES) {
    for (let i = 0; i < DIRECTIONS; i += 1) {
      const angle = (2 * Math.PI * i) / DIRECTIONS;
      const terminal = {
        x: Math.min(Math.max(node.x + Math.sin(angle) * (disc + away), TERMINAL.wide + 6), width - TERMINAL.wide - 6),
        y: Math.min(Math.max(node.y - Math.cos(angle) * (disc + away), TERMINAL.high + 4), height - TERMINAL.high - 4),
      };
      const arrow = shortened({ a: terminal, b: node }, 15, disc + 11);
      const over = taken.reduce(
        (sum, box) => sum + (overlap(box, { left: node.x, top: node.y, right: node.x + 1, bottom: node.y + 1 }) ? 0 : lengthIn(arrow, box)),
        0,
      );
      const dislike = distance(terminal, wish) * 0.5 + away * 0.2 + ARROW_OVER * over;
      for (const side of ['below', 'right', 'left', 'above'] as const) spots.push(withText(terminal, arrow, side, asker, width, dislike));
    }
  }
  return spots;
}

/**
 * Returns the preferred position of the icon, where the links leave room: beside a node at the top or bottom of the ring, and
 * below a node at its side.
 */
function likedTerminal({ x, y, angle }: NodePlace, disc: number): Point {
  const side = Math.sin(angle) < -0.05 ? -1 : 1;
  const up = Math.cos(angle);
  if (up < -0.5) return { x: x + side * (disc + 81), y };
  return up > 0.75 ? { x: x + side * (disc + 68), y: y - 14 } : { x: x + side * (disc + 32), y: y + disc + 16 };
}

function withText(
  terminal: Point,
  arrow: Segment,
  side: 'below' | 'right' | 'left' | 'above',
  { width: wide, requests }: Asker,
  width: number,
  dislike: number,
): ClientPlace {
  const high = requests * REQUEST_HIGH;
  if (side === 'below' || side === 'above') {
    const left = Math.min(Math.max(terminal.x - wide / 2, 6), width - 6 - wide);
    const y = side === 'below' ? terminal.y + TERMINAL.high + 14 : terminal.y - TERMINAL.high + 8 - high;
    const box = {
      left: Math.min(left, terminal.x - TERMINAL.wide),
      top: Math.min(terminal.y - TERMINAL.high, y - 11),
      right: Math.max(left + wide, terminal.x + TERMINAL.wide),
      bottom: Math.max(terminal.y + TERMINAL.high, y - 11 + high),
    };
    const shifted = left - (terminal.x - wide / 2);
    const text =
      Math.abs(shifted) < 1
        ? { x: terminal.x, anchor: 'middle' as const }
        : shifted > 0
          ? { x: left, anchor: 'start' as const }
          : { x: left + wide, anchor: 'end' as const };
    return { terminal, arrow, text: { ...text, y }, box, dislike: dislike + (side === 'above' ? 24 : 0), worded: true };
  }
  const right = side === 'right';
  const x = terminal.x + (right ? 1 : -1) * (TERMINAL.wide + 6);
  const top = terminal.y - 14;
  const edges = right ? { left: terminal.x - TERMINAL.wide, right: x + wide } : { left: x - wide, right: terminal.x + TERMINAL.wide };
  return {
    terminal,
    arrow,
    text: { x, y: top + 11, anchor: right ? 'start' : 'end' },
    box: { ...edges, top, bottom: top + high },
    dislike: dislike + 12,
    worded: true,
  };
}

/** The position of an automatic client's terminal icon and label, at the edge of the stage. */
export interface ActorPlace {
  /** The centre of the terminal icon. */
  readonly terminal: Point;
  readonly text: { readonly x: number; readonly anchor: 'start' | 'end' };
  readonly box: Box;
  /** False if there is only room for the client's name. */
  readonly worded: boolean;
}

/**
 * The baselines of an automatic client's two label lines, in px below the centre of its icon: `asks` for its request and `doing`
 * for its status.
 */
export const ACTOR_LINES = { asks: 25, doing: 38 } as const;
/** The number of characters that fit in an automatic client's request line, on a wide and on a narrow stage. */
export const ACTOR_LETTERS = { wide: 17, narrow: 14 } as const;

/** With more automatic clients than this, only their names are shown. */
const IN_WORDS = 4;
const MARGIN = 8;
const HALF = { width: 11, height: 9 } as const;
const STEP = 10;
/** The area of the legend, at the top left of the stage. */
const KEY: Box = { left: 0, top: 0, right: 128, bottom: 160 };

/**
 * Finds positions for `count` automatic clients. Each position depends only on the earlier ones, so a new client doesn't displace
 * the others.
 */
export function actorPlaces(count: number, geometry: StageGeometry): ActorPlace[] {
  const taken = occupied(geometry);
  const free = ({ box }: ActorPlace, placed: readonly ActorPlace[]): boolean =>
    [...taken, ...placed.map((other) => other.box)].every((other) => !overlap(box, other));
  const placed: ActorPlace[] = [];
  for (let i = 0; i < count; i += 1) {
    const bestOf = (worded: boolean): ActorPlace =>
      candidates(geometry, worded)
        .map((place) => ({ place, cost: actorCost(place, taken, placed, geometry) }))
        .reduce((a, b) => (b.cost < a.cost ? b : a)).place;
    const whole = bestOf(count <= IN_WORDS);
    placed.push(!whole.worded || free(whole, placed) ? whole : bestOf(false));
  }
  return placed;
}

/** Returns the segment from an automatic client's icon to the node that it is talking to. */
export function actorWay({ terminal }: ActorPlace, node: NodePlace, { disc }: StageGeometry): Segment {
  return shortened({ a: terminal, b: node }, 17, disc + 11);
}

/** Converts the segment between a client and a node into a message track. Pass `isReply` for the direction from the node to the client. */
export function actorTrack({ a, b }: Segment, back: boolean): Track {
  const [from, to] = back ? [b, a] : [a, b];
  return { a: from, b: to, length: distance(from, to), angle: (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI };
}

function candidates({ width, height, narrow }: StageGeometry, worded: boolean): ActorPlace[] {
  const textWidth = narrow ? 98 : 118;
  const places: ActorPlace[] = [];
  const below = worded ? ACTOR_LINES.doing + 5 : HALF.height + 3;
  const lowest = height - below - 1;
  for (let y = lowest; y >= HALF.height + 6; y -= STEP) {
    const top = y - HALF.height - 3;
    const bottom = y + below;
    places.push({
      terminal: { x: width - MARGIN - HALF.width, y },
      text: { x: width - MARGIN, anchor: 'end' },
      box: { left: width - MARGIN - textWidth, top, right: width, bottom },
      worded,
    });
    places.push({
      terminal: { x: MARGIN + HALF.width, y },
      text: { x: MARGIN, anchor: 'start' },
      box: { left: 0, top, right: MARGIN + textWidth, bottom },
      worded,
    });
  }
  return places;
}

/**
 * Scores a position, where lower is better. Covering nothing matters most, then being somewhat above the bottom edge and away
 * from other clients.
 */
function actorCost(
  { box, terminal }: ActorPlace,
  taken: readonly Box[],
  placed: readonly ActorPlace[],
  { height, narrow }: StageGeometry,
): number {
  const covers = taken.reduce((sum, other) => sum + shared(box, other), 0);
  const key = narrow ? 0 : shared(box, KEY);
  const others = placed.reduce((sum, other) => sum + (overlap(box, other.box) ? 10_000 + shared(box, other.box) : 0), 0);
  const crowd = placed.reduce((sum, other) => sum + Math.max(0, 150 - distance(terminal, other.terminal)) * 0.4, 0);
  const wish = Math.abs(terminal.y - height * 0.68) * 0.15;
  return covers + key + others + crowd + wish;
}
