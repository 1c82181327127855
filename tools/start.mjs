// Implements `npm start`, which installs, builds and serves the page from a fresh clone. It is the same as `raft-playground`, except
// that it opens a browser only with --open.

import { runFromSources } from './programs.mjs';

await runFromSources({ opensBrowser: false });
