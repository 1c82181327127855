/** The verdict on one rule: its table first, then a run in which the difference shows. It runs people's code, so it's a job of the sandbox. */
import { present } from '../../base/assert.ts';
import type { Pieces } from '../../base/pieces.ts';
import { hunt } from '../../fuzzer/hunt.ts';
import { type Harm, isConclusive } from '../../fuzzer/huntFind.ts';
import { Slipped } from '../../userCode/guards.ts';
import { checkCode, ruleOf } from '../../userCode/runCode.ts';
import { paperRules } from '../../raft/rules.ts';
import type { CodeSlip } from '../../trace/code.ts';
import type { EventId } from '../../trace/names.ts';
import { type ClusterCode, defaultDisk, defaultNetwork, freshCluster, type Run } from '../../trace/run.ts';
import { bareCode } from '../course/stepTexts.ts';
import { type RuleTable, tableOf, type WrittenRule } from './ruleCases.ts';
import { exerciseOf, type RuleExercise } from './ruleExercises.ts';
import { type AskedCase, askedIn, firstHarm, type RuleHarm } from './ruleHarm.ts';

export interface RuleRequest {
  readonly rule: string;
  readonly text: string;
  /** The known run that is on the stage. It stays there if it can. */
  readonly shown: string | null;
}

/** A run for the stage. */
export interface RuleScene {
  /** Of a known run; null: the hunt has found it. */
  readonly name: string | null;
  readonly run: Run;
  /** Where the stage stands, and where the run ends. */
  readonly event: EventId;
  readonly events: EventId;
  readonly asked: AskedCase | null;
  readonly harm: RuleHarm | { readonly kind: 'hunted'; readonly found: Harm } | null;
}

export type RuleVerdict =
  /** The text can't be loaded. */
  | { readonly is: 'broken' }
  /** It stops in one of the cases. */
  | { readonly is: 'slip'; readonly slip: CodeSlip }
  /** It returns nothing. The scene is the paper's, just before a node needs the rule. */
  | { readonly is: 'unwritten'; readonly scene: RuleScene }
  | { readonly is: 'right'; readonly table: RuleTable; readonly scene: RuleScene }
  /** `hunted`: how many random runs were tried, since the known ones showed no harm. */
  | { readonly is: 'wrong'; readonly table: RuleTable; readonly scene: RuleScene; readonly hunted: RuleHunt | null };

export interface RuleHunt {
  readonly runs: number;
  readonly isOver: boolean;
  /** It's over, and its runs don't show that there is no harm. Otherwise `runs` then counts those that were checked to their end. */
  readonly isInconclusive?: boolean;
}

/** A few seconds of one core. */
const HUNT_BUDGET = { events: 200_000, polish: 20_000 };
/** The learner's countsVote isn't told what it needs to count pre-votes, so that mustn't be held against it. */
const WITHOUT_PRE_VOTE = { cluster: freshCluster(5), network: defaultNetwork, disk: defaultDisk };
const RUNS_BETWEEN_NEWS = 50;

/** Yields the verdict as soon as the table has one, and again as the hunt goes on. The thread has to `allowCode`. */
export function* judgeRule(request: RuleRequest, budget = HUNT_BUDGET): Pieces<RuleVerdict | null, RuleVerdict> {
  const exercise = present(exerciseOf(request.rule), `the rule ${request.rule}`);
  const code: ClusterCode = { text: request.text, rule: exercise.rule };
  if (!checkCode(code.text, code.rule).runs) return { is: 'broken' };
  try {
    const written = ruleOf(code.text, exercise.rule);
    if (!/return|=>/.test(bareCode(code.text))) return { is: 'unwritten', scene: sceneBefore(exercise, code) };
    const table = tableOf(exercise, written);
    const { name, run, events, asked, harm } = firstHarm(exercise, written, request.shown ?? undefined);
    const event = harm?.kind === 'broken' ? harm.violation.event : harm === null ? (asked?.event ?? events) : events;
    const scene: RuleScene = { name, run: withCode(run, code), event, events, asked, harm };
    // A run can ask a case that the table lacks.
    if (table.wrong === null && harm !== null && asked?.isRight === false)
      return { is: 'wrong', table: { ...table, of: table.of + 1, wrong: asked }, scene, hunted: null };
    if (table.wrong === null) return { is: 'right', table, scene };
    if (harm !== null) return { is: 'wrong', table, scene, hunted: null };

    const pieces = hunt({ code, ...(exercise.rule === 'countsVote' && { setup: WITHOUT_PRE_VOTE }) }, 1, budget);
    let next = pieces.next();
    for (let told = -Infinity; next.done !== true; next = pieces.next()) {
      const { runs } = next.value;
      const isNews = runs >= told + RUNS_BETWEEN_NEWS;
      if (isNews) told = runs;
      yield isNews ? { is: 'wrong', table, scene, hunted: { runs, isOver: false } } : null;
    }
    const { runs, incomplete, find } = next.value;
    const hunted = { runs: runs - incomplete, isOver: true, isInconclusive: !isConclusive(next.value) };
    if (find === null) return { is: 'wrong', table, scene, hunted };
    const found: RuleScene = {
      name: null,
      run: find.run,
      event: find.event,
      events: find.event,
      asked: askedIn(exercise, written, find.run, find.event),
      harm: { kind: 'hunted', found: find.harm },
    };
    return { is: 'wrong', table, scene: found, hunted };
  } catch (error) {
    if (error instanceof Slipped) return { is: 'slip', slip: error.slip };
    throw error;
  }
}

/** The exercise's first run with the paper's rule. The text is part of it, and no node runs it. */
function sceneBefore(exercise: RuleExercise, code: ClusterCode): RuleScene {
  const { name, run, events, asked } = firstHarm(exercise, paperRules[exercise.rule] as WrittenRule);
  const event = (asked?.event ?? events) - 1;
  return { name, run: withCode(run, { ...code, nodes: [] }), event, events: event, asked, harm: null };
}

function withCode(run: Run, code: ClusterCode): Run {
  return { ...run, cluster: { ...run.cluster, code } };
}
