/**
 * Defines the "One rule" exercises: twenty functions from raft/rules.ts for a learner to write. Each lists the arguments that the
 * core can call it with, small values first, and the mistakes that people are known to make. The instructions are in
 * i18n/en/ruleTasks.ts.
 */
import type { HardState, Rules, LogTruncationFacts } from '../../raft/rules.ts';

/** Cites a real Raft implementation that once had a given mistake. */
export interface RealBugReference {
  readonly system: string;
  /** The issue or pull request that reports it. */
  readonly where?: string;
  /** The date of the report. */
  readonly when?: readonly [year: number, month: number];
}

/** A known wrong implementation of a rule, and the real systems that had it. */
export interface KnownWrongRuleImplementation<R extends keyof Rules = keyof Rules> {
  readonly name: string;
  readonly implementation: Rules[R];
  readonly seenIn: readonly RealBugReference[];
}

/** An exercise in which a learner writes one rule of Raft, with its solution, test cases and known mistakes. */
export interface RuleExercise<R extends keyof Rules = keyof Rules> {
  readonly rule: R;
  /** The function's parameter list, as source. */
  readonly parameters: string;
  /** The body of a correct solution. */
  readonly solution: string;
  /** The body of a plausible but wrong solution, for discussion in class. */
  readonly temptingMistake: string;
  readonly cases: readonly Readonly<Parameters<Rules[R]>>[];
  /** Normalises a result before comparison, for rules where different results have the same effect. */
  readonly normalize?: (answer: unknown, ...args: Parameters<Rules[R]>) => unknown;
  /** The known mistakes, most common first. */
  readonly mistakes: readonly KnownWrongRuleImplementation<R>[];
  /** The names of scenarios in knownRuns.ts in which the rule matters. The first is shown when the exercise opens. */
  readonly runs: readonly [string, ...string[]];
}

function defineExercise<const R extends keyof Rules>(of: RuleExercise<R>): RuleExercise<R> {
  return of;
}

/**
 * The numbers used in test cases. 9 and 10 catch comparison as strings. The large values catch packing a term and an index into
 * one number, or into 32 bits.
 */
const SAMPLE_NUMBERS = [1, 2, 3, 4, 0, 9, 10, 1001, 2 ** 32 + 1];
const POSITIVE_NUMBERS = SAMPLE_NUMBERS.filter((number) => number > 0);
const VOTES = [null, 'S1', 'S2'];

function pairs<A, B>(first: readonly A[], second: readonly B[], canOccur: (a: A, b: B) => boolean = () => true): [A, B][] {
  return first.flatMap((a) => second.filter((b) => canOccur(a, b)).map((b): [A, B] => [a, b]));
}

const atMost = (a: number, b: number): boolean => a <= b;
/** Pairs of a log's last term and last index. They are 0 only for an empty log. */
const logEnds = pairs(SAMPLE_NUMBERS, SAMPLE_NUMBERS, (term, index) => (term === 0) === (index === 0));
const hardStates = pairs([1, 2, 0, 1001], VOTES, (term, vote) => term > 0 || vote === null).map(([currentTerm, votedFor]): HardState => ({
  currentTerm,
  votedFor,
}));
const isSameState = (a: HardState, b: HardState): boolean => a.currentTerm === b.currentTerm && a.votedFor === b.votedFor;

const truncations = pairs(SAMPLE_NUMBERS, SAMPLE_NUMBERS).flatMap(([prevLogIndex, lastLogIndex]) =>
  pairs([0, 2, 10], [null, ...POSITIVE_NUMBERS])
    .filter(([snapshotIndex]) => Math.max(prevLogIndex, snapshotIndex) <= lastLogIndex)
    .filter(([snapshotIndex, at]) => at === null || (at > Math.max(prevLogIndex, snapshotIndex) && at <= lastLogIndex))
    .map(([snapshotIndex, firstConflict]): [LogTruncationFacts] => [{ firstConflict, prevLogIndex, lastLogIndex, snapshotIndex }]),
);

/**
 * Normalises the result of `hardStateWrites`. A sequence of writes that passes only through legal states and ends in `state` is
 * equivalent to writing `state` once.
 */
function normalizeWrites(answer: unknown, state: HardState, before: HardState): unknown {
  if (!Array.isArray(answer)) return answer;
  const writes = answer as readonly HardState[];
  // The new term without a vote is legal in between: a node is in that state if it learns of the term before it is asked to vote.
  const between = state.currentTerm > before.currentTerm ? { ...state, votedFor: null } : before;
  const way = [before, between, state];
  const places = writes.map((write) => way.findLastIndex((each) => isSameState(each, write)));
  const isForward = places.every((place, i) => place >= (places[i - 1] ?? 0));
  return isForward && places.at(-1) === 2 ? [state] : writes;
}

const raftos: RealBugReference = { system: 'raftos' };

export const ruleExercises = [
  defineExercise({
    rule: 'quorumSize',
    parameters: 'voters',
    solution: 'return Math.floor(voters / 2) + 1;',
    temptingMistake: 'return Math.ceil(voters / 2);',
    cases: [4, 3, 5, 2, 1, 6, 7, 8, 9, 10, 11, 100, 1001].map((voters) => [voters]),
    mistakes: [
      { name: 'half', implementation: (voters) => Math.max(1, Math.floor(voters / 2)), seenIn: [] },
      { name: 'half', implementation: (voters) => Math.floor(voters / 2), seenIn: [] },
      { name: 'half', implementation: (voters) => Math.ceil(voters / 2), seenIn: [raftos] },
      { name: 'all', implementation: (voters) => voters, seenIn: [] },
    ],
    runs: ['half-is-enough', 'partition-minority'],
  }),
  defineExercise({
    rule: 'stepsDown',
    parameters: 'messageTerm, currentTerm',
    solution: 'return messageTerm > currentTerm;',
    temptingMistake: 'return messageTerm >= currentTerm;',
    cases: pairs(SAMPLE_NUMBERS, SAMPLE_NUMBERS),
    mistakes: [
      { name: 'never', implementation: () => false, seenIn: [] },
      { name: 'equal', implementation: (messageTerm, currentTerm) => messageTerm >= currentTerm, seenIn: [] },
    ],
    runs: ['old-leader-returns'],
  }),
  defineExercise({
    rule: 'isStale',
    parameters: 'messageTerm, currentTerm',
    solution: 'return messageTerm < currentTerm;',
    temptingMistake: 'return false;',
    // The core adopts a higher term before it calls this rule.
    cases: pairs(POSITIVE_NUMBERS, POSITIVE_NUMBERS, atMost),
    mistakes: [
      { name: 'never', implementation: () => false, seenIn: [] },
      { name: 'always', implementation: () => true, seenIn: [] },
    ],
    runs: ['old-leader-returns'],
  }),
  defineExercise({
    rule: 'mayVoteFor',
    parameters: 'votedFor, candidate',
    solution: 'return votedFor === null || votedFor === candidate;',
    temptingMistake: 'return true;',
    cases: pairs([...VOTES, 'S3', 'S10'], ['S2', 'S1', 'S3', 'S10']),
    mistakes: [
      { name: 'always', implementation: () => true, seenIn: [] },
      { name: 'once', implementation: (votedFor) => votedFor === null, seenIn: [] },
    ],
    runs: ['vote-once', 'split-vote'],
  }),
  defineExercise({
    rule: 'voteAfterTermChange',
    parameters: 'oldTerm, newTerm, votedFor',
    solution: 'return newTerm > oldTerm ? null : votedFor;',
    temptingMistake: 'return null;',
    cases: pairs(pairs(SAMPLE_NUMBERS, POSITIVE_NUMBERS, atMost), VOTES, ([old], vote) => old > 0 || vote === null).map(([terms, vote]) => [
      ...terms,
      vote,
    ]),
    mistakes: [
      {
        name: 'clears',
        implementation: () => null,
        seenIn: [{ system: 'Microsoft CCF', where: '#5891' }, { system: 'Camunda', where: '#5368' }, raftos],
      },
      { name: 'keeps', implementation: (_oldTerm, _newTerm, votedFor) => votedFor, seenIn: [] },
    ],
    runs: ['clears-its-vote', 'lost-vote'],
  }),
  defineExercise({
    rule: 'logIsUpToDate',
    parameters: 'lastTerm, lastIndex, myTerm, myIndex',
    solution: 'if (lastTerm !== myTerm) return lastTerm > myTerm;\nreturn lastIndex >= myIndex;',
    temptingMistake: 'return lastIndex >= myIndex;',
    cases: pairs(logEnds, logEnds).map(([candidate, voter]) => [...candidate, ...voter]),
    mistakes: [
      { name: 'blind', implementation: () => true, seenIn: [] },
      { name: 'length', implementation: (_lastTerm, lastIndex, _myTerm, myIndex) => lastIndex >= myIndex, seenIn: [] },
      { name: 'term', implementation: (lastTerm, _lastIndex, myTerm) => lastTerm >= myTerm, seenIn: [] },
      { name: 'both', implementation: (lastTerm, lastIndex, myTerm, myIndex) => lastTerm >= myTerm && lastIndex >= myIndex, seenIn: [] },
      {
        name: 'strict',
        implementation: (lastTerm, lastIndex, myTerm, myIndex) => lastTerm > myTerm || (lastTerm === myTerm && lastIndex > myIndex),
        seenIn: [],
      },
    ],
    runs: ['long-old-log', 'short-new-log', 'restarts-timer-on-every-request', 'first-election'],
  }),
  defineExercise({
    rule: 'countsVote',
    // `isLatestRound` is left out, because it only matters for pre-votes and is true for every real vote.
    parameters: '{ askedTerm, currentTerm, isCandidate, saysNothingNew }',
    solution: 'return isCandidate && askedTerm === currentTerm && !saysNothingNew;',
    temptingMistake: 'return isCandidate && !saysNothingNew;',
    cases: pairs(pairs(POSITIVE_NUMBERS, POSITIVE_NUMBERS, atMost), pairs([true, false], [false, true])).map(
      ([[askedTerm, currentTerm], [isCandidate, saysNothingNew]]) => [
        { askedTerm, currentTerm, isLatestRound: true, isCandidate, saysNothingNew },
      ],
    ),
    mistakes: [
      { name: 'any', implementation: ({ isCandidate }) => isCandidate, seenIn: [raftos] },
      { name: 'earlier', implementation: ({ isCandidate, saysNothingNew }) => isCandidate && !saysNothingNew, seenIn: [raftos] },
      {
        name: 'twice',
        implementation: ({ isCandidate, askedTerm, currentTerm }) => isCandidate && askedTerm === currentTerm,
        seenIn: [raftos],
      },
    ],
    runs: ['counts-stale-votes'],
  }),
  defineExercise({
    rule: 'resetsElectionTimer',
    parameters: 'occasion',
    solution: "return occasion === 'leaderHeard' || occasion === 'voteGranted';",
    temptingMistake: 'return true;',
    cases: [['voteRefused'], ['voteGranted'], ['leaderHeard']],
    mistakes: [
      { name: 'always', implementation: () => true, seenIn: [{ system: 'nats-server', where: 'PR 5315' }] },
      {
        name: 'notOnVote',
        implementation: (occasion) => occasion === 'leaderHeard',
        seenIn: [{ system: 'jgroups-raft', where: '#45' }, raftos],
      },
    ],
    runs: ['restarts-timer-on-every-request', 'keeps-timer-on-grant'],
  }),
  defineExercise({
    rule: 'hardStateWrites',
    parameters: 'state, before',
    solution: 'return [state];',
    temptingMistake: 'return [{ ...before, currentTerm: state.currentTerm }, state];',
    // The core calls this rule only after a change: the term has increased, or the node has cast its vote.
    cases: pairs(hardStates, hardStates, (state, before) =>
      state.currentTerm === before.currentTerm
        ? before.votedFor === null && state.votedFor !== null
        : state.currentTerm > before.currentTerm,
    ),
    normalize: normalizeWrites,
    mistakes: [
      {
        name: 'noVote',
        implementation: (state) => [{ ...state, votedFor: null }],
        seenIn: [{ system: 'seaweedfs/raft', where: '#9' }],
      },
      {
        name: 'termFirst',
        implementation: (state, before) => [{ ...before, currentTerm: state.currentTerm }, state],
        seenIn: [{ system: 'hashicorp/raft', where: '#661' }],
      },
      { name: 'voteFirst', implementation: (state, before) => [{ ...before, votedFor: state.votedFor }, state], seenIn: [] },
    ],
    runs: ['forgets-its-vote', 'writes-term-and-vote-apart'],
  }),
  defineExercise({
    rule: 'matchesPrevious',
    parameters: 'haveTerm, prevLogTerm',
    solution: 'return haveTerm === prevLogTerm;',
    temptingMistake: 'return haveTerm !== null;',
    // Term 0 means the position before the first entry, which every log has.
    cases: pairs([...SAMPLE_NUMBERS, null], SAMPLE_NUMBERS, (have, previous) => (have === 0) === (previous === 0)),
    mistakes: [
      { name: 'anyEntry', implementation: (haveTerm) => haveTerm !== null, seenIn: [] },
      { name: 'always', implementation: () => true, seenIn: [] },
    ],
    runs: ['append-refused-conflict', 'figure-7'],
  }),
  defineExercise({
    rule: 'truncationPoint',
    parameters: '{ firstConflict, prevLogIndex, lastLogIndex, snapshotIndex }',
    solution: 'return firstConflict;',
    temptingMistake: 'return prevLogIndex + 1;',
    cases: truncations,
    // Truncating beyond the end of the log deletes nothing.
    normalize: (answer, { lastLogIndex }) => (typeof answer === 'number' && answer > lastLogIndex ? null : answer),
    mistakes: [
      { name: 'always', implementation: ({ prevLogIndex }) => prevLogIndex + 1, seenIn: [{ system: 'Microsoft CCF', where: '#5991' }] },
      {
        name: 'always',
        implementation: ({ prevLogIndex, snapshotIndex }) => Math.max(prevLogIndex, snapshotIndex) + 1,
        seenIn: [{ system: 'Microsoft CCF', where: '#5991' }],
      },
      { name: 'never', implementation: () => null, seenIn: [] },
      {
        name: 'compacted',
        implementation: ({ firstConflict, prevLogIndex, snapshotIndex }) =>
          prevLogIndex < snapshotIndex ? snapshotIndex + 1 : firstConflict,
        seenIn: [{ system: 'openraft', where: '#511' }],
      },
    ],
    runs: ['truncates-always', 'keeps-conflicts', 'takes-compacted-for-conflict'],
  }),
  defineExercise({
    rule: 'ackedIndex',
    parameters: 'lastNew, lastIndex',
    solution: 'return lastNew;',
    temptingMistake: 'return lastIndex;',
    cases: pairs(SAMPLE_NUMBERS, SAMPLE_NUMBERS, atMost),
    mistakes: [
      { name: 'wholeLog', implementation: (_lastNew, lastIndex) => lastIndex, seenIn: [raftos] },
      { name: 'tooFew', implementation: (lastNew) => lastNew - 1, seenIn: [] },
    ],
    runs: ['old-tail', 'figure-7'],
  }),
  defineExercise({
    rule: 'countsAck',
    parameters: 'replyTerm, currentTerm',
    solution: 'return replyTerm === currentTerm;',
    temptingMistake: 'return true;',
    cases: pairs(POSITIVE_NUMBERS, POSITIVE_NUMBERS, atMost),
    mistakes: [
      { name: 'always', implementation: () => true, seenIn: [raftos] },
      { name: 'never', implementation: () => false, seenIn: [] },
    ],
    runs: ['read-index-old-answer', 'old-leader-returns'],
  }),
  defineExercise({
    rule: 'matchAfterAck',
    parameters: 'matchIndex, acked',
    solution: 'return Math.max(matchIndex, acked);',
    temptingMistake: 'return acked;',
    cases: pairs(SAMPLE_NUMBERS, SAMPLE_NUMBERS),
    mistakes: [
      {
        name: 'believes',
        implementation: (_matchIndex, acked) => acked,
        seenIn: [
          { system: 'etcd', where: 'PR 1761' },
          { system: 'raftos', where: '#25' },
        ],
      },
      { name: 'adds', implementation: (matchIndex, acked) => matchIndex + acked, seenIn: [] },
    ],
    runs: ['believes-every-ack'],
  }),
  defineExercise({
    rule: 'followerCommit',
    parameters: 'leaderCommit, lastNew, lastIndex',
    solution: 'return Math.min(leaderCommit, lastNew);',
    temptingMistake: 'return Math.min(leaderCommit, lastIndex);',
    cases: pairs(POSITIVE_NUMBERS, pairs(SAMPLE_NUMBERS, SAMPLE_NUMBERS, atMost)).map(([leaderCommit, log]) => [leaderCommit, ...log]),
    mistakes: [
      {
        name: 'ownLast',
        implementation: (leaderCommit, _lastNew, lastIndex) => Math.min(leaderCommit, lastIndex),
        seenIn: [
          { system: 'Copycat', where: '#265', when: [2017, 1] },
          { system: 'NuRaft', where: '#57', when: [2019, 10] },
          { system: 'ScyllaDB', where: '#9965', when: [2022, 1] },
          { system: 'Microsoft CCF', where: '#8172', when: [2026, 8] },
        ],
      },
      { name: 'asTold', implementation: (leaderCommit) => leaderCommit, seenIn: [] },
      { name: 'allNew', implementation: (_leaderCommit, lastNew) => lastNew, seenIn: [] },
    ],
    runs: ['old-tail', 'one-copy-ahead'],
  }),
  defineExercise({
    rule: 'mayCommit',
    parameters: 'entryTerm, currentTerm',
    solution: 'return entryTerm === currentTerm;',
    temptingMistake: 'return true;',
    cases: pairs(POSITIVE_NUMBERS, POSITIVE_NUMBERS, atMost),
    mistakes: [
      {
        name: 'always',
        implementation: () => true,
        seenIn: [
          { system: 'LogCabin', where: '#44' },
          { system: 'canonical/raft', where: '#220' },
          { system: 'PySyncObj', where: '#169' },
        ],
      },
      { name: 'never', implementation: () => false, seenIn: [] },
    ],
    runs: ['commits-old-term'],
  }),
  defineExercise({
    rule: 'isRepeated',
    parameters: 'seq, lastSeq',
    solution: 'return seq <= lastSeq;',
    temptingMistake: 'return false;',
    cases: pairs(POSITIVE_NUMBERS, POSITIVE_NUMBERS),
    mistakes: [
      { name: 'never', implementation: () => false, seenIn: [] },
      { name: 'lastOnly', implementation: (seq, lastSeq) => seq === lastSeq, seenIn: [] },
      { name: 'next', implementation: (seq, lastSeq) => seq <= lastSeq + 1, seenIn: [] },
    ],
    runs: ['no-deduplication', 'slow-retry', 'clients-retry'],
  }),
  defineExercise({
    rule: 'keepsTail',
    parameters: 'haveTerm, lastIncludedTerm',
    solution: 'return haveTerm === lastIncludedTerm;',
    temptingMistake: 'return true;',
    // There is no case for a log that ends before the snapshot: it has no tail, so any result is correct.
    cases: pairs(POSITIVE_NUMBERS, POSITIVE_NUMBERS),
    mistakes: [
      { name: 'always', implementation: () => true, seenIn: [{ system: 'hashicorp/raft', where: 'PR 704' }] },
      { name: 'never', implementation: () => false, seenIn: [{ system: 'Camunda', where: '#6092' }] },
    ],
    runs: ['keeps-tail-after-snapshot', 'snapshot-keeps-tail'],
  }),
  defineExercise({
    rule: 'mayServeReads',
    parameters: 'commitTerm, currentTerm',
    solution: 'return commitTerm === currentTerm;',
    temptingMistake: 'return true;',
    cases: pairs(SAMPLE_NUMBERS, POSITIVE_NUMBERS, atMost),
    mistakes: [
      {
        name: 'always',
        implementation: () => true,
        seenIn: [
          { system: 'etcd', where: '#7331' },
          { system: 'TiKV', where: 'PR 9239' },
        ],
      },
      { name: 'never', implementation: () => false, seenIn: [] },
    ],
    runs: ['reads-before-no-op', 'read-index'],
  }),
  defineExercise({
    rule: 'mayChangeMembers',
    parameters: 'commitTerm, currentTerm',
    solution: 'return commitTerm === currentTerm;',
    temptingMistake: 'return true;',
    cases: pairs(SAMPLE_NUMBERS, POSITIVE_NUMBERS, atMost),
    mistakes: [
      { name: 'always', implementation: () => true, seenIn: [{ system: 'Raft’s dissertation', where: 'raft-dev', when: [2015, 7] }] },
      { name: 'never', implementation: () => false, seenIn: [] },
    ],
    runs: ['changes-members-too-early', 'add-node'],
  }),
] as const;

/** The name of a rule that has an exercise. */
export type ExerciseRuleName = (typeof ruleExercises)[number]['rule'];

/** Returns the exercise for a rule, or null if there is none. */
export function findRuleExercise(rule: string): RuleExercise<ExerciseRuleName> | null {
  return (ruleExercises.find((each) => each.rule === rule) as RuleExercise<ExerciseRuleName> | undefined) ?? null;
}

/** Wraps a function body in the rule's signature, giving the source as the learner sees it. */
export function wrapInRuleSignature({ rule, parameters }: Pick<RuleExercise, 'rule' | 'parameters'>, body: string): string {
  return `function ${rule}(${parameters}) {\n${body.replaceAll(/^/gm, '  ')}\n}`;
}
