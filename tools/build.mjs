// `npm run build`: writes the static site to dist/. It can be served under any path of any web server.

import { ensureInstalled } from './bootstrap.mjs';

await ensureInstalled();
const { writeSite } = await import('./site.mjs');
await writeSite('info');
process.stdout.write('The site is in dist/.\n');
