/** Takes in a run that was saved as a file since the page couldn’t read or make it: another version of the page may. */
import { printable } from '../../base/quote.ts';
import { fileText } from '../../session/foreign/decodeBytes.ts';
import { KEPT_HEAD, readKept } from '../../session/page/keeping/readKept.ts';
import type { Page } from '../../session/contract/page.ts';
import { openLeft } from '../../session/page/view.ts';

/** Most characters of a file's name in a sentence. */
const NAME_SHOWN = 60;

/** Opens what `file` holds if it is a kept run, or says why that can’t be; false: it is none, and nothing was done. */
export async function bringKept(page: Page, file: File): Promise<boolean> {
  if (!KEPT_HEAD.test(await fileText(file.slice(0, 200)))) return false;
  const kept = readKept(await fileText(file));
  const failure = 'run' in kept ? await openLeft(page, kept) : kept;
  if (failure !== null) {
    const reason = typeof failure === 'string' ? { kind: 'notMade' as const, error: failure } : failure;
    page.notify('bad', { kind: 'documentRefused', document: printable(file.name, NAME_SHOWN), reason });
  }
  return true;
}
