/**
 * Measures failover times of real systems with an election timeout of 1 s: the installed etcd, and a small Go program that uses Debian's
 * hashicorp/raft.
 */
import { execFile } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { EtcdCluster } from './etcdCluster.ts';
import { withGoProgram } from './goProgram.ts';

const run = promisify(execFile);

/** Returns the failover time of each trial in ms. @throws if Go or the library is missing */
export function measureHashicorpFailovers(nodes: number, trials: number): Promise<number[]> {
  return withGoProgram('src/cli/bench/hashicorpFailover.go', async (program) => {
    const { stdout } = await run(program, [`-nodes=${nodes}`, `-trials=${trials}`]);
    return stdout.trim().split('\n').map(Number);
  });
}

const ETCD_CLUSTERS = 4;
/** A cluster is replaced after this many kills, which keeps its logs short. */
const KILLS_PER_CLUSTER = 10;
const CLUSTER_TIMEOUT_MS = 300_000;
const CLUSTER_FAILURES_MAX = 5;

/** Returns the failover times of three-member clusters in ms, from the leader's SIGKILL to the log line that announces a new leader. */
export async function measureEtcdFailovers(preVote: boolean, trials: number): Promise<number[]> {
  const flags = ['--logger=zap', `--pre-vote=${preVote}`, '--heartbeat-interval=100', '--election-timeout=1000'];
  const times: number[] = [];
  const failures: unknown[] = [];
  const measure = async (): Promise<void> => {
    while (times.length < trials && failures.length <= CLUSTER_FAILURES_MAX) {
      const cluster = new EtcdCluster(flags, AbortSignal.timeout(CLUSTER_TIMEOUT_MS));
      try {
        if (!(await cluster.start())) throw new Error('etcd didn’t start');
        for (let i = 0; i < KILLS_PER_CLUSTER && times.length < trials; i += 1) times.push(await killLeader(cluster));
      } catch (error) {
        // Tolerate a few failures, because another program can take a member's port while it is down.
        failures.push(error);
      } finally {
        await cluster.close();
      }
    }
  };
  await Promise.all(Array.from({ length: ETCD_CLUSTERS }, measure));
  if (times.length < trials) throw new AggregateError(failures, 'too many etcd clusters failed');
  return times.slice(0, trials);
}

/** Kills the leader, waits for a new one, and restarts the killed member. Returns the failover time in ms. */
async function killLeader(cluster: EtcdCluster): Promise<number> {
  await cluster.leader();
  await wait(2000);
  const { member, term } = await cluster.leader();
  // Kill the leader at a random point between two heartbeats.
  await wait(500 * Math.random());
  const killedAt = Date.now();
  await cluster.kill(member, 'SIGKILL');
  const wonAt = await cluster.pollUntil(() => {
    const lines = cluster.members.flatMap((each) => [...cluster.log(each).matchAll(/"ts":"([^"]+)".* became leader at term (\d+)"/g)]);
    const later = lines.filter((line) => Number(line[2]) > term).map((line) => Date.parse(line[1] ?? ''));
    return later.length > 0 && Math.min(...later);
  });
  await cluster.restart(member);
  return wonAt - killedAt;
}
