/**
 * Toggles the full layout, the logs and the timeline. The toggles for the logs and the timeline do the right thing for whichever
 * layout is active.
 */
import { choosePart, isPartShown } from '../state/calmParts.ts';
import { roomStore, setRoom } from '../state/roomStore.ts';
import { showTab, uiStore } from '../state/uiStore.ts';

export function toggleFullLayout(): void {
  setRoom({ everything: !roomStore.getState().everything });
}

export function toggleLogsPanel(): void {
  const { layout, everything, rightFolded } = roomStore.getState();
  if (layout === 'mobile') showTab('phone', 'logs');
  else if (!everything) choosePart('logs', !isPartShown('logs'));
  else if (rightFolded || (uiStore.getState().tabs.right ?? 'logs') !== 'logs') showTab('right', 'logs');
  else setRoom({ rightFolded: true });
}

export function toggleTimeline(): void {
  const { layout, everything, timelineFolded, short } = roomStore.getState();
  if (layout === 'mobile') showTab('phone', 'timeline');
  else if (!everything) choosePart('timeline', !isPartShown('timeline'));
  else setRoom({ timelineFolded: !(timelineFolded ?? short) });
}
