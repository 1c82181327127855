/** Prepares the source trees that a benchmark compares: the working tree, or another commit checked out into a temporary folder. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { ensureInstalled, root } from '../../../tools/bootstrap.mjs';
import { bundle } from '../../../tools/programs.mjs';
import { UsageError } from '../parser/usageError.ts';

/** Returns the short hash of a commit, branch or tag. @throws UsageError if the repository has none of that name */
export function resolveCommit(name: string): string {
  try {
    const args = ['rev-parse', '--quiet', '--verify', '--short', '--end-of-options', `${name}^{commit}`];
    return execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    throw new UsageError(`Git finds no commit "${name}" here. A shallow clone needs \`git fetch --unshallow\` first.`);
  }
}

/** Writes the commit's files and packages under `scratch`, without changing the repository. Returns the new folder. */
export async function checkOutGitCommit(commit: string, scratch: string): Promise<string> {
  const folder = join(scratch, commit);
  mkdirSync(folder);
  const options = { cwd: root, env: { ...process.env, GIT_INDEX_FILE: join(scratch, 'index') } };
  execFileSync('git', ['read-tree', commit], options);
  execFileSync('git', ['checkout-index', '--all', `--prefix=${folder}/`], options);
  if (!existsSync(join(folder, 'src/cli/bench'))) throw new UsageError(`Commit ${commit} has no benchmarks in src/cli/bench.`);
  const lockOf = (top: string): string => readFileSync(join(top, 'package-lock.json'), 'utf8');
  if (lockOf(folder) === lockOf(root)) symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  else await ensureInstalled(folder);
  return folder;
}

/**
 * Bundles the benchmark file in the checkout `folder` that exports the given function. Returns the bundle's path, or null if there is
 * none.
 */
export async function bundleBenchmark(folder: string, exportName: string, outDir: string): Promise<string | null> {
  const benchmarks = join(folder, 'src/cli/bench');
  const file = readdirSync(benchmarks, { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => join(benchmarks, name))
    .find((path) => readFileSync(path, 'utf8').includes(`export function ${exportName}(`));
  if (file === undefined) return null;
  const module = join(outDir, `${exportName}.mjs`);
  if (!existsSync(module)) await bundle({ [exportName]: file }, outDir);
  return module;
}
