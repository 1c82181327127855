/** Finds the function that makes a test fail, in code that is one of our Rafts with some functions rewritten, as in the course. */
import { declarationsOf, linesOf, withDeclarations } from './course/stepTexts.ts';

/** Each candidate costs a compilation and a run. */
const MOST_CANDIDATES = 12;

/**
 * The event in which a test fails often runs only correct code: a wrong vote request shows when the votes are counted. So if `suspect` is a
 * line of a function that is still ours, each rewritten function is replaced by ours in turn. The result is the first line of the one
 * whose replacement makes the test pass, or else `suspect`.
 */
export function lineOfFaultyFunction(
  code: string,
  rightTexts: readonly string[],
  passes: (text: string) => boolean,
  suspect: number | null,
): number | null {
  if (suspect === null) return null;
  const own = Object.entries(declarationsOf(code));
  const unchangedIn = (text: string): string[] => own.filter(([, source]) => text.includes(source)).map(([name]) => name);
  const [closest = ''] = rightTexts.toSorted((a, b) => unchangedIn(b).length - unchangedIn(a).length);
  const unchanged = unchangedIn(closest);
  if (!linesOf(code, unchanged).some(([from, to]) => from <= suspect && suspect <= to)) return suspect;
  const [faulty] =
    Object.entries(declarationsOf(closest))
      .filter(([name]) => !unchanged.includes(name) && own.some(([ownName]) => ownName === name))
      .slice(0, MOST_CANDIDATES)
      .find(([name, source]) => passes(withDeclarations(code, { [name]: source }))) ?? [];
  if (faulty === undefined) return suspect;
  // A declaration's lines begin with the comment above it.
  const [[from] = [1]] = linesOf(code, [faulty]);
  return code.split('\n').findIndex((line, i) => i + 1 >= from && /^\w/.test(line)) + 1 || from;
}
