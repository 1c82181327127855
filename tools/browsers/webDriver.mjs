// Starts WebKitGTK's W3C WebDriver server on a virtual display (Xvfb).

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:http';
import { createServer } from 'node:net';

/** The virtual screen's width, height and colour depth. It is larger than any page under test. */
const SCREEN = '2000x1400x24';

/**
 * @typedef {(method: 'GET' | 'POST' | 'DELETE', path: string, body?: object) => Promise<any>} Call
 */

/**
 * Starts the driver, which is killed when this process exits.
 * @param {string} home a folder for the browser's files
 * @returns {Promise<Call>} a function that sends a request to the driver
 */
export async function startDriver(home) {
  const [port, display] = await Promise.all([freePort(), openDisplay()]);
  const env = {
    ...process.env,
    DISPLAY: display,
    LANG: 'en_US.UTF-8',
    HOME: home,
    XDG_CACHE_HOME: home,
    XDG_CONFIG_HOME: home,
    XDG_DATA_HOME: home,
    // Don't use desktop services.
    GIO_USE_VFS: 'local',
    NO_AT_BRIDGE: '1',
    // There is no graphics card, and emulating one costs more than painting directly.
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
    // The page has no sound or video, so don't scan the media plugins.
    GST_PLUGIN_SYSTEM_PATH_1_0: '',
    // Pages and workers end too soon to repay the optimising compilers, so reserve those for the hottest code.
    JSC_useFTLJIT: '0',
    JSC_thresholdForOptimizeAfterWarmUp: '20000',
    JSC_thresholdForOptimizeAfterLongWarmUp: '20000',
    JSC_thresholdForOptimizeSoon: '20000',
    // As root, the browser only starts with its sandbox disabled.
    ...(process.getuid?.() === 0 ? { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1' } : {}),
  };
  endTogether(spawn('WebKitWebDriver', [`--port=${port}`], { stdio: ['ignore', 'ignore', 'inherit'], env }));
  /** @type {Call} */
  const call = async (method, path, body) => {
    // `fetch` takes several times as much processor time, and a test makes thousands of calls.
    const sent = request({ host: '127.0.0.1', port, method, path }).end(body === undefined ? undefined : JSON.stringify(body));
    const [response] = await once(sent, 'response');
    const { value } = JSON.parse(Buffer.concat(await response.toArray()).toString());
    if (typeof value?.error === 'string') throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await untilItAnswers(call);
  return call;
}

/**
 * Starts Xvfb on a display number of its choosing.
 * @returns {Promise<string>} the display's name
 */
function openDisplay() {
  // Without -noreset, Xvfb resets when its last window closes, and refuses a browser that connects at that moment.
  const server = spawn('Xvfb', ['-displayfd', '3', '-noreset', '-screen', '0', SCREEN, '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  endTogether(server);
  return new Promise((resolve) => server.stdio[3]?.once('data', (number) => resolve(`:${String(number).trim()}`)));
}

/** @param {import('node:child_process').ChildProcess} child */
function endTogether(child) {
  process.on('exit', () => child.kill('SIGKILL'));
  for (const end of ['error', 'exit']) {
    child.on(end, (why) => {
      process.stderr.write(`${child.spawnfile} ended: ${why}\n`);
      process.exit(1);
    });
  }
}

/** @returns {Promise<number>} */
async function freePort() {
  const probe = createServer();
  await new Promise((listening) => probe.listen(0, '127.0.0.1', () => listening(undefined)));
  const address = probe.address();
  await new Promise((closed) => probe.close(closed));
  if (address === null || typeof address === 'string') throw new Error('There is no free port.');
  return address.port;
}

/** @param {Call} call */
async function untilItAnswers(call) {
  for (;;) {
    try {
      return await call('GET', '/status');
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}
