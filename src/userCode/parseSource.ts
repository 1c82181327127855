/**
 * Parses user source, in JavaScript or TypeScript, into a syntax tree. A syntax error is reported where a person would fix it,
 * which is often before the point at which the parser gave up.
 */
import { parse, type ParseError } from '@babel/parser';
import type { Program } from '@babel/types';
import type { Diagnostic, SyntaxErrorKind } from '../trace/userCodeReport.ts';
import { CODE_MAX } from '../trace/inputLimits.ts';
import { UserCodeError } from './runtimeChecks.ts';

/**
 * Parses user source. Also returns the normalised `source` to which the tree's positions refer; it has the same line numbers as
 * the input.
 * @throws UserCodeError if the source is too long or has a syntax error
 */
export function parseUserSource(text: string): { readonly source: string; readonly tree: Program } {
  if (text.length > CODE_MAX) throw new UserCodeError({ kind: 'tooLarge', length: text.length, most: CODE_MAX, line: null });
  const source = stripCodeFence(text.replace(/\r\n?/g, '\n').replace(/^\uFEFF/, ''));
  let furthest: ParseError | null = null;
  // Try JavaScript first, because TypeScript reads `a < b > (c)` as a generic call.
  for (const plugins of [[], ['typescript' as const]]) {
    try {
      const options = { sourceType: 'module', plugins, attachComment: false, createParenthesizedExpressions: true } as const;
      return { source, tree: parse(source, options).program };
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw new UserCodeError({ kind: 'threw', says: 'The text is nested too deeply.', line: null });
      if (furthest === null || (error as ParseError).pos >= furthest.pos) furthest = error as ParseError;
    }
  }
  throw new UserCodeError(syntaxDiagnostic(source, furthest as ParseError));
}

/**
 * Blanks the Markdown code fence, and the prose around it, in code that was pasted from a chat or from notes. Line numbers are
 * preserved.
 */
function stripCodeFence(text: string): string {
  const lines = text.split('\n');
  const fences = lines.flatMap((line, at) => (/^(```|~~~)[\w`~]*\s*$/.test(line) ? [at] : []));
  const [open, close = lines.length] = fences;
  return open === undefined ? text : lines.map((line, at) => (at > open && at < close ? line : '')).join('\n');
}

const PROBLEM_BY_REASON_CODE: Readonly<Record<string, SyntaxErrorKind>> = {
  UnterminatedString: 'openText',
  UnterminatedTemplate: 'openText',
  UnterminatedComment: 'openComment',
  VarRedeclaration: 'declaredTwice',
  DuplicateExport: 'declaredTwice',
  ParamDupe: 'declaredTwice',
  InvalidOrUnexpectedToken: 'strangeCharacter',
  InvalidLhs: 'notAssignable',
  InvalidLhsOptionalChaining: 'notAssignable',
  DeclarationMissingInitializer: 'noValue',
  IllegalReturn: 'misplaced',
  IllegalBreakContinue: 'misplaced',
  UnexpectedImportExport: 'misplaced',
};

function syntaxDiagnostic(source: string, error: ParseError): Diagnostic {
  const { pos } = error;
  const reason: string = error.reasonCode;
  const at = (place: number, problem: SyntaxErrorKind, token: string): Diagnostic => {
    const lines = source.slice(0, place).split('\n');
    return { kind: 'syntax', problem, token, line: lines.length, column: (lines.at(-1) ?? '').length + 1 };
  };
  const next = pos + (/^\s*/.exec(source.slice(pos))?.[0].length ?? 0);
  const token = /^(?:[\w$]{1,40}|[=!<>&|.?+*-]{1,3}|[^])/u.exec(source.slice(next, next + 40))?.[0] ?? '';
  if (token === 'await') return { kind: 'async', name: token, line: at(next, 'misplaced', token).line };
  const known = 'missingPlugin' in error ? undefined : PROBLEM_BY_REASON_CODE[reason];
  if (known !== undefined && known !== 'misplaced') return at(pos, known, known === 'openText' ? '' : token);
  const bracket = findUnmatchedBracket(source);
  // An unmatched bracket after the parser's error is a separate mistake, unless it explains a misplaced statement.
  if (bracket !== null && (bracket.at <= next || known === 'misplaced')) return at(bracket.at, bracket.problem, source[bracket.at] ?? '');
  if (known !== undefined) return at(next, known, token);
  const end = source.slice(0, next).trimEnd().length;
  if (token === '') return at(Math.max(0, end - 1), 'endsEarly', '');
  const { expected } = ((error as { details?: unknown }).details ?? {}) as { expected?: string | null };
  const isNewLine = source.slice(end, next).includes('\n');
  if (typeof expected === 'string' && (isNewLine || expected !== ',')) return at(end, 'expected', expected);
  // The parser notices an unfinished line only on the next line, so point back to its end.
  if (isNewLine && /[=<>&|.+*(?:-]$/.test(source.slice(0, end))) return at(end - 1, 'endsEarly', '');
  return at(next, 'unexpected', token);
}

interface UnmatchedBracket {
  readonly at: number;
  readonly problem: 'unclosed' | 'closesNothing' | 'closesOther';
}

const CLOSER: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };
const STRINGS_COMMENTS_AND_BRACKETS = /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`|[()[\]{}]/g;

/**
 * Finds the bracket that lacks a partner, or returns null. A parser notices a missing brace only at the end of the file, so this
 * uses the indentation to locate it, as a person would.
 */
function findUnmatchedBracket(source: string): UnmatchedBracket | null {
  const indentAt = (at: number): number => source.slice(source.lastIndexOf('\n', at - 1) + 1, at + 1).search(/\S/);
  const beginsLine = (at: number): boolean => source.slice(source.lastIndexOf('\n', at - 1) + 1, at).trim() === '';
  const brackets = [...source.matchAll(STRINGS_COMMENTS_AND_BRACKETS)].filter(([found]) => found.length === 1);
  const surplus = (open: string): number => brackets.reduce((sum, [one]) => sum + Number(one === open) - Number(one === CLOSER[open]), 0);
  const braces = surplus('{');
  const open: number[] = [];
  for (const { 0: found, index: at } of brackets) {
    if (found in CLOSER) {
      open.push(at);
      continue;
    }
    const from = open.pop();
    if (from === undefined) return { at, problem: 'closesNothing' };
    const opener = source[from] ?? '';
    if (CLOSER[opener] !== found) {
      const mine = Object.keys(CLOSER).find((one) => CLOSER[one] === found) ?? '';
      const [lacksCloser, lacksOpener] = [surplus(opener) > 0, surplus(mine) < 0];
      if (lacksCloser && !lacksOpener) return { at: from, problem: 'unclosed' };
      return { at, problem: lacksCloser ? 'closesOther' : 'closesNothing' };
    }
    if (found !== '}' || !beginsLine(at)) continue;
    if (braces > 0 && indentAt(at) < indentAt(from)) return { at: from, problem: 'unclosed' };
    if (braces < 0 && indentAt(at) > indentAt(from)) return { at, problem: 'closesNothing' };
  }
  const last = open.at(-1);
  return last === undefined ? null : { at: last, problem: 'unclosed' };
}
