// Words a command as an instruction in the list of steps.

import { truncateText } from '../../../base/truncateText.ts';
import { formatMsRange } from '../../../base/numberFormat.ts';
import type { Command } from '../../../raft/types.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { describeRunCommand, formatNetworkLinks, formatNetworkLinkSettings } from '../commandWords.ts';
import { formatClientAndSequence, formatLogEntryCommand } from '../entryCommandWords.ts';
import { describeNodeSlowness } from '../events/commandEvents.ts';
import { capitalize, countWithNoun, formatMs } from '../nouns.ts';

type CommandSentences = { readonly [Type in RunCommand['type']]?: (command: RunCommand & { readonly type: Type }) => string };

const clientActivities = { append: 'appends to', set: 'sets', mixed: 'changes' };
const timerNames = { election: 'election timer', heartbeat: 'heartbeat timer', due: 'timers that are due', clock: 'deadline checks' };

/** The commands whose flag on the timeline is too short to stand as a step. */
const sentences: CommandSentences = {
  crash: ({ node, reason }) => `Crash ${node}${reason === undefined ? '' : ` (${truncateText(reason)})`}`,
  timer: ({ node, which }) => `Trigger ${node}’s ${timerNames[which]}`,
  write: ({ node, fails }) => `${fails ? 'Fail' : 'Complete'} ${node}’s pending disk write`,
  take: ({ node }) => `Let ${node} handle one queued input`,
  advance: ({ node, byMs }) => `Advance ${node === null ? 'all clocks' : `${node}’s clock`} by ${formatMs(byMs)}`,
  clockRate: ({ node, rate }) => `Run ${node}’s clock at ${rate}× speed`,
  propose: ({ to, command }) => `Ask ${to} to ${describeWrite(command)}${describeSession(command)}`,
  change: ({ via, voters, learners }) => `Ask ${via} to change the members to ${describeMembers(voters, learners)}`,
  recover: ({ node, voters, learners }) => `Recover ${node} by forcing its members to be ${describeMembers(voters, learners)}`,
  replace: ({ node }) => `Replace ${node} with an empty node`,
  restoreDisk: ({ node, from }) => `Restore ${node} from the backup “${from}”`,
  loseWrites: ({ node, last }) => `Make ${node}’s disk lose its last ${last === 1 ? 'write' : countWithNoun(last, 'write')}`,
  nodeDisk: ({ node, mode }) => `Make ${node}’s disk ${{ full: 'full', timed: 'work normally', manual: 'hold its writes' }[mode]}`,
  disk: ({ settings }) =>
    settings.mode === 'manual' ? 'Make the disks hold their writes' : `Make disk writes take ${formatMsRange(settings.fsyncMs)}`,
  network: ({ link, settings }) =>
    `Change the ${link === null ? 'network' : `link ${formatNetworkLinks([link])}`}: ${formatNetworkLinkSettings(settings) || 'no settings'}`,
  slow: ({ node, settings }) =>
    describeNodeSlowness(settings) === '' ? `Return ${node} to normal speed` : `Slow ${node} down: ${describeNodeSlowness(settings)}`,
  startClient: ({ client, settings }) => `Start client ${client}, which ${clientActivities[settings.does]} ${truncateText(settings.key)}`,
  stopClient: ({ client }) => `Stop client ${client}`,
};

export function describeCommandAsStep(command: RunCommand): string {
  const sentence = sentences[command.type] as ((command: RunCommand) => string) | undefined;
  return sentence?.(command) ?? capitalize(describeRunCommand(command));
}

function describeMembers(voters: readonly string[], learners: readonly string[]): string {
  return [...voters, ...learners.map((id) => `${id} (learner)`)].join(', ') || 'none';
}

function describeWrite(command: Command): string {
  if (command === null) return 'append a no-op';
  if ('set' in command) return `write ${truncateText(command.set.join(' = '))}`;
  if ('append' in command) return truncateText(formatLogEntryCommand({ append: command.append }));
  if ('delete' in command) return `delete ${truncateText(command.delete)}`;
  if (!('cas' in command)) return formatLogEntryCommand(command);
  const [key, expected, next] = command.cas.map((each) => truncateText(each ?? 'absent'));
  return `set ${key} to ${next} if it is ${expected}`;
}

function describeSession(command: Command): string {
  const stamp = command !== null && 'client' in command ? formatClientAndSequence(command) : null;
  return stamp === null ? '' : ` (client ${stamp})`;
}
