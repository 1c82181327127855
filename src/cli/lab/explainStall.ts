// Explains a test that failed although no property was violated, as with "failed to reach agreement". It follows a command through
// Raft, from the election to applyCh, and reports the first step that was making no progress when the test ended.

import { formatMsAsSeconds } from '../../base/numberFormat.ts';
import { countWithNoun, pluralize } from '../../i18n/en/nouns.ts';
import { parseCallStack } from '../../importers/formats/raftLine.ts';
import { type Finding, hasEntry, type History, inParentheses, listed, type ServerState, type Step, step } from './history.ts';
import type { Reading } from './reading.ts';
import { type EndRecord, serverName } from './recording.ts';
import type { LabTraceLine } from './traceLines.ts';

/** A step counts as stuck if it has been due for this long. The lab's shortest wait for an agreement is 2 s. */
const STUCK_MS = 1000;
const MANY_LEADERS = 4;
const MANY_REFUSALS = 3;
const MANY_SPLIT_VOTES = 3;
/** The lab's longest wait for an agreement. */
const WINDOW_MS = 10_000;

interface Ending {
  readonly history: History;
  readonly endMs: number;
  /** The servers that are up and can reach a majority, at the end and `STUCK_MS` before it. */
  readonly now: readonly ServerState[];
  readonly earlier: readonly ServerState[];
  /** Returns the matching moments of those servers since the last crash or partition. */
  readonly recent: (matches: (line: LabTraceLine) => boolean) => number[];
  /** How long ago that was, such as `3.2 s`. */
  readonly span: string;
}

export function explainStall(history: History, end: EndRecord, reading: Reading): Finding | undefined {
  const ending = describeEnding(history, end.t);
  const stuck = heldLock(history, end);
  if (stuck !== undefined || ending === undefined || reading.role.meaning === undefined) return stuck;
  const leader = ending.now.filter(({ role }) => role === 'leader').toSorted((a, b) => b.term - a.term)[0];
  const before = ending.earlier.find(({ name, term, role }) => name === leader?.name && term === leader.term && role === 'leader');
  const unapplied = reading.commit.meaning === undefined ? undefined : neverApplied(ending);
  if (leader === undefined || before === undefined) return unapplied ?? refusingFollower(ending) ?? noLeader(ending);
  if (reading.log.meaning === undefined) return refusingFollower(ending) ?? unapplied;
  const commit = reading.commit.meaning === undefined ? undefined : stuckCommit(ending, leader, before);
  return refusingFollower(ending) ?? unsentEntries(ending, leader, before) ?? commit ?? unapplied;
}

function describeEnding(history: History, endMs: number): Ending | undefined {
  const { lines, majority } = history;
  const changedMs = lines.findLast(({ cut, start, stop }) => cut !== undefined || start === true || stop === true)?.t ?? 0;
  const sinceMs = Math.max(changedMs, endMs - WINDOW_MS);
  const up = history.statesAt(Infinity).filter(({ isUp }) => isUp);
  const now = up.filter(({ cut }) => up.filter(({ name }) => !cut.includes(name)).length >= majority);
  if (now.length === 0 || endMs - sinceMs < STUCK_MS) return undefined;
  const names = new Set(now.map(({ name }) => name));
  return {
    history,
    endMs,
    now,
    earlier: history.statesAt(lines.findLastIndex(({ t }) => t <= endMs - STUCK_MS)).filter(({ name }) => names.has(name)),
    recent: (matches) => history.all((line) => line.t >= sinceMs && names.has(line.n) && matches(line)),
    span: `${formatMsAsSeconds(endMs - sinceMs, 1)} s`,
  };
}

function heldLock(history: History, { locks, t }: EndRecord): Finding | undefined {
  const lock = locks.filter(({ since }) => t - since >= STUCK_MS).toSorted((a, b) => a.since - b.since)[0];
  if (lock === undefined) return undefined;
  const [server, cause] = [serverName(lock.n), parseCallStack(lock.at)];
  const waiting = lock.waiting.flatMap((at) => parseCallStack(at).slice(0, 1)).map((at) => `${at.function}${inParentheses([at])}`);
  const taken = `${server} took its lock at ${formatMsAsSeconds(lock.since)} s${inParentheses(cause)}, and still held it ${formatMsAsSeconds(t - lock.since, 1)} s later.`;
  const [moment, applying] = [history.lastMoment, parseCallStack(lock.applying ?? '')];
  return {
    kind: 'lockHeld',
    title: `${server} never released its lock.`,
    expected: 'Every path unlocks, and nothing waits for a channel, an RPC or the same lock while holding it.',
    happened: [
      { text: taken, moment: history.lines.findLastIndex((line) => line.t <= lock.since), source: cause },
      ...(lock.applying === undefined
        ? []
        : [{ text: `It was blocked in a send on applyCh${inParentheses(applying)}.`, moment, source: applying }]),
      ...(waiting.length === 0
        ? []
        : [{ text: `Waiting for the lock: ${listed([...new Set(waiting)])}.`, moment, source: parseCallStack(lock.waiting[0] ?? '') }]),
    ],
    cause,
    matters: 'The server can’t answer any RPC or any call from the test.',
  };
}

function noLeader({ history, now, recent, span }: Ending): Finding | undefined {
  const servers = listed(now.map(({ name }) => name));
  const shared = {
    expected: 'Servers that can reach a majority elect a leader within a few election timeouts, and keep it.',
    matters: 'Without a lasting leader, no command is committed.',
  };
  const wins = recent(({ role }) => role === 'leader');
  const requests = recent(({ send }) => send?.type === 'RequestVote');
  if (wins.length >= MANY_LEADERS) {
    const happened = [
      history.stepAt(wins.at(-1), `${servers} elected ${wins.length} leaders in the last ${span}, without a crash or a partition.`, 'role'),
      step`Check that heartbeats are much more frequent than election timeouts, and that they reset the timer.`,
    ];
    return { kind: 'leadersChange', title: 'The leader kept changing.', ...shared, happened, cause: [] };
  }
  if (wins.length > 0 || now.some(({ role }) => role === 'leader')) return undefined;
  const base = { kind: 'noLeader', title: 'No leader was elected.', ...shared };
  if (requests.length === 0)
    return {
      ...base,
      happened: [history.stepAt(history.lastMoment, `${servers} were connected for the last ${span}, but none asked for a vote.`)],
      cause: [],
    };
  const terms = new Set(requests.map((moment) => history.lines[moment]?.send?.term));
  const granted = recent(({ send }) => send?.type === 'RequestVoteReply' && send.ok === true);
  const refused = recent(({ send }) => send?.type === 'RequestVoteReply' && send.ok === false);
  const ballots = recent(({ recv }) => recv?.type === 'RequestVoteReply' && recv.ok === true).map((moment) => history.lines[moment]);
  const won = ballots.find(
    (one) =>
      new Set(ballots.flatMap((b) => (b?.n === one?.n && b?.recv?.term === one?.recv?.term ? [b?.recv?.from] : []))).size + 1 >=
      history.majority,
  );
  const happened = [
    history.stepAt(
      requests.at(-1),
      `${servers} held elections in ${countWithNoun(terms.size, 'term')} in the last ${span}. ${countWithNoun(granted.length, 'vote')} ${pluralize(granted.length, 'was', 'were')} granted, and ${refused.length} refused.`,
      'send',
    ),
  ];
  const lastBallot = ballots.findLast((ballot) => ballot?.n === won?.n && ballot?.recv?.term === won?.recv?.term);
  if (lastBallot !== undefined)
    happened.push(
      history.stepAt(
        history.lines.indexOf(lastBallot),
        `${lastBallot.n} received the votes of a majority in term ${lastBallot.recv?.term}, but didn’t become leader.`,
      ),
    );
  else happened.push(...(describeSplitVotes(history, requests, now.length) ?? describeRefusal(history, refused.at(-1))));
  // The line that returns a refusal is rarely the wrong one.
  return { ...base, happened, cause: [] };
}

/** Describes the terms in which so many of the `connected` servers were candidates that none could win, if there were several. */
function describeSplitVotes(history: History, requests: readonly number[], connected: number): Step[] | undefined {
  const byTerm = Map.groupBy(requests, (moment) => history.lines[moment]?.send?.term);
  const splits = [...byTerm.values()].filter((moments) => {
    const candidates = new Set(moments.map((moment) => history.lines[moment]?.n)).size;
    return connected - candidates + 1 < history.majority;
  });
  if (splits.length < MANY_SPLIT_VOTES) return undefined;
  return [
    step`In ${splits.length} of these terms, so many servers were candidates that none could get a majority.`,
    step`Check that each election timeout is drawn at random, from a wide range (§5.2).`,
  ];
}

/** Describes the last refused vote, and says if the voter hadn't used its vote. */
function describeRefusal(history: History, moment: number | undefined): Step[] {
  const line = history.lines[moment ?? -1];
  if (moment === undefined || line === undefined) return [];
  const refusal = step`The last refusal was${history.when(moment, 'send')}.`;
  const { term } = history.stateAt(line.n, moment);
  const requestTerm = history.lines.findLast(({ send }) => `${send?.id}r` === line.send?.id)?.send?.term ?? 0;
  const votes = history.all(({ n, role, send }, state) => {
    const isVote = role === 'candidate' || send?.type === 'RequestVote' || (send?.type === 'RequestVoteReply' && send.ok === true);
    return n === line.n && isVote && (send?.term ?? state.term) === requestTerm;
  }, moment);
  if (term > requestTerm || requestTerm === 0 || votes.length > 0) return [refusal];
  const advice = 'Check that a new term clears votedFor, and how the logs are compared.';
  return [refusal, history.stepAt(moment, `${line.n} had voted for no one in that term. ${advice}`)];
}

function refusingFollower({ history, now, recent, endMs }: Ending): Finding | undefined {
  const requestTerms = new Map(history.lines.map(({ send }) => [`${send?.id}r`, send?.term ?? 0]));
  const hasLogs = history.lines.some(({ log }) => log !== undefined);
  for (const { name, log } of now) {
    // It is right to refuse a leader of an earlier term.
    const replies = recent(
      ({ n, send }) => n === name && send?.type === 'AppendEntriesReply' && (send.term ?? 0) <= (requestTerms.get(send.id) ?? 0),
    );
    // A heartbeat without entries may succeed while every request with entries fails.
    const accepted = replies.findLastIndex(
      (moment) => history.lines[moment]?.send?.ok === true && history.lines[moment].send.entries !== 0,
    );
    const refusals = replies.slice(accepted + 1).filter((moment) => history.lines[moment]?.send?.ok === false);
    const [first, last] = [history.lines[refusals[0] ?? -1], history.lines[refusals.at(-1) ?? -1]];
    if (refusals.length < MANY_REFUSALS || first === undefined || last === undefined) continue;
    if (endMs - first.t < STUCK_MS || endMs - last.t > STUCK_MS) continue;
    const tried = refusals.flatMap((moment) => history.lines[moment]?.send?.prevIndex ?? []);
    const [from, to] = [tried.reduce((a, b) => Math.max(a, b), 0), tried.at(-1)];
    const firstAtLastIndex = history.lines[refusals.find((moment) => history.lines[moment]?.send?.prevIndex === to) ?? -1];
    const hasStopped = from === to || endMs - (firstAtLastIndex?.t ?? endMs) >= STUCK_MS;
    const reason =
      hasLogs && (to ?? 0) > log.length
        ? `, although the log of ${name} ends at ${log.length}.`
        : ': either it doesn’t back up, or the follower refuses a request that matches.';
    const progress = hasStopped
      ? `The leader still tried previous index ${to}${reason}`
      : `The leader’s previous index had only come down from ${from} to ${to}. The lab’s tests need it to back up a term at a time.`;
    const request = history.lines.findLastIndex(({ send }) => `${send?.id}r` === last.send?.id);
    const leaderLog = now.find((state) => state.name === last.send?.to)?.log ?? [];
    const differs = leaderLog.findIndex((term, i) => term !== null && log[i] !== null && log[i] !== term) + 1;
    return {
      kind: 'followerRefuses',
      title: `${name} kept refusing the leader’s entries.`,
      expected: 'After a refusal, the leader backs up until the logs match, and the follower accepts (§5.3).',
      happened: [
        step`${name} refused ${refusals.length} AppendEntries in a row, the last from ${last.send?.to}${history.when(refusals.at(-1), 'send')}.`,
        ...(to === undefined ? [] : [history.stepAt(request, progress, 'send')]),
      ],
      ...(differs > 0 && { entry: { index: differs, node: name } }),
      // The refusals may well be right, and the leader's reaction wrong.
      cause: [],
      matters: `${name} never gets the new entries, so it can’t help to commit them, or apply them.`,
    };
  }
  return undefined;
}

function unsentEntries({ history, now, recent, endMs }: Ending, leader: ServerState, before: ServerState): Finding | undefined {
  const index = before.log.length;
  const behind = now.find((state) => index > 0 && !hasEntry(state, index, before.log.at(-1)));
  if (behind === undefined) return undefined;
  const sent = recent(({ n, t, send }) => n === leader.name && t >= endMs - STUCK_MS && send?.to === behind.name);
  const filled = sent.filter((moment) => history.lines[moment]?.send?.entries !== 0);
  return {
    kind: 'followerBehind',
    title: `${behind.name} never got the leader’s entries.`,
    expected: 'A leader sends each follower the entries that it lacks, until the follower has stored them (§5.3).',
    happened: [
      history.stepAt(
        history.lastMoment,
        `${leader.name} led term ${leader.term} and had entry ${index}. ${behind.name} lacked it, with ${behind.log.length} in its log.`,
      ),
      history.stepAt(
        sent.at(-1),
        `In the last second, ${leader.name} sent it ${countWithNoun(sent.length, 'request')}${inParentheses(history.cause(sent.at(-1), 'send'))}, of which ${filled.length} had entries or a snapshot.`,
        'send',
      ),
    ],
    entry: { index, node: behind.name },
    cause: [],
    matters: `${behind.name} can’t help to commit the entry, or apply it.`,
  };
}

function stuckCommit({ history, now, earlier }: Ending, leader: ServerState, before: ServerState): Finding | undefined {
  const index = before.log.length;
  const holders = earlier.filter((state) => hasEntry(state, index, before.log.at(-1))).map(({ name }) => name);
  const isDue = leader.commit < index && before.log.at(-1) === leader.term && holders.length >= history.majority;
  const stuck = isDue ? leader : now.find(({ commit }) => commit < before.commit);
  if (stuck === undefined) return undefined;
  const moved = history.all(({ n, commit, start }) => n === stuck.name && commit !== undefined && start === undefined).at(-1);
  const stayed = `The commit index of ${stuck.name} stayed at ${stuck.commit}.`;
  return {
    kind: 'commitStuck',
    title: `The commit index of ${stuck.name} didn’t move.`,
    expected: isDue
      ? 'A leader commits an entry of its own term once a majority has stored it (Figure 2).'
      : 'A follower raises its commit index to the leader’s with each AppendEntries, including heartbeats (Figure 2).',
    happened: [
      history.stepAt(
        history.lastMoment,
        isDue
          ? `${leader.name} led term ${leader.term}, and ${listed(holders)} had stored its entry ${index} for more than a second.`
          : `The leader ${leader.name} had committed entry ${before.commit} for more than a second, and ${stuck.name} had stored it.`,
      ),
      moved === undefined
        ? history.stepAt(history.lastMoment, `${stayed} It never changed.`)
        : step`${stayed} It last changed${history.when(moved, 'commit')}.`,
    ],
    entry: { index: isDue ? index : before.commit, node: stuck.name },
    cause: [],
    matters: 'Entries beyond the commit index are never applied.',
  };
}

function neverApplied({ history, now, earlier }: Ending): Finding | undefined {
  const stuck = now.find(
    ({ name, applied, log }) => applied < Math.min(log.length || Infinity, earlier.find((state) => state.name === name)?.commit ?? 0),
  );
  if (stuck === undefined) return undefined;
  const committed = history.all(({ n, commit }) => n === stuck.name && commit !== undefined).at(-1);
  const applied = history.all(({ n, apply }) => n === stuck.name && apply !== undefined).at(-1);
  return {
    kind: 'neverApplied',
    title: `${stuck.name} committed entries, but never applied them.`,
    expected: 'Each committed entry is sent on applyCh, with CommandValid set and its index (Figure 2).',
    happened: [
      step`${stuck.name} set its commit index to ${stuck.commit}${history.when(committed, 'commit')}.`,
      applied === undefined
        ? history.stepAt(history.lastMoment, 'The test received no entry from it.')
        : step`The last index that the test received from it is ${history.lines[applied]?.apply},${history.when(applied, 'apply')}.`,
    ],
    entry: { index: stuck.applied + 1, node: stuck.name },
    cause: [],
    matters: 'The test counts only applied entries, so it sees no agreement.',
  };
}
