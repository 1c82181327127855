import type { ForeignTrace } from '../../../importers/trace.ts';
import { useLogs } from '../../state/foreign/foreignStore.ts';

// Nodes by the names of their files: an id of sixteen digits is nobody's name.

/** A stretch of a line: a node's name, or text as it stands. */
interface TextSpan {
  readonly text: string;
  readonly isName: boolean;
}

interface Names {
  /** What a node is called. */
  readonly label: (node: string) => string;
  /** A line with its nodes called by their names, and without the date that all lines share. */
  readonly inLine: (text: string) => readonly TextSpan[];
}

const DATE = /^(?:raft)?\d{4}[-/]\d\d[-/]\d\d[ T]/;
/** More of a line isn't looked at: no row is that wide. */
const LOOKED_AT = 600;

function namesOf({ lanes, why }: Pick<ForeignTrace, 'lanes' | 'why'>): Names {
  const labels = new Map(lanes.map(({ node, label }) => [node, label]));
  // Lines also call members by other ids, and name members whose logs aren't here.
  for (const { name, ids } of why.flatMap(({ members }) => members))
    for (const id of ids) if (/^[0-9a-f-]{12,}$|:\d+$/.test(id)) labels.set(id, name);
  const ids = [...labels.keys()].filter((id) => id.length > 1).toSorted((a, b) => b.length - a.length);
  const any =
    ids.length === 0 ? null : new RegExp(`(?<!\\w)(?:${ids.map((id) => id.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')})(?!\\w)`, 'g');
  return {
    label: (node) => labels.get(node) ?? node,
    inLine: (line) => {
      const text = line.slice(0, LOOKED_AT).replace(DATE, '');
      const stretches: TextSpan[] = [];
      let from = 0;
      for (const found of any === null ? [] : text.matchAll(any)) {
        if (found.index > from) stretches.push({ text: text.slice(from, found.index), isName: false });
        stretches.push({ text: labels.get(found[0]) ?? found[0], isName: true });
        from = found.index + found[0].length;
      }
      return from < text.length ? [...stretches, { text: text.slice(from), isName: false }] : stretches;
    },
  };
}

const known = new WeakMap<ForeignTrace, Names>();

/** The names of the open logs' nodes. */
export function useNames(): Names {
  const { trace } = useLogs().read;
  const names = known.get(trace) ?? namesOf(trace);
  known.set(trace, names);
  return names;
}
