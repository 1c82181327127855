// What a panel is, and which of them stand where. The list is in panels.ts: a part that loads later imports only this.

import type { LucideIcon } from 'lucide-react';
import type { ComponentType } from 'react';
import type { ClusterState } from '../../session/contract/cluster.ts';
import type { FirstWords } from '../../i18n/catalogue.ts';
import { useClusterState } from '../state/PageProvider.tsx';
import type { PanelProps } from './panelParts.tsx';

/**
 * Where a page from 768 px on has a panel: in the middle; in a column at the
 * left or right, each with a tab; over them, beside or below, as there is room;
 * or under the transport.
 */
export type Dock = 'stage' | 'left' | 'right' | 'over' | 'time';

/** A phone shows one panel at a time. */
export interface PhoneTab {
  /** Null where tabs have words only, as beside A and B of a comparison. */
  readonly Icon: LucideIcon | null;
  /** Stands under it. */
  readonly Below?: ComponentType;
  /** Reached through the menu, since a phone’s row of tabs has room for four. */
  readonly inMenu?: true;
}

export interface PanelWords {
  /** On its tab, or its region's name. */
  readonly label: string;
  /** How the sentence begins that says that it failed. */
  readonly part: string;
  /** What a phone has on its tab, and as its region's name, for who can't see it; without it, the label. */
  readonly phone?: { readonly label: string; readonly name: string };
}

export interface Panel {
  readonly id: string;
  readonly words: (words: FirstWords) => PanelWords;
  /** One cluster, or the comparison of two, which a page has no room to show all panels of. */
  readonly of: 'cluster' | 'comparison';
  readonly dock: Dock;
  /** Null: not on a phone. Otherwise a tab of its own, or its place under another's while `when` holds. */
  readonly phone: PhoneTab | { readonly under: string; readonly when: (state: ClusterState) => boolean } | null;
  /** Whether it is in its dock now; without it, always. */
  readonly when?: (state: ClusterState) => boolean;
  /** Its place scrolls it; otherwise it fills its place. */
  readonly scrolls: boolean;
  /** At hand, or in a file of its own; `rare`: that is fetched when it is first shown, and not before. */
  readonly content: { readonly View: ComponentType<PanelProps> } | { load(): Promise<ComponentType<PanelProps>>; readonly rare?: true };
}

/** How wide the panel over the others is as the design has it, in px. */
export const INSPECTOR = 368;

/** Those with this dock, in their order. */
export function docked(all: readonly Panel[], dock: Dock, of: Panel['of'] = 'cluster'): readonly Panel[] {
  return all.filter((panel) => panel.dock === dock && panel.of === of);
}

export interface PhonePanel extends Panel {
  readonly phone: PhoneTab;
}

/** A phone's tabs, in their order. */
export function phoneTabs(all: readonly Panel[], of: Panel['of'] = 'cluster'): readonly PhonePanel[] {
  return all.filter((panel): panel is PhonePanel => panel.of === of && panel.phone !== null && !('under' in panel.phone));
}

/** What a phone calls it. */
export function phoneWords(panel: Panel, words: FirstWords): { readonly label: string; readonly name: string } {
  const { label, phone = { label, name: label } } = panel.words(words);
  return phone;
}

/** The one with this id, else the first. */
export function chosen<T extends Panel>(among: readonly T[], id: string | null): T | null {
  return among.find((panel) => panel.id === id) ?? among[0] ?? null;
}

export function isPresent(panel: Panel, state: ClusterState): boolean {
  return panel.when === undefined || panel.when(state);
}

/** Those of `panels` that are in their dock now. */
export function usePresent(panels: readonly Panel[]): readonly Panel[] {
  return useClusterState((state) => panels.filter((panel) => isPresent(panel, state)), 'shallow');
}
