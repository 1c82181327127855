/** What the cells of one row look like, as a string: one letter a column, so that a row can tell at once whether it changed. */
import type { LogIndex, Term } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { type CellFate, entryAt, entryFate, lastLogIndex, termAt } from '../../../session/facts/clusterFacts.ts';

const letters: Record<CellFate, string> = {
  committed: 'c',
  committedHere: 'h',
  believed: 'b',
  durable: 'd',
  memory: 'm',
  doomed: 'x',
};

const byLetter = new Map<string, CellFate>((Object.entries(letters) as [CellFate, string][]).map(([fate, letter]) => [letter, fate]));

/** One letter for each index from `first` to `last`; a blank where the node has no entry (any more). */
export function rowFates(frame: Frame, node: NodeFrame, first: LogIndex, last: LogIndex): string {
  const end = lastLogIndex(node);
  let fates = '';
  for (let index = first; index <= last; index += 1) {
    fates += index <= node.snapshotIndex || index > end ? ' ' : letters[cellFate(frame, node, index)];
  }
  return fates;
}

/** The fate at position `at` of a row's string; null where there is no entry. */
export function fateIn(fates: string, at: number): CellFate | null {
  return byLetter.get(fates[at] ?? ' ') ?? null;
}

function cellFate(frame: Frame, node: NodeFrame, index: LogIndex): CellFate {
  const fate = entryFate(frame, node, index);
  return fate === 'committed' && index > node.durableIndex ? 'committedHere' : fate;
}

/** Everything the key can explain, in its order. */
export type KeyItem = CellFate | 'down' | 'applied' | 'matchIndex' | 'nextIndex';

const keyOrder: readonly KeyItem[] = [
  'committed',
  'committedHere',
  'believed',
  'durable',
  'memory',
  'doomed',
  'down',
  'applied',
  'matchIndex',
  'nextIndex',
];

/** The term of the first entry in view with each fate, so that the key shows a cell that is there. `rows` begin at index `from`. */
export function keyTerms(frame: Frame, rows: readonly string[], from: LogIndex): ReadonlyMap<KeyItem, Term> {
  const terms = new Map<KeyItem, Term>();
  for (const [i, node] of frame.nodes.entries()) {
    for (const [at, letter] of [...(rows[i] ?? '')].entries()) {
      const fate = byLetter.get(letter);
      const term = termAt(node, from + at);
      if (fate === undefined || term === null) continue;
      if (!terms.has(fate)) terms.set(fate, term);
      if (node.status === 'down' && !terms.has('down')) terms.set('down', term);
    }
  }
  return terms;
}

/** The marks that are on screen now, in the key's order. */
export function keyItems(frame: Frame, rows: readonly string[], leaderMarks: boolean): KeyItem[] {
  const shown = new Set<KeyItem>();
  for (const row of rows) for (const letter of row) addFate(shown, letter);
  if (shown.size > 0 && frame.nodes.some((node) => node.status === 'down')) shown.add('down');
  if (frame.nodes.some((node) => node.lastApplied > 0)) shown.add('applied');
  if (leaderMarks) shown.add('matchIndex').add('nextIndex');
  return keyOrder.filter((item) => shown.has(item));
}

/** Whether an entry without a command is among these columns. */
export function showsNoOp({ nodes }: Frame, first: LogIndex, last: LogIndex): boolean {
  for (let index = first; index <= last; index += 1) if (nodes.some((node) => entryAt(node, index)?.command === null)) return true;
  return false;
}

function addFate(shown: Set<KeyItem>, letter: string): void {
  const fate = byLetter.get(letter);
  if (fate !== undefined) shown.add(fate);
}
