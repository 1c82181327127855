import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withPageSnapshots } from './pageSnapshots.mjs';

/** Saves an error context as Playwright does, and returns the line of output that names it. */
function failureWith(snapshot: string | null): string {
  const file = join(mkdtempSync(join(tmpdir(), 'context-')), 'error-context.md');
  const blocks = ['```\nError: not visible\n```', snapshot === null ? '' : `\`\`\`yaml\n${snapshot}\n\`\`\``, '```ts\n1 | source\n```'];
  writeFileSync(file, `# Error details\n\n${blocks.join('\n\n')}\n`);
  return `  Error Context: ${file}`;
}

test('shows the page below its failure, without the rest of the file', () => {
  const line = failureWith('- region "Task":\n  - button "Skip"');
  expect(withPageSnapshots(`${line}\n1 failed`)).toBe(`${line}\n    - region "Task":\n      - button "Skip"\n1 failed`);
});

test('leaves a failure unchanged if it has no page or no file', () => {
  const output = `${failureWith(null)}\n  Error Context: missing/error-context.md`;
  expect(withPageSnapshots(output)).toBe(output);
});

test('shows only three pages, and shortens a long one', () => {
  const pages = [null, '- a', '- b', `${'- c'.padEnd(300, '.')}${'\n- row'.repeat(159)}`, '- d'];
  const output = withPageSnapshots(pages.map(failureWith).join('\n'));
  expect(output.match(/- [a-d]\.*$/gm)).toEqual(['- a', '- b', '- c'.padEnd(200, '.')]);
  expect(output).toContain('- row\n    … and 10 more lines\n');
});
