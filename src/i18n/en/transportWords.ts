/** Going through time: play, speed, the clock, branches. */
import { seconds, twoDigits } from '../../base/numberText.ts';
import type { NodeId } from '../../raft/types.ts';
import type { BranchInfo } from '../../session/contract/frame.ts';
import type { Grain } from '../../trace/grain.ts';
import { describeRunCommand } from './commandWords.ts';

export const transport = {
  previous: (grain: Grain) => (grain === 'auto' ? 'Step back' : `Previous ${grain}`),
  next: (grain: Grain) => (grain === 'auto' ? 'Step forward' : `Next ${grain}`),
  atStart: 'This is the beginning of the run',
  play: 'Play',
  pause: 'Pause',
  again: 'Play again from the beginning',
  playTitle: (playing: boolean) => `${playing ? 'Pause' : 'Play'} (Space)`,
  /** Why there is nothing to play. */
  atEnd: 'This is the end of the recording. In this run nothing happens on its own: deliver messages and fire timers yourself',
  clockTitle: 'Virtual time',
  countTitle: 'This run has no clock, so events are counted instead',
  event: 'event',
  playhead: 'Playhead',
  /** The first term of the strip that has room for it. */
  term: (term: number) => `term ${term}`,
  /** How far a step goes. */
  grain: {
    label: 'step by',
    title: 'How far a step goes (, finer . coarser)',
    by: (grain: Grain) => (grain === 'auto' ? 'auto step' : `by ${grain}`),
    names: {
      auto: 'auto',
      event: 'event',
      decision: 'decision',
      commit: 'commit',
      election: 'election',
      term: 'term',
      violation: 'violation',
    } satisfies Record<Grain, string>,
    titles: {
      auto: 'A step goes to the next decision if it comes soon, or else to the next message that arrives',
      event: 'A step goes to the next event, whatever it is',
      decision: 'A step goes to the next event that could have gone differently',
      commit: 'A step goes to the next time that a leader commits entries',
      election: 'A step goes to the next election that a node wins',
      term: 'A step goes to where the next term begins',
      violation: 'A step goes to the next property that breaks',
    } satisfies Record<Grain, string>,
    /** A step found nothing in a healthy cluster. */
    noneAhead: (grain: Grain, leader: NodeId) =>
      grain === 'commit'
        ? `No commit ahead: ${leader} is waiting for the next write.`
        : `No ${grain === 'term' ? 'new term' : grain} ahead: ${leader} leads, and everyone hears it.`,
    noViolation: 'No bug is on, and no property has been broken so far',
  },
  newest: 'Newest',
  newestLabel: 'Go to newest',
  newestTitle: 'You’re looking at the past. Go to the newest moment (End)',
  branches: 'Branches',
  branch: branchName,
  branchLine,
  branchLabel: (branch: BranchName, count: number) => `Branch: ${branchName(branch)}, one of ${count}`,
  speed: 'Speed',
  speedTitle: 'Speed ([ slower, ] faster)',
  speedLabel: (speed: number) => `Speed, ${speedText(speed)}`,
  speedText,
  speedWords,
  /** The same where it is said aloud. */
  speedSpoken: (speed: number) => (speed === Infinity ? 'As fast as it can' : speedText(speed)),
  speedSentence,
  fastest: 'as fast as it can',
};

type BranchName = Pick<BranchInfo, 'id' | 'begunBy'>;

/** `main`; `crash S1`; `undone`: it goes on without what was done there. */
function branchName({ id, begunBy }: BranchName): string {
  if (begunBy === null) return id === 0 ? 'main' : 'undone';
  return describeRunCommand(begunBy);
}

/** `main, until 12.480 s`; `crash S1 at 11.200 s, until 13.000 s`. `repeat`: counts branches that read the same. */
function branchLine(branch: Pick<BranchInfo, 'id' | 'begunBy' | 'partedAt' | 'endTime'>, repeat: number): string {
  const parted = branch.id === 0 ? '' : ` at ${seconds(branch.partedAt)} s`;
  return `${branchName(branch)}${parted}, until ${seconds(branch.endTime)} s${repeat === 1 ? '' : ` (${repeat})`}`;
}

/** `1/20×`, `2.5×`, `max`. */
function speedText(speed: number): string {
  if (speed === Infinity) return 'max';
  return speed < 1 ? `1/${twoDigits(1 / speed)}×` : `${twoDigits(speed)}×`;
}

/** `1/20 speed`, `full speed`, `10× speed`. */
function speedWords(speed: number): string {
  if (speed === Infinity || speed === 1) return speed === 1 ? 'full speed' : 'top speed';
  return `${speedText(speed).replace(/^(1\/.*)×$/, '$1')} speed`;
}

/** What a speed means: for the clock, and for a message of `latencyMs`. */
function speedSentence(speed: number, latencyMs: number): string {
  if (speed === Infinity) return 'As fast as it can: no waiting between events.';
  const clock =
    speed === 1
      ? 'virtual time runs like real time'
      : speed < 1
        ? `one virtual second takes ${duration(1000 / speed)}`
        : `each second shows ${twoDigits(speed)} virtual seconds`;
  const flight = `a ${twoDigits(latencyMs)} ms message flies for ${duration(latencyMs / speed)}`;
  return `${speedText(speed)}: ${clock}; ${flight}.`;
}

/** Real time: `0.6 s`, `20 seconds`, `17 minutes`, `3 ms`. */
export function duration(ms: number): string {
  if (ms < 95) return `${twoDigits(ms)} ms`;
  if (ms < 9950) return `${twoDigits(ms / 1000)} s`;
  if (ms < 120_000) return `${Math.round(ms / 1000)} seconds`;
  return `${twoDigits(ms / 60_000)} minutes`;
}
