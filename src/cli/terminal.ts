// What a program has of its terminal: who called it, standard output, and progress on standard error.

import { readFileSync, writeSync } from 'node:fs';
import { resolve } from 'node:path';
import { isatty } from 'node:tty';
import type { Pieces } from '../base/pieces.ts';
import type { WorkProgress } from '../trace/workProgress.ts';
import { progressWords } from '../i18n/en/appWords.ts';
import { expandArguments } from './shellArguments.ts';

// Whoever called a program: from where, and by which words.

const { npm_lifecycle_event: script, npm_lifecycle_script: scriptText = '', INIT_CWD: calledFrom } = process.env;

const SCRIPT_OF_CLONE = /^node tools\/(?:start|cli)\.mjs/;

/** A file as its caller names it: npm changes into the project's folder before it runs a script, and says where it was called. */
export function callersFile(file: string, program: string): string {
  const isOurScript = script === program || SCRIPT_OF_CLONE.test(scriptText);
  return resolve(isOurScript && calledFrom !== undefined ? calledFrom : process.cwd(), file);
}

/** The arguments of a program that takes files, with `*` expanded and quotes removed where the shell hasn't done so. */
export function programArguments(program: string, args: readonly string[] = process.argv.slice(2)): string[] {
  return expandArguments(args, callersFile('.', program));
}

/** Quotes a link or a time for a command that is printed to be pasted. cmd knows only double quotes. */
export function shellQuoted(text: string): string {
  return process.platform === 'win32' ? `"${text}"` : `'${text}'`;
}

/**
 * The words that start `raft-playground` the way it was started now. `npx raft-playground` alone works only in a project that has
 * installed it, or from the registry.
 * @param started the file that Node was started with
 * @param npmScript the script that npm is running, if any
 */
export function commandFor(started: string, npmScript: string): string {
  if (SCRIPT_OF_CLONE.test(npmScript)) return 'npm start --silent --';
  const source = npxSourceOf(started);
  if (!/^git(?:\+\w+|hub|lab)?:|^bitbucket:/.test(source)) return 'npx raft-playground';
  const address = source.replace(/^(git\+https?:\/\/)[^/]*@/, '$1');
  // Without the option, npm 12 refuses git addresses. Earlier versions accept it.
  return `npx --allow-git=root ${/^[\w+:/@.~-]+$/.test(address) ? address : shellQuoted(address)}`;
}

/** npx installs a package into a project of its own in npm's cache, whose package.json says from where. Empty: it wasn't npx. */
function npxSourceOf(started: string): string {
  const [project] = /^.*[\\/]_npx[\\/]\w+(?=[\\/]node_modules[\\/])/.exec(started) ?? [];
  if (project === undefined) return '';
  try {
    const { dependencies } = JSON.parse(readFileSync(resolve(project, 'package.json'), 'utf8')) as { dependencies: Record<string, string> };
    return dependencies['raft-playground'] ?? '';
  } catch {
    return '';
  }
}

/** The words that start `raft-playground` again, before its arguments. */
export const COMMAND = commandFor(process.argv[1] ?? '', scriptText);

/** The words that call `program` again, before its arguments. */
export function callOf(program: string): string {
  return script === program ? `npm run --silent ${program} --` : `${COMMAND} ${program}`;
}

/** A mistake of the caller's, or something that this machine refuses; the message is all that is said. */
export class Misuse extends Error {
  override readonly name = 'Misuse';
}

// Standard output for programs whose reader may be slow, or leave.

/** Writes all of `text`, also into a pipe whose reader is slow; a reader that has left (`| head`) is no error. */
export function printWhole(text: string): void {
  // A Windows console shows raw bytes in its own code page, which garbles UTF-8. Node's stream for terminals converts the text.
  if (isatty(1)) return void process.stdout.write(text);
  let rest = Buffer.from(text);
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(1, rest));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows reports a closed pipe as either.
      if (code === 'EPIPE' || code === 'EOF') return;
      if (code !== 'EAGAIN') throw error;
    }
  }
}

// Long work on the command line: it says how far it is on standard error, and ends at Ctrl-C with a sentence.

/** What long work needs of the process around it. */
export interface Pace {
  /** Real milliseconds. */
  now(): number;
  /** Lets the event loop turn, in which signals are heard. */
  breathe(): Promise<void>;
  /** Somebody has pressed Ctrl-C. */
  isCalledOff(): boolean;
  /** Says how far it is: one line, which takes the place of the one before where the terminal can do that. */
  tell(line: string): void;
}

/** Somebody has pressed Ctrl-C. `progress`: how far it was. */
export class CalledOff extends Error {
  override readonly name = 'CalledOff';

  constructor(progress: WorkProgress) {
    super(`stopped at ${progressWords(progress)}; the state was not printed`);
  }
}

/** How long a piece may take before signals are heard. */
const PIECE_MS = 50;

/** All of the work. @throws CalledOff */
export async function allPieces<T>(pieces: Pieces<WorkProgress, T>, pace: Pace): Promise<T> {
  let pauseAt = pace.now() + PIECE_MS;
  for (;;) {
    const next = pieces.next();
    if (next.done === true) return next.value;
    if (pace.now() < pauseAt) continue;
    const { share } = next.value;
    pace.tell(`${share === null ? '' : `${Math.floor(share * 100)} %, `}${progressWords(next.value)}`);
    await pace.breathe();
    if (pace.isCalledOff()) throw new CalledOff(next.value);
    pauseAt = pace.now() + PIECE_MS;
  }
}
