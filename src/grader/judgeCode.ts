/**
 * Grades a user's Raft implementation: runs the spec tests, regression tests, determinism check, MIT lab tests and fuzzer, and
 * finds the line to blame for each failure. The verdicts depend only on the request, never on a real clock or unseeded
 * randomness.
 */
import type { Pieces } from '../base/pieces.ts';
import { programOf } from '../hosts/nodeProgram.ts';
import { type BlameContext, findFaultyChange } from '../fuzzer/blame.ts';
import { runFuzzer } from '../fuzzer/hunt.ts';
import { type FailureKind, type FuzzRunCounts, isConclusive } from '../fuzzer/huntFind.ts';
import { replayCounterexample } from '../fuzzer/replayFind.ts';
import { loadRaftCached } from '../userCode/loadCode.ts';
import { checkUserCode } from '../userCode/runCode.ts';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../userCode/texts/variants.ts';
import { WHOLE_RAFT } from '../userCode/texts/wholeRaft.ts';
import { traceUserCodeAt } from '../userCode/traceCode.ts';
import type { CodeMark, CodeTrace } from '../trace/code.ts';
import type { EventId } from '../trace/names.ts';
import { type ClusterCode, defaultDisk, defaultNetwork, freshCluster, type Run, RUN_VERSION } from '../trace/run.ts';
import { bareCode } from './course/stepTexts.ts';
import { lineOfFaultyFunction } from './faultyFunction.ts';
import { harmOfViolation, isWorse, type JudgedProgram } from './judgedRun.ts';
import { labTests } from './lab/labTests.ts';
import { playLab, unsteadiness } from './lab/playLab.ts';
import { formatDifference, skippedForFormat } from './messageFormat.ts';
import { judgeSentences, type OtherFormat, passesScene } from './specTests/judgeSentences.ts';
import { YOURS } from './specTests/smallCluster.ts';
import { isSentence, judgedStages, type LabTestId, labTestsOfPart, longTests, type OwnTestId, sentencesOfStage } from './testList.ts';
import type { CodeHarm, CodeJudgement, JudgeRequest, TestFinding, TestMismatch, TestVerdict } from './testVerdict.ts';

/**
 * Tells the grader what it needs to know about user code beyond its behaviour. JavaScript source, external programs and homework
 * submissions each have their own implementation.
 */
export interface CodeReading {
  takesSnapshots(text: string): boolean;
  /** Returns whether the code persists fields of its own, which the prepared disks of spec tests lack. */
  keepsMore?(text: string): boolean;
  /** The means to trace the code and blame a line. Null if that is impossible, as for an external program. */
  readonly lens: BlameContext | null;
}

/** Fields that a prepared disk either has, or that correctly start out empty. */
const PREPARED = [
  'currentTerm',
  'votedFor',
  'log',
  'snapshot',
  'commitIndex',
  'lastApplied',
  'role',
  'leaderId',
  'nextIndex',
  'matchIndex',
];

/** Inspects user code by loading it as JavaScript or TypeScript on this thread. */
export const asJavaScript: CodeReading = {
  takesSnapshots: (text) => checkUserCode(text).snapshots,
  keepsMore: (text) => checkUserCode(text).runs && loadRaftCached(text).persistentFields.some((field) => !PREPARED.includes(field)),
  lens: { trace: traceUserCodeAt, correctSources: [WHOLE_RAFT, MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE] },
};

/** The fuzzer's budget, in events: about a second on one core, plus half a second to find a shorter counterexample. */
const RANDOM_BUDGET = { events: 70_000, polish: 50_000 };

/** Later events aren't traced, because tracing replays the run up to the event without yielding. */
const MOST_TRACED = 10_000;

/** These lab tests take as long as all the others together, so they run last. */
const SLOW: readonly LabTestId[] = ['Figure8', 'UnreliableAgree', 'Figure8Unreliable', 'ReliableChurn', 'UnreliableChurn'];

const fieldOf: Partial<Record<TestMismatch['kind'], string>> = {
  role: 'role',
  term: 'currentTerm',
  votedFor: 'votedFor',
  log: 'log',
  entryTerm: 'log',
  commitIndex: 'commitIndex',
};

/**
 * Picks the line to blame from the trace of the failing event: the line that made the wrong change, or else the condition that
 * decided the step.
 */
function lineInTrace(mismatch: TestMismatch, trace: CodeTrace | null, text: string): number | null {
  const marks = trace?.marks ?? [];
  const didIt = (mark: CodeMark): boolean =>
    mark.kind === 'did'
      ? (mismatch.kind === 'timer' && mark.what === 'resetElectionTimer') || (mismatch.kind === 'applied' && mark.what === 'apply')
      : mark.kind === 'set' && mark.field.split(/[.[]/)[0] === fieldOf[mismatch.kind] && mark.from.text !== mark.to.text;
  // A wrong term is blamed on `onMessage`. Everything else is blamed on the handler for the message's type, even if it is still empty.
  const own = marks.findLastIndex(({ kind }) => kind === 'called');
  const [from, to] = mismatch.kind === 'term' && own > 0 ? [0, own] : [own, Infinity];
  const decided = trace?.decided ?? -1;
  const line = (marks.findLast(didIt) ?? marks[decided >= from && decided < to ? decided : from])?.line;
  if (line !== undefined) return line;
  // No handler ran, so the node lost state in a restart. Blame the declaration of the persistent state.
  return text.split('\n').findIndex((each) => /\bpersistentState\b.*=/.test(each)) + 1 || null;
}

function harmOfFind(found: FailureKind): CodeHarm {
  if (found.kind === 'violated') return harmOfViolation(found.violation);
  if (found.kind === 'misled' && found.told === 'ok' && found.times === 0) return 'losesData';
  return found.kind === 'misled' || found.kind === 'wrongResult' ? 'unsafe' : 'noProgress';
}

function huntedFinding(found: FailureKind, run: Run, event: EventId): TestFinding {
  const node = found.kind === 'stopped' ? found.node : found.kind === 'violated' ? (found.violation.nodes[0] ?? null) : null;
  return { mismatch: { kind: 'hunted', found }, scene: 0, harm: harmOfFind(found), run, event, node, line: null };
}

/**
 * Builds a skipped verdict for runs that show neither a pass nor a failure. There is no run to display, so the finding has an
 * empty one.
 */
function inconclusiveVerdict(test: OwnTestId, evidence: FuzzRunCounts, code: ClusterCode): TestVerdict {
  const cluster = { ...freshCluster(3), code };
  const run: Run = { version: RUN_VERSION, seed: 1, cluster, network: defaultNetwork, disk: defaultDisk, commands: [] };
  const finding = {
    mismatch: { kind: 'inconclusive', evidence },
    scene: 0,
    harm: 'differs',
    run,
    event: 0,
    node: null,
    line: null,
  } as const;
  return { test, status: 'skipped', finding };
}

function verdictOf(test: OwnTestId, finding: TestFinding | null): TestVerdict {
  return { test, status: finding === null ? 'passed' : 'failed', finding };
}

function* labVerdict(test: LabTestId, judged: JudgedProgram): Pieces<null, TestVerdict> {
  const { cluster, finding } = yield* playLab(labTests[test], judged);
  return { ...verdictOf(test, finding), finding: finding ?? cluster.remark };
}

function breachOf({ finding }: TestVerdict): string | null {
  return finding?.mismatch.kind === 'property' ? finding.mismatch.violation.detail.kind : null;
}

/** Returns the failed verdict with the highest severity, or null. Among real failures of equal severity it prefers the shortest run. */
function worstOf(verdicts: readonly TestVerdict[]): TestVerdict | null {
  return verdicts.reduce<TestVerdict | null>((worst, each) => {
    const [its, known] = [each.finding, worst?.finding ?? null];
    if (each.status !== 'failed' || its === null) return worst;
    const isShorter = its.harm === known?.harm && its.harm !== 'differs' && its.event < known.event;
    return known === null || isWorse(its.harm, known.harm) || isShorter ? each : worst;
  }, null);
}

class Judge {
  readonly verdicts: TestVerdict[] = [];
  randomRuns = 0;
  cleanRuns = 0;
  #checkedRuns = 0;
  readonly #judged: JudgedProgram;
  readonly #code: ClusterCode;
  readonly #reading: CodeReading;
  readonly #takesSnapshots: boolean;
  readonly #seed: number | undefined;
  readonly #programs = new Map<string, JudgedProgram>();
  #format: OtherFormat | null | undefined;

  constructor({ code: { text, nodes }, seed }: JudgeRequest, reading: CodeReading) {
    this.#seed = seed;
    this.#code = nodes === undefined ? { text } : { text, nodes: [YOURS] };
    this.#judged = this.#compiled(this.#code);
    this.#reading = reading;
    this.#takesSnapshots = reading.takesSnapshots(text);
  }

  /** Adds the line to blame to a verdict, records the verdict, and returns it. */
  #told(verdict: TestVerdict): TestVerdict {
    // A harmless violation shows up in many runs, so only the first test reports it as a remark.
    const breach = verdict.status === 'passed' ? breachOf(verdict) : null;
    const finding = breach !== null && this.verdicts.some((each) => breachOf(each) === breach) ? null : verdict.finding;
    const told =
      finding === null
        ? { ...verdict, finding }
        : { ...verdict, finding: { ...finding, line: finding.line ?? this.#lineOf(verdict, finding) } };
    this.verdicts.push(told);
    return told;
  }

  #lineOf({ test, status }: TestVerdict, { mismatch, run, event, node, scene }: TestFinding): number | null {
    const { lens } = this.#reading;
    if (mismatch.kind === 'stopped') return mismatch.slip?.line ?? null;
    if (lens === null || status === 'waiting' || status === 'skipped' || mismatch.kind === 'overLimit') return null;
    const { text } = this.#code;
    if (isSentence(test)) {
      const code = run.cluster.code ?? this.#code;
      const traced = lineInTrace(mismatch, lens.trace(run, event), text);
      const passes = (other: string): boolean => passesScene(test, scene, this.#compiled({ ...code, text: other }));
      return (
        findFaultyChange(text, lens.correctSources, passes, traced)?.line ?? lineOfFaultyFunction(text, lens.correctSources, passes, traced)
      );
    }
    // A long run usually fails well after the mistake, so its last event would blame an innocent line. Prefer a failed spec test.
    const isExplained = this.verdicts.some((each) => each.status === 'failed' && isSentence(each.test));
    if (isExplained) return null;
    const ours = lens.correctSources.map(bareCode);
    const changed = findFaultyChange(text, lens.correctSources, (other) => ours.includes(bareCode(other)));
    return changed?.line ?? (node === null || event > MOST_TRACED ? null : lineInTrace(mismatch, lens.trace(run, event), text));
  }

  #compiled(code: ClusterCode): JudgedProgram {
    const key = `${code.nodes === undefined}${code.text}`;
    const judged = this.#programs.get(key) ?? { code, program: programOf({ bugs: [], code }), seed: this.#seed };
    this.#programs.set(key, judged);
    return judged;
  }

  /** Returns how the code's messages differ from the built-in core's. Null if they don't, or if all nodes run the code. */
  #otherFormat(): OtherFormat | null {
    if (this.#code.nodes === undefined) return null;
    if (this.#format === undefined) {
      const everywhere = this.#compiled({ text: this.#code.text });
      const difference = formatDifference(everywhere, this.#takesSnapshots);
      this.#format = difference && { difference, everywhere };
    }
    return this.#format;
  }

  /**
   * Runs a long test. If it fails in a mixed cluster whose message formats differ, it is repeated with user code on all nodes,
   * and that run decides.
   */
  *#inOwnFormat(run: (judged: JudgedProgram) => Pieces<null, TestVerdict>): Pieces<null, TestVerdict> {
    const mixed = yield* run(this.#judged);
    const other = mixed.status === 'failed' ? this.#otherFormat() : null;
    if (other === null || mixed.finding === null) return mixed;
    const own = yield* run(other.everywhere);
    return own.status !== 'passed' ? own : { ...mixed, status: 'skipped', finding: skippedForFormat(mixed.finding, other.difference) };
  }

  *sentences({ stages = judgedStages }: JudgeRequest): Pieces<TestVerdict | null, void> {
    const tests = judgedStages.filter((stage) => stages.includes(stage)).flatMap((stage) => sentencesOfStage[stage]);
    const keepsMore = this.#reading.keepsMore?.(this.#code.text) ?? false;
    const amongOurs = (): JudgedProgram => this.#compiled({ ...this.#code, nodes: [YOURS] });
    const cast = { judged: this.#judged, amongOurs, keepsMore, takesSnapshots: this.#takesSnapshots };
    const verdicts = yield* judgeSentences(tests, { ...cast, otherFormat: () => this.#otherFormat() });
    for (const test of tests) yield this.#told(verdicts.find((each) => each.test === test) ?? { test, status: 'skipped', finding: null });
  }

  *kept({ kept = [] }: JudgeRequest): Pieces<TestVerdict, void> {
    for (const { name, find } of kept) {
      const { harm, isUndecided, run, event } = replayCounterexample(find, this.#code);
      const verdict =
        harm === null && isUndecided
          ? inconclusiveVerdict('kept', { runs: 1, incomplete: 1, unreproduced: 0 }, this.#code)
          : verdictOf('kept', harm && huntedFinding(harm, run, event));
      yield this.#told({ ...verdict, name });
    }
  }

  *lab(): Pieces<TestVerdict | null, void> {
    const tests = Object.values(labTestsOfPart).flat();
    // Once the nodes have exchanged messages without end, don't run further tests: each would use up its whole event budget.
    let endless = this.verdicts.find(({ finding }) => finding?.mismatch.kind === 'endless')?.finding ?? null;
    for (const test of [...tests.filter((each) => !SLOW.includes(each)), ...SLOW]) {
      if (labTests[test].start.snapshots === true && !this.#takesSnapshots) yield this.#told({ test, status: 'skipped', finding: null });
      else if (endless !== null) yield this.#told({ test, status: 'waiting', finding: { ...endless, isEarly: true } });
      else {
        const verdict = yield* this.#inOwnFormat((judged) => labVerdict(test, judged));
        if (verdict.finding?.mismatch.kind === 'endless') endless = verdict.finding;
        yield this.#told(verdict);
      }
    }
  }

  *sameAgain(): Pieces<TestVerdict | null, void> {
    yield this.#told(verdictOf('sameAgain', yield* unsteadiness(this.#judged)));
  }

  *randomFaults(): Pieces<TestVerdict | null, void> {
    const verdict = yield* this.#inOwnFormat((judged) => this.#fuzz(judged));
    if (verdict.status === 'passed') this.cleanRuns = this.#checkedRuns;
    yield this.#told(verdict);
  }

  *#fuzz({ code = this.#code }: JudgedProgram): Pieces<null, TestVerdict> {
    const pieces = runFuzzer({ code }, this.#seed ?? 1, RANDOM_BUDGET, this.#reading.lens ?? undefined);
    let next = pieces.next();
    for (; next.done !== true; next = pieces.next()) yield null;
    const { runs, incomplete, unreproduced, counterexample } = next.value;
    this.randomRuns = runs;
    this.#checkedRuns = runs - incomplete;
    if (counterexample === null && !isConclusive(next.value))
      return inconclusiveVerdict('randomFaults', { runs, incomplete, unreproduced }, code);
    return verdictOf(
      'randomFaults',
      counterexample && {
        ...huntedFinding(counterexample.harm, counterexample.run, counterexample.event),
        line: counterexample.blame?.line ?? null,
      },
    );
  }
}

/**
 * Runs all requested tests on user code. Yields each verdict as soon as it is known, short tests first, and yields null in
 * between so that the caller can pause or cancel. The thread must have called `allowCode`.
 */
export function* judgeCode(request: JudgeRequest, reading = asJavaScript): Pieces<TestVerdict | null, CodeJudgement> {
  const judge = new Judge(request, reading);
  yield* judge.sentences(request);
  yield* judge.kept(request);
  if (request.quick !== true && (request.stages?.includes('holdOut') ?? true)) {
    yield* judge.sameAgain();
    yield* judge.lab();
    yield* judge.randomFaults();
  }
  const place = ({ test }: TestVerdict): number => (test === 'kept' ? longTests.length : longTests.indexOf(test));
  const verdicts = judge.verdicts.toSorted((a, b) => place(a) - place(b));
  return { verdicts, worst: worstOf(verdicts), randomRuns: judge.randomRuns, cleanRuns: judge.cleanRuns };
}
