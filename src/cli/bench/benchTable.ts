/** Formats benchmark results as a Markdown table, for docs/reference/performance.md. */
export interface BenchRow {
  readonly label: string;
  readonly result: string;
  /** The reference for the result: another implementation measured in the same run, or a target. */
  readonly baseline: string;
}

/** Formats the rows as a Markdown table, padded so that the columns also line up in a terminal. */
export function formatBenchMarkdownTable(rows: readonly BenchRow[]): string {
  const head: BenchRow = { label: 'benchmark', result: 'result', baseline: 'compared with' };
  const cells = [head, ...rows].map(({ label, result, baseline }) => [label, result, baseline]);
  const widths = [0, 1, 2].map((column) => Math.max(...cells.map((row) => (row[column] ?? '').length)));
  const line = (row: readonly string[]): string => `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |`;
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|`;
  const [first, ...rest] = cells.map(line);
  return [first, rule, ...rest].join('\n');
}

/** Rounds a number and adds thousands separators, as in `57,012`. */
export function formatRoundedCount(value: number): string {
  return Math.round(value).toLocaleString('en-GB');
}

/** Formats a ratio with two decimals, as in `1.53×`. */
export function formatRatio(value: number): string {
  return `${value.toFixed(2)}×`;
}

/** Returns the median. For an even number of values, this is the upper of the two middle ones. */
export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;
}
