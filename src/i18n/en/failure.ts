/**
 * Defines the error screens' messages. They are bundled with the page itself, because the failure may be that the other messages
 * can't be fetched.
 */
import { DOWNLOAD_FAILED_MESSAGE } from '../../base/downloadError.ts';

export const fatalErrorWords = {
  noStart: 'The page didn’t start',
  engine: 'The engine stopped',
  noReason: 'It gave no reason.',
  page: 'The page failed',
  part: (part: string) => `${part} failed`,
  inPage: (error: string) => `Something in this page failed: ${error}`,
  missing: DOWNLOAD_FAILED_MESSAGE,
  title: (what: string) => `${what}.`,
  retry: 'Try again',
  reload: 'Reload',
  notReloaded: 'The site didn’t answer, so the page wasn’t reloaded.',
  copy: 'Copy details',
  copied: 'Details copied',
  notCopied: 'The browser refused to copy. The details are in its console.',
  details: 'Details',
  report: (what: string) => `Raft Playground: ${what}`,
};
