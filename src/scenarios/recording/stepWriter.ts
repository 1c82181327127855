// Writes what a user does as steps that give the same run with this seed, and keep their meaning with other seeds: nodes are
// chosen by role, messages by type and link, and waiting includes what was waited for.

import type { NodeId } from '../../raft/types.ts';
import { roundToMicros } from '../../simulation/clock.ts';
import { leaderDetectionInputOf } from '../../simulation/leadershipInput.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { isClientRequestCommand } from '../../trace/request.ts';
import type { NodeReference, ScenarioDocument, StepDocument } from '../../trace/scenario.ts';
import { findDisagreements } from '../assertions.ts';
import { commandToScenarioStep } from '../export/writeRun.ts';
import { findReferencedNode, type NodeNames } from '../nodeReferences.ts';
import { findCommittingLeader } from '../scenarioState.ts';
import { applyScenarioCommand, EventBudget, type ResumableScenarioStep, runDueEvents, type SteppableSimulation } from '../world.ts';

/** A wait that took longer than this gets an explicit limit, as half of the default one is too little margin. */
const LONG_WAIT_MS = 5000;
/** The keys, below a step's action, whose value is a node. */
const NODE_KEYS = ['node', 'from', 'to', 'via'];

/** Collects steps while it carries them out on `world`, which has run the document's steps before them. */
export class StepWriter {
  readonly steps: StepDocument[] = [];
  readonly #world: SteppableSimulation;
  readonly #names: NodeNames;
  readonly #document: ScenarioDocument;
  readonly #budget = new EventBudget();
  /** In manual mode, the time that the next action has to name, because no step makes time pass. */
  #nextTime: Pick<StepDocument, 'at'> = {};

  constructor(document: ScenarioDocument, world: SteppableSimulation, names: NodeNames) {
    this.#document = document;
    this.#world = world;
    this.#names = names;
  }

  /**
   * Lets time pass. With `rounds`, the duration is the roundest one that leads to the same events. A wait that `leadsToViolation`
   * names no condition, because that may hold only with the bug.
   */
  *waitUntil(time: VirtualMs, rounds: boolean, leadsToViolation = false): ResumableScenarioStep {
    const { simulation, runOne } = this.#world;
    if (time <= simulation.now) return;
    if (simulation.setup.network.mode === 'manual') {
      simulation.advanceManualTime(time);
      this.#nextTime = { at: simulation.now };
      return;
    }
    let goal = leadsToViolation ? null : this.#findUnmetGoal();
    let start = simulation.now;
    while ((simulation.nextEventAt() ?? Infinity) <= time && runOne(time)) {
      if (this.#budget.spend()) yield;
      if (goal?.isMet() !== true) continue;
      const took = simulation.now - start;
      this.steps.push({ until: goal.until, ...(took > LONG_WAIT_MS && { within: Math.ceil(took / 1000) * 2000 }) });
      start = simulation.now;
      goal = null;
    }
    const next = simulation.nextEventAt() ?? Infinity;
    const exact = roundToMicros(time - start);
    const rounded = rounds ? [1, 10, 100].flatMap((per) => [Math.ceil(exact * per) / per, Math.floor(exact * per) / per]) : [];
    const run = rounded.find((ms) => roundToMicros(start + ms) >= simulation.now && roundToMicros(start + ms) < next) ?? exact;
    if (run > 0) this.steps.push({ run });
    runOne(roundToMicros(start + run));
  }

  /** Adds a command that the simulation accepts now. */
  *act(command: RunCommand): ResumableScenarioStep {
    const { simulation } = this.#world;
    const step = this.#toStep(command);
    this.steps.push({ ...(this.#choosesByRole(command) ? this.#withReferences(step, command) : step), ...this.#nextTime });
    this.#nextTime = {};
    yield* applyScenarioCommand(this.#world, command, this.#budget);
    const before = simulation.eventCount;
    yield* runDueEvents(this.#world, this.#budget);
    if (this.#document.exact === true && simulation.eventCount > before) this.steps.push({ runEvents: simulation.eventCount - before });
  }

  /** Returns what a user who lets time pass is probably waiting for. In an `exact` document, `until` would stop amid an instant. */
  #findUnmetGoal() {
    const { simulation } = this.#world;
    const goals = [
      { until: { leader: { not: null } }, isMet: () => findCommittingLeader(simulation) !== null },
      { until: { agree: [] }, isMet: () => findDisagreements([], simulation).length === 0 },
    ];
    return this.#document.exact === true ? null : (goals.find(({ isMet }) => !isMet()) ?? null);
  }

  /** A message's id would change with any edit of an earlier step. */
  #toStep(command: RunCommand): StepDocument {
    const inFlight = this.#world.simulation.inFlight();
    const envelope = 'message' in command ? inFlight.find(({ id }) => id === command.message) : undefined;
    if (envelope === undefined) return commandToScenarioStep(command);
    const { type, from, to } = envelope.message;
    const nth = inFlight.filter(({ message }) => message.type === type && message.from === from && message.to === to).indexOf(envelope) + 1;
    return { [command.type]: { type, from, to, nth, ...(command.type === 'delay' && { byMs: command.byMs }) } } as unknown as StepDocument;
  }

  /** Roles stand for nodes only if all nodes start alike, and the seed decides who leads. */
  #choosesByRole({ type }: RunCommand): boolean {
    const { cluster, network } = this.#document;
    const areAlike = cluster.nodes.every((node) => typeof node === 'string') && cluster.voters === undefined;
    return areAlike && network?.mode !== 'manual' && type !== 'stopClient';
  }

  /** Replaces the ids in a step, and adds a `let` step for the nodes that have no name yet. */
  #withReferences(step: StepDocument, command: RunCommand): StepDocument {
    const { simulation } = this.#world;
    const { nodes } = leaderDetectionInputOf(simulation);
    const roles: NodeReference[] = [{ who: 'leader' }, ...nodes.map((_, i) => ({ who: 'follower', ...(i > 0 && { nth: i + 1 }) }))];
    const named: Record<string, NodeReference> = {};
    const refer = (id: NodeId): NodeId | NodeReference => {
      const leads = findCommittingLeader(simulation)?.id === id;
      if (leads && isClientRequestCommand(command)) return { who: 'leader' };
      const known = [...this.#names].findLast(([, node]) => node === id);
      // With another seed, a node that was named earlier may not be the one that leads now.
      const attacksLeader = leads && ['crash', 'pause', 'partition', 'cut'].includes(command.type);
      if (known !== undefined && (!attacksLeader || Object.hasOwn(named, known[0]))) return { who: known[0] };
      const role = roles.find((each) => findReferencedNode(each, nodes, this.#names) === id);
      const isBeforeElection = nodes.every(({ currentTerm }) => currentTerm === 0);
      if (role === undefined || isBeforeElection || !this.#document.cluster.nodes.includes(id)) return id;
      const who = this.#unusedName(role.who === 'leader' ? 'old' : 'peer');
      named[who] = role;
      this.#names.set(who, id);
      return { who };
    };
    const written = mapNodes(withRestGroup(step, nodes.length), refer, [Object.keys(step)[0] ?? '', ...NODE_KEYS]) as StepDocument;
    if (Object.keys(named).length > 0) this.steps.push({ let: named });
    return written;
  }

  /** Later steps of the document may give names too. */
  #unusedName(stem: string): string {
    const written = JSON.stringify(this.#document.steps ?? []);
    for (let number = 1; ; number += 1) {
      const name = number === 1 ? stem : `${stem}${number}`;
      if (!this.#names.has(name) && !written.includes(`"${name}":`)) return name;
    }
  }
}

/** Writes the largest group of a partition of all nodes as "the rest". */
function withRestGroup(step: StepDocument, nodeCount: number): StepDocument {
  if (!('partition' in step) || step.partition.length < 2 || step.partition.flat().length < nodeCount) return step;
  return { partition: [...step.partition.toSorted((a, b) => a.length - b.length).slice(0, -1), 'rest'] };
}

function mapNodes(value: unknown, map: (id: NodeId) => unknown, nodeKeys: readonly string[], isNode = false): unknown {
  if (typeof value === 'string') return isNode ? map(value) : value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => mapNodes(each, map, NODE_KEYS, isNode));
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, mapNodes(each, map, NODE_KEYS, nodeKeys.includes(key))]));
}
