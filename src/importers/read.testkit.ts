/** Test helpers that import sample files and inline logs with the same code as the page and the command line, and summarise the results. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToCompletion } from '../base/resumable.ts';
import { checkImportedTrace } from './checks/checkImportedTrace.ts';
import type { LogCheckVerdict } from './checks/checkVerdict.ts';
import { importLogs } from './read.ts';
import { findLeaderTerms } from './leaderTerms.ts';
import type { TextDecodeFunction } from './lines.ts';
import type { ImportedTrace } from './importedTrace.ts';
import { type InferredNodeState, NodeStateTracker } from './knownState.ts';

const decoders = new Map(['utf-8', 'utf-16le', 'utf-16be', 'windows-1252'].map((encoding) => [encoding, new TextDecoder(encoding)]));
export const decode: TextDecodeFunction = (bytes, encoding) => decoders.get(encoding)?.decode(bytes) ?? '';

/** Returns the bytes of a file in `samples/`. */
export function sampleBytes(name: string): Uint8Array {
  return readFileSync(join(import.meta.dirname, 'samples', name));
}

export function importSamples(...names: readonly string[]): ImportedTrace {
  return runToCompletion(
    importLogs(
      names.map((name) => ({ name, bytes: sampleBytes(name) })),
      decode,
    ),
  );
}

/** Imports each text as one file. The files are named n1.log, n2.log and so on. */
export function importTexts(...texts: readonly string[]): ImportedTrace {
  return importNamedTexts(texts.map((text, i) => [`n${i + 1}.log`, text]));
}

export type NamedText = readonly [name: string, text: string];

export function importNamedTexts(files: readonly NamedText[]): ImportedTrace {
  const sources = files.map(([name, text]) => ({ name, bytes: new TextEncoder().encode(text) }));
  return runToCompletion(importLogs(sources, decode));
}

/** Returns the files of each test case in samples/excerpts.txt (or in another such collection), by the name of the case. */
export function loadExcerpts(collection = 'excerpts.txt'): ReadonlyMap<string, readonly NamedText[]> {
  const parts = decode(sampleBytes(collection), 'utf-8')
    .split(/\n==> (?=.* <==)/)
    .slice(1);
  const files = parts.map((part): NamedText => [part.slice(0, part.indexOf(' <==')), part.slice(part.indexOf('\n') + 1)]);
  return Map.groupBy(files, ([name]) => name.slice(0, name.indexOf('/')));
}

/** Lists each term's leader and the kind of each violation, for example `['a1 leads 4', 'twoLeaders']`. */
export function leadersAndViolations(trace: ImportedTrace): string[] {
  const violations = runToCompletion(checkImportedTrace(trace)).flatMap((verdict) => (verdict.result === 'violated' ? verdict.found : []));
  return [...findLeaderTerms(trace).map(({ leader, term }) => `${leader} leads ${term}`), ...violations.map(({ kind }) => kind)];
}

/**
 * Returns the result of each check that the logs allow: the number of comparisons if it holds, the violations if it fails, else
 * `'undecided'`.
 */
export function checkResults(trace: ImportedTrace): Record<string, unknown> {
  const found = runToCompletion(checkImportedTrace(trace)).filter((verdict) => verdict.result !== 'unasked');
  return Object.fromEntries(
    found.map((verdict) => [
      verdict.check,
      verdict.result === 'violated' ? verdict.found : verdict.result === 'holds' ? verdict.asked : verdict.result,
    ]),
  );
}

/** Describes each span of a lane by its role, term and first line, for example `leader 2 @69`. */
export function describeSpans(trace: ImportedTrace, label: string): string[] {
  const lane = trace.lanes.find((each) => each.label === label);
  return (lane?.spans ?? []).map(({ role, term, from }) => `${role} ${term} @${trace.events.get(from)?.line}`);
}

/**
 * Describes each message of a type by the lines of its send and its receipt, for example `n3.log:120 → n1.log:163`. A missing
 * line is a dash.
 */
export function describeMessages(trace: ImportedTrace, type: string): string[] {
  const place = (event: number | null): string => {
    const found = trace.events.get(event ?? -1);
    return found === undefined ? '–' : `${trace.files[found.file]?.name.replace(/^.*\//, '')}:${found.line}`;
  };
  return trace.messages.filter((message) => message.type === type).map(({ sent, received }) => `${place(sent)} → ${place(received)}`);
}

export function verdictOf(trace: ImportedTrace, check: LogCheckVerdict['check']): LogCheckVerdict | undefined {
  return runToCompletion(checkImportedTrace(trace)).find((verdict) => verdict.check === check);
}

/** Returns the known state of each lane's node after the first `count` events. */
export function nodeStatesAfter({ lanes, events }: Pick<ImportedTrace, 'lanes' | 'events'>, count: number): readonly InferredNodeState[] {
  const nodes = lanes.map(() => new NodeStateTracker());
  for (let i = 0; i < Math.min(count, events.length); i += 1) {
    const event = events.get(i);
    if (event !== undefined) nodes[event.lane]?.add(event);
  }
  return nodes;
}
