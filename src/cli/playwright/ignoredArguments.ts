/**
 * Warns of arguments that the fixture ignores, because Playwright runs tests without checking their types. They aren't errors, since
 * existing tests may pass them, for example in one options object for several calls.
 */
import { inspect } from 'node:util';

export function warnOfCall(method: string, problem: string): void {
  console.warn(`Warning: cluster.${method}() ${problem}`);
}

export function warnOfUnknownOptions(method: string, options: unknown, known: readonly string[]): void {
  const ignored: unknown[] =
    typeof options === 'object' && options !== null ? Object.keys(options).filter((key) => !known.includes(key)) : [options];
  for (const each of ignored) warnOfCall(method, `ignores ${inspect(each)}. Its options are { ${known.join(', ')} }.`);
}

export function warnOfExtraArguments(method: string, extra: readonly unknown[], takes = 'one node'): void {
  for (const each of extra) warnOfCall(method, `ignores ${inspect(each)}. It takes ${takes}.`);
}
