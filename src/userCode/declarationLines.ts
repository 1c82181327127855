/** Finds where user source declares its top-level names, for diagnostics that arise outside any statement. */
import type { Program } from '@babel/types';
import { childSyntaxNodesOf, identifierNameOf, stripParensAndCasts, syntaxNodeStartLine } from './scopes.ts';

/** Returns the line of each top-level function and variable, and of each field of `persistentState` and `volatileState`. */
export function findDeclarationLines(tree: Program): Map<string, number> {
  const lines = new Map<string, number>();
  for (const statement of tree.body) {
    const declaration = 'declaration' in statement ? (statement.declaration ?? statement) : statement;
    if (declaration.type === 'FunctionDeclaration' && declaration.id) lines.set(declaration.id.name, syntaxNodeStartLine(declaration));
    if (declaration.type !== 'VariableDeclaration') continue;
    for (const { id, init } of declaration.declarations) {
      lines.set(identifierNameOf(id), syntaxNodeStartLine(id));
      if (!init || !/^(persistent|volatile)State$/.test(identifierNameOf(id))) continue;
      for (const field of childSyntaxNodesOf(stripParensAndCasts(init)))
        if (field.type === 'ObjectProperty') lines.set(identifierNameOf(field.key), syntaxNodeStartLine(field));
    }
  }
  return lines;
}
