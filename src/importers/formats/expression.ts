/**
 * Lines that no format knows, read with a regular expression of the user's own.
 * Its named groups say what is what. It is looked for again and again along a
 * line, so that `(?<node>S\d)|term (?<term>\d+)` finds both, in any order; of
 * each group the first find counts. docs/foreign-traces.md
 */
import { nearest } from '../../base/nearest.ts';
import type { Letter, LineFormat, LineReader, Recorder } from '../recorder.ts';
import { countOf, known } from '../jsonFields.ts';
import { timeIn } from '../stamps.ts';
import type { ReportedState } from '../foreignTrace.ts';
import { kindOf, roleOf, typeOf } from './raftLine.ts';

export const expressionGroups = ['time', 'node', 'role', 'term', 'vote', 'commit', 'to', 'from', 'message'] as const;
export type ExpressionGroup = (typeof expressionGroups)[number];

export type ExpressionFault =
  /** `why`: the engine's own words. */
  | { readonly fault: 'invalid'; readonly why: string }
  | { readonly fault: 'unknownGroup'; readonly group: string; readonly meant: string | null }
  /** None of its groups tells anything of a node. */
  | { readonly fault: 'noGroup' };

/** A stretch of a line that a group has found. */
export interface ExpressionFind {
  readonly group: ExpressionGroup;
  readonly from: number;
  readonly to: number;
}

type MatchedGroups = { [K in ExpressionGroup]?: string };

/** What is wrong with an expression; null: it can be used. */
export function faultIn(source: string): ExpressionFault | null {
  let groups: string[];
  try {
    // An empty alternative always matches, and then names all groups.
    groups = Object.keys(new RegExp(`${inThisDialect(source)}|`).exec('')?.groups ?? {});
  } catch (error) {
    return { fault: 'invalid', why: error instanceof Error ? error.message.replace(/^.*: /s, '') : '' };
  }
  const unknown = groups.find((group) => !isGroup(group));
  if (unknown !== undefined) return { fault: 'unknownGroup', group: unknown, meant: nearest(unknown, expressionGroups) };
  return groups.some((group) => group !== 'time' && group !== 'node') ? null : { fault: 'noGroup' };
}

export class LineExpression {
  /** Lines that it has begun to read: whoever has to end it knows by this where it was. */
  begun = 0;
  readonly #pattern: RegExp;
  readonly #groups: number;
  readonly #namesNodes: boolean;

  /** @throws SyntaxError where `faultIn` finds one */
  constructor(source: string) {
    this.#pattern = new RegExp(inThisDialect(source), 'dg');
    this.#groups = expressionGroups.filter((group) => source.includes(`<${group}>`)).length;
    this.#namesNodes = source.includes('<node>');
  }

  /** The first find of each group; empty: the line tells nothing of a node. */
  finds(line: string): readonly ExpressionFind[] {
    const finds = new Map<string, ExpressionFind>();
    this.#pattern.lastIndex = 0;
    while (finds.size < this.#groups) {
      const match = this.#pattern.exec(line);
      if (match === null) break;
      for (const [group, place] of Object.entries(match.indices?.groups ?? {})) {
        // Of a group that took no part there is no place, whatever its type says.
        const [from, to] = (place as [number, number] | undefined) ?? [0, 0];
        if (to > from && !finds.has(group) && isGroup(group)) finds.set(group, { group, from, to });
      }
      // What matches nothing matches it again at the same place.
      if (match[0] === '') this.#pattern.lastIndex += 1;
    }
    const hasNode = !this.#namesNodes || finds.has('node');
    const tells = finds.size > Number(finds.has('node')) + Number(finds.has('time'));
    return hasNode && tells ? [...finds.values()] : [];
  }

  /** @param file a file whose lines name no node is of one node, which is called like the file */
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
    // Heartbeats of one term are all alike.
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

/** Python, Go and Rust write a named group as `(?P<name>`. */
function inThisDialect(source: string): string {
  return source.replaceAll('(?P<', '(?<');
}
