/** Works out which node wrote which lines of hashicorp/raft, using the lines of all files. */
import type { NodeId } from '../../raft/types.ts';
import type { ParsedEventCollector } from '../recorder.ts';
import { MIN_CLUSTER_SIZE } from '../why/stateIndex.ts';
import type { HashicorpLineStore } from './hashicorpLines.ts';
import { type HashicorpLogMessage, valueOfKey } from './hashicorpMessages.ts';
import { hasPort, identifyWriters, type WriterIdentity } from './hashicorpWriters.ts';

/** The lines of one hashicorp/raft log file that come from the same logger and the same writer (a host, pod or container). */
export interface HashicorpLoggerLines {
  /** The file's path without its rotation number. */
  readonly path: string;
  readonly writer: string;
  readonly logger: string;
  readonly lines: HashicorpLineStore;
}

/** Matches wildcard addresses, which any node may listen on. */
const ANY_ADDRESS = /^(?:\[::\]|0\.0\.0\.0|):\d+$/;
const LOOPBACK = /^(?:127\.0\.0\.1|localhost|\[::1\]):/;

/** Returns the address in a role change. While Vault is being initialised, it has none yet, and logs its server id there. */
export function ownAddress(text: string, logger: string): string | undefined {
  const address = /Node at (\S{1,300}) \[/.exec(text)?.[1];
  return address === undefined || ANY_ADDRESS.test(address) || (/^(?:storage|ha)\.raft$/.test(logger) && !address.includes(':'))
    ? undefined
    : address;
}

const CONFIGURATION = /^(?:initial|updating) configuration/i;
const NAMES_SERVERS = /^(?:initial|updating|asking|entering f|pipelining|(?:pre-)?voting)/i;

/** Names nodes by their addresses, and maps the server ids in votes to them. */
export class NodeResolver {
  /** The name of each source. Sources that belong to the same process share a name. */
  readonly #names = new Map<HashicorpLoggerLines, string>();
  readonly #addresses = new Map<string, Set<string>>();
  readonly #nodeOfId = new Map<string, NodeId>();
  readonly #identities: ReadonlyMap<string, WriterIdentity>;

  constructor(origins: readonly HashicorpLoggerLines[], records: readonly ParsedEventCollector[]) {
    this.#identities = identifyUnaddressed(origins, records);
    this.#assignNames(origins);
    const users = new Map<string, Set<string>>();
    const loopbackByLogger = new Map<string, Set<string>>();
    const idsAt = new Map<string, Set<string>>();
    const ownIds = new Map<HashicorpLoggerLines, string>();
    for (const [origin, name] of this.#names) {
      const { node = '' } = this.identityOf(origin) ?? {};
      const addUser = (address: string): void => {
        addTo(users, address, name);
        if (LOOPBACK.test(address)) addTo(loopbackByLogger, origin.logger, address);
      };
      if (hasPort(node)) addUser(node);
      for (const line of origin.lines.texts) {
        if (line.address !== undefined) addUser(line.address);
        if (!NAMES_SERVERS.test(line.message)) continue;
        for (const { id, address } of serversIn(line)) addTo(idsAt, address, id);
      }
      for (const line of origin.lines.select(({ message }) => NAMES_SERVERS.test(message) && message.endsWith('voting for self'))) {
        const id = valueOfKey(line, 'id');
        if (id !== undefined) ownIds.set(origin, id);
      }
    }
    // Servers on different hosts can share a loopback address. If each has its own, the cluster is on one host.
    const onOneHost = new Set([...loopbackByLogger.values()].flatMap((all) => (all.size >= MIN_CLUSTER_SIZE ? [...all] : [])));
    const isAmbiguousAddress = (address: string): boolean =>
      ANY_ADDRESS.test(address) || (LOOPBACK.test(address) && !onOneHost.has(address) && (users.get(address)?.size ?? 0) > 1);
    for (const [address, names] of users) if (!isAmbiguousAddress(address)) for (const name of names) addTo(this.#addresses, name, address);
    const addressesOf = new Map<string, Set<string>>();
    for (const [address, ids] of idsAt) for (const id of ids) addTo(addressesOf, id, address);
    for (const [address, ids] of idsAt) {
      // A server that returns without its data has a new id. Servers that took over each other's addresses can't be told apart.
      const isOneServer = ids.size === 1 || [...ids].every((id) => addressesOf.get(id)?.size === 1);
      if (isOneServer && !isAmbiguousAddress(address)) for (const id of ids) this.#nodeOfId.set(id, address);
    }
    for (const [origin, id] of ownIds) {
      const name = this.#names.get(origin) ?? '';
      const [address, other] = this.#addresses.get(name) ?? [];
      const node = address ?? this.#nodeOfId.get(id);
      if (other !== undefined) continue;
      if (node !== undefined) addTo(this.#addresses, name, node);
      this.#nodeOfId.set(id, node ?? name);
    }
  }

  /** Returns the node that wrote a source's lines, or null if several nodes did. */
  nodeOf(origin: HashicorpLoggerLines): NodeId | null {
    const name = this.#names.get(origin) ?? '';
    const [address = name, other] = this.#addresses.get(name) ?? [];
    return other === undefined ? address : null;
  }

  /** Returns who wrote a source, if that is known from other lines than its role changes. */
  identityOf({ path, writer }: HashicorpLoggerLines): WriterIdentity | undefined {
    return this.#identities.get(writerKey(path, writer));
  }

  /** Returns whether a source's Raft lines count as one node's only because they are in one file. */
  isOnlyFile(origin: HashicorpLoggerLines): boolean {
    return origin.writer === '' && (this.identityOf(origin) !== undefined || !this.#addresses.has(this.#names.get(origin) ?? ''));
  }

  /** Returns the node that has this server id, or the id itself if that is unknown. */
  nodeOfServerId(id: string): NodeId {
    return this.#nodeOfId.get(id) ?? id;
  }

  /**
   * Gives each source the shortest name that is unique. Two sources that become leader at exactly the same time are copies of one
   * log, and share a name.
   */
  #assignNames(origins: readonly HashicorpLoggerLines[]): void {
    const candidateNames = ({ path, writer, logger }: HashicorpLoggerLines): string[] => {
      const short = writer || path.replace(/^.*[\\/]/, '');
      return [short, `${path} ${writer}`.trim(), `${short} ${logger}`, `${path} ${writer} ${logger}`];
    };
    const sourcesByName = new Map<string, Set<string>>();
    for (const all of origins.map(candidateNames)) for (const name of all) addTo(sourcesByName, name, all.join());
    const first = new Map<string, HashicorpLoggerLines>();
    for (const origin of origins) {
      const marks = origin.lines
        .select(({ message }) => /entering leader/i.test(message))
        .filter(({ time }) => time !== null)
        .map(({ time, address }) => `${time} ${address} ${origin.logger}`);
      const original = marks.map((mark) => first.get(mark)).find((other) => other !== undefined && other.path !== origin.path);
      const own = candidateNames(origin).find((name) => sourcesByName.get(name)?.size === 1) ?? origin.path;
      this.#names.set(origin, this.#names.get(original ?? origin) ?? own);
      for (const mark of marks) first.set(mark, origin);
    }
  }
}

/** Returns the servers that a line names with both id and address. */
export function serversIn(line: HashicorpLogMessage): { readonly id: string; readonly address: string; readonly votes: boolean }[] {
  const { message } = line;
  if (CONFIGURATION.test(message)) {
    const servers = (valueOfKey(line, 'servers') ?? message).matchAll(/\{Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)\}/g);
    return Array.from(servers, ([, suffrage, id = '', address = '']) => ({ id, address, votes: suffrage === 'Voter' }));
  }
  const keys = message.startsWith('asking for')
    ? ['from', 'address']
    : message.startsWith('entering f')
      ? ['leader-id', 'leader-address']
      : [];
  const [id, address] = message.startsWith('pipelining')
    ? (/^\{\w+ (\S+) (\S+)\}$/.exec(valueOfKey(line, 'peer') ?? '')?.slice(1) ?? [])
    : keys.map((key) => valueOfKey(line, key));
  return id === undefined || address === undefined ? [] : [{ id, address, votes: true }];
}

function addTo(sets: Map<string, Set<string>>, key: string, value: string): void {
  sets.set(key, (sets.get(key) ?? new Set<string>()).add(value));
}

const writerKey = (path: string, writer: string | null): string => `${path}\n${writer ?? ''}`;

/** Returns the identities of the writers that have no address in their role changes, and tells each file's evidence about them. */
function identifyUnaddressed(
  origins: readonly HashicorpLoggerLines[],
  records: readonly ParsedEventCollector[],
): Map<string, WriterIdentity> {
  const all = records.flatMap(({ path, collector }) =>
    [...collector.logs.values()]
      // Among named lines, those without a name or a time are prompts, headers or grep's separators.
      .filter(({ writer, times }) => writer !== null || collector.logs.size === 1 || !Number.isNaN(times.at(-1)))
      .map((log) => ({ path, log })),
  );
  const originsOf = Map.groupBy(origins, ({ path, writer }) => writerKey(path, writer));
  const writers = Array.from(
    Map.groupBy(all, ({ path, log }) => writerKey(path, log.writer)),
    ([key, files]) => {
      const texts = (originsOf.get(key) ?? []).flatMap(({ lines }) => lines.texts);
      const logged = texts.flatMap(({ address }) => address ?? []);
      const configuration = texts.findLast(({ message }) => CONFIGURATION.test(message));
      return {
        key,
        logs: files.map(({ log }) => log),
        isNamedByRaftLines: logged.length > 0 || (originsOf.get(key)?.length ?? 0) > 1,
        name: files[0]?.log.writer ?? (files[0]?.path ?? '').replace(/^.*[\\/]/, ''),
        own: [...new Set([...logged, ...files.flatMap(({ log }) => log.self ?? []), ...files.flatMap(({ log }) => [...log.namesAtStart])])],
        listed: configuration === undefined ? [] : serversIn(configuration).map(({ address }) => address),
        evidence: new Set(files.flatMap(({ log }) => [...new Set(log.evidence)])),
      };
    },
  );
  const found = identifyWriters(writers, new Map(records.flatMap(({ collector }) => [...collector.addresses])));
  const identities = new Map<string, WriterIdentity>();
  for (const writer of writers) {
    const identity = writer.isNamedByRaftLines ? undefined : found.get(writer);
    if (identity === undefined) continue;
    identities.set(writer.key, identity);
    for (const log of writer.logs) log.self ??= identity.node;
  }
  return identities;
}
