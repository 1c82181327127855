/** The lines of hashicorp/raft, as text or JSON, and which node wrote each. A node says its address only where it changes its role. */
import type { NodeId } from '../../raft/types.ts';
import { type JsonFields, nameOf, parseFields } from '../jsonFields.ts';
import type { LogMs } from '../lineRef.ts';

export interface HashicorpMessage {
  readonly message: string;
  /** For `valueIn`. */
  readonly keys: string | JsonFields;
}

export interface HashicorpLine extends HashicorpMessage {
  readonly line: number;
  readonly time: LogMs | null;
  readonly origin: LineOrigin;
  /** Its own, where the line says one that tells it from others. */
  readonly address: string | undefined;
}

/** What one logger wrote under one name in one file. */
export interface LineOrigin {
  /** The file, without the number that rotation gave it. */
  readonly path: string;
  readonly writer: string;
  readonly logger: string;
  readonly lines: HashicorpLine[];
}

/** `[INFO]  raft/raft.go:152: agent.server.raft: ` */
export const TEXT_SIGN = /\[(?:TRACE|DEBUG|INFO|WARN|ERROR|ERR)\] +(?:\S{1,200}\.go:\d+: )?((?:[\w-]+\.){0,8}raft): /;
export const JSON_SIGN = /"@module": ?"(?:[\w-]+\.){0,8}raft"/;
/** The rest of a longer line is a list or an error that says nothing more. */
const LOOKED_AT = 4000;

/** null: another part of the program wrote the line. */
export function messageIn(text: string): (HashicorpMessage & { readonly logger: string }) | 'half' | null {
  if (text.startsWith('{')) {
    if (!JSON_SIGN.test(text)) return null;
    const fields = parseFields(text);
    const message = nameOf(fields?.['@message'])?.slice(0, LOOKED_AT);
    if (fields === null || message === undefined) return 'half';
    return { logger: nameOf(fields['@module']) ?? '', message, keys: fields };
  }
  const found = TEXT_SIGN.exec(text);
  if (found === null) return null;
  // `message: key=value key="quoted"`; older versions have no keys.
  const all = text.slice(found.index + found[0].length, found.index + LOOKED_AT);
  const keys = all.search(/: [\w-]+=/);
  return { logger: found[1] ?? '', message: keys < 0 ? all : all.slice(0, keys), keys: all };
}

export function valueIn({ keys: text }: HashicorpMessage, key: string): string | undefined {
  if (typeof text !== 'string') return nameOf(text[key]);
  const at = text.indexOf(` ${key}=`);
  const [, quoted, plain] = (at < 0 ? null : /^(?:"([^"]+)"|([^\s"]+))/.exec(text.slice(at + key.length + 2))) ?? [];
  return quoted ?? plain;
}

/** Every node may listen at these. */
const ANY_ADDRESS = /^(?:\[::\]|0\.0\.0\.0|):\d+$/;
const LOOPBACK = /^(?:127\.0\.0\.1|localhost|\[::1\]):/;

export function ownAddress(text: string): string | undefined {
  const address = /Node at (\S{1,300}) \[/.exec(text)?.[1];
  return address === undefined || ANY_ADDRESS.test(address) ? undefined : address;
}

const NAMES_SERVERS = /^(?:initial|updating|asking|entering f|pipelining|(?:pre-)?voting)/i;

/** Who is who, by the lines of all files. Votes carry server IDs, and nodes are named by their addresses. */
export class HashicorpNames {
  /** One name for all origins that are one process's. */
  readonly #names = new Map<LineOrigin, string>();
  readonly #addresses = new Map<string, Set<string>>();
  readonly #nodeOfId = new Map<string, NodeId>();

  constructor(origins: readonly LineOrigin[]) {
    this.#name(origins);
    const users = new Map<string, Set<string>>();
    const idsAt = new Map<string, Set<string>>();
    const ownIds = new Map<LineOrigin, string>();
    for (const [origin, name] of this.#names) {
      for (const line of origin.lines) {
        if (line.address !== undefined) addTo(users, line.address, name);
        if (!NAMES_SERVERS.test(line.message)) continue;
        for (const { id, address } of serversIn(line)) addTo(idsAt, address, id);
        const id = line.message.endsWith('voting for self') ? valueIn(line, 'id') : undefined;
        if (id !== undefined) ownIds.set(origin, id);
      }
    }
    const namesNobody = (address: string): boolean =>
      ANY_ADDRESS.test(address) || (LOOPBACK.test(address) && (users.get(address)?.size ?? 0) > 1);
    for (const [address, names] of users) if (!namesNobody(address)) for (const name of names) addTo(this.#addresses, name, address);
    for (const [address, [id = '', other]] of idsAt) if (other === undefined && !namesNobody(address)) this.#nodeOfId.set(id, address);
    for (const [origin, id] of ownIds) {
      const name = this.#names.get(origin) ?? '';
      const [said, other] = this.#addresses.get(name) ?? [];
      const node = said ?? this.#nodeOfId.get(id);
      if (other !== undefined) continue;
      if (node !== undefined) addTo(this.#addresses, name, node);
      this.#nodeOfId.set(id, node ?? name);
    }
  }

  /** null: it has the lines of several nodes. */
  nodeOf(origin: LineOrigin): NodeId | null {
    const name = this.#names.get(origin) ?? '';
    const [address = name, other] = this.#addresses.get(name) ?? [];
    return other === undefined ? address : null;
  }

  /** Whether nothing but its file names it. */
  isOnlyFile(origin: LineOrigin): boolean {
    return origin.writer === '' && !this.#addresses.has(this.#names.get(origin) ?? '');
  }

  server(id: string): NodeId {
    return this.#nodeOfId.get(id) ?? id;
  }

  /** The shortest name that no other origin has. Two that become leader at the very same time are copies of one log. */
  #name(origins: readonly LineOrigin[]): void {
    const ways = ({ path, writer, logger }: LineOrigin): string[] => {
      const short = writer || path.replace(/^.*[\\/]/, '');
      return [short, `${path} ${writer}`.trim(), `${short} ${logger}`, `${path} ${writer} ${logger}`];
    };
    const bearers = new Map<string, Set<string>>();
    for (const all of origins.map(ways)) for (const name of all) addTo(bearers, name, all.join());
    const first = new Map<string, LineOrigin>();
    for (const origin of origins) {
      const marks = origin.lines
        .filter(({ message, time }) => time !== null && /entering leader/i.test(message))
        .map(({ time, address }) => `${time} ${address} ${origin.logger}`);
      const original = marks.map((mark) => first.get(mark)).find((other) => other !== undefined && other.path !== origin.path);
      const own = ways(origin).find((name) => bearers.get(name)?.size === 1) ?? origin.path;
      this.#names.set(origin, this.#names.get(original ?? origin) ?? own);
      for (const mark of marks) first.set(mark, origin);
    }
  }
}

/** The servers that a line names with both ID and address. */
export function serversIn(line: HashicorpMessage): { readonly id: string; readonly address: string; readonly votes: boolean }[] {
  const { message } = line;
  if (/^(?:initial|updating) configuration/i.test(message)) {
    const servers = (valueIn(line, 'servers') ?? message).matchAll(/\{Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)\}/g);
    return Array.from(servers, ([, suffrage, id = '', address = '']) => ({ id, address, votes: suffrage === 'Voter' }));
  }
  const keys = message.startsWith('asking for')
    ? ['from', 'address']
    : message.startsWith('entering f')
      ? ['leader-id', 'leader-address']
      : [];
  const [id, address] = message.startsWith('pipelining')
    ? (/^\{\w+ (\S+) (\S+)\}$/.exec(valueIn(line, 'peer') ?? '')?.slice(1) ?? [])
    : keys.map((key) => valueIn(line, key));
  return id === undefined || address === undefined ? [] : [{ id, address, votes: true }];
}

function addTo(sets: Map<string, Set<string>>, key: string, value: string): void {
  sets.set(key, (sets.get(key) ?? new Set<string>()).add(value));
}
