/**
 * Tests the sandbox for user code, in every browser (`npm run browsers`): the code runs, can't reach the network, storage or
 * page, and is terminated if it hangs.
 */
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WHOLE_RAFT } from '../src/userCode/sources/wholeRaft.ts';
import { answerLinksOf, raftWithTimeoutCode, openHomeworkAnswers } from './support/codeAnswers.ts';
import { limitBackgroundFuzzer } from './support/pace.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';

test.use({ everything: true });
test.beforeEach(({ page }) => limitBackgroundFuzzer(page));

const servers: Server[] = [];
test.afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections();
});

/** Starts a local HTTP server that counts connections, and is closed after the test. */
async function listening(answer: RequestListener): Promise<{ host: string; connections: number }> {
  const seen = { host: '', connections: 0 };
  const server = createServer(answer).on('connection', () => (seen.connections += 1));
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  seen.host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return seen;
}

const STANDS = 'export function onElectionTimeout(node) {';

/**
 * Returns the complete Raft, changed so that `node` runs `script` on an election timeout. The script is evaluated from a string,
 * which the page's source checks and loop counters don't see, so that only the sandbox restricts it.
 */
function raftThatRuns(script: string, node: string): string {
  const run = `[].flat[['con', 'structor'].join('')](${JSON.stringify(script)})()`;
  return WHOLE_RAFT.replace(STANDS, `${STANDS} if (node.id === '${node}' && ${run}) node.currentTerm += 1000;`);
}

/** A script that tries each forbidden API once, and returns whether all attempts have failed yet. */
const waysOut = (host: string): string => `
  const events = (thing, yes) => new Promise((reached, failed) => { thing[yes] = reached; thing.onerror = failed; });
  const ways = [
    () => fetch('http://${host}/fetch', { mode: 'no-cors' }),
    () => { const request = new XMLHttpRequest(); request.open('GET', 'http://${host}/request', false); request.send(); },
    () => events(new WebSocket('ws://${host}/socket'), 'onopen'),
    () => events(new EventSource('http://${host}/events'), 'onopen'),
    () => importScripts('http://${host}/script'),
    () => import('http://${host}/module'),
    () => new FontFace('font', 'url(http://${host}/font)').load(),
    () => events(indexedDB.open('theirs'), 'onsuccess'),
    () => caches.open('theirs'),
    () => navigator.storage.getDirectory(),
    () => localStorage.length,
    () => new Worker(location.href),
    () => postMessage('to the frame'),
    () => parent.document,
  ];
  if (self.failed === undefined) {
    self.failed = 0;
    for (const way of ways) new Promise((reached) => reached(way())).catch(() => (self.failed += 1));
  }
  return self.origin === 'null' && self.failed === ways.length;
`;

test('user code runs, can be replaced, and can’t reach the network, storage or page', async ({ page }) => {
  const listener = await listening((_request, response) =>
    response.writeHead(200, { 'access-control-allow-origin': '*', 'content-type': 'text/javascript' }).end(),
  );
  const { cluster } = await Playground.open(page, { nodes: 3, code: { text: WHOLE_RAFT } });
  const leader = await cluster.leader();
  expect(await cluster.write('x', '1')).toMatchObject({ status: 'ok' });
  const before = await cluster.agreement();
  const entries = await page.evaluate(() => history.length);

  const follower = leader === 'S1' ? 'S2' : 'S1';
  const text = raftThatRuns(waysOut(listener.host), follower);
  expect(await cluster.changeCode(text)).toEqual(before);
  expect(await page.evaluate(() => history.length)).toBe(entries);
  await expect.poll(async () => (await cluster.timeout(follower)).nodes[follower]?.term).toBeGreaterThan(1000);
  expect(listener.connections).toBe(0);

  await cluster.open({ nodes: 3 });
  await cluster.leader();
});

test('an infinite loop in a node’s worker or the engine is terminated, and the run survives', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page, { nodes: 3, code: { text: WHOLE_RAFT } });
  const { cluster, messages } = playground;
  const leader = await cluster.leader();
  const follower = leader === 'S1' ? 'S2' : 'S1';
  const before = await cluster.agreement();

  // The leader's election timeout is in the past, so the engine hits the loop while replaying on its own thread.
  await expect(cluster.changeCode(raftThatRuns('for (;;);', leader))).rejects.toThrow('didn’t come back');
  await expect(messages).toContainText('The code didn’t come back');
  expect(await cluster.now()).toEqual(before);

  await cluster.changeCode(raftThatRuns('for (;;);', follower));
  await expect(cluster.timeout(follower)).rejects.toThrow(`${follower} stopped`);
  expect((await cluster.now()).nodes[follower]?.up).toBe(false);
  expect(await cluster.write('x', '1')).toMatchObject({ status: 'ok' });
  const after = await cluster.now();

  await page.reload();
  await playground.idle();
  expect(await cluster.now()).toMatchObject({ event: after.event, nodes: after.nodes });
});

test('code in a shared link needs consent once, and again when embedded', { tag: '@full' }, async ({ page, baseURL }) => {
  const author = await Playground.open(page, { nodes: 3, code: { text: `${WHOLE_RAFT}// By a stranger.` } });
  const leader = await author.cluster.leader();
  const link = await author.cluster.link();

  // Clear the storage, to act as a recipient who has never approved this code.
  await page.evaluate(() => localStorage.clear());
  await page.goto('about:blank');
  await page.goto(`${baseURL}${link}`);
  const runIt = page.getByRole('button', { name: 'Run it', exact: true });
  await expect(runIt).toBeVisible();
  await expect(page.locator('iframe')).toHaveCount(0);
  await runIt.click();
  await expect(page.getByTestId(`node-${leader}`)).toHaveAccessibleName(/leader/);
  await author.idle();
  await page.goto('about:blank');
  await page.goto(`${baseURL}${link}`);
  await expect(page.getByTestId(`node-${leader}`)).toHaveAccessibleName(/leader/);

  // Embed the run with the minimum sandbox permissions from docs/teach/embedding.md.
  const around = `<iframe title="run" width="900" height="600" sandbox="allow-scripts allow-same-origin" src="${baseURL}?embed=1${link}"></iframe>`;
  const course = await listening((_request, response) => response.setHeader('content-type', 'text/html').end(around));
  await page.goto(`http://${course.host}/`);
  const embedded = page.getByTitle('run', { exact: true }).contentFrame();
  await expect(embedded.getByText('This run comes with code')).toBeVisible();
  // The prompt must not take the focus. Ask the frame, because under WebKit's driver the host reports any frame as focused.
  expect(await embedded.locator('body').evaluate(() => document.activeElement?.tagName)).toBe('BODY');

  // Whoever declines can still take the run to the full page, which asks again.
  await embedded.getByRole('button', { name: 'Don’t run it' }).click();
  await expect(embedded.getByRole('link')).toHaveAttribute('href', `${baseURL}${link}`);
  await page.reload();
  await embedded.getByRole('button', { name: 'Run it', exact: true }).click();
  await expect(embedded.getByTestId(`node-${leader}`)).toHaveAccessibleName(/leader/);
});

test('homework answers that patch prototypes or exhaust memory don’t affect later grades', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await Playground.open(page);
  await openHomeworkAnswers(
    page,
    answerLinksOf({
      Polyfill: `const lists = Object.getPrototypeOf([]);\nlists.at = function (i) { return this[i]; };\n${WHOLE_RAFT}`,
      Hoarder: raftWithTimeoutCode("const all = []; while (node.role !== 'leader') all.push(new Array(1e6).fill(0.5));"),
      Right: WHOLE_RAFT,
    }),
  );
  await page.getByRole('button', { name: 'Run them' }).click();
  await expect(page.getByRole('row', { name: 'Right' })).toContainText('passed', { timeout: 120_000 });
  await expect(page.getByRole('row', { name: 'Polyfill' })).toContainText('not yet');
  await expect(page.getByRole('row', { name: 'Hoarder' })).toContainText('used too much memory');
  await expect(page.locator('iframe')).toHaveCount(0);
});
