/** Files on their way into one trace: what each is taken for, and which part of it is read. The page and the command line do it alike. */
import { formats } from '../../importers/formats.ts';
import { LineExpression } from '../../importers/formats/expression.ts';
import { encodingOf } from '../../importers/lines.ts';
import type { ForeignSource } from '../../importers/logFile.ts';
import { headOf, type Recognised, recognise } from '../../importers/sniff.ts';
import { LogLayout } from '../../importers/wrappers/layout.ts';
import { decodeBytes } from './decodeBytes.ts';
import { bytesOf, type FileRange, type LargeFile, type LogRange, partsOf, readable, type Sliced, type TooMuch } from './fileRanges.ts';
import type { ReadingChoice } from './readerProtocol.ts';

/** A file whose beginning was looked at. */
export interface LookedAt extends LargeFile {
  readonly name: string;
  readonly head: readonly string[];
  readonly sign: Recognised | null;
  readonly choice: ReadingChoice;
  readonly expression: LineExpression | undefined;
}

/** Bytes in which most logs have given their format away. */
const FIRST_LOOK = 1 << 20;

export async function lookAt(name: string, blob: Sliced, choice: ReadingChoice): Promise<LookedAt> {
  const bytes = await bytesOf(blob, 0, FIRST_LOOK);
  let sign = recognise(bytes, decodeBytes);
  // Raft may be quiet for days while the program around it writes.
  const most = choice.expression === undefined && choice.format === undefined ? Math.min(blob.size, readable.bytes) : 0;
  for (let seen = FIRST_LOOK; sign === null && seen < most; seen *= 32) sign = recognise(await bytesOf(blob, 0, 32 * seen), decodeBytes);
  const expression = choice.expression === undefined ? undefined : new LineExpression(choice.expression);
  const format = expression?.format('') ?? formats.find(({ id }) => id === (choice.format ?? sign?.format));
  const head = headOf(bytes, decodeBytes);
  const layout = format === undefined ? undefined : new LogLayout(head, format);
  return {
    name,
    blob,
    head,
    encoding: encodingOf(bytes),
    sign,
    choice,
    expression,
    isNewestFirst: layout?.isNewestFirst === true,
    stampOf: (line) => layout?.stampOf(layout.unwrap(line)) ?? null,
  };
}

export interface Taken {
  readonly sources: readonly ForeignSource[];
  /** null: all of each. */
  readonly parts: readonly FileRange[] | null;
}

/** @param range null: nobody has chosen a part */
export async function take(files: readonly LookedAt[], range: LogRange | null): Promise<Taken | TooMuch> {
  const parts = await partsOf(files, range);
  if (parts !== null && 'offered' in parts) return parts;
  const sources = files.map(async ({ name, blob, head, expression, choice, sign }, i): Promise<ForeignSource> => ({
    name,
    bytes: await bytesOf(blob, parts?.[i]?.from, parts?.[i]?.to),
    head,
    expression,
    // A part may begin without any line that gives it away.
    format: parts === null ? choice.format : (choice.format ?? sign?.format),
    firstLine: parts?.[i]?.firstLine,
  }));
  return { sources: await Promise.all(sources), parts };
}
