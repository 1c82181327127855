/** Formats the files, lines, nodes and durations that messages about imported logs name. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import type { LineRef } from '../../importers/references.ts';

const MAX_PATH_LENGTH = 60;

/** Shortens a long path to its end, which is the part that distinguishes it from other paths. */
export function fileName(path: string): string {
  const end = path.length > MAX_PATH_LENGTH ? `…${path.slice(-MAX_PATH_LENGTH).replace(/^[^\\/]*(?=[\\/])/, '')}` : path;
  return escapeAndTruncate(end, 2 * MAX_PATH_LENGTH);
}

/** Formats a position in a file: `n1.log:163`. */
export function formatLineRef({ files }: Pick<ImportedTrace, 'files'>, { file, line }: LineRef): string {
  return `${fileName(files[file]?.name ?? '')}:${line}`;
}

/** Truncates and sanitises a name from a log, which may have any length and contain any characters. */
export function loggedName(text: string): string {
  return escapeAndTruncate(text, 40);
}

/** Gives a node's display name, and the position of an event's line. */
export interface LoggedNames {
  readonly name: (node: string) => string;
  readonly place: (event: number) => string;
}

export function namesIn(trace: ImportedTrace): LoggedNames {
  return {
    name: (node) => loggedName(trace.lanes.find((lane) => lane.node === node)?.label ?? node),
    place(at) {
      const event = trace.events.get(at);
      return event === undefined ? '' : formatLineRef(trace, event);
    },
  };
}

export function listed(items: readonly string[], type: 'conjunction' | 'disjunction' = 'conjunction'): string {
  return new Intl.ListFormat('en-GB', { type }).format(items);
}

/** Formats a duration with at most three decimals, in seconds from 1 s upwards. */
export function loggedDuration(ms = 0): string {
  return ms >= 1000 ? `${Number((ms / 1000).toFixed(3))} s` : `${Number(ms.toFixed(3))} ms`;
}
