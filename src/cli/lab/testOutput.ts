/** Finds the reason for a failure in what a test printed, among the student's own debugging output. */
import { basename, dirname, resolve } from 'node:path';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { SourcePosition } from '../../importers/importedTrace.ts';
import type { Checkout } from './checkout.ts';

export interface TestOutput {
  /** The test's own message, such as `one(100) failed to reach agreement`. */
  readonly message?: string;
  /** The errors and warnings of the lab's encoder. */
  readonly labgob?: readonly string[];
  /** The only warning of the lab's tests, which doesn't fail them. */
  readonly warning?: string;
  /** The last line that the program printed, without the `log` package's time. */
  readonly lastLine?: string;
  /** `stack` has the frames in the student's files. */
  readonly panic?: { readonly text: string; readonly stack: readonly SourcePosition[] };
}

const MAX_MESSAGE_LENGTH = 300;
const TERM_WARNING = 'warning: term changed even though there were no failures';

export function parseTestOutput(output: string, checkout: Pick<Checkout, 'folder' | 'testerFiles'>): TestOutput {
  const lastMatch = (pattern: RegExp): string | undefined => [...output.matchAll(pattern)].at(-1)?.[1];
  const message = lastMatch(/(apply error: .*)/g) ?? lastMatch(/^Fatal: (.*)/gm) ?? lastMatch(/^ {4,}\w+\.go:\d+: (.*)/gm);
  const panic = /^(?:panic|fatal error): .*/m.exec(output);
  const printed = output.trimEnd();
  const lastLine = printed
    .slice(printed.lastIndexOf('\n') + 1)
    .replace(/^\d{4}\/\d\d\/\d\d [\d:.]+ |^=== RUN .*/, '')
    // The hooks append a call's number to the name of its method.
    .replace(/^(labrpc\S+ unknown (?:method|service) \S+ in \S+) \d+;/, '$1;');
  return {
    ...(output.includes(TERM_WARNING) && { warning: TERM_WARNING }),
    ...(lastLine !== '' && { lastLine: escapeAndTruncate(lastLine, MAX_MESSAGE_LENGTH) }),
    ...(message !== undefined && { message: escapeAndTruncate(message, MAX_MESSAGE_LENGTH) }),
    ...(panic !== null && {
      panic: {
        text: escapeAndTruncate(panic[0].replace(/ \[recovered.*/, ''), MAX_MESSAGE_LENGTH),
        stack: studentFrames(output.slice(panic.index), checkout),
      },
    }),
  };
}

function studentFrames(dump: string, { folder, testerFiles }: Pick<Checkout, 'folder' | 'testerFiles'>): SourcePosition[] {
  const [stack = ''] = /^goroutine \d+ .*(?:\n.+)+/m.exec(dump) ?? [];
  return [...stack.matchAll(/^(?!created by)(\S+)\(.*\)\n\t(.+\.go):(\d+)/gm)].flatMap(([, name = '', path = '', line]) => {
    const file = basename(path);
    if (resolve(dirname(path)) !== folder || testerFiles.includes(file) || /_test\.go$|^labwatch/.test(file)) return [];
    return [{ file, line: Number(line), function: name.replace(/(\.(func|gowrap|deferwrap)?\d+)+$/, '').replace(/^.*\./, '') }];
  });
}
