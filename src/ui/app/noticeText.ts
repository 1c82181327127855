import { escapeAndTruncate } from '../../base/quote.ts';
import type { Notice } from '../../session/contract/pageState.ts';
import type { NoticeWords } from '../../i18n/catalogue.ts';

/** Most characters of a notice. It may quote names, files and errors, which are others' text. */
const TEXT_MAX = 500;

/** What a notice says: what can't be seen is spelled out. */
export function noticeText({ message }: Pick<Notice, 'message'>, words: NoticeWords): string {
  return escapeAndTruncate(typeof message === 'string' ? message : words.text(message), TEXT_MAX);
}
