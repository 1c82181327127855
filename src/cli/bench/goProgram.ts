/** Builds the benchmarks' Go programs against Debian's Go libraries. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const GOPATH = '/usr/share/gocode';

export const hasGoLibrary = (importPath: string): boolean => existsSync(join(GOPATH, 'src', importPath));

/** Builds the Go program, calls `use` with the executable's path, and then deletes it. @throws if Go or a library is missing */
export async function withGoProgram<Result>(source: string, use: (program: string) => Result | Promise<Result>): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-bench-go-'));
  try {
    const program = join(folder, 'program');
    execFileSync('go', ['build', '-o', program, source], { env: { ...process.env, GO111MODULE: 'off', GOPATH } });
    return await use(program);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
