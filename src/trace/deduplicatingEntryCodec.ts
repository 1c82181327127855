/**
 * Compresses lists of log entries that are sent between two threads.
 *
 * A leader sends the same entries repeatedly, and its whole log to a silent follower. Each end of a channel therefore caches the
 * entries that have crossed it, and a cached entry is sent as an index only. Once entries 1 to 1000 have been sent, the list 999
 * to 1001 is encoded as:
 *
 *   [[999, 1000], entry1001]
 *
 * The two caches must stay identical, so every encoded list has to be decoded, in the order in which it was encoded.
 */
import type { DiskWrite } from '../raft/contract.ts';
import type { AppendEntries, Message } from '../raft/messages.ts';
import type { Entry, LogIndex } from '../raft/types.ts';

/** An encoded list of log entries: full entries where they are new to the receiver, and inclusive index ranges where it has them cached. */
export type EncodedEntries = readonly (Entry | readonly [from: LogIndex, to: LogIndex])[];

export type EncodedMessage = Exclude<Message, AppendEntries> | (Omit<AppendEntries, 'entries'> & { readonly entries: EncodedEntries });
export type EncodedDiskWrite = Omit<DiskWrite, 'append'> & { readonly append: EncodedEntries };

/**
 * Encodes and decodes log entries at one end of a channel. An entry that both ends have already seen is identified by its log
 * index instead of being sent again.
 */
export class DeduplicatingEntryCodec {
  /** The entry most recently sent at each index, contiguous from index `#first`. */
  #entries: Entry[] = [];
  #first: LogIndex = 1;

  /** Encodes `list` for the other end's `decode`, and caches its new entries. */
  encode(list: readonly Entry[]): EncodedEntries {
    const encoded: (Entry | [from: LogIndex, to: LogIndex])[] = [];
    let range: [from: LogIndex, to: LogIndex] | null = null;
    for (const entry of list) {
      const { index } = entry;
      if (index < this.#first || this.#entries[index - this.#first] !== entry) {
        range = null;
        encoded.push(entry);
        this.#cache(entry);
      } else if (range?.[1] === index - 1) range[1] = index;
      else encoded.push((range = [index, index]));
    }
    return encoded;
  }

  /** Decodes a list from the other end's `encode`. An entry that was sent before is returned as the same object. */
  decode(encoded: EncodedEntries): readonly Entry[] {
    const [only] = encoded;
    if (encoded.length === 1 && only !== undefined && !('index' in only)) return this.#cachedRange(only);
    const list: Entry[] = [];
    for (const part of encoded) {
      if ('index' in part) {
        list.push(part);
        this.#cache(part);
      } else for (const entry of this.#cachedRange(part)) list.push(entry);
    }
    return list;
  }

  encodeMessage(message: Message): EncodedMessage {
    return message.type === 'AppendEntries' && message.entries.length > 0 ? { ...message, entries: this.encode(message.entries) } : message;
  }

  decodeMessage(encoded: EncodedMessage): Message {
    return encoded.type === 'AppendEntries' ? { ...encoded, entries: this.decode(encoded.entries) } : encoded;
  }

  encodeWrite(write: DiskWrite): EncodedDiskWrite {
    return write.append.length > 0 ? { ...write, append: this.encode(write.append) } : write;
  }

  decodeWrite(encoded: EncodedDiskWrite): DiskWrite {
    return { ...encoded, append: this.decode(encoded.append) };
  }

  /** Resets the cache to entries that both ends already have, such as the log of a node that has just started. */
  reset(log: readonly Entry[]): void {
    this.#entries = log.slice();
    this.#first = log[0]?.index ?? 1;
  }

  /** Drops the cached entries up to and including `index`. If they are needed again, they are sent in full. */
  dropThrough(index: LogIndex): void {
    const dropCount = index + 1 - this.#first;
    if (dropCount <= 0) return;
    this.#entries = this.#entries.slice(dropCount);
    this.#first = index + 1;
  }

  #cachedRange([from, to]: readonly [from: LogIndex, to: LogIndex]): Entry[] {
    return this.#entries.slice(from - this.#first, to + 1 - this.#first);
  }

  #cache(entry: Entry): void {
    const offset = entry.index - this.#first;
    // An entry before the cached range, or after a gap, starts a new range.
    if (offset < 0 || offset > this.#entries.length) {
      this.#entries = [entry];
      this.#first = entry.index;
    } else this.#entries[offset] = entry;
  }
}
