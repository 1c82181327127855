// Adds what the page showed to the output of failed browser tests. Playwright saves that in a file, which a CI service may not keep.

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { root } from '../bootstrap.mjs';

const MAX_SNAPSHOTS = 3;
const MAX_LINES = 150;
const MAX_LINE_LENGTH = 200;

/**
 * Inserts the page's accessibility tree below the `Error Context:` line of a failed test, for at most `MAX_SNAPSHOTS` tests.
 * @param {string} output of Playwright's list reporter
 */
export function withPageSnapshots(output) {
  let count = 0;
  return output.replaceAll(/^( *)Error Context: (.+)$/gm, (line, /** @type {string} */ indent, /** @type {string} */ file) => {
    const snapshot = count < MAX_SNAPSHOTS ? readSnapshot(resolve(root, file)) : [];
    if (snapshot.length > 0) count += 1;
    return [line, ...snapshot.map((each) => `${indent}  ${each}`)].join('\n');
  });
}

/** @param {string} file @returns {string[]} no lines if the file is missing, or the test had no page */
function readSnapshot(file) {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const lines = /^```yaml\n(.*?)\n```$/ms.exec(text)?.[1]?.split('\n') ?? [];
  const shown = lines.slice(0, MAX_LINES).map((line) => line.slice(0, MAX_LINE_LENGTH));
  return lines.length > MAX_LINES ? [...shown, `… and ${lines.length - MAX_LINES} more lines`] : shown;
}
