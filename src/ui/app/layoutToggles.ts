/**
 * Toggles the full layout, the logs and the timeline. The toggles for the logs and the timeline do the right thing for whichever
 * layout is active.
 */
import { setLayoutSectionPreference, isLayoutSectionShown } from '../state/calmParts.ts';
import { layoutStore, setLayoutPreferences } from '../state/layoutStore.ts';
import { showTab, uiStore } from '../state/uiStore.ts';

export function toggleFullLayout(): void {
  setLayoutPreferences({ everything: !layoutStore.getState().everything });
}

export function toggleLogsPanel(): void {
  const { layout, everything, rightFolded } = layoutStore.getState();
  if (layout === 'mobile') showTab('phone', 'logs');
  else if (!everything) setLayoutSectionPreference('logs', !isLayoutSectionShown('logs'));
  else if (rightFolded || (uiStore.getState().tabs.right ?? 'logs') !== 'logs') showTab('right', 'logs');
  else setLayoutPreferences({ rightFolded: true });
}

export function toggleTimeline(): void {
  const { layout, everything, timelineFolded, short } = layoutStore.getState();
  if (layout === 'mobile') showTab('phone', 'timeline');
  else if (!everything) setLayoutSectionPreference('timeline', !isLayoutSectionShown('timeline'));
  else setLayoutPreferences({ timelineFolded: !(timelineFolded ?? short) });
}
