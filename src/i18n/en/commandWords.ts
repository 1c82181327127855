/** Formats the run commands with which the user crashes nodes, cuts links and so on. */
import { truncateText } from '../../base/truncateText.ts';
import { formatMsRange, formatPercent } from '../../base/numberFormat.ts';
import { unreachable } from '../../base/assert.ts';
import type { LinkEnd, LinkSettings, RunCommand } from '../../trace/command.ts';
import { joinTexts, plainText, say, type RichText } from '../text.ts';
import { formatLogEntryCommand, formatVotersAndLearners } from './entryCommandWords.ts';
import { countWithNoun, formatConfigMembers, formatNodeGroups, formatMs, node, readModeWord } from './nouns.ts';
import type { NodeOverrides } from '../../trace/nodeOverrides.ts';
import { isDiskCommand, type DiskCommand } from '../../trace/diskCommand.ts';

/** Lists network links as rich text, in order of first appearance: `S1–S2` if both directions are in the list, `S1→S2` if only one is. */
export function describeNetworkLinks(links: readonly LinkEnd[]): RichText {
  const all = new Set(links.map((link) => `${link.from}→${link.to}`));
  const seen = new Set<string>();
  const words: RichText[] = [];
  for (const { from, to } of links) {
    const there = `${from}→${to}`;
    const back = `${to}→${from}`;
    if (seen.has(there)) continue;
    seen.add(there);
    if (all.has(back)) seen.add(back);
    words.push(say`${node(from)}${all.has(back) ? '–' : '→'}${node(to)}`);
  }
  return joinTexts(words, ', ');
}

export function formatNetworkLinks(links: readonly LinkEnd[]): string {
  return plainText(describeNetworkLinks(links));
}

/** Lists the link settings that are present: `latency 26–44 ms, loss 10 %`. */
export function formatNetworkLinkSettings(settings: LinkSettings): string {
  const words: string[] = [];
  const { latencyMs, loss, duplicate, reorder } = settings;
  if (latencyMs !== undefined) words.push(`latency ${formatMsRange(latencyMs)}`);
  if (loss !== undefined) words.push(`loss ${formatPercent(loss)}`);
  if (duplicate !== undefined) words.push(`duplicates ${formatPercent(duplicate)}`);
  if (reorder !== undefined) words.push(reorder ? 'reordering on' : 'first in, first out');
  return words.join(', ');
}

/** Describes a run command briefly enough for a timeline flag: `crash S1`, `set x=9 at S3`. */
export function describeRunCommand(command: RunCommand): string {
  if (isDiskCommand(command)) return describeDiskCommand(command);
  switch (command.type) {
    case 'campaign':
      return `trigger ${command.node}’s election timer`;
    case 'heartbeat':
      return `trigger ${command.node}’s heartbeat`;
    case 'timer':
      return describeTimer(command);
    case 'write':
      return `${command.fails ? 'fail' : 'complete'} ${command.node}’s write`;
    case 'take':
      return `${command.node} takes from its inbox`;
    case 'crash':
      return command.reason === undefined ? `crash ${command.node}` : `${command.node} stops`;
    case 'pause':
      return `freeze ${command.node}`;
    case 'resume':
      return `${command.type} ${command.node}`;
    case 'partition':
      return command.groups.length === 0 ? 'isolate every node' : `partition ${plainText(formatNodeGroups(command.groups))}`;
    case 'cut':
      return `cut ${formatNetworkLinks(command.links)}`;
    case 'heal':
      return command.links === null ? 'heal the network' : `heal ${formatNetworkLinks(command.links)}`;
    case 'propose':
      return `${truncateText(formatLogEntryCommand(command.command))} at ${command.to}`;
    case 'read':
      return `read ${truncateText(command.key, 24)} (${readModeWord(command.mode)}) at ${command.to}`;
    case 'change':
      return `change members to ${formatVotersAndLearners(command.voters, command.learners)} at ${command.via}`;
    case 'transfer':
      return `transfer leadership from ${command.from} to ${command.to}`;
    case 'compact':
      return command.upTo === null ? `compact ${command.node}’s log` : `compact ${command.node}’s log up to ${command.upTo}`;
    case 'restart':
      return `restart ${command.node}${withOverrides(command)}`;
    case 'addNode':
      return `add ${command.node}${withOverrides(command)}`;
    case 'startClient':
      return `client ${command.client} starts`;
    case 'stopClient':
      return `client ${command.client} stops`;
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'hold':
      return `${command.type} message ${command.message}`;
    case 'delay':
      return `delay message ${command.message} by ${formatMs(command.byMs)}`;
    case 'network':
      return `${command.link === null ? 'network' : `link ${formatNetworkLinks([command.link])}`}: ${formatNetworkLinkSettings(command.settings)}`;
    case 'disk':
      return command.settings.mode === 'manual' ? 'disks: writes wait' : `disks: fsync ${formatMsRange(command.settings.fsyncMs)}`;
    case 'slow':
      return `${command.node} ${Object.keys(command.settings).length > 0 ? 'is slow' : 'at normal speed'}`;
    case 'code': {
      const [first, last] = command.lines ?? [];
      const what = first === undefined ? 'the code' : first === last ? `line ${first}` : `lines ${first}–${last}`;
      return `change ${what}${command.nodes ? ` at ${command.nodes.join(' ')}` : ''}`;
    }
    case 'clockRate':
      return `${command.node}’s clock at ${command.rate}×`;
    case 'advance':
      return `advance ${command.node ?? 'all clocks'} by ${formatMs(command.byMs)}`;
    default:
      return unreachable(command);
  }
}

function describeDiskCommand(command: DiskCommand): string {
  switch (command.type) {
    case 'wipe':
      return `wipe ${command.node}’s disk`;
    case 'replace':
      return `replace ${command.node}`;
    case 'keepDisk':
      return `back up ${command.node} as “${command.as}”`;
    case 'restoreDisk':
      return `restore ${command.node} from “${command.from}”`;
    case 'loseWrites':
      return `lose ${countWithNoun(command.last, 'disk write')} of ${command.node}`;
    case 'recover':
      return `recover ${command.node} with members ${formatConfigMembers({ ...command, votersOutgoing: [] })}`;
    case 'nodeDisk':
      return `${command.node}’s disk ${{ timed: 'is normal', full: 'is full', manual: 'holds writes' }[command.mode]}`;
  }
}

function describeTimer({ node, which }: Extract<RunCommand, { type: 'timer' }>): string {
  if (which === 'due') return `${node}’s timers`;
  return which === 'clock' ? `${node}’s deadlines` : `${node}’s ${which} timer`;
}

/** Lists a node's own options and bugs by their names in the scenario format. Empty if it has none. */
export function describeNodeOverrides({ options = {}, bugs }: NodeOverrides): string {
  const values = Object.entries(options).map(
    ([key, value]) => `${key} ${typeof value === 'boolean' ? (value ? 'on' : 'off') : String(value ?? 'none').replace(',', '–')}`,
  );
  return [...values, ...(bugs?.length === 0 ? ['no bugs'] : (bugs ?? []).map((bug) => `the bug ${bug}`))].join(', ');
}

/** Returns ", with preVote on" or the like, to end a sentence about a node that starts. */
export function withOverrides(overrides: NodeOverrides): string {
  const list = describeNodeOverrides(overrides);
  return list && `, with ${list}`;
}
