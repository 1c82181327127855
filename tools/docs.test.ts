/**
 * Checks the documentation and comments against the code: the files, headings, counts and lists that they mention must exist and
 * be current.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, matchesGlob, posix } from 'node:path';
import { expect, it } from 'vitest';
import { bugZoo } from '../src/bugs/zoo.ts';
import { invariants } from '../src/checking/invariants.ts';
import { challengeLessons, courseLessons } from '../src/scenarios/course.ts';
import { comparisonPresets } from '../src/scenarios/comparisons.ts';
import { libraryScenarios } from '../src/scenarios/library.ts';
import { root } from './bootstrap.mjs';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const raft = read('docs/learn/raft-algorithm.md');

const files = ['docs', 'e2e', 'src', 'tools'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
);
const documents = [...readdirSync(root), ...files].filter((path) => path.endsWith('.md'));

const linksIn = (text: string): string[] => [...text.matchAll(/\]\(([^)#:\s]+)(?:#[^)\s]*)?\)/g)].map(([, path = '']) => path);

/** Returns a document's link targets and inline paths, such as `trace/run.ts` or `decode/`. Code blocks are skipped. */
function pathsIn(text: string): string[] {
  const prose = text.replace(/^```[^]*?^```/gm, '').replace(/^ {4}.*$/gm, '');
  const named = [...prose.matchAll(/`((?:\.\.\/)*\w[\w.-]*(?:\/[\w.-]+)*\/?)`/g)].map(([, path = '']) => path);
  return [
    ...linksIn(prose),
    ...named.filter((path) => /^(src|docs|tools|e2e)\//.test(path) || path.endsWith('/') || /\.(tsx?|mjs|json|md|html|css)$/.test(path)),
  ];
}

/** Outputs of builds and tests, which a fresh clone doesn't have. */
const made = ['dist/', 'lib/', 'embed.html', 'sandbox.html', 'node_modules/.cache/raft-playground/e2e-results/'];
const isThere = (path: string): boolean => existsSync(join(root, path));

it.each(documents)('%s mentions only files that exist', (document) => {
  const paths = pathsIn(read(document)).filter((path) => !made.includes(path));
  const here = [dirname(document), '.', 'src'];
  // A path may be relative to another folder that the document mentions.
  const named = paths.flatMap((path) => here.map((folder) => join(folder, path))).filter(isThere);
  const folders = named.map((path) => (/\.\w+$/.test(path) ? dirname(path) : path));
  expect(paths.filter((path) => ![...here, ...folders].some((folder) => isThere(join(folder, path))))).toEqual([]);
});

it('documents in the npm package link only to files that the package contains', () => {
  const { files: patterns } = JSON.parse(read('package.json')) as { readonly files: readonly string[] };
  const isPacked = (path: string): boolean => patterns.some((pattern) => matchesGlob(path, pattern) || path.startsWith(`${pattern}/`));
  const linked = documents
    .filter(isPacked)
    .flatMap((document) => linksIn(read(document)).map((link) => posix.join(posix.dirname(document), link)));
  expect(linked).toContain('src/raft/rules.ts');
  expect(linked.filter((path) => !isPacked(path))).toEqual([]);
});

it('comments mention only files that exist', () => {
  const names = new Set([...readdirSync(root), ...files].map((path) => basename(path)));
  const lost = files
    .filter((path) => /\.(tsx?|mjs)$/.test(path))
    .flatMap((path) => {
      const comments = read(path).match(/\/\*\*[^]*?\*\/|^\s*\/\/.*$/gm) ?? [];
      const named = comments.join('\n').match(/(?<![\w.*/'-])[\w./-]*\w\.(?:tsx?|mjs|md)\b/g) ?? [];
      return named
        .filter(
          (name) =>
            !(name.includes('/')
              ? ['', 'src', 'src/ui', 'src/session', dirname(path)].some((folder) => isThere(join(folder, name)))
              : names.has(name)),
        )
        .map((name) => `${path}: ${name}`);
    });
  expect(lost).toEqual([]);
});

it('anchor links point to existing headings', () => {
  const anchorsOf = (path: string): string[] =>
    [...read(path).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
      heading
        .toLowerCase()
        .replace(/[^\p{L}\p{N}_ -]/gu, '')
        .replaceAll(' ', '-'),
    );
  const lost = documents.flatMap((document) =>
    [...read(document).matchAll(/\]\(([^)#:\s]*)#([^)\s]+)\)/g)]
      .filter(([, path = '', anchor = '']) => !anchorsOf(path === '' ? document : join(dirname(document), path)).includes(anchor))
      .map(([link]) => `${document}: ${link}`),
  );
  expect(lost).toEqual([]);
});

it('every command that installs from git has the option that npm 12 needs', () => {
  const commands = documents.flatMap((document) => read(document).match(/\bnp[mx] .*git\+ADDRESS/g) ?? []);
  expect(commands.length).toBeGreaterThan(0);
  expect(commands.filter((command) => !command.includes(command.includes('npm pack') ? '--allow-git=all' : '--allow-git=root'))).toEqual(
    [],
  );
});

it('the counts in README.md and docs/learn/using-the-page.md are up to date', () => {
  const textOf = (path: string): string => read(path).replace(/\s+/g, ' ');
  const runs = libraryScenarios.length + bugZoo.length + comparisonPresets.length;
  const readme = textOf('README.md');
  for (const count of [
    `${courseLessons.length} short lessons`,
    `${runs} stories`,
    `${bugZoo.length} bugs`,
    `${invariants.length} invariants`,
  ])
    expect(readme).toContain(count);
  const page = textOf('docs/learn/using-the-page.md');
  for (const count of [
    `${courseLessons.length} lessons`,
    `${runs} runs`,
    `${bugZoo.length} bugs`,
    `${challengeLessons.length} challenges`,
    `${comparisonPresets.length} comparisons`,
    `${invariants.length} properties`,
  ]) {
    expect(page).toContain(count);
  }
});

it('the table of known bugs in docs/learn/raft-algorithm.md is up to date', () => {
  const rows = raft.split('\n').filter((line) => /^\| \d+ \|/.test(line));
  expect(rows).toEqual(
    bugZoo.map(
      ({ number, name, does, rule, breaks, seenIn }) => `| ${number} | \`${name}\` | ${does} | \`${rule}\` | ${breaks} | ${seenIn} |`,
    ),
  );
});

it('docs/learn/raft-algorithm.md lists the invariants by their names', () => {
  const listed = [...raft.matchAll(/^(\d+)\. \*\*(.+?)\*\*:/gm)].map(([, number, name]) => [Number(number), name]);
  expect(listed).toEqual(invariants.map(({ number, property }) => [number, property]));
});

it('the example script in docs/teach/embedding.md matches the one in docs/embed.html', () => {
  const scriptOf = (file: string) => {
    const [, script = file] = /<script>([^]*?)<\/script>/.exec(read(`docs/${file}`)) ?? [];
    return script.split('\n').map((line) => line.trim());
  };
  expect(scriptOf('teach/embedding.md')).toEqual(scriptOf('embed.html'));
});
