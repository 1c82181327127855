/** Splits a source into its top-level declarations, and replaces or locates them by name. */
import { parser } from '@lezer/javascript';
import { memoizeByText } from '../../base/memoizeByText.ts';

/** The source of top-level declarations by name, in source order. Each includes the comment above it. */
export type DeclarationsByName = Readonly<Record<string, string>>;

interface DeclarationRange {
  readonly from: number;
  readonly to: number;
  /** The offset at which a function's body opens, or null if the declaration isn't a function. */
  readonly body: number | null;
}

const typeScriptParser = parser.configure({ dialect: 'ts' });

/** Cached, because every step of the course is assembled from the same few sources. */
export const findDeclarationRanges = memoizeByText(32, parseDeclarationRanges);

function parseDeclarationRanges(source: string): ReadonlyMap<string, DeclarationRange> {
  const found = new Map<string, DeclarationRange>();
  let comment: { from: number; to: number } | null = null;
  const touches = (from: number): boolean => comment !== null && /^[ \t]*\n?[ \t]*$/.test(source.slice(comment.to, from));
  for (let node = typeScriptParser.parse(source).topNode.firstChild; node !== null; node = node.nextSibling) {
    const from: number = comment !== null && touches(node.from) ? comment.from : node.from;
    const isOwnLine = node.from === 0 || source[node.from - 1] === '\n';
    comment = node.name.endsWith('Comment') && isOwnLine ? { from, to: node.to } : null;
    const declaration = node.name === 'ExportDeclaration' ? (node.lastChild ?? node) : node;
    const name = declaration.getChild('VariableDefinition') ?? declaration.getChild('TypeDefinition');
    if (name !== null)
      found.set(source.slice(name.from, name.to), { from, to: node.to, body: declaration.getChild('Block')?.from ?? null });
  }
  return found;
}

/** Splits a source into its top-level declarations. It tolerates syntax errors. */
export function splitDeclarations(source: string): DeclarationsByName {
  return Object.fromEntries([...findDeclarationRanges(source)].map(([name, { from, to }]) => [name, source.slice(from, to)]));
}

/**
 * Returns the source with each given declaration replacing the one of the same name. A new declaration is inserted before the
 * next one in `declarations` that already exists, or else at the end.
 */
export function replaceDeclarations(source: string, declarations: DeclarationsByName): string {
  const places = findDeclarationRanges(source);
  const edits: { from: number; to: number; put: string }[] = [];
  let fresh = '';
  for (const [name, declaration] of Object.entries(declarations)) {
    const place = places.get(name);
    if (place === undefined) fresh += `${declaration}\n\n`;
    else {
      edits.push({ ...place, put: fresh + declaration });
      fresh = '';
    }
  }
  const edited = edits.sort((a, b) => b.from - a.from).reduce((all, { from, to, put }) => all.slice(0, from) + put + all.slice(to), source);
  return fresh === '' ? edited : `${edited.trimEnd()}\n\n${fresh.trimEnd()}\n`;
}

export function filterDeclarations(declarations: DeclarationsByName, keeps: (name: string, source: string) => boolean): DeclarationsByName {
  return Object.fromEntries(Object.entries(declarations).filter(([name, source]) => keeps(name, source)));
}

/** Returns the first and last line (1-based) of each named declaration, including its comment. Unknown names are left out. */
export function declarationLineRanges(source: string, names: readonly string[]): readonly (readonly [from: number, to: number])[] {
  const places = findDeclarationRanges(source);
  const line = (at: number): number => source.slice(0, at).split('\n').length;
  return names.flatMap((name) => {
    const place = places.get(name);
    return place === undefined ? [] : [[line(place.from), line(place.to)] as const];
  });
}

/** Removes all comments and white space, so that two sources can be compared by their code alone. */
export function stripCommentsAndSpace(source: string): string {
  let [bare, at] = ['', 0];
  typeScriptParser.parse(source).iterate({
    enter: ({ name, from, to }) => {
      if (!name.endsWith('Comment')) return;
      bare += source.slice(at, from);
      at = to;
    },
  });
  return (bare + source.slice(at)).replaceAll(/\s+/g, '');
}
