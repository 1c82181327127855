/** A cluster on the page, in the words of somebody who tests one. Time is virtual: nothing here waits for a clock. */
import type { Page } from '@playwright/test';
import { fileURLToPath } from 'node:url';
import type {
  Answer,
  ClusterNow,
  PlaygroundDriver,
  PropertyCheck,
  ReadOptions,
  RunSource,
  WaitOptions,
  WriteOptions,
} from '../../session/driving/drivingContract.ts';
import type { StepDocument } from '../../trace/scenario.ts';

declare global {
  interface Window {
    readonly playground: Promise<PlaygroundDriver>;
    /** Of the test, which runs elsewhere. Null: it threw. */
    conditionHolds(nowAsJson: string): Promise<boolean | null>;
  }
}

export type Condition = (now: ClusterNow) => boolean | Promise<boolean>;

type DriverMethod = Exclude<keyof PlaygroundDriver, 'version'>;

export class RaftCluster {
  /** Playwright’s, which shows it. */
  readonly page: Page;
  readonly #address: string;
  #condition: ((now: ClusterNow) => Promise<boolean | null>) | null = null;
  #isConditionExposed = false;
  /** The run on show is another test's. */
  #isLeft = false;

  constructor(page: Page, address: string) {
    this.page = page;
    this.#address = address;
  }

  /** Shows a new cluster or a scenario before its first event, or the run of a link at the link's moment. */
  open(source: RunSource = {}): Promise<ClusterNow> {
    this.#isLeft = false;
    return this.#call('open', source);
  }

  /** How everything stands. */
  now(): Promise<ClusterNow> {
    return this.#call('now');
  }

  /** Plays the rest of a scenario or link. Then throws if an `expect` was false, a step failed or a node threw. */
  playToEnd(): Promise<ClusterNow> {
    return this.#call('playToEnd');
  }

  /** What `toHoldEveryProperty` goes by. */
  checkProperties(): Promise<PropertyCheck> {
    return this.#call('checkProperties');
  }

  /** Plays event by event until `condition` holds, for at most `within` ms of virtual time (10,000). */
  async until(condition: Condition, { within }: WaitOptions = {}): Promise<ClusterNow> {
    // An error of the condition is the test's own, so it is thrown as it is, and doesn't travel through the page.
    const thrown: unknown[] = [];
    this.#condition = async (now) => {
      try {
        // A condition in JavaScript may give any value, and null has a meaning here.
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

  /** Plays until a node leads that can commit, and gives its name. */
  leader(options: WaitOptions = {}): Promise<string> {
    return this.#call('leader', options);
  }

  /** Plays until these nodes, or all members that run, have the same log, all of it committed, applied and on disk. */
  agreement(...nodes: readonly string[] | readonly [...string[], WaitOptions]): Promise<ClusterNow> {
    const last = nodes.at(-1);
    const hasOptions = typeof last === 'object' && !Array.isArray(last);
    return this.#call('agreement', (hasOptions ? nodes.slice(0, -1) : nodes) as string[], hasOptions ? last : {});
  }

  /** Plays until no client waits for an answer any more, and gives the newest. */
  answer(options: WaitOptions = {}): Promise<Answer> {
    return this.#call('answer', options);
  }

  /** Lets this much virtual time pass. */
  run(ms: number): Promise<ClusterNow> {
    return this.step({ run: ms });
  }

  /** Makes the run again with this text as the nodes' code: the same seed and steps, up to the same moment. */
  changeCode(text: string | null): Promise<ClusterNow> {
    return this.#call('changeCode', text);
  }

  crash(node: string): Promise<ClusterNow> {
    return this.step({ crash: node });
  }

  restart(node: string): Promise<ClusterNow> {
    return this.step({ restart: node });
  }

  pause(node: string): Promise<ClusterNow> {
    return this.step({ pause: node });
  }

  resume(node: string): Promise<ClusterNow> {
    return this.step({ resume: node });
  }

  /** Makes a node's election timer fire now. */
  timeout(node: string): Promise<ClusterNow> {
    return this.step({ campaign: node });
  }

  /** Cuts these nodes off from all others; among themselves they still talk. */
  async cutOff(...nodes: readonly string[]): Promise<ClusterNow> {
    const others = Object.keys((await this.now()).nodes).filter((node) => !nodes.includes(node));
    return this.partition(nodes, others);
  }

  /** Only nodes of one group reach each other. */
  partition(...groups: readonly (readonly string[])[]): Promise<ClusterNow> {
    return this.step({ partition: groups.filter((group) => group.length > 0) });
  }

  /** Mends every cut. */
  heal(): Promise<ClusterNow> {
    return this.step({ heal: true });
  }

  /** A client sets a key and waits for the answer. It asks the leader, or the node `to`. With `within`, the answer may be `pending`. */
  write(key: string, value: string, options: WriteOptions = {}): Promise<Answer> {
    return this.#call('write', key, value, options);
  }

  /** A client reads a key and waits for the answer. It asks the leader, or the node `from`. With `within`, the answer may be `pending`. */
  read(key: string, options: ReadOptions = {}): Promise<Answer> {
    return this.#call('read', key, options);
  }

  /** Any step of the scenario format. */
  step(step: StepDocument): Promise<ClusterNow> {
    return this.#call('step', step);
  }

  /** The run up to this moment, from the `#` of an address on. */
  link(): Promise<string> {
    return this.#call('link');
  }

  /** The run up to this moment as a scenario file. */
  scenario(): Promise<string> {
    return this.#call('scenario');
  }

  /** Nothing of the run on show is seen from now on: what isn't opened by `open` begins as a new cluster. */
  beginAnew(): void {
    this.#isLeft = this.isOpen;
  }

  /** Whether there is a run to speak of. */
  get isOpen(): boolean {
    return this.page.url() !== 'about:blank' && !this.#isLeft;
  }

  /**
   * Calls the page's driver. Its errors come back as text and are thrown here with the caller's stack. Playwright would put
   * `page.evaluate:` and the error's class before them, and the frames of the page's minified scripts after them.
   */
  async #call<Method extends DriverMethod>(
    method: Method,
    ...args: Parameters<PlaygroundDriver[Method]>
  ): Promise<Awaited<ReturnType<PlaygroundDriver[Method]>>> {
    const { stack = '' } = new Error();
    // A page that was opened otherwise is driven as it is.
    if (this.page.url() === 'about:blank') await this.page.goto(this.#address);
    if (this.#isLeft) await this.open();
    if (method === 'until') await this.#exposeCondition();
    const sent: unknown[] = args.map((arg) => (typeof arg === 'function' ? null : arg));
    const outcome = await this.page.evaluate(callDriver, { method, args: sent });
    if ('value' in outcome) return outcome.value as Awaited<ReturnType<PlaygroundDriver[Method]>>;
    const error = new Error(outcome.error);
    error.stack = [`Error: ${outcome.error}`, ...callerFrames(stack)].join('\n');
    throw error;
  }

  async #exposeCondition(): Promise<void> {
    if (this.#isConditionExposed) return;
    this.#isConditionExposed = true;
    // As text it costs half of what Playwright's own way of sending it does.
    await this.page.exposeFunction('conditionHolds', (now: string) => this.#condition?.(JSON.parse(now) as ClusterNow));
  }
}

/** Runs in the page, so it can use nothing else of this file. A function can't be sent there: `until` gets one that calls the test's. */
async function callDriver({ method, args }: { method: DriverMethod; args: unknown[] }): Promise<{ value: unknown } | { error: string }> {
  if (method === 'until') {
    args[0] = async (now: ClusterNow) =>
      (await window.conditionHolds(JSON.stringify(now))) ?? Promise.reject(new Error('The condition threw.'));
  }
  try {
    const driver = (await window.playground) as unknown as Record<DriverMethod, (...args: unknown[]) => Promise<unknown>>;
    return { value: await driver[method](...args) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

/** The frames of a stack without those of this file, which is minified in the package. So the first one is the line of the test. */
function callerFrames(stack: string): string[] {
  const ownFile = [import.meta.url, fileURLToPath(import.meta.url)];
  return stack.split('\n').filter((line) => /^\s+at /.test(line) && !ownFile.some((name) => line.includes(name)));
}
