/** Opening scenarios, and saving the run as one. */
import type { Failure } from '../../session/contract/refused.ts';
import { failed } from './refusals.ts';

export const files = {
  pasted: 'Pasted text',
  tooLarge: (name: string, bytes: number) => `${name}: expected a scenario of at most 5 MB, found ${Math.round(bytes / 1e6)} MB.`,
  notOpened: (name: string, why: Failure) => `${name} couldn’t be opened: ${failed(why)}`,
  notHanded: 'The files from the command line can’t be opened. Start raft-playground with them again.',
  notExported: (why: Failure) => `The run couldn’t be exported: ${failed(why)}`,
  cancelled: 'Cancelled. Nothing was written.',
  copied: {
    scenario: 'The scenario is on the clipboard.',
    test: 'The test is on the clipboard. Run it with the package raft-playground.',
  },
  notCopied: 'Your browser blocked the clipboard. Download the scenario instead.',
};
