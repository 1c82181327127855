/** Explains why one trial of an experiment took as long as it did, for example because of a split vote or a slow disk. */
import type { TrialDurationExplanation } from '../../experiments/measures.ts';
import type { ElectionHistory, ElectionWithoutWinner } from '../../experiments/trialCluster.ts';
import { unreachable } from '../../base/assert.ts';
import { joinTexts, say, type RichText } from '../text.ts';
import { pluralize, joinWithAnd, node, nodes, term } from './nouns.ts';

/** Formats a measured time with two or three significant digits: `4.2 ms`, `547 ms`, `1.65 s`. Null is formatted as `never`. */
export function formatMeasuredTime(ms: number | null): string {
  if (ms === null) return 'never';
  if (ms >= 999.5) return `${Number((ms / 1000).toPrecision(3))} s`;
  return `${ms >= 10 ? Math.round(ms) : Number(ms.toPrecision(2))} ms`;
}

/** Lists the terms of failed elections, as in `terms 2, 3 and 4`. More than four are only counted. */
function terms(lost: readonly ElectionWithoutWinner[]): RichText {
  return lost.length > 4
    ? say`${lost.length} terms`
    : say`${pluralize(lost.length, 'term', 'terms')} ${joinWithAnd(lost.map((each) => ({ ...term(each.term), text: String(each.term) })))}`;
}

function describeElections({ waitedMs, lost, won, slowestWrite }: ElectionHistory, ms: number | null): RichText {
  if (waitedMs === null) return say`No node got as far as an election.`;
  const describeLost = (by: ElectionWithoutWinner['by'], sentence: (who: RichText, when: RichText) => RichText): RichText => {
    const some = lost.filter((each) => each.by === by);
    const all = [...new Set(some.flatMap(({ candidates }) => candidates))].sort();
    const varies = some.some(({ candidates }) => candidates.length < all.length);
    return some.length === 0 ? [] : sentence(by === 'split' && varies ? say`At least two of ${nodes(all)}` : nodes(all), terms(some));
  };
  const last = won.at(-1);
  // Mention the slowest disk write only if it made up a large share of an election.
  const perElection = ((ms ?? Infinity) - waitedMs) / (lost.length + 1);
  const isSlow =
    slowestWrite !== null &&
    20 * slowestWrite.ms >= (ms ?? 0) / (lost.length + 1) &&
    (4 * slowestWrite.ms > perElection || lost.some(({ by }) => by === 'late'));
  return joinTexts([
    lost.length === 0 || 2 * waitedMs > (ms ?? Infinity) ? say`The first election began after ${formatMeasuredTime(waitedMs)}.` : [],
    describeLost('behind', (who, when) => say`${who} asked in ${when} with a log that was too old.`),
    describeLost('split', (who, when) => say`${who} asked for votes at the same time in ${when}.`),
    describeLost('kept', (who, when) => say`${who} asked in ${when}, before the others’ timers had given up the old leader.`),
    describeLost('late', (who, when) => say`The votes for ${who} didn’t come in time in ${when}.`),
    ...won
      .slice(0, -1)
      .slice(-1)
      .map((each) => say`${node(each.node)} won ${term(each.term)}, but lost the lead again.`),
    last === undefined
      ? say`No node won.`
      : say`${node(last.node)} won ${term(last.term)}${ms === null ? ', but no leader lasted' : lost.length + won.length === 1 ? ' at the first try' : ''}.`,
    isSlow ? say`One write to ${node(slowestWrite.node)}’s disk took ${formatMeasuredTime(slowestWrite.ms)}.` : [],
  ]);
}

/** Explains the time `ms` that one run of an experiment measured. `ms` is null if the awaited outcome never came. */
export function explainExperimentTrial(reason: TrialDurationExplanation, ms: number | null): RichText {
  switch (reason.kind) {
    case 'noMajority':
      if (reason.up === 0) return say`No node is up.`;
      return say`Only ${reason.up} of ${reason.nodes} nodes ${pluralize(reason.up, 'is', 'are')} up, and a leader needs more than half.`;
    case 'neverLed':
      return say`No leader lasts with these settings, even without a failure.`;
    case 'tooLong':
      return say`This run was stopped, because it needs too many events.`;
    case 'failover':
      return describeElections(reason.elections, ms);
    case 'stall': {
      const stalled = say`${node(reason.node)} stalled for ${formatMeasuredTime(reason.stallMs)}.`;
      return joinTexts([
        stalled,
        reason.steppedDown ? say`It hadn’t heard from a majority for too long, so it stepped down.` : [],
        reason.elections.waitedMs === null ? say`No election began, so it still leads.` : describeElections(reason.elections, ms),
      ]);
    }
    case 'write': {
      const { leader, last, lastIsSlow, stalledMs } = reason;
      if (reason.elections.waitedMs !== null)
        return joinTexts([say`The write had to wait for an election.`, describeElections(reason.elections, ms)]);
      if (last === null) return say`${node(leader)} never got a majority for the write.`;
      const whose = last === leader ? say`its own copy` : say`${node(last)}’s copy`;
      return joinTexts([
        say`${node(leader)} needed ${whose} for a majority${lastIsSlow ? say`, and ${node(last)} is slow` : ''}.`,
        2 * stalledMs > (ms ?? 0) ? say`${node(leader)} itself was frozen for ${formatMeasuredTime(stalledMs)}.` : [],
      ]);
    }
    case 'rollingRestart': {
      const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`);
      const { stopped, handedOver, disturbedBy } = reason;
      return joinTexts([
        handedOver > 0 ? say`The leader handed over ${times(handedOver)} before it was stopped.` : [],
        stopped > 0 ? say`The leader was stopped ${times(stopped)}, and the others had to wait for a timeout.` : [],
        disturbedBy.length > 0 ? say`${nodes(disturbedBy)} heard no leader after the restart, raised the term and deposed the leader.` : [],
        stopped + handedOver + disturbedBy.length === 0 ? say`None of the nodes was the leader when its turn came.` : [],
      ]);
    }
    case 'read': {
      const who = node(reason.node);
      const cut = reason.cutOffMs === null ? [] : say`${who} hadn’t reached the others for ${formatMeasuredTime(reason.cutOffMs)}.`;
      if (ms === null) return joinTexts([cut, say`${who} couldn’t confirm that it leads, so it gave no value.`]);
      const lacks = say`${who} answered without ${reason.missed === 1 ? 'a write that was' : `${reason.missed} writes that were`} already committed.`;
      return joinTexts([cut, reason.missed === 0 ? say`${who} answered with the newest value.` : lacks]);
    }
    default:
      return unreachable(reason);
  }
}
