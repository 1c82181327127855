/**
 * Locates the mistake behind a failure of user code, for the tests, the fuzzer and the command line alike. A line counts as wrong
 * only if an experiment shows that changing it makes the failure disappear. README.md lists the experiments.
 */
import type { DiffHunk } from '../../base/lineDiff.ts';
import type { Resumable } from '../../base/resumable.ts';
import type { FailureToLocate, LineBlameTools } from '../../fuzzer/blame.ts';
import type { BlamedCode } from '../../fuzzer/fuzzTypes.ts';
import { createNodeProgram, type NodeProgram } from '../../hosts/nodeProgram.ts';
import type { EventId } from '../../trace/ids.ts';
import type { ClusterUserCode, Run } from '../../trace/run.ts';
import type { CodeTrace } from '../../trace/userCodeReport.ts';
import { loadUserRaftCached } from '../../userCode/raftModule.ts';
import { traceUserCodeAt, traceUserStep } from '../../userCode/traceCode.ts';
import { checkUserCode } from '../../userCode/userCodeProgram.ts';
import { codeOfLine, diffWithClosest, findFaultyEdit } from './faultyEdit.ts';
import { historiesOfRun } from './nodeHistories.ts';
import { programOfModule } from './repairableRaft.ts';
import { type FaultyStep, RepairSearch } from './repairSearch.ts';
import { SourceOrigin } from './sourceOrigin.ts';
import type { SourceSection } from './sourceOutline.ts';
import { findSaveOfNewTerm, findWrongWrite } from './wrongWrite.ts';

/** Returns code and its program for the nodes that a failing run gives to the user. */
type Variant = (code: ClusterUserCode) => readonly [ClusterUserCode, NodeProgram];
type FixTest = (variant: Variant) => boolean;

/** A place to blame, with the variant of the code that proves it. */
interface Explanation {
  readonly line: number;
  readonly by: BlamedCode['by'];
  readonly fix?: Variant;
}

/** Later events aren't searched, because replaying the run up to them doesn't yield. */
const MAX_REPLAYED_EVENTS = 10_000;
/** The most faulty steps of one run for which a repair is sought. */
const MAX_FAULTY_STEPS = 4;
/** The most functions that are replaced by the reference's for one source. Each costs a compilation and a test run. */
const MAX_REPLACEMENTS = 12;
const MUST_PERSIST = ['currentTerm', 'votedFor', 'log', 'snapshot'];

const withText =
  (text: string): Variant =>
  (code) => [{ ...code, text }, createNodeProgram({ bugs: [], code: { ...code, text } })];

/** Locates the mistakes in one complete Raft. It remembers what it has found, because one mistake usually fails several tests. */
class MistakeLocator {
  readonly #code: ClusterUserCode;
  readonly #correctSources: readonly string[];
  readonly #origin: SourceOrigin;
  readonly #isOwn = (line: number): boolean => !this.#origin.isGiven(line);
  /** The edits that cause a failure only together with others. Repairing one would only hide the mistake. */
  readonly #maybeLegal: DiffHunk[] = [];
  /** While set, only this function is repaired. */
  #suspect: SourceSection | null = null;
  readonly #mayRepair = (line: number): boolean =>
    this.#isOwn(line) &&
    (this.#suspect === null || this.#suspect === this.#origin.outline.at(line)) &&
    !this.#maybeLegal.some(({ from, to }) => from < line && line <= to);
  readonly #proven: Explanation[] = [];
  /** The signatures of the faulty steps for which no repair was found. */
  readonly #unexplained = new Set<string>();
  #search: RepairSearch | null = null;
  #replacements = 0;

  constructor(code: ClusterUserCode, clean: string | null) {
    this.#code = code;
    this.#origin = new SourceOrigin(code.text);
    this.#correctSources = [...(clean === null ? [] : [clean]), this.#origin.reference];
  }

  *locate(failure: FailureToLocate): Resumable<null, BlamedCode | null> {
    const found = this.#findEarlySave(failure) ?? (yield* this.#explain(failure));
    if (found === null) return null;
    // A fix that wasn't tested may revert unrelated edits too, and would then seem to explain their failures.
    const isTested = failure.isFixedBy !== null && failure.isMinor !== true;
    if (isTested && found.fix !== undefined && !this.#proven.includes(found)) this.#proven.push(found);
    const section = this.#origin.outline.at(found.line);
    return { line: found.by === 'function' ? (section?.line ?? found.line) : found.line, by: found.by, function: section?.name ?? null };
  }

  /** A save of the old vote needs no experiment, because the violation says which call it was. */
  #findEarlySave({ run, event, violation }: FailureToLocate): Explanation | null {
    const trace = violation?.kind === 'savesOldVote' && event <= MAX_REPLAYED_EVENTS ? traceUserCodeAt(run, event) : null;
    const line = trace && findSaveOfNewTerm(trace);
    return line !== null && this.#isOwn(line) ? { line, by: 'trace' } : null;
  }

  *#explain(failure: FailureToLocate): Resumable<null, Explanation | null> {
    const { run, event, slip, isFixedBy, isMinor = false, violatedAt = event, stalledSince } = failure;
    const thrownAt = slip?.line ?? null;
    const ownError: Explanation | null = thrownAt !== null && this.#isOwn(thrownAt) ? { line: thrownAt, by: 'change' } : null;
    // A missing value is often computed elsewhere. Any other error is a mistake in the line that throws it.
    if (ownError !== null && slip?.kind !== 'noValue') return ownError;
    const hintAtError: Explanation | null = ownError && { ...ownError, by: 'trace' };
    const isFixed: FixTest | null = isFixedBy && ((variant) => isFixedBy(...variant(run.cluster.code ?? this.#code)));
    const known = this.#proven.find(({ fix }) => fix !== undefined && isFixed?.(fix) === true);
    if (known !== undefined) return known;
    if (isMinor) return this.#findFaultyEdit(null) ?? hintAtError ?? this.#findHandler(run, violatedAt);
    const edit = this.#findFaultyEdit(isFixed) ?? (isFixed && this.#findMisdeclaredField(isFixed));
    if (edit !== null && edit.by !== 'trace') return edit;
    yield null;
    this.#search ??= new RepairSearch(this.#code, this.#mayRepair);
    const steps = this.#search.findFaultySteps(historiesOfRun(run, Math.min(event, MAX_REPLAYED_EVENTS)));
    const repaired = isFixed && (yield* this.#findRepair(this.#search, steps, isFixed));
    // A long run has many harmless faults. One that stops before the cluster is stuck is no reason for a hint.
    const suspects = steps.filter(({ lastSeen }) => lastSeen > (stalledSince ?? 0));
    const found = repaired ?? edit ?? hintAtError ?? (yield* this.#findFunction(suspects, isFixed)) ?? this.#findHandler(run, violatedAt);
    return found === null || isFixed === null ? found : yield* this.#allowForVariation(found, steps, isFixed, run, violatedAt);
  }

  /**
   * Checks that the blamed function causes the failure by itself. If another one does, the repair only made up for that one's
   * mistake. If it takes both, either may be a legal variation, so the result is a hint. It names the one that ran last when things
   * went wrong.
   */
  *#allowForVariation(
    found: Explanation,
    steps: readonly FaultyStep[],
    isFixed: FixTest,
    run: Run,
    event: EventId,
  ): Resumable<null, Explanation> {
    const origin = this.#origin;
    // The declarations stay, because a variation may need its own fields.
    const changed = origin.changedSections().filter(({ name }) => name !== 'persistentState' && name !== 'volatileState');
    const blamed = changed.find((section) => section === origin.outline.at(found.line));
    const failsAlone = (section: SourceSection): boolean =>
      !isFixed(withText(origin.withOriginal(...changed.filter((each) => each !== section))));
    yield null;
    if (blamed === undefined || changed.length < 2 || failsAlone(blamed)) return found;
    yield null;
    const ranLines = (event > MAX_REPLAYED_EVENTS ? null : traceUserCodeAt(run, event))?.lines.map(({ line }) => line) ?? [];
    const other = yield* this.#findReplacement(ranLines, isFixed, blamed);
    const partner = changed.find(({ line }) => line === other?.line);
    if (other === null || partner === undefined) return found;
    yield null;
    if (failsAlone(partner)) return (yield* this.#findRepairIn(partner, steps, isFixed)) ?? other;
    const lastRan = (section: SourceSection): number => ranLines.findLastIndex((line) => origin.outline.at(line) === section);
    if (lastRan(partner) > lastRan(blamed)) return other;
    return found.by === 'change' ? { ...found, by: 'trace' } : found;
  }

  /** Without a test to repeat, a source counts as fixed only if it equals a correct one. */
  #findFaultyEdit(isFixed: FixTest | null): Explanation | null {
    const { text } = this.#code;
    const changes = diffWithClosest(text, this.#correctSources);
    const codeOf = (source: string): string => source.split('\n').map(codeOfLine).join('');
    const isCorrect = (source: string): boolean =>
      isFixed === null
        ? this.#correctSources.map(codeOf).includes(codeOf(source))
        : codeOf(source) === codeOf(this.#origin.reference) || isFixed(withText(source));
    const edit = findFaultyEdit(text, changes, isCorrect, (change) => this.#origin.isEdit(change));
    if (edit === null) return null;
    const { from, to, original } = edit.change;
    // The search for a repair finds the line that should have been saved.
    if (from === to && isFixed !== null && original.map(codeOfLine).join() === 'node.save();') return null;
    const fix = withText(edit.fixed);
    if (edit.together !== undefined) {
      if (isFixed !== null) this.#maybeLegal.push(...edit.together);
      // If the other part is in a rewritten function, that is the likelier place.
      return edit.together.length > 1 ? { line: from + 1, by: 'trace', fix } : null;
    }
    if (from === to) return { line: Math.max(1, from), by: 'gap', fix };
    // If several lines were replaced, the mistake may be in any of them, or in one that was left out.
    return { line: from + 1, by: original.length === 0 || (original.length === 1 && to === from + 1) ? 'change' : 'trace', fix };
  }

  /** Tries moving each field that Figure 2 declares differently between the persistent and the volatile state. */
  #findMisdeclaredField(isFixed: FixTest): Explanation | null {
    const module = loadUserRaftCached(this.#code.text);
    const { persistentFields: declared, lines } = module;
    const extra = declared.filter((field) => !MUST_PERSIST.includes(field));
    for (const field of [...MUST_PERSIST.filter((each) => !declared.includes(each)), ...extra]) {
      const persistentFields = declared.includes(field) ? declared.filter((each) => each !== field) : [...declared, field];
      const fix: Variant = (code) => [code, programOfModule(code, { ...module, persistentFields })];
      const line = lines.get(field);
      if (line !== undefined && isFixed(fix)) return { line, by: 'change', fix };
    }
    return null;
  }

  *#findRepair(search: RepairSearch, steps: readonly FaultyStep[], isFixed: FixTest): Resumable<null, Explanation | null> {
    for (const step of steps.filter(({ signature }) => !this.#unexplained.has(signature)).slice(0, MAX_FAULTY_STEPS)) {
      const found = yield* search.findRepair(step, (placed) => isFixed((code) => [code, search.raft.programWith(code, placed)]));
      if (found === null) {
        this.#unexplained.add(step.signature);
        continue;
      }
      const fix: Variant = (code) => [code, search.raft.programWith(code, found)];
      const line = search.raft.points[found.point]?.line ?? 0;
      const { kind } = found.repair;
      if (kind !== 'unsaved') return { line, by: kind === 'change' && found.isDoubtful === true ? 'trace' : kind, fix };
      const trace = this.#trace(step);
      const written = trace && findWrongWrite(trace, ['unsaved'], this.#isOwn);
      return written === null ? { line, by: 'gap', fix } : { line: written, by: 'unsaved', fix };
    }
    return null;
  }

  *#findRepairIn(section: SourceSection, steps: readonly FaultyStep[], isFixed: FixTest): Resumable<null, Explanation | null> {
    this.#suspect = section;
    const found = this.#search && (yield* this.#findRepair(this.#search, steps, isFixed));
    this.#suspect = null;
    return found;
  }

  #trace({ history, index, input }: FaultyStep): CodeTrace | null {
    return this.#search && traceUserStep(this.#search.nodeBefore(history, index).node, input);
  }

  /**
   * Names a function when no line is proven wrong: the one whose replacement by the reference's makes the failure disappear, or
   * else the one that took the faulty step. If it wrote the wrong value itself, that line is the place to start.
   */
  *#findFunction(steps: readonly FaultyStep[], isFixed: FixTest | null): Resumable<null, Explanation | null> {
    const { outline } = this.#origin;
    const traced = steps.slice(0, MAX_FAULTY_STEPS).flatMap((step) => {
      const trace = this.#trace(step);
      return trace === null ? [] : [{ trace, faults: step.faults }];
    });
    const ranOwnLines = traced.flatMap(({ trace }) => trace.lines.map(({ line }) => line)).filter(this.#isOwn);
    const replaced = isFixed && (yield* this.#findReplacement(ranOwnLines, isFixed));
    const accepts = (line: number): boolean => (replaced ? outline.at(line) === outline.at(replaced.line) : this.#isOwn(line));
    for (const { trace, faults } of traced) {
      const written = findWrongWrite(trace, faults, accepts);
      if (written !== null) return { ...replaced, line: written, by: 'trace' };
      const line = [trace.marks[trace.decided ?? -1], trace.marks.findLast(({ kind }) => kind === 'called')].find(
        (mark) => mark !== undefined && accepts(mark.line),
      )?.line;
      if (line !== undefined) return replaced ?? { line, by: 'function' };
    }
    return replaced;
  }

  /** As a last resort, names the handler that ran in the failing event. */
  #findHandler(run: Run, event: EventId): Explanation | null {
    const trace = event > MAX_REPLAYED_EVENTS ? null : traceUserCodeAt(run, event);
    const line = trace?.marks.findLast(({ kind }) => kind === 'called')?.line;
    return line !== undefined && this.#isOwn(line) ? { line, by: 'function' } : null;
  }

  /** Replaces the user's functions by the reference's, one at a time, starting with those that contain `suspects`. */
  *#findReplacement(suspects: readonly number[], isFixed: FixTest, except?: SourceSection): Resumable<null, Explanation | null> {
    const ran = new Set(suspects.map((line) => this.#origin.outline.at(line)));
    for (const section of this.#origin.changedSections().toSorted((a, b) => Number(ran.has(b)) - Number(ran.has(a)))) {
      if (section === except) continue;
      if ((this.#replacements += 1) > MAX_REPLACEMENTS) break;
      const found = { line: section.line, by: 'function', fix: withText(this.#origin.withOriginal(section)) } as const;
      if (isFixed(found.fix)) return found;
      yield null;
    }
    return null;
  }
}

/**
 * Returns the tools to blame failures on lines of user code. `clean` is an earlier version of the user's source in which the
 * fuzzer found nothing. The tools remember their results, so each grading or fuzzing needs its own.
 */
export function createLineBlameContext(clean: string | null = null): LineBlameTools {
  const locators = new Map<string, MistakeLocator>();
  return {
    trace: traceUserCodeAt,
    *locate(failure) {
      const { code } = failure.run.cluster;
      if (code === undefined) return null;
      if (code.rule !== undefined || !checkUserCode(code.text).runs) {
        const line = failure.slip?.line ?? null;
        return line === null ? null : { line, by: 'change', function: code.rule ?? null };
      }
      const locator = locators.get(code.text) ?? new MistakeLocator(code, clean);
      locators.set(code.text, locator);
      return yield* locator.locate(failure);
    },
  };
}
