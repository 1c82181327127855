/** Formats text for a terminal: colours, emphasis, status marks and columns. */

export type AnsiTextStyles = Readonly<Record<'bold' | 'dim' | 'red' | 'green' | 'yellow', (text: string) => string>> & {
  readonly hasColor: boolean;
};

/** Creates the functions that add ANSI styles. Without colour, each returns its text unchanged. */
export function createAnsiTextStyles(hasColor: boolean): AnsiTextStyles {
  const ansi = (on: number, off: number) => (text: string) => (hasColor ? `\x1b[${on}m${text}\x1b[${off}m` : text);
  return { hasColor, bold: ansi(1, 22), dim: ansi(2, 22), red: ansi(31, 39), green: ansi(32, 39), yellow: ansi(33, 39) };
}

/** Returns whether to use colour. By convention, a non-empty NO_COLOR turns it off. */
export function supportsColor(isTerminal: boolean, env: NodeJS.ProcessEnv): boolean {
  return isTerminal && !env.NO_COLOR && env.TERM !== 'dumb';
}

/** Colours a result and prefixes it with ✓, ✗ or ?, so that its status is clear without colour too. */
export function formatPassFailLine(status: 'passed' | 'failed' | 'undecided', text: string, style: AnsiTextStyles): string {
  return status === 'passed' ? style.green(`✓ ${text}`) : status === 'failed' ? style.red(`✗ ${text}`) : style.yellow(`? ${text}`);
}

/** The main blocks of Chinese, Japanese and Korean, full-width forms, and emoji. */
const DOUBLE_WIDTH = /[\u2E80-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF\uFF01-\uFF60\u{20000}-\u{3FFFD}\p{Emoji_Presentation}]/gu;

function terminalWidth(text: string): number {
  return Array.from(text.replaceAll(/\p{Mn}/gu, '').replaceAll(DOUBLE_WIDTH, '  ')).length;
}

/** Returns the width of the widest text in a terminal, where a Chinese character takes two columns and a combining mark none. */
export function columnWidth(texts: readonly string[]): number {
  return texts.reduce((max, text) => Math.max(max, terminalWidth(text)), 0);
}

/** Appends spaces until `text` takes `width` columns of a terminal. */
export function padToWidth(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - terminalWidth(text)));
}

/** Pads the cells of each column to the same width. */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => columnWidth(rows.map((row) => row[column] ?? '')));
  return rows.map((row) =>
    row
      .map((cell, column) => padToWidth(cell, widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
