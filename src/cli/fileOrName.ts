/** Arguments that are a file, or the name of a scenario or lesson that comes with the package. */
import { readFileSync, statSync } from 'node:fs';
import { didYouMean } from '../base/nearest.ts';
import { printable } from '../base/quote.ts';
import { textOf } from '../session/importedLogs/decodeBytes.ts';
import { callersFile, Misuse } from './terminal.ts';

/**
 * The text of the file `name` (`-` is standard input). If there is no such file, the first of `bundled` with that id. So a new bundled
 * name never hides a user's file. `bundled` is called only then, since loading all of it takes time.
 *
 * @throws Misuse
 */
export async function readFileOrName<T extends { readonly id: string }>(
  name: string,
  program: string,
  bundled: () => Promise<readonly T[]>,
): Promise<string | T> {
  const path = callersFile(name, program);
  try {
    return textOf(readFileSync(name === '-' ? 0 : path));
  } catch (error) {
    const cause = `cannot read ${printable(name, 100)}: ${printable(error instanceof Error ? error.message : String(error), 200)}`;
    if (!/^[\w-]+$/.test(name) || statSync(path, { throwIfNoEntry: false })?.isFile() === true) throw new Misuse(cause);
    const all = await bundled();
    const found = all.find(({ id }) => id === name);
    if (found !== undefined) return found;
    const ids = [...new Set(all.map(({ id }) => id))];
    const hint = didYouMean(name, ids) || `. These do: ${ids.join(', ')}`;
    throw new Misuse(`${cause}\nNo ${program} of that name comes with the package${hint}.`);
  }
}
