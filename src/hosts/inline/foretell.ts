/** What an event would do, found out by letting it happen on a copy. */
import { present } from '../../base/assert.ts';
import { rulesWith } from '../../bugs/registry.ts';
import { foresee, type RuleCall } from '../../raft/foresee.ts';
import { createNode, type NodeStart } from '../../raft/node.ts';
import type { Rules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Supposition } from '../../simulation/suppose.ts';
import type { NodeWork } from '../../simulation/limits.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { failureOf } from '../host.ts';
import { programOf } from '../nodeProgram.ts';

export interface Foretold {
  /** As the trace would have it if it happened now. */
  readonly event: TraceEvent;
  /** The rules that the node would ask, in order. */
  readonly asked: readonly RuleCall[];
  /** The cluster after it. */
  readonly copy: Simulation;
}

/**
 * What `what` would do at `at`. `simulation` stays as it is. `rules`: those of
 * the cluster, bugs included, unless something else is asked. A node with code of its own
 * runs that, unless `byCore`.
 *
 * @throws RangeError with a sentence when it can't happen there
 */
export function foretell(
  simulation: Simulation,
  what: Supposition,
  at: VirtualMs,
  rules: Rules = rulesWith(simulation.setup.cluster.bugs),
  byCore = false,
): Foretold {
  const { copy, work } = simulation.suppose(what, at);
  const events: TraceEvent[] = [];
  copy.onEvent((event) => events.push(event));
  const asked = !byCore && runsCode(copy, work) ? [] : carryOut(copy, work, rules);
  return { event: present(events[0], 'the event'), asked, copy };
}

/** Carries the work out, if it is for somebody's own code. */
function runsCode(copy: Simulation, work: NodeWork): boolean {
  if (work.op !== 'start' && work.op !== 'step') return false;
  // Nobody else holds the copy's nodes.
  const node = copy.observed.find(({ id }) => id === work.id)?.node as RaftNode;
  if ((work.op === 'start' ? work.start.code : (work.input.code ?? node.code)) === undefined) return false;
  const program = programOf(copy.setup.cluster);
  try {
    if (work.op === 'start') copy.complete(null, program.create(work.start));
    else copy.complete(program.step(node, work.input), node);
  } catch (error) {
    const { message, slip } = failureOf(work.id, error);
    copy.fail(message, slip);
  }
  return true;
}

function carryOut(copy: Simulation, work: NodeWork, rules: Rules): readonly RuleCall[] {
  if (work.op === 'step') {
    // Nobody else holds the copy's nodes, and `foresee` changes a clone only.
    const node = present(copy.observed.find(({ id }) => id === work.id)?.node, `process ${work.id}`) as Readonly<RaftNode>;
    const { outcome, error, asked, after } = foresee(node, work.input, rules);
    if (outcome === null) copy.fail(error ?? 'it throws');
    else copy.complete(outcome, after);
    return asked;
  }
  if (work.op === 'start') start(copy, work.start, rules);
  else copy.complete(null, null);
  return [];
}

function start(copy: Simulation, from: NodeStart, rules: Rules): void {
  try {
    copy.complete(null, createNode(from, rules));
  } catch (error) {
    copy.fail(error instanceof Error ? error.message : String(error));
  }
}
