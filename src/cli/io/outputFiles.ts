/** Checks a command's outputs before it starts: that none replaces its input or another output, and that a folder can be written. */
import { accessSync, type BigIntStats, constants, existsSync, fstatSync, lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../parser/usageError.ts';
import { displayFileName, runFileOperation } from './files.ts';

/**
 * Checks that the files are distinct, however their paths are spelt or linked.
 * @param input the file that was read, `-` for standard input, or null for none
 * @param outputs the files to be written, by the name of their option
 * @throws UsageError if two are the same file
 */
export function checkOutputFiles(input: string | null, outputs: Readonly<Record<string, string | undefined>>): void {
  const uses = new Map<string | null, string>();
  if (input !== null) uses.set(identityOfInput(input), 'the input');
  for (const [option, name] of Object.entries(outputs)) {
    if (name === undefined) continue;
    const identity = runFileOperation(name, 'write', identityAt);
    if (identity === null) continue;
    const use = uses.get(identity);
    if (use !== undefined) throw new UsageError(`--${option} ${displayFileName(name)} would overwrite ${use}. Choose another name.`);
    uses.set(identity, `the output of --${option}`);
  }
}

/**
 * Checks that the folder `name` can be written or created, so that a long run doesn't end with a result that can't be saved.
 * @throws UsageError if not
 */
export function checkOutputFolder(name: string): void {
  runFileOperation(name, 'write', (path) => {
    let existing = path;
    while (!existsSync(existing) && dirname(existing) !== existing) existing = dirname(existing);
    if (!statSync(existing).isDirectory())
      throw new UsageError(`Can’t write to the folder ${displayFileName(name)}, because ${displayFileName(existing)} is a file.`);
    accessSync(existing, constants.W_OK);
  });
}

/** Returns null for a device or a pipe, which may be named twice without losing anything. */
function identityOf(stats: BigIntStats): string | null {
  return stats.isFile() ? `${stats.dev}:${stats.ino}` : null;
}

/** A file that doesn't exist yet is identified by the path at which a write would create it. */
function identityAt(path: string): string | null {
  const stats = statSync(path, { bigint: true, throwIfNoEntry: false });
  if (stats !== undefined) return identityOf(stats);
  const folder = realpathSync(dirname(path));
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? identityAt(resolve(folder, readlinkSync(path))) : join(folder, basename(path));
}

/** Whether writing to `output` would replace `input`, however their paths are spelt or linked. */
export function wouldOverwrite(output: string, input: string): boolean {
  const identity = runFileOperation(output, 'write', identityAt);
  return identity !== null && identity === identityOfInput(input);
}

function identityOfInput(input: string): string | null {
  return input === '-' ? identityOf(fstatSync(0, { bigint: true })) : runFileOperation(input, 'read', identityAt);
}
