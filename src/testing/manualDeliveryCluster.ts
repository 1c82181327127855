// Provides a simulated cluster that a test advances one message at a time, with the invariant checker attached.

import { SimulationHarness } from '../hosts/inline/harness.ts';
import { BuiltInRaftProgram } from '../hosts/nodeProgram.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { MessageType } from '../raft/messages.ts';
import { Simulation } from '../simulation/simulation.ts';
import { type ClusterSetup, defaultDiskSettings, defaultNetworkSettings } from '../trace/run.ts';

/** A cluster on a manual network: a message arrives only when the test delivers it. */
export class ManualDeliveryCluster extends SimulationHarness {
  constructor(cluster: ClusterSetup, rules: Partial<Rules>) {
    const network = { ...defaultNetworkSettings, mode: 'manual' } as const;
    super(Simulation.create({ seed: 1, cluster, network, disk: defaultDiskSettings }), {
      program: new BuiltInRaftProgram({ ...paperRules, ...rules }),
    });
  }

  do(type: 'campaign' | 'crash' | 'restart' | 'heartbeat', ...nodes: string[]): this {
    for (const node of nodes) this.apply({ type, node });
    return this.settleDisks();
  }

  /** Delivers the oldest message of this kind from one node to another. */
  deliver(type: MessageType, from: string, to: string): this {
    const next = this.simulation.inFlight().find(({ message }) => message.type === type && message.from === from && message.to === to);
    if (next === undefined) throw new Error(`no ${type} from ${from} to ${to} in flight`);
    this.apply({ type: 'deliver', message: next.id });
    return this.settleDisks();
  }

  /** Delivers messages between these nodes until none is left. Messages to or from other nodes stay in flight. */
  deliverAmong(...nodes: string[]): this {
    for (;;) {
      const next = this.simulation.inFlight().find(({ message: { from, to } }) => nodes.includes(from) && nodes.includes(to));
      if (next === undefined) return this;
      this.apply({ type: 'deliver', message: next.id });
      this.settleDisks();
    }
  }

  private settleDisks(): this {
    this.runUntil(this.simulation.now);
    return this;
  }
}
