// Distinguishes sources of log lines that share a name in an exported log file: containers with the same name on several hosts,
// or several processes of one program on one host.

import type { UnwrappedLine } from './storeRecords.ts';

/** Makes the names of the processes that wrote to one log file unique, by adding the host or the process id where needed. */
export class UniqueLogWriterNames {
  /** The host on which each name was first seen. */
  readonly #firstHosts = new Map<string, string>();
  /** The names that appear on several hosts in the file's first lines. */
  readonly #onManyHosts = new Set<string>();
  /** The names under which several processes of one program log alternately. One process following another is just a restart. */
  readonly #concurrent = new Set<string>();

  /** @param head the first lines of the file */
  constructor(head: readonly UnwrappedLine[]) {
    const pids = new Map<string, string[]>();
    for (const { writer, host, process } of head) {
      if (host !== undefined && this.#firstHost(writer, host) !== host) this.#onManyHosts.add(writer);
      if (process === undefined) continue;
      const key = `${host} ${writer} ${process.program}`;
      const seen = pids.get(key) ?? [];
      pids.set(key, seen);
      if (seen.at(-1) === process.id) continue;
      if (seen.includes(process.id)) this.#concurrent.add(key);
      seen.push(process.id);
    }
  }

  /** Returns `line` with a unique writer name, such as `host/etcd` or `host[967]`. */
  disambiguate(line: UnwrappedLine): UnwrappedLine {
    const { writer, host, process } = line;
    if (process !== undefined && this.#concurrent.has(`${host} ${writer} ${process.program}`))
      return { ...line, writer: `${writer}[${process.id}]` };
    if (host === undefined || (!this.#onManyHosts.has(writer) && this.#firstHost(writer, host) === host)) return line;
    return { ...line, writer: `${host}/${writer}` };
  }

  #firstHost(writer: string, host: string): string {
    if (!this.#firstHosts.has(writer)) this.#firstHosts.set(writer, host);
    return this.#firstHosts.get(writer) ?? host;
  }
}
