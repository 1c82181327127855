/** Tests the npm package as users install it: from a packed file or from git, into an empty folder. */
import { execFileSync, execSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { limitBackgroundFuzzer, paceFrames } from './support/pace.ts';
import { RecorderPage } from './support/recorder.ts';
import { expect, test } from './support/test.ts';
import { root } from '../tools/bootstrap.mjs';
import { browserArguments } from '../tools/browser.mjs';

test.use({ everything: true });

const logs = ['n1.log', 'n2.log', 'n3.log'].map((name) => join(root, 'src/importers/samples/etcd-text', name));
const npm = (folder: string, ...args: string[]): string =>
  // On Windows npm is a batch file, which only a shell can start.
  execFileSync('npm', args, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'], shell: process.platform === 'win32' });
/** Takes whatever is in npm's cache from there. Installing from git would otherwise download every development package again. */
const install = (folder: string, ...args: string[]): string => npm(folder, 'install', '--prefer-offline', '--no-audit', ...args);

// Run sequentially: packing writes the checkout's `dist/` and `lib/`, so parallel runs would conflict.
test.describe.configure({ mode: 'default' });
// The CLI serves the page on another origin, whose storage a shared context wouldn't clear.
test.use({ fresh: true });

let packedIn = '';
let packed = '';
/** The packed file, installed once for the tests that only read and run it. */
let home = '';
test.beforeAll(() => {
  test.setTimeout(600_000);
  packedIn = mkdtempSync(join(tmpdir(), 'packed-'));
  packed = join(packedIn, npm(root, 'pack', '--silent', '--pack-destination', packedIn).trim());
  install(packedIn, packed);
  home = join(packedIn, 'node_modules/raft-playground');
});
test.afterAll(() => rmSync(packedIn, { recursive: true, force: true }));

let folder = '';
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'somebody-'));
});
test.afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Installs the checkout's last commit from a git address, which builds it. Returns the package's folder. */
function installFromGit(): string {
  // npm clones the repository three times, so it gets a copy without the history.
  const repository = join(folder, 'last-commit.git');
  execFileSync('git', ['clone', '--quiet', '--bare', '--depth=1', pathToFileURL(root).href, repository]);
  install(folder, '--allow-git=root', `git+${pathToFileURL(repository).href}`);
  return join(folder, 'node_modules/raft-playground');
}

const sources: readonly [name: string, installed: () => string][] = [
  ['the packed file', () => home],
  ['a git address', installFromGit],
];

const { version } = JSON.parse(readFileSync(join(root, 'node_modules/@playwright/test/package.json'), 'utf8')) as {
  readonly version: string;
};

function createProject(): void {
  install(folder, packed, `@playwright/test@${version}`);
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  configureBrowser();
}

function configureBrowser(): void {
  const launchOptions = { args: browserArguments(), executablePath: process.env['CHROMIUM_PATH'] };
  // The timeout is generous, because the page can be slow while other tests run.
  const config = { timeout: 120_000, workers: 1, use: { launchOptions } };
  writeFileSync(join(folder, 'playwright.config.ts'), `export default ${JSON.stringify(config)};`);
}

for (const copy of ['a clone', 'an installed package']) {
  test(
    `a new visitor of ${copy} records a lost write, and the page’s commands run it in a fresh project`,
    { tag: '@full' },
    async ({ page }) => {
      test.setTimeout(600_000);
      await withProgram(copy === 'a clone' ? root : home, ['--port', '0'], async (address) => {
        const recorder = new RecorderPage(page);
        await recorder.recordLostWrite(address);
        const [download] = await Promise.all([page.waitForEvent('download'), recorder.press(/^Playwright test/)]);
        const file = join(folder, download.suggestedFilename());
        await download.saveAs(file);
        // Without the heal, the old leader keeps the write.
        writeFileSync(join(folder, 'unhealed.spec.ts'), readFileSync(file, 'utf8').replace(/^.*\.heal\(.*$/m, ''));
        const commands = await page.getByRole('region', { name: 'Commands that run the test' }).textContent();
        // The project uses the same Playwright and browser as this test, so that no browser is downloaded.
        for (const command of commands?.match(/^npm .*/gm) ?? []) {
          execSync(command.replace('@playwright/test', `$&@${version} --prefer-offline --no-audit`), {
            cwd: folder,
            stdio: 'pipe',
            env: userEnvironment(),
          });
        }
      });
      configureBrowser();
      const said = playwright();
      expect(said).toContain('1 passed');
      expect(said).toMatch(/1 failed\S*\s+\S*\s*unhealed\.spec\.ts/);
    },
  );
}

test(
  'a test from the manual passes in a fresh project; broken, it fails with a command that opens its run',
  { tag: '@full' },
  async ({ page }) => {
    test.setTimeout(600_000);
    const [, example = ''] = /```ts\n([^]*?)```/.exec(readFileSync(join(root, 'docs/implement/playwright.md'), 'utf8')) ?? [];
    createProject();
    writeFileSync(join(folder, 'cluster.spec.ts'), example);
    writeFileSync(join(folder, 'negated.spec.ts'), example.replace('toHold', 'not.toHold'));
    const said = playwright();
    expect(said).toContain('1 passed');
    expect(said).toMatch(/1 failed\S*\s+\S*\s*negated\.spec\.ts/);
    const [, link = ''] = /npx raft-playground "(#v1\S+)"/.exec(said) ?? [];
    await withProgram(join(folder, 'node_modules/raft-playground'), [link], async (address) => {
      await page.goto(address);
      // The link opens at the time that the test had reached.
      await expect(page.getByTestId('clock')).toHaveText(/^0\.[1-9]/);
    });
  },
);

test('test --watch updates the page when the file is saved, and a failed test’s link opens its run', { tag: '@full' }, async ({ page }) => {
  test.setTimeout(600_000);
  const main = join(home, 'lib/main.mjs');
  const file = join(folder, 'my-raft.js');
  await limitBackgroundFuzzer(page);
  await paceFrames(page, 'sparse');
  const watching = spawn(process.execPath, [main, 'test', '--new', file, '--watch', '--no-open', '--port', '0', '--stage', 'vote']);
  try {
    await page.goto(await addressSaid(watching.stderr.iterator({ destroyOnReturn: false })));
    await expect(page.locator('[data-editor]')).toContainText('A whole Raft');
    writeFileSync(file, readFileSync(file, 'utf8').replace('A whole Raft', 'My Raft').replace('&& isFree', ''));
    await expect(page.locator('[data-editor]')).toContainText('My Raft');
  } finally {
    watching.kill();
  }
  const { status, stdout } = spawnSync(process.execPath, [main, 'test', file, '--stage', 'vote', '--link'], { encoding: 'utf8' });
  expect(status).toBe(1);
  await withProgram(home, [/'(#v1\S+)'/.exec(stdout)?.[1] ?? ''], async (address) => {
    await page.goto(address);
    await page.getByRole('button', { name: 'Run it', exact: true }).click();
    await expect(page.getByTestId('clock')).toHaveText(/^0\.0[1-9]/);
  });
});

test(
  'the packed file has everything that its documents and usage texts refer to, and no script that npm warns of',
  { tag: '@full' },
  () => {
    const files = readdirSync(home, { recursive: true, encoding: 'utf8' });
    const named = (file: string, shape: RegExp): string[] =>
      [...readFileSync(join(home, file), 'utf8').matchAll(shape)].map(([, path = '']) => path);
    const linked = files
      .filter((file) => file.endsWith('.md'))
      .flatMap((file) => named(file, /\]\(([^)#:\s]+)(?:#[^)\s]*)?\)/g).map((path) => join(dirname(file), path)));
    const inUsage = files.filter((file) => file.endsWith('.mjs')).flatMap((file) => named(file, /\b(docs\/[\w/.-]+\w)/g));
    expect(linked).toContain(join('docs', 'implement', 'playwright.md'));
    expect(inUsage).toContain('docs/operate/log-formats.md');
    expect([...linked, ...inUsage].filter((path) => !existsSync(join(home, path)))).toEqual([]);

    const scriptsIn = (top: string): string[] =>
      Object.keys((JSON.parse(readFileSync(join(top, 'package.json'), 'utf8')) as { readonly scripts: object }).scripts);
    expect(scriptsIn(home).filter((name) => /^(?:prepare|(?:pre|post)?install)$/.test(name))).toEqual([]);
    expect(scriptsIn(root)).toContain('prepare');
  },
);

test('every command that takes files expands a pattern in quotes, which is how cmd passes it', { tag: '@full' }, async ({ request }) => {
  const main = join(home, 'lib/main.mjs');
  mkdirSync(join(folder, 'files'));
  writeFileSync(join(folder, 'files/one.txt'), 'no command can use this\n');
  for (const command of ['test', 'judge', 'scenario', 'ask', 'homework', 'hunt', 'lesson']) {
    const [byPattern, byName] = ["'files/*.txt'", 'files/one.txt'].map((file) => {
      // Node's own warnings, such as the one about NO_COLOR, contain the process id.
      const { status, stdout, stderr } = spawnSync(process.execPath, ['--no-warnings', main, command, file], {
        cwd: folder,
        encoding: 'utf8',
      });
      return { command, status, stdout, stderr };
    });
    expect(byPattern).toEqual(byName);
  }
  await withProgram(home, ['--port', '0', "'files/*.txt'"], async (address) => {
    expect(await (await request.get(new URL('/handed/', address).href)).json()).toEqual(['one.txt']);
  });
});

/** Runs Playwright in the project folder, and returns its output regardless of the exit code. */
function playwright(): string {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [join(folder, 'node_modules/@playwright/test/cli.js'), 'test', '--reporter=list'],
    {
      cwd: folder,
      encoding: 'utf8',
      env: userEnvironment(),
    },
  );
  return stdout + stderr;
}

/** Leaves out the test run's variables. A Vite build in an earlier test sets NODE_ENV, with which npm installs no development packages. */
function userEnvironment(): NodeJS.ProcessEnv {
  const { CI: _ci, SITE_PORT: _port, NODE_ENV: _mode, ...env } = process.env;
  return env;
}

/** Runs the program of the package that is installed at `installed`. */
async function withProgram(installed: string, args: readonly string[], look: (address: string) => Promise<void>): Promise<void> {
  const program = spawn(process.execPath, [join(installed, 'lib/main.mjs'), '--no-open', ...args], {
    cwd: folder,
  });
  try {
    await look(await addressSaid(program.stdout));
  } finally {
    program.kill();
  }
}

for (const [name, installed] of sources) {
  test(`the CLI installed from ${name} opens log files in the page`, { tag: '@full' }, async ({ page }) => {
    test.setTimeout(600_000);
    await withProgram(installed(), logs, async (address) => {
      await page.goto(address);
      await expect(page.getByRole('banner')).toContainText('3 log files of etcd Raft');
    });
  });
}

async function addressSaid(output: AsyncIterable<Buffer>): Promise<string> {
  let said = '';
  for await (const piece of output) {
    said += piece.toString();
    const [address] = /http:\S+/.exec(said) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error(`It said no address, but: ${said}`);
}
