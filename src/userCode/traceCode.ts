/**
 * Records what each line of user code does during one step, for display beside the editor. The step is repeated on a copy of the
 * node, with source that has trace points (tracePoints.ts), so the run itself is unaffected.
 */
import { beginInline, runEvents } from '../hosts/inline/inlineHost.ts';
import { cloneNode } from '../raft/clone.ts';
import type { NodeInput } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { RaftNode } from '../raft/state.ts';
import { rulesWith } from '../bugs/registry.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { CodeMark, CodeSlip, CodeTrace, CodeValue } from '../trace/code.ts';
import type { EventId } from '../trace/names.ts';
import type { Run } from '../trace/run.ts';
import { cut, described, guard, guards, Slipped } from './guards.ts';
import { loadText, onceEach, printing, raftOf, type LoadedCode, type OwnFields } from './loadCode.ts';
import { isTermName, MarkingRewriter, type MarkPlace } from './markedText.ts';
import { commandIn, isRecord, isWhole } from './ownEntries.ts';
import { watching, type StepWatcher } from './ownNode.ts';
import { ruleIn } from './ownRule.ts';
import { CodeProgram } from './runCode.ts';

type Place<Is extends MarkPlace['is']> = Extract<MarkPlace, { is: Is }>;
type Unplaced<Mark> = Mark extends unknown ? Omit<Mark, 'line' | 'round'> : never;

const MARKS_MAX = 2000;
const STATEMENTS_MAX = 5000;

/** Formats a value for display beside the code. */
function valueOf(value: unknown, isTerm = false): CodeValue {
  if (isTerm && isWhole(value)) return { text: String(value), term: value };
  return { text: cut(shortly(value), 60) };
}

function shortly(value: unknown): string {
  if (typeof value === 'string') return value === '' ? "''" : value;
  if (Array.isArray(value) && value.length > 0 && value.every((one) => isRecord(one) && 'term' in one)) {
    return value.length === 1 ? '1 entry' : `${value.length} entries`;
  }
  const command = commandIn(value, 2);
  const [operation] = Object.entries(command ?? {}).filter(([key]) => key !== 'client' && key !== 'seq');
  return operation === undefined ? described(value).replaceAll("'", '') : [operation[0], operation[1]].flat().map(String).join(' ');
}

/** Formats the node's fields, flattened by one level, as in `nextIndex.S2`. The log is compared separately. */
function fieldsOf(node: OwnFields): Map<string, CodeValue> {
  const fields = new Map<string, CodeValue>();
  for (const [name, value] of Object.entries(node)) {
    const isTable = value instanceof Map || (isRecord(value) && Object.getPrototypeOf(value) === Object.prototype);
    if (name === 'log' && Array.isArray(value)) continue;
    if (!isTable) fields.set(name, valueOf(value, isTermName(name)));
    else {
      const inner = value instanceof Map ? [...(value as Map<unknown, unknown>)] : Object.entries(value);
      for (const [key, item] of inner.slice(0, 64)) fields.set(`${name}.${String(key)}`, valueOf(item, isTermName(String(key))));
    }
  }
  return fields;
}

/** An `if` statement that was executed. */
interface Branch {
  /** The index of the mark for the operand that determined the condition. */
  readonly part: number;
  readonly depth: number;
  readonly hasLeft: boolean;
}

/** Collects the marks of one traced step, and works out which condition decided its result. */
class Recording implements StepWatcher {
  readonly handlers: string[] = [];
  readonly marks: CodeMark[] = [];
  readonly rounds = new Map<number, number>();
  cut = false;
  #statements = 0;
  /** The line that is executing. */
  #line = 0;
  readonly #runs = new Map<MarkPlace, number>();
  #node: OwnFields = {};
  #fields = new Map<string, CodeValue>();
  #log: unknown[] = [];
  /** The name of the handler that is about to be entered. */
  #calling: string | null = null;
  /**
   * The `if` statements that the current handler has executed. The next two fields hold the last operand of any condition, and
   * the `if` that preceded the latest change of role or of a leader's commit index.
   */
  #branches: Branch[] = [];
  #lastPart: number | null = null;
  #turning: Branch | null = null;
  #decidedBefore: number | null = null;
  /** Maps a variable, or in the next field an operand, to the mark of the operand that gave it its value. */
  readonly #ofVariable = new Map<number, number>();
  readonly #ofPart = new Map<number, number>();

  calls(handler: string, node: OwnFields): void {
    this.#decidedBefore = this.decided();
    this.handlers.push(handler);
    this.#calling = handler;
    this.#node = node;
    this.#fields = fieldsOf(node);
    this.#log = Array.isArray(node['log']) ? (node['log'] as unknown[]).slice() : [];
    this.#branches = [];
    this.#lastPart = this.#turning = null;
  }

  sends(message: Message): void {
    this.add({ kind: 'sent', message });
  }

  does(what: Extract<CodeMark, { kind: 'did' }>['what'], value?: unknown): void {
    this.add({ kind: 'did', what, value: value === undefined ? null : valueOf(value) });
  }

  add(mark: Unplaced<CodeMark>, line = guard.line): number | null {
    this.cut ||= this.marks.length >= MARKS_MAX;
    return this.cut ? null : this.marks.push({ line, round: this.rounds.get(line) ?? 1, ...mark }) - 1;
  }

  /** Counts an execution. A line's count is that of its most frequently executed statement. */
  #ran(place: Place<'statement' | 'function'>): void {
    const runs = (this.#runs.get(place) ?? 0) + 1;
    this.#runs.set(place, runs);
    for (const line of place.lines) this.rounds.set(line, Math.max(runs, this.rounds.get(line) ?? 0));
  }

  /**
   * Compares the node's state with the previous comparison, and attributes any differences to `line`. This detects `push` and
   * `add` as well as assignments.
   */
  look(line: number): void {
    this.cut ||= (this.#statements += 1) > STATEMENTS_MAX;
    if (this.cut || line === 0) return;
    const fields = fieldsOf(this.#node);
    for (const [field, to] of fields) {
      const from = this.#fields.get(field) ?? { text: 'undefined' };
      if (from.text === to.text) continue;
      this.add({ kind: 'set', field, from, to }, line);
      if (field === 'role' || (field === 'commitIndex' && this.#node['role'] === 'leader')) this.#turning = this.#branches.at(-1) ?? null;
    }
    this.#fields = fields;
    const { log } = this.#node;
    const old = this.#log;
    if (!Array.isArray(log) || (log.length === old.length && old.every((entry, at) => entry === log[at]))) return;
    this.#log = (log as unknown[]).slice();
    const isReplaced = old.length === log.length;
    this.add(
      { kind: 'set', field: isReplaced ? 'log' : 'log.length', from: endOf(old, isReplaced), to: endOf(this.#log, isReplaced) },
      line,
    );
  }

  at(place: Place<'statement'>): void {
    this.look(this.#line);
    this.#line = place.line;
    this.#ran(place);
  }

  entered(place: Place<'function'>, values: readonly unknown[]): void {
    this.look(this.#line);
    this.#ran(place);
    if (this.#calling === null) return;
    const named = place.names.flatMap((name, at): [string, unknown][] => {
      const value = values[at];
      if (value === this.#node) return [];
      return isRecord(value) && 'from' in value && 'type' in value
        ? Object.entries(value).filter(([key]) => key !== 'type')
        : [[name, value]];
    });
    this.add(
      { kind: 'called', name: this.#calling, values: named.map(([name, value]) => ({ name, ...valueOf(value, isTermName(name)) })) },
      place.line,
    );
    this.#calling = null;
  }

  left(from: number): void {
    this.look(this.#line);
    this.#line = from;
  }

  part(mark: Unplaced<CodeMark>, line: number, origin: number | undefined): void {
    const at = this.add(mark, line);
    if (at === null) return;
    if (origin !== undefined) this.#ofPart.set(at, origin);
    this.#lastPart = at;
  }

  /**
   * Returns the mark of the operand that produced a value: the one recorded for `variable`, or else the last one since mark
   * number `since`.
   */
  originOf(variable: number | null, since: number): number | undefined {
    if (variable !== null) return this.#ofVariable.get(variable);
    return this.#lastPart !== null && this.#lastPart >= since ? this.#lastPart : undefined;
  }

  named(variable: number, since: number, value: unknown): void {
    const origin = typeof value === 'boolean' ? this.originOf(null, since) : undefined;
    if (origin === undefined) this.#ofVariable.delete(variable);
    else this.#ofVariable.set(variable, origin);
  }

  branched({ line, of, leaves }: Place<'condition'>, result: boolean): void {
    const part = this.#lastPart;
    if (this.add({ kind: 'branched', result }, this.marks[part ?? -1]?.line ?? line) === null || part === null) return;
    if (of === 'if') this.#branches.push({ part, depth: guard.depth, hasLeft: leaves && result });
  }

  /**
   * Returns the index of the mark that decided the step, or null if no condition ran.
   *
   * It picks the `if` that preceded a change of role or a leader's commit; failing that, the one that returned early; failing
   * that, the last one in the handler itself. It then follows variables and calls back to the comparison that produced the value.
   * For `if (voteGranted)` with `voteGranted = isFree && isUpToDate`, that may be the comparison of log terms in `isUpToDate`.
   */
  decided(): number | null {
    const last = this.#branches.at(-1);
    const branch = this.#turning ?? (last?.hasLeft === true ? last : this.#branches.findLast(({ depth }) => depth === 1)) ?? last;
    let part = branch?.part ?? this.#lastPart;
    if (part === null) return this.#decidedBefore;
    for (let origin = this.#ofPart.get(part); origin !== undefined; origin = this.#ofPart.get(part)) part = origin;
    return part;
  }
}

function endOf(log: readonly unknown[], byTerm: boolean): CodeValue {
  const last = log.at(-1);
  return byTerm && isRecord(last) ? valueOf(last['term'], true) : valueOf(log.length);
}

let recording: Recording | null = null;

const compare: Readonly<Record<string, (a: never, b: never) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  // oxlint-disable-next-line eqeqeq -- as the text has it
  '==': (a, b) => a == b,
  // oxlint-disable-next-line eqeqeq -- as the text has it
  '!=': (a, b) => a != b,
  '===': (a, b) => a === b,
  '!==': (a, b) => a !== b,
};

/**
 * The functions that trace points call. Generated source refers to each one as `$$` plus its key, so the keys must match the
 * strings in tracePoints.ts.
 */
const hooks = {
  at: (place: Place<'statement'>) => recording?.at(place),
  entered: (place: Place<'function'>, values: readonly unknown[]) => recording?.entered(place, values),
  leave(from: number): void {
    recording?.left(from);
    guards.leave(from);
  },
  count: () => recording?.marks.length ?? 0,
  compared({ line, text, operator, ofTerms }: Place<'comparison'>, left: never, right: never): boolean {
    const result = compare[operator]?.(left, right) ?? false;
    if (recording?.cut === false) {
      recording.part(
        { kind: 'compared', text, left: valueOf(left, ofTerms), operator, right: valueOf(right, ofTerms), result },
        line,
        undefined,
      );
    }
    return result;
  },
  tested({ line, text, negated, ofTerms, variable }: Place<'part'>, since: number, value: unknown): unknown {
    if (recording?.cut === false) {
      const result = Boolean(value) !== negated;
      // `!isFree` inverts the variable's value, so the negation itself counts as the deciding operand.
      const origin = negated && variable !== null ? undefined : recording.originOf(variable, since);
      recording.part({ kind: 'tested', text, value: valueOf(value, ofTerms), result }, line, origin);
    }
    return negated ? !value : value;
  },
  named({ variable }: Place<'variable'>, since: number, value: unknown): unknown {
    recording?.named(variable, since, value);
    return value;
  },
  branched(place: Place<'condition'>, value: unknown): unknown {
    recording?.branched(place, Boolean(value));
    return value;
  },
};

const loadMarked = onceEach((text): LoadedCode => {
  const places: MarkPlace[] = [];
  const during = recording;
  recording = null;
  try {
    return loadText(text, (source) => new MarkingRewriter(source, places), { ...hooks, places });
  } finally {
    recording = during;
  }
});

const loader = {
  raft: onceEach((text) => raftOf(loadMarked(text))),
  rule(text: string, rule: string) {
    const answer = ruleIn(loadMarked(text), rule);
    return (...args: unknown[]): unknown => {
      recording?.calls(rule, {});
      const value = answer(...args);
      recording?.add({ kind: 'returned', value: valueOf(value) }, [...recording.rounds.keys()].at(-1));
      return value;
    };
  },
};

/**
 * Runs `input` on a copy of `node`, and returns what each line of its user code did. Returns null if the node runs no user code.
 * `rules` are the cluster's rules, which matter when the user code replaces only one of them.
 */
export function traceStep(node: Readonly<RaftNode>, input: NodeInput, rules: Rules = paperRules): CodeTrace | null {
  const code = input.code ?? node.code;
  if (code === undefined) return null;
  const heard = new Recording();
  let slip: CodeSlip | null = null;
  recording = watching.by = heard;
  printing.to = (values) =>
    heard.add({ kind: 'printed', text: cut(values.map((one) => (typeof one === 'string' ? one : described(one))).join(' '), 200) });
  try {
    new CodeProgram(code, rules, loader).step(cloneNode(node), input);
  } catch (error) {
    // Other errors are ignored: the core may throw because of what a user's rule returned, and the trace up to there is still valid.
    if (error instanceof Slipped) slip = error.slip;
  } finally {
    recording = watching.by = printing.to = null;
  }
  const lines = [...heard.rounds].map(([line, rounds]) => ({ line, rounds }));
  return {
    node: node.id,
    text: code.text,
    handlers: heard.handlers,
    lines,
    marks: heard.marks,
    decided: heard.decided(),
    cut: heard.cut,
    slip,
  };
}

/** Traces the user code in the next event of `simulation`, without advancing it. Returns null if that event runs no user code. */
export function traceNext(simulation: Simulation): CodeTrace | null {
  const copy = Simulation.restore(simulation.checkpoint());
  const work = copy.next(Infinity);
  if (work?.op !== 'step') return null;
  const node = copy.observed.find(({ id }) => id === work.id)?.node as RaftNode;
  return traceStep(node, work.input, rulesWith(simulation.setup.cluster.bugs));
}

/**
 * Replays `run` up to `event`, and traces the user code in that event. Returns null if it runs none. The thread must have called
 * `allowCode`.
 */
export function traceEvent(run: Run, event: EventId): CodeTrace | null {
  const { simulation, host } = beginInline(run, run.commands);
  runEvents(simulation, host, event - 1);
  return simulation.eventCount === event - 1 ? traceNext(simulation) : null;
}
