/**
 * Records what each line of user code does during one step, for display beside the editor. The step is repeated on a copy of the
 * node, with source that has trace points (tracePoints.ts), so the run itself is unaffected.
 */
import { startSameThreadRun, runToEventCount } from '../hosts/inline/sameThreadHost.ts';
import { cloneNode } from '../raft/clone.ts';
import type { NodeInput } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { RaftNode } from '../raft/state.ts';
import { rulesWithBugs } from '../bugs/registry.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { ExecutedLineAction, Diagnostic, CodeTrace, DisplayedUserCodeValue } from '../trace/userCodeReport.ts';
import type { EventId } from '../trace/ids.ts';
import type { Run } from '../trace/run.ts';
import { runtimeCheckState, runtimeChecks, UserCodeError } from './runtimeChecks.ts';
import { truncateText, formatAsJsLiteral } from './describeValue.ts';
import { loadUserSource, memoizeBySource, consoleOutputListener, type LoadedUserCode, type UnvalidatedUserObject } from './loadCode.ts';
import { createRaftModule } from './raftModule.ts';
import { looksLikeTermVariable, TracingInstrumenter, type InstrumentedTracePoint } from './tracePoints.ts';
import { extractClientCommand } from './userEntries.ts';
import { isRecord, isWholeNumber } from '../base/typeGuards.ts';
import { activeStepObserver, type UserStepObserver } from './userNode.ts';
import { extractUserRule } from './userRule.ts';
import { UserCodeProgram } from './userCodeProgram.ts';

type TracePointOf<Is extends InstrumentedTracePoint['is']> = Extract<InstrumentedTracePoint, { is: Is }>;
type WithoutPosition<Mark> = Mark extends unknown ? Omit<Mark, 'line' | 'round'> : never;

const MAX_MARKS = 2000;
const MAX_STATEMENTS = 5000;

/** Formats a value for display beside the code. */
function toCodeValue(value: unknown, isTerm = false): DisplayedUserCodeValue {
  if (isTerm && isWholeNumber(value)) return { text: String(value), term: value };
  return { text: truncateText(formatBriefly(value), 60) };
}

function formatBriefly(value: unknown): string {
  if (typeof value === 'string') return value === '' ? "''" : value;
  if (Array.isArray(value) && value.length > 0 && value.every((one) => isRecord(one) && 'term' in one)) {
    return value.length === 1 ? '1 entry' : `${value.length} entries`;
  }
  const command = extractClientCommand(value, 2);
  const [operation] = Object.entries(command ?? {}).filter(([key]) => key !== 'client' && key !== 'seq');
  return operation === undefined ? formatAsJsLiteral(value).replaceAll("'", '') : [operation[0], operation[1]].flat().map(String).join(' ');
}

/** Formats the node's fields, flattened by one level, as in `nextIndex.S2`. The log is compared separately. */
function formatFields(node: UnvalidatedUserObject): Map<string, DisplayedUserCodeValue> {
  const fields = new Map<string, DisplayedUserCodeValue>();
  for (const [name, value] of Object.entries(node)) {
    const isTable = value instanceof Map || (isRecord(value) && Object.getPrototypeOf(value) === Object.prototype);
    if (name === 'log' && Array.isArray(value)) continue;
    if (!isTable) fields.set(name, toCodeValue(value, looksLikeTermVariable(name)));
    else {
      const inner = value instanceof Map ? [...(value as Map<unknown, unknown>)] : Object.entries(value);
      for (const [key, item] of inner.slice(0, 64))
        fields.set(`${name}.${String(key)}`, toCodeValue(item, looksLikeTermVariable(String(key))));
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
class TraceRecorder implements UserStepObserver {
  readonly handlers: string[] = [];
  readonly marks: ExecutedLineAction[] = [];
  readonly rounds = new Map<number, number>();
  isTruncated = false;
  #statements = 0;
  /** The line that is executing. */
  #line = 0;
  readonly #runs = new Map<InstrumentedTracePoint, number>();
  #node: UnvalidatedUserObject = {};
  #fields = new Map<string, DisplayedUserCodeValue>();
  #log: unknown[] = [];
  /** The name of the handler that is about to be entered. */
  #calling: string | null = null;
  /**
   * The `if` statements that the current handler has executed. The next two fields hold the last operand of any condition, and
   * the `if` that preceded the latest change of role or of a leader's commit index.
   */
  #branches: Branch[] = [];
  #lastOperand: number | null = null;
  #stateChangingBranch: Branch | null = null;
  #decidedBefore: number | null = null;
  /** Maps a variable, or in the next field an operand, to the mark of the operand that gave it its value. */
  readonly #originOfVariable = new Map<number, number>();
  readonly #originOfOperand = new Map<number, number>();

  onHandlerCall(handler: string, node: UnvalidatedUserObject): void {
    this.#decidedBefore = this.findDecidingMark();
    this.handlers.push(handler);
    this.#calling = handler;
    this.#node = node;
    this.#fields = formatFields(node);
    this.#log = Array.isArray(node['log']) ? (node['log'] as unknown[]).slice() : [];
    this.#branches = [];
    this.#lastOperand = this.#stateChangingBranch = null;
  }

  onSend(message: Message): void {
    this.add({ kind: 'sent', message });
  }

  onAction(what: Extract<ExecutedLineAction, { kind: 'did' }>['what'], value?: unknown): void {
    this.add({ kind: 'did', what, value: value === undefined ? null : toCodeValue(value) });
  }

  add(mark: WithoutPosition<ExecutedLineAction>, line = runtimeCheckState.line): number | null {
    this.isTruncated ||= this.marks.length >= MAX_MARKS;
    return this.isTruncated ? null : this.marks.push({ line, round: this.rounds.get(line) ?? 1, ...mark }) - 1;
  }

  /** Counts an execution. A line's count is that of its most frequently executed statement. */
  #countExecution(point: TracePointOf<'statement' | 'function'>): void {
    const runs = (this.#runs.get(point) ?? 0) + 1;
    this.#runs.set(point, runs);
    for (const line of point.lines) this.rounds.set(line, Math.max(runs, this.rounds.get(line) ?? 0));
  }

  /**
   * Compares the node's state with the previous comparison, and attributes any differences to `line`. This detects `push` and
   * `add` as well as assignments.
   */
  recordChanges(line: number): void {
    this.isTruncated ||= (this.#statements += 1) > MAX_STATEMENTS;
    if (this.isTruncated || line === 0) return;
    const fields = formatFields(this.#node);
    for (const [field, to] of fields) {
      const from = this.#fields.get(field) ?? { text: 'undefined' };
      if (from.text === to.text) continue;
      this.add({ kind: 'set', field, from, to }, line);
      if (field === 'role' || (field === 'commitIndex' && this.#node['role'] === 'leader'))
        this.#stateChangingBranch = this.#branches.at(-1) ?? null;
    }
    this.#fields = fields;
    const { log } = this.#node;
    const old = this.#log;
    if (!Array.isArray(log) || (log.length === old.length && old.every((entry, at) => entry === log[at]))) return;
    this.#log = (log as unknown[]).slice();
    const isReplaced = old.length === log.length;
    this.add(
      {
        kind: 'set',
        field: isReplaced ? 'log' : 'log.length',
        from: formatLogEnd(old, isReplaced),
        to: formatLogEnd(this.#log, isReplaced),
      },
      line,
    );
  }

  onStatement(point: TracePointOf<'statement'>): void {
    this.recordChanges(this.#line);
    this.#line = point.line;
    this.#countExecution(point);
  }

  onFunctionEntry(point: TracePointOf<'function'>, values: readonly unknown[]): void {
    this.recordChanges(this.#line);
    this.#countExecution(point);
    if (this.#calling === null) return;
    const named = point.names.flatMap((name, at): [string, unknown][] => {
      const value = values[at];
      if (value === this.#node) return [];
      return isRecord(value) && 'from' in value && 'type' in value
        ? Object.entries(value).filter(([key]) => key !== 'type')
        : [[name, value]];
    });
    this.add(
      {
        kind: 'called',
        name: this.#calling,
        values: named.map(([name, value]) => ({ name, ...toCodeValue(value, looksLikeTermVariable(name)) })),
      },
      point.line,
    );
    this.#calling = null;
  }

  onFunctionExit(from: number): void {
    this.recordChanges(this.#line);
    this.#line = from;
  }

  addOperand(mark: WithoutPosition<ExecutedLineAction>, line: number, origin: number | undefined): void {
    const at = this.add(mark, line);
    if (at === null) return;
    if (origin !== undefined) this.#originOfOperand.set(at, origin);
    this.#lastOperand = at;
  }

  /**
   * Returns the mark of the operand that produced a value: the one recorded for `variable`, or else the last one since mark
   * number `since`.
   */
  originOf(variable: number | null, since: number): number | undefined {
    if (variable !== null) return this.#originOfVariable.get(variable);
    return this.#lastOperand !== null && this.#lastOperand >= since ? this.#lastOperand : undefined;
  }

  onVariable(variable: number, since: number, value: unknown): void {
    const origin = typeof value === 'boolean' ? this.originOf(null, since) : undefined;
    if (origin === undefined) this.#originOfVariable.delete(variable);
    else this.#originOfVariable.set(variable, origin);
  }

  onBranch({ line, of, leaves }: TracePointOf<'condition'>, result: boolean): void {
    const part = this.#lastOperand;
    if (this.add({ kind: 'branched', result }, this.marks[part ?? -1]?.line ?? line) === null || part === null) return;
    if (of === 'if') this.#branches.push({ part, depth: runtimeCheckState.depth, hasLeft: leaves && result });
  }

  /**
   * Returns the index of the mark that decided the step, or null if no condition ran.
   *
   * It picks the `if` that preceded a change of role or a leader's commit; failing that, the one that returned early; failing
   * that, the last one in the handler itself. It then follows variables and calls back to the comparison that produced the value.
   * For `if (voteGranted)` with `voteGranted = isFree && isUpToDate`, that may be the comparison of log terms in `isUpToDate`.
   */
  findDecidingMark(): number | null {
    const last = this.#branches.at(-1);
    const branch =
      this.#stateChangingBranch ?? (last?.hasLeft === true ? last : this.#branches.findLast(({ depth }) => depth === 1)) ?? last;
    let part = branch?.part ?? this.#lastOperand;
    if (part === null) return this.#decidedBefore;
    for (let origin = this.#originOfOperand.get(part); origin !== undefined; origin = this.#originOfOperand.get(part)) part = origin;
    return part;
  }
}

function formatLogEnd(log: readonly unknown[], byTerm: boolean): DisplayedUserCodeValue {
  const last = log.at(-1);
  return byTerm && isRecord(last) ? toCodeValue(last['term'], true) : toCodeValue(log.length);
}

let activeRecorder: TraceRecorder | null = null;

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
const traceHooks = {
  at: (point: TracePointOf<'statement'>) => activeRecorder?.onStatement(point),
  entered: (point: TracePointOf<'function'>, values: readonly unknown[]) => activeRecorder?.onFunctionEntry(point, values),
  leave(from: number): void {
    activeRecorder?.onFunctionExit(from);
    runtimeChecks.leave(from);
  },
  count: () => activeRecorder?.marks.length ?? 0,
  compared({ line, text, operator, ofTerms }: TracePointOf<'comparison'>, left: never, right: never): boolean {
    const result = compare[operator]?.(left, right) ?? false;
    if (activeRecorder?.isTruncated === false) {
      activeRecorder.addOperand(
        { kind: 'compared', text, left: toCodeValue(left, ofTerms), operator, right: toCodeValue(right, ofTerms), result },
        line,
        undefined,
      );
    }
    return result;
  },
  tested({ line, text, negated, ofTerms, variable }: TracePointOf<'part'>, since: number, value: unknown): unknown {
    if (activeRecorder?.isTruncated === false) {
      const result = Boolean(value) !== negated;
      // `!isFree` inverts the variable's value, so the negation itself counts as the deciding operand.
      const origin = negated && variable !== null ? undefined : activeRecorder.originOf(variable, since);
      const operand = toCodeValue(value, ofTerms);
      const shown = negated ? { ...operand, text: typeof value === 'boolean' ? String(result) : `!${operand.text}` } : operand;
      activeRecorder.addOperand({ kind: 'tested', text, value: shown, result }, line, origin);
    }
    return negated ? !value : value;
  },
  named({ variable }: TracePointOf<'variable'>, since: number, value: unknown): unknown {
    activeRecorder?.onVariable(variable, since, value);
    return value;
  },
  branched(point: TracePointOf<'condition'>, value: unknown): unknown {
    activeRecorder?.onBranch(point, Boolean(value));
    return value;
  },
};

/** Loads code without recording. Loading happens only in the first trace of a source, and isn't part of the traced step. */
function withoutRecording<Loaded>(load: () => Loaded): Loaded {
  const recorder = activeRecorder;
  activeRecorder = null;
  try {
    return load();
  } finally {
    activeRecorder = recorder;
  }
}

const loadTracedSource = memoizeBySource((text): LoadedUserCode => {
  const places: InstrumentedTracePoint[] = [];
  return withoutRecording(() => loadUserSource(text, (source) => new TracingInstrumenter(source, places), { ...traceHooks, places }));
});

const tracingLoader = {
  raft: memoizeBySource((text) => withoutRecording(() => createRaftModule(loadTracedSource(text)))),
  rule(text: string, rule: string) {
    const answer = extractUserRule(loadTracedSource(text), rule);
    return (...args: unknown[]): unknown => {
      activeRecorder?.onHandlerCall(rule, {});
      const value = answer(...args);
      activeRecorder?.add({ kind: 'returned', value: toCodeValue(value) }, [...activeRecorder.rounds.keys()].at(-1));
      return value;
    };
  },
};

/**
 * Runs `input` on a copy of `node`, and returns what each line of its user code did. Returns null if the node runs no user code.
 * `rules` are the cluster's rules, which matter when the user code replaces only one of them.
 */
export function traceUserStep(node: Readonly<RaftNode>, input: NodeInput, rules: Rules = paperRules): CodeTrace | null {
  const code = input.code ?? node.code;
  if (code === undefined) return null;
  const recorder = new TraceRecorder();
  let diagnostic: Diagnostic | null = null;
  activeRecorder = activeStepObserver.current = recorder;
  consoleOutputListener.listener = (values) =>
    activeRecorder?.add({
      kind: 'printed',
      text: truncateText(values.map((one) => (typeof one === 'string' ? one : formatAsJsLiteral(one))).join(' '), 200),
    });
  try {
    new UserCodeProgram(code, rules, tracingLoader).step(cloneNode(node), input);
  } catch (error) {
    // Other errors are ignored: the core may throw because of what a user's rule returned, and the trace up to there is still valid.
    if (error instanceof UserCodeError) diagnostic = error.slip;
  } finally {
    activeRecorder = activeStepObserver.current = consoleOutputListener.listener = null;
  }
  const lines = [...recorder.rounds].map(([line, rounds]) => ({ line, rounds }));
  return {
    node: node.id,
    text: code.text,
    handlers: recorder.handlers,
    lines,
    marks: recorder.marks,
    decided: recorder.findDecidingMark(),
    cut: recorder.isTruncated,
    slip: diagnostic,
  };
}

/** Traces the user code in the next event of `simulation`, without advancing it. Returns null if that event runs no user code. */
export function traceNextEvent(simulation: Simulation): CodeTrace | null {
  const copy = Simulation.restore(simulation.checkpoint());
  const work = copy.next(Infinity);
  if (work?.op !== 'step') return null;
  const node = copy.observed.find(({ id }) => id === work.id)?.node as RaftNode;
  return traceUserStep(node, work.input, rulesWithBugs(node.bugs ?? simulation.setup.cluster.bugs));
}

/**
 * Replays `run` up to `event`, and traces the user code in that event. Returns null if the event runs no user code. The thread
 * must have called `allowUserCode`.
 */
export function traceUserCodeAt(run: Run, event: EventId): CodeTrace | null {
  const { simulation, host } = startSameThreadRun(run, run.commands);
  runToEventCount(simulation, host, event - 1);
  return simulation.eventCount === event - 1 ? traceNextEvent(simulation) : null;
}
