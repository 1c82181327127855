/** Turns a notice (a short pop-up message to the user) into text that is safe to display. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { Notice } from '../../session/contract/pageState.ts';
import type { NoticeWords } from '../../i18n/catalogue.ts';

/** Maximum characters of a notice, which may quote untrusted names, files and errors. */
const MAX_NOTICE_LENGTH = 500;

/** Returns the text of a notice (a short pop-up message to the user), truncated and with invisible characters escaped. */
export function noticeText({ message }: Pick<Notice, 'message'>, words: NoticeWords): string {
  return escapeAndTruncate(typeof message === 'string' ? message : words.text(message), MAX_NOTICE_LENGTH);
}
