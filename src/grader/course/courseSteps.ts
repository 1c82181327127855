/**
 * Defines the steps of the course "Write Raft", in which a learner writes Raft one function at a time. The instructions for each
 * step are in i18n/en/courseTasks.ts.
 */
import type { JudgedStage } from '../testList.ts';

/** One step of the course: the functions that the learner writes or fixes, and the state in which they start. */
export interface CourseStep {
  readonly id: string;
  readonly stage: JudgedStage;
  /** The names of the functions to write. The cursor starts in the first. */
  readonly writes: readonly [string, ...string[]];
  /**
   * How the functions start out:
   * - `empty`: as stubs.
   * - `flawed`: complete, but with a planted bug.
   * - `flawedUnlessWritten`: as the learner wrote them in an earlier step, or else with a planted bug.
   */
  readonly begins: 'empty' | 'flawed' | 'flawedUnlessWritten';
  /** Set if the functions run on a candidate or leader. The step's example cluster then lets S2 start the first election. */
  readonly leads?: true;
  /**
   * Set if this step tests only part of the function. Names the later step that completes it; after that step, the version
   * written here is no longer used.
   */
  readonly finishedIn?: string;
}

/** All steps of the course, in the order in which a learner takes them. */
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
/** A step from `courseSteps`, whose id is known at compile time. */
export type KnownStep = CourseStep & { readonly id: CourseStepId };

/** Returns the course step with this id, or null if there is none. */
export function courseStepOf(id: string): KnownStep | null {
  return courseSteps.find((step) => step.id === id) ?? null;
}

export function stepsOfStage(stage: JudgedStage): readonly KnownStep[] {
  return courseSteps.filter((step) => step.stage === stage);
}

/**
 * Returns whether, in this part of the course, only S2 runs the learner's code and the other nodes run the built-in core. In
 * later parts all five nodes run the learner's code.
 */
export function isAmongOurs(stage: JudgedStage): boolean {
  return stage === 'stand' || stage === 'vote' || stage === 'copy' || stage === 'repair';
}
