/** Defines the sentences about a win or a commit in `@raft` lines that lacks a majority. */
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { MajorityViolation, MissingSupport, SuspectedViolation, UnconfirmedMajority } from '../../importers/checks/checkVerdict.ts';
import { listed, loggedDuration, type LoggedNames } from './logNames.ts';
import { countWithNoun, pluralize } from './nouns.ts';

function describeDecision(
  { leader, term, index }: MajorityViolation | UnconfirmedMajority,
  at: number,
  { name, place }: LoggedNames,
): string {
  return `${name(leader)} ${index === null ? 'leads' : `commits entry ${index} in`} term ${term} (${place(at)})`;
}

const REASONS: Readonly<Record<MissingSupport['reason'], string>> = {
  votedForOther: 'voted for',
  followedWithoutVote: 'hadn’t voted in that term',
  hadNotVoted: 'hadn’t voted over a second later, by "t"',
  inEarlierTerm: 'hadn’t reached that term over a second later, by "t"',
  leftTermWithoutEntry: 'lacked it in a later term',
  lacksEntry: 'still lacked it over a second later, by "t"',
  stopped: 'had stopped',
};

export function describeMissingMajority(found: MajorityViolation, names: LoggedNames): string {
  const { against, voters, index, events } = found;
  const { name, place } = names;
  const groups = Map.groupBy(against, ({ reason, candidate }) => REASONS[reason] + (candidate === undefined ? '' : ` ${name(candidate)}`));
  const reasons = [...groups].map(
    ([reason, group]) => `${listed(group.map(({ node }) => name(node)))} ${reason} (${group.map(({ at }) => place(at)).join(', ')})`,
  );
  const support = `at most ${voters - against.length} of ${voters} ${index === null ? 'votes' : 'copies'}`;
  return `${describeDecision(found, events.at(-1) ?? -1, names)} with ${support}: ${reasons.join('; ')}.`;
}

export const HOW_TO_PRINT_VOTERS = 'Print "voters", the list of all voters’ names, in each node’s first line and whenever it changes.';

export function describeSuspicion({ found, unless }: SuspectedViolation, names: LoggedNames): string {
  const condition = {
    notVoters: `That is a violation if the voters were the ${found.voters} nodes that these lines show. ${HOW_TO_PRINT_VOTERS}`,
    restarted: 'That is a violation unless the log of a restart is missing. If none is, join the files into one.',
  }[unless];
  return `${describeMissingMajority(found, names)} ${condition}`;
}

function explainUnconfirmed({ unlogged, isVoter, index }: UnconfirmedMajority, { name }: LoggedNames): string {
  if (unlogged.length > 0) return `No line’s "n" is ${listed(unlogged.map(name), 'disjunction')}.`;
  const own = isVoter ? '' : 'Its "voters" leave it out, so it isn’t counted itself. ';
  return `${own}That is a bug if the logs are complete, "t" is from one clock, and each node prints its "${index === null ? 'vote' : 'log'}" before it replies.`;
}

export function describeUnconfirmed(first: UnconfirmedMajority, names: LoggedNames): string {
  const { count, of, index, at, unseen, receivedLater, delayMs } = first;
  const [unit, support] = index === null ? ['election', 'a vote for it from'] : ['commit', 'that entry on'];
  const total = `The lines show no majority for ${formatWithCommas(count)} of ${countWithNoun(of, unit)}.`;
  if (receivedLater.length > 0) {
    const votes = `${pluralize(receivedLater.length, 'vote', 'votes')} of ${listed(receivedLater.map(names.name))}`;
    return `${total} ${describeDecision(first, at, names)}, and only then receives the ${votes}. That is a bug if its "voters" are complete, and it prints each "recv" before it counts the vote.`;
  }
  return [
    total,
    `${describeDecision(first, at, names)}, and no earlier line shows ${support} ${listed(unseen.map(names.name), 'disjunction')}.`,
    ...(delayMs === null ? [] : [`A majority shows ${delayMs === 0 ? 'just after it' : `${loggedDuration(delayMs)} later`}.`]),
    explainUnconfirmed(first, names),
  ].join(' ');
}
