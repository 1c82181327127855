/**
 * Provokes stale reads. A value that was just written through one leader must be visible at any other node that answers as
 * leader (dissertation §6.4).
 */
import type { Prng } from '../base/prng.ts';
import type { NodeId, ReadMode } from '../raft/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { usesLeaseReads } from './randomSetup.ts';
import { pickRandomElement } from '../base/random.ts';
import type { CheckedRun } from './checkedRun.ts';

const KEY = 'x';
const MAX_EVENTS_PER_WRITE = 60;

/** Returns the nodes that believe they are the leader, highest term first. */
export function nodesClaimingLeadership({ observed }: Simulation): NodeId[] {
  const leaders = observed.flatMap(({ node }) => (node?.role === 'leader' ? [node] : []));
  return leaders.sort((a, b) => b.currentTerm - a.currentTerm).map(({ id }) => id);
}

/**
 * Tries to provoke a stale read if several nodes believe they are the leader. Writes a new value through the newest one and, once
 * the write gets OK, reads it from the others.
 */
export function provokeStaleLeaderRead(run: CheckedRun, prng: Prng): void {
  const { simulation } = run;
  const [newest, ...staleLeaders] = nodesClaimingLeadership(simulation);
  if (newest === undefined || staleLeaders.length === 0) return;
  if (proposeWriteAndWait(run, newest)) for (const rival of staleLeaders) sendLinearizableRead(run, prng, rival);
}

/** Proposes a new value to node `to` and runs a few events. Returns whether the write got OK in that time. */
export function proposeWriteAndWait(run: CheckedRun, to: NodeId): boolean {
  const { simulation } = run;
  run.injectFault({ type: 'propose', to, command: { set: [KEY, `v${simulation.requests.length + 1}`] } });
  const request = simulation.requests.at(-1)?.id ?? 0;
  const isOk = (): boolean => simulation.requests[request - 1]?.status === 'ok';
  for (let left = MAX_EVENTS_PER_WRITE; left > 0 && !isOk() && run.finding === null; left -= 1) if (!run.step(Infinity)) break;
  return isOk();
}

/** Asks node `to` for the key that `proposeWriteAndWait` writes, using a random read mode that must be linearizable. */
export function sendLinearizableRead(run: CheckedRun, prng: Prng, to: NodeId): void {
  const modes: readonly ReadMode[] = usesLeaseReads(run.simulation.setup) ? ['lease', 'readIndex'] : ['readIndex'];
  run.injectFault({ type: 'read', to, key: KEY, mode: pickRandomElement(prng, modes) });
}
