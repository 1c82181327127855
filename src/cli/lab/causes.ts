// Looks back from a symptom to the step that caused it. A leader that lacks an entry, for example, may go back to a vote, a commit, a
// truncation or a restart. Each function returns undefined if the run doesn't show its cause.

import { acknowledgedDespiteMismatch } from './consistencyCheck.ts';
import { type Cause, hasEntry, type History, listed, type ServerState, type Step, step } from './history.ts';

/** The first moment at which a server's commit index covered an entry, and the entry's term in that server's log. */
export interface Commit {
  readonly moment: number;
  readonly server: string;
  readonly index: number;
  readonly term: number | null;
}

/** @param counts selects the commits by the server's state, since a broken run can commit several entries at one index */
export function firstCommitOf(history: History, index: number, counts: (state: ServerState) => boolean = () => true): Commit | undefined {
  for (const [moment, line, state] of history.replay())
    if (state.commit >= index && state.log.length >= index && counts(state))
      return { moment, server: line.n, index, term: state.log[index - 1] ?? null };
  return undefined;
}

/** A server committed an entry before a majority had ever stored it. */
export function earlyCommit(history: History, { moment, server, index, term }: Commit): Cause | undefined {
  const stored = history.all((_, state) => hasEntry(state, index, term), moment);
  const holders = [...new Set(stored.map((each) => history.lines[each]?.n ?? ''))].toSorted();
  if (holders.length >= history.majority) return undefined;
  const raised = history.all((line) => line.n === server && line.commit !== undefined, moment).at(-1);
  const misled = acknowledgedDespiteMismatch(history, moment, index, holders);
  return {
    ...(misled ?? { cause: history.cause(raised, 'commit'), misjudged: ['matchIndex'] }),
    happened: [
      ...(misled?.happened ?? []),
      step`${server} committed entry ${index}${history.when(raised, 'commit')}.`,
      history.stepAt(
        raised,
        `Only ${listed(holders)} had stored that entry: ${holders.length} of ${history.servers.length} servers.`,
        'commit',
      ),
    ],
  };
}

/**
 * Explains a restart that lost the change of `field` at the moment `changed`. That line is blamed only if no save followed it. Otherwise
 * the mistake may as well be in how the state is encoded or read back.
 */
export function lostChange(history: History, [changed, field]: readonly [number | undefined, string], restarted: Step): Cause {
  const { n, at } = history.lines[changed ?? -1] ?? {};
  const crash = history.lines.slice(changed, restarted.moment).findLast((line) => line.n === n && line.stop);
  if (crash?.unsaved?.some((stack) => stack === at?.[field]))
    return { happened: [step`${restarted}: no save followed the change.`], cause: history.cause(changed, field) };
  return { happened: [step`${restarted}: the change wasn’t saved, or wasn’t read back. Check persist and readPersist.`], cause: [] };
}

/** A server that had stored and acknowledged a committed entry no longer had it, after a restart or a truncation. */
export function lostEntry(history: History, { index, term }: Commit, until: number): Cause | undefined {
  const storedAt = new Map<string, number>();
  const shared = new Set<string>();
  for (const [moment, line, state] of history.replay(until)) {
    const stored = storedAt.get(line.n);
    if (hasEntry(state, index, term)) {
      storedAt.set(line.n, stored ?? moment);
      if (line.send?.type.startsWith('AppendEntries')) shared.add(line.n);
    } else if (stored !== undefined) {
      storedAt.delete(line.n);
      // Dropping an entry for a later leader's is correct until the entry is committed.
      if (!shared.delete(line.n) || (!line.start && state.log.length >= index)) continue;
      const had = step`${line.n} stored entry ${index}${history.when(stored, 'log')}.`;
      const entry = { index, node: line.n };
      if (!line.start)
        return { happened: [had, step`It removed the entry${history.when(moment, 'log')}.`], cause: history.cause(moment, 'log'), entry };
      const lost = lostChange(history, [stored, 'log'], step`It restarted without the entry${history.when(moment)}`);
      return { happened: [had, ...lost.happened], cause: lost.cause, entry };
    }
  }
  return undefined;
}

/** A server restarted in an earlier term than one in which it had sent a request or granted a vote. */
export function forgottenTerm(history: History, until: number): Cause | undefined {
  const setAt = new Map<string, number>();
  const shared = new Map<string, { readonly term: number; readonly set: number | undefined }>();
  for (const [moment, { n, term, send, start }, state] of history.replay(until)) {
    const before = shared.get(n);
    if (start && term !== undefined && before !== undefined && term < before.term) {
      const lost = lostChange(history, [before.set, 'term'], step`It restarted in term ${term}${history.when(moment)}`);
      return {
        happened: [step`${n} moved to term ${before.term}${history.when(before.set, 'term')}.`, ...lost.happened],
        cause: lost.cause,
      };
    }
    if (term !== undefined) setAt.set(n, moment);
    if (send?.term === state.term && (send.type === 'AppendEntries' || (send.type === 'RequestVoteReply' && send.ok === true)))
      shared.set(n, { term: state.term, set: setAt.get(n) });
  }
  return undefined;
}

/** Returns the moments at which votes for a candidate were granted. */
export function grantsFor(history: History, candidate: string, term: number, until: number): number[] {
  return history.all(
    ({ send }) => send?.type === 'RequestVoteReply' && send.ok === true && send.to === candidate && send.term === term,
    until,
  );
}

/** Returns the moment and the field of the line that cast a vote: the assignment, or else the handler's return. */
function castAt(history: History, voter: string, candidate: string, term: number, until: number): readonly [number | undefined, string] {
  const [assigned] = history.all((line, state) => line.n === voter && line.vote === candidate && state.term === term, until);
  if (history.cause(assigned, 'vote').length > 0) return [assigned, 'vote'];
  return [grantsFor(history, candidate, term, until).find((moment) => history.lines[moment]?.n === voter), 'send'];
}

/** Servers voted for a candidate whose log was older than their own. */
export function votesForOlderLog(history: History, candidate: string, term: number, until: number): Cause | undefined {
  const [campaign = until] = history.all((line) => line.n === candidate && line.term === term, until);
  const endOf = (server: string, moment: number) => {
    const { log } = history.stateAt(server, moment);
    return { index: log.length, term: log.length === 0 ? 0 : (log.at(-1) ?? NaN) };
  };
  const theirs = endOf(candidate, campaign);
  const wrong = grantsFor(history, candidate, term, until)
    .map((moment) => ({ voter: history.lines[moment]?.n ?? '', own: endOf(history.lines[moment]?.n ?? '', moment) }))
    .filter(({ own }) => own.term > theirs.term || (!(own.term < theirs.term) && own.index > theirs.index));
  const describe = ({ index, term: last }: typeof theirs): string => `entry ${index}${last > 0 ? ` of term ${last}` : ''}`;
  const votes = wrong.map(({ voter, own }) => ({ voter, own, cast: castAt(history, voter, candidate, term, until) }));
  if (votes[0] === undefined) return undefined;
  const theirLog = theirs.index === 0 ? 'an empty log' : `a log that ends at ${describe(theirs)}`;
  return {
    happened: [
      history.stepAt(campaign, `${candidate} asked for votes in term ${term}, with ${theirLog}.`, 'term'),
      ...votes.map(
        ({ voter, own, cast }) => step`${voter} voted for it${history.when(...cast)}, although its own log ends at ${describe(own)}.`,
      ),
    ],
    rule: 'A voter refuses an older log: it compares the last terms, and the last indexes only if those are equal.',
    cause: history.cause(...votes[0].cast),
    misjudged: ['log'],
  };
}

/** A server became leader without the votes of a majority. */
export function unelectedLeader(history: History, leader: string, term: number, moment: number): Cause | undefined {
  const before = history.stateAt(leader, moment - 1);
  if (before.role === 'leader' && before.term < term)
    return {
      happened: [step`${leader} led term ${before.term}. It moved to term ${term}${history.when(moment, 'term')}, and went on leading.`],
      cause: history.cause(moment, 'term'),
    };
  const replies = history.lines
    .slice(0, moment)
    .flatMap(({ n, recv }) => (n === leader && recv?.type === 'RequestVoteReply' ? [recv] : []));
  // A follower that takes a late reply for a vote may never have been a candidate in this term.
  const hasOwnVote =
    history.all(
      ({ n, vote, role, send }, state) =>
        n === leader &&
        state.term === term &&
        (vote === leader || role === 'candidate' || (send?.type === 'RequestVote' && send.term === term)),
      moment,
    ).length > 0;
  const voters = new Set([
    ...(hasOwnVote ? [leader] : []),
    ...replies.flatMap((reply) => (reply.ok === true && reply.term === term ? [reply.from ?? ''] : [])),
  ]);
  if (voters.size >= history.majority || replies.some(({ ok }) => ok === undefined)) return undefined;
  const received = history.lines.findLastIndex(({ n, recv }, i) => i < moment && n === leader && recv?.type === 'RequestVoteReply');
  const last = history.lines[received]?.recv;
  const isStale = last?.ok === true && (last.term ?? term) < term && history.stateAt(leader, received).term === term;
  const votes =
    voters.size === 0
      ? 'no vote, not even its own'
      : `only the votes of ${listed([...voters].toSorted())}: ${voters.size} of ${history.servers.length}`;
  return {
    happened: [
      ...(isStale
        ? [step`${leader} received the vote of ${last.from} for term ${last.term}${history.when(received)}, when it was in term ${term}.`]
        : []),
      step`${leader} made itself leader of term ${term}${history.when(moment, 'role')}.`,
      history.stepAt(moment, `In that term it had ${votes}.`, 'role'),
    ],
    cause: history.cause(moment, 'role'),
  };
}

/** A server voted for two candidates in one term. */
export function doubleVote(
  history: History,
  voter: string,
  term: number,
  [first, second]: readonly [string, string],
  until: number,
): Cause {
  const [one, two] = [castAt(history, voter, first, term, until), castAt(history, voter, second, term, until)];
  const between = history.all((line) => line.n === voter && (line.start ? line.vote !== first : line.vote === null), two[0] ?? until);
  const forgot = between.find((moment) => moment > (one[0] ?? Infinity));
  const name = (candidate: string): string => (candidate === voter ? 'itself' : candidate);
  const voted = step`${voter} voted for ${name(first)} in term ${term}${history.when(...one)}.`;
  const votedAgain = step`It voted for ${name(second)} in the same term${history.when(...two)}.`;
  if (forgot === undefined) return { happened: [voted, votedAgain], cause: history.cause(...two), misjudged: ['vote'] };
  if (history.lines[forgot]?.start) {
    const lost = lostChange(history, one, step`It restarted without that vote${history.when(forgot)}`);
    return { happened: [voted, ...lost.happened, votedAgain], cause: lost.cause };
  }
  const cleared = step`It cleared that vote${history.when(forgot, 'vote')}, although the term hadn’t changed.`;
  return { happened: [voted, cleared, votedAgain], cause: history.cause(forgot, 'vote') };
}

/** A follower changed its log for a request from a server that wasn't the leader of the request's term. */
export function requestFromNonLeader(history: History, moment: number): Cause | undefined {
  const follower = history.lines[moment]?.n;
  const request = history.lines.findLast((line, i) => i < moment && line.n === follower && line.recv?.type === 'AppendEntries')?.recv;
  if (request?.term === undefined || history.lines.every(({ role }) => role !== 'leader')) return undefined;
  if (history.all((line, { term }) => line.n === request.from && line.role === 'leader' && term === request.term).length > 0)
    return undefined;
  const sent = history.lines.findIndex(({ send }) => send?.id === request.id);
  return {
    happened: [step`${request.from} sent AppendEntries with term ${request.term}${history.when(sent, 'send')}, but never led that term.`],
    cause: history.cause(sent, 'send'),
  };
}
