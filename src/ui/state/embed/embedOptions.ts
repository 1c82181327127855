/** Parses the query parameters of an embedded page, and generates the `<iframe>` snippet that embeds a run. See docs/teach/embedding.md. */
import { readEnum, ScenarioError } from '../../../scenarios/decode/reader.ts';
import type { ThemeChoice } from '../../../session/contract/pageState.ts';

export const embedPanels = ['stage', 'logs', 'timeline'] as const;
export type EmbedPanel = (typeof embedPanels)[number];

export interface EmbedOptions {
  /** The panels to show: at least one, in the order of `embedPanels`. */
  readonly panels: readonly EmbedPanel[];
  /** `system` follows the colour scheme of the host page. */
  readonly theme: ThemeChoice;
  readonly autoplay: boolean;
}

export const defaultEmbedOptions: EmbedOptions = { panels: ['stage', 'logs'], theme: 'system', autoplay: false };

/**
 * Parses the options of an embedded page from its query string. If any parameter is invalid, returns the default options and an
 * error message.
 */
export function parseEmbedOptions(search: string): { readonly options: EmbedOptions; readonly error: string | null } {
  const params = new URLSearchParams(search);
  const word = <W extends string>(key: string, words: readonly W[]): W | null => {
    const value = params.get(key);
    return value === null ? null : readEnum({ path: key, value }, words);
  };
  try {
    const shown = params
      .get('show')
      ?.split(',')
      .map((value) => readEnum({ path: 'show', value }, embedPanels));
    return {
      options: {
        panels: shown === undefined ? defaultEmbedOptions.panels : embedPanels.filter((panel) => shown.includes(panel)),
        theme: word('theme', ['light', 'dark']) ?? defaultEmbedOptions.theme,
        autoplay: word('autoplay', ['0', '1']) === '1',
      },
      error: null,
    };
  } catch (error) {
    if (error instanceof ScenarioError) return { options: defaultEmbedOptions, error: error.message };
    throw error;
  }
}

/** The iframe's height in px, and the extra height for a timeline beside other panels. */
const HEIGHT = { alone: 420, timeline: 200 } as const;

/** Returns the HTML of an iframe that embeds `link` with the given panels. `title` is its accessible name. */
export function buildEmbedSnippet(link: string, panels: readonly EmbedPanel[], title: string): string {
  const { origin, pathname, hash } = new URL(link);
  const show = panels.join() === defaultEmbedOptions.panels.join() ? '' : `&show=${panels.join()}`;
  const height = panels.includes('timeline') && panels.length > 1 ? HEIGHT.alone + HEIGHT.timeline : HEIGHT.alone;
  return `<iframe src="${escapeAttribute(`${origin}${pathname}?embed=1${show}${hash}`)}"\n  width="720" height="${height}" style="max-width: 100%" loading="lazy" title="${escapeAttribute(title)}"></iframe>`;
}

/** Escapes untrusted text, such as a run's name, for a double-quoted HTML attribute. */
function escapeAttribute(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
