#!/usr/bin/env node
/** The executable `raft-playground`. After `npm link` it runs the clone's current sources, so it doesn't go stale at a `git pull`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { requireSupportedNode } from '../../tools/nodeVersion.mjs';
import { endOnSignals } from '../../tools/signals.mjs';
import { packageFolder } from './io/packageFolder.ts';

requireSupportedNode();
const cloneLauncher = join(packageFolder(), 'tools', 'cli.mjs');
if (existsSync(cloneLauncher)) await import(/* @vite-ignore */ pathToFileURL(cloneLauncher).href);
else {
  await endOnSignals();
  const { main } = await import('./main.ts');
  await main(process.argv.slice(2), { site: () => Promise.resolve(join(packageFolder(), 'dist')), opensBrowser: true });
}
