/** Defines the labels of the playback controls: step, speed, the clock and the run's branches (alternative histories). */
import { formatMsAsSeconds, roundToSignificantDigits } from '../../base/numberFormat.ts';
import type { NodeId } from '../../raft/types.ts';
import type { RunBranchInfo } from '../../session/contract/frame.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import { describeRunCommand } from './commandWords.ts';

export const playbackWords = {
  previous: (unit: StepUnit) => (unit === 'auto' ? 'Step back' : `Previous ${unit}`),
  next: (unit: StepUnit) => (unit === 'auto' ? 'Step forward' : `Next ${unit}`),
  atStart: 'This is the beginning of the run',
  clockTitle: 'Virtual time',
  countTitle: 'This run has no clock, so events are counted instead',
  event: 'event',
  playhead: 'Playhead',
  /** Spells out "term" for the first term in the playback strip that has room for it. */
  term: (term: number) => `term ${term}`,
  noLeader: 'no leader',
  /** Labels of the step unit, which determines how far one step moves. */
  grain: {
    label: 'step by',
    title: 'How far a step goes (, finer . coarser)',
    by: (unit: StepUnit) => (unit === 'auto' ? 'auto step' : `by ${unit}`),
    /** The menu button's name, which contains the text of `by` so that voice control finds it. */
    spoken: (unit: StepUnit) => (unit === 'auto' ? 'auto step' : `step by ${unit}`),
    names: {
      auto: 'auto',
      event: 'event',
      decision: 'decision',
      commit: 'commit',
      election: 'election',
      term: 'term',
      violation: 'violation',
    } satisfies Record<StepUnit, string>,
    titles: {
      auto: 'A step goes to the next decision if it comes soon, or else to the next message that arrives',
      event: 'A step goes to the next event, whatever it is',
      decision: 'A step goes to the next event that could have gone differently',
      commit: 'A step goes to the next time that a leader commits entries',
      election: 'A step goes to the next election that a node wins',
      term: 'A step goes to where the next term begins',
      violation: 'A step goes to the next property that breaks',
    } satisfies Record<StepUnit, string>,
    /** Shown when a step finds no such event ahead, because the cluster is healthy. */
    noneAhead: (unit: StepUnit, leader: NodeId) =>
      unit === 'commit'
        ? `No commit ahead: ${leader} is waiting for the next write.`
        : `No ${unit === 'term' ? 'new term' : unit} ahead: ${leader} leads, and everyone hears it.`,
    noViolation: 'No bug is on, and no property has been broken so far',
  },
  backToNow: 'Back to now',
  backToNowTitle: 'You’re looking at the past. Go to the latest moment (End)',
  branches: 'Branches',
  branch: branchName,
  branchLine,
  branchLabel: (branch: BranchName, count: number) => `Branch: ${branchName(branch)}, one of ${count}`,
  speed: 'Speed',
  speedTitle: 'Speed ([ slower, ] faster)',
  speedLabel: (speed: number) => `Speed, ${speedText(speed)}`,
  speedText,
  speedWords,
  /** Formats a speed for screen readers. */
  speedSpoken: (speed: number) => (speed === Infinity ? 'max: as fast as it can' : speedText(speed)),
  speedSentence,
  fastest: 'as fast as it can',
};

type BranchName = Pick<RunBranchInfo, 'id' | 'begunBy'>;

/**
 * Names a branch after the command that started it, such as `crash S1`. The original branch is `main`, and a branch created by an
 * undo is `undone`.
 */
function branchName({ id, begunBy }: BranchName): string {
  if (begunBy === null) return id === 0 ? 'main' : 'undone';
  return describeRunCommand(begunBy);
}

/**
 * Describes a branch for the menu: `main, until 12.480 s`, or `crash S1 at 11.200 s, until 13.000 s`. `repeat` numbers branches
 * that would otherwise have the same text. A manual run has event numbers in place of the times.
 */
function branchLine(branch: RunBranchInfo, repeat: number, isTimed: boolean): string {
  const parted = isTimed ? `at ${formatMsAsSeconds(branch.partedAt)} s` : `after event ${branch.partedAfter}`;
  const end = isTimed ? `${formatMsAsSeconds(branch.endTime)} s` : `event ${branch.endEvents}`;
  return `${branchName(branch)}${branch.id === 0 ? '' : ` ${parted}`}, until ${end}${repeat === 1 ? '' : ` (${repeat})`}`;
}

/** Formats a playback speed as a factor: `1/20×`, `2.5×`, `max`. */
function speedText(speed: number): string {
  if (speed === Infinity) return 'max';
  return speed < 1 ? `1/${roundToSignificantDigits(1 / speed)}×` : `${roundToSignificantDigits(speed)}×`;
}

/** Formats a playback speed in words: `1/20 speed`, `1× speed`, `10× speed`. */
function speedWords(speed: number): string {
  if (speed === Infinity) return 'top speed';
  return `${speedText(speed).replace(/^(1\/.*)×$/, '$1')} speed`;
}

/** Explains a playback speed by how fast the virtual clock runs, and how long a message with a latency of `latencyMs` stays on screen. */
function speedSentence(speed: number, latencyMs: number): string {
  if (speed === Infinity) return 'As fast as it can: no waiting between events.';
  const clock =
    speed === 1
      ? 'virtual time runs like real time'
      : speed < 1
        ? `one virtual second takes ${formatWallClockDuration(1000 / speed)}`
        : `each second shows ${roundToSignificantDigits(speed)} virtual seconds`;
  const flight = `a ${roundToSignificantDigits(latencyMs)} ms message flies for ${formatWallClockDuration(latencyMs / speed)}`;
  return `${speedText(speed)}: ${clock}; ${flight}.`;
}

/** Formats a wall-clock duration, roughly: `3 ms`, `0.6 s`, `20 seconds`, `17 minutes`. */
export function formatWallClockDuration(ms: number): string {
  if (ms < 95) return `${roundToSignificantDigits(ms)} ms`;
  if (ms < 9950) return `${roundToSignificantDigits(ms / 1000)} s`;
  if (ms < 120_000) return `${Math.round(ms / 1000)} seconds`;
  return `${roundToSignificantDigits(ms / 60_000)} minutes`;
}
