/** Gives tests a bundled `startCodeProcess`, as the commands use it. Loading the sources instead would cost each process a second. */
import { bundledProgram, childEntries } from '../../../tools/programs.mjs';
import type { startUserCodeProcess } from './codeProcesses.ts';

export async function loadBundledStartCodeProcess(): Promise<typeof startUserCodeProcess> {
  const bundle = await bundledProgram('codeProcesses', 'src/cli/userCode/codeProcesses.ts', { codeProcess: childEntries.codeProcess });
  return ((await import(/* @vite-ignore */ bundle)) as { startCodeProcess: typeof startUserCodeProcess }).startCodeProcess;
}
