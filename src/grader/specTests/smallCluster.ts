/**
 * A cluster that a small test moves: who times out, who reaches whom, which message comes late. Real nodes answer each
 * other, and nothing here reads a message. So no verdict depends on what somebody's messages look like.
 */
import { present } from '../../base/assert.ts';
import type { NodeId, Role, Term } from '../../raft/types.ts';
import type { Envelope, ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { EventId, MessageId } from '../../trace/names.ts';
import { defaultOptions } from '../../trace/run.ts';
import { commandIn, type JudgedProgram, JudgedRun, LIST } from '../judgedRun.ts';
import type { CodeHarm, TestFinding, TestMismatch, UnfitReason } from '../testVerdict.ts';
import { commandsOf, LATENCY_MS, setupOf, type SmallStart } from './smallStart.ts';

/** One run of a test. */
export interface SmallScene {
  readonly start: SmallStart;
  readonly play: (cluster: SmallCluster) => void;
  /**
   * `amongOurs`: it needs a leader that does what the code's own may never do. `remark`: the paper says otherwise, but
   * it does no harm. `whole`: it asks about all nodes, where the others ask about S2.
   */
  readonly is?: 'amongOurs' | 'remark' | 'whole';
}

export function scene(start: SmallStart, play: SmallScene['play'], is?: SmallScene['is']): SmallScene {
  return is === undefined ? { start, play } : { start, play, is };
}

/** The node that the tests ask about. */
export const YOURS = 'S2';

const MOST_EVENTS = 20_000;

type Memory = NonNullable<ObservedNode['node']>;

/** What a mismatch is about, as a number or a text that changes with it. */
const aspects = {
  role: (node: Memory) => node.role,
  log: (node: Memory) => node.log.entries.length + 1000 * (node.log.entries.at(-1)?.term ?? 0),
  commit: (node: Memory) => node.commitIndex + node.lastApplied,
};
const aspectOf: Partial<Record<TestMismatch['kind'], keyof typeof aspects>> = {
  role: 'role',
  elected: 'role',
  log: 'log',
  entryTerm: 'log',
  applied: 'commit',
  committed: 'commit',
  commitIndex: 'commit',
};

/** What turns out differently when candidates aren't in the terms that a test has meant them to be in. */
const aboutTerms: readonly TestMismatch['kind'][] = ['role', 'term', 'votedFor', 'vote', 'elected', 'notElected', 'timer'];

interface Moment {
  readonly event: EventId;
  readonly role: string;
  readonly log: number;
  readonly commit: number;
}

export class SmallCluster extends JudgedRun {
  readonly ids: readonly NodeId[];
  readonly #isWhole: boolean;
  /** How each node stood after each event that it handled. */
  readonly #moments = new Map<NodeId, Moment[]>();
  /** The test's question began after this event. */
  #asked: EventId = 0;
  #together: string;
  /** How many times a node has asked for pre-votes. */
  #preVotes = 0;
  /** How many times the test has set a node's term, at its start or by an election. From two on, it relies on how they compare. */
  #termsSet: number;
  #skippedTerm: NodeId | null = null;
  /** Leaders whose heartbeat the test has kept a majority from answering, and the first of them that stepped down for that. */
  readonly #starved = new Set<NodeId>();
  #steppedDown: NodeId | null = null;
  #intercept: ((envelope: Envelope) => void) | null = null;

  constructor({ start, is }: SmallScene, judged: JudgedProgram) {
    super(setupOf(start), judged, MOST_EVENTS);
    this.ids = this.simulation.setup.cluster.voters;
    this.#together = this.ids.join();
    this.#termsSet = start.terms === undefined ? 0 : 1;
    this.#isWhole = is === 'whole' && judged.code?.nodes === undefined;
  }

  /** Starts the nodes, which have to come up with what the test has put on their disks. */
  boot(): void {
    this.begin((event) => this.#hear(event));
    this.given(() => {
      for (const { id, term, votedFor, log } of this.simulation.setup.cluster.nodes) {
        this.#note(id, 0);
        this.expectTerm(id, term);
        this.expectVotedFor(id, votedFor);
        this.expectLog(id, commandsOf(log.map((entry) => entry.term)));
      }
    });
  }

  #hear({ id, node, kind, command, sent }: TraceEvent): void {
    if (sent[0]?.message.type === 'PreVote') this.#preVotes += 1;
    if (node !== null && (kind === 'deliver' || kind === 'timer' || command !== null)) this.#note(node, id);
  }

  #note(id: NodeId, event: EventId): void {
    const { node } = this.seen(id);
    if (node === null) return;
    const moments = this.#moments.get(id) ?? [];
    moments.push({ event, role: aspects.role(node), log: aspects.log(node), commit: aspects.commit(node) });
    this.#moments.set(id, moments);
  }

  // What can be seen

  node(id: NodeId): Memory {
    return present(this.seen(id).node, id);
  }

  leads(id: NodeId): boolean {
    return this.seen(id).node?.role === 'leader';
  }

  /** The clients' commands in a node's log. */
  log(id: NodeId): string[] {
    const { node, disk } = this.seen(id);
    return (node ?? disk).log.entries.map((entry) => commandIn(entry)).filter((command) => command !== null);
  }

  hasCommitted(id: NodeId, command: string): boolean {
    const { log, commitIndex } = this.node(id);
    return log.entries.some((entry) => entry.index <= commitIndex && commandIn(entry) === command);
  }

  underWay(from?: NodeId, to?: NodeId): Envelope[] {
    return this.simulation
      .inFlight()
      .filter(
        ({ message, deliverAt }) => deliverAt !== null && message.from === (from ?? message.from) && message.to === (to ?? message.to),
      );
  }

  othersThan(...ids: NodeId[]): NodeId[] {
    return this.ids.filter((id) => !ids.includes(id));
  }

  /** The others that a node's messages get to now. */
  #reachedBy(id: NodeId): NodeId[] {
    const { cuts } = this.simulation.conditions;
    return this.othersThan(id).filter((other) => !cuts.some(({ from, to }) => from === id && to === other));
  }

  #reachesMajority(id: NodeId): boolean {
    return 2 * (this.#reachedBy(id).length + 1) > this.ids.length;
  }

  // The network

  /** From now on only these nodes reach each other. */
  only(...group: NodeId[]): void {
    const together = group.toSorted().join();
    if (together === this.#together) return;
    this.#together = together;
    this.do(
      group.length === this.ids.length ? { type: 'heal', links: null } : { type: 'partition', groups: group.length > 1 ? [group] : [] },
    );
  }

  split(...groups: NodeId[][]): void {
    this.#together = '|';
    this.do({ type: 'partition', groups });
  }

  /** From now on every message arrives. It's for finding out what the code would do in good conditions, before a test ends. */
  healAll(): void {
    this.#intercept = null;
    this.only(...this.ids);
  }

  drop(from: NodeId, to?: NodeId): void {
    for (const { id } of this.underWay(from, to)) this.do({ type: 'drop', message: id });
  }

  wait(ms: number): void {
    const until = this.now + ms;
    while (this.next(until));
  }

  /** What is under way arrives, this many times over. */
  hop(times = 1): void {
    for (let i = 0; i < times; i += 1) {
      if (this.#intercept !== null) this.underWay().forEach(this.#intercept);
      this.wait(LATENCY_MS);
    }
  }

  /** The nodes answer each other until they're silent, or it's `enough`. */
  talk(enough: () => boolean = () => false, most = 12): void {
    for (let hops = 0; hops < most && !enough() && this.underWay().length > 0; hops += 1) this.hop();
  }

  /** Keeps back what one node sends another meanwhile: the messages themselves, or copies of them. */
  keep(what: 'messages' | 'copies', from: NodeId, to: NodeId, meanwhile: () => void): MessageId[] {
    const kept: MessageId[] = [];
    const met = new Set<MessageId>();
    const intercept = ({ id, message }: Envelope): void => {
      if (message.from !== from || message.to !== to || met.has(id)) return;
      met.add(id);
      if (what === 'copies') this.do({ type: 'duplicate', message: id });
      const held = what === 'copies' ? this.underWay(from, to).findLast(({ copyOf }) => copyOf === id)?.id : id;
      if (held !== undefined && this.do({ type: 'hold', message: held })) kept.push(held);
    };
    this.#intercept = intercept;
    meanwhile();
    this.underWay().forEach(intercept);
    this.#intercept = null;
    return kept;
  }

  /** What was kept back arrives, and `check` looks after each message. */
  release(kept: readonly MessageId[], check?: () => void): void {
    this.#asked = this.simulation.eventCount;
    for (const message of kept) {
      this.do({ type: 'deliver', message });
      this.wait(0);
      check?.();
    }
  }

  // The nodes

  timeOut(node: NodeId): void {
    this.do({ type: 'campaign', node });
    this.wait(0);
  }

  /** Its timer runs out until it stands. Some first look whether they have heard a leader, or ask for the same votes again. */
  tryToStand(id: NodeId): void {
    const { currentTerm } = this.node(id);
    for (let i = 0; i < 6 && this.node(id).currentTerm === currentTerm && this.node(id).electionDeadline !== null; i += 1) {
      this.timeOut(id);
      if (this.#preVotes > 0 && this.node(id).currentTerm === currentTerm) this.#preVote(id);
    }
    this.#termsSet += 1;
    if (this.node(id).votedFor === id && this.node(id).currentTerm > currentTerm + 1) this.#skippedTerm ??= id;
  }

  /** A node that asks before it stands reaches all nodes for that question, if those that it reaches now aren't enough. T9.6 */
  #preVote(id: NodeId): void {
    const { currentTerm } = this.node(id);
    if (this.#reachesMajority(id)) this.hop(2);
    const cut = this.simulation.conditions.cuts.filter(({ from, to }) => from === id || to === id);
    if (cut.length === 0 || this.node(id).currentTerm !== currentTerm) return;
    const dropOnCutLinks = (): void => {
      for (const { from, to } of cut) this.drop(from, to);
    };
    dropOnCutLinks();
    this.do({ type: 'heal', links: cut });
    this.timeOut(id);
    this.hop(2);
    this.do({ type: 'cut', links: cut });
    dropOnCutLinks();
  }

  stand(id: NodeId): void {
    this.given(() => {
      const { currentTerm } = this.node(id);
      this.tryToStand(id);
      if (this.#preVotes > 0 && this.node(id).role !== 'candidate') this.unfit(id, 'refusedPreVote');
      this.expectTermAbove(id, currentTerm);
      this.expectRole(id, 'candidate');
    });
  }

  /** It wins with these voters, and reaches only them from then on. What it sends as leader is still under way. */
  elect(id: NodeId, voters = this.othersThan(id)): void {
    this.given(() => {
      this.only(id, ...voters);
      for (let attempt = 0; attempt < 4 && !this.leads(id); attempt += 1) {
        // A node may ignore candidates for as long as it believes in a leader. §6
        if (attempt === 2) this.restart(...voters);
        this.tryToStand(id);
        this.talk(() => this.leads(id), 2);
      }
      if (!this.leads(id)) this.mismatch({ kind: 'notElected', node: id });
    });
  }

  /** The heartbeat timer runs out, up to three times: some leave out a peer that has just been sent something. */
  beat(node: NodeId): void {
    const reached = this.#reachedBy(node);
    if (this.#intercept !== null || !this.#reachesMajority(node)) this.#starved.add(node);
    for (let i = 0; i < 3 && this.leads(node); i += 1) {
      this.do({ type: 'heartbeat', node });
      this.wait(0);
      if (!this.leads(node) && this.#starved.has(node)) this.#steppedDown ??= node;
      const served = new Set(this.underWay(node).map(({ message }) => message.to));
      if (reached.every((id) => served.has(id))) return;
    }
  }

  propose(to: NodeId, ...commands: string[]): void {
    for (const command of commands) this.do({ type: 'propose', to, command: { append: [LIST, command] } });
    this.wait(0);
  }

  /** A leader puts these commands into its log: at once, with its next heartbeat, or when its earlier entries are committed. */
  take(leader: NodeId, ...commands: string[]): void {
    const wanted = [...this.log(leader), ...commands];
    this.propose(leader, ...commands);
    const isTaken = (): boolean => this.log(leader).length >= wanted.length;
    if (!isTaken()) this.beat(leader);
    if (!isTaken() && this.leads(leader)) {
      const finding = this.#blame({ kind: 'log', node: leader, wanted, got: this.log(leader) }, 'differs');
      if (this.#intercept === null) this.lead(leader, isTaken);
      if (!isTaken() && this.leads(leader)) {
        this.healAll();
        this.lead(leader, isTaken);
        if (isTaken()) this.unfit(leader, 'holdsCommands');
      }
      if (!isTaken() && this.#steppedDown === null) this.end(finding);
    }
    this.expectLog(leader, wanted);
  }

  /** A leader takes these commands, and sends what it sends: at once, or with a heartbeat. */
  write(leader: NodeId, ...commands: string[]): void {
    this.given(() => {
      const sent = this.underWay(leader).length;
      this.expectRole(leader, 'leader');
      this.take(leader, ...commands);
      if (this.underWay(leader).length === sent) this.beat(leader);
    });
  }

  /** The leader sends heartbeats, and all talk, until it's `enough`. The most is what the slowest right Raft needs: an entry a heartbeat. */
  lead(leader: NodeId, enough: () => boolean, beats = 8 + 4 * this.node(leader).log.entries.length): void {
    this.talk(enough);
    for (let i = 0; i < beats && !enough() && this.leads(leader); i += 1) {
      this.beat(leader);
      this.talk(enough);
    }
  }

  /** Long enough for what must not happen. */
  linger(leader: NodeId): void {
    this.lead(leader, () => false, 2);
  }

  restart(...nodes: NodeId[]): void {
    for (const node of nodes) this.do({ type: 'crash', node });
    for (const node of nodes) this.do({ type: 'restart', node });
    this.wait(0);
  }

  // What has to be so

  /** The stage takes its speed and its scale from the timeouts. So the run that is played has the shortest ones that still never run out. */
  override finding(...given: Parameters<JudgedRun['finding']>): TestFinding {
    const finding = super.finding(...given);
    const { run } = finding;
    const heartbeatMs = Math.max(defaultOptions.heartbeatMs, this.now + LATENCY_MS);
    if (heartbeatMs >= run.cluster.options.heartbeatMs) return finding;
    const low = Math.max(defaultOptions.electionTimeoutMs[0], heartbeatMs + defaultOptions.heartbeatMs);
    const options = { ...run.cluster.options, heartbeatMs, electionTimeoutMs: [low, 2 * low] as const };
    return { ...finding, run: { ...run, cluster: { ...run.cluster, options } } };
  }

  /** What goes wrong in here is another test's subject. */
  given<T>(prepare: () => T): T {
    const { early } = this;
    this.early = true;
    const result = prepare();
    this.early = early;
    this.#asked = this.simulation.eventCount;
    return result;
  }

  /** Ends the test without a verdict. */
  unfit(node: NodeId, reason: UnfitReason): never {
    return this.fail({ kind: 'unfit', node, reason }, 'differs');
  }

  /** Ends the test if the code has done something legal that explains this kind of mismatch. */
  #excuse(kind: TestMismatch['kind']): void {
    if (this.#steppedDown !== null) this.unfit(this.#steppedDown, 'stepsDown');
    if (this.#skippedTerm !== null && this.#termsSet > 1 && aboutTerms.includes(kind)) this.unfit(this.#skippedTerm, 'skipsTerms');
  }

  /** Ends the test. `legal` may play on to look for a reason, and the finding keeps the run as it was before that. */
  mismatch(mismatch: TestMismatch & { readonly node: NodeId }, harm: CodeHarm = 'differs', legal?: () => UnfitReason | null): never {
    this.#excuse(mismatch.kind);
    const finding = this.#blame(mismatch, harm);
    const reason = legal?.() ?? null;
    return reason === null ? this.end(finding) : this.unfit(mismatch.node, reason);
  }

  /** To blame is the event in which the wrong thing changed, or else the last one in which it could have. */
  #blame(mismatch: TestMismatch & { readonly node: NodeId }, harm: CodeHarm): TestFinding {
    const node = this.#isWhole || this.early ? mismatch.node : YOURS;
    const moments = this.#moments.get(node) ?? [];
    const aspect = node === mismatch.node ? aspectOf[mismatch.kind] : undefined;
    const changed = moments.findLast(
      (moment, i) => aspect !== undefined && moment.event > this.#asked && moment[aspect] !== moments[i - 1]?.[aspect],
    );
    return this.finding(mismatch, harm, { event: (changed ?? moments.at(-1))?.event ?? 0, node });
  }

  expectRole(node: NodeId, wanted: Role): void {
    const got = this.node(node).role;
    if (got !== wanted) this.mismatch({ kind: 'role', node, wanted, got });
  }

  expectTerm(node: NodeId, wanted: Term): void {
    const got = this.node(node).currentTerm;
    if (got !== wanted) this.mismatch({ kind: 'term', node, wanted, got });
  }

  expectTermAbove(node: NodeId, before: Term): void {
    if (this.node(node).currentTerm <= before) this.expectTerm(node, before + 1);
  }

  expectVotedFor(node: NodeId, wanted: NodeId | null): void {
    const got = this.node(node).votedFor;
    if (got !== wanted) this.mismatch({ kind: 'votedFor', node, wanted, got });
  }

  expectLog(node: NodeId, wanted: readonly string[], harm?: CodeHarm): void {
    const got = this.log(node);
    if (!isSame(got, wanted)) this.mismatch({ kind: 'log', node, wanted, got }, harm);
  }

  expectApplied(node: NodeId, wanted: readonly string[], harm?: CodeHarm): void {
    const got = this.applied(node);
    if (!isSame(got, wanted)) this.mismatch({ kind: 'applied', node, wanted, got: [...got] }, harm);
  }

  expectCommitted(node: NodeId, command: string, wanted: boolean, harm: CodeHarm = wanted ? 'noProgress' : 'differs'): void {
    if ((this.hasCommitted(node, command) || this.applied(node).includes(command)) === wanted) return;
    const holders = this.ids.filter((id) => this.log(id).includes(command)).length;
    this.mismatch({ kind: 'committed', node, wanted, command, holders, size: this.ids.length }, harm);
  }

  /** The leader makes these nodes' logs equal to its own. */
  expectCopies(leader: NodeId, ...nodes: NodeId[]): void {
    const wanted = this.log(leader);
    this.lead(leader, () => nodes.every((id) => isSame(this.log(id), wanted)));
    const { entries } = this.node(leader).log;
    for (const node of nodes) {
      this.expectLog(node, wanted, 'noProgress');
      for (const { index, term: got } of this.node(node).log.entries) {
        const term = entries[index - (entries[0]?.index ?? 0)]?.term ?? got;
        if (term !== got) this.mismatch({ kind: 'entryTerm', node, index, wanted: term, got });
      }
    }
  }

  /** With no further command, these nodes come to have applied exactly this. */
  expectAllApply(leader: NodeId, wanted: readonly string[], nodes = this.ids): void {
    this.lead(leader, () => nodes.every((id) => this.applied(id).length >= wanted.length));
    for (const id of [leader, ...nodes]) this.expectApplied(id, wanted, this.applied(id).length < wanted.length ? 'noProgress' : 'differs');
  }

  /** Whether `act` puts off the node's next election. */
  expectTimer(node: NodeId, wanted: boolean, act: () => void): void {
    const before = this.node(node).electionDeadline;
    act();
    const { electionDeadline, currentTerm } = this.node(node);
    const restarted = electionDeadline !== before;
    if (restarted === wanted) return;
    const at = { event: this.#moments.get(node)?.at(-1)?.event ?? 0, node };
    if (wanted) {
      // It may have left the timer alone, and let it pass when it runs out.
      const preVotes = this.#preVotes;
      this.timeOut(node);
      if (this.node(node).currentTerm === currentTerm && this.#preVotes === preVotes) return;
    }
    this.#excuse('timer');
    this.fail({ kind: 'timer', node, wanted }, 'differs', at);
  }
}

export function isSame(some: readonly string[], others: readonly string[]): boolean {
  return some.length === others.length && some.every((each, i) => each === others[i]);
}
