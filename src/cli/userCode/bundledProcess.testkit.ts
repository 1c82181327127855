/** `startCodeProcess` from a bundle, as the commands have it. From the sources, each process would take a second to load them. */
import { bundledProgram, childEntries } from '../../../tools/programs.mjs';
import type { startCodeProcess } from './codeProcesses.ts';

export async function bundledStart(): Promise<typeof startCodeProcess> {
  const bundle = await bundledProgram('codeProcesses', 'src/cli/userCode/codeProcesses.ts', { codeProcess: childEntries.codeProcess });
  return ((await import(/* @vite-ignore */ bundle)) as { startCodeProcess: typeof startCodeProcess }).startCodeProcess;
}
