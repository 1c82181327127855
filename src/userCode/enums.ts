/** Translates a TypeScript enum to JavaScript. */
import type { Node, TSEnumDeclaration } from '@babel/types';
import { childSyntaxNodesOf, identifierNameOf } from './scopes.ts';

function variablesIn(node: Node): string[] {
  if (node.type === 'Identifier') return [node.name];
  return (node.type === 'MemberExpression' && !node.computed ? [node.object] : childSyntaxNodesOf(node)).flatMap(variablesIn);
}

/** Returns the members that an initializer refers to. Only these become variables, since another may be named like a keyword. */
export function referencedEnumMembers({ body: { members } }: TSEnumDeclaration): Node[] {
  const used = members.flatMap(({ initializer }) => (initializer ? variablesIn(initializer) : []));
  return members.map(({ id }) => id).filter((id) => used.includes(identifierNameOf(id)));
}

/** Returns the declaration of an object that maps each name to its value, and each numeric value back to its name. */
export function emitEnum(node: TSEnumDeclaration, emit: (node: Node) => string): string {
  const referenced = referencedEnumMembers(node);
  const statements = node.body.members.map(({ id, initializer }) => {
    const name = identifierNameOf(id);
    const variable = referenced.includes(id) ? `var ${name}=` : '';
    const key = JSON.stringify(name);
    return `${variable}$$last=$$enum[${key}]=${initializer ? emit(initializer) : '$$last+1'};if(typeof $$last==="number")$$enum[$$last]=${key};`;
  });
  return `const ${node.id.name}=((${node.id.name},$$last)=>{const $$enum=${node.id.name};${statements.join('')}return $$enum})({},-1)`;
}
