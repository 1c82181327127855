// Trouble at one click: crashing the leader, and switching the autopilot on and off.

import type { VirtualMs } from '../../trace/names.ts';
import type { Cluster } from '../contract/cluster.ts';
import type { Frame } from '../contract/frame.ts';
import type { Page } from '../contract/page.ts';
import type { AutopilotPace } from '../contract/pageState.ts';
import { newestLeader } from '../facts/clusterFacts.ts';
import type { Autopilot } from './autopilot.ts';

/** Crashes the newest leader of `cluster`; says so if there is none, or if another leads the second one. */
export function crashLeader(page: Page, cluster: Cluster): void {
  const leaderOf = (of: Cluster): string | null => newestLeader(of.store.getState().frame)?.id ?? null;
  const { second } = page.store.getState();
  const crashed = leaderOf(cluster);
  if (crashed === null) {
    page.notify('info', { kind: 'noLeaderToCrash', inB: cluster === second });
    return;
  }
  void cluster.command({ type: 'crash', node: crashed });
  if (second === null || cluster === second) return;
  const leader = leaderOf(second);
  if (leader !== crashed) page.notify('info', { kind: 'crashesFollowerInB', crashed, leader });
}

// Lets the autopilot at the first cluster: shows it every moment while time plays, and gives the commands it comes up with.

export class Pilot {
  readonly #page: Page;
  #autopilot: Autopilot | null = null;
  /** What it was shown last: a selection, say, is no new moment. */
  #seen: Frame | null = null;

  constructor(page: Page) {
    this.#page = page;
    page.first.store.subscribe(({ frame }) => {
      if (this.#autopilot === null || frame === this.#seen || !page.store.getState().playing) return;
      this.#seen = frame;
      for (const command of this.#autopilot.at(frame)) void page.first.command(command);
    });
  }

  /** Null: off. Turned on again later, it makes other trouble. */
  set(pace: AutopilotPace | null): void {
    const { setup, frame } = this.#page.first.store.getState();
    this.#autopilot = null;
    this.#page.store.setState({ autopilot: pace });
    if (pace !== null) void this.#start(pace, setup.seed + frame.eventCount, setup.cluster.options.electionTimeoutMs[1]);
  }

  /** Its file is fetched when somebody wants trouble. */
  async #start(pace: AutopilotPace, seed: number, longestTimeoutMs: VirtualMs): Promise<void> {
    const { Autopilot } = await import('./autopilot.ts');
    if (this.#page.store.getState().autopilot === pace) this.#autopilot = new Autopilot(seed, pace, longestTimeoutMs);
  }
}
