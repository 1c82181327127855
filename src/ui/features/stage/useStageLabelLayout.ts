/**
 * Lays out the labels around the ring of nodes in the cluster diagram: simulated clients, captions of network cuts, and the
 * requests that the user has sent.
 */
import { useMemo } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { useWords } from '../../state/language.tsx';
import type { NetworkCutDrawing } from '../../viz/cutLines.ts';
import {
  type AutoClientPlacement,
  placeAutoClients,
  type UserRequestsPlacement,
  placeUserRequestLabels,
} from '../../viz/labels/clientPlaces.ts';
import { LINK_CUT_CAPTION_SIZE, placeLinkCutCaptions } from '../../viz/labels/cutCaptions.ts';
import { boxAround, type Box, type Point } from '../../viz/geometry.ts';
import { nodeAndLabelBoxes, type StageGeometry } from '../../viz/ring.ts';
import { type UserSentRequestLabel, requestLabelsWidth, buildRequestLabels, findRecentUserRequests } from './requestLabels.ts';

/**
 * The positions of the labels that come and go in the cluster diagram: simulated clients, captions of cut links, and requests
 * that the user sent by hand.
 */
export interface StageLabelLayout {
  readonly autoClients: readonly AutoClientPlacement[];
  readonly cutCaptions: readonly (Point | null)[];
  /** The nodes that recently received manual requests, each with its labels and their position. */
  readonly clients: readonly {
    readonly node: NodeId;
    readonly lines: readonly UserSentRequestLabel[];
    readonly place: UserRequestsPlacement;
  }[];
  /** The bounding boxes of everything placed so far, including the nodes and their labels. Moving labels avoid them. */
  readonly taken: readonly Box[];
}

const CUT_HANDLE_RADIUS = 8;

/**
 * Positions the labels that come and go in the cluster diagram. Those that stay longest are placed first: nodes, then automatic
 * clients, captions of network cuts, and requests sent by hand. A new label therefore never displaces a longer-lived one.
 */
export function useStageLabelLayout(frame: Frame, geometry: StageGeometry, { lines }: NetworkCutDrawing): StageLabelLayout {
  const words = useWords().stage.request;
  const autoClients = useMemo(() => placeAutoClients(frame.clients.length, geometry), [frame.clients.length, geometry]);
  const { notes, ground } = useMemo(() => {
    const stage = { left: 0, top: 0, right: geometry.width, bottom: geometry.height };
    const before = [
      ...nodeAndLabelBoxes(geometry),
      ...autoClients.map(({ box }) => box),
      ...lines.flatMap(({ a, b }) => [boxAround(a, CUT_HANDLE_RADIUS), boxAround(b, CUT_HANDLE_RADIUS)]),
    ];
    const placed = geometry.narrow ? lines.map(() => null) : placeLinkCutCaptions(lines, { stage, taken: before, lines: [] });
    const boxes = placed.flatMap((at) =>
      at === null
        ? []
        : [{ left: at.x, top: at.y, right: at.x + LINK_CUT_CAPTION_SIZE.width, bottom: at.y + LINK_CUT_CAPTION_SIZE.height }],
    );
    return { notes: placed, ground: { stage, taken: [...before, ...boxes], lines } };
  }, [geometry, autoClients, lines]);

  const maxLabels = geometry.narrow ? 1 : geometry.nodes.length <= 3 ? 4 : 3;
  const labelsByNode = [...findRecentUserRequests(frame)]
    .map(([node, requests]) => ({
      node,
      lines: buildRequestLabels(requests, maxLabels, frame.requests[0]?.id === 1, words),
    }))
    .sort((x, y) => (x.lines[0]?.id ?? 0) - (y.lines[0]?.id ?? 0));
  const key = JSON.stringify(labelsByNode.map((each) => [each.node, requestLabelsWidth(each.lines), each.lines.length]));
  const places = useMemo(() => {
    const manualClients = (JSON.parse(key) as [NodeId, number, number][]).flatMap(([id, width, requests]) => {
      const node = geometry.nodes.find((each) => each.id === id);
      return node === undefined ? [] : [{ node, width, requests }];
    });
    return new Map(placeUserRequestLabels(manualClients, geometry, ground).map((place, i) => [manualClients[i]?.node.id, place]));
  }, [key, geometry, ground]);
  const clients = labelsByNode.flatMap((each) => {
    const place = places.get(each.node);
    return place === undefined ? [] : [{ ...each, place }];
  });
  const taken = useMemo(() => [...ground.taken, ...[...places.values()].map(({ box }) => box)], [ground, places]);
  return { autoClients, cutCaptions: notes, clients, taken };
}
