// Opens the raftos lab.

import type { PageController } from '../../../session/contract/page.ts';
import { labSetup } from '../../../session/facts/lab/labSetup.ts';
import { navigate, revealOpenedRun } from '../navigation.ts';

/** Opens the lab before its first step, in place of any overlay page. Returns false if that failed, and the page has shown why. */
export async function openLab(page: PageController): Promise<boolean> {
  const isOpen = await page.newRun(labSetup);
  if (isOpen) revealOpenedRun();
  return isOpen;
}

export function navigateToLab(page: PageController): Promise<boolean> {
  return navigate(page, () => openLab(page));
}
