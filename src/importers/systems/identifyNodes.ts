/**
 * Works out which node wrote each log. Most systems log a node's own id only at startup, while other nodes refer to it by that id
 * all the time. Without the link, one leader would appear under two names.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { NodeId } from '../../raft/types.ts';
import { msBetween, type SystemLogLine } from './systemDefinition.ts';

/** The lines of one host, pod or file. Rotated files have the same `name`. */
export interface WriterLog {
  readonly name: string;
  readonly lines: SystemLogLine[];
  /**
   * How the node is known:
   * - `stated`: by its own line, or by a file or host that has its name.
   * - `inferred`: by what other nodes logged.
   * - `unnamed`: it isn't, so `name` stands in.
   * - `interleaved`: several nodes wrote these lines.
   */
  identity?: 'stated' | 'inferred' | 'unnamed' | 'interleaved';
}

/** Followers hear of a new leader within this time. MongoDB's heartbeats are 2 s apart. */
const ANNOUNCEMENT_MS = 2500;
const CLOCK_SKEW_MS = 100;

const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)];
const baseName = (path: string): string => path.replace(/^.*[\\/]/, '');
const isWin = ({ facts }: SystemLogLine): boolean => facts.state?.role === 'leader';

/** Returns the ids that the lines use for nodes other than their writer. */
function peersIn(lines: readonly SystemLogLine[]): NodeId[] {
  const ids = lines.flatMap(({ facts: { self, state, replies = [], evidence } }) =>
    self === undefined
      ? [
          state?.leader,
          state?.vote,
          ...replies.map(({ from }) => from),
          evidence?.kind === 'stated' || evidence?.detail === 'anyPeer' ? undefined : evidence?.peer,
        ]
      : [],
  );
  return distinct(ids).filter((id) => typeof id === 'string');
}

/** Returns whether a file or host is called like a node: `logs/n1` is like `rabbit@n1` and `n1.example.com:27017`. */
function isCalledLike(name: string, id: NodeId): boolean {
  const base = baseName(name);
  return base === id || base === /^(?:.*@)?([a-z][\w-]*)/i.exec(id)?.[1];
}

/** Returns a function that lists the leaders that these lines name right after a win. */
function announcementsIn(lines: readonly SystemLogLine[]): (win: SystemLogLine) => NodeId[] {
  const claims = lines.filter(({ facts }) => typeof facts.state?.leader === 'string').sort((a, b) => (a.time ?? 0) - (b.time ?? 0));
  const byGroup = Map.groupBy(claims, ({ facts }) => facts.group);
  return (win) => {
    const all = byGroup.get(win.facts.group) ?? [];
    const claim = all[partitionPoint(all, ({ time }) => (time ?? 0) < (win.time ?? Infinity) - CLOCK_SKEW_MS)];
    const { leader, term = win.facts.state?.term } = claim?.facts.state ?? {};
    return claim !== undefined && typeof leader === 'string' && term === win.facts.state?.term && msBetween(win, claim) < ANNOUNCEMENT_MS
      ? [leader]
      : [];
  };
}

/** Sets the `identity` of each log, and the `node` of each line. */
export function identifyNodes(logs: readonly WriterLog[]): void {
  const all = logs.flatMap(({ lines }) => lines);
  const stated = distinct(all.flatMap(({ facts }) => facts.self ?? []));
  const ids = distinct([...stated, ...peersIn(all)]);
  const announced = announcementsIn(all);
  const writers = Map.groupBy(logs, ({ name }) => name);
  const byBaseName = Map.groupBy([...writers.keys()], baseName);
  // Two logs that have the same win at the same instant are copies.
  const keyOf = ({ time, facts }: SystemLogLine): string => `${time} ${facts.group} ${facts.state?.term}`;
  const winners = new Map<string, NodeId>();

  const identify = (name: string, lines: readonly SystemLogLine[]): [NonNullable<WriterLog['identity']>, NodeId?] => {
    const [self, second] = distinct(lines.flatMap(({ facts }) => facts.self ?? []));
    // RabbitMQ names a node in the line about its removal, also in that node's own log.
    const peers = new Set(peersIn(lines.filter(({ facts }) => facts.evidence?.kind !== 'removed')));
    if (self !== undefined) return second !== undefined || peers.has(self) ? ['interleaved'] : ['stated', self];
    const possible = ids.filter((id) => !peers.has(id));
    const [namesake, otherNamesake] = possible.filter((id) => isCalledLike(name, id));
    if (namesake !== undefined && otherNamesake === undefined) return ['stated', namesake];
    const wins = lines.filter(isWin);
    const [winner, otherWinner] = distinct(wins.flatMap((win) => winners.get(keyOf(win)) ?? announced(win)));
    if (winner !== undefined) return otherWinner !== undefined || peers.has(winner) ? ['interleaved'] : ['inferred', winner];
    const [left, alsoLeft] = possible.filter((id) => !stated.includes(id));
    return left !== undefined && alsoLeft === undefined && ids.length >= 3 && writers.size === ids.length
      ? ['inferred', left]
      : ['unnamed', byBaseName.get(baseName(name))?.length === 1 && !ids.includes(baseName(name)) ? baseName(name) : name];
  };

  const hasId = (own: readonly WriterLog[]): number => Number(own.some(({ lines }) => lines.some(({ facts }) => facts.self !== undefined)));
  for (const [name, own] of [...writers].sort(([, a], [, b]) => hasId(b) - hasId(a))) {
    const lines = own.flatMap((log) => log.lines);
    const [identity, node] = identify(name, lines);
    for (const log of own) log.identity = identity;
    for (const line of lines) {
      line.node = line.facts.self ?? node;
      if (line.node !== undefined && isWin(line)) winners.set(keyOf(line), line.node);
    }
  }
}
