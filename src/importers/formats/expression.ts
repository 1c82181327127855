/**
 * Parses logs in an unsupported format with a regular expression that the user supplies. The expression's named groups capture
 * the node, term, role and so on. It is applied repeatedly along each line, so `(?<node>S\d)|term (?<term>\d+)` finds both values
 * in either order. The first match of each group counts. See docs/operate/log-formats.md.
 */
import { findClosestSpelling } from '../../base/spelling.ts';
import type { LoggedSendOrReceive, LogFormatDefinition, LogLineParser, ParsedEventCollector } from '../recorder.ts';
import { asWholeNumber, omitUndefined } from '../jsonFields.ts';
import { parseTimestamp, type Timestamp } from '../timestamps.ts';
import type { LoggedNodeState } from '../importedTrace.ts';
import { chooseLineEventKind, parseRole, parseMessageType, parseVote } from './raftLine.ts';

/** The capture group names that are allowed in a user's regular expression for parsing log lines. */
export const LOG_REGEX_GROUP_NAMES = ['time', 'node', 'role', 'term', 'vote', 'commit', 'start', 'to', 'from', 'message'] as const;
export type LogRegexGroupName = (typeof LOG_REGEX_GROUP_NAMES)[number];

/** The reason why a user's regular expression can't be used. */
export type LogRegexError =
  /** The expression has a syntax error. `why` is the JavaScript engine's message. */
  | { readonly fault: 'invalid'; readonly why: string }
  | { readonly fault: 'unknownGroup'; readonly group: string; readonly meant: string | null }
  /** The expression has no group other than `time` and `node`, so it can't capture any state. */
  | { readonly fault: 'noGroup' };

/** The range of characters in a line that one named group matched. */
export interface LogRegexGroupMatch {
  readonly group: LogRegexGroupName;
  readonly from: number;
  readonly to: number;
}

type MatchedGroups = { [K in LogRegexGroupName]?: string };

/** Returns the problem with a user's regular expression, or null if it can be used. */
export function validateLogRegex(source: string): LogRegexError | null {
  let groups: string[];
  try {
    // With an empty alternative added, the expression always matches, and the match lists all group names.
    groups = Object.keys(new RegExp(`${toJavaScriptSyntax(source)}|`).exec('')?.groups ?? {});
  } catch (error) {
    return { fault: 'invalid', why: error instanceof Error ? error.message.replace(/^.*: /s, '') : '' };
  }
  const unknown = groups.find((group) => !isGroup(group));
  if (unknown !== undefined) return { fault: 'unknownGroup', group: unknown, meant: findClosestSpelling(unknown, LOG_REGEX_GROUP_NAMES) };
  return groups.some((group) => group !== 'time' && group !== 'node') ? null : { fault: 'noGroup' };
}

/** A user's regular expression, compiled for extracting events from log lines. */
export class LogLineRegex {
  /** The number of lines that matching has started on. If the expression hangs, this identifies the line. */
  linesStarted = 0;
  readonly #pattern: RegExp;
  readonly #groups: number;
  readonly #namesNodes: boolean;
  readonly #marksStarts: boolean;

  /** @throws SyntaxError if `source` isn't a valid regular expression; call `validateLogRegex` first */
  constructor(source: string) {
    this.#pattern = new RegExp(toJavaScriptSyntax(source), 'dg');
    this.#groups = LOG_REGEX_GROUP_NAMES.filter((group) => source.includes(`<${group}>`)).length;
    this.#namesNodes = source.includes('<node>');
    this.#marksStarts = source.includes('<start>');
  }

  /**
   * Returns the first match of each group. Returns an empty list if the line lacks the expected node, or has nothing but a node
   * and a time.
   */
  matchGroups(line: string): readonly LogRegexGroupMatch[] {
    const matches = this.#matchContent(line);
    return !this.#namesNodes || matches.some(({ group }) => group === 'node') ? matches : [];
  }

  /** Like `matchGroups`, but doesn't require the node. */
  #matchContent(line: string): readonly LogRegexGroupMatch[] {
    const matches = new Map<string, LogRegexGroupMatch>();
    this.#pattern.lastIndex = 0;
    while (matches.size < this.#groups) {
      const match = this.#pattern.exec(line);
      if (match === null) break;
      for (const [group, place] of Object.entries(match.indices?.groups ?? {})) {
        // The indices of a group that didn't take part in the match are undefined, despite their type.
        const [from, to] = (place as [number, number] | undefined) ?? [0, 0];
        if (to > from && !matches.has(group) && isGroup(group)) matches.set(group, { group, from, to });
      }
      // Advance past an empty match, which would otherwise repeat forever.
      if (match[0] === '') this.#pattern.lastIndex += 1;
    }
    const hasContent = matches.size > Number(matches.has('node')) + Number(matches.has('time'));
    return hasContent ? [...matches.values()] : [];
  }

  /**
   * Returns a log format that parses lines with this expression.
   * @param file the file's name, which is used as the node's name if the expression has no `node` group
   */
  format(file: string): LogFormatDefinition {
    const defaultNode = this.#namesNodes ? undefined : file.replace(/^.*[\\/]/, '').replace(/\.\w+$/, '');
    const groupsOf = (line: string): MatchedGroups =>
      Object.fromEntries(this.#matchContent(line).map(({ group, from, to }) => [group, line.slice(from, to)]));
    // `stampOf` sees lines out of context. It assumes the earliest day, so that it never makes a process live a day longer.
    let earliestShift = 0;
    return {
      id: 'expression',
      reader: (record): LogLineParser => ({
        line: (text) => {
          this.linesStarted += 1;
          const found = groupsOf(text);
          if (Object.keys(found).length === 0) return;
          const { node = defaultNode } = found;
          if (node === undefined) return record.warnMissing('writerUnknown', 'node');
          if (!this.#marksStarts) record.shared.nodeInfo(node).hidesStarts = true;
          const stamp = parseTimestamp(found.time ?? '');
          const shift = stamp === null ? 0 : record.shared.days.shiftOf(stamp.ms, `${record.file} ${node}`);
          earliestShift = Math.min(earliestShift, shift);
          record.setTime(shifted(stamp, shift));
          recordMatch(record, found, node);
        },
      }),
      stampOf: (line) => shifted(parseTimestamp(groupsOf(line).time ?? ''), earliestShift),
    };
  }
}

function shifted(stamp: Timestamp | null, ms: number): Timestamp | null {
  return stamp && { ...stamp, ms: stamp.ms + ms };
}

function recordMatch(record: ParsedEventCollector, found: MatchedGroups, node: string): void {
  const { from, to, message = '' } = found;
  const term = parseWholeNumber(found.term);
  const reported = omitUndefined<LoggedNodeState>({
    role: parseRole(found.role),
    // After an unreadable term, the previous one no longer applies.
    term: found.term === undefined ? undefined : (term ?? null),
    vote: parseVote(found.vote),
    commit: parseWholeNumber(found.commit),
  });
  // Programs that count from 0 print -1 until there is a value.
  const bad = (['role', 'term', 'commit'] as const).find(
    (group) => found[group] !== undefined && found[group] !== '-1' && (reported[group] ?? null) === null,
  );
  if (bad !== undefined) record.warnMissing('badField', bad);
  const endpoint = (sender: string, receiver: string): LoggedSendOrReceive => ({
    type: parseMessageType(message),
    from: sender,
    to: receiver,
    term: term ?? null,
    key: `${sender} ${receiver} ${message} ${term}`,
    // All heartbeats of one term have the same key.
    isAmbiguous: true,
  });
  const sends = to === undefined || to === node ? [] : [endpoint(node, to)];
  const arrived = from === undefined || from === node ? null : endpoint(from, node);
  record.addEvent(node, found.start === undefined ? chooseLineEventKind(reported, sends, arrived) : 'start', reported, {
    sends,
    ...(arrived === null ? {} : { receives: arrived }),
  });
}

function parseWholeNumber(text: string | undefined): number | undefined {
  return text === undefined || !/^\d+$/.test(text) ? undefined : asWholeNumber(Number(text));
}

function isGroup(name: string): name is LogRegexGroupName {
  return LOG_REGEX_GROUP_NAMES.includes(name as LogRegexGroupName);
}

/** Converts named groups from the syntax of Python, Go and Rust, `(?P<name>`, to that of JavaScript. */
function toJavaScriptSyntax(source: string): string {
  return source.replaceAll('(?P<', '(?<');
}
