/** Injects two overlapping faults into a real three-member etcd, and records its logs together with what was really done. */
import { setTimeout as wait } from 'node:timers/promises';
import { EtcdCluster, type EtcdMember } from '../../cli/bench/etcdCluster.ts';
import type { FaultKind, FaultPairRecording, InjectedFault } from './judge.ts';

/** Two faults, each on the member that has the given role when the fault begins. */
export interface FaultPair {
  readonly faults: readonly (readonly [FaultKind, 'leader' | 'follower'])[];
  /** Whether the first fault is also the first to be repaired. */
  readonly repairsInOrder: boolean;
  /** Whether etcd runs with its defaults. In 3.4, those are no pre-vote, and text logs whose Raft lines have only whole seconds. */
  readonly usesDefaults: boolean;
}

const KINDS: readonly FaultKind[] = ['kill', 'freeze', 'stop', 'partition'];
const TARGETED = KINDS.flatMap((kind) => (['leader', 'follower'] as const).map((role) => [kind, role] as const));

/** All 64 ordered pairs. The order of repairs and etcd's settings vary among them. */
export const faultPairs: readonly FaultPair[] = TARGETED.flatMap((first, i) =>
  TARGETED.map((second, k) => ({
    faults: [first, second],
    repairsInOrder: ((i >> 1) + k) % 2 === 0,
    usesDefaults: (i + (k >> 1)) % 4 === 3,
  })),
);

export const nameOfFaultPair = ({ faults }: FaultPair): string => faults.map((fault) => fault.join('-')).join('-then-');

/** How long each fault lasts before the next step. etcd 3.4 takes 5 s to report a connection that hangs. */
const HOLD_MS = 8000;

type ActiveFault = Omit<InjectedFault, 'member' | 'until'> & { readonly member: EtcdMember };

const untilNow = (fault: ActiveFault): InjectedFault => ({ ...fault, member: fault.member.name, until: Date.now() });

async function inject(cluster: EtcdCluster, member: EtcdMember, kind: FaultKind): Promise<void> {
  if (kind === 'freeze') member.process?.kill('SIGSTOP');
  else if (kind === 'partition') cluster.isolate(member, (await cluster.status(member)).id);
  else member.process?.kill(kind === 'kill' ? 'SIGKILL' : 'SIGTERM');
}

async function repair(cluster: EtcdCluster, member: EtcdMember, kind: FaultKind): Promise<void> {
  if (kind === 'freeze') member.process?.kill('SIGCONT');
  else if (kind === 'partition') cluster.reconnect(member);
  else {
    // A leader that hands over to a frozen member can hang in its shutdown, until its supervisor kills it.
    await cluster.kill(member, 'SIGKILL');
    await cluster.restart(member);
  }
}

/**
 * A run ends early if `signal` aborts it, or if another program takes a stopped member's port. It is then recorded up to that point.
 * Returns null if it didn't get as far as the first fault.
 */
export async function recordFaultPair(
  pair: FaultPair,
  signal: AbortSignal,
): Promise<(FaultPairRecording & { readonly isComplete: boolean }) | null> {
  const cluster = new EtcdCluster(['--unsafe-no-fsync', ...(pair.usesDefaults ? [] : ['--logger=zap', '--pre-vote'])], signal);
  const active: ActiveFault[] = [];
  const repaired: InjectedFault[] = [];
  const recorded = (): FaultPairRecording => ({
    faults: [...repaired, ...active.map(untilNow)].sort((a, b) => a.from - b.from),
    files: cluster.members.map((member) => [`${member.name}.log`, cluster.log(member)]),
  });
  try {
    if (!(await cluster.start())) return null;
    await cluster.leader();
    const ids = await Promise.all(cluster.members.map(async (member) => BigInt((await cluster.status(member)).id).toString(16)));
    const healthy = (): EtcdMember[] => cluster.members.filter((each) => !active.some(({ member }) => member === each));
    for (const [kind, role] of pair.faults) {
      const leader = (await cluster.leader(healthy())).member;
      const member = role === 'leader' ? leader : (healthy().find((each) => each !== leader) as EtcdMember);
      active.push({ member, id: ids[cluster.members.indexOf(member)] ?? '', kind, from: Date.now() });
      await inject(cluster, member, kind);
      await wait(HOLD_MS, undefined, { signal });
    }
    for (const fault of pair.repairsInOrder ? [...active] : active.toReversed()) {
      await repair(cluster, fault.member, fault.kind);
      repaired.push(untilNow(fault));
      active.splice(active.indexOf(fault), 1);
      await cluster.leader(healthy());
    }
    return { ...recorded(), isComplete: true };
  } catch (error) {
    if (signal.aborted || (error as { readonly code?: string }).code === 'EADDRINUSE')
      return active.length + repaired.length === 0 ? null : { ...recorded(), isComplete: false };
    throw error;
  } finally {
    await cluster.close();
  }
}
