/**
 * Parses logs in an unsupported format with a regular expression that the user supplies. The expression's named groups capture
 * the node, term, role and so on. It is applied repeatedly along each line, so `(?<node>S\d)|term (?<term>\d+)` finds both values
 * in either order. The first match of each group counts. See docs/foreign-traces.md.
 */
import { nearest } from '../../base/nearest.ts';
import type { Letter, LineFormat, LineReader, Recorder } from '../recorder.ts';
import { countOf, known } from '../jsonFields.ts';
import { timeIn } from '../stamps.ts';
import type { ReportedState } from '../foreignTrace.ts';
import { kindOf, roleOf, typeOf } from './raftLine.ts';

/** The group names that a user's regular expression may use. */
export const expressionGroups = ['time', 'node', 'role', 'term', 'vote', 'commit', 'to', 'from', 'message'] as const;
export type ExpressionGroup = (typeof expressionGroups)[number];

/** The reason why a user's regular expression can't be used. */
export type ExpressionFault =
  /** The expression has a syntax error. `why` is the JavaScript engine's message. */
  | { readonly fault: 'invalid'; readonly why: string }
  | { readonly fault: 'unknownGroup'; readonly group: string; readonly meant: string | null }
  /** The expression has no group other than `time` and `node`, so it can't capture any state. */
  | { readonly fault: 'noGroup' };

/** The range of characters in a line that one named group matched. */
export interface ExpressionFind {
  readonly group: ExpressionGroup;
  readonly from: number;
  readonly to: number;
}

type MatchedGroups = { [K in ExpressionGroup]?: string };

/** Returns the problem with a user's regular expression, or null if it can be used. */
export function faultIn(source: string): ExpressionFault | null {
  let groups: string[];
  try {
    // With an empty alternative added, the expression always matches, and the match lists all group names.
    groups = Object.keys(new RegExp(`${inThisDialect(source)}|`).exec('')?.groups ?? {});
  } catch (error) {
    return { fault: 'invalid', why: error instanceof Error ? error.message.replace(/^.*: /s, '') : '' };
  }
  const unknown = groups.find((group) => !isGroup(group));
  if (unknown !== undefined) return { fault: 'unknownGroup', group: unknown, meant: nearest(unknown, expressionGroups) };
  return groups.some((group) => group !== 'time' && group !== 'node') ? null : { fault: 'noGroup' };
}

/** A user's regular expression, compiled for extracting events from log lines. */
export class LineExpression {
  /** The number of lines that matching has started on. If the expression hangs, this identifies the line. */
  begun = 0;
  readonly #pattern: RegExp;
  readonly #groups: number;
  readonly #namesNodes: boolean;

  /** @throws SyntaxError if `source` isn't a valid regular expression; call `validateExpression` first */
  constructor(source: string) {
    this.#pattern = new RegExp(inThisDialect(source), 'dg');
    this.#groups = expressionGroups.filter((group) => source.includes(`<${group}>`)).length;
    this.#namesNodes = source.includes('<node>');
  }

  /**
   * Returns the first match of each group. Returns an empty list if the line lacks the expected node, or has nothing but a node
   * and a time.
   */
  finds(line: string): readonly ExpressionFind[] {
    const finds = new Map<string, ExpressionFind>();
    this.#pattern.lastIndex = 0;
    while (finds.size < this.#groups) {
      const match = this.#pattern.exec(line);
      if (match === null) break;
      for (const [group, place] of Object.entries(match.indices?.groups ?? {})) {
        // The indices of a group that didn't take part in the match are undefined, despite their type.
        const [from, to] = (place as [number, number] | undefined) ?? [0, 0];
        if (to > from && !finds.has(group) && isGroup(group)) finds.set(group, { group, from, to });
      }
      // Advance past an empty match, which would otherwise repeat forever.
      if (match[0] === '') this.#pattern.lastIndex += 1;
    }
    const hasNode = !this.#namesNodes || finds.has('node');
    const tells = finds.size > Number(finds.has('node')) + Number(finds.has('time'));
    return hasNode && tells ? [...finds.values()] : [];
  }

  /**
   * Returns a log format that parses lines with this expression.
   * @param file the file's name, which is used as the node's name if the expression has no `node` group
   */
  format(file: string): LineFormat {
    const wordsOf = (line: string): MatchedGroups =>
      Object.fromEntries(this.finds(line).map(({ group, from, to }) => [group, line.slice(from, to)]));
    return {
      id: 'expression',
      reader: (record): LineReader => ({
        line: (text) => {
          this.begun += 1;
          tell(record, wordsOf(text), file.replace(/^.*[\\/]/, '').replace(/\.\w+$/, ''));
        },
      }),
      stampOf: (line) => timeIn(wordsOf(line).time ?? ''),
    };
  }
}

function tell(record: Recorder, found: MatchedGroups, file: string): void {
  if (Object.keys(found).length === 0) return;
  const { node = file, from, to, message = '' } = found;
  if (found.time !== undefined) record.at(timeIn(found.time));
  const term = numberIn(found.term);
  const says = known<ReportedState>({ role: roleOf(found.role), term, vote: found.vote, commit: numberIn(found.commit) });
  const letter = (sender: string, receiver: string): Letter => ({
    type: typeOf(message),
    from: sender,
    to: receiver,
    term: term ?? null,
    key: `${sender} ${receiver} ${message} ${term}`,
    // All heartbeats of one term have the same key.
    isVague: true,
  });
  const sends = to === undefined || to === node ? [] : [letter(node, to)];
  const arrived = from === undefined || from === node ? null : letter(from, node);
  record.tell(node, kindOf(says, sends, arrived), says, { sends, ...(arrived === null ? {} : { receives: arrived }) });
}

function numberIn(text: string | undefined): number | undefined {
  return text === undefined || !/^\d+$/.test(text) ? undefined : countOf(Number(text));
}

function isGroup(name: string): name is ExpressionGroup {
  return expressionGroups.includes(name as ExpressionGroup);
}

/** Converts named groups from the syntax of Python, Go and Rust, `(?P<name>`, to that of JavaScript. */
function inThisDialect(source: string): string {
  return source.replaceAll('(?P<', '(?<');
}
