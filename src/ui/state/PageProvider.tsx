// Hands the page to every feature, and to each the cluster that it shows.

import { createContext, type ReactNode, useContext } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { Cluster, ClusterState } from '../../session/contract/cluster.ts';
import type { Page } from '../../session/contract/page.ts';
import type { PageState } from '../../session/contract/pageState.ts';

const PageContext = createContext<Page | null>(null);
const ClusterContext = createContext<Cluster | null>(null);

/** What is under it shows the page's first cluster, unless a ClusterProvider says otherwise. */
export function PageProvider({ page, children }: { page: Page; children: ReactNode }) {
  return (
    <PageContext value={page}>
      <ClusterContext value={page.first}>{children}</ClusterContext>
    </PageContext>
  );
}

/** What is under it shows this cluster. */
export function ClusterProvider({ cluster, children }: { cluster: Cluster; children: ReactNode }) {
  return <ClusterContext value={cluster}>{children}</ClusterContext>;
}

/** The page; it never changes. */
export function usePage(): Page {
  const page = useContext(PageContext);
  if (page === null) throw new Error('usePage is called outside of a PageProvider');
  return page;
}

/** The cluster that is shown here. */
export function useCluster(): Cluster {
  const cluster = useContext(ClusterContext);
  if (cluster === null) throw new Error('useCluster is called outside of a PageProvider');
  return cluster;
}

// Reads the page's store; a component renders again only when what it selected changed.

export function usePageState<T>(selector: (state: PageState) => T): T {
  return useStore(usePage().store, selector);
}

// Reads a cluster's store; a component renders again only when what it selected changed.

/**
 * What `selector` takes from the cluster that is shown here. A selector that builds
 * a new object or array at each call must pass `shallow`, which compares one level deep.
 */
export function useClusterState<T>(selector: (state: ClusterState) => T, compare?: 'shallow'): T {
  const { store } = useCluster();
  const shallow = useShallow(selector);
  return useStore(store, compare === 'shallow' ? shallow : selector);
}

/** The same of any cluster; always compared one level deep. */
export function useStateOf<T>(cluster: Cluster, selector: (state: ClusterState) => T): T {
  return useStore(cluster.store, useShallow(selector));
}
