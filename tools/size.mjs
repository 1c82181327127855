// `npm run size`: checks the gzipped size of the JavaScript that a visitor downloads until the cluster is drawn and interactive.
// That is the entry, the first messages, their static imports and both workers. *Show everything* and the editor have separate
// limits. The lists of chunks were taken from a browser's request log.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { builtSite } from './site.mjs';

/** The size limits in gzipped kB. They may only be lowered. */
const limitsKb = { needed: 225, whole: 343, editor: 200 };

// Chunk names; tools/chunks.mjs describes each.
const page = ['thread', 'index', 'firstWords'];
const workers = ['engineWorker', 'nodeWorker'];
/** The additional chunks for *Show everything*: the rest of the frame, the first panels, and the messages that describe events. */
const everything = ['frame', 'picture', 'laterWords'];
/** The chunks of the "Write Raft" editor, including CodeMirror, which load on demand. The sandbox's script isn't counted. */
const editorChunks = ['EditorMode', 'openEditor', 'editorWords'];

const site = await builtSite();
/** @type {Record<string, { file: string, name?: string, imports?: string[] }>} */
const manifest = JSON.parse(readFileSync(join(site, '.vite', 'manifest.json'), 'utf8'));

const needed = new Set([...page.flatMap(withImports), ...workers.flatMap(workerFiles)]);
const whole = new Set([...needed, ...everything.flatMap(withImports)]);
reportSize('Until five nodes are up and the stage answers', needed, limitsKb.needed);
reportSize('With everything on show', whole, limitsKb.whole);
// Every visit prefetches these after the first paint, so they don't count towards the editor.
const anyway = new Set([...whole, ...['common', 'panels'].flatMap(withImports)]);
reportSize(
  'The editor, when it is wanted',
  new Set(editorChunks.flatMap(withImports).filter((file) => !anyway.has(file))),
  limitsKb.editor,
);

/**
 * @param {string} what
 * @param {Set<string>} files
 * @param {number} limitKb
 */
function reportSize(what, files, limitKb) {
  let bytes = 0;
  for (const file of files) bytes += gzipSync(readFileSync(join(site, file))).length;
  const kb = bytes / 1000;
  const verdict = kb < limitKb ? 'within' : 'OVER';
  process.stdout.write(
    `${what}: ${kb.toFixed(1)} kB of JavaScript, gzipped, in ${files.size} files; ${verdict} the limit of ${limitKb} kB.\n`,
  );
  if (kb >= limitKb) process.exitCode = 1;
}

/**
 * @param {string} wanted a chunk's name
 * @returns {string[]} its file and all that this imports statically
 */
function withImports(wanted) {
  /** @type {Map<string, string>} */
  const found = new Map();
  const add = (/** @type {string} */ name) => {
    if (found.has(name)) return;
    const chunk = manifest[name];
    if (chunk === undefined) throw new Error(`Vite's manifest doesn't have ${name}.`);
    found.set(name, chunk.file);
    for (const imported of chunk.imports ?? []) add(imported);
  };
  const start = Object.keys(manifest).find((key) => manifest[key]?.name === wanted);
  if (start === undefined) throw new Error(`The build has no chunk "${wanted}": whatever took its place belongs into tools/size.mjs.`);
  add(start);
  return [...found.values()];
}

/**
 * @param {string} name of a worker, which Vite's manifest doesn't list
 * @returns {string[]} its script and what that imports statically
 */
function workerFiles(name) {
  const files = readdirSync(join(site, 'assets')).filter((file) => file.startsWith(`${name}-`));
  if (files.length !== 1) throw new Error(`The build has ${files.length} scripts of ${name}, not one.`);
  const found = new Set(files);
  for (const file of found) {
    const text = readFileSync(join(site, 'assets', file), 'utf8');
    for (const [, imported = ''] of text.matchAll(/\b(?:from|import)\s*["'`]\.\/([^"'`]+)["'`]/g)) found.add(imported);
  }
  return [...found].map((file) => join('assets', file));
}
