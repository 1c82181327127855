/** Starts the child processes in which somebody's code is tested or graded. Code that fills the memory or never returns ends only its own. */
import { fork } from 'node:child_process';
import type { GradingThreadRole } from '../../session/homework/codeGrading.ts';
import type { SandboxThread, SandboxListener } from '../../session/sandbox/sandboxThread.ts';
import { childEntry } from '../io/packageFolder.ts';

export const HEAP_LIMIT_MB = 512;
/** With buffers, stacks and compiled code. */
const PROCESS_LIMIT_BYTES = 2 * HEAP_LIMIT_MB * 2 ** 20;

/** How Node, V8 and the process's own watchdog say that it's full. */
const FULL = /out of memory|invalid size error|invalid (array|table) (length|size)/i;

export const OUT_OF_MEMORY = 'out of memory';

/** If the process runs out of memory, `died` gets the error `OUT_OF_MEMORY`. */
export function startCodeProcess(
  role: GradingThreadRole | 'test',
  listener: Pick<SandboxListener, 'onMessage' | 'onDeath'>,
): SandboxThread {
  const { path, execArgv } = childEntry('userCode/codeProcess.ts');
  const child = fork(path, [role, String(PROCESS_LIMIT_BYTES)], {
    execArgv: [...execArgv, `--max-old-space-size=${HEAP_LIMIT_MB}`],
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
    if (FULL.test(errors)) die(OUT_OF_MEMORY);
  });
  child.on('message', (message) => isOver || listener.onMessage(message));
  child.on('error', ({ message }) => die(message));
  child.on('close', (code, signal) => {
    const cause = /^\w*Error\b.*/m.exec(errors)?.[0];
    die(`Its process ended with ${signal === null ? `exit code ${code}` : `signal ${signal}`}.${cause === undefined ? '' : ` ${cause}`}`);
  });
  // If the process is gone, its end says why.
  return { send: (order) => void child.send({ order }, () => undefined), terminate: end };
}
