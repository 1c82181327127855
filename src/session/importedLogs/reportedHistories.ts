/** What clients asked and heard, one history for each thing that they asked about. */
import type { FalseHistory } from '../../importers/checks/checkVerdict.ts';
import type { ForeignOperation } from '../../importers/foreignTrace.ts';
import type { LineRef } from '../../importers/stamps.ts';
import type { ReadLogs } from './logReader.ts';

export interface ReportedOperation extends ForeignOperation {
  /** Its place in the trace. */
  readonly id: number;
}

export interface ReportedHistory {
  readonly file: number;
  /** Empty where there is only one thing. */
  readonly key: string;
  /** In the order of asking. */
  readonly operations: readonly ReportedOperation[];
  /** null: nothing shows it to be false. */
  readonly found: FalseHistory | null;
  readonly lastLine: number;
}

/** False ones first. */
export function historiesOf({ trace, verdicts }: Pick<ReadLogs, 'trace' | 'verdicts'>): ReportedHistory[] {
  const groups = new Map<string, ReportedOperation[]>();
  trace.operations.forEach((operation, id) => {
    const name = `${operation.asked.file} ${operation.key}`;
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [{ ...operation, id }]);
    else group.push({ ...operation, id });
  });
  const found = new Map<string, FalseHistory>();
  for (const verdict of verdicts) {
    if (verdict.result !== 'violated') continue;
    for (const each of verdict.found)
      if (each.kind === 'notLinearizable')
        found.set(`${trace.operations[each.history.operation]?.asked.file} ${each.history.key}`, each.history);
  }
  const histories = [...groups].map(([name, operations]): ReportedHistory => ({
    file: operations[0]?.asked.file ?? 0,
    key: operations[0]?.key ?? '',
    operations,
    found: found.get(name) ?? null,
    lastLine: operations.reduce((line, { asked, answered }) => Math.max(line, (answered ?? asked).line), 0),
  }));
  return histories.toSorted((a, b) => Number(b.found !== null) - Number(a.found !== null));
}

/** The history that a line belongs to; else the first. */
export function historyAt(histories: readonly ReportedHistory[], place: LineRef): ReportedHistory | null {
  return (
    histories.find((history) => history.operations.some((operation) => isOf(operation, place))) ??
    histories.find(({ file }) => file === place.file) ??
    histories[0] ??
    null
  );
}

/** Whether the line asks or answers it. */
export function isOf({ asked, answered }: ForeignOperation, { file, line }: LineRef): boolean {
  return asked.file === file && (asked.line === line || answered?.line === line);
}

/** `refused`: it changed nothing; a compare-and-set that found another value is one of them. */
export function outcomeOf({ outcome, answer }: ForeignOperation): ForeignOperation['outcome'] {
  return outcome === 'ok' && answer === false ? 'refused' : outcome;
}

/** Clients by name, numbers as numbers. */
export function clientsOf(operations: readonly ForeignOperation[]): string[] {
  const order = new Intl.Collator('en', { numeric: true });
  return [...new Set(operations.map(({ client }) => client))].sort(order.compare);
}

/** Stretches of lines over which the register could hold the same values. */
export function heldSpans({
  held,
  line,
}: FalseHistory): { readonly from: number; readonly to: number; readonly values: readonly (string | null)[] }[] {
  const spans: { from: number; to: number; values: readonly (string | null)[] }[] = [];
  held.forEach(({ line: from, values }, i) => {
    const to = held[i + 1]?.line ?? line;
    const last = spans.at(-1);
    if (last !== undefined && last.values.join('\n') === values.join('\n')) last.to = to;
    else spans.push({ from, to, values });
  });
  return spans;
}
