/** Test helpers that import sample files and inline logs with the same code as the page and the command line, and summarise the results. */
import { readFileSync } from 'node:fs';
import { finish } from '../base/pieces.ts';
import { judgeForeign } from './checks/checkForeign.ts';
import type { CheckVerdict } from './checks/checkVerdict.ts';
import { groupBy, ledTerms, readForeign } from './read.ts';
import type { Decode } from './lines.ts';
import type { ForeignTrace } from './foreignTrace.ts';

const decoders = new Map(['utf-8', 'utf-16le', 'utf-16be', 'windows-1252'].map((encoding) => [encoding, new TextDecoder(encoding)]));
export const decode: Decode = (bytes, encoding) => decoders.get(encoding)?.decode(bytes) ?? '';

/** Returns the bytes of a file in `samples/`. */
export function sample(name: string): Uint8Array {
  return readFileSync(new URL(`./samples/${name}`, import.meta.url));
}

export function readSamples(...names: readonly string[]): ForeignTrace {
  return finish(
    readForeign(
      names.map((name) => ({ name, bytes: sample(name) })),
      decode,
    ),
  );
}

/** Imports each text as one file. The files are named n1.log, n2.log and so on. */
export function readTexts(...texts: readonly string[]): ForeignTrace {
  return readNamed(texts.map((text, i) => [`n${i + 1}.log`, text]));
}

export type NamedText = readonly [name: string, text: string];

export function readNamed(files: readonly NamedText[]): ForeignTrace {
  const sources = files.map(([name, text]) => ({ name, bytes: new TextEncoder().encode(text) }));
  return finish(readForeign(sources, decode));
}

/** Returns the files of each test case in samples/excerpts.txt (or in another such collection), by the name of the case. */
export function excerpts(collection = 'excerpts.txt'): ReadonlyMap<string, readonly NamedText[]> {
  const parts = decode(sample(collection), 'utf-8').split('\n==> ').slice(1);
  const files = parts.map((part): NamedText => [part.slice(0, part.indexOf(' <==')), part.slice(part.indexOf('\n') + 1)]);
  return groupBy(files, ([name]) => name.slice(0, name.indexOf('/')));
}

/** Lists each term's leader and the kind of each violation, for example `['a1 leads 4', 'twoLeaders']`. */
export function answerOf(trace: ForeignTrace): string[] {
  const violations = finish(judgeForeign(trace)).flatMap((verdict) => (verdict.result === 'violated' ? verdict.found : []));
  return [...ledTerms(trace).map(({ leader, term }) => `${leader} leads ${term}`), ...violations.map(({ kind }) => kind)];
}

/**
 * Returns the result of each check that the logs allow: the number of comparisons if it holds, the violations if it fails, else
 * `'undecided'`.
 */
export function judged(trace: ForeignTrace): Record<string, unknown> {
  const told = finish(judgeForeign(trace)).filter((verdict) => verdict.result !== 'unasked');
  return Object.fromEntries(
    told.map((verdict) => [
      verdict.check,
      verdict.result === 'violated' ? verdict.found : verdict.result === 'holds' ? verdict.asked : verdict.result,
    ]),
  );
}

/** Describes each span of a lane by its role, term and first line, for example `leader 2 @69`. */
export function spansOf(trace: ForeignTrace, label: string): string[] {
  const lane = trace.lanes.find((each) => each.label === label);
  return (lane?.spans ?? []).map(({ role, term, from }) => `${role} ${term} @${trace.events[from]?.line}`);
}

/**
 * Describes each message of a type by the lines of its send and its receipt, for example `n3.log:120 → n1.log:163`. A missing
 * line is a dash.
 */
export function messagesOf(trace: ForeignTrace, type: string): string[] {
  const place = (event: number | null): string => {
    const told = trace.events[event ?? -1];
    return told === undefined ? '–' : `${trace.files[told.file]?.name.replace(/^.*\//, '')}:${told.line}`;
  };
  return trace.messages.filter((message) => message.type === type).map(({ sent, received }) => `${place(sent)} → ${place(received)}`);
}

export function verdictOf(trace: ForeignTrace, check: CheckVerdict['check']): CheckVerdict | undefined {
  return finish(judgeForeign(trace)).find((verdict) => verdict.check === check);
}
