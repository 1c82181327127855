/** A cluster on the page, in the words of somebody who tests one. Time is virtual: nothing here waits for a clock. */
import type { Page } from '@playwright/test';
import type { ClusterNow, PlaygroundDriver, RunSource } from '../../session/driving/drivingContract.ts';
import type { StepDocument } from '../../trace/scenario.ts';

declare global {
  interface Window {
    readonly playground: Promise<PlaygroundDriver>;
    /** Of the test, which runs elsewhere. */
    conditionHolds(nowAsJson: string): Promise<boolean>;
  }
}

/** What became of something that a client asked for. */
export type Answer = ClusterNow['requests'][number];

export type Condition = (now: ClusterNow) => boolean | Promise<boolean>;

/** For how much virtual time to wait at most, in ms: ten seconds unless said otherwise. */
export interface Within {
  readonly within?: number;
}

export class RaftCluster {
  /** Playwright’s, which shows it. */
  readonly page: Page;
  readonly #address: string;
  #condition: Condition | null = null;
  /** The run on show is another test's. */
  #isLeft = false;

  constructor(page: Page, address: string) {
    this.page = page;
    this.#address = address;
  }

  /** Shows a new cluster before its first event, a scenario, or the run of a link. */
  async open(source: RunSource = {}): Promise<ClusterNow> {
    this.#isLeft = false;
    await this.#show();
    // Its type is too deep for what Playwright makes of it.
    return this.page.evaluate<ClusterNow, unknown>(async (from) => (await window.playground).open(from as RunSource), source);
  }

  /** How everything stands. */
  async now(): Promise<ClusterNow> {
    await this.#show();
    return this.page.evaluate(async () => (await window.playground).now());
  }

  /** Plays event by event until `condition` holds, for at most `within` ms of virtual time (10,000). */
  async until(condition: Condition, { within }: Within = {}): Promise<ClusterNow> {
    await this.#show();
    // As text it costs half of what Playwright's own way of sending it does.
    if (this.#condition === null)
      await this.page.exposeFunction('conditionHolds', (now: string) => this.#condition?.(JSON.parse(now) as ClusterNow));
    this.#condition = condition;
    return this.page.evaluate(
      async (most) => (await window.playground).until((now) => window.conditionHolds(JSON.stringify(now)), most),
      within,
    );
  }

  /** Plays until a node leads that can commit, and gives its name. */
  async leader(): Promise<string> {
    await this.#show();
    const { leader } = await this.page.evaluate(async () => (await window.playground).until((now) => now.leader !== null));
    return leader ?? '';
  }

  /** Plays until these nodes, or all members that run, have the same log, all of it committed, applied and on disk. */
  async agreement(...nodes: readonly string[]): Promise<ClusterNow> {
    await this.#show();
    return this.page.evaluate(async (named) => {
      const agree = (now: ClusterNow): boolean => {
        const config = now.nodes[now.leader ?? '']?.config;
        const members = config === undefined ? [] : [...config.voters, ...config.votersOutgoing, ...config.learners];
        const meant = named.length > 0 ? named : members.filter((id) => now.nodes[id]?.up === true && !now.nodes[id].paused);
        const ends = meant.map((id) => {
          const node = now.nodes[id];
          const last = (node?.firstIndex ?? 0) - 1 + (node?.logTerms.length ?? 0);
          return node?.lastApplied === last && node.durableIndex === last
            ? `${last}, term ${node.logTerms.at(-1) ?? node.snapshotTerm}`
            : null;
        });
        return !ends.includes(null) && new Set(ends).size === 1;
      };
      return (await window.playground).until(agree);
    }, nodes);
  }

  /** Plays until no client waits for an answer any more, and gives the newest. */
  async answer({ within }: Within = {}): Promise<Answer> {
    await this.#show();
    const { requests } = await this.page.evaluate(
      async (most) => (await window.playground).until((now) => now.requests.every(({ status }) => status !== 'pending'), most),
      within,
    );
    const newest = requests.at(-1);
    if (newest === undefined) throw new Error('No client has asked for anything.');
    return newest;
  }

  /** Lets this much virtual time pass. */
  run(ms: number): Promise<ClusterNow> {
    return this.step({ run: ms });
  }

  /** Makes the run again with this text as the nodes' code: the same seed and steps, up to the same moment. */
  async changeCode(text: string | null): Promise<ClusterNow> {
    await this.#show();
    return this.page.evaluate(async (code) => (await window.playground).changeCode(code), text);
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

  /** A client sets a key and waits for the answer. It asks the leader, or the node `to`. */
  async write(key: string, value: string, { to }: { readonly to?: string } = {}): Promise<Answer> {
    return this.#ask({ propose: { to: to ?? (await this.leader()), set: [key, value] } });
  }

  /** A client reads a key and waits for the answer. */
  async read(
    key: string,
    { from, mode }: { readonly from?: string; readonly mode?: 'log' | 'readIndex' | 'lease' | 'local' } = {},
  ): Promise<Answer> {
    return this.#ask({ read: { to: from ?? (await this.leader()), key, ...(mode === undefined ? {} : { mode }) } });
  }

  /** One step of the scenario format: whatever else can be done to a cluster. */
  async step(step: StepDocument): Promise<ClusterNow> {
    await this.#show();
    return this.page.evaluate<ClusterNow, unknown>(async (document) => (await window.playground).step(document as StepDocument), step);
  }

  /** The run up to this moment, from the `#` of an address on. */
  async link(): Promise<string> {
    await this.#show();
    return this.page.evaluate(async () => (await window.playground).link());
  }

  /** The run up to this moment as a scenario file. */
  async scenario(): Promise<string> {
    await this.#show();
    return this.page.evaluate(async () => (await window.playground).scenario());
  }

  /** Nothing of the run on show is seen from now on: what isn't opened by `open` begins as a new cluster. */
  beginAnew(): void {
    this.#isLeft = this.isOpen;
  }

  /** Whether there is a run to speak of. */
  get isOpen(): boolean {
    return this.page.url() !== 'about:blank' && !this.#isLeft;
  }

  async #ask(step: StepDocument): Promise<Answer> {
    const { requests } = await this.step(step);
    const place = requests.length - 1;
    const after = await this.page.evaluate(
      async (at) => (await window.playground).until((now) => now.requests[at]?.status !== 'pending'),
      place,
    );
    const answer = after.requests[place];
    if (answer === undefined) throw new Error('The request is gone.');
    return answer;
  }

  /** A page that was opened otherwise is driven as it is. */
  async #show(): Promise<void> {
    if (this.page.url() === 'about:blank') await this.page.goto(this.#address);
    if (this.#isLeft) await this.open();
  }
}
