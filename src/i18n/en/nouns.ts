// Provides the building blocks of English sentences: clickable references to nodes, terms and entries, plurals, lists and
// durations.

import { truncateText } from '../../base/truncateText.ts';
import { formatMsAsSeconds } from '../../base/numberFormat.ts';
import type { Configuration, LogIndex, NodeId, ReadMode, ClientRequestKind, Role, Term } from '../../raft/types.ts';
import type { VoteCount } from '../../session/facts/entryCopies.ts';
import type { TimelineAxis } from '../../session/facts/timeline/timelineData.ts';
import { joinTexts, type RichTextLink, type RichTextTemplateArgument, plainText, say, type RichText } from '../text.ts';

/** Returns a node's name as a clickable reference. */
export function node(id: NodeId): RichTextLink {
  return { text: id, names: { node: id } };
}

/** Returns `term 3` as rich text that refers to that Raft term. */
export function term(number: Term): RichTextLink {
  return { text: `term ${number}`, names: { term: number } };
}

/** Returns `entry 16` as a reference to that log entry. */
export function entry(index: LogIndex): RichTextLink {
  return { text: `entry ${index}`, names: { entry: index } };
}

/** Returns a bare log index, such as `16`, as a reference to that entry. */
export function index(index: LogIndex): RichTextLink {
  return { text: String(index), names: { entry: index } };
}

/** Returns `entry 16` or `entries 16–18`, with references to the first and last entry. */
export function entries(from: LogIndex, to: LogIndex): RichText {
  return from === to ? [entry(from)] : say`entries ${index(from)}–${index(to)}`;
}

/** Formats an inclusive range of log indexes: `16` or `16–18`. */
export function formatIndexRange(from: LogIndex, to: LogIndex): string {
  return from === to ? `${from}` : `${from}–${to}`;
}

/** Joins items as an English list: `S1`, `S1 and S2`, `S1, S2 and S3`. Returns `nobody` for an empty list. */
export function joinWithAnd(items: readonly RichTextTemplateArgument[]): RichText {
  if (items.length === 0) return ['nobody'];
  // Intl.ListFormat isn't used, because loading its locale data adds 15 ms to the page's startup.
  return items.reduce<RichText>((text, item, i) => say`${text}${i === 0 ? '' : i === items.length - 1 ? ' and ' : ', '}${item}`, []);
}

/** Lists nodes as clickable references: `S1, S2 and S3`. */
export function nodes(ids: readonly NodeId[]): RichText {
  return joinWithAnd(ids.map(node));
}

/** Lists nodes separated only by commas: `S1, S2, S3`. */
export function nodeCommaList(ids: readonly NodeId[]): RichText {
  return joinTexts(
    ids.map((id) => [node(id)]),
    ', ',
  );
}

/** Lists groups of nodes, such as the sides of a partition: `S3 S4 | S5 S1 S2`. */
export function formatNodeGroups(groups: readonly (readonly NodeId[])[]): RichText {
  return joinTexts(
    groups.map((group) => joinTexts(group.map((id) => [node(id)]))),
    ' | ',
  );
}

/** Returns the singular form `one` if `count` is 1, and the plural form `many` otherwise. Works for verbs too: `is` or `are`. */
export function pluralize(count: number, one: string, many: string): string {
  return count === 1 ? one : many;
}

/** Formats a count with its noun: `1 entry`, `3 entries`. The plural defaults to `one` plus "s". */
export function countWithNoun(count: number, one: string, many = `${one}s`): string {
  return `${count} ${pluralize(count, one, many)}`;
}

const smallNumbers = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Spells out the numbers 0 to 9, with 0 as `none`. Other numbers are returned as digits. */
export function spellNumber(count: number): string {
  return smallNumbers[count] ?? String(count);
}

export function capitalize(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}

/**
 * Describes a configuration as a clause: `S1, S2 and S3 vote; S4 listens`, or if it is joint, `a majority of S1 and S2 and a
 * majority of S3 and S4 have to agree`.
 */
export function describeClusterConfig({ voters, votersOutgoing, learners }: Configuration): RichText {
  const listening = learners.filter((id) => !votersOutgoing.includes(id));
  const learn = listening.length === 0 ? '' : say`; ${nodes(listening)} ${pluralize(listening.length, 'listens', 'listen')}`;
  if (votersOutgoing.length > 0)
    return say`a majority of ${nodes(votersOutgoing)} and a majority of ${nodes(voters)} have to agree${learn}`;
  return say`${nodes(voters)} ${pluralize(voters.length, 'votes', 'vote')}${learn}`;
}

/**
 * Lists a configuration's members compactly: `S1 S2 S3`, `S1 S2 | S2 S3` if it is joint (old voters first), or `S1 S2 +S3` if S3
 * is a learner.
 */
export function describeConfigMembers({ voters, votersOutgoing, learners }: Configuration): RichText {
  const halves = votersOutgoing.length === 0 ? [voters] : [votersOutgoing, voters];
  return joinTexts([formatNodeGroups(halves), ...learners.map((id) => say`+${node(id)}`)]);
}

/** Returns the result of `describeConfigMembers` as a plain string. */
export function formatConfigMembers(config: Configuration): string {
  return plainText(describeConfigMembers(config));
}

/** Formats a write as `x = 1`, with non-breaking spaces. The key and the value are truncated to 12 characters. */
export function formatKeyValueWrite({ key, value }: { readonly key: string; readonly value: string }): string {
  return `${truncateText(key, 12)}\u00a0=\u00a0${value === '' ? '“”' : truncateText(value, 12)}`;
}

/** Formats a remaining time, given in milliseconds, as `in 131 ms`. */
export function formatCountdown(left: number): string {
  return `in ${formatTimeLeft(left)}`;
}

/** Formats a remaining time as whole milliseconds (at least 1), or as seconds from 10 s upwards. */
export function formatTimeLeft(left: number): string {
  return left >= 10_000 ? `${(left / 1000).toFixed(1)} s` : `${Math.max(1, Math.round(left))} ms`;
}

/** Formats milliseconds, with up to two decimals below 10 ms and none above: `0.25 ms`, `131 ms`. */
export function formatMs(ms: number): string {
  const rounded = ms >= 10 ? Math.round(ms) : Math.round(ms * 100) / 100;
  return `${rounded} ms`;
}

/** Formats the range of `length` characters that starts at the zero-based `offset`, counting from 1: `characters 41–80`. */
export function formatCharRange(offset: number, length: number): string {
  if (length === 0) return 'no characters';
  return length === 1 ? `character ${offset + 1}` : `characters ${offset + 1}–${offset + length}`;
}

/** Returns a Raft role's name for use inside a sentence. */
export function roleWord(role: Role): string {
  return role === 'preCandidate' ? 'pre-candidate' : role;
}

/** Returns a read mode's name for use as an adjective, as in `ReadIndex read`. */
export function readModeWord(mode: ReadMode): string {
  return mode === 'readIndex' ? 'ReadIndex' : mode;
}

/** The noun for each kind of client request, for use inside a sentence. */
export const requestNouns: Record<ClientRequestKind, string> = {
  propose: 'command',
  read: 'read',
  change: 'change of members',
  transfer: 'transfer',
};

/** Formats a position on the timeline, whose axis is either time or events: `12.480 s` or `event 12`. */
export function formatTimelinePosition(axis: TimelineAxis, at: number): string {
  return axis === 'time' ? `${formatMsAsSeconds(at)} s` : `event ${Math.round(at)}`;
}

/** Formats the end of a phrase, ` at 12.480 s`. It is empty if `time` is null, as it is in a manual run. */
export function formatAtTime(time: number | null): string {
  return time === null ? '' : ` at ${formatMsAsSeconds(time)} s`;
}

// Counts of votes and copies, compared with the majority (paper §5.2 and §6).

/**
 * Describes progress towards a majority: `1 of the 3 votes it needs`. In a joint configuration it covers both sets of voters: `a
 * majority of the old half, 1 of the 2 votes it needs from the new`.
 */
export function describeQuorumTally({ halves }: VoteCount, what: 'votes' | 'copies'): string {
  return halves
    .map(({ name, have, majority }, i) => {
      const half = i > 0 ? 'the new' : `the ${name}`;
      if (name !== 'voters' && have >= majority) return `a majority of ${half}`;
      const noun = majority > 1 ? what : what === 'votes' ? 'vote' : 'copy';
      return `${have} of the ${majority} ${noun} it needs${name === 'voters' ? '' : ` from ${half}`}`;
    })
    .join(', ');
}

/** Formats progress towards a majority as a comparison: `1 < 3`, or `2 ≥ 2, 1 < 2` in a joint configuration (old voters first). */
export function formatQuorumTally({ halves }: VoteCount): string {
  return halves.map(({ have, majority }) => `${have} ${have >= majority ? '≥' : '<'} ${majority}`).join(', ');
}
