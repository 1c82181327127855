/** Where a hunt spends its time: on the kinds of runs that pay, and on moments of earlier runs that looked promising. */
import { nextBelow, type Prng } from '../base/prng.ts';
import { lastIndex, lastTerm } from '../raft/log.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { EventId } from '../trace/names.ts';
import type { ObservedNode } from '../trace/event.ts';
import type { Run } from '../trace/run.ts';
import type { HuntArm, HuntProgress } from './huntFind.ts';
import { chance, pick } from './randomSetup.ts';

/** The shares of the time that the arms begin with. */
const SHARES: Readonly<Record<HuntArm, number>> = {
  stories: 5,
  again: 4,
  swarm: 2,
  liveness: 1.5,
  hands: 1,
  broad: 1,
  slow: 0.5,
  reported: 1,
};

interface ArmRecord {
  readonly arm: HuntArm;
  runs: number;
  events: number;
  departed: number;
  reward: number;
}

/**
 * Shares time among the arms. One that pays gets up to three times its share, and none less than half of it: what an arm
 * brings in is only a hint of where the mistake is.
 */
export class Bandit {
  readonly #arms: ArmRecord[] = (Object.keys(SHARES) as HuntArm[]).map((arm) => ({ arm, runs: 0, events: 0, departed: 0, reward: 0 }));

  /** The arm that is furthest behind its share. */
  next(canGoOn: boolean): HuntArm {
    const sum = (of: 'events' | 'reward'): number => this.#arms.reduce((all, each) => all + each[of], 1);
    const usual = sum('reward') / sum('events');
    const load = ({ arm, events, reward }: ArmRecord): number =>
      events / (SHARES[arm] * Math.min(3, Math.max(0.5, (reward + 3) / (events * usual + 3))));
    const open = this.#arms.filter(({ arm }) => canGoOn || arm !== 'again');
    return open.reduce((least, each) => (load(each) < load(least) ? each : least)).arm;
  }

  paid(arm: HuntArm, events: number, departed: boolean, reward: number): void {
    for (const record of this.#arms.filter((each) => each.arm === arm)) {
      record.runs += 1;
      record.events += events;
      record.departed += departed ? 1 : 0;
      record.reward += reward;
    }
  }

  get records(): HuntProgress['arms'] {
    return this.#arms.map(({ arm, runs, events, departed }) => ({ arm, runs, events, departed }));
  }
}

/** A run up to an event from which it's worth going on. */
export interface HuntLead {
  readonly run: Run;
  readonly event: EventId;
  tries: number;
}

const MOST_LEADS = 60;
const MOST_TRIES = 6;
/** Each try plays the run up to there again. */
const LATEST_EVENT = 2500;

export class Leads {
  readonly #leads: HuntLead[] = [];

  get any(): boolean {
    return this.#leads.length > 0;
  }

  add(prng: Prng, run: Run, event: EventId): void {
    if (event > LATEST_EVENT) return;
    if (this.#leads.length >= MOST_LEADS) this.#leads.splice(nextBelow(prng, MOST_LEADS), 1);
    this.#leads.push({ run, event, tries: 0 });
  }

  /** The newest, or the earlier of any two: that one is cheaper, and what it finds is shorter. */
  take(prng: Prng): HuntLead {
    const [one, other] = [pick(prng, this.#leads), pick(prng, this.#leads)];
    const lead = (chance(prng, 0.3) ? this.#leads.at(-1) : null) ?? (one.event < other.event ? one : other);
    lead.tries += 1;
    if (lead.tries >= MOST_TRIES) this.#leads.splice(this.#leads.indexOf(lead), 1);
    return lead;
  }
}

/** More than this many abstract states aren't told apart: by then nearly every one is new. */
const MOST_STATES = 200_000;

/** Which abstract states a hunt has seen: roles, and how terms, logs and commits stand to each other (as in ModelFuzz, 2025). */
export class Novelty {
  readonly #seen = new Set<number>();
  /** The events of the latest run that led to a new state. */
  news: EventId[] = [];

  readonly watch = (simulation: Simulation): void => {
    this.news = [];
    simulation.onEvent(({ id, persist }, observed) => {
      if (persist.length === 0 || this.#seen.size >= MOST_STATES) return;
      const known = this.#seen.size;
      if (this.#seen.add(abstractState(observed)).size > known) this.news.push(id);
    });
  };
}

/** The same for clusters that differ only in the names of their nodes, or by a constant in terms and indexes. */
function abstractState(observed: readonly ObservedNode[]): number {
  let [term, index, entryTerm, commit] = [0, 0, 0, 0];
  for (const { node, disk } of observed) {
    const { currentTerm, log } = node ?? disk;
    term = Math.max(term, currentTerm);
    index = Math.max(index, lastIndex(log));
    entryTerm = Math.max(entryTerm, lastTerm(log));
    commit = Math.max(commit, node?.commitIndex ?? 0);
  }
  let state = 0;
  for (const { node, disk } of observed) {
    const { currentTerm, log } = node ?? disk;
    const role = node === null ? 0 : node.role === 'leader' ? 1 : node.role === 'candidate' ? 2 : 3;
    const behind = [currentTerm < term, lastTerm(log) < entryTerm, lastIndex(log) < index, lastIndex(log) < commit];
    const own = behind.reduce((bits, is) => 2 * bits + Number(is), role + 4);
    // A sum forgets the order.
    state = (state + Math.imul(Math.imul(own, 0x9e37_79b1) >>> 9, 0x85eb_ca6b)) | 0;
  }
  return state;
}
