/** Formats the state machine commands and configurations in log entries. */
import { unreachable } from '../../base/assert.ts';
import type { Command, DictCommand, NodeId, ClientSessionFields } from '../../raft/types.ts';
import { formatConfigMembers } from './nouns.ts';

/**
 * Formats a log entry's command on one line: `set x=7`, `delete x`, `cas x: 7→8`, `append l←v`, `no-op`, `read x`,
 * `members S1 S2`. A command from a client session ends with the client and sequence number: `set x=7 (c1 #2)`.
 */
export function formatLogEntryCommand(command: Command): string {
  if (command === null) return 'no-op';
  if ('read' in command) return `read ${command.read}`;
  if ('config' in command) return `members ${formatConfigMembers(command.config)}`;
  const stamp = formatClientAndSequence(command);
  return `${formatDictCommand(command)}${stamp === null ? '' : ` (${stamp})`}`;
}

/** Formats a command's client and sequence number: `c1 #2`. Null if the command has no session. */
export function formatClientAndSequence({ client, seq }: ClientSessionFields): string | null {
  if (client === undefined) return null;
  return seq === undefined ? client : `${client} #${seq}`;
}

function formatDictCommand(command: DictCommand): string {
  if ('set' in command) return `${command.set[0]} = ${command.set[1]}`;
  if ('delete' in command) return `delete ${command.delete}`;
  if ('cas' in command) {
    const [key, expected, next] = command.cas;
    return `cas ${key}: ${expected ?? 'absent'}→${next}`;
  }
  if ('append' in command) return `append ${command.append[1]} to ${command.append[0]}`;
  return unreachable(command);
}

/** Formats a list of voters and learners: `S1 S2 S3`, or `S1 S2 +S3` if S3 is a learner. */
export function formatVotersAndLearners(voters: readonly NodeId[], learners: readonly NodeId[]): string {
  return formatConfigMembers({ voters, votersOutgoing: [], learners });
}
