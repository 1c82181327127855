/** What is so in a run that comes with the page, worked out without the page: the same document, played here. */
import { runToCompletion } from '../../src/base/pieces.ts';
import { decodeScenario } from '../../src/scenarios/decode/decode.ts';
import { runScenarioResumable } from '../../src/scenarios/runner.ts';
import { createInlineWorld } from '../../src/session/engine/inlineWorld.ts';
import { leadershipInputOf } from '../../src/session/engine/figureCounter.ts';
import { computeLeadership } from '../../src/session/facts/whoLeads.ts';
import type { ObservedNode } from '../../src/trace/event.ts';
import { englishReasonFormatter } from '../../src/i18n/en/steps.ts';

export interface NodeTruth {
  readonly id: string;
  readonly status: ObservedNode['status'];
  readonly term: number;
  readonly leads: boolean;
  /** It leads, and can’t commit any more. */
  readonly old: boolean;
  readonly lastIndex: number;
  /** The term of each entry, by index; of a node that is down, on its disk. */
  readonly terms: ReadonlyMap<number, number>;
}

export interface Moment {
  readonly event: number;
  /** Something of the run is still to come. */
  readonly before: boolean;
  readonly nodes: readonly NodeTruth[];
  /** Who leads: one node or none, more only where Election Safety is broken. */
  readonly leaders: readonly string[];
  readonly hindered: boolean;
  /** The term of what some node has committed by now, by index. */
  readonly committed: ReadonlyMap<number, number>;
  /** Properties that were broken by now. */
  readonly broken: readonly string[];
}

/** Places in a run where it is looked at, evenly spread over its events; the last of them is its end. */
const PLACES = 40;

/** One moment of each kind that the run comes to, its end among them. */
export function momentsOf(text: string): Moment[] {
  return [...new Map(placesIn(text).map((moment) => [kindOf(moment), moment])).values()];
}

/** What views say in different ways: who leads, who is down, what is broken. */
export function kindOf({ nodes, leaders, hindered, broken }: Moment): string {
  const statuses = [...new Set(nodes.map(({ status }) => status))].sort();
  return JSON.stringify([leaders.length, hindered, nodes.some(({ old }) => old), statuses, broken.length > 0]);
}

function placesIn(text: string): Moment[] {
  const scenario = decodeScenario(text);
  const told = createInlineWorld(scenario.setup);
  const { run } = runToCompletion(runScenarioResumable(scenario, told, englishReasonFormatter));
  const last = told.simulation.eventCount;
  const events = new Set(Array.from({ length: PLACES }, (_, i) => Math.max(1, Math.round((last * (i + 1)) / PLACES))));

  const committed = new Map<number, number>();
  const held = new Map<string, Map<number, number>>();
  let ledTerm = 0;
  const shown = createInlineWorld(scenario.setup, {
    commands: run.commands,
    listener: (_event, observed) => {
      observed.forEach(noteCommitted);
      for (const { node } of observed) if (node?.role === 'leader') ledTerm = Math.max(ledTerm, node.currentTerm);
    },
  });
  shown.simulation.observed.forEach(noteCommitted);
  function noteCommitted({ id, node }: ObservedNode): void {
    if (node === null) return;
    const { log, commitIndex } = node;
    // What is committed may be compacted in the same event.
    const terms = held.get(id) ?? new Map<number, number>();
    held.set(id, terms.set(log.snapshotIndex, log.snapshotTerm));
    for (const { index, term } of log.entries) terms.set(index, term);
    for (const [index, term] of terms) if (index > 0 && index <= commitIndex && !committed.has(index)) committed.set(index, term);
  }
  return [...events].map((event) => {
    while (shown.simulation.eventCount < event && shown.runOne(Infinity));
    const { leader, rivals, blockedBy, old } = computeLeadership({ ...leadershipInputOf(shown.simulation), ledTerm });
    return {
      event,
      before: event < last,
      nodes: shown.simulation.observed.map((node) => nodeTruth(node, old.has(node.id))),
      leaders: leader === null ? [] : [leader, ...rivals].map(({ id }) => id),
      hindered: blockedBy !== null,
      committed: new Map(committed),
      broken: shown.violations().map(({ property }) => property),
    };
  });
}

function nodeTruth({ id, status, node, disk }: ObservedNode, old: boolean): NodeTruth {
  const { log, currentTerm } = node ?? disk;
  return {
    id,
    status,
    term: currentTerm,
    leads: node?.role === 'leader',
    old,
    lastIndex: log.snapshotIndex + log.entries.length,
    terms: new Map(log.entries.map(({ index, term }) => [index, term])),
  };
}
