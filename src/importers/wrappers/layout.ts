/** How a whole file was saved, told by its beginning: as a table, with long lines broken, with the newest line first. */
import type { LineFormat } from '../format.ts';
import { type Stamp, wrapperStamp } from '../stamps.ts';
import { columnsIn, type ExportColumns, type Unwrapped } from './envelopes.ts';
import { beginsLine, unwrap } from './unwrap.ts';

/** The heads of a table may stand below a title. */
const HEADS_WITHIN = 6;
/** Time zones differ by a multiple of this. */
const ZONE_MS = 900_000;

export function columnsOf(head: readonly string[]): ExportColumns | null {
  return columnsIn(head.slice(0, HEADS_WITHIN));
}

export class LogLayout {
  readonly isNewestFirst: boolean;
  readonly #format: LineFormat;
  readonly #columns: ExportColumns | null;
  readonly #breaks: LineBreaks | null;
  /** What brings a wrapper's time to the clock of the program's own, whose zone or year may be another. */
  readonly #shift: number = 0;

  /** @param head the first lines of the file */
  constructor(head: readonly string[], format: LineFormat) {
    this.#format = format;
    this.#columns = columnsOf(head);
    this.#breaks = format.isServerLog === true && this.#columns === null ? breaksIn(head) : null;
    // Somebody's own expression is made for the lines as they stand.
    const lines = format.id === 'expression' ? [] : head.map((line) => this.unwrap(line));
    for (const { text, time } of lines) {
      const outer = wrapperStamp(time);
      const own = outer === null ? null : format.stampOf(text);
      if (outer === null || own === null) continue;
      const apart = own.ms - outer.ms;
      const zones = Math.round(apart / ZONE_MS) * ZONE_MS;
      this.#shift = Math.abs(apart - zones) < 5000 ? zones : apart;
      break;
    }
    this.isNewestFirst = format.id !== 'jepsen' && this.#fall(lines);
  }

  unwrap(line: string): Unwrapped {
    return this.#format.id === 'expression' ? { text: line, writer: '', time: '' } : unwrap(line, this.#columns);
  }

  /** The program's own time, else the wrapper's. */
  stampOf({ text, time }: Unwrapped): Stamp | null {
    const own = this.#format.stampOf(text);
    const outer = own === null ? wrapperStamp(time) : null;
    return outer === null ? own : { ms: outer.ms + this.#shift, resolution: outer.resolution };
  }

  get hasBrokenLines(): boolean {
    return this.#breaks !== null;
  }

  /** What has to stand between two lines that were one; null: they weren't. */
  joint(above: string, line: string): string | null {
    return this.#breaks === null ? null : jointOf(this.#breaks, above, line);
  }

  /** One step back may be where the lines of a second node were pasted, so then the terms have to fall too. */
  #fall(lines: readonly Unwrapped[]): boolean {
    const times = stepsOf(lines.flatMap((line) => this.stampOf(line)?.ms ?? []));
    if (times.down <= 2 * times.up) return false;
    const terms = stepsOf(lines.flatMap(({ text }) => /(?:at term | term=|"term": ?)(\d+)/.exec(text)?.[1] ?? []).map(Number));
    return terms.down > terms.up || times.down > 2 + terms.up || (times.down > 1 && terms.up === 0);
  }
}

function stepsOf(values: readonly number[]): { readonly up: number; readonly down: number } {
  const steps = values.map((value, i) => value - (values[i - 1] ?? value));
  return { up: steps.filter((step) => step > 0).length, down: steps.filter((step) => step < 0).length };
}

interface LineBreaks {
  readonly width: number;
  /** As a mail program does it. A terminal breaks inside a word. */
  readonly isBetweenWords: boolean;
}

const MAIL_MIN = 60;
const TERMINAL_MAX = 250;
const MAIL_MAX = 80;
/** What follows such an end is no sign that lines were broken. */
const LOOKS_WHOLE = /(?:term[ =]\d+|"\}|\]"?)\s?$/;

function breaksIn(head: readonly string[]): LineBreaks | null {
  // A mail program leaves a longer word whole.
  const lengths = head.filter((line) => line.length <= MAIL_MAX || line.includes(' ')).map(({ length }) => length);
  const [longest = 0, next = 0] = lengths.toSorted((a, b) => b - a);
  // The longest may be a prompt or a remark that was added later.
  return breaksAt(Math.max(MAIL_MIN, longest), head) ?? (next === MAIL_MAX ? breaksAt(next, head) : null);
}

function breaksAt(width: number, head: readonly string[]): LineBreaks | null {
  if (width > TERMINAL_MAX) return null;
  const [inside = 0, between = 0] = [false, true].map(
    (isBetweenWords) =>
      head.filter((line, i) => !LOOKS_WHOLE.test(head[i - 1] ?? '') && jointOf({ width, isBetweenWords }, head[i - 1] ?? '', line) !== null)
        .length,
  );
  const enough = Math.max(width === MAIL_MAX ? 1 : 3, head.length / 10);
  if (width >= MAIL_MAX && inside >= enough && inside >= 0.9 * between) return { width, isBetweenWords: false };
  return between >= enough && width <= MAIL_MAX ? { width, isBetweenWords: true } : null;
}

function jointOf({ width, isBetweenWords }: LineBreaks, above: string, line: string): string | null {
  const word = isBetweenWords ? line.indexOf(' ') + 1 || line.length : 0;
  // A space at the break may have been dropped.
  if (
    /^[\s.…`-]*$/.test(line) ||
    above === '' ||
    (above.length > width && !isBetweenWords) ||
    above.length + 1 + word < width ||
    beginsLine(line)
  )
    return null;
  if (!isBetweenWords) return above.length < width ? ' ' : '';
  return above.endsWith(' ') || (above.length === MAIL_MAX && !above.includes(' ')) ? '' : ' ';
}
