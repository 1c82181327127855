/** Checks that package-lock.json installs without warnings on every supported Node version, and from any registry. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { subset } from 'semver';
import { expect, it } from 'vitest';
import { root } from './bootstrap.mjs';

interface Package {
  readonly engines?: { readonly node?: string };
  readonly resolved?: string;
  readonly deprecated?: string;
}

const read = (name: string): unknown => JSON.parse(readFileSync(join(root, name), 'utf8'));
const { engines } = read('package.json') as { readonly engines: { readonly node: string } };
const locked = Object.entries((read('package-lock.json') as { readonly packages: Record<string, Package> }).packages);
const where = (isSo: (entry: Package) => boolean): string[] => locked.filter(([, entry]) => isSo(entry)).map(([path]) => path);

it('every locked package runs on every Node that `engines` names', () => {
  expect(where((entry) => entry.engines?.node !== undefined).length).toBeGreaterThan(100);
  expect(where((entry) => !subset(engines.node, entry.engines?.node ?? '*'))).toEqual([]);
});

it('no locked package is deprecated, which npm would warn of at the first start', () => {
  expect(where((entry) => entry.deprecated !== undefined)).toEqual([]);
});

it('the lock file names no registry', () => {
  expect(where((entry) => entry.resolved !== undefined)).toEqual([]);
});
