/** Gives tests a bundled `startUserCodeProcess`, as the commands use it. Loading the sources instead would cost each process a second. */
import { bundledProgram, childEntries } from '../../../tools/programs.mjs';
import type * as codeProcesses from './codeProcesses.ts';

export async function loadBundledStartCodeProcess(): Promise<typeof codeProcesses.startUserCodeProcess> {
  const bundle = await bundledProgram('codeProcesses', 'src/cli/userCode/codeProcesses.ts', { codeProcess: childEntries.codeProcess });
  return ((await import(/* @vite-ignore */ bundle)) as typeof codeProcesses).startUserCodeProcess;
}
