// Names, numbers and lists inside English sentences.

import { seconds } from '../../base/numberText.ts';
import type { Configuration, LogIndex, NodeId, ReadMode, RequestOp, Role, Term } from '../../raft/types.ts';
import type { VoteCount } from '../../session/facts/entryCopies.ts';
import type { TimelineAxis } from '../../session/facts/timeline/timelineData.ts';
import { joined, type NamedPart, type Piece, plain, say, type Text } from '../text.ts';

export function node(id: NodeId): NamedPart {
  return { text: id, names: { node: id } };
}

/** `term 3` */
export function term(number: Term): NamedPart {
  return { text: `term ${number}`, names: { term: number } };
}

/** `entry 16` */
export function entry(index: LogIndex): NamedPart {
  return { text: `entry ${index}`, names: { entry: index } };
}

/** An index without a word before it. */
export function index(index: LogIndex): NamedPart {
  return { text: String(index), names: { entry: index } };
}

/** `entry 16`, `entries 16–18` */
export function entries(from: LogIndex, to: LogIndex): Text {
  return from === to ? [entry(from)] : say`entries ${index(from)}–${index(to)}`;
}

/** `16`, `16–18` */
export function indexRange(from: LogIndex, to: LogIndex): string {
  return from === to ? `${from}` : `${from}–${to}`;
}

/** `S1`, `S1 and S2`, `S1, S2 and S3`; `nobody` when there is none. */
export function listed(items: readonly Piece[]): Text {
  if (items.length === 0) return ['nobody'];
  // Not Intl.ListFormat: loading its locale data takes 15 ms of the page's start.
  return items.reduce<Text>((text, item, i) => say`${text}${i === 0 ? '' : i === items.length - 1 ? ' and ' : ', '}${item}`, []);
}

/** Nodes as a list. */
export function nodes(ids: readonly NodeId[]): Text {
  return listed(ids.map(node));
}

/** Nodes where a sentence only names them: `S1, S2, S3`. */
export function row(ids: readonly NodeId[]): Text {
  return joined(
    ids.map((id) => [node(id)]),
    ', ',
  );
}

/** Nodes in groups: `S3 S4 | S5 S1 S2` */
export function grouped(groups: readonly (readonly NodeId[])[]): Text {
  return joined(
    groups.map((group) => joined(group.map((id) => [node(id)]))),
    ' | ',
  );
}

/** `is` of one, `are` of several, and so with any pair of words. */
export function agree(count: number, one: string, many: string): string {
  return count === 1 ? one : many;
}

/** `1 entry`, `3 entries`. The plural is `one` with an s unless given. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${agree(count, one, many)}`;
}

const smallNumbers = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Small numbers as words. */
export function inWords(count: number): string {
  return smallNumbers[count] ?? String(count);
}

export function capital(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}

/** Who decides and who listens: `S1, S2 and S3 vote; S4 listens`, `a majority of S1 and S2 and a majority of S3 and S4 have to agree`. */
export function configClause({ voters, votersOutgoing, learners }: Configuration): Text {
  const learn = learners.length === 0 ? '' : say`; ${nodes(learners)} ${agree(learners.length, 'listens', 'listen')}`;
  if (votersOutgoing.length > 0)
    return say`a majority of ${nodes(votersOutgoing)} and a majority of ${nodes(voters)} have to agree${learn}`;
  return say`${nodes(voters)} ${agree(voters.length, 'votes', 'vote')}${learn}`;
}

/** The same in a few characters: `S1 S2 S3`, `S1 S2 | S2 S3` while joint (old half first), `S1 S2 +S3` with a learner. */
export function configNodes({ voters, votersOutgoing, learners }: Configuration): Text {
  const halves = votersOutgoing.length === 0 ? [voters] : [votersOutgoing, voters];
  return joined([grouped(halves), ...learners.map((id) => say`+${node(id)}`)]);
}

export function configLabel(config: Configuration): string {
  return plain(configNodes(config));
}

/** Text of a user's inside a sentence: cut to `length` characters, with an ellipsis. */
export function clip(text: string, length = 48): string {
  return text.length <= length ? text : `${text.slice(0, length - 1)}…`;
}

/** `x = 1`, in one line. */
export function assignment({ key, value }: { readonly key: string; readonly value: string }): string {
  return `${clip(key, 12)}\u00a0=\u00a0${value === '' ? '“”' : clip(value, 12)}`;
}

/** How long until then, as the difference of two times that are printed to the millisecond: `in 131 ms`. */
export function inTime(left: number): string {
  return `in ${timeLeft(left)}`;
}

export function timeLeft(left: number): string {
  return left >= 10_000 ? `${(left / 1000).toFixed(1)} s` : `${Math.max(1, Math.round(left))} ms`;
}

/** Milliseconds with no more digits than matter: `0.25 ms`, `131 ms`. */
export function milliseconds(ms: number): string {
  const rounded = ms >= 10 ? Math.round(ms) : Math.round(ms * 100) / 100;
  return `${rounded} ms`;
}

/** Characters `offset + 1`…`offset + length` of something, as a reader counts them. */
export function characters(offset: number, length: number): string {
  if (length === 0) return 'no characters';
  return length === 1 ? `character ${offset + 1}` : `characters ${offset + 1}–${offset + length}`;
}

/** A role inside a sentence. */
export function roleWord(role: Role): string {
  return role === 'preCandidate' ? 'pre-candidate' : role;
}

/** How a read is made, as an adjective: `ReadIndex read`. */
export function readModeWord(mode: ReadMode): string {
  return mode === 'readIndex' ? 'ReadIndex' : mode;
}

/** What was asked of a node, inside a sentence. */
export const requestNouns: Record<RequestOp, string> = {
  propose: 'command',
  read: 'read',
  change: 'change of members',
  transfer: 'transfer',
};

// Places on a run's axis.

/** A place inside a sentence: `12.480 s`, `event 12`. */
export function placeText(axis: TimelineAxis, at: number): string {
  return axis === 'time' ? `${seconds(at)} s` : `event ${Math.round(at)}`;
}

// Votes and copies counted against what is needed. P5.2, P6

/** `1 of the 3 votes it needs`, `a majority of the old half, 1 of the 2 votes it needs from the new`. */
export function tallyClause({ halves }: VoteCount, what: 'votes' | 'copies'): string {
  return halves
    .map(({ name, have, majority }, i) => {
      const half = i > 0 ? 'the new' : `the ${name}`;
      if (name !== 'voters' && have >= majority) return `a majority of ${half}`;
      const noun = majority > 1 ? what : what === 'votes' ? 'vote' : 'copy';
      return `${have} of the ${majority} ${noun} it needs${name === 'voters' ? '' : ` from ${half}`}`;
    })
    .join(', ');
}

/** The same as a comparison: `1 < 3`, `2 ≥ 2, 1 < 2` (the old half first). */
export function tallyValue({ halves }: VoteCount): string {
  return halves.map(({ have, majority }) => `${have} ${have >= majority ? '≥' : '<'} ${majority}`).join(', ');
}

// Where a rule stands, as the screen shows it.

/** One place in the literature: `§5.3`, and in which of the two texts. */
export interface SectionLabel {
  readonly label: string;
  /** For a tooltip: the text's whole name. */
  readonly title: string;
}

const texts = {
  P: 'In Search of an Understandable Consensus Algorithm (Extended Version), Ongaro and Ousterhout: “the paper”',
  T: 'Consensus: Bridging Theory and Practice, Ongaro: “the dissertation”',
} as const;

/** `P5.3` → §5.3 of the paper, `T6.4` → §6.4 of the dissertation, `P Fig. 2` → Figure 2. Unknown forms come back as they are. */
export function sectionLabel(section: string): SectionLabel {
  const found = /^([PT])\s*(?:Fig\. (\d+)|([\d.]+))$/.exec(section.trim());
  if (found === null) return { label: section, title: section };
  const [, text, figure, number] = found;
  const label = figure === undefined ? `§${number}` : `Figure ${figure}`;
  return { label, title: `${label} in ${texts[text as 'P' | 'T']}` };
}

/** The labels of a section entry that may name several places: `P8, T6.4`, `P7, Fig. 13` (of the same text). */
export function sectionLabels(section: string): SectionLabel[] {
  let text = '';
  return section.split(',').map((part) => {
    const place = part.trim();
    const named = /^[PT]/.exec(place)?.[0];
    text = named ?? text;
    return sectionLabel(place.startsWith('Fig.') ? `${text} ${place}` : place);
  });
}
