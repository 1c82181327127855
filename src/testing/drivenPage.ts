/** The driver of the Playwright fixture on a page without a browser, and the `scenario` command to hold it against. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { scenarioCommand as command } from '../cli/commands/scenario.ts';
import { runWith } from '../cli/parser/command.testkit.ts';
import { allowUserCode } from '../hosts/nodeProgram.ts';
import { createUserCodeProgram } from '../userCode/runCode.ts';
import { WHOLE_RAFT } from '../userCode/texts/wholeRaft.ts';
import type { Page } from '../session/contract/page.ts';
import type { PlaygroundDriver } from '../session/driving/drivingContract.ts';
import { createPlaygroundPage } from '../session/page/playgroundPage.ts';
import { FakeBrowser, FakeEngineWorker } from '../session/page/bench.testkit.ts';
import type { SandboxThreadFactory } from '../session/sandbox/sandboxThread.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';
import { driverOf } from '../ui/app/driving/driver.ts';
import { englishReasonFormatter } from '../i18n/en/steps.ts';

const englishLine = (): FakeEngineWorker => Object.assign(new FakeEngineWorker(), { wording: englishReasonFormatter });

const sandboxThread: SandboxThreadFactory = (_role, { onMessage }) => {
  const line = englishLine();
  line.onReply(onMessage);
  return { send: (message) => line.send(message as Parameters<FakeEngineWorker['send']>[0]), terminate: () => line.close() };
};

export async function drivenPage(): Promise<{ readonly page: Page; readonly driver: PlaygroundDriver }> {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('location', { search: '' });
  vi.stubGlobal('navigator', { languages: ['en'] });
  allowUserCode(createUserCodeProgram);
  const page = createPlaygroundPage(Object.assign(new FakeBrowser(), { engine: englishLine, thread: sandboxThread }));
  await page.openScenario('{"version":1,"cluster":{"nodes":["S1"]}}', 'the first run');
  return { page, driver: driverOf(page) };
}

export async function scenarioCommand(document: ScenarioDocument | string): Promise<{ status: number; stdout: string; stderr: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'driven-'));
  const file = join(folder, 'scenario.json');
  writeFileSync(file, typeof document === 'string' ? document : JSON.stringify(document));
  let [stdout, stderr] = ['', ''];
  const status = await runWith(command, [file, '--run-code'], {
    print: (text) => (stdout += text),
    printError: (line) => (stderr += `${line}\n`),
  }).finally(() => rmSync(folder, { recursive: true }));
  return { status, stdout, stderr };
}

/** The message of the error; null: there was none. */
export function errorOf(call: Promise<unknown>): Promise<string | null> {
  return call.then(
    () => null,
    (error: Error) => error.message,
  );
}

export const ELECTION: readonly StepDocument[] = [{ campaign: 'S1' }, { settle: true }];

/** Three nodes on a manual network. */
export function manualScenario(steps: readonly StepDocument[], cluster: Partial<ScenarioDocument['cluster']> = {}): ScenarioDocument {
  return { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'], ...cluster }, network: { mode: 'manual' }, steps };
}

const ON_TIMEOUT = 'export function onElectionTimeout(node) {';

/** A right Raft, with this statement first in its handler of the election timer, in line `TIMEOUT_LINE`. */
export const raftWith = (statement: string): string => WHOLE_RAFT.replace(ON_TIMEOUT, `${ON_TIMEOUT} ${statement}`);
export const TIMEOUT_LINE = WHOLE_RAFT.split('\n').findIndex((line) => line.includes(ON_TIMEOUT)) + 1;

/** More appends of unknown outcome than the checker of linearizability keeps, and then a read that needs all of them. */
export const UNDECIDED_STEPS: readonly StepDocument[] = [
  ...ELECTION,
  ...Array.from({ length: 70 }, (_, i): StepDocument => ({ propose: { to: 'S1', append: ['x', `${i}`] } })),
  { deliver: { from: 'S1' } },
  { crash: 'S1' },
  { campaign: 'S2' },
  { settle: true },
  { read: { to: 'S2', key: 'x' } },
  { settle: true },
];
