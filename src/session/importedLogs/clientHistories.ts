/** Groups the client operations of imported logs into one history per file, test and key, and prepares those histories for display. */
import type { NonLinearizableHistory } from '../../importers/checks/checkVerdict.ts';
import type { ImportedOperation } from '../../importers/importedTrace.ts';
import type { LineRef } from '../../importers/references.ts';
import type { LogImportData } from './workerProtocol.ts';

/** A client operation from imported logs, with its index. */
export interface ClientHistoryOperation extends ImportedOperation {
  /** The operation's index in the trace's `operations`. */
  readonly id: number;
}

/** The client operations on one key in one imported file, and the linearizability violation among them, if any. */
export interface ImportedClientHistory {
  readonly file: number;
  /** Empty if the history has a single register. */
  readonly key: string;
  /** In the order of invocation. */
  readonly operations: readonly ClientHistoryOperation[];
  /** The linearizability violation. Null if none was found. */
  readonly found: NonLinearizableHistory | null;
  readonly lastLine: number;
}

/** Groups the trace's client operations by file, test and key. Histories that aren't linearizable come first. */
export function groupClientHistories({ trace, verdicts }: Pick<LogImportData, 'trace' | 'verdicts'>): ImportedClientHistory[] {
  const nameOf = (operation?: ImportedOperation): string => `${operation?.asked.file} ${operation?.test} ${operation?.key}`;
  const groups = new Map<string, ClientHistoryOperation[]>();
  trace.operations.forEach((operation, id) => {
    const name = nameOf(operation);
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [{ ...operation, id }]);
    else group.push({ ...operation, id });
  });
  const found = new Map<string, NonLinearizableHistory>();
  for (const verdict of verdicts) {
    if (verdict.result !== 'violated') continue;
    for (const each of verdict.found)
      if (each.kind === 'notLinearizable') found.set(nameOf(trace.operations[each.history.operation]), each.history);
  }
  const histories = [...groups].map(([name, operations]): ImportedClientHistory => ({
    file: operations[0]?.asked.file ?? 0,
    key: operations[0]?.key ?? '',
    operations,
    found: found.get(name) ?? null,
    lastLine: operations.reduce((line, { asked, answered }) => Math.max(line, (answered ?? asked).line), 0),
  }));
  return histories.toSorted((a, b) => Number(b.found !== null) - Number(a.found !== null));
}

/**
 * Returns the imported client history that has an operation on this log line, or else the first history of the line's file, or
 * else the first of all.
 */
export function clientHistoryAtLine(histories: readonly ImportedClientHistory[], place: LineRef): ImportedClientHistory | null {
  return (
    histories.find((history) => history.operations.some((operation) => isOperationLogLine(operation, place))) ??
    histories.find(({ file }) => file === place.file) ??
    histories[0] ??
    null
  );
}

/** Returns whether an imported log line is the client operation's invocation or its response. */
export function isOperationLogLine({ asked, answered }: ImportedOperation, { file, line }: LineRef): boolean {
  return asked.file === file && (asked.line === line || answered?.line === line);
}

/** Returns the outcome to display. A compare-and-set that found another value changed nothing, so it counts as `refused`. */
export function displayedOperationOutcome({ outcome, answer }: ImportedOperation): ImportedOperation['outcome'] {
  return outcome === 'ok' && answer === false ? 'refused' : outcome;
}

/** Returns the distinct clients of these operations, sorted by name with numbers in numeric order. */
export function sortedClientNames(operations: readonly ImportedOperation[]): string[] {
  const order = new Intl.Collator('en', { numeric: true });
  return [...new Set(operations.map(({ client }) => client))].sort(order.compare);
}

/**
 * For an imported client history, merges consecutive log lines over which the tested register could hold the same set of values
 * into spans.
 */
export function possibleRegisterValueSpans({
  held,
  line,
}: NonLinearizableHistory): { readonly from: number; readonly to: number; readonly values: readonly (string | null)[] }[] {
  const spans: { from: number; to: number; values: readonly (string | null)[] }[] = [];
  held.forEach(({ line: from, values }, i) => {
    const to = held[i + 1]?.line ?? line;
    const last = spans.at(-1);
    if (last !== undefined && last.values.join('\n') === values.join('\n')) last.to = to;
    else spans.push({ from, to, values });
  });
  return spans;
}
