/**
 * Manages the processes of `test --exec`, one per node, and exchanges lines with them.
 *
 * A node's step is synchronous, but Node's pipes are asynchronous. A worker thread therefore owns the processes and their pipes. The
 * main thread posts a request to it and blocks in `Atomics.wait` until the worker has posted the answer and set a shared flag.
 */
import { spawnSync } from 'node:child_process';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { ExternalProgramTransport } from '../../userCode/execNode.ts';
import { UserCodeError } from '../../userCode/runtimeChecks.ts';

/**
 * The worker's answer: the line that the program wrote, or a failure. `status` says how it exited (null if it is still running), `says`
 * is the end of its standard error, and `surplus` is output that it wrote without being asked.
 */
type PipeAnswer = string | { readonly status: string | null; readonly says: string; readonly pid?: number; readonly surplus?: string };

/** The worker's source, kept in a string so that it needs no file in the bundle. It sends one `PipeAnswer` for each request. */
const PIPE_WORKER_SOURCE = String.raw`
const { spawn } = require('node:child_process');
const { port, flag, command, cwd } = require('node:worker_threads').workerData;
const children = new Map();
const answer = (child, what) => {
  clearTimeout(child.timer);
  child.asked = false;
  port.postMessage(what);
  Atomics.store(flag, 0, 1);
  Atomics.notify(flag, 0);
};
const end = (id, child, status, surplus) => {
  child.status ??= status;
  if (!child.asked) return;
  children.delete(id);
  answer(child, { status, says: child.says, pid: status === null || surplus !== undefined ? child.process.pid : undefined, surplus });
};
const begin = (id) => {
  const process = spawn(command, { shell: true, cwd });
  const child = { process, text: '', says: '', asked: false, status: null, timer: null };
  process.stdin.on('error', () => {});
  process.stderr.setEncoding('utf8').on('data', (text) => (child.says = (child.says + text).slice(-4000)));
  process.stdout.setEncoding('utf8').on('data', (text) => {
    if (child.text.length > 64e6) return end(id, child, null, child.text.slice(0, 200));
    child.text += text;
    const at = text.includes('\n') && child.asked ? child.text.indexOf('\n') : -1;
    if (at < 0) return;
    const line = child.text.slice(0, at);
    child.text = child.text.slice(at + 1);
    answer(child, line);
  });
  process.on('error', (error) => end(id, child, error.message));
  process.on('close', (code, signal) => end(id, child, signal === null ? 'exit code ' + code : 'signal ' + signal));
  children.set(id, child);
  return child;
};
port.on('message', (order) => {
  if (order === null) {
    for (const { process } of children.values()) process.stdin.end();
    return answer({}, JSON.stringify([...children.values()].filter(({ status }) => status === null).map(({ process }) => process.pid)));
  }
  const [id, line, seconds] = order;
  const child = children.get(id) ?? begin(id);
  child.asked = true;
  if (child.status !== null) return end(id, child, child.status);
  if (child.text.trim() !== '') return end(id, child, null, child.text.trim().split('\n')[0]);
  child.text = child.says = '';
  child.timer = setTimeout(end, seconds * 1000, id, child, null);
  child.process.stdin.write(line + '\n');
});
`;

/** The first answer has a longer timeout, because the command may have to compile the program. */
const FIRST_ANSWER_MS = 60_000;
const ANSWER_MS = 5000;

/** Kills these processes and all their descendants, since the program itself may be a child of a shell or of `go run`. */
function killProcessTrees(pids: readonly number[]): void {
  if (process.platform === 'win32') {
    for (const pid of pids) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    return;
  }
  const table = spawnSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid='], { encoding: 'utf8' }).stdout as string | null;
  const pairs = (table ?? '').split('\n').map((row) => row.trim().split(/\s+/).map(Number));
  const all = [...pids];
  for (const parent of all) for (const [pid, ppid] of pairs) if (ppid === parent && pid !== undefined) all.push(pid);
  for (const pid of all.reverse()) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // The process has already exited.
    }
  }
}

/** Shortens error output to its first and last lines, because Go prints the cause first and Python prints it last. A Go frame takes two lines. */
function shortenStderr(says: string): string {
  const lines = says.trim().split(/\r?\n/);
  const kept = lines.length > 24 ? [...lines.slice(0, 18), '…', ...lines.slice(-5)] : lines;
  return kept.map((line) => escapeAndTruncate(line.replaceAll('\t', '  '), 200)).join('\n');
}

/**
 * Returns a connection to nodes implemented by an external program. It runs `command` in a shell in `cwd`, once per node, when
 * that node gets its first input.
 */
export function startExternalNodePrograms(
  command: string,
  cwd: string,
  timeoutMs = ANSWER_MS,
): { ask: ExternalProgramTransport; end(): void } {
  const { port1: port, port2 } = new MessageChannel();
  const flag = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(PIPE_WORKER_SOURCE, {
    eval: true,
    execArgv: [],
    workerData: { port: port2, flag, command, cwd },
    transferList: [port2],
  });
  const running = new Set<string>();
  const request = (what: unknown): PipeAnswer => {
    Atomics.store(flag, 0, 0);
    port.postMessage(what);
    for (;;) {
      Atomics.wait(flag, 0, 0);
      // Check the flag, because the wake-up may be a late one for the previous answer.
      if (Atomics.load(flag, 0) === 1) return receiveMessageOnPort(port)?.message as PipeAnswer;
    }
  };
  return {
    ask(node, line, input) {
      const seconds = (running.has(node) ? timeoutMs : FIRST_ANSWER_MS) / 1000;
      running.add(node);
      const answer = request([node, line, seconds]);
      if (typeof answer === 'string') return answer;
      running.delete(node);
      const { status, pid, surplus } = answer;
      const says = shortenStderr(answer.says);
      if (pid !== undefined) killProcessTrees([pid]);
      if (surplus !== undefined) throw new UserCodeError({ kind: 'garbage', text: escapeAndTruncate(surplus, 200), line: null });
      throw new UserCodeError(
        status === null ? { kind: 'silent', input, seconds, says, line: null } : { kind: 'exited', status, says, line: null },
      );
    },
    end() {
      killProcessTrees(JSON.parse(request(null) as string) as number[]);
      port.close();
      void worker.terminate();
    },
  };
}
