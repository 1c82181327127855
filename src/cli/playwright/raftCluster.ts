/** Defines the API through which a Playwright test drives a cluster on the page. Time is virtual, so no method waits for a real clock. */
import type { Page } from '@playwright/test';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import type {
  Answer,
  ClusterNow,
  DriverNodeState,
  PlaygroundDriver,
  PropertyCheck,
  ReadOptions,
  RunSource,
  WaitOptions,
  WriteOptions,
} from '../../session/driving/drivingContract.ts';
import type { ExpectationDocument, StepDocument, NodeOverridesDocument } from '../../trace/scenario.ts';
import { warnOfCall, warnOfExtraArguments, warnOfUnknownOptions } from './ignoredArguments.ts';

declare global {
  interface Window {
    readonly playground: Promise<PlaygroundDriver>;
    /** Evaluates the condition of `until` in the test's process. Resolves to null if the condition threw. */
    conditionHolds(nowAsJson: string): Promise<boolean | null>;
  }
}

export type Condition = (now: ClusterNow) => boolean | Promise<boolean>;

type DriverMethod = Exclude<keyof PlaygroundDriver, 'version' | 'takeWarnings'>;

export class RaftCluster {
  /** The Playwright page that shows the cluster. */
  readonly page: Page;
  readonly #address: string;
  #condition: ((now: ClusterNow) => Promise<boolean | null>) | null = null;
  #isConditionExposed = false;
  /** Whether the run on the page was left there by a previous test. */
  #hasStaleRun = false;
  /** The nodes of the last `cutOff`, until the network is healed or partitioned again. */
  #cutOffNodes: readonly string[] = [];

  constructor(page: Page, address: string) {
    this.page = page;
    this.#address = address;
  }

  /** Opens a new cluster or a scenario before its first event, or a link's run at the moment stored in the link. */
  open(source: RunSource = {}): Promise<ClusterNow> {
    if ('link' in source) warnOfUnknownOptions('open', source, ['link', 'runCode']);
    this.#hasStaleRun = false;
    this.#cutOffNodes = [];
    return this.#call('open', source);
  }

  /** Returns the cluster's current state. */
  now(): Promise<ClusterNow> {
    return this.#call('now');
  }

  /** Returns the state of each node that is up. Throws if there is none, so that a loop of assertions can't pass without checking. */
  async upNodes(): Promise<(DriverNodeState & { readonly id: string })[]> {
    const nodes = Object.entries((await this.now()).nodes).flatMap(([id, node]) => (node.up ? [{ id, ...node }] : []));
    if (nodes.length === 0) throw new Error('No node is up.');
    return nodes;
  }

  /** Returns the node that a scenario's `{"who": …}` stands for now, without waiting. Throws if there is none. */
  who(role: 'leader' | 'follower', nth = 1): Promise<string> {
    return this.#call('who', { who: role, nth });
  }

  /** Plays the rest of a scenario or link. Then throws if an `expect` was false, a step failed or a node threw. */
  playToEnd(): Promise<ClusterNow> {
    return this.#call('playToEnd');
  }

  /** Checks Raft's properties. `toHoldEveryProperty` is based on this result. */
  checkProperties(): Promise<PropertyCheck> {
    return this.#call('checkProperties');
  }

  /** Plays event by event until a function or a scenario's expectation holds, for at most `within` ms of virtual time (10,000 by default). */
  async until(condition: Condition | ExpectationDocument, options: WaitOptions = {}): Promise<ClusterNow> {
    warnOfUnknownOptions('until', options, ['within']);
    const { within } = options;
    if (condition instanceof Promise)
      throw new Error('until: expected a function or an expectation, found a promise. Pass the function itself, not its result.');
    if (typeof condition === 'object') return this.step({ until: condition, ...(within !== undefined && { within }) });
    if (typeof condition !== 'function') throw new Error(`until: expected a function or an expectation, found ${inspect(condition)}`);
    // An error in the condition belongs to the test, so it is rethrown unchanged instead of passing through the page.
    const thrown: unknown[] = [];
    this.#condition = async (now) => {
      try {
        // Convert to a boolean, because untyped code may return anything, and null signals an error here.
        return Boolean((await condition(now)) as unknown);
      } catch (error) {
        thrown.push(error);
        return null;
      }
    };
    try {
      return await this.#call('until', () => true, within, String(condition));
    } catch (error) {
      throw thrown.length > 0 ? thrown[0] : error;
    }
  }

  /** Plays until there is a leader that can commit, and returns its name. */
  leader(options: WaitOptions = {}): Promise<string> {
    warnOfUnknownOptions('leader', options, ['within']);
    return this.#call('leader', options);
  }

  /** Plays until the given nodes, or by default all running members, have the same log, fully committed, applied and on disk. */
  agreement(...nodes: readonly string[] | readonly [...string[], WaitOptions]): Promise<ClusterNow> {
    const last = nodes.at(-1);
    const hasOptions = typeof last === 'object' && !Array.isArray(last);
    const [named, options] = hasOptions ? [nodes.slice(0, -1), last] : [nodes, {}];
    warnOfUnknownOptions('agreement', options, ['within']);
    if (named.length === 1) warnOfCall('agreement', 'compares a single node only with itself. Name another one, or none.');
    return this.#call('agreement', named as string[], options);
  }

  /** Plays until no client request is pending, and returns the latest answer. */
  answer(options: WaitOptions = {}): Promise<Answer> {
    warnOfUnknownOptions('answer', options, ['within']);
    return this.#call('answer', options);
  }

  /** Advances virtual time by `ms`. */
  run(ms: number): Promise<ClusterNow> {
    return this.step({ run: ms });
  }

  /** Replays the run with this source code on the nodes, using the same seed and steps, up to the same moment. */
  changeCode(text: string | null): Promise<ClusterNow> {
    return this.#call('changeCode', text);
  }

  crash(node: string, ...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('crash', extra);
    return this.step({ crash: node });
  }

  /** Starts a crashed node. Any `options` and `bugs` are for this node alone, and last through later restarts. */
  restart(node: string, overrides?: NodeOverridesDocument): Promise<ClusterNow> {
    return this.step({ restart: overrides ? { node, ...overrides } : node });
  }

  /** Empties the disk of a node that is down. */
  wipe(node: string, ...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('wipe', extra);
    return this.step({ wipe: node });
  }

  /** Starts a new node, which knows no members, in place of one that is down. */
  replace(node: string, ...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('replace', extra);
    return this.step({ replace: node });
  }

  /** Copies a node's disk to a backup named `as`. */
  keepDisk(node: string, as: string): Promise<ClusterNow> {
    return this.step({ keepDisk: { node, as } });
  }

  /** Puts a backup on the disk of a node that is down. */
  restoreDisk(node: string, from: string): Promise<ClusterNow> {
    return this.step({ restoreDisk: { node, from } });
  }

  /** Undoes the newest durable writes of a node that is down. */
  loseWrites(node: string, last: number): Promise<ClusterNow> {
    return this.step({ loseWrites: { node, last } });
  }

  /** Forces a configuration on a node that is down, and declares its whole log committed. */
  recover(node: string, voters: readonly string[], learners: readonly string[] = []): Promise<ClusterNow> {
    return this.step({ recover: { node, voters, learners } });
  }

  /** Makes a node's writes complete by themselves, wait for a `write` step, or fail. */
  disk(node: string, mode: 'timed' | 'manual' | 'full'): Promise<ClusterNow> {
    return this.step({ disk: { node, mode } });
  }

  pause(node: string, ...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('pause', extra);
    return this.step({ pause: node });
  }

  resume(node: string, ...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('resume', extra);
    return this.step({ resume: node });
  }

  /** Makes a node's election timer fire now. */
  timeout(node: string, ...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('timeout', extra);
    return this.step({ campaign: node });
  }

  /** Partitions these nodes from all others. They can still reach each other. An earlier partition ends. */
  async cutOff(...nodes: readonly string[]): Promise<ClusterNow> {
    if (nodes.length === 0) warnOfCall('cutOff', 'was given no node, so it cuts nothing.');
    const others = Object.keys((await this.now()).nodes).filter((node) => !nodes.includes(node));
    const rejoining = this.#cutOffNodes.filter((node) => !nodes.includes(node));
    const now = await this.partition(nodes, others);
    if (rejoining.length > 0)
      warnOfCall('cutOff', `reconnects ${rejoining.join(', ')}. To keep the earlier cut, use partition(). To end it, call heal() first.`);
    this.#cutOffNodes = nodes;
    return now;
  }

  /** Partitions the network, so that nodes can reach only others in the same group. */
  partition(...groups: readonly (readonly string[])[]): Promise<ClusterNow> {
    if (groups.length === 1)
      warnOfCall('partition', 'was given one group, so every other node is alone. To keep the others connected, use cutOff().');
    return this.step({ partition: groups.filter((group) => group.length > 0) });
  }

  /** Restores all cut links. */
  heal(...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('heal', extra, 'no arguments, and heals every link');
    return this.step({ heal: true });
  }

  /** Sets a key through the leader, or the node `to`, and waits for the answer. With `within`, the answer may be `pending`. */
  write(key: string, value: string, options: WriteOptions = {}): Promise<Answer> {
    warnOfUnknownOptions('write', options, ['to', 'within']);
    return this.#call('write', key, value, options);
  }

  /** Reads a key from the leader, or the node `from`, and waits for the answer. With `within`, the answer may be `pending`. */
  read(key: string, options: ReadOptions = {}): Promise<Answer> {
    warnOfUnknownOptions('read', options, ['from', 'mode', 'within']);
    return this.#call('read', key, options);
  }

  /** Sends a write without waiting for its answer. */
  startWrite(key: string, value: string, options: Omit<WriteOptions, 'within'> = {}): Promise<Answer> {
    return this.write(key, value, { ...options, within: 0 });
  }

  /** Sends a read without waiting for its answer. */
  startRead(key: string, options: Omit<ReadOptions, 'within'> = {}): Promise<Answer> {
    return this.read(key, { ...options, within: 0 });
  }

  /** Performs any step of the scenario format. */
  async step(step: StepDocument, ...extra: never[]): Promise<ClusterNow> {
    warnOfExtraArguments('step', extra, 'one step');
    const now = await this.#call('step', step);
    if ('heal' in step || 'partition' in step) this.#cutOffNodes = [];
    return now;
  }

  /** Returns a link to the run up to this moment, as a URL fragment that starts with `#`. */
  link(): Promise<string> {
    return this.#call('link');
  }

  /** Returns the run up to this moment as the text of a scenario file. */
  scenario(): Promise<string> {
    return this.#call('scenario');
  }

  /** Discards the current run. Unless `open` is called first, the next call starts a new cluster. */
  beginAnew(): void {
    this.#hasStaleRun = this.isOpen;
    this.#cutOffNodes = [];
  }

  /** Whether a run is open. */
  get isOpen(): boolean {
    return this.page.url() !== 'about:blank' && !this.#hasStaleRun;
  }

  /**
   * Calls a method of the page's driver. Errors are returned as text and rethrown here with the caller's stack. Otherwise Playwright
   * would prefix them with `page.evaluate:` and the error's class, and append stack frames from the page's minified scripts.
   */
  async #call<Method extends DriverMethod>(
    method: Method,
    ...args: Parameters<PlaygroundDriver[Method]>
  ): Promise<Awaited<ReturnType<PlaygroundDriver[Method]>>> {
    const { stack = '' } = new Error();
    // If the test has already navigated the page, use it as it is.
    if (this.page.url() === 'about:blank') await this.page.goto(this.#address);
    if (this.#hasStaleRun) await this.open();
    if (method === 'until') await this.#exposeCondition();
    const sent: unknown[] = args.map((arg) => (typeof arg === 'function' ? null : arg));
    const outcome = await this.page.evaluate(callDriver, { method, args: sent });
    for (const warning of outcome.warnings ?? []) console.warn(`Warning: cluster.${method}(): ${warning}`);
    if ('value' in outcome) return outcome.value as Awaited<ReturnType<PlaygroundDriver[Method]>>;
    const hint = containsPromise(args) ? '\nAn argument is a promise. Is an await missing, as in crash(await cluster.leader())?' : '';
    const error = new Error(outcome.error + hint);
    error.stack = [`Error: ${error.message}`, ...callerFrames(stack)].join('\n');
    throw error;
  }

  async #exposeCondition(): Promise<void> {
    if (this.#isConditionExposed) return;
    this.#isConditionExposed = true;
    // Passing the state as JSON text costs half as much as Playwright's own serialisation.
    await this.page.exposeFunction('conditionHolds', (now: string) => this.#condition?.(JSON.parse(now) as ClusterNow));
  }
}

type DriverOutcome = ({ value: unknown } | { error: string }) & { warnings?: string[] | undefined };

/**
 * Calls the driver. This runs in the page, so it can't use anything else in this file. Functions can't be sent to the page, so `until`
 * gets a stub that calls back into the test's condition.
 */
async function callDriver({ method, args }: { method: DriverMethod; args: unknown[] }): Promise<DriverOutcome> {
  if (method === 'until') {
    args[0] = async (now: ClusterNow) =>
      (await window.conditionHolds(JSON.stringify(now))) ?? Promise.reject(new Error('The condition threw.'));
  }
  // The page at `playgroundAddress` may be of a version without warnings.
  const takeWarnings = async () => ((await window.playground) as Partial<PlaygroundDriver> | undefined)?.takeWarnings?.();
  try {
    const driver = (await window.playground) as unknown as Record<DriverMethod, (...args: unknown[]) => Promise<unknown>>;
    return { value: await driver[method](...args), warnings: await takeWarnings() };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error), warnings: await takeWarnings().catch(() => []) };
  }
}

/** Looks as deep as a node's name can be in a step. A promise would reach the page as an empty object. */
function containsPromise(value: unknown, depth = 4): boolean {
  if (value instanceof Promise) return true;
  return depth > 0 && typeof value === 'object' && value !== null && Object.values(value).some((each) => containsPromise(each, depth - 1));
}

/** Returns a stack's frames without those of this file, which is minified in the package, so that the test's own line comes first. */
function callerFrames(stack: string): string[] {
  const ownFile = [import.meta.url, fileURLToPath(import.meta.url)];
  return stack.split('\n').filter((line) => /^\s+at /.test(line) && !ownFile.some((name) => line.includes(name)));
}
