// The copy of the site that this browser keeps: one cache for each version, whole before any page comes from it. The service
// worker answers from it.

/** What the build made (tools/sitePlugins.mjs). */
export interface Site {
  /** A hash of all its files. */
  readonly version: string;
  /** The hash of every file, as browsers check it, by path; the page itself is ''. */
  readonly files: Readonly<Record<string, string>>;
}

/** These are named by what is in them: the same name is the same file in every version. */
function isNamedByContents(path: string): boolean {
  return path.startsWith('assets/');
}

/** With which the names of its caches begin. Other sites may lie beside it, and their caches too. */
export function cachesOf(scope: string): string {
  return `raft-playground ${scope} `;
}

export class SiteCopy {
  readonly #site: Site;
  readonly #scope: string;
  readonly #caches: CacheStorage;

  /** `scope`: the address that the site lies under, with a slash at its end. */
  constructor(site: Site, scope: string, caches: CacheStorage) {
    this.#site = site;
    this.#scope = scope;
    this.#caches = caches;
  }

  #own(): Promise<Cache> {
    return this.#caches.open(cachesOf(this.#scope) + this.#site.version);
  }

  /** Fetches all that no version before had. Rejects if one file can't be had, or isn't what the build made. */
  async fill(): Promise<void> {
    const own = await this.#own();
    const missing: Request[] = [];
    for (const [path, integrity] of Object.entries(this.#site.files)) {
      const address = this.#scope + path;
      const lasting = isNamedByContents(path);
      const known = lasting ? await this.#caches.match(address) : undefined;
      if (known !== undefined) await own.put(address, known);
      else missing.push(new Request(address, { integrity, cache: lasting ? 'default' : 'no-cache', priority: 'low' }));
    }
    await own.addAll(missing);
  }

  /** The path of the site's file at `address`; null: nothing of ours. */
  pathOf(address: string): string | null {
    if (!address.startsWith(this.#scope)) return null;
    const path = address
      .slice(this.#scope.length)
      .replace(/[?#].*$/s, '')
      .replace(/^index\.html$/, '');
    // Some servers leave the ending away.
    const file = [path, `${path}.html`].find((name) => Object.hasOwn(this.#site.files, name));
    return file ?? (isNamedByContents(path) ? path : null);
  }

  /** The page is this version's; a part of it is whatever version's it belongs to. Undefined: it isn't kept. */
  async find(path: string): Promise<Response | undefined> {
    const where = isNamedByContents(path) ? this.#caches : await this.#own();
    const kept = await where.match(this.#scope + path);
    // The server had it elsewhere. Browsers show no page that an answer with a redirect in it brings.
    return kept?.redirected === true ? new Response(kept.body, { headers: kept.headers }) : kept;
  }

  /** Takes the other versions away, unless `areNeeded`, which is asked once it is known which they are. */
  async forgetOthers(areNeeded: () => Promise<boolean>): Promise<void> {
    const names = await this.#caches.keys();
    const all = cachesOf(this.#scope);
    const others = names.filter((name) => name.startsWith(all) && name !== all + this.#site.version);
    if (others.length > 0 && !(await areNeeded())) await Promise.all(others.map((name) => this.#caches.delete(name)));
  }
}

/** Said by a page to the service worker of a newer version that waits: its user wants it. */
export const TAKE_OVER = 'take over';
