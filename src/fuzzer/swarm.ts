/**
 * Short runs of few nodes in which chance leaves whole kinds of commands out: what needs many of one kind is found
 * rarely where all kinds compete (Groce et al., "Swarm testing", 2012).
 */
import { nextBelow, type Prng } from '../base/prng.ts';
import type { NodeId, ReadMode } from '../raft/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { CommandType, RunCommand } from '../trace/command.ts';
import { randomHand, randomFault, randomRequest } from './randomCommand.ts';
import { chance, pick, trustsClocks } from './randomSetup.ts';
import type { WatchedRun } from './watchedRun.ts';

export const FEW_NODES: readonly number[] = [3, 3, 3, 3, 4, 5];

/**
 * Every kind of command, and whether a run may go without it. A new kind belongs here and into `randomCommand.ts`: a test holds that
 * chance draws what this says. New ones come last, or every seed would make another run.
 */
export const drawnKinds: Readonly<Record<CommandType, 'optional' | 'always' | 'never'>> = {
  campaign: 'optional',
  heartbeat: 'optional',
  crash: 'optional',
  pause: 'optional',
  partition: 'optional',
  cut: 'optional',
  propose: 'optional',
  read: 'optional',
  transfer: 'optional',
  change: 'optional',
  compact: 'optional',
  addNode: 'optional',
  startClient: 'optional',
  deliver: 'optional',
  drop: 'optional',
  duplicate: 'optional',
  delay: 'optional',
  hold: 'optional',
  network: 'optional',
  disk: 'optional',
  clockRate: 'optional',
  advance: 'optional',
  // What repairs.
  restart: 'always',
  resume: 'always',
  heal: 'always',
  stopClient: 'always',
  // What has an arm of its own.
  timer: 'always',
  write: 'always',
  take: 'always',
  slow: 'always',
  // Chance writes no code.
  code: 'never',
};
const OPTIONAL = (Object.keys(drawnKinds) as CommandType[]).filter((kind) => drawnKinds[kind] === 'optional');
const MOST_DRAWS = 20;

/** What may happen in one run, and how often. */
export interface Mixture {
  /** Kinds of commands that don't happen. */
  readonly without: ReadonlySet<CommandType>;
  readonly faults: number;
  readonly requests: number;
  /** How often two that believe to lead are asked for the same. */
  readonly rivals: number;
  /** How often somebody does by hand what happens by itself. */
  readonly hands: number;
}

/** Each kind of command with probability ½; what repairs is never left out. */
export function randomMixture(prng: Prng): Mixture {
  return {
    without: new Set(OPTIONAL.filter(() => chance(prng, 0.5))),
    faults: pick(prng, [0.02, 0.1, 0.25]),
    requests: pick(prng, [0.02, 0.1, 0.25]),
    rivals: pick(prng, [0, 0.02, 0.1]),
    hands: 0,
  };
}

/** So many events more, with what the mixture has. */
export function swarm(run: WatchedRun, prng: Prng, mixture: Mixture, events: number): void {
  const { simulation } = run;
  const { faults, requests, rivals, hands } = mixture;
  const end = simulation.eventCount + events;
  const draw = (make: typeof randomFault): void => {
    for (let draws = 0; draws < MOST_DRAWS; draws += 1) {
      const command: RunCommand = make(prng, simulation);
      if (!mixture.without.has(command.type)) return void run.try(command);
    }
  };
  while (simulation.eventCount < end && run.finding === null) {
    if (chance(prng, faults)) draw(randomFault);
    else if (chance(prng, requests)) draw(randomRequest);
    else if (hands > 0 && chance(prng, hands)) draw(randomHand);
    else if (rivals > 0 && chance(prng, rivals)) readWhatIsWrittenElsewhere(run, prng);
    else if (!run.one(Infinity)) run.try(randomFault(prng, simulation));
  }
}

/** A whole number from `low` to `high`. */
export function someOf(prng: Prng, low: number, high: number): number {
  return low + nextBelow(prng, high - low + 1);
}

// Reads from whoever believes to lead what was just written by another: each answer must have it. T6.4

const KEY = 'x';
const MOST_EVENTS_TO_WRITE = 60;

/** Who believes to lead, the latest term first. */
export function believers({ observed }: Simulation): NodeId[] {
  const leaders = observed.flatMap(({ node }) => (node?.role === 'leader' ? [node] : []));
  return leaders.sort((a, b) => b.currentTerm - a.currentTerm).map(({ id }) => id);
}

/** With two that believe to lead: a value that was never written goes to the newer, and when that is answered, the others are asked for it. */
export function readWhatIsWrittenElsewhere(run: WatchedRun, prng: Prng): void {
  const { simulation } = run;
  const [newest, ...rivals] = believers(simulation);
  if (newest === undefined || rivals.length === 0) return;
  if (write(run, newest)) for (const rival of rivals) readFrom(run, prng, rival);
}

/** A new value, through `to`; says whether it was answered soon. */
export function write(run: WatchedRun, to: NodeId): boolean {
  const { simulation } = run;
  run.try({ type: 'propose', to, command: { set: [KEY, `v${simulation.requests.length + 1}`] } });
  const request = simulation.requests.at(-1)?.id ?? 0;
  const isOk = (): boolean => simulation.requests[request - 1]?.status === 'ok';
  for (let left = MOST_EVENTS_TO_WRITE; left > 0 && !isOk() && run.finding === null; left -= 1) if (!run.one(Infinity)) break;
  return isOk();
}

/** Reads what `write` writes, in a way that has to be linearizable. */
export function readFrom(run: WatchedRun, prng: Prng, to: NodeId): void {
  const modes: readonly ReadMode[] = trustsClocks(run.simulation.setup) ? ['lease', 'readIndex'] : ['readIndex'];
  run.try({ type: 'read', to, key: KEY, mode: pick(prng, modes) });
}
