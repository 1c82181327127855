/** Tells which parts of a source were given to the user, which the user has edited, and which they have written themselves. */
import type { DiffHunk } from '../../base/lineDiff.ts';
import { loadUserRaftCached } from '../../userCode/raftModule.ts';
import { referenceSource } from '../course/stepSources.ts';
import { codeOfLine } from './faultyEdit.ts';
import { outlineOfSource, type SourceOutline, type SourceSection } from './sourceOutline.ts';

/** A function counts as edited, and not as rewritten, if at most this many of its lines are new, or at most a third. */
const MAX_EDITED_LINES = 2;

const linesOf = (source: string, { line, lastLine }: SourceSection): string[] => source.split('\n').slice(line - 1, lastLine);
const codeLinesOf = (source: string, section: SourceSection): string[] => linesOf(source, section).map(codeOfLine).filter(Boolean);

/** Compares a complete Raft, function by function, with the reference Raft that has the same features. */
export class SourceOrigin {
  readonly outline: SourceOutline;
  readonly reference: string;
  readonly #source: string;
  readonly #originals = new Map<SourceSection, SourceSection>();
  readonly #given = new Set<SourceSection | undefined>();
  readonly #rewritten = new Set<SourceSection | undefined>();

  constructor(source: string) {
    this.outline = outlineOfSource(source);
    this.#source = source;
    this.reference = referenceSource(loadUserRaftCached(source));
    const { sections } = outlineOfSource(this.reference);
    for (const section of this.outline.sections) {
      const original = sections.find(({ name }) => name === section.name);
      const [own, theirs] = [codeLinesOf(source, section), original === undefined ? [] : codeLinesOf(this.reference, original)];
      if (original !== undefined) this.#originals.set(section, original);
      if (own.join() === theirs.join()) this.#given.add(section);
      const changed = Math.max(own.filter((line) => !theirs.includes(line)).length, theirs.filter((line) => !own.includes(line)).length);
      if (original === undefined || changed > Math.max(MAX_EDITED_LINES, theirs.length / 3)) this.#rewritten.add(section);
    }
  }

  /** Returns whether a line is in a function that is the same as in the reference. */
  isGiven(line: number): boolean {
    return this.#given.has(this.outline.at(line));
  }

  /** Returns whether a difference from a correct source is an edit. In a rewritten function, matching lines are a coincidence. */
  isEdit({ from, to }: DiffHunk): boolean {
    const section = this.outline.at(to > from ? from + 1 : from);
    return !this.#rewritten.has(section) && !this.#given.has(section);
  }

  /** Returns the user's functions for which the reference has a different version. */
  changedSections(): SourceSection[] {
    return [...this.#originals.keys()].filter((section) => !this.#given.has(section));
  }

  /** Returns the source with some of `changedSections` replaced by the reference's version. */
  withOriginal(...sections: SourceSection[]): string {
    const lines = this.#source.split('\n');
    for (const section of sections.toReversed())
      lines.splice(
        section.line - 1,
        section.lastLine - section.line + 1,
        ...linesOf(this.reference, this.#originals.get(section) ?? section),
      );
    return lines.join('\n');
  }
}
