/**
 * Simulates the network. Each direction between two nodes is a separate link, with its own latency, loss, duplication, ordering
 * and cut state. This file decides whether and when a message arrives; the event queue delivers it.
 */
import { nextDurationMs, nextFloat, type Prng } from '../base/prng.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeId } from '../raft/types.ts';
import type { CustomLink, LinkEnd, LinkSettings, NetworkSettings } from '../trace/command.ts';
import type { Envelope } from '../trace/event.ts';
import type { EventId, MessageId, VirtualMs } from '../trace/ids.ts';
import { roundToMicros } from './clock.ts';
import { networkPrng } from './prngStreams.ts';

/** The state of the simulated network, as plain data. Per-link arrays are indexed by `from × size + to`, using the nodes' positions. */
export interface Network {
  ids: readonly NodeId[];
  position: ReadonlyMap<NodeId, number>;
  settings: NetworkSettings;
  /** The settings that each link overrides. Null if it uses those of the whole network. */
  linkOverrides: (LinkSettings | null)[];
  cut: boolean[];
  /** The latest arrival time on each link, used to keep messages in order when `reorder` is off. */
  lastArrival: VirtualMs[];
  nextMessageId: MessageId;
  prng: Prng;
}

/** Creates a fully connected network with no cuts. */
export function createNetwork(ids: readonly NodeId[], settings: NetworkSettings, seed: number): Network {
  const links = ids.length * ids.length;
  return {
    ids,
    position: new Map(ids.map((id, i) => [id, i])),
    settings,
    linkOverrides: new Array<LinkSettings | null>(links).fill(null),
    cut: new Array<boolean>(links).fill(false),
    lastArrival: new Array<VirtualMs>(links).fill(0),
    nextMessageId: 1,
    prng: networkPrng(seed),
  };
}

/** Adds a node with links to and from all others. Existing links keep their state. */
export function addNetworkNode(network: Network, id: NodeId): void {
  const before = network.ids.length;
  const size = before + 1;
  const grown = <T>(links: readonly T[], fresh: T): T[] =>
    Array.from({ length: size * size }, (_, at) => {
      const from = Math.floor(at / size);
      const to = at % size;
      return from < before && to < before ? (links[from * before + to] ?? fresh) : fresh;
    });
  network.linkOverrides = grown(network.linkOverrides, null);
  network.cut = grown(network.cut, false);
  network.lastArrival = grown(network.lastArrival, 0);
  network.ids = [...network.ids, id];
  network.position = new Map(network.ids.map((each, at) => [each, at]));
}

/** Returns a copy of `network` that can be changed without affecting the original. */
export function cloneNetwork(network: Network): Network {
  return {
    ...network,
    linkOverrides: network.linkOverrides.slice(),
    cut: network.cut.slice(),
    lastArrival: network.lastArrival.slice(),
    prng: { ...network.prng },
  };
}

function linkIndex(network: Network, from: NodeId, to: NodeId): number {
  const { ids, position } = network;
  return (position.get(from) ?? 0) * ids.length + (position.get(to) ?? 0);
}

/** Returns true if the link from `from` to `to` is cut. The opposite direction is independent. */
export function isNetworkLinkCut(network: Network, from: NodeId, to: NodeId): boolean {
  return network.cut[linkIndex(network, from, to)] === true;
}

/** Returns all links that pass `test`, one per direction, in cluster order. */
export function listLinks(network: Network, test: typeof isNetworkLinkCut): LinkEnd[] {
  const { ids } = network;
  return ids.flatMap((from) => ids.filter((to) => test(network, from, to)).map((to) => ({ from, to })));
}

/** Returns the links that have their own settings, in cluster order. */
export function listCustomLinks(network: Network): CustomLink[] {
  return listLinks(network, (_, from, to) => network.linkOverrides[linkIndex(network, from, to)] !== null).map((link) =>
    Object.assign(link, settingsOf(network, linkIndex(network, link.from, link.to))),
  );
}

/** Returns whether a link's settings let no new message through. Loss affects neither duplicates nor manual mode. */
export function losesAllMessages(network: Network, from: NodeId, to: NodeId): boolean {
  const settings = settingsOf(network, linkIndex(network, from, to));
  return from !== to && settings.loss === 1 && settings.duplicate === 0 && settings.mode === 'timed';
}

/** Cuts or heals the given links. Null means all links. */
export function cutOrHealLinks(network: Network, links: readonly LinkEnd[] | null, cut: boolean): void {
  if (links === null) network.cut.fill(cut);
  else for (const { from, to } of links) network.cut[linkIndex(network, from, to)] = cut;
}

/** Cuts all links between different groups, and heals all others. A node that is in no group is isolated. */
export function partitionNetwork(network: Network, groups: readonly (readonly NodeId[])[]): void {
  const groupOf = new Map(groups.flatMap((group, i) => group.map((id) => [id, i] as const)));
  for (const from of network.ids) {
    for (const to of network.ids) {
      const together = groupOf.has(from) && groupOf.get(from) === groupOf.get(to);
      network.cut[linkIndex(network, from, to)] = from !== to && !together;
    }
  }
}

/** Changes the settings of one link. If `link` is null, changes those of the whole network and discards all per-link overrides. */
export function setLinkSettings(network: Network, link: LinkEnd | null, settings: LinkSettings): void {
  if (link === null) {
    network.settings = { ...network.settings, ...settings };
    network.linkOverrides.fill(null);
    return;
  }
  const index = linkIndex(network, link.from, link.to);
  network.linkOverrides[index] = { ...network.linkOverrides[index], ...settings };
}

/**
 * Sends `message` at time `now`, and returns an envelope that says when it arrives or why it is lost. If the network is in
 * `manual` mode, nothing is random, and the message waits until a command delivers it.
 */
export function transmitMessage(network: Network, message: Message, now: VirtualMs, sentBy: EventId): Envelope {
  const link = linkIndex(network, message.from, message.to);
  const cut = network.cut[link] === true;
  if (network.settings.mode === 'manual') {
    return createEnvelope(network, message, now, sentBy, cut ? now : null, cut ? 'cut' : null, null);
  }
  const settings = settingsOf(network, link);
  const arrival = arrivalTime(network, link, settings, now);
  const lost = cut ? 'cut' : happens(network, settings.loss) ? 'loss' : null;
  return createEnvelope(network, message, now, sentBy, arrival, lost, null);
}

/** Duplicates a message that was just sent, with the link's `duplicate` probability. Returns the copy, or null if there is none. */
export function maybeDuplicateMessage(network: Network, first: Envelope, now: VirtualMs): Envelope | null {
  const { message } = first;
  const link = linkIndex(network, message.from, message.to);
  const settings = settingsOf(network, link);
  if (settings.mode === 'manual' || !happens(network, settings.duplicate)) return null;
  const arrival = arrivalTime(network, link, settings, now);
  const lost = network.cut[link] === true ? 'cut' : null;
  return createEnvelope(network, message, now, first.sentBy, arrival, lost, first.id);
}

/** Returns true with the given probability. Draws no random number if that is 0. */
function happens(network: Network, probability: number): boolean {
  return probability > 0 && nextFloat(network.prng) < probability;
}

function settingsOf(network: Network, link: number): NetworkSettings {
  const overrides = network.linkOverrides[link];
  return overrides === null || overrides === undefined ? network.settings : { ...network.settings, ...overrides };
}

/** Creates another copy of a message in flight, with its own id and arrival time. */
export function duplicateEnvelope(network: Network, original: Envelope, now: VirtualMs): Envelope {
  const { message } = original;
  const link = linkIndex(network, message.from, message.to);
  const settings = settingsOf(network, link);
  const arrival = settings.mode === 'manual' ? null : arrivalTime(network, link, settings, now);
  return createEnvelope(network, message, now, original.sentBy, arrival, null, original.id);
}

function arrivalTime(network: Network, link: number, settings: NetworkSettings, now: VirtualMs): VirtualMs {
  const [low, high] = settings.latencyMs;
  let arrival = roundToMicros(now + nextDurationMs(network.prng, low, high));
  if (!settings.reorder) arrival = Math.max(arrival, network.lastArrival[link] ?? 0);
  network.lastArrival[link] = arrival;
  return arrival;
}

function createEnvelope(
  network: Network,
  message: Message,
  sentAt: VirtualMs,
  sentBy: EventId,
  deliverAt: VirtualMs | null,
  lost: Envelope['lost'],
  copyOf: MessageId | null,
): Envelope {
  const id = network.nextMessageId;
  network.nextMessageId = id + 1;
  return { id, message, sentBy, sentAt, deliverAt, lost, copyOf };
}
