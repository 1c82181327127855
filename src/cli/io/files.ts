/** Reads and writes the files that the user names, so that every command reports file errors in the same way. */
import { existsSync, mkdtempSync, readFileSync, statSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import { decodeFileBytes } from '../../session/importedLogs/decodeBytes.ts';
import { errorMessage, UsageError } from '../parser/usageError.ts';
import { resolveUserPath } from './invocation.ts';

/** Returns a file's name as messages show it: escaped and truncated, or "Standard input" for `-`. */
export function displayFileName(name: string): string {
  return name === '-' ? 'Standard input' : escapeAndTruncate(name, 100);
}

export function isFile(name: string): boolean {
  return name === '-' || (existsSync(resolveUserPath(name)) && !statSync(resolveUserPath(name)).isDirectory());
}

/** Converts an error of the file system into a message about the file `name`. */
export function toFileUsageError(name: string, action: 'read' | 'write', error: unknown): UsageError {
  if (error instanceof UsageError) return error;
  const shown = displayFileName(name);
  const { code, path } = error as NodeJS.ErrnoException;
  const isMissing = code === 'ENOENT' || code === 'ENOTDIR';
  if (code === 'EISDIR') return new UsageError(`${shown} is a folder. Name a file.`);
  if (code === 'EEXIST') return new UsageError(`${shown} already exists. Choose another name.`);
  if (isMissing && action === 'read' && (path === undefined || path === resolveUserPath(name)))
    return new UsageError(`There is no file ${shown}.`);
  const reason =
    code === 'EACCES' || code === 'EPERM'
      ? 'permission denied.'
      : isMissing && action === 'write'
        ? 'its folder doesn’t exist.'
        : errorMessage(error);
  return new UsageError(`Can’t ${action} ${shown}: ${reason}`);
}

export function emptyFileError(name: string): UsageError {
  return new UsageError(`${displayFileName(name)} is empty.`);
}

/** Calls `operation` with the path of the file `name`. @throws UsageError if it fails */
export function runFileOperation<T>(name: string, action: 'read' | 'write', operation: (path: string) => T): T {
  try {
    return operation(resolveUserPath(name));
  } catch (error) {
    throw toFileUsageError(name, action, error);
  }
}

/**
 * Writes all of `text` synchronously, even into a slow pipe. Returns false if the pipe's reader has closed it (`| head`).
 * @throws UsageError about the file `name` for other failures, such as a full disk
 */
export function writeAll(handle: number, name: string, text: string): boolean {
  let rest = Buffer.from(text);
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(handle, rest));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows reports a closed pipe with either code.
      if (code === 'EPIPE' || code === 'EOF') return false;
      if (code !== 'EAGAIN') throw toFileUsageError(name, 'write', error);
    }
  }
  return true;
}

/** Reads a text file, or standard input for `-`. @throws UsageError if it is missing, a folder, unreadable, too large or empty */
export function readTextFile(name: string, maxBytes = Infinity): string {
  return runFileOperation(name, 'read', (path) => {
    const size = name === '-' ? 0 : statSync(path).size;
    if (size > maxBytes) throw new UsageError(`${displayFileName(name)} is too large: it has ${size} bytes.`);
    const text = decodeFileBytes(readFileSync(name === '-' ? 0 : path));
    if (text.trim() === '') throw emptyFileError(name);
    return text;
  });
}

/** Calls `decode`, which parses the text of the file `name`. @throws UsageError that names the file if the text isn't JSON */
export function decodeJsonFile<T>(name: string, decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    const isSyntaxError = error instanceof ScenarioError && error.path.endsWith('(not valid JSON)');
    throw isSyntaxError ? new UsageError(`${displayFileName(name)}: ${error.message}`) : error;
  }
}

/** Creates a new folder in the system's temporary one. @throws UsageError if it can't */
export function createTemporaryFolder(prefix: string): string {
  return runFileOperation(join(tmpdir(), prefix), 'write', (path) => mkdtempSync(path));
}
