// Defines the `PanelDefinition` type and the helpers that select panels for a layout. The list itself is in panels.ts, so that lazily
// loaded layouts can import this file without it.

import type { LucideIcon } from 'lucide-react';
import type { ComponentType } from 'react';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { FirstRenderWords } from '../../i18n/catalogue.ts';
import { useClusterState } from '../state/PageProvider.tsx';
import type { PanelProps } from './panelParts.tsx';

/**
 * A panel's position in windows at least 768 px wide: in the middle with the cluster diagram (`stage`), a tab in the `left` or
 * `right` column, an overlay (`over`), or below the playback controls (`time`).
 */
export type PanelDockPosition = 'stage' | 'left' | 'right' | 'over' | 'time';

/** Describes a panel's tab in the phone layout, which shows one panel at a time. */
export interface PhoneTab {
  /** Null for a tab that has only a label, such as those beside A and B in a comparison. */
  readonly Icon: LucideIcon | null;
  /** Rendered below the panel. */
  readonly Below?: ComponentType;
  /** The panel is reached through the menu, because the tab bar has space for only four tabs. */
  readonly inMenu?: true;
}

export interface PanelNameLabels {
  /** The text on the panel's tab, and the accessible name of its region. */
  readonly label: string;
  /** The panel's name at the start of an error message. */
  readonly part: string;
  /** The tab text and accessible name on a phone. Both default to `label`. */
  readonly phone?: { readonly label: string; readonly name: string };
}

export interface PanelDefinition {
  readonly id: string;
  readonly words: (words: FirstRenderWords) => PanelNameLabels;
  /** Whether the panel shows one cluster, or compares two. A comparison has no space for all the panels of each cluster. */
  readonly of: 'cluster' | 'comparison';
  readonly dock: PanelDockPosition;
  /** The panel's place on a phone: its own tab, or below another tab's panel while `when` is true. Null if phones don't show it. */
  readonly phone: PhoneTab | { readonly under: string; readonly when: (state: ClusterState) => boolean } | null;
  /** Whether the panel is currently available; always, if omitted. */
  readonly when?: (state: ClusterState) => boolean;
  /** True if the container should scroll the panel, false if the panel fills the container. */
  readonly scrolls: boolean;
  /** The panel's component, or a function that loads it. Loaded panels are prefetched after the first paint, unless they are `rare`. */
  readonly content: { readonly View: ComponentType<PanelProps> } | { load(): Promise<ComponentType<PanelProps>>; readonly rare?: true };
}

/** Default width of the overlay panel that holds the inspector, in px. */
export const DEFAULT_INSPECTOR_WIDTH = 368;

/** Returns the panels whose position in the layout is `dock`, such as the left or right column, in list order. */
export function panelsInDock(
  all: readonly PanelDefinition[],
  dock: PanelDockPosition,
  of: PanelDefinition['of'] = 'cluster',
): readonly PanelDefinition[] {
  return all.filter((panel) => panel.dock === dock && panel.of === of);
}

/** Returns the panel with the given id, or else the first one. Null if the list is empty. */
export function findPanelOrFirst<T extends PanelDefinition>(among: readonly T[], id: string | null): T | null {
  return among.find((panel) => panel.id === id) ?? among[0] ?? null;
}

export function isPanelAvailable(panel: PanelDefinition, state: ClusterState): boolean {
  return panel.when === undefined || panel.when(state);
}

/** Returns those of `panels` that are available in the cluster's current state. */
export function useAvailablePanels(panels: readonly PanelDefinition[]): readonly PanelDefinition[] {
  return useClusterState((state) => panels.filter((panel) => isPanelAvailable(panel, state)), 'shallow');
}
