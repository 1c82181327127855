/** Colours and emphasis for text on a terminal. */

export type Style = Readonly<Record<'bold' | 'dim' | 'red' | 'green' | 'yellow', (text: string) => string>> & {
  readonly hasColor: boolean;
};

/** Without colour, every function returns its text unchanged. */
export function createStyle(hasColor: boolean): Style {
  const ansi = (on: number, off: number) => (text: string) => (hasColor ? `\x1b[${on}m${text}\x1b[${off}m` : text);
  return { hasColor, bold: ansi(1, 22), dim: ansi(2, 22), red: ansi(31, 39), green: ansi(32, 39), yellow: ansi(33, 39) };
}

/** A non-empty NO_COLOR turns colour off, as is the convention. */
export function supportsColor(isTerminal: boolean, env: NodeJS.ProcessEnv): boolean {
  return isTerminal && !env.NO_COLOR && env.TERM !== 'dumb';
}

/** A result with a mark in front, so that it can be told without colour too. */
export function statusLine(status: 'passed' | 'failed' | 'undecided', text: string, style: Style): string {
  return status === 'passed' ? style.green(`✓ ${text}`) : status === 'failed' ? style.red(`✗ ${text}`) : style.yellow(`? ${text}`);
}

/** Pads the cells of each column to the same width. */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
