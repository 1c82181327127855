/** What the address of an embedded page asks for besides its run; and that address. docs/embedding.md */
import { readEnum, ScenarioError } from '../../../scenarios/decode/reader.ts';
import type { ThemeChoice } from '../../../session/contract/pageState.ts';

export const embedPanels = ['stage', 'logs', 'timeline'] as const;
export type EmbedPanel = (typeof embedPanels)[number];

export interface Wishes {
  /** In the order of `embedPanels`; at least one. */
  readonly panels: readonly EmbedPanel[];
  /** `system`: as the page around it. */
  readonly theme: ThemeChoice;
  readonly autoplay: boolean;
}

export const usualWishes: Wishes = { panels: ['stage', 'logs'], theme: 'system', autoplay: false };

/** `search`: the address from its `?` on. `defect`: the sentence about what can't be read there, in whose place the usual is taken. */
export function wishesIn(search: string): { readonly wishes: Wishes; readonly defect: string | null } {
  const said = new URLSearchParams(search);
  const word = <W extends string>(key: string, words: readonly W[]): W | null => {
    const value = said.get(key);
    return value === null ? null : readEnum({ path: key, value }, words);
  };
  try {
    const shown = said
      .get('show')
      ?.split(',')
      .map((value) => readEnum({ path: 'show', value }, embedPanels));
    return {
      wishes: {
        panels: shown === undefined ? usualWishes.panels : embedPanels.filter((panel) => shown.includes(panel)),
        theme: word('theme', ['light', 'dark']) ?? usualWishes.theme,
        autoplay: word('autoplay', ['0', '1']) === '1',
      },
      defect: null,
    };
  } catch (error) {
    if (error instanceof ScenarioError) return { wishes: usualWishes, defect: error.message };
    throw error;
  }
}

/** px that suit these panels. */
const HEIGHT = { alone: 420, timeline: 200 } as const;

/** The lines that show in another page what `link` leads to. `title`: for who can't see it. */
export function embedLines(link: string, panels: readonly EmbedPanel[], title: string): string {
  const { origin, pathname, hash } = new URL(link);
  const show = panels.join() === usualWishes.panels.join() ? '' : `&show=${panels.join()}`;
  const height = panels.includes('timeline') && panels.length > 1 ? HEIGHT.alone + HEIGHT.timeline : HEIGHT.alone;
  return `<iframe src="${inQuotes(`${origin}${pathname}?embed=1${show}${hash}`)}"\n  width="720" height="${height}" loading="lazy" title="${inQuotes(title)}"></iframe>`;
}

/** As HTML has it in double quotes: a run's name is anybody's text. */
function inQuotes(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
