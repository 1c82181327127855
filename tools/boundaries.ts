// `npm run boundaries`: checks every source file against the rules in src/testing/architecture.ts and prints the violations.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseProjectSourceFiles, findTypeCycles, findArchitectureViolations } from '../src/testing/architecture.ts';
import { root } from './bootstrap.mjs';

const paths = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
  .map((path) => `src/${path.replaceAll('\\', '/')}`)
  .filter((path) => /\.tsx?$/.test(path))
  .sort();

/** The number of type import cycles that is tolerated. Never raise it. */
const maxTypeCycles = 0;

const files = parseProjectSourceFiles(new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')])));
const found = findArchitectureViolations(files);
const cycles = findTypeCycles(files);
for (const { path, line, rule, message } of found) {
  console.log(`${path}${line > 0 ? `:${line}` : ''}  ${rule}: ${message}`);
}
const tooMany = cycles.length > maxTypeCycles;
if (tooMany)
  console.log(`${cycles.length} circles of types, ${maxTypeCycles} at most:\n${cycles.map((circle) => circle.join(' ')).join('\n')}`);
console.log(`${paths.length} files, ${found.length} violation(s) of the architecture, ${cycles.length} circles of types.`);
// Fail if no files were found, since an empty check would always pass.
if (found.length > 0 || tooMany || paths.length === 0) process.exitCode = 1;
