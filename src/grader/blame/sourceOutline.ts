/** Lists the named functions and top-level declarations of a user's source, to tell which one a line belongs to. */
import type { Node } from '@babel/types';
import { loadUserSourceCached } from '../../userCode/loadCode.ts';
import { childSyntaxNodesOf, syntaxNodeStartLine, identifierNameOf } from '../../userCode/scopes.ts';

/** A function, a method or a top-level variable, with its first and last line, counted from 1. */
export interface SourceSection {
  readonly name: string;
  readonly line: number;
  readonly lastLine: number;
}

export interface SourceOutline {
  /** The sections in source order. One that contains others comes before them. */
  readonly sections: readonly SourceSection[];
  /** Returns the innermost section that contains the line. */
  at(line: number): SourceSection | undefined;
}

function sectionNameOf(node: Node, isTopLevel: boolean): string {
  if (node.type === 'FunctionDeclaration') return node.id?.name ?? '';
  if (node.type === 'ClassMethod' || node.type === 'ObjectMethod') return identifierNameOf(node.key);
  return node.type === 'VariableDeclarator' && isTopLevel ? identifierNameOf(node.id) : '';
}

/**
 * Returns the outline of a source.
 * @throws UserCodeError if the source doesn't load
 */
export function outlineOfSource(source: string): SourceOutline {
  const sections: SourceSection[] = [];
  const visit = (node: Node, isTopLevel: boolean): void => {
    const name = sectionNameOf(node, isTopLevel);
    if (name !== '') sections.push({ name, line: syntaxNodeStartLine(node), lastLine: node.loc?.end.line ?? 0 });
    for (const child of childSyntaxNodesOf(node)) visit(child, isTopLevel && /^(Program|Export|VariableDeclaration)/.test(node.type));
  };
  visit(loadUserSourceCached(source).tree, true);
  return { sections, at: (line) => sections.findLast((each) => each.line <= line && line <= each.lastLine) };
}
