/** Which tests there are, in the order in which Raft is written. Names only, so that a page can list them before any has run. */

export const judgedStages = ['stand', 'vote', 'copy', 'repair', 'forgotten', 'disk', 'snapshots', 'holdOut'] as const;
export type JudgedStage = (typeof judgedStages)[number];

/** The tests of one sentence each. Those of a stage need only the functions of that stage and of the stages before it. */
export const sentencesOfStage = {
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
} as const satisfies Record<JudgedStage, readonly string[]>;

export type SentenceOf<S extends JudgedStage> = (typeof sentencesOfStage)[S][number];
export type SentenceId = SentenceOf<JudgedStage>;

/** The tests of the Raft lab of MIT 6.5840, by part. */
export const labTestsOfPart = {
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

export type LabPart = keyof typeof labTestsOfPart;
export type LabTestId = (typeof labTestsOfPart)[LabPart][number];

/** What is asked of many runs at once: they come out the same when made again, and no property breaks under random faults. */
export const wholeTests = ['sameAgain', 'randomFaults'] as const;

/** `kept`: a run that somebody has kept as a test. Its verdict has its name. */
export type OwnTestId = SentenceId | LabTestId | (typeof wholeTests)[number] | 'kept';

/** The tests that take seconds. They belong to the last stage, after its sentences. */
export const longTests: readonly OwnTestId[] = [...Object.values(labTestsOfPart).flat(), ...wholeTests];

export function stageOfTest(test: OwnTestId): JudgedStage {
  return judgedStages.find((stage) => (sentencesOfStage[stage] as readonly string[]).includes(test)) ?? 'holdOut';
}

export function isSentence(test: OwnTestId): test is SentenceId {
  return test !== 'kept' && !longTests.includes(test);
}
