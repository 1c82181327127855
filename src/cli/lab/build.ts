/** Builds the lab's tests with the hooks of `go/`, through Go's `-overlay`. Nothing is written to the checkout. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../io/packageFolder.ts';
import { UsageError } from '../parser/usageError.ts';
import type { Checkout } from './checkout.ts';
import type { FieldPaths, StructField } from './fields.ts';
import type { PredicateCall } from './predicates.ts';
import type { ProcessResult, Workspace } from './workspace.ts';

const OLDEST_GO = 19;
/** The first minor version of Go with `synctest.Test`. */
const VIRTUAL_TIME_GO = 25;
const MAX_COMPILER_LINES = 12;
/** Linking is much faster without a symbol table and DWARF. Stack traces need neither. */
const WITHOUT_DEBUG_INFO = '-ldflags=-s -w';

export interface InspectedLab {
  readonly goVersion: string;
  readonly hasVirtualTime: boolean;
  readonly fields: readonly StructField[];
  readonly predicates: readonly PredicateCall[];
  readonly tests: readonly string[];
}

/** Call `inspect` first, and then `build`. Both throw a `UsageError` if Go is missing or the student's code doesn't compile. */
export class LabBuilder {
  readonly #checkout: Checkout;
  readonly #workspace: Workspace;
  readonly #sources = join(packageFolder(), 'src/cli/lab/go');

  constructor(checkout: Checkout, workspace: Workspace) {
    this.#checkout = checkout;
    this.#workspace = workspace;
  }

  async inspect(): Promise<InspectedLab> {
    const { stdout, stderr } = await this.#go('version');
    const [, goVersion = '', minor] = /go(1\.(\d+)\S*)/.exec(stdout) ?? [];
    if (minor === undefined) throw new UsageError(`Go doesn’t start:\n${excerpt(stderr)}`);
    if (Number(minor) < OLDEST_GO) throw new UsageError(`This command needs Go 1.${OLDEST_GO} or later, and found Go ${goVersion}.`);
    const listed = await this.#go('list', '-json', '-export', '-deps', '.');
    if (listed.code !== 0) throw (await this.#outdatedGoError(goVersion, Number(minor), listed)) ?? compileError(listed);
    writeFileSync(this.#path('packages.json'), listed.stdout);
    const folder = join(this.#sources, 'instrument');
    const files = readdirSync(folder).map((name) => join(folder, name));
    const built = await this.#go('build', WITHOUT_DEBUG_INFO, '-o', this.#path('instrument.exe'), ...files);
    if (built.code !== 0) throw instrumentationError(built);
    const found = JSON.parse(await this.#instrument('inspect', {})) as Pick<InspectedLab, 'fields' | 'predicates' | 'tests'>;
    return { ...found, goVersion, hasVirtualTime: Number(minor) >= VIRTUAL_TIME_GO };
  }

  /** Returns the path of the test program. */
  async build(fields: FieldPaths, virtualTime: boolean): Promise<string> {
    await this.#instrument('rewrite', { fields, virtualTime });
    const program = this.#path(virtualTime ? 'virtual-time.exe' : 'real-time.exe');
    const compile = (...options: string[]) => this.#go('test', '-c', '-vet=off', '-o', program, ...options, '.');
    const built = await compile('-overlay', this.#path('overlay.json'), WITHOUT_DEBUG_INFO);
    if (built.code === 0) return program;
    const plain = await compile();
    throw plain.code === 0 ? instrumentationError(built) : compileError(plain);
  }

  /** Returns why a plain `go test` refuses the package, if it does. Unlike `build`, it runs some checks of `go vet`. */
  async vetErrors(): Promise<string | undefined> {
    const { code, stderr } = await this.#go('test', '-c', '-o', this.#path('plain.exe'), WITHOUT_DEBUG_INFO, '.');
    return code === 0 ? undefined : excerpt(stderr);
  }

  /** Returns an error if the lab's go.mod asks for a newer Go, which is then the likely reason why the package doesn't compile. */
  async #outdatedGoError(version: string, minor: number, { stderr }: ProcessResult): Promise<UsageError | undefined> {
    const [, needed] = /^1\.(\d+)/.exec((await this.#go('list', '-m', '-f', '{{.GoVersion}}')).stdout) ?? [];
    if (needed === undefined || Number(needed) <= minor) return undefined;
    const advice = `Install Go 1.${Math.max(Number(needed), VIRTUAL_TIME_GO)} or later.`;
    return new UsageError(
      `The lab’s go.mod asks for Go 1.${needed}, and it doesn’t compile with Go ${version}. ${advice}\n${excerpt(stderr)}`,
    );
  }

  async #instrument(mode: 'inspect' | 'rewrite', settings: object): Promise<string> {
    const { folder } = this.#workspace;
    const shared = { packages: this.#path('packages.json'), sources: this.#sources, out: folder };
    const { testerFiles, hasDaemons } = this.#checkout;
    writeFileSync(this.#path('request.json'), JSON.stringify({ ...shared, testerFiles, hasDaemons, ...settings }));
    const result = await this.#workspace.run(this.#path('instrument.exe'), [mode, this.#path('request.json')], { cwd: folder, env: {} });
    if (result.code !== 0) throw new UsageError(`The lab can’t be run. ${excerpt(result.stderr)}`);
    return result.stdout;
  }

  async #go(...args: string[]): Promise<ProcessResult> {
    const { folder, goEnv } = this.#checkout;
    try {
      return await this.#workspace.run('go', args, { cwd: folder, env: { CGO_ENABLED: '0', ...goEnv } });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      throw new UsageError(`Go isn’t installed, or isn’t on the PATH. Install Go 1.${VIRTUAL_TIME_GO} or later.`);
    }
  }

  #path(name: string): string {
    return join(this.#workspace.folder, name);
  }
}

function compileError({ stderr }: ProcessResult): UsageError {
  const problem = /^go: (downloading|\S+@v)|missing go\.sum/m.test(stderr)
    ? 'Go can’t get a module that the lab needs'
    : 'Your code doesn’t compile';
  return new UsageError(`${problem}:\n${excerpt(stderr)}`);
}

function instrumentationError({ stderr }: ProcessResult): UsageError {
  return new UsageError(`Your code compiles, but not with this command’s hooks. That is a bug in Raft Playground:\n${excerpt(stderr)}`);
}

function excerpt(output: string): string {
  const lines = output.split('\n').filter((line) => line !== '' && !line.startsWith('# '));
  return lines.slice(0, MAX_COMPILER_LINES).join('\n');
}
