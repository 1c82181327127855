/** Owns the temporary folder and the child processes of one `lab` command, so that none of them outlives it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, realpathSync, rmSync } from 'node:fs';
import { createTemporaryFolder } from '../io/files.ts';

/** Thrown by `Workspace.run` once the workspace has been stopped. */
export class StoppedError extends Error {
  override readonly name = 'StoppedError';
}

export interface ProcessResult {
  /** Null if a signal ended the process. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface ProcessOptions {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** A file that receives both output streams, which the result then lacks. */
  readonly outputFile?: string;
}

export class Workspace {
  readonly folder = realpathSync(createTemporaryFolder('raft-lab-'));
  readonly #running = new Map<ChildProcess, Promise<unknown>>();
  #isStopped = false;

  /** Runs a program to its end. Its temporary files go into this workspace. @throws StoppedError, or the error of `spawn` */
  async run(program: string, args: readonly string[], { cwd, env, outputFile }: ProcessOptions): Promise<ProcessResult> {
    this.#throwIfStopped();
    const output = outputFile === undefined ? 'pipe' : openSync(outputFile, 'w');
    const child = spawn(program, args, {
      cwd,
      env: { ...process.env, PWD: cwd, TMPDIR: this.folder, GOTMPDIR: this.folder, ...env },
      stdio: ['pipe', output, output],
      // In a process group of its own, `go` can be killed together with its compilers.
      detached: process.platform !== 'win32',
    });
    if (output !== 'pipe') closeSync(output);
    let [stdout, stderr] = ['', ''];
    child.stdout?.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    const closed = new Promise<number | null>((resolve, reject) => child.on('error', reject).on('close', resolve));
    this.#running.set(child, closed);
    const code = await closed.finally(() => this.#running.delete(child));
    this.#throwIfStopped();
    return { code, stdout, stderr };
  }

  /** Kills all processes, and starts no more. */
  stop(): void {
    this.#isStopped = true;
    for (const child of this.#running.keys()) {
      try {
        if (process.platform === 'win32' || child.pid === undefined) child.kill('SIGKILL');
        else process.kill(-child.pid, 'SIGKILL');
      } catch {
        // The process has just ended.
      }
    }
  }

  /** Stops the workspace and deletes its folder. */
  async dispose(): Promise<void> {
    this.stop();
    await Promise.allSettled(this.#running.values());
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  #throwIfStopped(): void {
    if (this.#isStopped) throw new StoppedError();
  }
}
