/** Decodes a file of homework answers, and recognises the kinds of file that have no readable link. */
import { detectArchiveKind } from '../../importers/archiveKind.ts';
import { decodeFileBytes } from '../importedLogs/decodeBytes.ts';
import type { AnswerFile } from './answerFiles.ts';

/** Returns whether `text` has the start of a link. It is much cheaper than finding the links. */
export function mayHaveLinks(text: string): boolean {
  return /(#|%23)v\d/i.test(text);
}

/** Matches the rest of the header of a mail's part in base64, and that part's body. */
const BASE64_PART = /(^Content-Transfer-Encoding: *base64\r?\n(?:.+\r?\n)*\r?\n)([a-z\d+/=\r\n]+)/gim;

/** Decodes the parts of a saved mail that have a link. Links are ASCII, so the part's character set doesn't matter. */
function decodeMailParts(text: string): string {
  return text.replaceAll(BASE64_PART, (all, header: string, body: string) => {
    try {
      const decoded = atob(body);
      return mayHaveLinks(decoded) ? `${header}${decoded}\n` : all;
    } catch {
      // The part is damaged, and the file counts as having no link.
      return all;
    }
  });
}

export function readAnswerFile(name: string, bytes: Uint8Array): AnswerFile {
  const isDocument = /\.(docx?|odt|pages|pdf|xlsx?|ods|numbers)$/i.test(name);
  // Most formats of documents are zip archives, but unpacking one is no help.
  if (detectArchiveKind(bytes) !== null) return { name, text: '', kind: isDocument ? 'document' : 'archive' };
  const text = decodeMailParts(decodeFileBytes(bytes));
  if (mayHaveLinks(text) || text.trim() === '') return { name, text };
  if (isDocument) return { name, text: '', kind: 'document' };
  return /\.[cm]?[jt]s$/i.test(name) ? { name, text: '', kind: 'code' } : { name, text };
}
