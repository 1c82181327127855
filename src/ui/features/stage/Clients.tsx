// Draws the requests that the user sent manually next to the nodes that received them, and lays out all labels around the ring of nodes.

import { memo, useMemo } from 'react';
import type { NodeId, RequestId } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { automaticRequestIds } from '../../../session/contract/clientOperations.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import type { Words } from '../../../i18n/catalogue.ts';
import { useIsCalmPage } from '../../state/calmParts.ts';
import { useWords } from '../../state/language.tsx';
import type { CutDrawing } from '../../viz/cutLines.ts';
import { promptIconPath } from '../../viz/glyphPaths.ts';
import {
  type AutoClientPlacement,
  placeAutoClients,
  type ManualClientPlacement,
  placeManualClients,
  REQUEST_LABEL_HEIGHT,
} from '../../viz/labels/clientPlaces.ts';
import { CUT_CAPTION_SIZE, placeCutCaptions } from '../../viz/labels/messageSides.ts';
import { estimateTextWidth } from '../../viz/labels/labelSolver.ts';
import { boxAround, type Box, type Point } from '../../viz/geometry.ts';
import { occupiedBoxes, type StageGeometry } from '../../viz/ring.ts';
import styles from './Clients.module.css';

/** The label for one manually sent request on the stage: its command and outcome, shortened to fit. */
export interface RequestLabel {
  readonly id: RequestId;
  readonly command: string;
  /** The unshortened command, for the tooltip. */
  readonly fullCommand: string;
  readonly outcome: string;
  readonly status: RequestRecord['status'];
}

const COMMAND_FONT = { size: 12, data: true, strong: true } as const;
const OUTCOME_FONT = { size: 11 } as const;
/** Label widths are rounded up to a multiple of this, so that a client's icon doesn't move whenever its text changes. */
const WIDTH_STEP = 30;
const MIN_WIDTH = 90;

/** Returns a width in px that fits all of these labels. */
function widthOf(lines: readonly RequestLabel[]): number {
  const widest = Math.max(
    ...lines.map((line) => Math.max(estimateTextWidth(line.command, COMMAND_FONT), estimateTextWidth(line.outcome, OUTCOME_FONT))),
  );
  return Math.max(MIN_WIDTH, Math.ceil(widest / WIDTH_STEP) * WIDTH_STEP);
}

export interface ManualClientMarkProps {
  readonly node: NodeId;
  readonly place: ManualClientPlacement;
  readonly lines: readonly RequestLabel[];
}

/** Draws the manual requests to one node: a terminal icon with an arrow to the node, and each request's command and outcome. */
export const ManualClientMark = memo(
  function ClientMark({ node, place, lines }: ManualClientMarkProps) {
    const { terminal, text } = place;
    const arrow = { from: place.arrow.a, to: place.arrow.b };
    const angle = (Math.atan2(arrow.to.y - arrow.from.y, arrow.to.x - arrow.from.x) * 180) / Math.PI;
    return (
      <g className={styles.client} data-testid={`client-${node}`} data-asks>
        <line x1={arrow.from.x} y1={arrow.from.y} x2={arrow.to.x} y2={arrow.to.y} className={styles.arrow} />
        <path d="M-5 -4.4L0 0L-5 4.4" className={styles.arrow} transform={`translate(${arrow.to.x} ${arrow.to.y}) rotate(${angle})`} />
        <rect x={terminal.x - 11} y={terminal.y - 9} width={22} height={18} rx={3} className={styles.terminal} data-requests />
        <path d={promptIconPath} className={styles.prompt} transform={`translate(${terminal.x} ${terminal.y})`} />
        {!place.hasLabel && <title>{lines.map((line) => `${line.fullCommand}: ${line.outcome}`).join('\n')}</title>}
        {place.hasLabel &&
          lines.map((line, i) => (
            <g key={line.id} textAnchor={text.anchor} transform={`translate(${text.x} ${text.y + i * REQUEST_LABEL_HEIGHT})`}>
              <title>{line.fullCommand}</title>
              <text className={styles.command}>{line.command}</text>
              <text y={13} className={styles.outcome} data-status={line.status}>
                {line.outcome}
              </text>
            </g>
          ))}
      </g>
    );
  },
  (before, after) =>
    before.node === after.node &&
    before.place === after.place &&
    before.lines.length === after.lines.length &&
    before.lines.every((line, i) => line.id === after.lines[i]?.id && line.outcome === after.lines[i]?.outcome),
);

/** Shortens a text to at most `maxLength` characters, ending in an ellipsis if anything was cut. */
export function truncateText(text: string, maxLength: number): string {
  const letters = Array.from(text);
  return letters.length <= maxLength ? text : `${letters.slice(0, maxLength - 1).join('')}…`;
}

/** The positions of the labels that come and go on the stage: automatic clients, captions of cuts, and manual requests. */
export interface StageLabelLayout {
  readonly autoClients: readonly AutoClientPlacement[];
  readonly cutCaptions: readonly (Point | null)[];
  /** The nodes that recently received manual requests, each with its labels and their position. */
  readonly clients: readonly { readonly node: NodeId; readonly lines: readonly RequestLabel[]; readonly place: ManualClientPlacement }[];
  /** The bounding boxes of everything placed so far, including the nodes and their labels. Moving labels avoid them. */
  readonly taken: readonly Box[];
}

const CUT_HANDLE_RADIUS = 8;

/**
 * Positions the labels that come and go on the stage. Those that stay longest are placed first: nodes, then automatic clients,
 * captions of cuts, and manual requests. A new label therefore never displaces a longer-lived one.
 */
export function useStageLabelLayout(frame: Frame, geometry: StageGeometry, { lines }: CutDrawing): StageLabelLayout {
  const words = useWords().stage.request;
  const calm = useIsCalmPage();
  const autoClients = useMemo(() => placeAutoClients(frame.clients.length, geometry), [frame.clients.length, geometry]);
  const { notes, ground } = useMemo(() => {
    const stage = { left: 0, top: 0, right: geometry.width, bottom: geometry.height };
    const before = [
      ...occupiedBoxes(geometry),
      ...autoClients.map(({ box }) => box),
      ...lines.flatMap(({ a, b }) => [boxAround(a, CUT_HANDLE_RADIUS), boxAround(b, CUT_HANDLE_RADIUS)]),
    ];
    const placed = geometry.narrow ? lines.map(() => null) : placeCutCaptions(lines, { stage, taken: before, lines: [] });
    const boxes = placed.flatMap((at) =>
      at === null ? [] : [{ left: at.x, top: at.y, right: at.x + CUT_CAPTION_SIZE.width, bottom: at.y + CUT_CAPTION_SIZE.height }],
    );
    return { notes: placed, ground: { stage, taken: [...before, ...boxes], lines } };
  }, [geometry, autoClients, lines]);

  const labelsByNode = [...recentManualRequests(frame)]
    .map(([node, requests]) => ({ node, lines: requests.map((request) => requestLabel(request, words, calm)) }))
    .sort((x, y) => (x.lines[0]?.id ?? 0) - (y.lines[0]?.id ?? 0));
  const key = JSON.stringify(labelsByNode.map((each) => [each.node, widthOf(each.lines), each.lines.length]));
  const places = useMemo(() => {
    const manualClients = (JSON.parse(key) as [NodeId, number, number][]).flatMap(([id, width, requests]) => {
      const node = geometry.nodes.find((each) => each.id === id);
      return node === undefined ? [] : [{ node, width, requests }];
    });
    return new Map(placeManualClients(manualClients, geometry, ground).map((place, i) => [manualClients[i]?.node.id, place]));
  }, [key, geometry, ground]);
  const clients = labelsByNode.flatMap((each) => {
    const place = places.get(each.node);
    return place === undefined ? [] : [{ ...each, place }];
  });
  const taken = useMemo(() => [...ground.taken, ...[...places.values()].map(({ box }) => box)], [ground, places]);
  return { autoClients, cutCaptions: notes, clients, taken };
}

const MAX_COMMAND_CHARS = 13;
/** The most characters to show of a value that was read, since it is only part of the outcome's text. */
const MAX_VALUE_CHARS = 7;
const MAX_OUTCOME_CHARS = 22;

function requestLabel(request: RequestRecord, words: Words['stage']['request'], calm: boolean): RequestLabel {
  const fullCommand = words.asked(request);
  const outcome = truncateText(
    words.outcome(request, (value) => truncateText(value, MAX_VALUE_CHARS), calm),
    MAX_OUTCOME_CHARS,
  );
  return { id: request.id, command: truncateText(fullCommand, MAX_COMMAND_CHARS), fullCommand, outcome, status: request.status };
}

// The most requests to show per node.

const MAX_REQUESTS_PER_NODE = 3;
const RESOLVED_VISIBLE_MS = 300;

/**
 * Returns the manual requests to show at each node, oldest first: up to three that are pending or were resolved in the last 300
 * virtual ms. Requests of automatic clients are left out, because they are shown at those clients.
 */
export function recentManualRequests(frame: Frame): ReadonlyMap<NodeId, readonly RequestRecord[]> {
  const { requests, time } = frame;
  const automaticRequests = automaticRequestIds(frame.operations);
  const byNode = new Map<NodeId, RequestRecord[]>();
  for (let i = requests.length - 1; i >= 0; i -= 1) {
    const request = requests[i];
    if (request === undefined || automaticRequests.has(request.id)) continue;
    if (request.resolvedAt !== null && time - request.resolvedAt > RESOLVED_VISIBLE_MS) continue;
    const newest = byNode.get(request.to) ?? [];
    if (newest.length >= MAX_REQUESTS_PER_NODE) continue;
    newest.unshift(request);
    byNode.set(request.to, newest);
  }
  return byNode;
}
