/**
 * Counts awkward phrases in all user-visible text and documentation. Each phrase has a limit, which may only be lowered. Also checks
 * that the page, its lessons, its stories and the command line use one name for each thing.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync, Visitor } from 'oxc-parser';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

const habits: readonly (readonly [habit: string, pattern: RegExp, left: number])[] = [
  ['“Who waits gets the answer”, for a node that waits', /[.:;] Who [a-z]+ [^?.]{3,120}[.,;]/g, 0],
  ['“so many”, “so long” for a number', /\bso (?:many|long)\b/gi, 0],
  ['a verdict tacked on behind', /that’s (?:right|true)\b/g, 0],
  ['“leads on”, “waits on”', /\b(?:leads?|led|waits?) on\b/g, 0],
  ['“what becomes of”', /\bwhat becomes? of\b/gi, 0],
  ['“takes itself for”', /\btakes? (?:itself|it) for\b/g, 0],
  ['“anew”, “seldom”', /\b(?:anew|seldom)\b/gi, 0],
  ['“is to become”, for what was asked', /\b(?:is|are) to (?:become|follow|hand|have|leave|replace)\b/g, 0],
  ['“takes a term over”, for switching to it', /\btakes? it over\b/g, 0],
  ['“nobody”, where it is a node or the leader', /\bnobody\b/gi, 22],
];

/** All user-visible text: the page's strings, scenarios, lessons and documentation. */
const texts = ['src/i18n/en', 'src/scenarios', 'docs', 'README.md'].flatMap(filesUnder).map(
  // Comments aren't user-visible.
  (path) => read(path).replace(/\/\*[^]*?\*\/|^\s*\/\/.*$/gm, ''),
);

function filesUnder(path: string): string[] {
  if (statSync(join(root, path)).isDirectory()) return readdirSync(join(root, path)).flatMap((name) => filesUnder(`${path}/${name}`));
  return /\.(?:ts|json|md)$/.test(path) && !/\.test(?:kit)?\.ts$|schema\.json$/.test(path) ? [path] : [];
}

function read(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

test.each(habits)('the phrase %s stays within its limit', (_, pattern, left) => {
  const found = texts.flatMap((text) => text.match(pattern) ?? []);
  expect(found.length, found.slice(0, 30).join('\n')).toBeLessThanOrEqual(left);
});

/** Files in which an "answer" is what a student or an experiment gives. */
const QUIZZES = /\/(?:appWords|editorWords|experimentPage|exploreWords|homework|homeworkWords|teachingWords|writeRaftWords)\.ts$/;

/** Each row has the word to use, the words that it replaced, and the files in which those have another sense. */
const vocabulary: readonly (readonly [word: string, replaced: RegExp, except?: RegExp])[] = [
  ['node', /\b(?:servers?|computers?)\b(?! (?:is|are) about to)/i, /bugs\/zoo|systemAdvice/],
  ['up', /\brunning (?:nodes?|members?)\b/i],
  ['frozen', /(?<!Playback |Your run )\bis paused|\b(?:are|was|it’s) paused|: paused|^paused[: ]|\bst(?:ood|ands?) still|standstill/],
  ['Freeze', /^Pause(?: or resume|$)|\b(?:that|it|process) (?:only )?pauses\b/, /playButtonWords/],
  ['down', /\b(?:is|are|a) (?:crashed|dead)\b|\(crashed\)|, crashed$/],
  ['Crash', /\bkill(?:s|ed)?\b(?! -9)/i],
  ['Partition the network', /\bCut the network|\bnetwork (?:has )?splits?\b|\bsplit network/i],
  ['Heal the network', /\bheal (?:all|every|the cut)\b/i],
  ['Cut links', /^Slice\b/],
  ['Write', /^Send(?: to| a command.*| another request)?$/, /shareWords/],
  ['x = pear', /\b[a-z]=\w|\bset \S+=|←/],
  ['got OK', /\bhear[sd]? “?(?:OK|done)\b/],
  ['times out in', /\btimeout in [\d…]|\bwaits … ms/],
  ['reply', /acknowledgement|(?:\b(?:an|the|no|its|their|one|every|each|old|late|first|same)|’s) answers?\b/i, QUIZZES],
  ['starts an election', /\bstands? (?:for election|again|in (?:the|a) (?:next |later )?term)/],
  ['Data', /dictionar/i],
  ['property', /invariant/i],
  ['Terminals and files', /^Consoles?$/],
  ['Metrics', /^Figures$/],
  ['Start', /^Begin\b/],
  ['Back to now', /^Newest$|newest moment/],
  ['Learn', /^Course$/],
  ['Experiments', /Ask with numbers/i],
  ['Fuzz test', /^Hunt\b/],
  ['Known bugs', /(?<!--)\bzoo\b/i],
  ['Comparisons', /^Side by side/],
];

/** Returns the string literals of a source file, with "…" for each placeholder. */
function stringsInSource(path: string): string[] {
  // Find has to accept the replaced words, and scenario results have to keep them.
  const source = read(path).replace(/\btyped: \[[^\]]*\]|\bstable: '[^']*'/g, 'skipped: []');
  const strings: string[] = [];
  new Visitor({
    Literal: ({ value }) => {
      if (typeof value === 'string') strings.push(value);
    },
    TemplateLiteral: ({ quasis }) => void strings.push(quasis.map(({ value }) => value.raw).join('…')),
  }).visit(parseSync(path, source).program);
  return strings;
}

function stringsInJson(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  // A lesson refers to its runs by names that the page doesn't show.
  return Object.entries(value ?? {}).flatMap(([key, each]) => (key === 'run' ? [] : stringsInJson(each)));
}

const pageTexts = [
  ...['src/i18n/en', 'src/raft/ruleDescriptions.ts', 'src/checking/invariants.ts', 'src/bugs/zoo.ts', 'src/ui/app/driving']
    .concat('src/cli/commands', 'src/cli/fuzz', 'src/cli/reports', 'src/scenarios/decode')
    .flatMap(filesUnder)
    .filter((path) => !path.endsWith('.md')),
  ...filesUnder('src/scenarios').filter((path) => path.endsWith('.json')),
].flatMap((path) =>
  (path.endsWith('.json') ? stringsInJson(JSON.parse(read(path))) : stringsInSource(path))
    // A single lower-case word is usually an identifier, such as the status `paused`.
    .filter((text) => !/^[a-z.][\w./-]*$/.test(text))
    .map((text) => ({ path, text })),
);

test.each(vocabulary.map(([word, replaced, except]) => ({ word, replaced, except })))('the UI term is $word', ({ replaced, except }) => {
  const found = pageTexts.filter(({ path, text }) => replaced.test(text) && except?.test(path) !== true);
  expect(found.map(({ path, text }) => `${path}: ${text}`)).toEqual([]);
});
