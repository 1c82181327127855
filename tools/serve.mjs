// Serves the built site. `node tools/serve.mjs` picks a free port and prints it, for the browser tests.

import { bundledProgram } from './programs.mjs';
import { endOnSignals } from './signals.mjs';
import { builtSite } from './site.mjs';

/**
 * Starts an HTTP server for a built site.
 * @param {{ port: number, host: string }} address port 0 picks a free port
 * @param {string} [folder] the site's folder; by default, the build of the working tree
 * @returns {Promise<number>} the port that it listens on
 */
export async function serveSite(address, folder) {
  const site = folder ?? (await builtSite());
  /** @type {typeof import('../src/cli/site/siteServer.ts')} */
  const server = await import(await bundledProgram('server', 'src/cli/site/siteServer.ts'));
  return (await server.serveSite(site, address)).port;
}

if (import.meta.main) {
  await endOnSignals();
  const port = await serveSite({ port: 0, host: '127.0.0.1' });
  process.stdout.write(`Serving on port ${port}\n`);
}
