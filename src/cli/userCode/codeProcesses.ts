/**
 * Starts the child processes in which user code is tested or graded, so that code that exhausts memory or hangs affects only its own
 * process.
 */
import { fork } from 'node:child_process';
import type { GradingThreadRole } from '../../session/homework/codeGrading.ts';
import type { SandboxThread, SandboxListener } from '../../session/sandbox/sandboxThread.ts';
import { childProcessEntryFile } from '../io/packageFolder.ts';

export const HEAP_LIMIT_MB = 512;
/** The limit for the whole process, including buffers, stacks and compiled code. */
const PROCESS_LIMIT_BYTES = 2 * HEAP_LIMIT_MB * 2 ** 20;

/** Matches the out-of-memory messages of Node, V8 and the process's watchdog. */
const OUT_OF_MEMORY_PATTERN = /out of memory|invalid size error|invalid (array|table) (length|size)/i;

export const OUT_OF_MEMORY = 'out of memory';

/**
 * Starts a child process for running user code, in the given role. If the process runs out of memory, `onDeath` gets the error
 * `OUT_OF_MEMORY`.
 */
export function startUserCodeProcess(
  role: GradingThreadRole | 'test',
  listener: Pick<SandboxListener, 'onMessage' | 'onDeath'>,
): SandboxThread {
  const child = fork(childProcessEntryFile('userCode/codeProcess.ts'), [role, String(PROCESS_LIMIT_BYTES)], {
    execArgv: [`--max-old-space-size=${HEAP_LIMIT_MB}`],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    serialization: 'advanced',
  });
  let isOver = false;
  let errors = '';
  const end = (): void => {
    isOver = true;
    child.kill('SIGKILL');
  };
  const die = (error: string): void => {
    if (isOver) return;
    end();
    listener.onDeath({ is: 'failed', error });
  };
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-4000);
    if (OUT_OF_MEMORY_PATTERN.test(errors)) die(OUT_OF_MEMORY);
  });
  child.on('message', (message) => isOver || listener.onMessage(message));
  child.on('error', ({ message }) => die(message));
  child.on('close', (code, signal) => {
    const cause = /^\w*Error\b.*/m.exec(errors)?.[0];
    die(`Its process ended with ${signal === null ? `exit code ${code}` : `signal ${signal}`}.${cause === undefined ? '' : ` ${cause}`}`);
  });
  // Ignore send errors: if the process has exited, the `close` handler reports why.
  return { send: (order) => void child.send({ order }, () => undefined), terminate: end };
}
