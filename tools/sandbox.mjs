// Builds the two files of the sandbox for user code (src/session/sandbox/README.md): sandbox.html, which contains the sandboxed
// frame, and the module `virtual:sandboxScript`, which exports the bundled src/sandboxWorker.ts as a string. The frame can't
// fetch anything, so the page imports that string and posts it to the frame.

import { join, normalize } from 'node:path';
import { build } from 'vite';
import { root } from './bootstrap.mjs';
import { contentPolicy } from './contentPolicy.mjs';

const name = 'virtual:sandboxScript';
const resolved = `\0${name}`;
const fileName = 'sandbox.html';
const LICENCES = 'licenses-sandbox.txt';

/**
 * The only code that runs on the frame's own thread: it starts one worker. It is embedded in an HTML attribute, so it must not
 * contain double quotes or ampersands.
 */
const frameScript = `
  onmessage = ({ source, data: { script, role }, ports: [port, deaths] }) => {
    if (source !== parent.parent) return;
    onmessage = null;
    try {
      const worker = new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })), { name: role });
      worker.onerror = (event) => {
        event.preventDefault();
        deaths.postMessage(event.message);
      };
      worker.postMessage({ role, port }, [port]);
    } catch (error) {
      deaths.postMessage(String(error));
    }
  };
`;

/**
 * Returns the HTML of sandbox.html, which has no script of its own. The wrapper is needed because a service worker never serves a
 * sandboxed frame, and an inline frame inherits its parent's policy. So this page loads like any other file and sets the policy,
 * and the sandboxed frame is inline within it.
 */
function sandboxPage() {
  const frame = `<iframe sandbox="allow-scripts" srcdoc="<!doctype html><script>${frameScript}</script>"></iframe>`;
  const policy = `<meta http-equiv="Content-Security-Policy" content="${contentPolicy(fileName, frame)}">`;
  return `<!doctype html>\n<meta charset="utf-8">\n${policy}\n<title>Sandbox</title>\n${frame}\n`;
}

/**
 * Bundles the sandbox's worker as a classic script, since a frame without an origin can't start module workers.
 * @returns {Promise<{ script: string, licences: string | Uint8Array, sources: string[] }>}
 */
async function sandboxScript() {
  const built = await build({
    configFile: false,
    root,
    logLevel: 'warn',
    // Leave out the usual node worker script: in the sandbox, the nodes run this script too.
    plugins: [{ name: 'one-script', enforce: 'pre', transform: (code) => code.replace(/new URL\('[^']+', import\.meta\.url\)/g, "''") }],
    build: {
      write: false,
      license: { fileName: LICENCES },
      copyPublicDir: false,
      modulePreload: false,
      target: 'es2024',
      rolldownOptions: {
        input: join(root, 'src/sandboxWorker.ts'),
        output: { format: 'iife' },
        checks: { bundlerTimings: false, emptyImportMeta: false },
      },
    },
  });
  if (!('output' in built)) throw new Error('The sandbox’s build has no script.');
  const [{ code, moduleIds }] = built.output;
  const licences = built.output.find((file) => file.fileName === LICENCES);
  if (licences?.type !== 'asset') throw new Error('The sandbox’s build lists no licences.');
  return { script: code, licences: licences.source, sources: moduleIds.filter((id) => normalize(id).startsWith(join(root, 'src'))) };
}

/** @returns {import('vite').Plugin} */
export function sandboxPlugin() {
  return {
    name: 'sandbox',
    resolveId: (id) => (id === name ? resolved : null),
    async load(id) {
      if (id !== resolved) return null;
      const { script, licences, sources } = await sandboxScript();
      if (this.environment.mode === 'build') this.emitFile({ type: 'asset', fileName: LICENCES, source: licences });
      for (const source of sources) this.addWatchFile(source);
      return `export const sandboxScript = ${JSON.stringify(script)};`;
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName, source: sandboxPage() });
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${fileName}`, (_request, response) => {
        response.setHeader('Content-Type', 'text/html; charset=utf-8').end(sandboxPage());
      });
    },
  };
}
