// Injects faults into a real three-member etcd cluster, and checks that the diagnosis of its logs names the right fault. Needs
// etcd installed.
import { randomInt } from 'node:crypto';
import { describe, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import { runToCompletion } from '../base/resumable.ts';
import { checkImportedTrace } from '../importers/checks/checkImportedTrace.ts';
import { importNamedTexts, importTexts } from '../importers/read.testkit.ts';
import type { ImportedTrace } from '../importers/importedTrace.ts';
import { isNotRunning } from '../importers/why/stateIndex.ts';
import { EtcdCluster, type EtcdMember } from '../cli/bench/etcdCluster.ts';
import { type FaultPairRecording, formsOfLogs } from './faultPairs/judge.ts';
import { type FaultPair, faultPairs, nameOfFaultPair, recordFaultPair } from './faultPairs/record.ts';
import { requireInstalledProgram } from './installed.ts';

interface EtcdScene {
  readonly cluster: EtcdCluster;
  readonly leader: EtcdMember;
  readonly id: string;
  readonly others: readonly [EtcdMember, EtcdMember];
  /** Waits until a member has written this since the scene began. */
  readonly written: (member: EtcdMember, line: RegExp) => Promise<unknown>;
}

/** Fault injectors, keyed by the expected diagnosis. */
const faults: Readonly<Record<string, (scene: EtcdScene) => Promise<unknown>>> = {
  async ended({ cluster, leader, others, written }) {
    await cluster.kill(leader, 'SIGKILL');
    await Promise.all(others.map(async (other) => written(other, /EOF|reset by peer|connection refused/)));
    await cluster.leader(others);
  },
  async stopped({ cluster, leader, others }) {
    await cluster.kill(leader, 'SIGTERM');
    await cluster.leader(others);
  },
  async stalled({ cluster, leader, others }) {
    leader.process?.kill('SIGSTOP');
    await cluster.leader(others);
    leader.process?.kill('SIGCONT');
    await cluster.leader();
  },
  async moved({ cluster, leader, others }) {
    await cluster.request(leader, 'maintenance/transfer-leadership', { targetID: (await cluster.status(others[0])).id });
    await cluster.leader();
  },
  async network({ cluster, leader, id, others, written }) {
    cluster.isolate(leader, id);
    await cluster.leader(others);
    // etcd 3.5 logs no error about a silent connection, so only the old leader's candidacies show that it was cut off.
    await written(leader, /(?:is starting a new election.*){3}/s);
  },
  async full({ cluster, leader }) {
    await cluster.pollUntil(async () => {
      await cluster.request(leader, 'kv/put', { key: btoa('key'), value: btoa('x'.repeat(100_000)) });
      return cluster.log(leader).includes('NOSPACE');
    });
  },
};

const FLAGS = ['--logger=zap', '--pre-vote', '--unsafe-no-fsync', '--quota-backend-bytes=262144'];
/** Diagnoses that an overloaded machine can cause by itself. Such an attempt is retried with a longer election timeout. */
const OF_BUSY_MACHINE = ['stalled', 'network', 'disk'];
const ELECTION_TIMEOUTS = [1000, 2000, 3000, 4000, 5000];
const ATTEMPT_MS = 90_000;

/** Returns null if the cluster didn't start or the attempt timed out. */
async function attempt(
  fault: (scene: EtcdScene) => Promise<unknown>,
  timeout: number,
): Promise<{ trace: ImportedTrace; term: number } | null> {
  const signal = AbortSignal.timeout(ATTEMPT_MS);
  const cluster = new EtcdCluster([...FLAGS, `--election-timeout=${timeout}`], signal);
  try {
    if (!(await cluster.start())) return null;
    const { member: leader, id, term } = await cluster.leader();
    const before = new Map(cluster.members.map((member) => [member, cluster.log(member).length]));
    const others = cluster.members.filter((member) => member !== leader) as [EtcdMember, EtcdMember];
    const written: EtcdScene['written'] = async (member, line) =>
      cluster.pollUntil(() => line.test(cluster.log(member).slice(before.get(member))));
    await fault({ cluster, leader, id, others, written });
    return { trace: importTexts(...cluster.members.map((member) => cluster.log(member))), term };
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  } finally {
    await cluster.close();
  }
}

describe.concurrent('a real etcd', { timeout: (ELECTION_TIMEOUTS.length + 1) * ATTEMPT_MS }, () => {
  it.for(Object.entries(faults))('violates no rule, and its fault is diagnosed as %s', async ([expected, fault], { expect }) => {
    requireInstalledProgram('etcd');
    const answers: (string | undefined)[] = [];
    for (const timeout of ELECTION_TIMEOUTS) {
      const { trace, term } = (await attempt(fault, timeout)) ?? {};
      if (trace === undefined) continue;
      expect(trace.lanes.map(({ label }) => label).toSorted()).toEqual(['n1', 'n2', 'n3']);
      expect(runToCompletion(checkImportedTrace(trace)).filter(({ result }) => result === 'violated')).toEqual([]);
      const change = trace.why[0]?.changes.find(({ went }) => went[0]?.term === term);
      if (change?.certain === true) expect([expected, ...OF_BUSY_MACHINE]).toContain(change.cause);
      answers.push(change?.cause ?? trace.why[0]?.remarks[0]?.kind);
      if (answers.includes(expected)) break;
    }
    expect(answers).toContain(expected);
  });
});

/** A pair takes about 25 s. On a machine that is too busy for that, the logs up to then are checked. */
const PAIR_MS = 40_000;

async function recordAtLeastOneFault(pair: FaultPair, limitMs = PAIR_MS): Promise<FaultPairRecording> {
  return (await recordFaultPair(pair, AbortSignal.timeout(limitMs))) ?? recordAtLeastOneFault(pair, limitMs + PAIR_MS);
}

// Load freezes members and drops their connections, so only the claims that it can't make true are checked here: that a process
// certainly wasn't running. faultPairs/faultPairs.test.ts checks all claims on recorded runs.
it(
  'a real etcd with a random pair of faults breaks no rule, and no running member is called stopped',
  { timeout: 10 * PAIR_MS },
  async ({ expect }) => {
    requireInstalledProgram('etcd');
    const pair = assertDefined(faultPairs[randomInt(faultPairs.length)], 'a pair');
    const recording = await recordAtLeastOneFault(pair);
    // All three members had agreed on a leader before the first fault.
    const whole = importNamedTexts(recording.files);
    expect(whole.lanes.map(({ label }) => label).toSorted()).toEqual(['n1', 'n2', 'n3']);
    expect(whole.why[0]?.firstLeader?.who).toHaveLength(1);
    const forms = [...formsOfLogs(recording.files)];
    const ended = recording.faults.filter(({ kind }) => kind === 'kill' || kind === 'stop');
    const wrong = forms.flatMap(([form, files]) => {
      const trace = importNamedTexts(files);
      const isEnded = (name: string): boolean =>
        trace.why.some(({ members }) =>
          members.some((each) => each.name === name && ended.some(({ id, member }) => each.ids.includes(id) || each.ids.includes(member))),
        );
      const claims = trace.why
        .flatMap(({ memberStates }) => memberStates)
        .filter((span) => span.certain && isNotRunning(span) && span.from >= (recording.faults[0]?.from ?? 0) && !isEnded(span.member));
      const violations = runToCompletion(checkImportedTrace(trace)).filter(({ result }) => result === 'violated');
      return [
        ...claims.map(({ member, state }) => `${form}: ${member} was ${state}`),
        ...violations.map(({ check }) => `${form}: ${check}`),
      ];
    });
    expect(wrong, nameOfFaultPair(pair)).toEqual([]);
  },
);
