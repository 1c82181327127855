/** Decodes a file of homework answers, and recognises the kinds of file that have no readable link. */
import { detectArchiveKind } from '../../importers/archiveKind.ts';
import { decodeFileBytes } from '../importedLogs/decodeBytes.ts';
import type { AnswerFile } from './answerFiles.ts';

/** Returns whether `text` has the start of a link. It is much cheaper than finding the links. */
export function mayHaveLinks(text: string): boolean {
  return /(#|%23)v\d/i.test(text);
}

export function readAnswerFile(name: string, bytes: Uint8Array): AnswerFile {
  const isDocument = /\.(docx?|odt|pages|pdf|xlsx?|ods|numbers)$/i.test(name);
  // Most formats of documents are zip archives, but unpacking one is no help.
  if (detectArchiveKind(bytes) !== null) return { name, text: '', kind: isDocument ? 'document' : 'archive' };
  const text = decodeFileBytes(bytes);
  if (mayHaveLinks(text) || text.trim() === '') return { name, text };
  if (isDocument) return { name, text: '', kind: 'document' };
  return /\.[cm]?[jt]s$/i.test(name) ? { name, text: '', kind: 'code' } : { name, text };
}
