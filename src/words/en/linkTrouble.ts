/** Why a link can't be opened. */
import { grouped } from '../../base/numberText.ts';
import type { LinkTrouble } from '../../session/links/linkContents.ts';
import { plain, say, type Sentences, told } from '../text.ts';

export function linkTrouble(of: LinkTrouble): string {
  return plain(told(troubles, of));
}

const troubles: Sentences<LinkTrouble> = {
  noRun: () => say`This address doesn’t contain a run.`,
  newer: ({ version }) =>
    say`This link was made by a later version of the page (its format is ${version}). Reload the page to get that version.`,
  cutOff: () => say`This link was cut off: its end is missing. Copy the whole link again.`,
  altered: () => say`Some characters of this link were changed on the way. Copy it again.`,
  tooLarge: ({ most }) => say`This link is too large. The page reads at most ${grouped(most)} characters.`,
  impossible: ({ defect }) => say`This link isn’t valid. ${defect}.`,
};
