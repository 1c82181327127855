// Starts the system's Firefox and proxies WebDriver BiDi between it and Playwright, covering for the commands that this Firefox lacks.

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { WebSocket } from 'ws';
import { startBidiServer, insertTextScript } from './bidiServer.mjs';

const program = process.env.FIREFOX_PATH;
if (program === undefined) throw new Error('FIREFOX_PATH names no Firefox.');

/** The first id for the proxy's own commands, above any that Playwright uses. */
const FIRST_PROXY_ID = 2 ** 40;

const firefox = spawn(program, ['--remote-allow-system-access', ...process.argv.slice(2)], { stdio: ['ignore', 'ignore', 'pipe'] });
firefox.on('error', (error) => process.stderr.write(`${error.message}\n`));
firefox.on('close', () => process.exit(1));
process.on('exit', () => firefox.kill('SIGKILL'));
createInterface({ input: firefox.stderr }).on('line', (line) => {
  const [, address] = /WebDriver BiDi listening on (ws:\S+)/.exec(line) ?? [];
  if (address === undefined) process.stderr.write(`${line}\n`);
  else startBidiServer((client) => relay(client, new WebSocket(`${address}/session`)));
});

/** @param {import('./bidiServer.mjs').Client} client @param {WebSocket} browser */
function relay(client, browser) {
  /** @type {Map<number, (answer: any) => void>} */
  const own = new Map();
  /** @type {(method: string, params: object) => Promise<any>} */
  const ask = (method, params) =>
    new Promise((resolve) => {
      const id = FIRST_PROXY_ID + own.size;
      own.set(id, resolve);
      browser.send(JSON.stringify({ id, method, params }));
    });
  /** @type {Map<number, import('./bidiServer.mjs').Command>} */
  const asked = new Map();
  const opened = new Promise((resolve) => browser.on('open', resolve));
  client.onCommand(async (command) => {
    await opened;
    const { method, params } = command;
    // Reporting every request is slow, so it only begins when a test intercepts requests.
    if (method === 'session.subscribe') params.events = params.events.filter((/** @type {string} */ name) => name !== 'network');
    if (method === 'network.addIntercept' && params.phases.includes('beforeRequestSent'))
      await ask('session.subscribe', { events: ['network'] });
    // A new window would load Firefox's whole user interface again.
    if (method === 'browsingContext.create') params.type = 'tab';
    asked.set(command.id, command);
    browser.send(JSON.stringify(command));
  });
  browser.on('close', () => process.exit());
  /** @param {any} message */
  const pass = async (message) => {
    const command = asked.get(message.id);
    asked.delete(message.id);
    if (command?.method === 'session.new' && message.type === 'success') await prepare(ask);
    const isDone = message.error === 'unknown command' && command !== undefined && canIgnore(command);
    client.tell(isDone ? { type: 'success', id: message.id, result: {} } : message);
  };
  browser.on('message', (/** @type {Buffer} */ data) => {
    const message = JSON.parse(String(data));
    const answer = own.get(message.id);
    if (answer === undefined) void pass(message);
    else answer(message);
  });
}

/** @param {(method: string, params: object) => Promise<any>} ask */
async function prepare(ask) {
  // Unregister Firefox's WebDriver listener for new workers, which the tests don't need. With it, about one page in ten hangs,
  // because a worker that starts other workers waits forever to be registered.
  const listener = 'chrome://remote/content/shared/js-process-actors/WebDriverWorkerListenerActor.sys.mjs';
  const tree = await ask('browsingContext.getTree', { 'moz:scope': 'chrome', maxDepth: 0 });
  const context = tree.result?.contexts[0]?.context;
  const expression = `ChromeUtils.importESModule('${listener}').unregisterWebDriverWorkerListenerActor()`;
  // An older Firefox has no such listener and returns an error, which is ignored.
  await ask('script.evaluate', { expression, target: { context }, awaitPromise: false });
  await ask('script.addPreloadScript', { functionDeclaration: insertTextScript });
}

/**
 * Checks whether an unsupported command can be ignored. Playwright requests device emulation before every test, even when it
 * matches the browser's defaults.
 * @param {import('./bidiServer.mjs').Command} command a command that this Firefox doesn't know
 */
function canIgnore({ method, params }) {
  if (method === 'emulation.setMediaFeaturesOverride') return [undefined, null, 'light'].includes(params.features['prefers-color-scheme']);
  return method === 'emulation.setScreenOrientationOverride' || method === 'emulation.setScreenSettingsOverride';
}
