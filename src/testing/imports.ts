// Extracts what the architecture rules need from a source file, using TypeScript's parser: imports of every kind, worker URLs
// such as `new URL('./x.ts', import.meta.url)`, uses of restricted globals, and exported types.

import ts from 'typescript';

/** How one file refers to another. `url` means that the file is started or loaded by URL rather than imported. */
export type ImportKind = 'value' | 'type' | 'dynamic' | 'url';

export interface ImportEdge {
  readonly kind: ImportKind;
  /** The specifier as written: a relative path or a package name. */
  readonly specifier: string;
  readonly line: number;
}

export interface GlobalVariableUse {
  readonly word: string;
  readonly line: number;
}

export interface SourceImportsAndGlobals {
  readonly edges: readonly ImportEdge[];
  /** Uses of the requested global names. A name that the file imports or declares itself doesn't count. */
  readonly globalUses: readonly GlobalVariableUse[];
  /** The lines that use `import.meta.glob`, whose targets can't be determined from the source. */
  readonly globs: readonly number[];
  /** The interfaces, type aliases and classes that the file exports. */
  readonly types: readonly ExportedType[];
  /** Whether the file only re-exports from other files. */
  readonly isBarrel: boolean;
}

export interface ExportedType {
  readonly name: string;
  readonly line: number;
}

/**
 * Parses one source file.
 * @param path only its extension matters: `.tsx` is parsed with JSX
 * @param words the global names whose uses are reported
 */
export function parseImportsAndGlobals(path: string, text: string, words: ReadonlySet<string>): SourceImportsAndGlobals {
  const kind = path.endsWith('x') ? ts.ScriptKind.TSX : ts.ScriptKind.TS;
  const file = ts.createSourceFile(
    path,
    text,
    { languageVersion: ts.ScriptTarget.Latest, jsDocParsingMode: ts.JSDocParsingMode.ParseNone },
    true,
    kind,
  );
  const edges: ImportEdge[] = [];
  const globalUses: GlobalVariableUse[] = [];
  const globs: number[] = [];
  const declared = new Set<string>();

  const lineOf = (node: ts.Node): number => file.getLineAndCharacterOfPosition(node.getStart(file)).line + 1;
  const addEdge = (kind: ImportKind, specifier: ts.Node | undefined): void => {
    if (specifier !== undefined && ts.isStringLiteralLike(specifier)) {
      // With this query, Vite imports only the URL of a worker's script.
      const target = specifier.text.replace(/\?worker&url$/, '');
      edges.push({ kind: target === specifier.text ? kind : 'url', specifier: target, line: lineOf(specifier) });
    }
  };

  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node)) addEdge(isTypeImport(node) ? 'type' : 'value', node.moduleSpecifier);
    if (ts.isExportDeclaration(node)) addEdge(isTypeExport(node) ? 'type' : 'value', node.moduleSpecifier);
    if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) addEdge('type', node.argument.literal);
    if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      addEdge('dynamic', node.arguments[0]);
    }
    if (isUrlOfModule(node)) addEdge('url', node.arguments?.[0]);
    if (ts.isPropertyAccessExpression(node) && node.name.text === 'glob' && ts.isMetaProperty(node.expression)) {
      globs.push(lineOf(node));
    }
    if (ts.isIdentifier(node) && words.has(node.text)) {
      if (isDeclaredBy(node)) declared.add(node.text);
      else if (isUse(node)) globalUses.push({ word: node.text, line: lineOf(node) });
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return {
    edges,
    globalUses: globalUses.filter(({ word }) => !declared.has(word)),
    globs,
    types: exportedTypes(file).map((name) => ({ name: name.text, line: lineOf(name) })),
    isBarrel: file.statements.some(ts.isExportDeclaration) && file.statements.every(isImportOrReexport),
  };
}

function isTypeImport({ importClause }: ts.ImportDeclaration): boolean {
  if (importClause === undefined) return false;
  if (importClause.phaseModifier === ts.SyntaxKind.TypeKeyword) return true;
  const { name, namedBindings } = importClause;
  if (name !== undefined || namedBindings === undefined || !ts.isNamedImports(namedBindings)) return false;
  return namedBindings.elements.length > 0 && namedBindings.elements.every(({ isTypeOnly }) => isTypeOnly);
}

function isTypeExport({ isTypeOnly, exportClause }: ts.ExportDeclaration): boolean {
  if (isTypeOnly || exportClause === undefined || !ts.isNamedExports(exportClause)) return isTypeOnly;
  return exportClause.elements.length > 0 && exportClause.elements.every((element) => element.isTypeOnly);
}

/** Returns the names of the types that are exported, either at their declaration or in an export list. */
function exportedTypes({ statements }: ts.SourceFile): ts.Identifier[] {
  const listed = new Set<string>();
  for (const statement of statements) {
    if (!ts.isExportDeclaration(statement) || statement.moduleSpecifier !== undefined) continue;
    if (statement.exportClause === undefined || !ts.isNamedExports(statement.exportClause)) continue;
    for (const { name, propertyName = name } of statement.exportClause.elements) listed.add(propertyName.text);
  }
  return statements.flatMap((statement) => {
    const declares = ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement) || ts.isClassDeclaration(statement);
    if (!declares || statement.name === undefined) return [];
    const isExported = statement.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword) === true;
    return isExported || listed.has(statement.name.text) ? [statement.name] : [];
  });
}

/** Checks whether a node has the form `new URL('…', import.meta.url)`. */
function isUrlOfModule(node: ts.Node): node is ts.NewExpression {
  if (!ts.isNewExpression(node) || !ts.isIdentifier(node.expression) || node.expression.text !== 'URL') return false;
  const base = node.arguments?.[1];
  return base !== undefined && ts.isPropertyAccessExpression(base) && ts.isMetaProperty(base.expression);
}

/** Checks whether this identifier declares or imports the name, and so shadows the global. */
function isDeclaredBy(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isImportSpecifier(parent) || ts.isImportClause(parent) || ts.isNamespaceImport(parent)) return true;
  const declares =
    ts.isVariableDeclaration(parent) ||
    ts.isParameter(parent) ||
    ts.isFunctionDeclaration(parent) ||
    ts.isClassDeclaration(parent) ||
    ts.isInterfaceDeclaration(parent) ||
    ts.isTypeAliasDeclaration(parent);
  return declares && parent.name === node;
}

/** Checks whether this identifier refers to a value or type, rather than merely naming a member. */
function isUse(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent) && parent.name === node) {
    return ts.isIdentifier(parent.expression) && ['globalThis', 'self', 'window'].includes(parent.expression.text);
  }
  const isMemberName =
    ts.isPropertyAssignment(parent) ||
    ts.isPropertySignature(parent) ||
    ts.isPropertyDeclaration(parent) ||
    ts.isMethodDeclaration(parent) ||
    ts.isMethodSignature(parent) ||
    ts.isEnumMember(parent) ||
    ts.isJsxAttribute(parent);
  if (isMemberName && parent.name === node) return false;
  return !ts.isExportSpecifier(parent) && !ts.isBindingElement(parent);
}

function isImportOrReexport(statement: ts.Statement): boolean {
  return ts.isImportDeclaration(statement) || ts.isExportDeclaration(statement);
}
