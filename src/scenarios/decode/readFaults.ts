/** Steps about the world around the nodes: links, groups, clocks. */
import type { NodeId } from '../../raft/types.ts';
import type { LinkEnd, RunCommand, Slowness } from '../../trace/command.ts';
import { CRASH_REASON_MAX } from '../../trace/limits.ts';
import { readKnownId, readKnownIds } from './readIds.ts';
import { LINK_KEYS, MS, PROBABILITY, readLinkSettings } from './readSettings.ts';
import { quoteList } from '../../base/quote.ts';
import {
  type DocumentFields,
  type DocumentValue,
  readBoolean,
  readFields,
  readList,
  readMsRange,
  readNumber,
  readOneOrMore,
  readText,
  refuse,
} from './reader.ts';

const RATE = { low: 0.01, high: 100 };

/** `{from, to}` or a list of them. */
export function readLinks(place: DocumentValue, ids: readonly NodeId[]): LinkEnd[] {
  return readOneOrMore(place, (at) => readLinkEnd(readFields(at, ['from', 'to'], 'a link as {from, to}'), ids));
}

/** A node's name; `{node, reason}` where the process died without anybody asking for it. */
export function readCrash(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  if (typeof place.value !== 'object' || place.value === null) return { type: 'crash', node: readKnownId(place, ids) };
  const fields = readFields(place, ['node', 'reason'], 'a node, or {node, reason}');
  const node = readKnownId(fields.at('node'), ids);
  return { type: 'crash', node, reason: readText(fields.at('reason'), 'a reason', CRASH_REASON_MAX) };
}

/** null for `true`: every link. */
export function readHealed(place: DocumentValue, ids: readonly NodeId[]): LinkEnd[] | null {
  if (place.value === true) return null;
  return typeof place.value === 'object' ? readLinks(place, ids) : refuse(place, 'true, or a link as {from, to}');
}

function readLinkEnd(fields: DocumentFields, ids: readonly NodeId[]): LinkEnd {
  const from = readKnownId(fields.at('from'), ids);
  const to = readKnownId(fields.at('to'), ids);
  return from === to ? refuse(fields.at('to'), 'another node than "from"') : { from, to };
}

/** Groups of nodes, none in two of them. */
export function readGroups(place: DocumentValue, ids: readonly NodeId[]): NodeId[][] {
  const seen: NodeId[] = [];
  return readList(place, 'a list of groups of nodes').map((at) => readKnownIds(at, ids, seen));
}

export function readNetworkChange(place: DocumentValue): RunCommand {
  const fields = readFields(place, LINK_KEYS);
  if (fields.keys.length === 0) refuse(place, `one of ${quoteList(LINK_KEYS, 'or')}`);
  return { type: 'network', link: null, settings: readLinkSettings(fields) };
}

export function readLink(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['from', 'to', ...LINK_KEYS]);
  const link = readLinkEnd(fields, ids);
  if (!LINK_KEYS.some((key) => fields.has(key))) refuse(place, `one of ${quoteList(LINK_KEYS, 'or')}`);
  return { type: 'network', link, settings: readLinkSettings(fields) };
}

export function readClockRate(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['node', 'rate']);
  const node = readKnownId(fields.at('node'), ids);
  return { type: 'clockRate', node, rate: readNumber(fields.at('rate'), 'a rate', RATE) };
}

const SLOWNESS: { readonly [K in keyof Required<Slowness>]: (place: DocumentValue) => Required<Slowness>[K] } = {
  fsyncMs: (place) => readMsRange(place, MS),
  waitsForDisk: readBoolean,
  pauses: (place) => {
    const fields = readFields(place, ['everyMs', 'forMs'], 'pauses as {everyMs, forMs}');
    return { everyMs: readMsRange(fields.at('everyMs'), { ...MS, low: 1 }), forMs: readMsRange(fields.at('forMs'), MS) };
  },
  busy: (place) => readNumber(place, 'a share of the time', PROBABILITY),
};

export function readSlow(place: DocumentValue, ids: readonly NodeId[]): RunCommand {
  const fields = readFields(place, ['node', ...Object.keys(SLOWNESS)]);
  const given = fields.keys.filter((key): key is keyof Slowness => key !== 'node');
  const settings: Slowness = Object.fromEntries(given.map((key) => [key, SLOWNESS[key](fields.at(key))]));
  return { type: 'slow', node: readKnownId(fields.at('node'), ids), settings };
}
