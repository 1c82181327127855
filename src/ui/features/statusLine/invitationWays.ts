/** The three ways into the page. */
import type { Page } from '../../../session/contract/page.ts';
import { firstRun } from '../../../session/page/firstRun.ts';
import type { FirstWords } from '../../../words/catalogue.ts';
import { openOffered } from '../../state/offered.ts';
import { endInvitation } from '../../state/statusLineStore.ts';

export type InvitationWay = keyof FirstWords['statusLine']['invitation']['ways'];
export const ways: readonly InvitationWay[] = ['election', 'oldLeader', 'breakIt'];

export async function takeWay(page: Page, words: FirstWords, way: InvitationWay): Promise<void> {
  if (way === 'oldLeader') {
    endInvitation();
    await openOffered(page, words, { scenario: 'old-leader-returns' });
    return;
  }
  await atBeginning(page);
  endInvitation();
  // There is nothing to break before somebody leads.
  if (way === 'election' || (await page.stepTo('election'))) page.play();
}

/** The run at hand, if nothing has happened in it yet; else a new one. */
async function atBeginning(page: Page): Promise<void> {
  const { story, frame } = page.first.store.getState();
  if (story !== null || frame.endEvents > 0) await page.newRun(firstRun);
}
