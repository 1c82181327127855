/** Plays a story or a comparison from its card in the library to its ending. */
import { comparisonPresets } from '../../src/scenarios/comparisons.ts';
import { decodeScenario } from '../../src/scenarios/decode/decode.ts';
import { libraryScenarios } from '../../src/scenarios/library.ts';
import { knownBugScenarios } from '../../src/scenarios/scenarioZoo.ts';
import { scrollToEndOfText } from './lessons.ts';
import { expect } from './test.ts';
import type { Visitor } from './visitor.ts';
import { SPEED_BUTTON } from './playground.ts';

export interface ShippedStory {
  /** The key of its card in the library, such as `scenario/raftos-lab`. */
  readonly key: string;
  /** The scenario document. */
  readonly text: string;
}

/** Every story that the library offers. */
export const shippedStories: readonly ShippedStory[] = Object.entries({
  scenario: libraryScenarios,
  bug: knownBugScenarios,
  comparison: comparisonPresets,
}).flatMap(([kind, documents]) => documents.map(({ id, text }) => ({ key: `${kind}/${id}`, text })));

export function shippedStory(key: string): ShippedStory {
  const story = shippedStories.find((each) => each.key === key);
  if (story === undefined) throw new Error(`The library has no ${key}.`);
  return story;
}

/** Playback also stops at the first violation of each property, so one chapter can take several presses. */
const PRESSES_PER_CHAPTER = 8;

/** Presses the forward button until the ending is shown, and expects the whole text of each chapter on the way. */
export async function playStory(visitor: Visitor, { key, text }: ShippedStory, speed?: '10×'): Promise<void> {
  const { page, playground, input } = visitor;
  const { name, story } = decodeScenario(text);
  await visitor.open('Library');
  await input.press(page.locator(`[data-card="${key}"]`));
  await expect(page.getByRole('heading', { name: 'Library', exact: true })).toBeHidden();
  const panel = page.getByRole('region', { name: key.startsWith('comparison/') ? 'Comparison' : 'Story' });
  await expect(panel).toBeVisible();
  await playground.idle();
  if (speed !== undefined) await chooseSpeed(visitor, speed);
  await expect(panel).toContainText(name ?? '');

  const forward = visitor.button(/^(Start|Next\b.*)$/, panel);
  const goTo = async (paragraphs: readonly string[]): Promise<void> => {
    for (let presses = 0; presses < PRESSES_PER_CHAPTER; presses += 1) {
      await scrollToEndOfText(panel, input);
      await input.press(forward);
      await playground.idle();
      if ((await panel.textContent())?.includes(paragraphs[0] ?? '') === true) break;
    }
    for (const paragraph of paragraphs) await expect(panel.getByText(paragraph, { exact: true })).toBeVisible();
  };
  for (const chapter of story.chapters) await goTo(chapter.text);
  await goTo([story.ending?.saw ?? '']);
  await scrollToEndOfText(panel, input);
  await expect(visitor.button('Again', panel)).toBeVisible();
  visitor.expectNoErrors();
}

async function chooseSpeed(visitor: Visitor, preset: string): Promise<void> {
  await visitor.press(SPEED_BUTTON);
  await visitor.press(preset);
  await visitor.press(SPEED_BUTTON);
}
