/**
 * What programs can do with the page: `await window.playground`, version 1, docs/playwright.md. Tests of others stand on
 * it, so nothing of it is taken back or changes its meaning; it only grows.
 */
import type { NodeId, Term } from '../../raft/types.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { NodeState, ScenarioDocument, ScenarioState, StepDocument } from '../../trace/scenario.ts';
import type { HandlerRun } from '../contract/pageCode.ts';

/** A node in the words of the scenario format. */
export interface DrivenNode extends Omit<NodeState, 'sessions'> {
  /** It is up, but does nothing until it is resumed. */
  readonly paused: boolean;
}

/** The cluster at a moment. */
export interface ClusterNow extends Pick<ScenarioState, 'inFlight' | 'requests' | 'violations'> {
  /** Virtual. */
  readonly time: VirtualMs;
  /** How many have happened. */
  readonly event: EventId;
  readonly nodes: Readonly<Record<NodeId, DrivenNode>>;
  /** The node that leads and can commit; null: no node does. */
  readonly leader: NodeId | null;
  /** All that think they lead. */
  readonly leaders: readonly NodeId[];
  /** The leader's, else the highest. */
  readonly term: Term;
}

/** A new run, as the scenario format has it; what is left out is as in a scenario without it. */
export interface NewCluster
  extends Pick<ScenarioDocument, 'seed' | 'network' | 'disk'>, Partial<Omit<ScenarioDocument['cluster'], 'nodes'>> {
  /** How many, or their names or how they begin. Five unless said otherwise. */
  readonly nodes?: number | ScenarioDocument['cluster']['nodes'];
}

/** Where a run comes from. Code that a test hands in runs at once. A link's code runs only with `runCode`; without it the link is refused. */
export type RunSource =
  | NewCluster
  | { readonly scenario: ScenarioDocument | string }
  | { readonly link: string; readonly runCode?: boolean };

export interface PlaygroundDriver {
  readonly version: 1;
  /** Shows another run. A new one stands before its first event. */
  open(source: RunSource): Promise<ClusterNow>;
  now(): Promise<ClusterNow>;
  /** One step of the scenario format, such as `{ crash: 'S1' }` or `{ run: 200 }`. */
  step(step: StepDocument): Promise<ClusterNow>;
  /** Plays event by event until `condition` holds, for at most `withinMs` of virtual time. Only that moment is drawn. */
  until(condition: (now: ClusterNow) => boolean | Promise<boolean>, withinMs?: VirtualMs): Promise<ClusterNow>;
  /** Makes the run again with this text as its code (null: with the core), and stays at this moment. */
  changeCode(text: string | null): Promise<ClusterNow>;
  /** The lines of the run's own code that ran in an event; null: none did. */
  handlerRun(event: EventId): Promise<HandlerRun | null>;
  /** The run up to this moment as a link: what follows the `#` of the page's address. */
  link(): Promise<string>;
  /** The run up to this moment as a scenario document. */
  scenario(): Promise<string>;
}
