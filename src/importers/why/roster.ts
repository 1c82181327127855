/** One name for each member of a cluster, whether a line calls it by id, address or host. */
import type { ReportedMember } from './leaderReport.ts';

interface ListedMember extends ReportedMember {
  readonly ids: string[];
  hasLog: boolean;
}

const IS_ID = /^[0-9a-f-]{12,}$|:\d+$/;
const hostOf = (address: string): string => address.replace(/:\d+$/, '');

export class Roster {
  readonly members: ListedMember[] = [];
  readonly #byId = new Map<string, ListedMember>();
  readonly #taken = new Set<string>();
  readonly #addresses: ReadonlyMap<string, string>;

  /** @param addresses by ids and names; some are hosts without a port */
  constructor(addresses: ReadonlyMap<string, string>) {
    this.#addresses = addresses;
  }

  /** A member whose log is here. @param called the name of its writer or its file */
  writer(id: string, label: string, called: string | undefined): string {
    const member = this.#byId.get(id) ?? this.#add(id, label, IS_ID.test(label) ? (called ?? this.#nameOf(id)) : label);
    member.hasLog = true;
    return member.name;
  }

  /** A writer calls itself `id`. */
  calledItself(name: string, id: string): void {
    const member = this.#byId.get(name);
    const address = this.#addresses.get(id) ?? '';
    if (member !== undefined) for (const each of address.includes(':') ? [id, address] : [id]) this.#call(member, each);
  }

  /** The member that a line of Raft names, a new one if need be. */
  peer(id: string): string {
    const known = this.#byId.get(id);
    if (known !== undefined) return known.name;
    // Several members may share a host, so only an address with its port tells who is meant.
    const address = this.#addresses.get(id) ?? '';
    const main = address.includes(':') ? address : id;
    const member = this.#at(main) ?? this.#add(main, main, this.#nameOf(main));
    this.#call(member, id);
    return member.name;
  }

  /** undefined: no member is called so, or several are. */
  known(id: string): string | undefined {
    const member = this.#byId.get(id) ?? this.#at(this.#addresses.get(id) ?? id);
    if (member !== undefined) this.#call(member, id);
    return member?.name;
  }

  #at(address: string): ListedMember | undefined {
    const known = this.#byId.get(address) ?? this.#byId.get(/^[a-z][\w-]*(?=[.:])/i.exec(address)?.[0] ?? '');
    if (known !== undefined || !/[.:]/.test(address)) return known;
    const isThere = (id: string): boolean => [id, this.#addresses.get(id) ?? ''].some((own) => own === address || hostOf(own) === address);
    const there = this.members.filter(({ ids }) => ids.some(isThere));
    return there.length === 1 ? there[0] : undefined;
  }

  /** A name that people gave it, else its address, else the beginning of its id. */
  #nameOf(id: string): string {
    if (!id.includes(':')) return IS_ID.test(id) ? `${id.slice(0, 4)}…` : id;
    const names = [...this.#addresses].filter(([name, address]) => !IS_ID.test(name) && (address === id || address === hostOf(id)));
    const stems = [...new Set(names.map(([name]) => name.split('.')[0]))];
    return (stems.length === 1 ? stems[0] : undefined) ?? /^[a-z][\w-]*(?=\.)/i.exec(id)?.[0] ?? id;
  }

  #add(id: string, label: string, wished: string): ListedMember {
    const member = { name: this.#taken.has(wished) ? id : wished, label, ids: [], hasLog: false };
    this.members.push(member);
    this.#taken.add(member.name);
    for (const each of [id, label, member.name]) this.#call(member, each);
    return member;
  }

  #call(member: ListedMember, id: string): void {
    if (this.#byId.has(id)) return;
    this.#byId.set(id, member);
    member.ids.push(id);
  }
}
