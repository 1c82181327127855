// Selects and names the panels of the phone layout. These helpers are apart from panel.ts because the initial load doesn't need them.

import type { FirstRenderWords } from '../../i18n/catalogue.ts';
import type { PanelDefinition, PhoneTab } from './panel.ts';

export interface PhonePanel extends PanelDefinition {
  readonly phone: PhoneTab;
}

/** Returns the panels that have their own tab on a phone, in list order. */
export function phoneTabPanels(all: readonly PanelDefinition[], of: PanelDefinition['of'] = 'cluster'): readonly PhonePanel[] {
  return all.filter((panel): panel is PhonePanel => panel.of === of && panel.phone !== null && !('under' in panel.phone));
}

/** Returns the panel's tab text and accessible name on a phone. */
export function phonePanelLabels(panel: PanelDefinition, words: FirstRenderWords): { readonly label: string; readonly name: string } {
  const { label, phone = { label, name: label } } = panel.words(words);
  return phone;
}
