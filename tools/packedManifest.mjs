// Keeps the `prepare` script out of the packed file. npm runs `node tools/packedManifest.mjs strip` before packing and `restore`
// afterwards.
//
// An install from git or from a folder needs `prepare`, which builds the package. A packed file is already built, but npm 11 and
// later warn about that script when installing it. npm can only pack the package.json that is on disk, so the file is edited in
// place.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './bootstrap.mjs';

const PREPARE = '"prepare": "node tools/package.mjs",';

const path = join(root, 'package.json');
const stripped = readFileSync(path, 'utf8').replace(/^ *"prepare": .*\r?\n/m, '');
writeFileSync(path, process.argv[2] === 'strip' ? stripped : stripped.replace(/(\r?\n *)"prepack":/, `$1${PREPARE}$&`));
