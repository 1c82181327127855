import { useMemo } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import type { Words } from '../../../words/catalogue.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { type ActorPlace, actorPlaces } from '../../viz/actorPlaces.ts';
import { around, type Box } from '../../viz/box.ts';
import type { CutPicture } from '../../viz/cutLines.ts';
import { type ClientPlace, clientPlaces } from '../../viz/labels/clientPlaces.ts';
import { CUT_NOTE, cutNotes } from '../../viz/labels/cutNotes.ts';
import type { Point } from '../../viz/point.ts';
import { occupied, type StageGeometry } from '../../viz/ring.ts';
import { type ClientLine, widthOf } from './Clients.tsx';
import { clipped } from './clipped.ts';
import { recentRequests } from './recentRequests.ts';
import { useCalm } from '../../state/calmPage.ts';

export interface WordPlaces {
  readonly actors: readonly ActorPlace[];
  readonly notes: readonly (Point | null)[];
  /** Who was asked by hand a moment ago, with where that is told. */
  readonly clients: readonly { readonly node: NodeId; readonly lines: readonly ClientLine[]; readonly place: ClientPlace }[];
  /** All that has its place now, discs and nodes’ words included: what moves keeps clear of it. */
  readonly taken: readonly Box[];
}

const HANDLE = 8;

/**
 * Where words stand that come and go. Those that stay longest are placed first:
 * nodes, acting clients, cuts, requests. So what comes moves nothing that is there.
 */
export function useWordPlaces(frame: Frame, geometry: StageGeometry, { lines }: CutPicture): WordPlaces {
  const words = useWords().stage.request;
  const calm = useCalm();
  const actors = useMemo(() => actorPlaces(frame.clients.length, geometry), [frame.clients.length, geometry]);
  const { notes, ground } = useMemo(() => {
    const stage = { left: 0, top: 0, right: geometry.width, bottom: geometry.height };
    const before = [
      ...occupied(geometry),
      ...actors.map(({ box }) => box),
      ...lines.flatMap(({ a, b }) => [around(a, HANDLE), around(b, HANDLE)]),
    ];
    const placed = geometry.narrow ? lines.map(() => null) : cutNotes(lines, { stage, taken: before, lines: [] });
    const boxes = placed.flatMap((at) =>
      at === null ? [] : [{ left: at.x, top: at.y, right: at.x + CUT_NOTE.width, bottom: at.y + CUT_NOTE.height }],
    );
    return { notes: placed, ground: { stage, taken: [...before, ...boxes], lines } };
  }, [geometry, actors, lines]);

  const asked = [...recentRequests(frame)]
    .map(([node, requests]) => ({ node, lines: requests.map((request) => clientLine(request, words, calm)) }))
    .sort((x, y) => (x.lines[0]?.id ?? 0) - (y.lines[0]?.id ?? 0));
  const key = JSON.stringify(asked.map((each) => [each.node, widthOf(each.lines), each.lines.length]));
  const places = useMemo(() => {
    const askers = (JSON.parse(key) as [NodeId, number, number][]).flatMap(([id, width, requests]) => {
      const node = geometry.nodes.find((each) => each.id === id);
      return node === undefined ? [] : [{ node, width, requests }];
    });
    return new Map(clientPlaces(askers, geometry, ground).map((place, i) => [askers[i]?.node.id, place]));
  }, [key, geometry, ground]);
  const clients = asked.flatMap((each) => {
    const place = places.get(each.node);
    return place === undefined ? [] : [{ ...each, place }];
  });
  const taken = useMemo(() => [...ground.taken, ...[...places.values()].map(({ box }) => box)], [ground, places]);
  return { actors, notes, clients, taken };
}

const LONGEST = 13;
/** Of a value that was read, which stands among other words. */
const LONGEST_VALUE = 7;
const LONGEST_OUTCOME = 22;

function clientLine(request: RequestRecord, words: Words['stage']['request'], calm: boolean): ClientLine {
  const whole = words.asked(request);
  const outcome = clipped(
    words.outcome(request, (value) => clipped(value, LONGEST_VALUE), calm),
    LONGEST_OUTCOME,
  );
  return { id: request.id, command: clipped(whole, LONGEST), whole, outcome, status: request.status };
}
