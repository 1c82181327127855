// React contexts that give components the `Page` and the cluster that they display, with hooks for reading both stores.

import { createContext, type ReactNode, useContext } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { ClusterHandle, ClusterState } from '../../session/contract/cluster.ts';
import type { PageController } from '../../session/contract/page.ts';
import type { PageState } from '../../session/contract/pageState.ts';

const PageContext = createContext<PageController | null>(null);
const ClusterContext = createContext<ClusterHandle | null>(null);

/**
 * Provides the `Page` object to its children. They display the main cluster, unless a `ClusterProvider` gives them another, as in
 * a side-by-side comparison.
 */
export function PageProvider({ page, children }: { page: PageController; children: ReactNode }) {
  return (
    <PageContext value={page}>
      <ClusterContext value={page.first}>{children}</ClusterContext>
    </PageContext>
  );
}

/** Makes its children display `cluster`. */
export function ClusterProvider({ cluster, children }: { cluster: ClusterHandle; children: ReactNode }) {
  return <ClusterContext value={cluster}>{children}</ClusterContext>;
}

/** Returns the `PageController`, which controls playback and opens runs. It is the same object for the lifetime of the application. */
export function usePage(): PageController {
  const page = useContext(PageContext);
  if (page === null) throw new Error('usePage is called outside of a PageProvider');
  return page;
}

/** Returns the handle of the simulated cluster that this component shows, from the nearest React context provider. */
export function useCluster(): ClusterHandle {
  const cluster = useContext(ClusterContext);
  if (cluster === null) throw new Error('useCluster is called outside of a PageProvider');
  return cluster;
}

/** Selects a value from the page's store. The component re-renders only when that value changes. */
export function usePageState<T>(selector: (state: PageState) => T): T {
  return useStore(usePage().store, selector);
}

/**
 * Selects a value from the store of the cluster that the nearest `ClusterProvider` supplies. The component re-renders only when
 * that value changes. A selector that builds a new object or array on each call must pass `shallow`, which compares one level
 * deep.
 */
export function useClusterState<T>(selector: (state: ClusterState) => T, compare?: 'shallow'): T {
  const { store } = useCluster();
  const shallow = useShallow(selector);
  return useStore(store, compare === 'shallow' ? shallow : selector);
}

/** Selects a value from the store of the given cluster, and compares it one level deep. */
export function useGivenClusterState<T>(cluster: ClusterHandle, selector: (state: ClusterState) => T): T {
  return useStore(cluster.store, useShallow(selector));
}
