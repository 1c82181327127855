/** Finds the format of a rotated file that has no Raft line. Such a file can still show a shutdown or a crash. */
import type { TextDecodeFunction } from './lines.ts';
import { type LogInputFile, parseRotatedName } from './logFile.ts';
import type { LogFormatId } from './references.ts';
import { detectFormat, logFormats } from './sniff.ts';

/** The extension is part of the key, because `n1.json` beside `n1.log` may be a configuration. */
function seriesOf({ name }: LogInputFile): string {
  const { path } = parseRotatedName(name);
  return `${path} ${/\.(?!gz$)[a-z]\w*/i.exec(name.slice(path.length))?.[0]}`;
}

/** Gives each file that fits no format that of the server log from which it was rotated. */
export function withFormatsOfRotatedFiles(sources: readonly LogInputFile[], decode: TextDecodeFunction): LogInputFile[] {
  const inherited = new Map<LogInputFile, LogFormatId>();
  for (const series of Map.groupBy(sources, seriesOf).values()) {
    if (new Set(series.map(({ name }) => name)).size < 2) continue;
    const formats = series.map(({ format, bytes }) => format ?? detectFormat(bytes, decode)?.format);
    const known = logFormats.find(({ id, isServerLog }) => isServerLog === true && formats.includes(id));
    for (const [i, source] of series.entries()) if (known !== undefined && formats[i] === undefined) inherited.set(source, known.id);
  }
  return sources.map((source) => ({ ...source, format: source.format ?? inherited.get(source) }));
}
