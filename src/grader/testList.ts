/**
 * Lists the grader's tests, in the order in which the course builds up Raft. It holds only their names, so that the page can show
 * the list without loading the tests.
 */

/**
 * The parts of "Write Raft", the course in which students implement Raft, in order. The ids are public (`--stage`): 'stand' and
 * 'vote' cover elections, 'copy' and 'repair' replication, 'forgotten' entries from earlier terms, and 'holdOut' stress tests.
 */
export const courseParts = ['stand', 'vote', 'copy', 'repair', 'forgotten', 'disk', 'snapshots', 'holdOut'] as const;
export type CoursePart = (typeof courseParts)[number];

/**
 * The spec tests of each part of the course "Write Raft". A spec test checks one sentence of Raft's specification, and needs only
 * the functions written in its own part and earlier ones.
 */
export const coursePartSpecTests = {
  stand: [
    'standsOnTimeout',
    'votesForItself',
    'asksEveryone',
    'standsAgain',
    'staysCandidate',
    'majorityWins',
    'halfIsTooFew',
    'refusalIsNoVote',
    'voteCountsOnce',
    'oldVoteIsVoid',
    'countsAfresh',
    'tellsItsLog',
  ],
  vote: [
    'takesHigherTerm',
    'firstGetsVote',
    'secondGetsNone',
    'mayAskAgain',
    'newTermFreesVote',
    'oldTermGetsNone',
    'equalLogIsEnough',
    'shorterLogGetsNone',
    'laterTermWins',
    'voteRestartsTimer',
    'refusalKeepsTimer',
    'voterKeepsLog',
  ],
  copy: [
    'announcesItself',
    'sendsHeartbeats',
    'leaderRestartsTimer',
    'candidateFollows',
    'leaderStepsDown',
    'oldLeaderIsRefused',
    'oldLeaderKeepsTimer',
    'onlyLeaderTakes',
    'copiesCommands',
    'appliesInOrder',
    'majorityCommits',
    'minorityCommitsNothing',
  ],
  repair: [
    'checksEntryBefore',
    'backsUp',
    'deletesConflicts',
    'lateMessageDeletesNothing',
    'storesOnce',
    'sendsAgain',
    'confirmsOnlyChecked',
    'commitsOnlyChecked',
    'lateAnswerTakesNothingBack',
    'lateRefusalDoesNoHarm',
    'figure7',
  ],
  forgotten: [
    'oldEntryIsNotCounted',
    'newEntryCommitsOld',
    'keepsUncommitted',
    'oldAnswerIsVoid',
    'leadsAfresh',
    'commitNeverFalls',
    'followingKeepsVote',
    'lateVoteChangesNothing',
    'figure8',
  ],
  disk: [
    'keepsTerm',
    'keepsVote',
    'keepsOwnVote',
    'keepsLog',
    'leaderKeepsLog',
    'keepsRepair',
    'returnsAsFollower',
    'appliesAgain',
    'allCrash',
  ],
  snapshots: [
    'compacts',
    'leadsAfterSnapshot',
    'votesAfterSnapshot',
    'sendsSnapshot',
    'installsSnapshot',
    'snapshotIsHeartbeat',
    'oldLeadersSnapshotIsRefused',
    'snapshotKeepsTail',
    'snapshotDeletesConflicts',
    'oldSnapshotChangesNothing',
    'lateEntriesAfterSnapshot',
    'restartsFromSnapshot',
  ],
  holdOut: ['leaderStays', 'everySize', 'largeNumbers', 'manyAtOnce', 'twiceAndBackwards', 'cutIntoGroups', 'catchesUpUnasked'],
} as const satisfies Record<CoursePart, readonly string[]>;

/** The id of a test against the Raft specification that belongs to the given section of the programming course. */
export type SpecTestIdOfPart<S extends CoursePart> = (typeof coursePartSpecTests)[S][number];
/** The id of a spec test, which checks user code against one sentence of Raft's specification. */
export type SpecTestId = SpecTestIdOfPart<CoursePart>;

/** The names of the tests in the Raft lab of MIT 6.5840, grouped by the lab's parts. */
export const labTestsByPart = {
  '3A': ['InitialElection', 'ReElection', 'ManyElections'],
  '3B': [
    'BasicAgree',
    'RPCBytes',
    'FollowerFailure',
    'LeaderFailure',
    'FailAgree',
    'FailNoAgree',
    'ConcurrentStarts',
    'Rejoin',
    'Backup',
    'Count',
  ],
  '3C': ['Persist1', 'Persist2', 'Persist3', 'Figure8', 'UnreliableAgree', 'Figure8Unreliable', 'ReliableChurn', 'UnreliableChurn'],
  '3D': [
    'SnapshotBasic',
    'SnapshotInstall',
    'SnapshotInstallUnreliable',
    'SnapshotInstallCrash',
    'SnapshotInstallUnCrash',
    'SnapshotAllCrash',
    'SnapshotInit',
  ],
} as const;

export type MitLabPart = keyof typeof labTestsByPart;
export type LabTestId = (typeof labTestsByPart)[MitLabPart][number];

/** The tests that consist of many runs: `sameAgain` checks determinism, and `randomFaults` runs the fuzzer. */
export const determinismAndFuzzTests = ['sameAgain', 'randomFaults'] as const;

/** The id of any grader test. `kept` stands for every regression test that the user has saved; the verdict carries the test's name. */
export type GraderTestId = SpecTestId | LabTestId | (typeof determinismAndFuzzTests)[number] | 'kept';

/** The tests that take seconds instead of milliseconds. They belong to the last part of the course, after its spec tests. */
export const longRunningTests: readonly GraderTestId[] = [...Object.values(labTestsByPart).flat(), ...determinismAndFuzzTests];

/**
 * Returns the part of the course "Write Raft" that a test belongs to. Every test other than a spec test (a short test of one
 * statement of Raft's specification) belongs to the last part.
 */
export function coursePartOfTest(test: GraderTestId): CoursePart {
  return courseParts.find((part) => (coursePartSpecTests[part] as readonly string[]).includes(test)) ?? 'holdOut';
}

export function isSpecTest(test: GraderTestId): test is SpecTestId {
  return test !== 'kept' && !longRunningTests.includes(test);
}
