/** Defines the sentences about a win or a commit in `@raft` lines that lacks a majority. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { groupBy } from '../../base/groupBy.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { MajorityViolation, MissingSupport, SuspectedViolation, UnconfirmedMajority } from '../../importers/checks/checkVerdict.ts';
import { countWithNoun } from './nouns.ts';

/** Formats the position of an event's line. */
type EventPlace = (event: number) => string;

const name = (node: string): string => escapeAndTruncate(node, 40);
const listed = (nodes: readonly string[], type: Intl.ListFormatType = 'conjunction'): string =>
  new Intl.ListFormat('en-GB', { type }).format(nodes.map(name));

function describeDecision({ leader, term, index }: MajorityViolation | UnconfirmedMajority): string {
  return index === null ? `${name(leader)} leads term ${term}` : `${name(leader)} commits entry ${index} in term ${term}`;
}

function describeReason({ reason, candidate = '', node }: MissingSupport): string {
  return {
    votedForOther: `voted for ${candidate === node ? 'itself' : name(candidate)}`,
    hadNotVoted: 'hadn’t voted in that term',
    inEarlierTerm: 'hadn’t reached that term',
    leftTermWithoutEntry: 'lacked it in a later term',
    lacksEntry: 'still lacked it later',
    stopped: 'had stopped',
  }[reason];
}

export function describeMissingMajority(found: MajorityViolation, place: EventPlace): string {
  const { against, voters, index, events } = found;
  const groups = groupBy(against, (each) => (each.candidate === each.node ? each.node : describeReason(each)));
  const reasons = [...groups.values()].map((group) => {
    const [reason] = group.map(describeReason);
    return `${listed(group.map(({ node }) => node))} ${reason} (${group.map(({ at }) => place(at)).join(', ')})`;
  });
  const support = `at most ${voters - against.length} of ${voters} ${index === null ? 'votes' : 'copies'}`;
  return `${describeDecision(found)} (${place(events.at(-1) ?? -1)}) with ${support}: ${reasons.join('; ')}.`;
}

export const HOW_TO_PRINT_VOTERS = 'Print "voters", the list of all voters’ names, in each node’s first line and whenever it changes.';

export function describeSuspicion({ found, unless }: SuspectedViolation, place: EventPlace): string {
  const condition = {
    notVoters: `That is a violation if the voters were the ${found.voters} nodes that these lines show. ${HOW_TO_PRINT_VOTERS}`,
    restarted: 'That is a violation unless the log of a restart is missing. If none is, join the files into one.',
  }[unless];
  return `${describeMissingMajority(found, place)} ${condition}`;
}

export function describeUnconfirmed(first: UnconfirmedMajority, place: EventPlace): string {
  const { count, of, index, at, unseen } = first;
  const [unit, support, field] = index === null ? ['election', 'a vote for it from', 'vote'] : ['commit', 'that entry on', 'log'];
  return [
    `The lines show no majority for ${formatWithCommas(count)} of ${countWithNoun(of, unit)}.`,
    `${describeDecision(first)} (${place(at)}), and no earlier line shows ${support} ${listed(unseen, 'disjunction')}.`,
    `That is a bug if the logs are complete, "t" is from one clock, and each node prints its "${field}" before it replies.`,
  ].join(' ');
}
