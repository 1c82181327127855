/** `raft-playground test FILE`: the page's verdicts on somebody's own Raft, without the process around it. docs/own-tests.md */
import { mkdirSync, readFileSync, statSync, watchFile, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { didYouMean } from '../base/nearest.ts';
import { printable, quote } from '../base/quote.ts';
import { allowCode } from '../hosts/nodeProgram.ts';
import { judgeCode } from '../grader/judgeCode.ts';
import { YOURS } from '../grader/specTests/smallCluster.ts';
import { type JudgedStage, judgedStages } from '../grader/testList.ts';
import type { JudgeRequest, KeptTest } from '../grader/testVerdict.ts';
import { ExecRunner } from '../userCode/execNode.ts';
import { Slipped } from '../userCode/guards.ts';
import { SNAPSHOT_RAFT } from '../userCode/texts/variants.ts';
import { WHOLE_RAFT } from '../userCode/texts/wholeRaft.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { ScenarioDefect } from '../scenarios/decode/reader.ts';
import { plainCode, textOf } from '../session/importedLogs/decodeBytes.ts';
import { readSeed } from '../session/homework/codeGrade.ts';
import { PATIENCE_MS } from '../session/homework/codeGrading.ts';
import type { ScenarioDocument } from '../trace/scenario.ts';
import { slipSentence } from '../i18n/en/slips.ts';
import { write } from '../i18n/en/writeWords.ts';
import { HEAP_LIMIT_MB, OUT_OF_MEMORY, startCodeProcess } from './codeProcesses.ts';
import { startPrograms } from './execPrograms.ts';
import { callersFile, callOf, COMMAND, Misuse } from './terminal.ts';
import { type FileTestMessage, type FileTestOrder, problemText } from './testFile.ts';
import { isPassed, type JudgedFile, judgementDocument, TestReport } from './testReport.ts';

/** In a clone `npm test` tests the playground itself. */
const SCRIPT = 'test-raft';
const CALL = callOf(SCRIPT).replace(/test-raft$/, 'test');

const USAGE = `usage: ${CALL} FILE [options]
       ${CALL} --new FILE [--snapshots]
       ${CALL} --exec COMMAND [options]

Tests a Raft that you have written in JavaScript or TypeScript, as the page does. The file is run on this
machine with your rights, like any script. A file named - is standard input.

  --new          writes a whole, working Raft to FILE, for you to change; --snapshots: one that has them
  --exec COMMAND tests a program in any language, such as "go run ./node": docs/own-node.md. With --runs it
                 writes the lines that the program read in each failed test
  --stage NAME   only this stage; may be given more than once:
                 ${judgedStages.join(', ')}
  --quick        only the tests of one sentence, without the MIT lab and random faults
  --among-ours   ${YOURS} runs your code, and the other nodes run ours
  --kept FILE    also plays this scenario with your code; may be given more than once
  --seed N       makes the runs with this seed, such as the one that a grade was made with
  --verbose      lists the tests that pass too
  --json         prints one JSON document
  --link         prints a link to each failed test's run
  --runs FOLDER  writes each failed test's run there, as a scenario
  --watch        serves the page, which follows the file, and tests again whenever you save;
                 with --port N and --no-open as for the page

Exit code 0: all tests pass. 1: some don't, or the code can't be run. 2: the command is wrong.`;

const OPTIONS = {
  new: { type: 'boolean' },
  snapshots: { type: 'boolean' },
  exec: { type: 'string' },
  stage: { type: 'string', multiple: true },
  quick: { type: 'boolean' },
  'among-ours': { type: 'boolean' },
  kept: { type: 'string', multiple: true },
  seed: { type: 'string' },
  verbose: { type: 'boolean' },
  json: { type: 'boolean' },
  link: { type: 'boolean' },
  runs: { type: 'string' },
  watch: { type: 'boolean' },
  port: { type: 'string' },
  open: { type: 'boolean' },
  'no-open': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

type TestOptions = ReturnType<typeof parseArgs<{ options: typeof OPTIONS }>>['values'];

/** What the program has of its process. */
export interface TestSurroundings {
  print(text: string): void;
  complain(line: string): void;
  /** Serves the page, which shows the text that was last given to the result. */
  serve(name: string, options: Pick<TestOptions, 'port' | 'open' | 'no-open'>): Promise<(text: string) => void>;
  /** Code that gives no sign of life for this long is ended. */
  readonly patienceMs?: number;
  readonly start?: typeof startCodeProcess;
}

/** Gives the exit code, or null while a file is being watched. */
export async function testProgram(args: readonly string[], surroundings: TestSurroundings): Promise<number | null> {
  try {
    const { values: options, positionals } = readArguments(args);
    if (options.help === true) {
      surroundings.print(`${USAGE}\n`);
      return 0;
    }
    const [name, other] = positionals;
    if (options.exec !== undefined) return await testCommand(options.exec, name, options, surroundings);
    if (name === undefined) throw new Misuse(`Name the file with your Raft. To get one: ${CALL} --new my-raft.js\n\n${USAGE}`);
    if (other !== undefined) throw new Misuse(`One file at a time: ${quote(name)} or ${quote(other)}?`);
    if (options.new === true) surroundings.complain(writeNew(name, options));
    if (options.new === true && options.watch !== true) return 0;
    const request = requestOf(options);
    if (options.watch !== true) return await testInProcess(readCode(name), request, options, surroundings);
    await watch(name, request, options, surroundings);
    return null;
  } catch (error) {
    if (!(error instanceof Misuse)) throw error;
    surroundings.complain(error.message);
    return 2;
  }
}

function readArguments(args: readonly string[]): { values: TestOptions; positionals: string[] } {
  const known = Object.keys(OPTIONS).map((option) => `--${option}`);
  const unknown = args.map((arg) => arg.replace(/=.*/s, '')).find((arg) => /^--./.test(arg) && !known.includes(arg));
  if (unknown !== undefined) throw new Misuse(`There is no option ${quote(unknown)}${didYouMean(unknown, known)}\n\n${USAGE}`);
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new Misuse(`${causeOf(error)}\n\n${USAGE}`);
  }
}

const NAME_SHOWN = 100;

function causeOf(error: unknown): string {
  return printable(error instanceof Error ? error.message : String(error), 3 * NAME_SHOWN);
}

function writeNew(name: string, { snapshots }: TestOptions): string {
  const shown = printable(name, NAME_SHOWN);
  try {
    writeFileSync(callersFile(name, SCRIPT), snapshots === true ? SNAPSHOT_RAFT : WHOLE_RAFT, { flag: 'wx' });
  } catch (error) {
    const isThere = (error as NodeJS.ErrnoException).code === 'EEXIST';
    throw new Misuse(
      isThere ? `${shown} is there already, and stays as it is. Choose another name.` : `Can’t write ${shown}: ${causeOf(error)}`,
    );
  }
  return `${shown} holds a whole Raft now. Change it, and then run: ${CALL} ${shown}`;
}

/** Far more than a node takes, which `checkCode` then says. Anything larger isn't read. */
const FILE_MAX = 16_000_000;

function readText(name: string, otherwise = ''): string {
  const shown = printable(name, NAME_SHOWN);
  const path = callersFile(name, SCRIPT);
  try {
    const stat = name === '-' ? null : statSync(path, { throwIfNoEntry: false });
    if (stat === undefined) throw new Misuse(`There is no file ${shown}.${otherwise}`);
    if (stat?.isDirectory() === true) throw new Misuse(`${shown} is a folder. Name the one file in it that is meant.`);
    if ((stat?.size ?? 0) > FILE_MAX) throw new Misuse(`${shown} is too large: it has ${stat?.size} bytes.`);
    const text = plainCode(textOf(readFileSync(name === '-' ? 0 : path)));
    if (text.includes('\0')) throw new Misuse(`${shown} isn’t a text file.`);
    if (text.trim() === '') throw new Misuse(`${shown} is empty.`);
    return text;
  } catch (error) {
    throw error instanceof Misuse ? error : new Misuse(`Can’t read ${shown}: ${causeOf(error)}`);
  }
}

function readCode(name: string): JudgedFile {
  return { name, text: readText(name, ` To get one: ${CALL} --new ${printable(name, NAME_SHOWN)}`) };
}

function stageOf(name: string): JudgedStage {
  const letters = name.toLowerCase().replaceAll(/^the|rule$|[^a-z]/g, '');
  const stage = judgedStages.find((each) => each.toLowerCase() === letters);
  if (stage === undefined) throw new Misuse(`There is no stage ${quote(name)}. The stages are ${judgedStages.join(', ')}.`);
  return stage;
}

function keptOf(name: string): KeptTest {
  const text = readText(name);
  try {
    decodeScenario(text);
    return { name: basename(name), find: { property: '', scenario: JSON.parse(text) as ScenarioDocument, wait: null } };
  } catch (error) {
    if (!(error instanceof ScenarioDefect || error instanceof SyntaxError)) throw error;
    throw new Misuse(`${printable(name, NAME_SHOWN)} isn’t a scenario: ${causeOf(error)}`);
  }
}

type TestChoice = Omit<JudgeRequest, 'code'>;

function seedOf(text: string): number {
  const seed = readSeed(text);
  if (seed === null) throw new Misuse(`--seed: ${write.homework.badSeed}`);
  return seed;
}

function requestOf({ stage, quick = false, kept = [], seed }: TestOptions): TestChoice {
  return {
    quick,
    ...(seed !== undefined && { seed: seedOf(seed) }),
    kept: kept.map(keptOf),
    ...(stage && { stages: stage.flatMap((names) => names.split(',')).map(stageOf) }),
  };
}

/** Tests the file in a child process. Gives the exit code, or null if `signal` has aborted. */
async function testInProcess(
  file: JudgedFile,
  choice: TestChoice,
  options: TestOptions,
  { print, complain, patienceMs = PATIENCE_MS, start = startCodeProcess }: TestSurroundings,
  signal?: AbortSignal,
): Promise<number | null> {
  const code = options['among-ours'] === true ? { text: file.text, nodes: [YOURS] } : { text: file.text };
  const wishes = { verbose: options.verbose === true, links: options.link === true };
  const isJson = options.json === true;
  const order: FileTestOrder = { file, request: { ...choice, code }, wishes, isJson, wantsRuns: options.runs !== undefined };
  const last = await new Promise<FileTestMessage | null>((resolve) => {
    let silence: ReturnType<typeof setTimeout> | undefined;
    const end = (message: FileTestMessage | null): void => {
      clearTimeout(silence);
      child.end();
      resolve(message);
    };
    const giveUp = (says: string): void => end({ is: 'gaveUp', problem: { line: null, says } });
    const child = start('test', {
      hear(said) {
        const message = said as FileTestMessage;
        if (message.is === 'done' || message.is === 'gaveUp') return end(message);
        clearTimeout(silence);
        silence = setTimeout(() => giveUp(stuckSentence(patienceMs)), patienceMs);
        return message.is === 'print' ? print(message.text) : undefined;
      },
      died(death) {
        const error = death.is === 'failed' ? death.error : '';
        giveUp(error === OUT_OF_MEMORY ? OUT_OF_MEMORY_SENTENCE : `The tests couldn’t be finished. ${error}`);
      },
    });
    signal?.addEventListener('abort', () => end(null));
    child.send(order);
  });
  if (last?.is === 'gaveUp') {
    const { problem } = last;
    const document = { file: file.name, passed: false, summary: problem.says, slips: [problem], tests: [] };
    print(isJson ? `${JSON.stringify(document, null, 2)}\n` : problemText(file, problem));
    return 1;
  }
  if (last?.is !== 'done') return null;
  if (options.runs !== undefined) complain(writeFiles(last.runs, options.runs, (path) => `To watch one: ${COMMAND} ${path}`));
  return last.passed ? 0 : 1;
}

const OUT_OF_MEMORY_SENTENCE = `The code used too much memory, more than ${HEAP_LIMIT_MB} MB, and was ended. Look for a list that keeps growing.`;

const stuckSentence = (ms: number): string =>
  `The code didn’t come back for ${Math.ceil(ms / 1000)} s, and was ended without a verdict. Look for a step that takes very long, such as a regular expression or a huge list.`;

/** A program in another language has no lines to blame, and the page can't run it. What it read and wrote is shown in their place. */
async function testCommand(
  command: string,
  file: string | undefined,
  options: TestOptions,
  surroundings: TestSurroundings,
): Promise<number> {
  if (command.trim() === '') throw new Misuse('--exec needs the command that starts your program, such as --exec "go run ./node".');
  if (file !== undefined) throw new Misuse(`Put the whole command in quotes: --exec ${quote(`${command} ${file}`)}`);
  const other = (['new', 'watch', 'link'] as const).find((option) => options[option] === true);
  if (other !== undefined) throw new Misuse(`--${other} works only with a file in JavaScript or TypeScript, not with --exec.`);
  const { print, complain, patienceMs } = surroundings;
  const choice = requestOf(options);
  const wishes = { verbose: options.verbose === true, links: null };
  const printJson = (document: object): void => print(`${JSON.stringify({ command, ...document }, null, 2)}\n`);
  const programs = startPrograms(command, callersFile('.', SCRIPT), patienceMs);
  try {
    const runner = new ExecRunner(programs.ask);
    allowCode(runner.run);
    const report = new TestReport({ name: command, text: '' }, wishes, print);
    const code = { text: command, ...(options['among-ours'] === true && { nodes: [YOURS] }) };
    const pieces = judgeCode({ ...choice, code }, { takesSnapshots: () => runner.takesSnapshots, lens: null });
    let next = pieces.next();
    for (; ; next = pieces.next()) {
      if (runner.gaveUp !== null) throw new Slipped(runner.gaveUp);
      if (next.done === true) break;
      if (next.value !== null && options.json !== true) report.add(next.value);
      if (next.value !== null) await new Promise((turned) => setImmediate(turned));
    }
    const judgement = next.value;
    const failed = judgement.verdicts.flatMap(({ test, status, finding }) =>
      status === 'failed' && finding?.node ? [{ test, ...finding, node: finding.node }] : [],
    );
    const linesOf = ({ run, event, node }: (typeof failed)[number]) => runner.linesOf(run, event, node);
    if (options.json === true) printJson({ slips: [], ...judgementDocument(judgement, wishes) });
    else {
      report.end(judgement);
      for (const first of failed.slice(0, 1)) {
        const lines = linesOf(first).map(({ is, text }) => `  ${is === 'read' ? '→' : '←'} ${printable(text, 400)}\n`);
        if (lines.length > 0) print(`The last lines that ${first.node} read (→) and wrote (←):\n${lines.slice(-LINES_SHOWN).join('')}`);
      }
    }
    if (options.runs !== undefined) {
      const read = (one: (typeof failed)[number]): string =>
        linesOf(one)
          .map(({ is, text }) => (is === 'read' ? `${text}\n` : ''))
          .join('');
      const files = failed.map((one) => ({ name: `${one.test}.jsonl`, text: read(one) }));
      complain(writeFiles(files, options.runs, (path) => `To give one to your program: ${printable(command, NAME_SHOWN)} < ${path}`));
    }
    return isPassed(judgement) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof Slipped)) throw error;
    const says = slipSentence(error.slip);
    if (options.json === true) printJson({ passed: false, summary: says, slips: [{ line: null, says }], tests: [] });
    else print(`${says}\n`);
    return 1;
  } finally {
    programs.end();
  }
}

const LINES_SHOWN = 6;

function writeFiles(files: readonly { name: string; text: string }[], folder: string, advice: (first: string) => string): string {
  const shown = printable(folder, NAME_SHOWN);
  if (files[0] === undefined) return `No test failed, so nothing is written to ${shown}.`;
  try {
    mkdirSync(callersFile(folder, SCRIPT), { recursive: true });
    for (const { name, text } of files) writeFileSync(join(callersFile(folder, SCRIPT), name), text);
  } catch (error) {
    throw new Misuse(`Can’t write to ${shown}: ${causeOf(error)}`);
  }
  return `The runs are in ${shown}. ${advice(join(shown, files[0].name))}`;
}

/** Asking the disk again and again also sees editors that save by putting a new file in the old one's place. */
const WATCH_MS = 150;

async function watch(name: string, choice: TestChoice, options: TestOptions, surroundings: TestSurroundings): Promise<void> {
  if (name === '-') throw new Misuse('--watch needs a file. Standard input can be read only once.');
  let file = readCode(name);
  const show = await surroundings.serve(basename(name), options);
  const complain = (error: unknown): void => {
    if (!(error instanceof Misuse)) throw error;
    surroundings.complain(error.message);
  };
  let running = new AbortController();
  const test = (tested: JudgedFile): void => {
    running.abort();
    running = new AbortController();
    show(tested.text);
    void testInProcess(tested, choice, options, surroundings, running.signal).catch(complain);
  };
  test(file);
  watchFile(callersFile(name, SCRIPT), { interval: WATCH_MS }, () => {
    try {
      const saved = { name, text: readText(name) };
      if (saved.text === file.text) return;
      file = saved;
      surroundings.complain(`\n── ${printable(name, NAME_SHOWN)} has changed ──\n`);
      test(file);
    } catch (error) {
      complain(error);
    }
  });
}
