// Provides a simulated cluster that a test advances one message at a time, with the invariant checker attached.

import { createChecker, type Checker } from '../checking/checker.ts';
import { startInlineRun, applyCommandNow, type InlineHost, runUntil } from '../hosts/inline/inlineHost.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { MessageType } from '../raft/messages.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { type ClusterSetup, defaultDisk, defaultNetwork } from '../trace/run.ts';

/** A cluster on a manual network: a message arrives only when the test delivers it. */
export class ManualCluster {
  readonly simulation: Simulation;
  readonly host: InlineHost;
  readonly checker: Checker;

  constructor(cluster: ClusterSetup, rules: Partial<Rules>) {
    const network = { ...defaultNetwork, mode: 'manual' } as const;
    ({ simulation: this.simulation, host: this.host } = startInlineRun({ seed: 1, cluster, network, disk: defaultDisk }, [], {
      ...paperRules,
      ...rules,
    }));
    const checker = createChecker(cluster, this.simulation.observed);
    this.simulation.onEvent((event, observed) => checker.afterEvent(event, observed, this.simulation.requests));
    this.checker = checker;
  }

  do(type: 'campaign' | 'crash' | 'restart' | 'heartbeat', ...nodes: string[]): this {
    for (const node of nodes) applyCommandNow(this.simulation, this.host, { type, node });
    return this.settleDisks();
  }

  /** Delivers the oldest message of this kind from one node to another. */
  deliver(type: MessageType, from: string, to: string): this {
    const next = this.simulation.inFlight().find(({ message }) => message.type === type && message.from === from && message.to === to);
    if (next === undefined) throw new Error(`no ${type} from ${from} to ${to} in flight`);
    applyCommandNow(this.simulation, this.host, { type: 'deliver', message: next.id });
    return this.settleDisks();
  }

  /** Delivers messages between these nodes until none is left. Messages to or from other nodes stay in flight. */
  deliverAmong(...nodes: string[]): this {
    for (;;) {
      const next = this.simulation.inFlight().find(({ message: { from, to } }) => nodes.includes(from) && nodes.includes(to));
      if (next === undefined) return this;
      applyCommandNow(this.simulation, this.host, { type: 'deliver', message: next.id });
      this.settleDisks();
    }
  }

  private settleDisks(): this {
    runUntil(this.simulation, this.host, this.simulation.now);
    return this;
  }
}
