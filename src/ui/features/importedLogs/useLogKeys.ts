// Handles the keyboard shortcuts of the imported logs page.

import { useEffect } from 'react';
import {
  importedLogsStore,
  labReportOf,
  selectAdjacentLogEvent,
  selectAdjacentLogLine,
  selectInLabReport,
  selectLogFile,
  showSurroundingLines,
  updateLeaderChangeSelection,
} from '../../state/importedLogs/importedLogsStore.ts';
import { listSentencesCitingLogs } from '../../state/importedLogs/leaderSelection.ts';
import { shortcutKey } from '../../state/keyboard.ts';

const KEY_HANDLING_ELEMENTS =
  'input, textarea, select, [role=dialog], [role=menu], [role=radiogroup], [role=tablist], [role=separator], [data-region=inspector], [data-run]';

/** Installs the view's shortcuts: ↑ and ↓ move by line, ← and → move by event, 1–9 select a file or a step of a lab's report, and / focuses the search. */
export function useLogKeys(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.target instanceof Element && event.target.closest(KEY_HANDLING_ELEMENTS) !== null) return;
      if (!handleReportKey(shortcutKey(event), event.target) && !handleLogKey(event.key)) return;
      event.preventDefault();
      // Some of these keys have other bindings on the page.
      event.stopPropagation();
    };
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, []);
}

/**
 * Handles keys in the leader report: ↑ and ↓ select a leader change, 1–9 select a statement, and Enter or A shows the surrounding
 * lines. Returns whether the key was handled.
 */
function handleReportKey(key: string, target: EventTarget | null): boolean {
  const { leaderSelection, tab, showsRun } = importedLogsStore.getState();
  if (leaderSelection === null || tab !== 'leader' || showsRun) return false;
  const { changes } = leaderSelection.report;
  // A click leaves the focus on the selected statement, and Enter must not deselect it.
  const control = target instanceof Element ? target.closest('button, a') : null;
  const isOnControl = control !== null && !control.matches('[data-chosen] > [aria-pressed]');
  if (key.toLowerCase() === 'a') showSurroundingLines(!leaderSelection.showsAllLines);
  else if ((key === 'Enter' && !isOnControl) || (key === '/' && !leaderSelection.showsAllLines)) showSurroundingLines(true);
  else if (/^[1-9]$/.test(key))
    updateLeaderChangeSelection({ sentence: listSentencesCitingLogs(leaderSelection)[Number(key) - 1] ?? leaderSelection.sentence });
  else if ((key === 'ArrowDown' || key === 'ArrowUp') && !leaderSelection.showsAllLines) {
    const change = changes[changes.findIndex((each) => each === leaderSelection.change) + (key === 'ArrowDown' ? 1 : -1)];
    if (change !== undefined) updateLeaderChangeSelection({ change, sentence: null });
  } else return false;
  return true;
}

function handleLogKey(key: string): boolean {
  switch (key) {
    case 'ArrowDown':
    case 'ArrowUp':
      selectAdjacentLogLine(key === 'ArrowDown' ? 1 : -1);
      return true;
    case 'ArrowRight':
    case 'ArrowLeft':
      selectAdjacentLogEvent(key === 'ArrowRight' ? 1 : -1);
      return true;
    case '/':
      document.querySelector<HTMLElement>('[data-find]')?.focus();
      return true;
    default:
      if (!/^[1-9]$/.test(key)) return false;
      (labReportOf(importedLogsStore.getState()) === null ? selectLogFile : selectInLabReport)(Number(key) - 1);
      return true;
  }
}
