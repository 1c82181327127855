/** Failover times of real systems with a timeout of 1 s: the installed etcd, and a program of ours on Debian's hashicorp/raft. */
import { execFile } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { EtcdCluster } from './etcdCluster.ts';
import { withGoProgram } from './goProgram.ts';

const run = promisify(execFile);

/** In ms. @throws where Go or the library is missing */
export function hashicorpFailovers(nodes: number, trials: number): Promise<number[]> {
  return withGoProgram('src/cli/bench/hashicorpFailover.go', async (program) => {
    const { stdout } = await run(program, [`-nodes=${nodes}`, `-trials=${trials}`]);
    return stdout.trim().split('\n').map(Number);
  });
}

const ETCD_CLUSTERS = 4;
/** A cluster is replaced after so many kills, which keeps its logs short. */
const KILLS_PER_CLUSTER = 10;
const CLUSTER_PATIENCE_MS = 300_000;
const CLUSTER_FAILURES_MAX = 5;

/** In ms, from SIGKILL of the leader of three members to the log line in which another says that it leads. */
export async function etcdFailovers(preVote: boolean, trials: number): Promise<number[]> {
  const flags = ['--logger=zap', `--pre-vote=${preVote}`, '--heartbeat-interval=100', '--election-timeout=1000'];
  const times: number[] = [];
  const failures: unknown[] = [];
  const measure = async (): Promise<void> => {
    while (times.length < trials && failures.length <= CLUSTER_FAILURES_MAX) {
      const cluster = new EtcdCluster(flags, AbortSignal.timeout(CLUSTER_PATIENCE_MS));
      try {
        if (!(await cluster.start())) throw new Error('etcd didn’t start');
        for (let i = 0; i < KILLS_PER_CLUSTER && times.length < trials; i += 1) times.push(await killLeader(cluster));
      } catch (error) {
        // Another program can take a port while its member is down.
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

/** Leaves the cluster whole again. */
async function killLeader(cluster: EtcdCluster): Promise<number> {
  await cluster.leader();
  await wait(2000);
  const { member, term } = await cluster.leader();
  // Any moment between two heartbeats.
  await wait(500 * Math.random());
  const killedAt = Date.now();
  await cluster.end(member, 'SIGKILL');
  const wonAt = await cluster.until(() => {
    const lines = cluster.members.flatMap((each) => [...cluster.log(each).matchAll(/"ts":"([^"]+)".* became leader at term (\d+)"/g)]);
    const later = lines.filter((line) => Number(line[2]) > term).map((line) => Date.parse(line[1] ?? ''));
    return later.length > 0 && Math.min(...later);
  });
  await cluster.restart(member);
  return wonAt - killedAt;
}
