// Files on their way into one trace: what each is taken for, and which part of it is read. The page and the command line do it alike.

import { finish } from '../../base/pieces.ts';
import { archiveKind } from '../../importers/archiveKind.ts';
import { LineExpression } from '../../importers/formats/expression.ts';
import { eatLines, encodingOf } from '../../importers/lines.ts';
import type { ForeignSource } from '../../importers/logFile.ts';
import { formats, headOf, recognise, type Recognised } from '../../importers/sniff.ts';
import { LogLayout } from '../../importers/wrappers/unwrap.ts';
import { decodeBytes } from './decodeBytes.ts';
import { bytesOf, type FileRange, type LargeFile, type LogRange, partsOf, readable, type Sliced, type TooMuch } from './fileRanges.ts';
import type { ExpressionTrial, ReadingChoice } from './logReader.ts';

/** A file whose beginning was looked at. */
export interface LookedAt extends LargeFile {
  readonly name: string;
  readonly head: readonly string[];
  readonly sign: Recognised | null;
  readonly choice: ReadingChoice;
  readonly expression: LineExpression | undefined;
  /** The first bytes of an archive that wasn't opened. They are enough to report it, whatever its size and whichever part is chosen. */
  readonly archive: Uint8Array | null;
}

/** Bytes in which most logs have given their format away. */
const FIRST_LOOK = 1 << 20;

export async function lookAt(name: string, file: Sliced, choice: ReadingChoice): Promise<LookedAt> {
  const bytes = await bytesOf(file, 0, FIRST_LOOK);
  const archive = archiveKind(bytes) === null ? null : bytes;
  const blob = archive === null ? file : new Blob();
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
    archive,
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
  const sources = files.map(async ({ name, blob, head, expression, choice, sign, archive }, i): Promise<ForeignSource> => ({
    name,
    bytes: archive ?? (await bytesOf(blob, parts?.[i]?.from, parts?.[i]?.to)),
    head,
    expression,
    // A part may begin without any line that gives it away.
    format: parts === null ? choice.format : (choice.format ?? sign?.format),
    firstLine: parts?.[i]?.firstLine,
  }));
  return { sources: await Promise.all(sources), parts };
}

// What an expression finds in the first lines of a text, before all of it is read.

const SHOWN_LINES = 40;
const SHOWN_LENGTH = 400;

/** @param begin hears of every line before it is read: the expression may never come back from it */
export function tryLines(bytes: Uint8Array, source: string, begin: (line: number) => void): ExpressionTrial {
  const expression = new LineExpression(source);
  const shown: ExpressionTrial['shown'][number][] = [];
  let [lines, told] = [0, 0];
  const line = (text: string, number: number): void => {
    begin(number);
    const finds = expression.finds(text);
    lines = number;
    if (finds.length > 0) told += 1;
    if (text !== '' && shown.length < SHOWN_LINES)
      shown.push({ text: text.slice(0, SHOWN_LENGTH), finds: finds.filter(({ to }) => to <= SHOWN_LENGTH) });
  };
  finish(eatLines(bytes, encodingOf(bytes), decodeBytes, { line, complain: () => undefined }));
  return { lines, told, shown };
}
