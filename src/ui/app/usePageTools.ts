import { useMemo } from 'react';
import type { Cluster } from '../../session/contract/cluster.ts';
import { afterFrame } from '../../session/page/frameLoop.ts';
import type { Page } from '../../session/contract/page.ts';
import { useRunFiles } from '../features/run/useRunFiles.ts';
import { usePage } from '../state/PageProvider.tsx';
import { useWords } from '../state/WordsProvider.tsx';
import { roomStore, setRoom } from '../state/roomStore.ts';
import { openDialog, showTab } from '../state/uiStore.ts';
import { useSchedule } from '../state/useSchedule.ts';
import type { PageTools } from './actions.ts';
import { eventToExplain } from './eventToExplain.ts';

function focusIn(region: string, selector: string): void {
  afterFrame(() => document.querySelector<HTMLElement>(`[data-region=${region}] ${selector}`)?.focus());
}

/** Keys are about the cluster in which something is selected. */
function selectedCluster({ first, store }: Page): Cluster {
  const { second } = store.getState();
  return second !== null && second.store.getState().selection !== null ? second : first;
}

/** The hands of the actions: page, cluster, dialogs, files, and where the focus goes. */
export function usePageTools(): PageTools {
  const page = usePage();
  const words = useWords();
  const files = useRunFiles();
  const schedule = useSchedule();
  return useMemo(
    () => ({
      page,
      get cluster() {
        return selectedCluster(page);
      },
      words,
      openDialog,
      files,
      schedule,
      focusClient: () => {
        showTab('phone', 'logs');
        const { everything, layout } = roomStore.getState();
        if (everything || layout === 'mobile') setRoom({ rightFolded: false });
        else page.setTool('client');
        focusIn('client', 'input, textarea');
      },
      focusLesson: () => focusIn('left', '[data-heading]'),
      showWhy: () => {
        const cluster = selectedCluster(page);
        const state = cluster.store.getState();
        const event = eventToExplain(state);
        if (state.selection === null && event !== null) cluster.select({ kind: 'event', event: event.id });
        showTab('phone', 'inspector');
        afterFrame(() => document.querySelector<HTMLElement>('[data-region=inspector]')?.focus());
      },
    }),
    [page, words, files, schedule],
  );
}
