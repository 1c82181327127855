// Finds the key of the dictionary that a command is about.

import type { Command, DictCommand } from '../raft/types.ts';

/** Returns the key that a log entry's command reads or writes, or null for a no-op or a configuration entry. */
export function keyOfCommand(command: DictCommand): string;
export function keyOfCommand(command: Command): string | null;
export function keyOfCommand(command: Command): string | null {
  if (command === null || 'config' in command) return null;
  if ('set' in command) return command.set[0];
  if ('delete' in command) return command.delete;
  if ('cas' in command) return command.cas[0];
  return 'append' in command ? command.append[0] : command.read;
}
