/** What a format has to know: its own lines, and what each tells. */
import type { Recorder } from './recorder.ts';
import type { Stamp } from './stamps.ts';
import type { FormatId } from './lineRef.ts';

export interface LineFormat {
  readonly id: FormatId;
  readonly reader: (record: Recorder) => LineReader;
  /** The time of any of its lines, also of those that tell nothing. */
  readonly stampOf: (line: string) => Stamp | null;
  /** What a new process writes before Raft's first line, where that is known: its life before ended above. */
  readonly boots?: RegExp;
  /** Its lines go through journals, stores and pastes, which keep the order neither between nodes nor between equal times. */
  readonly isServerLog?: boolean;
}

/** One that is told by what stands in a text. */
export interface LogFormat extends LineFormat {
  /** Whether a line gives the format away: a pattern that no other format's lines have. */
  readonly sign: RegExp;
}

export interface LineReader {
  /** Without its wrapper. */
  line(text: string): void;
  /** Once all files are read. */
  end?(): void;
}
