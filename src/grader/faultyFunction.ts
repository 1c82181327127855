/** Finds the function that makes a test fail, for user code that is a reference Raft with some functions rewritten, as in the course. */
import { splitDeclarations, declarationLineRanges, replaceDeclarations } from './course/declarations.ts';

/** The most functions to try. Each one costs a compilation and a test run. */
const MAX_CANDIDATES = 12;

/**
 * Returns the line to blame for a failed test, given the line `suspect` at which the failure showed.
 *
 * The failing event often runs only correct code: a wrong vote request, for example, shows when the votes are counted. So if
 * `suspect` lies in a function that is unchanged from the reference, each rewritten function is replaced by its reference version
 * in turn. The result is the first line of the function whose replacement makes the test pass, or `suspect` if there is none.
 */
export function findFaultyFunctionLine(
  code: string,
  referenceSources: readonly string[],
  passes: (text: string) => boolean,
  suspect: number | null,
): number | null {
  if (suspect === null) return null;
  const userDeclarations = Object.entries(splitDeclarations(code));
  const unchangedIn = (text: string): string[] => userDeclarations.filter(([, source]) => text.includes(source)).map(([name]) => name);
  const [closest = ''] = referenceSources.toSorted((a, b) => unchangedIn(b).length - unchangedIn(a).length);
  const unchanged = unchangedIn(closest);
  if (!declarationLineRanges(code, unchanged).some(([from, to]) => from <= suspect && suspect <= to)) return suspect;
  const [faulty] =
    Object.entries(splitDeclarations(closest))
      .filter(([name]) => !unchanged.includes(name) && userDeclarations.some(([userName]) => userName === name))
      .slice(0, MAX_CANDIDATES)
      .find(([name, source]) => passes(replaceDeclarations(code, { [name]: source }))) ?? [];
  if (faulty === undefined) return suspect;
  // A declaration's line range includes the comment above it, so skip to its first line of code.
  const [[from] = [1]] = declarationLineRanges(code, [faulty]);
  return code.split('\n').findIndex((line, i) => i + 1 >= from && /^\w/.test(line)) + 1 || from;
}
