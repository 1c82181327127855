// Runs `raft-playground` from the sources: for `npm run scenario`, `fuzz` and the others, and for the command that `npm link` installs.

import { runFromSources } from './programs.mjs';

await runFromSources({ opensBrowser: true });
