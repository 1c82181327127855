// Computes the state in which a homework task starts for each student, and turns tasks and answers into runs that the page can
// open.
//
// A task can give each student a different seed, so that an answer that depends on exact timing is hard to copy. Every student
// must still start from the situation that the teacher prepared. So seeds are derived from the student's name and tried in turn:
// the teacher's commands are replayed with each one until a seed leads to the same roles, terms and logs. For example, if S2
// leads term 1 in the teacher's run, a seed with which S3 wins is skipped. If no seed fits, the student gets the teacher's seed.
// From the start onwards, timers and latencies differ between students.

import { assertDefined } from '../../base/assert.ts';
import { createHash, hashDigest, addTextToHash } from '../../base/hash.ts';
import { startSameThreadRun, applyCommandNow, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { LimitReached } from '../../simulation/limits.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import type { HomeworkRunInfo } from '../contract/runStory.ts';
import { emptyStory } from '../facts/story/emptyStory.ts';
import { buildSingleBranchFields } from '../contract/singleBranch.ts';
import { forbiddenCommands, type HomeworkRun, type HomeworkAnswer, type HomeworkTask } from './task.ts';

/** A homework task's run up to the moment at which a student takes over. */
export interface HomeworkStartingRun {
  readonly setup: RunSetup;
  readonly commands: readonly RecordedCommand[];
  readonly time: VirtualMs;
  /** The number of events up to that moment. */
  readonly events: EventId;
}

/** The maximum number of events that a run may have before a homework task starts. */
export const MAX_TASK_START_EVENTS = 100_000;
/** These two limits keep the search for a student's seed to a fraction of a second. */
const SEED_SEARCH_EVENTS = 10_000;
const MAX_SEEDS_TRIED = 40;

/**
 * Returns the run with which a homework task starts for the student called `name`. Null if the teacher's run is too long to be
 * the start of a task.
 */
export function startingRunForStudent(task: HomeworkTask, name: string): HomeworkStartingRun | null {
  if (task.ownSeeds) {
    for (let nth = 0; nth < seedsTried(task); nth += 1) {
      const found = startingRunWithSeed(task, deriveSeed(task, name, nth));
      if (found !== null) return found;
    }
  }
  return startingRunWithSeed(task, task.start.run.setup.seed);
}

/**
 * Returns the run with which a homework task starts, replayed with this seed. Null if the seed does not lead to the same roles,
 * terms and logs as in the teacher's run.
 */
export function startingRunWithSeed(task: HomeworkTask, seed: number): HomeworkStartingRun | null {
  const original = cachedStart(task, task.start.run.setup.seed);
  if (original === null || seed === task.start.run.setup.seed) return original?.beginning ?? null;
  const other = cachedStart(task, seed);
  return other?.fingerprint === original.fingerprint ? other.beginning : null;
}

/** Returns whether `seed` is one that the homework task may assign to the student called `name`. */
export function isValidStudentSeed(task: HomeworkTask, name: string, seed: number): boolean {
  if (seed === task.start.run.setup.seed) return !task.ownSeeds || startingRunForStudent(task, name)?.setup.seed === seed;
  return task.ownSeeds && Array.from({ length: seedsTried(task) }, (_, nth) => deriveSeed(task, name, nth)).includes(seed);
}

/** Normalises a student's name for comparison, ignoring case, extra white space and Unicode variants. */
export function normalizeStudentName(name: string): string {
  return name.normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();
}

function seedsTried({ start }: HomeworkTask): number {
  return Math.min(MAX_SEEDS_TRIED, Math.ceil(SEED_SEARCH_EVENTS / Math.max(1, start.run.events)));
}

/**
 * Derives the student's `nth` candidate seed. It hashes only values that do not depend on the link format, so that later versions
 * derive the same seeds.
 */
function deriveSeed({ title, text, start: { run } }: HomeworkTask, name: string, nth: number): number {
  const hash = createHash();
  for (const part of [title, text, String(run.setup.seed), String(Math.round(run.time * 1000)), normalizeStudentName(name), String(nth)])
    addTextToHash(hash, part);
  return Number.parseInt(hashDigest(hash).slice(0, 8), 16);
}

interface SimulatedStart {
  readonly beginning: HomeworkStartingRun;
  /** The roles, terms and logs as a string, which must be the same for every student. */
  readonly fingerprint: string;
}

/** Caches the simulated starts of each task by seed, because grading a class needs each one several times. */
const startCache = new WeakMap<HomeworkTask, Map<number, SimulatedStart | null>>();

function cachedStart(task: HomeworkTask, seed: number): SimulatedStart | null {
  const bySeed = startCache.get(task) ?? new Map<number, SimulatedStart | null>();
  startCache.set(task, bySeed);
  let played = bySeed.get(seed);
  if (played === undefined) bySeed.set(seed, (played = simulateStart(task, seed)));
  return played;
}

/**
 * Simulates the run up to the task's start. With the teacher's seed this is an exact replay. With another seed, the same commands
 * are issued at the same times; the result is null if one of them is impossible.
 */
function simulateStart({ start: { run } }: HomeworkTask, seed: number): SimulatedStart | null {
  if (run.events > MAX_TASK_START_EVENTS) return null;
  const recorded = run.branches[0]?.commands ?? [];
  const isOriginalSeed = seed === run.setup.seed;
  const setup = { ...run.setup, seed };
  const { simulation, host } = startSameThreadRun(setup, isOriginalSeed ? recorded : []);
  // A run that reaches the same state has a similar number of events. The limit is needed because a link is untrusted input.
  const maxEvents = isOriginalSeed ? run.events : 2 * run.events + 1000;
  const playTo = (time: VirtualMs): void => {
    while (simulation.eventCount < maxEvents && runOneEvent(simulation, host, time));
  };
  try {
    for (const { time, command } of isOriginalSeed ? [] : recorded) {
      playTo(time);
      // A message id has no meaning in a run with another seed.
      if ('message' in command || simulation.checkCommand(command) !== null) return null;
      applyCommandNow(simulation, host, command);
    }
    playTo(run.time);
  } catch (error) {
    if (error instanceof LimitReached) return null;
    throw error;
  }
  if (!isOriginalSeed && simulation.eventCount >= maxEvents) return null;
  const fingerprint = simulation.observed.map(({ status, node, disk }) => {
    const { currentTerm, log } = node ?? disk;
    return [status, node?.role, currentTerm, node?.commitIndex, log.snapshotIndex, log.entries.map(({ term }) => term)];
  });
  return {
    beginning: { setup, commands: simulation.toRun().commands, time: run.time, events: simulation.eventCount },
    fingerprint: JSON.stringify(fingerprint),
  };
}

// Converting tasks and answers to runs that the page can open.

/**
 * Builds the homework run on which the student called `name` works. If `name` is null, the run has the teacher's random seed.
 * Returns null if the task's starting state cannot be simulated.
 */
export function taskToSavedRun(task: HomeworkTask, link: string, name: string | null): SavedRun | null {
  const begins = startingRunForStudent(name === null ? { ...task, ownSeeds: false } : task, name ?? '');
  if (begins === null) return null;
  const { setup, commands, time, events } = begins;
  const branches = buildSingleBranchFields({ endTime: time, endEvents: events, commands });
  return {
    ...homeworkStory(task, begins, { link, name, answer: null, forbidden: forbiddenCommands(task), isSavedByName: name !== null }),
    setup,
    ...branches,
    time,
    events,
  };
}

/** Builds the run for reviewing a student's homework answer, positioned at the moment of submission. */
export function answerToSavedRun({ task, name, run: { run } }: HomeworkAnswer, taskLink: string, answer: string): SavedRun {
  const { time, events, branches } = task.start.run;
  return { ...run, ...homeworkStory(task, { time, events, commands: branches[0]?.commands ?? [] }, { link: taskLink, name, answer }) };
}

function homeworkStory(
  { title }: HomeworkTask,
  { events: event, time, commands }: Omit<HomeworkStartingRun, 'setup'>,
  mark: Omit<HomeworkRunInfo, 'begins'>,
): Pick<SavedRun, 'title' | 'story'> {
  return { title, story: { ...emptyStory(title, { event, time }, null), task: { ...mark, begins: { event, commands: commands.length } } } };
}

/** Returns whether `run` has only been rewound from the end of `answer`, so that playing on would lead there again. */
export function isRewoundFrom(run: SavedRun, { run: answer }: HomeworkRun): boolean {
  const shown = run.branches.find(({ id }) => id === run.branch);
  if (shown === undefined || run.events >= answer.events || shown.endEvents < answer.events) return false;
  const commands = shown.commands.filter(({ afterEvents }) => afterEvents < answer.events);
  return JSON.stringify([run.setup, commands]) === JSON.stringify([answer.setup, answer.branches[0]?.commands]);
}

/**
 * Cuts a saved run off at its playback position, and drops its narration and the other branches of its history. `commands` is the
 * number of commands issued up to that position.
 */
export function truncateRunAtCursor({ run, made }: HomeworkRun, commands: number): HomeworkRun {
  const shown = assertDefined(
    run.branches.find(({ id }) => id === run.branch),
    'the branch on show',
  );
  const issued = shown.commands.slice(0, commands);
  // After a seek the page's clock follows later than the events. A link that ends before its last command can't be read.
  const time = Math.max(run.time, issued.at(-1)?.time ?? 0);
  const branches = buildSingleBranchFields({ endTime: time, endEvents: run.events, commands: issued });
  return { run: { ...run, story: null, time, ...branches }, made };
}
