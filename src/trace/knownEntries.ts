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
export type ToldEntries = readonly (Entry | readonly [from: LogIndex, to: LogIndex])[];

export type ToldMessage = Exclude<Message, AppendEntries> | (Omit<AppendEntries, 'entries'> & { readonly entries: ToldEntries });
export type ToldWrite = Omit<DiskWrite, 'append'> & { readonly append: ToldEntries };

/** One end of a channel that encodes log entries by index once both ends have seen them. */
export class KnownEntries {
  /** The entry most recently sent at each index, contiguous from index `#first`. */
  #entries: Entry[] = [];
  #first: LogIndex = 1;

  /** Encodes `list` for the other end's `decode`, and caches its new entries. */
  tell(list: readonly Entry[]): ToldEntries {
    const told: (Entry | [from: LogIndex, to: LogIndex])[] = [];
    let known: [from: LogIndex, to: LogIndex] | null = null;
    for (const entry of list) {
      const { index } = entry;
      if (index < this.#first || this.#entries[index - this.#first] !== entry) {
        known = null;
        told.push(entry);
        this.#learn(entry);
      } else if (known?.[1] === index - 1) known[1] = index;
      else told.push((known = [index, index]));
    }
    return told;
  }

  /** Decodes a list from the other end's `encode`. An entry that was sent before is returned as the same object. */
  hear(told: ToldEntries): readonly Entry[] {
    const [only] = told;
    if (told.length === 1 && only !== undefined && !('index' in only)) return this.#stretch(only);
    const list: Entry[] = [];
    for (const part of told) {
      if ('index' in part) {
        list.push(part);
        this.#learn(part);
      } else for (const entry of this.#stretch(part)) list.push(entry);
    }
    return list;
  }

  tellMessage(message: Message): ToldMessage {
    return message.type === 'AppendEntries' && message.entries.length > 0 ? { ...message, entries: this.tell(message.entries) } : message;
  }

  hearMessage(told: ToldMessage): Message {
    return told.type === 'AppendEntries' ? { ...told, entries: this.hear(told.entries) } : told;
  }

  tellWrite(write: DiskWrite): ToldWrite {
    return write.append.length > 0 ? { ...write, append: this.tell(write.append) } : write;
  }

  hearWrite(told: ToldWrite): DiskWrite {
    return { ...told, append: this.hear(told.append) };
  }

  /** Resets the cache to entries that both ends already have, such as the log of a node that has just started. */
  begin(log: readonly Entry[]): void {
    this.#entries = log.slice();
    this.#first = log[0]?.index ?? 1;
  }

  /** Drops the cached entries up to and including `index`. If they are needed again, they are sent in full. */
  forget(index: LogIndex): void {
    const gone = index + 1 - this.#first;
    if (gone <= 0) return;
    this.#entries = this.#entries.slice(gone);
    this.#first = index + 1;
  }

  #stretch([from, to]: readonly [from: LogIndex, to: LogIndex]): Entry[] {
    return this.#entries.slice(from - this.#first, to + 1 - this.#first);
  }

  #learn(entry: Entry): void {
    const place = entry.index - this.#first;
    // An entry before the cached range, or after a gap, starts a new range.
    if (place < 0 || place > this.#entries.length) {
      this.#entries = [entry];
      this.#first = entry.index;
    } else this.#entries[place] = entry;
  }
}
