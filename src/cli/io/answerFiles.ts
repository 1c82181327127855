/** Reads the files and folders that a teacher names to `homework`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AnswerFile } from '../../session/homework/answerFiles.ts';
import { readAnswerFile } from '../../session/homework/readAnswerFile.ts';
import { emptyFileError, isFile, runFileOperation } from './files.ts';
import { listFilesRecursively } from './fileSlices.ts';

/** Reads each file once, including those below folders. @throws UsageError if one can't be read, or if all are empty */
export function readAnswerFiles(operands: readonly string[]): AnswerFile[] {
  const names = operands.flatMap((name) =>
    isFile(name) ? [name] : runFileOperation(name, 'read', listFilesRecursively).map((below) => join(name, below)),
  );
  const byPath = new Map<string, AnswerFile>();
  for (const name of names)
    runFileOperation(name, 'read', (path) => {
      if (!byPath.has(path)) byPath.set(path, readAnswerFile(name, readFileSync(name === '-' ? 0 : path)));
    });
  const files = [...byPath.values()];
  if (files.every(({ text, kind }) => kind === undefined && text.trim() === '')) throw emptyFileError(files[0]?.name ?? operands[0] ?? '');
  return files;
}
