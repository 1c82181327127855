/** Feeds the files, folders and pipes that were named with `--follow` into `LiveLogs`. */
import { createReadStream, openSync, statSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { detectArchiveKind } from '../../importers/archiveKind.ts';
import { isRaftosMessagePack } from '../../importers/formats/raftosFiles.ts';
import { bytesPerCodeUnit, detectEncoding } from '../../importers/lines.ts';
import type { LiveLogInput, LiveLogs } from '../../importers/live/liveLogs.ts';
import { mayBePaddedText } from '../../importers/truncationPadding.ts';
import { readBytes } from '../../session/importedLogs/fileRanges.ts';
import { listFilesRecursively, openSliceableFile } from '../io/fileSlices.ts';
import { displayFileName, emptyFileError, runFileOperation, toFileUsageError } from '../io/files.ts';
import { resolveUserPath } from '../io/invocation.ts';
import { type Terminal, yieldToEventLoop } from '../io/terminal.ts';
import { UsageError } from '../parser/usageError.ts';
import { FileFollower } from './fileFollower.ts';

const POLL_INTERVAL_MS = 100;
const HEAD_BYTES = 1024;

/** Returns whether input that starts with these bytes can be split into lines as it arrives. */
export const isFollowable = (head: Uint8Array): boolean =>
  detectArchiveKind(head) === null &&
  !isRaftosMessagePack('', head) &&
  (mayBePaddedText(head) || bytesPerCodeUnit(detectEncoding(head)) === 1);

const cantFollow = (name: string): string =>
  `${displayFileName(name)} is an archive, MessagePack or UTF-16 text, which can be read only without --follow.`;

export class FollowedInputs {
  readonly #logs: LiveLogs;
  readonly #printError: Terminal['printError'];
  readonly #files: { readonly name: string; readonly follower: FileFollower; isFailing: boolean }[] = [];
  readonly #pipes: { readonly name: string; readonly stream: Readable; readonly input: LiveLogInput }[] = [];
  #isStopped = false;

  constructor(logs: LiveLogs, printError: Terminal['printError']) {
    this.#logs = logs;
    this.#printError = printError;
  }

  /** Opens a file, a pipe, or the files that a folder has now. @throws UsageError if there is nothing to follow */
  async add(name: string): Promise<void> {
    if (name === '-') return void this.#pipes.push({ name, stream: process.stdin, input: this.#logs.open('stdin') });
    const stat = runFileOperation(name, 'read', (path) => statSync(path));
    if (stat.isDirectory()) {
      const count = this.#files.length;
      for (const below of runFileOperation(name, 'read', listFilesRecursively))
        if (!(await this.#addFile(join(name, below)))) this.#printError(`note: ${cantFollow(join(name, below))}`);
      if (this.#files.length === count) throw emptyFileError(name);
    } else if (!stat.isFile()) {
      // A file stream would block one of Node's four threads for each quiet pipe, and couldn't be stopped.
      const stream = runFileOperation(name, 'read', (path) =>
        stat.isFIFO() ? new Socket({ fd: openSync(path, 'r'), writable: false }) : createReadStream(path),
      );
      this.#pipes.push({ name, stream, input: this.#logs.open(name) });
    } else if (!(await this.#addFile(name))) throw new UsageError(cantFollow(name));
  }

  /**
   * Reads until all inputs have ended, which a file never does, or until `stop` is called.
   * @param onCaughtUp is called at intervals, but not before the files' existing lines have been read
   */
  async run(onCaughtUp?: () => void): Promise<void> {
    await Promise.all([this.#pollFiles(onCaughtUp), ...this.#pipes.map(({ name, stream, input }) => this.#readPipe(name, stream, input))]);
  }

  stop(): void {
    this.#isStopped = true;
    for (const { follower } of this.#files.splice(0)) follower.close();
    for (const { stream } of this.#pipes) stream.destroy();
  }

  async #addFile(name: string): Promise<boolean> {
    const path = resolveUserPath(name);
    try {
      const head = await readBytes(openSliceableFile(path), 0, HEAD_BYTES);
      // Zeros at the start are left by a truncation.
      if (!isFollowable(head) && !(head[0] === 0 && head[1] === 0)) return false;
      this.#files.push({ name, follower: new FileFollower(path, this.#logs.open(name)), isFailing: false });
      return true;
    } catch (error) {
      throw toFileUsageError(name, 'read', error);
    }
  }

  async #pollFiles(onCaughtUp: (() => void) | undefined): Promise<void> {
    while (!this.#isStopped && !this.#logs.status.hasEnded) {
      let hasMore = false;
      for (const file of this.#files) {
        try {
          hasMore = file.follower.poll() || hasMore;
          file.isFailing = false;
        } catch (error) {
          // A rotated file may get its permissions a moment after its name.
          if (!isSystemError(error)) throw error;
          if (!file.isFailing) this.#printError(`note: ${toFileUsageError(file.name, 'read', error).message} Still trying.`);
          file.isFailing = true;
        }
      }
      if (!hasMore) onCaughtUp?.();
      await (hasMore ? yieldToEventLoop() : wait(POLL_INTERVAL_MS));
    }
  }

  async #readPipe(name: string, stream: Readable, input: LiveLogInput): Promise<void> {
    let isFirst = true;
    try {
      for await (const chunk of stream as AsyncIterable<Buffer>) {
        if (isFirst && !isFollowable(chunk)) throw new UsageError(cantFollow(name));
        isFirst = false;
        input.write(new Uint8Array(chunk));
      }
    } catch (error) {
      if (this.#isStopped) return;
      if (!isSystemError(error)) throw error;
      this.#printError(`note: ${toFileUsageError(name, 'read', error).message}`);
    }
    input.end();
  }
}

const isSystemError = (error: unknown): boolean => error instanceof Error && 'syscall' in error;
