/** An election timeout in the words of real systems, within what each of them accepts. docs/numbers.md names the sources. */
import { type AskSettings, longestStall, timingOf } from './askSettings.ts';

export const FLAG_SYSTEMS = ['etcd', 'Consul', 'Vault', 'Nomad', 'hashicorp/raft', 'TiKV'] as const;
export type FlagSystem = (typeof FLAG_SYSTEMS)[number];

export interface SystemFlags {
  readonly system: FlagSystem;
  /** To copy into its command line, its configuration file or its code. */
  readonly text: string;
  /** The least election timeout that this gives. */
  readonly timeoutMs: number;
  /**
   * Why that isn't the timeout that was asked for; null: it is. `steps`: the system counts in larger steps. `lease`: its
   * leader gives up after half the timeout, which a stall mustn't reach. `most`: it accepts nothing longer.
   */
  readonly differs: 'steps' | 'lease' | 'most' | null;
}

const ETCD_MOST_MS = 50_000;
/** hashicorp/raft's timeouts, which Consul, Vault and Nomad multiply. */
const HASHICORP = { timeoutMs: 1000, leaseMs: 500, leastMs: 5, mostMultiplier: 10 };

/** For the timeout of a column. Where a system can't have exactly that, it gets the next longer one, since longer is safer. */
export function flagsFor(system: FlagSystem, settings: AskSettings): SystemFlags {
  const { timeout, heartbeatMs, roundTrip } = timingOf(settings);
  const [wantedMs] = timeout;
  const flags = (text: string, timeoutMs: number, longer: 'steps' | 'lease' = 'steps'): SystemFlags => ({
    system,
    text,
    timeoutMs,
    differs: timeoutMs === wantedMs ? null : timeoutMs < wantedMs ? 'most' : longer,
  });
  // The longest that a leader may hear no answer: a heartbeat interval, a stall and a round trip.
  const silenceMs = heartbeatMs + longestStall(settings) + roundTrip[1];
  switch (system) {
    case 'etcd': {
      // It counts the timeout in whole heartbeats, and wants at least five.
      const timeoutMs = Math.min(ETCD_MOST_MS, wantedMs);
      const interval = Math.max(1, Math.floor(Math.min(heartbeatMs, timeoutMs / 5)));
      const tick = [interval, interval - 1, interval - 2].find((each) => 2 * each > interval && timeoutMs % each === 0) ?? interval;
      const whole = tick * Math.min(Math.max(5, Math.ceil(timeoutMs / tick)), Math.floor(ETCD_MOST_MS / tick));
      return flags(`--heartbeat-interval=${tick} --election-timeout=${whole}`, whole);
    }
    case 'hashicorp/raft': {
      // Its HeartbeatTimeout is a follower's election timeout. The lease may be as long, and no longer.
      const ms = Math.max(HASHICORP.leastMs, Math.ceil(wantedMs));
      const lines = ['HeartbeatTimeout', 'ElectionTimeout', 'LeaderLeaseTimeout'].map(
        (name) => `config.${name} = ${ms} * time.Millisecond`,
      );
      return flags(lines.join('\n'), ms);
    }
    case 'TiKV': {
      // Ten ticks, as by default. The lease has to end a tick before the timeout.
      const tick = Math.ceil(wantedMs / 10);
      const heartbeatTicks = Math.max(1, Math.floor(heartbeatMs / tick));
      const lines = [
        '[raftstore]',
        `raft-base-tick-interval = "${tick}ms"`,
        `raft-heartbeat-ticks = ${heartbeatTicks}`,
        'raft-election-timeout-ticks = 10',
        `raft-store-max-leader-lease = "${9 * tick}ms"`,
      ];
      return flags(lines.join('\n'), 10 * tick);
    }
    default: {
      const [forTimeout, forLease] = [Math.ceil(wantedMs / HASHICORP.timeoutMs), Math.ceil(silenceMs / HASHICORP.leaseMs)];
      const needed = Math.max(forTimeout, forLease);
      const times = Math.min(HASHICORP.mostMultiplier, needed);
      const text = {
        Consul: `performance {\n  raft_multiplier = ${times}\n}`,
        Vault: `storage "raft" {\n  performance_multiplier = ${times}\n}`,
        Nomad: `server {\n  raft_multiplier = ${times}\n}`,
      }[system];
      const found = flags(text, times * HASHICORP.timeoutMs, forLease > forTimeout ? 'lease' : 'steps');
      return needed > times ? { ...found, differs: 'most' } : found;
    }
  }
}
