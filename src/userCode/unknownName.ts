/** Suggests what the user meant by a name that isn't declared. */
import { findClosestSpelling } from '../base/spelling.ts';
import type { DiagnosticWithoutLine } from './runtimeChecks.ts';
import { ALLOWED_GLOBALS, type LexicalScope } from './scopes.ts';

const isHandlerName = (name: string): boolean => /^on[A-Z]/.test(name);

/** Returns the diagnostic for `name`. `following` is the source after it, and `scopes` begins with the top level. */
export function diagnoseUnknownName(name: string, following: string, scopes: readonly LexicalScope[]): DiagnosticWithoutLine {
  if (/^(?:min|max|floor|ceil|round|abs)$/.test(name)) return { kind: 'unknownName', name, near: `Math.${name}` };
  // `message` and `command` are spelt almost like their handlers, but stand for values.
  const mayBeHandler = /^on/i.test(name) || /^\s*\(/.test(following);
  const declared = scopes.flatMap((scope) => [...scope.keys()]).filter((each) => mayBeHandler || !isHandlerName(each));
  const near = findClosestSpelling(name, [...declared.reverse(), ...ALLOWED_GLOBALS, 'null', 'true', 'false']);
  // A field that is only read may already be a variable, as with a destructured parameter.
  const [access = '', field = ''] = /^\??\.(\w+)\b(?!\s*(?:[-+]?=(?!=)|\+\+|--))/.exec(following) ?? [];
  const isVariable = near === null && scopes.slice(1).some((scope) => scope.has(field));
  return isVariable ? { kind: 'unknownName', name: name + access, near: field } : { kind: 'unknownName', name, near };
}
