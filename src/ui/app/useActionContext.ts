// Builds the context that the actions in actions.ts run with, and finds the event that the *Why?* action explains.

import { useMemo } from 'react';
import type { ClusterHandle, ClusterState } from '../../session/contract/cluster.ts';
import type { PageController } from '../../session/contract/page.ts';
import { runAfterNextPaint } from '../../session/page/animationFrameLoop.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { useRunFiles } from './useRunFiles.ts';
import { useDownloadStepwiseScenario } from '../state/files.ts';
import { useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { isPartShown } from '../state/frameParts.ts';
import { layoutStore } from '../state/layoutStore.ts';
import { openDialog, askWhy } from '../state/uiStore.ts';
import type { PageActionContext } from './actions.ts';

/** Focuses the first match once it is painted, unless the user has pressed a key in a match by then, and may have moved on. */
function focusAfterPaint(selector: string): void {
  let wasUsed: boolean | undefined;
  const onKey = () => (wasUsed ||= document.activeElement?.matches(selector));
  addEventListener('keydown', onKey, true);
  runAfterNextPaint(() => {
    removeEventListener('keydown', onKey, true);
    if (!wasUsed) document.querySelector<HTMLElement>(selector)?.focus();
  });
}

/** Returns the cluster that actions apply to: the second one if it has a selection, or else the first. */
function selectedCluster({ first, store }: PageController): ClusterHandle {
  const { second } = store.getState();
  return second !== null && second.store.getState().selection !== null ? second : first;
}

/**
 * Returns what the actions behind menus and keyboard shortcuts need: the page, the selected cluster, and callbacks for dialogs,
 * files and focus.
 */
export function useActionContext(): PageActionContext {
  const page = usePage();
  const words = useWords();
  const files = useRunFiles();
  const downloadSchedule = useDownloadStepwiseScenario();
  return useMemo(
    () => ({
      page,
      get cluster() {
        return selectedCluster(page);
      },
      words,
      openDialog,
      files,
      downloadSchedule,
      focusClient: () => {
        // *Show everything* keeps the form at the foot of the side panel.
        if (!(layoutStore.getState().everything && isPartShown('side'))) page.setTool('client');
        focusAfterPaint('[data-region=client] input');
      },
      focusLesson: () => {
        // The inspector covers the lesson.
        if (document.querySelector('[data-region=left][inert]')) page.first.select(null);
        focusAfterPaint('[data-region=left] [data-heading]');
      },
      showWhy: () => {
        const cluster = selectedCluster(page);
        const state = cluster.store.getState();
        const event = eventToExplain(state);
        if (state.selection === null && event !== null) cluster.select({ kind: 'event', event: event.id });
        askWhy(cluster);
        focusAfterPaint('[data-region=inspector]');
      },
    }),
    [page, words, files, downloadSchedule],
  );
}

/**
 * Returns the event that the *Why?* panel should explain: the selected event; the event that handled, or else sent, the selected
 * message; or the last event before the current playback position. Null if that event isn't loaded.
 */
export function eventToExplain(state: Pick<ClusterState, 'selection' | 'events' | 'frame'>): TraceEvent | null {
  const { selection, events, frame } = state;
  const first = events[0]?.id ?? 1;
  const at = (id: number): TraceEvent | null => events[id - first] ?? null;
  if (selection?.kind === 'event') return at(selection.event);
  if (selection?.kind === 'message') {
    const { message } = selection;
    const past = events.slice(0, Math.max(0, frame.eventCount - first + 1));
    const handled = past.findLast((event) => event.message?.id === message);
    const sent = past.findLast((event) => event.sent.some((envelope) => envelope.id === message));
    return handled ?? sent ?? null;
  }
  return at(frame.eventCount);
}
