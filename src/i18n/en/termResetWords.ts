/** Says which servers in imported logs restarted without their data, and what that means for the checks. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import type { LineRef } from '../../importers/references.ts';
import { countWithNoun, pluralize } from './nouns.ts';

const MAX_NAMED = 3;
const list = new Intl.ListFormat('en-GB');

interface TermResetNote {
  readonly says: string;
  readonly lines: readonly LineRef[];
}

/** Returns up to two notes: on the servers that rejoined their cluster, and on the others. */
export function describeTermResets({ termResets, lanes, events }: ImportedTrace): TermResetNote[] {
  return [true, false].flatMap((hasRejoined) => {
    const resets = termResets.filter((reset) => reset.hasRejoined === hasRejoined);
    if (resets.length === 0) return [];
    // A process with several Raft groups has a reset in each, at the same line.
    const starts = resets.flatMap(({ at }) => events.get(at) ?? []);
    const lines = [...new Map(starts.map((start) => [`${start.file} ${start.line}`, start])).values()];
    const names = [...new Set(resets.map(({ lane }) => escapeAndTruncate(lanes[lane]?.label ?? '', 40)))].toSorted();
    const who = names.length > MAX_NAMED ? countWithNoun(names.length, 'node') : list.format(names);
    const restarted = `${who} restarted without data or from a backup`;
    const says = hasRejoined
      ? `${restarted}, and rejoined. Raft is safe only if every node remembers its votes and entries.`
      : `${restarted}. Votes and entries from before and after ${pluralize(lines.length, 'that restart', 'those restarts')} weren’t compared.`;
    return { says, lines: lines.slice(0, MAX_NAMED) };
  });
}
