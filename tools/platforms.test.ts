/** Checks the aspects of a Windows checkout and build that can be tested on any system, and the settings of the CI workflows. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from './bootstrap.mjs';
import { ensureNonChromiumBrowsers } from './browsers/findBrowsers.mjs';
import { chunksPlugin } from './chunks.mjs';
import { contentPolicy } from './contentPolicy.mjs';

it.runIf(existsSync(join(root, '.git')))('Git for Windows checks out sources with LF, and leaves the bytes of samples alone', () => {
  /** The object id that git would give a CRLF text with these options. */
  const stored = (...how: string[]): string =>
    execFileSync('git', ['-c', 'core.autocrlf=true', 'hash-object', '--stdin', ...how], { cwd: root, input: 'a\r\n', encoding: 'utf8' });
  for (const path of ['src/importers/samples/etcd-text/README.md', 'src/testing/earlier/links.txt', 'e2e/any.log'])
    expect(stored(`--path=${path}`)).toBe(stored('--no-filters'));
  for (const path of ['index.html', 'docs/embed.html', '.ci/run', 'src/cli/bin.ts'])
    expect(execFileSync('git', ['-c', 'core.autocrlf=true', 'cat-file', '--filters', `HEAD:${path}`], { cwd: root }).includes('\r')).toBe(
      false,
    );
});

it('an inline script’s CSP hash doesn’t depend on its line endings', () => {
  const policyWith = (ending: string): string => contentPolicy('index.html', `<script>one();${ending}two();</script>`);
  expect(policyWith('\n')).toContain('sha256-');
  expect([policyWith('\r\n'), policyWith('\r')]).toEqual([policyWith('\n'), policyWith('\n')]);
});

it('a module goes into the same chunk whichever separator its path has', () => {
  const { build, worker } = chunksPlugin().config();
  const groups = [...build.rolldownOptions.output.codeSplitting.groups, ...worker.rolldownOptions.output.codeSplitting.groups];
  const chunkOf = (id: string): string | undefined => groups.find(({ test }) => test instanceof RegExp && test.test(id))?.name;
  const chunks = {
    thread: 'session/page/channel/engineThread.ts',
    firstWords: 'i18n/en/first.ts',
    laterWords: 'i18n/en/later.ts',
    frame: 'ui/app/frame/SidePanel.tsx',
    picture: 'ui/features/timeline/Timeline.tsx',
    panels: 'ui/features/feed/EventFeed.tsx',
    nodeWorker: 'hosts/worker/nodeWorker.ts',
  };
  for (const separator of ['/', '\\'])
    expect(Object.values(chunks).map((path) => chunkOf(`C:/raft/src/${path}`.replaceAll('/', separator)))).toEqual(Object.keys(chunks));
});

it('on Windows, no installation of Firefox or WebKit is suggested', () => {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'win32' });
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: platform }));
  const said: string[] = [];
  const missing = ensureNonChromiumBrowsers((line) => said.push(line));
  expect(said).toEqual([]);
  expect(missing).toEqual(['Firefox', 'WebKit'].map((title) => ({ title, packages: [] })));
});

it('every workflow is read-only, except for the Pages job’s permissions to deploy', () => {
  const folder = join(root, '.github/workflows');
  const writes = readdirSync(folder).flatMap((name) => {
    const workflow = readFileSync(join(folder, name), 'utf8');
    // Without this block, a workflow gets the repository's default permissions.
    expect(workflow, name).toMatch(/^permissions:\n {2}contents: read$/m);
    return workflow
      .split(/^ {2}(?=[\w-]+:$)/m)
      .flatMap((job) => [...job.matchAll(/([\w-]+): +['"]?write\b/g)].map(([, permission]) => [name, job.split(':', 1)[0], permission]));
  });
  expect(writes).toEqual([
    ['ci.yml', 'pages', 'pages'],
    ['ci.yml', 'pages', 'id-token'],
  ]);
});

it('the Pages job has contents: read, and no workflow uses an action made for Node 20', () => {
  const workflow = readFileSync(join(root, '.github/workflows/ci.yml'), 'utf8');
  expect(workflow).toMatch(/pages:\n[^]*permissions:\n\s+contents: read/);
  const oldest: Readonly<Record<string, number>> = {
    checkout: 6,
    'setup-node': 6,
    'deploy-pages': 5,
    'upload-pages-artifact': 5,
    'upload-artifact': 6,
  };
  const used = [
    ...`${workflow}${['.github/workflows/fuzz.yml', 'docs/reference/installation.md'].map((path) => readFileSync(join(root, path), 'utf8')).join()}`.matchAll(
      /actions\/([\w-]+)@v(\d+)/g,
    ),
  ];
  expect(used.length).toBeGreaterThan(4);
  expect(used.filter(([, name = '', major]) => Number(major) < (oldest[name] ?? 0)).map(([action]) => action)).toEqual([]);
});
