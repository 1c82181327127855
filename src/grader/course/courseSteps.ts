/** The course "Write Raft": its stages, one function at a time. What each step says is in i18n/en/courseTasks.ts. */
import type { JudgedStage } from '../testList.ts';

export interface CourseStep {
  readonly id: string;
  readonly stage: JudgedStage;
  /** The functions that it is about. The cursor begins in the first. */
  readonly writes: readonly [string, ...string[]];
  /**
   * `empty`: they are to be written. `flawed`: they're there, and something is wrong with them. `flawedUnlessWritten`: the same, but
   * where the learner has written them before, it's their own.
   */
  readonly begins: 'empty' | 'flawed' | 'flawedUnlessWritten';
  /** Its functions run when the node stands or leads, so in the step's cluster S2 asks for votes first. */
  readonly leads?: true;
  /** Its tests ask only for a part of the function. So the learner's isn't used again until this step has finished it. */
  readonly finishedIn?: string;
}

export const courseSteps = [
  { id: 'stand', stage: 'stand', writes: ['onElectionTimeout'], begins: 'empty', leads: true },
  { id: 'count', stage: 'stand', writes: ['onRequestVoteReply', 'isMajority'], begins: 'empty', leads: true },
  { id: 'vote', stage: 'vote', writes: ['onRequestVote'], begins: 'empty' },
  { id: 'terms', stage: 'vote', writes: ['onMessage'], begins: 'empty' },
  { id: 'copy', stage: 'copy', writes: ['onCommand'], begins: 'empty', leads: true },
  { id: 'send', stage: 'copy', writes: ['sendEntries'], begins: 'empty', leads: true },
  { id: 'append', stage: 'copy', writes: ['onAppendEntries'], begins: 'empty', finishedIn: 'repair' },
  { id: 'apply', stage: 'copy', writes: ['commit'], begins: 'empty' },
  { id: 'repair', stage: 'repair', writes: ['onAppendEntries'], begins: 'flawedUnlessWritten' },
  { id: 'back-up', stage: 'repair', writes: ['onAppendEntriesReply'], begins: 'empty', leads: true },
  { id: 'forgotten', stage: 'forgotten', writes: ['advanceCommitIndex'], begins: 'flawed' },
  {
    id: 'disk',
    stage: 'disk',
    writes: ['onMessage', 'onElectionTimeout', 'onRequestVote', 'onCommand', 'onAppendEntries'],
    begins: 'flawedUnlessWritten',
  },
  { id: 'snapshots', stage: 'snapshots', writes: ['onSnapshot'], begins: 'empty' },
  { id: 'install', stage: 'snapshots', writes: ['onInstallSnapshot'], begins: 'empty' },
  { id: 'hold-out', stage: 'holdOut', writes: ['advanceCommitIndex'], begins: 'flawedUnlessWritten' },
] as const satisfies readonly CourseStep[];

export type CourseStepId = (typeof courseSteps)[number]['id'];
export type KnownStep = CourseStep & { readonly id: CourseStepId };

/** Null: there is none of this name. */
export function courseStepOf(id: string): KnownStep | null {
  return courseSteps.find((step) => step.id === id) ?? null;
}

export function stepsOfStage(stage: JudgedStage): readonly KnownStep[] {
  return courseSteps.filter((step) => step.stage === stage);
}

/** In these stages S2 is the learner's, and the other nodes are ours. From then on all five are theirs. */
export function isAmongOurs(stage: JudgedStage): boolean {
  return stage === 'stand' || stage === 'vote' || stage === 'copy' || stage === 'repair';
}
