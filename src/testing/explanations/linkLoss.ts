// Works out from a run's commands which links lose every message, independently of the simulation's own list.

import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';

/** Returns whether the link lets no new message through after `commands`, apart from any cut. */
export function isLinkDeadAfter({ network }: Simulation['setup'], commands: readonly RunCommand[], from: string, to: string): boolean {
  let [shared, own] = [network, network];
  for (const command of commands) {
    if (command.type !== 'network') continue;
    if (command.link === null) own = shared = { ...shared, ...command.settings };
    else if (command.link.from === from && command.link.to === to) own = { ...own, ...command.settings };
  }
  return from !== to && own.mode === 'timed' && own.loss === 1 && own.duplicate === 0;
}
