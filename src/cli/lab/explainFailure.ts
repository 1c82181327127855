/** Explains a run that failed without violating an invariant: a panic, an apply error, a hang or a failed test. */
import { formatMsAsSeconds } from '../../base/numberFormat.ts';
import { earlyCommit, firstCommitOf, forgottenTerm, lostEntry } from './causes.ts';
import { explainStall } from './explainStall.ts';
import { type Finding, hasEntry, type History, inParentheses, step } from './history.ts';
import type { Reading } from './reading.ts';
import { type EndRecord, serverName } from './recording.ts';
import { explainTestMessage } from './testMessages.ts';
import type { TestOutput } from './testOutput.ts';

/** The messages of the lab's tests that mean that something didn't happen in time. */
const WAITED_IN_VAIN = /failed to reach agreement|expected one leader|only \d+ decided|took longer|term changed too often/;
const APPLY_RULE = 'Entries are sent on applyCh once each and in order, starting at index 1 or after a snapshot.';

export function explainFailure(history: History, end: EndRecord | undefined, reading: Reading, output: TestOutput): Finding {
  if (end === undefined) return processDied(history, output);
  const hasWaited = end.result === 'timeout' || (end.result === 'failed' && WAITED_IN_VAIN.test(output.message ?? ''));
  const hasCommits = reading.log.meaning !== undefined && reading.commit.meaning !== undefined;
  const found =
    (/out of order/.test(output.message ?? '') ? (appliedOutOfOrder(history) ?? refusedApply(history, output.message ?? '')) : undefined) ??
    (hasCommits ? commitWithoutMajority(history) : undefined) ??
    (hasWaited ? explainStall(history, end, reading) : undefined) ??
    lostInRestart(history, hasCommits);
  const seconds = formatMsAsSeconds(end.t, 1);
  const hung = history.stepAt(history.lastMoment, `The test hadn’t ended after ${seconds} s, and was stopped.`);
  if (found !== undefined) return end.result === 'timeout' ? { ...found, happened: [...found.happened, hung] } : found;
  const shared = { expected: 'The test passes.', cause: [], matters: 'The cause is unknown. The trace and your own output may show it.' };
  if (end.result === 'timeout')
    return {
      ...shared,
      kind: 'hang',
      title: 'The test hangs.',
      happened: [hung, step`No server’s lock was stuck. If the test only needs longer, raise --timeout.`],
    };
  if (end.result === 'flood') {
    const sent = history.lines.findLastIndex(({ send }) => send !== undefined && !send.type.endsWith('Reply'));
    const happened = [
      step`The servers took ${history.lines.length} steps in ${seconds} s. The last request was sent${history.when(sent, 'send')}.`,
    ];
    return {
      ...shared,
      kind: 'flood',
      title: 'The run was too long to record.',
      happened,
      matters: 'A loop may be sending RPCs without a pause.',
    };
  }
  return {
    ...explainTestMessage(output.message),
    kind: 'testFailed',
    cause: [],
    happened: [history.stepAt(history.lastMoment, `The test failed at ${seconds} s, with no violation that could be confirmed.`)],
  };
}

function processDied(history: History, { message, panic, lastLine }: TestOutput): Finding {
  const quote = lastLine === undefined ? '' : ` The last line of output was “${lastLine}”.`;
  const cause = panic?.stack ?? [];
  const text =
    panic === undefined
      ? (message ?? `Something called os.Exit or log.Fatal, or killed the process.${quote}`)
      : `${panic.text}${inParentheses(cause)}`;
  return {
    kind: panic === undefined ? 'exit' : 'panic',
    title:
      panic === undefined ? 'The process ended in the middle of the test.' : `${cause.length > 0 ? 'Your code' : 'The test'} panicked.`,
    expected: 'The test runs to its end.',
    happened: [{ text, moment: history.lastMoment, source: cause }],
    cause,
    matters: 'All servers run in one process, so this ends the test.',
  };
}

function appliedOutOfOrder(history: History): Finding | undefined {
  const previous = new Map<string, number>();
  for (const [moment, { n, apply, start, isSnapshot }] of history.lines.entries()) {
    if (start) previous.delete(n);
    if (apply === undefined) continue;
    const before = previous.get(n);
    previous.set(n, moment);
    // After a restart, the test may have loaded a snapshot itself.
    const isFirstLife = history.lines.every((line, i) => i > moment || line.n !== n || line.stop === undefined);
    const expected = before === undefined ? (isFirstLife ? 1 : apply) : (history.lines[before]?.apply ?? 0) + 1;
    if (isSnapshot || apply === expected) continue;
    const what = history.lines[before ?? -1]?.isSnapshot ? 'a snapshot up to entry' : 'entry';
    const installed = history.lines.findLastIndex(
      (line, i) => i > (before ?? -1) && i < moment && line.n === n && line.recv?.type === 'InstallSnapshot',
    );
    const skipsSnapshot = apply > expected && installed >= 0;
    return {
      kind: 'applyOrder',
      title: `${n} applied entry ${apply} when entry ${expected} was due.`,
      expected: APPLY_RULE,
      happened: [
        ...(before === undefined ? [] : [step`${n} applied ${what} ${expected - 1}${history.when(before, 'apply')}.`]),
        ...(skipsSnapshot ? [step`${n} received InstallSnapshot${history.when(installed)}, but sent no snapshot on applyCh.`] : []),
        step`${n} applied entry ${apply}${history.when(moment, 'apply')}.`,
      ],
      cause: skipsSnapshot ? [] : history.cause(moment, 'apply'),
      moment,
      entry: { index: expected, node: n },
      matters: skipsSnapshot
        ? 'The service misses the commands in the snapshot. An installed snapshot must reach applyCh before any later entry.'
        : 'The service skips or repeats commands. Two goroutines that both send on applyCh are a common reason.',
    };
  }
  return undefined;
}

/**
 * Finds the send that the test's message names, if it is the first after a restart or a snapshot. The test then takes the index that is
 * due from the snapshot's bytes, which aren't recorded. Either those or the send may be wrong, so no line is blamed.
 */
function refusedApply(history: History, message: string): Finding | undefined {
  const [, server, due, index] = /server (\d+) apply out of order(?:, expected index (\d+), got)? (\d+)/.exec(message) ?? [];
  const node = serverName(Number(server));
  const moment = history.lines.findLastIndex(({ n, apply, isSnapshot }) => n === node && apply === Number(index) && !isSnapshot);
  const before = history.all(({ n, start, apply }) => n === node && (start === true || apply !== undefined), moment - 1).at(-1);
  const { start, isSnapshot, apply } = history.lines[before ?? -1] ?? {};
  if (!start && !isSnapshot) return undefined;
  return {
    kind: 'applyOrder',
    title: `${node} applied entry ${index} ${due === undefined ? 'out of order' : `when entry ${due} was due`}.`,
    expected: APPLY_RULE,
    happened: [
      start
        ? step`${node} restarted${history.when(before)}.`
        : step`${node} applied a snapshot up to entry ${apply}${history.when(before, 'apply')}.`,
      step`Its next send on applyCh was entry ${index}${history.when(moment, 'apply')}.`,
    ],
    cause: [],
    moment,
    entry: { index: Number(due ?? index), node },
    matters: start
      ? 'The service restarts from the persister’s snapshot, or empty if there is none. Check that every save keeps the snapshot, also after a restart, and that lastApplied starts at its index.'
      : 'The service continues from the snapshot’s bytes. Check that they belong to the index that is sent with them.',
  };
}

function commitWithoutMajority(history: History): Finding | undefined {
  const states = new Map<string, Parameters<typeof hasEntry>[0]>();
  let highest = 0;
  for (const [moment, line, state] of history.replay()) {
    states.set(line.n, state);
    const index = Math.min(line.commit ?? 0, state.log.length);
    if (index <= highest) continue;
    highest = index;
    const term = state.log[index - 1] ?? null;
    if ([...states.values()].filter((each) => hasEntry(each, index, term)).length >= history.majority) continue;
    const early = earlyCommit(history, { moment, server: line.n, index, term });
    if (early === undefined) continue;
    return {
      kind: 'commitsWithoutMajority',
      title: `${line.n} committed an entry that no majority had stored.`,
      expected: 'An entry is committed only when a majority of the servers has stored it (§5.3).',
      ...early,
      moment,
      entry: { index, node: line.n },
      matters: 'The other servers can elect a leader that lacks the entry, and commit another one at its index.',
    };
  }
  return undefined;
}

function lostInRestart(history: History, hasCommits: boolean): Finding | undefined {
  const highest = history.lines.reduce((most, { commit = 0 }) => Math.max(most, commit), 0);
  const commit = hasCommits && highest > 0 ? firstCommitOf(history, highest) : undefined;
  const lost = forgottenTerm(history, Infinity) ?? (commit && lostEntry(history, commit, Infinity));
  return (
    lost && {
      kind: 'stateLost',
      title: 'A server lost state that others rely on.',
      expected: 'A server keeps its term and each entry that it has acknowledged, even across a restart (Figure 2).',
      ...lost,
      moment: lost.happened.at(-1)?.moment ?? history.lastMoment,
      matters: 'The server can vote again in a past term, or help to elect a leader that lacks committed entries.',
    }
  );
}
