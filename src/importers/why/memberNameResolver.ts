/** Gives each member of a cluster a single name, whether lines refer to it by id, address or host. */
import type { MemberInLeaderReport } from './leaderReport.ts';

/** A member in the `MemberNameResolver`, with all the ids, addresses and hosts by which lines refer to it. */
interface ListedMember extends MemberInLeaderReport {
  readonly ids: string[];
  hasLog: boolean;
}

/** A member whose log was given, as lines outside the selected range show it. */
export interface KnownMember extends Pick<MemberInLeaderReport, 'name' | 'ids'> {
  readonly isFiltered: boolean;
}

const IS_ID = /^[0-9a-f-]{12,}$|:\d+$/;
const hostOf = (address: string): string => address.replace(/:\d+$/, '');

/** Gives each member of a cluster one name, whether a line refers to it by id, address or host. */
export class MemberNameResolver {
  readonly members: ListedMember[] = [];
  readonly #byId = new Map<string, ListedMember>();
  readonly #taken = new Set<string>();
  readonly #addresses: ReadonlyMap<string, string>;
  readonly #known: readonly KnownMember[];
  /** The members whose logs have routine lines outside the selected range. */
  readonly knownUnfiltered: string[] = [];

  /** @param addresses the address of each id or name; some are hosts without a port */
  constructor(addresses: ReadonlyMap<string, string>, known: readonly KnownMember[]) {
    this.#known = known;
    this.#addresses = addresses;
  }

  /**
   * Registers a member whose own log is present, and returns its name.
   * @param called the name of its writer or its file
   */
  addWriter(id: string, label: string, called: string | undefined): string {
    const member = this.#byId.get(id) ?? this.#add(id, label, IS_ID.test(label) ? (called ?? this.#nameOf(id)) : label);
    member.hasLog = true;
    return member.name;
  }

  /** Records that the member `name` uses `id` for itself. */
  addOwnId(name: string, id: string): void {
    const member = this.#byId.get(name);
    const address = this.#addresses.get(id) ?? '';
    if (member !== undefined) for (const each of address.includes(':') ? [id, address] : [id]) this.#addAlias(member, each);
  }

  /** Returns the name of the member that a Raft line refers to as `id`, adding the member if it is new. */
  resolveOrAdd(id: string): string {
    const known = this.#byId.get(id);
    if (known !== undefined) return known.name;
    // Several members may share a host, so only an address with a port identifies one.
    const address = this.#addresses.get(id) ?? '';
    const main = address.includes(':') ? address : id;
    const member = this.#findByAddress(main) ?? this.#add(main, main, this.#nameOf(main));
    this.#addAlias(member, id);
    return member.name;
  }

  /** Returns the name of the known member that `id` refers to. Returns undefined if it fits no member, or several. */
  resolve(id: string): string | undefined {
    const member = this.#byId.get(id) ?? this.#findByAddress(this.#addresses.get(id) ?? id);
    if (member !== undefined) this.#addAlias(member, id);
    return member?.name;
  }

  /** A host name's first part names its member. That of a masked IP address, such as `xx.xx.0.7`, doesn't. */
  #findByAddress(address: string): ListedMember | undefined {
    const known = this.#byId.get(address) ?? this.#byId.get(/^(?!.*\.\d+(?::|$))[a-z][\w-]*(?=[.:])/i.exec(address)?.[0] ?? '');
    if (known !== undefined || !/[.:]/.test(address)) return known;
    const isThere = (id: string): boolean => [id, this.#addresses.get(id) ?? ''].some((own) => own === address || hostOf(own) === address);
    const there = this.members.filter(({ ids }) => ids.some(isThere));
    return there.length === 1 ? there[0] : undefined;
  }

  /** Chooses a display name: a name that an operator gave the member, else its address, else the start of its id. */
  #nameOf(id: string): string {
    const known = this.#findKnown(id);
    if (known !== undefined) return known.name;
    if (!id.includes(':')) return IS_ID.test(id) ? `${id.slice(0, 4)}…` : id;
    const names = [...this.#addresses].filter(([name, address]) => !IS_ID.test(name) && (address === id || address === hostOf(id)));
    const stems = [...new Set(names.map(([name]) => /^\d+(?:\.\d+){3}/.exec(name)?.[0] ?? name.split('.')[0]))];
    return (stems.length === 1 ? stems[0] : undefined) ?? /^(?!.*\.\d+:)[a-z][\w-]*(?=\.)/i.exec(id)?.[0] ?? id;
  }

  #findKnown(id: string): KnownMember | undefined {
    const [first, ...others] = this.#known.filter(({ ids }) => ids.includes(id));
    return others.every(({ name }) => name === first?.name) ? first : undefined;
  }

  #add(id: string, label: string, preferredName: string): ListedMember {
    const known = this.#findKnown(id) ?? (IS_ID.test(id) ? undefined : this.#findKnown(label));
    const member = { name: this.#taken.has(preferredName) ? id : preferredName, label, ids: [], hasLog: known !== undefined };
    if (known?.isFiltered === false) this.knownUnfiltered.push(member.name);
    this.members.push(member);
    this.#taken.add(member.name);
    for (const each of [id, label, member.name, ...(known?.ids ?? [])]) this.#addAlias(member, each);
    return member;
  }

  #addAlias(member: ListedMember, id: string): void {
    if (this.#byId.has(id)) return;
    this.#byId.set(id, member);
    member.ids.push(id);
  }
}
