// Runs `raft-playground` from the sources. Scripts such as `npm run scenario` use it, and so does the command that `npm link` installs.

import { runFromSources } from './programs.mjs';

await runFromSources({ opensBrowser: true });
