// Checks whether imported client histories are linearizable, and shrinks a history that isn't to a minimal set of operations.
//
// Each key of each test is checked separately, against the model of a register or a dictionary. Invocations and responses are fed
// to the linearizability checker in file order, until a response fits no order of the operations. For example, if `write 1`
// completes, then `write 2` completes, and then a read returns 1, the read is that response. The shrinker then removes the
// operations that the violation doesn't need.

import type { Resumable } from '../../base/resumable.ts';
import { createLinearizabilityChecker, type LinearizabilityChecker } from '../../checking/linearizability/linearizability.ts';
import { dictSequentialSpec, type SequentialSpecification } from '../../checking/linearizability/objectModel.ts';
import type { ImportedFile, ImportedOperation, ImportedTrace, ClientHistoryPosition, VersionedRegisterCall } from '../importedTrace.ts';
import { lastLineNumber } from '../lines.ts';
import type { LogCheckVerdict, NonLinearizableHistory, InitialRegisterValue, LogViolation, CheckUndecidedReason } from './checkVerdict.ts';
import { firstUnreadLines } from './coverage.ts';
import { jepsenRegisterModel } from './historyRegister.ts';

/** The number of invocations and responses between two yields. */
const STEPS_PER_YIELD = 200;

/** Checks the client operations of a trace for linearizability and returns the verdict. Yields its progress. */
export function* checkClientHistories(trace: ImportedTrace): Resumable<number, LogCheckVerdict> {
  const { operations, files } = trace;
  const check = 'linearizability';
  if (operations.length === 0) return { check, result: 'unasked', why: 'notSaid' };
  const lacksBeginning = ({ asked, what }: ImportedOperation): boolean =>
    (files[asked.file]?.firstLine ?? 1) > 1 || (what.of === 'dict' && files[asked.file]?.beginning === 'missing');
  if (operations.some(lacksBeginning)) return { check, result: 'unasked', why: 'needsBeginning' };
  const histories = new Map<
    string,
    {
      readonly register: IndexedOperation<VersionedRegisterCall>[];
      readonly dict: IndexedOperation<Parameters<typeof dictSequentialSpec.fingerprint>[0]>[];
    }
  >();
  for (const [id, operation] of operations.entries()) {
    const { what } = operation;
    if (what.of === 'unread') return { check, result: 'unasked', why: 'unreadOperations' };
    const key = `${operation.asked.file} ${operation.test} ${operation.key}`;
    const history = histories.get(key) ?? { register: [], dict: [] };
    histories.set(key, history);
    if (what.of === 'register') history.register.push({ id, call: what.call, operation });
    else history.dict.push({ id, call: what.call, operation });
  }
  const found: LogViolation[] = [];
  const initial: InitialRegisterValue[] = [];
  const firstUnread = firstUnreadLines(trace);
  let why: CheckUndecidedReason | null = null;
  let doubt: { readonly why: CheckUndecidedReason; readonly conflict: LogViolation } | undefined;
  for (const { register, dict } of histories.values()) {
    const { key = '', asked, test } = (register[0] ?? dict[0])?.operation ?? {};
    const ofFile = files[asked?.file ?? -1]?.beginning ?? 'there';
    const beginning = ofFile === 'missing' && test !== undefined ? 'unknown' : ofFile;
    const hasVersions = register.some(({ call }) => call.version !== undefined);
    const modelOf = (value: string | null): SequentialSpecification<VersionedRegisterCall> =>
      jepsenRegisterModel(value, hasVersions && value === null && beginning === 'there' ? 0 : null);
    const start = yield* inferInitialValue(register, beginning, modelOf);
    if (start !== null && beginning !== 'missing') initial.push({ key, value: start });
    const model = modelOf(start);
    const held: PossibleValuesFinder<VersionedRegisterCall> = (steps, from, failing) =>
      possibleValuesByLine(model, start, withoutFailedSwap(model, steps, failing), from);
    const result =
      register.length > 0 ? yield* checkHistory(model, register, held) : yield* checkHistory(dictSequentialSpec, dict, () => []);
    if (result === null) continue;
    if (result === 'undecided') why ??= 'searchLimit';
    // An operation on an unread line could explain any later response.
    else if (result.line > (firstUnread[asked?.file ?? -1] ?? Infinity)) why = 'inputUnread';
    else {
      const conflict = { kind: 'notLinearizable', history: result } as const;
      const file = files[asked?.file ?? -1];
      // An operation that was invoked before the first line may have taken effect before it, or may do so at any later time.
      if (beginning === 'missing') doubt ??= { why: 'beginningMissing', conflict };
      else if (file?.isOpen === true && result.line === lastLineNumber(file)) doubt ??= { why: 'lastLineOpen', conflict };
      else found.push(conflict);
    }
  }
  const asked = operations.length;
  if (found.length > 0) return { check, result: 'violated', asked, count: found.length, found };
  if (doubt !== undefined) return { check, result: 'undecided', asked, ...doubt };
  if (why !== null) return { check, result: 'undecided', asked, why };
  if (!operations.some(({ outcome }) => outcome === 'ok')) return { check, result: 'unasked', why: 'noAnswers' };
  // An unread line may be a read. In that case, leave the verdict to `weakenVerdictsIfIncomplete`.
  const hasOnlyWrites = operations.every(({ outcome, what }) => outcome !== 'ok' || isPlainWrite(what));
  if (hasOnlyWrites && firstUnread.every((line) => line === Infinity)) return { check, result: 'unasked', why: 'onlyWrites' };
  return { check, result: 'holds', asked, ...(initial.length > 0 && { initial }) };
}

const isPlainWrite = (what: ImportedOperation['what']): boolean =>
  what.of === 'register' && what.call.op === 'write' && what.call.version === undefined;

/**
 * Infers the value that the register held before the history started: of all candidates, the one that explains the most
 * responses.
 *
 * A candidate must be observed by an operation that was invoked before the first successful operation completed. Unless the start
 * of the history is missing, no operation may have tried to write the value by then. If the start is certainly present, no
 * operation may write it later either, or else a read of a future value would pass. The value 0 is exempt from both rules,
 * because tests start registers at 0 and write small numbers.
 */
function* inferInitialValue(
  history: readonly IndexedOperation<VersionedRegisterCall>[],
  beginning: ImportedFile['beginning'],
  modelOf: (start: string | null) => SequentialSpecification<VersionedRegisterCall>,
): Resumable<number, string | null> {
  const steps = stepsOf(history);
  const written = new Set<string>();
  const values = new Set<string | null>([null]);
  // Operations that are invoked after this position can't be the first to observe the initial value.
  let settled = Infinity;
  for (const { place, isAnswer, of } of steps) {
    const { call, operation } = of;
    if (!isAnswer && call.op !== 'read') written.add(call.op === 'write' ? call.value : call.next);
    if (sortKeyOf(operation.asked) > settled) continue;
    const isDone = isAnswer && operation.outcome === 'ok' && operation.answer !== false;
    if (isDone) settled = Math.min(settled, place);
    const seen = call.op === 'cas' ? call.expected : operation.answer;
    if (typeof seen === 'string' && seen !== 'nil' && (beginning === 'missing' || (isDone && (seen === '0' || !written.has(seen)))))
      values.add(seen);
  }
  if (beginning === 'there') for (const value of written) if (value !== '0') values.delete(value);
  let best = { start: null as string | null, explained: -1 };
  for (const start of values.size > 1 ? values : []) {
    yield 0;
    const check = createLinearizabilityChecker(modelOf(start));
    const explained = steps.findIndex((step) => feedStep(check, step));
    if (explained < 0) return start;
    if (explained > best.explained) best = { start, explained };
  }
  return best.start;
}

type PossibleValuesFinder<Call> = (
  steps: readonly InvocationOrResponse<Call>[],
  fromLine: number,
  failing: IndexedOperation<Call>,
) => NonLinearizableHistory['held'];

/** Checks the history of one key. Returns null if it is linearizable. */
function* checkHistory<Call>(
  model: SequentialSpecification<Call>,
  numbered: readonly IndexedOperation<Call>[],
  held: PossibleValuesFinder<Call>,
): Resumable<number, NonLinearizableHistory | 'undecided' | null> {
  const steps = stepsOf(numbered);
  const check = createLinearizabilityChecker(model);
  for (const [i, step] of steps.entries()) {
    if (i % STEPS_PER_YIELD === 0) yield i / steps.length;
    if (!feedStep(check, step)) continue;
    const { id, operation } = step.of;
    const before = numbered.filter(({ operation: { asked } }) => sortKeyOf(asked) <= step.place);
    const { part, isSmallest } = yield* shrinkHistory(model, before, step.of);
    return {
      key: operation.key,
      operation: id,
      line: step.line,
      of: before.length,
      part: part.map((each) => each.id),
      isSmallest,
      held: held(steps.slice(0, i), part[0]?.operation.asked.line ?? 0, step.of),
    };
  }
  return check.verdict() === 'unknown' ? 'undecided' : null;
}

/** Turns `failing` into a read if it is a compare-and-set that didn't swap, unless another response shows that it did. */
function withoutFailedSwap(
  model: SequentialSpecification<VersionedRegisterCall>,
  steps: readonly InvocationOrResponse<VersionedRegisterCall>[],
  failing: IndexedOperation<VersionedRegisterCall>,
): readonly InvocationOrResponse<VersionedRegisterCall>[] {
  if (failing.operation.answer !== false) return steps;
  const read = { ...failing, call: { op: 'read' } } as const;
  const changed = steps.map((step) => (step.of === failing ? { ...step, of: read } : step));
  const check = createLinearizabilityChecker(model);
  return changed.some((step) => feedStep(check, step)) ? steps : changed;
}

/** Limits on the number of lines and values that `possibleValuesByLine` works out. */
const MAX_VALUE_LINES = 64;
const MAX_POSSIBLE_VALUES = 24;

/** Returns, for each line from `from` on, the values that an instantaneous read could have returned just after that line. */
function possibleValuesByLine(
  model: SequentialSpecification<VersionedRegisterCall>,
  start: string | null,
  steps: readonly InvocationOrResponse<VersionedRegisterCall>[],
  from: number,
): NonLinearizableHistory['held'] {
  const check = createLinearizabilityChecker(model);
  const values = new Set<string | null>([null, start]);
  const first = Math.max(
    steps.findIndex(({ line }) => line >= from),
    steps.length - MAX_VALUE_LINES,
  );
  return steps.flatMap((step, i) => {
    feedStep(check, step);
    const { call } = step.of;
    if (call.op !== 'read' && values.size < MAX_POSSIBLE_VALUES) values.add(call.op === 'write' ? call.value : call.next);
    if (i < first) return [];
    return { line: step.line, values: [...values].filter((value) => couldRead(check, value)) };
  });
}

function couldRead(check: LinearizabilityChecker<VersionedRegisterCall>, answer: string | null): boolean {
  const probe = check.clone();
  probe.invoke(-1, 'it', { op: 'read' });
  return probe.return(-1, { status: 'ok', answer }) === null;
}

// Converting a history to the sequence of invocations and responses that the linearizability checker takes.

/** A client operation together with `id`, its index in the trace's `operations`. */
export interface IndexedOperation<Call> {
  readonly id: number;
  readonly call: Call;
  readonly operation: ImportedOperation;
}

/** One step of a client history: the invocation of an operation, or its response. */
export interface InvocationOrResponse<Call> {
  readonly line: number;
  readonly place: number;
  readonly of: IndexedOperation<Call>;
  readonly isAnswer: boolean;
}

/** Returns a sort key for an invocation or a response. It also orders those that share a line. */
function sortKeyOf({ line, nth = 0 }: ClientHistoryPosition): number {
  return line + nth / 2 ** 24;
}

/** Returns the invocations and responses of the operations in file order. */
function stepsOf<Call>(numbered: readonly IndexedOperation<Call>[]): InvocationOrResponse<Call>[] {
  const steps = numbered.flatMap((of): InvocationOrResponse<Call>[] => {
    const { asked, answered } = of.operation;
    const begins = { line: asked.line, place: sortKeyOf(asked), of, isAnswer: false };
    return answered === null ? [begins] : [begins, { line: answered.line, place: sortKeyOf(answered), of, isAnswer: true }];
  });
  // In the playground's own traces, one event can both invoke and answer an operation. The invocation comes first.
  const isAtOnce = ({ isAnswer, of, place }: InvocationOrResponse<Call>): number =>
    Number(isAnswer && sortKeyOf(of.operation.asked) === place);
  return steps.toSorted((a, b) => a.place - b.place || isAtOnce(a) - isAtOnce(b));
}

/** Feeds one step to the checker. Returns true if the step is a response that no linearization explains. */
function feedStep<Call>(
  check: LinearizabilityChecker<Call>,
  { of: { id, call, operation }, isAnswer }: InvocationOrResponse<Call>,
): boolean {
  if (!isAnswer) {
    check.invoke(id, 'it', call);
    return false;
  }
  const { outcome, answer } = operation;
  return check.return(id, outcome === 'ok' ? { status: outcome, answer } : { status: outcome }) !== null;
}

// Shrinking a non-linearizable history.

/** Shrinking stops after it has examined this many operations in total. */
const MAX_SHRINK_WORK = 400_000;

/** A shrunk history that still isn't linearizable. `isSmallest` is false if shrinking stopped at its work limit. */
export interface ShrunkNonLinearizableHistory<Call> {
  readonly part: readonly IndexedOperation<Call>[];
  readonly isSmallest: boolean;
}

/**
 * Removes as many operations from `history` as possible, while `failing` remains the first operation that can't be explained. It
 * tries to remove chunks of half the history, then of a quarter, and so on down to single operations.
 *
 * Operations that could explain `failing` are always kept. Without them the result would be trivial: a read of 3 with no write of
 * 3 is a violation too, but doesn't show what went wrong.
 */
function* shrinkHistory<Call>(
  model: SequentialSpecification<Call>,
  history: readonly IndexedOperation<Call>[],
  failing: IndexedOperation<Call>,
): Resumable<number, ShrunkNonLinearizableHistory<Call>> {
  const kept = new Set<IndexedOperation<Call>>([failing, ...findExplainingOperations(model, history, failing)]);
  let part = history;
  let work = 0;
  for (let size = Math.ceil(history.length / 2); ; size = Math.ceil(size / 2)) {
    let isShorter = false;
    // Start with the oldest operations, which are the least likely to matter.
    for (let from = 0; from < part.length;) {
      const without = part.filter((each, i) => i < from || i >= from + size || kept.has(each));
      work += without.length;
      if (work > MAX_SHRINK_WORK) return { part, isSmallest: false };
      yield 0;
      if (without.length < part.length && stillFails(model, without, failing)) {
        part = without;
        isShorter = true;
      } else from += size;
    }
    if (size === 1 && !isShorter) return { part, isSmallest: true };
  }
}

function stillFails<Call>(
  model: SequentialSpecification<Call>,
  part: readonly IndexedOperation<Call>[],
  failing: IndexedOperation<Call>,
): boolean {
  const check = createLinearizabilityChecker(model);
  const wrong = stepsOf(part).find((step) => feedStep(check, step));
  return wrong?.of === failing;
}

/** Returns the operations whose effect would give `failing` its response, except those that another of them has certainly overwritten. */
function findExplainingOperations<Call>(
  model: SequentialSpecification<Call>,
  history: readonly IndexedOperation<Call>[],
  failing: IndexedOperation<Call>,
): IndexedOperation<Call>[] {
  const { answer, outcome, asked } = failing.operation;
  if (outcome !== 'ok') return [];
  const candidates = history.filter(({ call, operation }) => {
    if (operation === failing.operation || operation.outcome === 'refused' || operation.answer === false || model.isReadOnly(call))
      return false;
    const { next } = model.apply(stateBefore(model, call), call);
    return model.apply(next, failing.call).answer === answer;
  });
  const certain = candidates.filter(
    ({ operation }) => operation.outcome === 'ok' && operation.answered !== null && sortKeyOf(operation.answered) < sortKeyOf(asked),
  );
  const latest = certain.reduce((place, { operation }) => Math.max(place, sortKeyOf(operation.asked)), 0);
  return candidates.filter(
    ({ operation }) => operation.answered === null || operation.outcome === 'unknown' || sortKeyOf(operation.answered) >= latest,
  );
}

/** Returns a state in which the call succeeds. For a compare-and-set, that is a register with the expected value. */
function stateBefore<Call>(model: SequentialSpecification<Call>, call: Call): string | null {
  if (typeof call !== 'object' || call === null || !('op' in call)) return model.start;
  return jepsenRegisterModel('expected' in call ? String(call.expected) : null, null).start;
}
