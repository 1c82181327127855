/**
 * The automation API that the page exposes as `await window.playground` (version 1, see docs/implement/playwright.md). Third-party tests
 * depend on it, so it may only be extended: nothing may be removed or change its meaning.
 */
import type { NodeId, ReadMode, Term } from '../../raft/types.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ScenarioNodeState, NodeReference, ScenarioDocument, ScenarioState, StepDocument } from '../../trace/scenario.ts';
import type { HandlerExecutionTrace } from '../contract/pageCode.ts';

/** A node's state as the automation API reports it, using the field names of the scenario format. */
export interface DriverNodeState extends Omit<ScenarioNodeState, 'sessions'> {
  /** True if the process is alive but handles nothing until it is resumed. */
  readonly paused: boolean;
}

/** The state of the cluster at the displayed moment, as the automation API reports it. */
export interface ClusterNow extends Pick<ScenarioState, 'leader' | 'leaders' | 'inFlight' | 'requests' | 'violations'> {
  /** The virtual time in ms. */
  readonly time: VirtualMs;
  /** The number of events so far. */
  readonly event: EventId;
  readonly nodes: Readonly<Record<NodeId, DriverNodeState>>;
  /** The leader's term or, without a leader, the highest term of any node. */
  readonly term: Term;
}

/** The settings for a new run, in the scenario format. Omitted settings have the same defaults as in a scenario. */
export interface NewCluster
  extends Pick<ScenarioDocument, 'seed' | 'network' | 'disk'>, Partial<Omit<ScenarioDocument['cluster'], 'nodes'>> {
  /** The number of nodes, or a list of their names or initial states. Defaults to five nodes. */
  readonly nodes?: number | ScenarioDocument['cluster']['nodes'];
}

/**
 * The run to open: a new cluster, a scenario or a share link. Code that a test passes in runs immediately. A link that contains
 * code is refused unless `runCode` is set. Settings beside a scenario replace its own.
 */
export type RunSource =
  | NewCluster
  | ({ readonly scenario: ScenarioDocument | string } & NewCluster)
  | { readonly link: string; readonly runCode?: boolean };

/** A client request together with its outcome. */
export type Answer = ClusterNow['requests'][number];

/** Limits how long a call waits. `within` is in virtual ms and defaults to ten seconds. */
export interface WaitOptions {
  readonly within?: number;
}

/**
 * Options for the test driver's `write`. If the time limit `within` is given, a request that has no reply by then is returned as
 * `pending`. Otherwise the call fails after ten virtual seconds.
 */
export interface WriteOptions extends WaitOptions {
  /** The node to send the request to. Defaults to the leader, waiting for one if necessary. */
  readonly to?: NodeId;
}

/**
 * Options for the automation API's `read`. `from` chooses the node to ask, like `to` in `WriteOptions`, and `within` works as it
 * does there.
 */
export interface ReadOptions extends WaitOptions {
  readonly from?: NodeId;
  readonly mode?: ReadMode;
}

/** Reports whether all of Raft's properties hold in the run up to the displayed moment. */
export interface PropertyCheck {
  /** `unknown` means that nothing is violated so far, but steps are unplayed, a step failed, a node threw or a check gave up. */
  readonly verdict: 'holds' | 'violated' | 'unknown';
  /** Why the verdict is not `holds`, one line per reason. */
  readonly reasons: readonly string[];
}

/** The automation API through which tests and scripts control the page: the object that `window.playground` resolves to. */
export interface PlaygroundDriver {
  readonly version: 1;
  /** Opens another run. A new cluster or a scenario is paused before its first event. */
  open(source: RunSource): Promise<ClusterNow>;
  now(): Promise<ClusterNow>;
  /** Returns the node that a reference stands for at the displayed moment. Rejects if there is none. */
  who(reference: NodeReference): Promise<NodeId>;
  /** Carries out one step in the scenario format, such as `{ crash: 'S1' }` or `{ run: 200 }`. */
  step(step: StepDocument): Promise<ClusterNow>;
  /**
   * Plays event by event until `condition` holds, for at most `withinMs` of virtual time. Only the final moment is drawn. `name`
   * identifies the condition in the error message.
   */
  until(condition: (now: ClusterNow) => boolean | Promise<boolean>, withinMs?: VirtualMs, name?: string): Promise<ClusterNow>;
  /** Plays the rest of a scenario or link, then rejects if an `expect` was false, a step failed or a node threw. */
  playToEnd(): Promise<ClusterNow>;
  checkProperties(): Promise<PropertyCheck>;
  /** Plays until there is a leader that can commit, and returns it. */
  leader(options?: WaitOptions): Promise<NodeId>;
  /** Plays until `nodes` (by default, all running members) have the same log, with all of it committed, applied and on disk. */
  agreement(nodes?: readonly NodeId[], options?: WaitOptions): Promise<ClusterNow>;
  /** Plays until no request is pending, and returns the newest request. */
  answer(options?: WaitOptions): Promise<Answer>;
  write(key: string, value: string, options?: WriteOptions): Promise<Answer>;
  read(key: string, options?: ReadOptions): Promise<Answer>;
  /** Rebuilds the run with this source as its user code (null for the built-in Raft), and stays at the displayed moment. */
  changeCode(text: string | null): Promise<ClusterNow>;
  /** Returns the lines of user code that ran in an event, or null if none did. */
  handlerRun(event: EventId): Promise<HandlerExecutionTrace | null>;
  /** Returns the run up to the displayed moment as the fragment of a share link. */
  link(): Promise<string>;
  /** Returns the run up to the displayed moment as a scenario document. */
  scenario(): Promise<string>;
  /** Returns and forgets the warnings of the calls so far, such as that an expectation checked nothing. */
  takeWarnings(): Promise<string[]>;
}
