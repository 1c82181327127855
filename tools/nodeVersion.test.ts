import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import packageFile from '../package.json' with { type: 'json' };
import { root } from './bootstrap.mjs';
import { OLDEST_NODE } from './nodeVersion.mjs';

/** Runs Node with another version number in `process.versions`. */
function runAsNode(version: string, ...args: string[]) {
  const setVersion = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--import', setVersion, ...args], { cwd: root, encoding: 'utf8' });
  return { status, stdout, stderr };
}

it.each(['tools/start.mjs --help', 'tools/test.mjs format', 'src/cli/bin.ts --help'])('%s names the Node that it needs', (command) => {
  expect(runAsNode('25.9.0', ...command.split(' '))).toEqual({
    status: 1,
    stdout: '',
    stderr: 'Raft Playground needs Node 26 or later. This is Node 25.9.0.\n',
  });
});

it.each([
  ['8.17.0', 1],
  ['26.0.0', 0],
  ['100.1.0', 0],
])('on Node %s, the check exits with %i', (version, status) => {
  const check = `import('./tools/nodeVersion.mjs').then(({ requireSupportedNode }) => requireSupportedNode())`;
  expect(runAsNode(version, '--eval', check).status).toBe(status);
});

it('package.json, the workflows and the manual name the same Node', () => {
  expect(packageFile.engines.node).toBe(`>=${OLDEST_NODE}`);
  expect(Number.parseInt(packageFile.devDependencies['@types/node'], 10)).toBe(OLDEST_NODE);
  for (const path of ['.github/workflows/ci.yml', '.github/workflows/fuzz.yml', 'README.md', 'docs/reference/installation.md']) {
    const mentions = readFileSync(join(root, path), 'utf8').matchAll(/\b(?:Node |node:|node-version: )(\d+)/g);
    expect(new Set(mentions.map(([, major]) => Number(major))), path).toEqual(new Set([OLDEST_NODE]));
  }
});
