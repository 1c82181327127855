/**
 * Expands file patterns and removes single quotes, as a Unix shell would. Windows needs this: neither cmd nor PowerShell expands
 * `logs/*.log`, and cmd doesn't treat single quotes as quotes.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { posix, resolve, win32 } from 'node:path';

/** Options that take free text. Their values are never file patterns, and quotes that a Unix shell has left in them are intentional. */
const TEXT_OPTIONS = ['--exec', '--expression'];

/**
 * Removes single quotes around arguments, and replaces each pattern by the files that it matches. The name of an existing file is never
 * changed, and a pattern without a match stays, so that the command can say that there is no such file.
 * @param folder where relative names begin
 */
export function expandGlobArguments(args: readonly string[], folder: string, platform = process.platform): string[] {
  const isWindows = platform === 'win32';
  const expanded: string[] = [];
  for (let at = 0; at < args.length; at += 1) {
    const given = args[at] ?? '';
    const isText = TEXT_OPTIONS.some((option) => args[at - 1] === option || given.startsWith(`${option}=`));
    const quoted = (isText && !isWindows) || existsSync(resolve(folder, given)) ? null : quotedAt(args, at);
    const argument = quoted?.text ?? given;
    at = quoted?.last ?? at;
    const isPattern = !isText && !argument.startsWith('-') && /[*?]/.test(argument) && !existsSync(resolve(folder, argument));
    const matches = isPattern ? filesMatching(argument, folder, isWindows) : [];
    for (const each of matches.length === 0 ? [argument] : matches) expanded.push(each);
  }
  return expanded;
}

/** Rejoins the quoted text that starts in `args[first]`, as in `'#v1…'` or `--from='10:00'`, which cmd has split at every space. */
function quotedAt(args: readonly string[], first: number): { readonly text: string; readonly last: number } | null {
  const [, option = '', start] = /^(--[\w-]+=)?'(.*)$/s.exec(args[first] ?? '') ?? [];
  if (start === undefined) return null;
  const words = [start, ...args.slice(first + 1)];
  const end = words.findIndex((word) => word.includes("'"));
  const text = words.slice(0, end + 1).join(' ');
  return end >= 0 && text.indexOf("'") === text.length - 1 ? { text: option + text.slice(0, -1), last: first + end } : null;
}

/** `*` and `?` match within a name, but not the dot of a hidden file; `**` matches any depth of folders. Sorted by name. */
function filesMatching(pattern: string, folder: string, isWindows: boolean): string[] {
  const { root } = (isWindows ? win32 : posix).parse(pattern);
  const parts = pattern.slice(root.length).split(isWindows ? /[\\/]+/ : /\/+/);
  const entriesIn = (path: string) => orElse(() => readdirSync(resolve(folder, path), { withFileTypes: true }), []);
  // Links to folders aren't followed, because they can form a cycle.
  const foldersFrom = (path: string): string[] => [
    path,
    ...entriesIn(path).flatMap((entry) => (entry.isDirectory() && !entry.name.startsWith('.') ? foldersFrom(`${path}${entry.name}/`) : [])),
  ];
  let paths = [root];
  for (const [i, part] of parts.entries()) {
    const slash = i < parts.length - 1 ? '/' : '';
    if (part === '**' && slash !== '') paths = paths.flatMap(foldersFrom);
    else if (/[*?]/.test(part)) {
      const shape = nameShape(part, isWindows);
      paths = paths.flatMap((path) => entriesIn(path).flatMap(({ name }) => (shape.test(name) ? [path + name + slash] : [])));
    } else paths = paths.map((path) => path + part + slash);
  }
  return [...new Set(paths)]
    .filter((path) => path !== '' && orElse(() => statSync(resolve(folder, path)).isDirectory() || !path.endsWith('/'), false))
    .toSorted()
    .map((path) => (path.startsWith('-') ? `./${path}` : path));
}

function nameShape(part: string, ignoresCase: boolean): RegExp {
  const source = part.replaceAll(/\*+|\?|[^*?]+/g, (piece) => (piece === '?' ? '.' : piece.startsWith('*') ? '.*' : RegExp.escape(piece)));
  return new RegExp(`^${part.startsWith('.') ? '' : String.raw`(?!\.)`}${source}$`, ignoresCase ? 'isu' : 'su');
}

/** Returns a fallback if the file operation throws, so that a missing or unreadable path matches nothing. */
function orElse<T>(look: () => T, otherwise: T): T {
  try {
    return look();
  } catch {
    return otherwise;
  }
}
