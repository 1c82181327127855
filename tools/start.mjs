// `npm start`: from a bare clone to a served page. It is `raft-playground`, except that it opens a browser only with --open.

import { runFromSources } from './programs.mjs';

await runFromSources({ opensBrowser: false });
