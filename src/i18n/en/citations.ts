/** Formats citations of sections of the Raft paper and the thesis. */

/** A formatted citation of a section or figure in the Raft paper or dissertation, such as `§5.3`. */
export interface PaperCitationLabel {
  readonly label: string;
  /** The citation with the publication's full title, for a tooltip. */
  readonly title: string;
  /** The publication's short name, unless it is the paper. */
  readonly source?: string;
}

const publications = {
  P: 'In Search of an Understandable Consensus Algorithm (Extended Version), Ongaro and Ousterhout: “the paper”',
  T: 'Consensus: Bridging Theory and Practice, Ongaro: “the dissertation”',
} as const;

/**
 * Formats a citation code: `P5.3` is §5.3 of the paper, `T6.4` is §6.4 of the dissertation, and `P Fig. 2` is Figure 2. An
 * unknown code is returned unchanged.
 */
export function formatPaperCitation(section: string): PaperCitationLabel {
  const found = /^([PT])\s*(?:Fig\S+ (\d+)|([\d.]+))$/.exec(section.trim());
  if (found === null) return { label: section, title: section };
  const [, text, figure, number] = found;
  const label = figure === undefined ? `§${number}` : `Figure ${figure}`;
  return { label, title: `${label} in ${publications[text as 'P' | 'T']}`, ...(text === 'T' && { source: 'dissertation' }) };
}

/**
 * Formats a comma-separated list of citation codes, such as `P8, T6.4`. A bare figure, as in `P7, Fig. 13`, belongs to the
 * publication cited before it.
 */
export function formatPaperCitations(section: string): PaperCitationLabel[] {
  let text = '';
  return section.split(',').map((part) => {
    const place = part.trim();
    const named = /^[PT]/.exec(place)?.[0];
    text = named ?? text;
    return formatPaperCitation(place.startsWith('Fig') ? `${text} ${place}` : place);
  });
}
