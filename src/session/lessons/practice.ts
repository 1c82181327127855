// Supports the lesson steps in which the user acts on the cluster to reach goals: evaluates the goals, and, for unmet goals,
// describes the target state to draw on the cluster, such as a missing log entry.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import { type ScenarioStep, unrolled } from '../../scenarios/decodedScenario.ts';
import type {
  LessonConditionClause,
  TaskLessonStep,
  ConditionValuePattern,
  LessonGoal,
  LessonCondition,
  ComparisonOperator,
} from '../../scenarios/lesson/lessonDocument.ts';
import {
  matchesExpectedPattern,
  conditionHolds,
  evaluateNumericExpression,
  expectedField,
  type LessonConditionContext,
  nodeFieldsForConditions,
} from './conditions.ts';
import { findTampering } from './taskObstacles.ts';

// The current status of one goal that the learner must reach, as shown in the checklist of a lesson or a homework task.

export interface GoalStatus {
  readonly text: string;
  readonly reached: boolean;
  /** The current values that the goal compares, such as "2 of 3". Null if the goal shows no numbers. */
  readonly figures: { readonly left: number; readonly sign: ComparisonOperator | 'of'; readonly right: number } | null;
}

export function goalStatus({ text, when, figures }: LessonGoal, context: LessonConditionContext): GoalStatus {
  const [left, right] = figures?.of.map((each) => evaluateNumericExpression(each, context)) ?? [];
  const compared = figures !== null && left !== undefined && right !== undefined;
  return {
    text,
    reached: conditionHolds(when, context),
    figures: compared ? { left, sign: figures.as === 'counts' ? 'of' : signOf(left, right), right } : null,
  };
}

/** Returns whether a task's `done` condition holds or, if it has none, all its goals do. Tampering with a node doesn't count. */
export function isPracticeStepDone(step: TaskLessonStep, context: LessonConditionContext): boolean {
  const { goals, done } = step;
  if (findTampering(step, context) !== null) return false;
  return done === null ? goals.every(({ when }) => conditionHolds(when, context)) : conditionHolds(done, context);
}

/** Returns the number of user actions in the shortest known solution of a lesson's step. Waiting does not count as an action. */
export function fewestActionsToSolve({ solve, ways }: TaskLessonStep): number {
  return Math.min(...[solve, ...ways].map(countActions));
}

function countActions(steps: readonly ScenarioStep[]): number {
  return steps.flatMap(unrolled).filter(({ kind }) => kind !== 'run' && kind !== 'until' && kind !== 'let').length;
}

function signOf(left: number, right: number): ComparisonOperator {
  if (left === right) return '=';
  return left < right ? '<' : '>';
}

// The state that a lesson's goal asks for and the learner hasn't reached yet, which the page draws as a placeholder where it
// would appear: for example, an entry that a node should have.

export type UnmetGoalPlaceholder =
  | { readonly is: 'leader' | 'down'; readonly node: NodeId }
  /** `term` is null if the goal does not require one particular term. */
  | { readonly is: 'entry'; readonly node: NodeId; readonly index: LogIndex; readonly term: Term | null }
  /** The log should be committed up to `index`. */
  | { readonly is: 'committed'; readonly index: LogIndex };

/** Previewing more goals at once would obscure the cluster. */
const MAX_PREVIEWED_GOALS = 2;

/**
 * Returns placeholders that show the desired state, such as a missing log entry, for the first of a task's unmet goals that can
 * be drawn. There are at most `MAX_PREVIEWED_GOALS` of them.
 */
export function buildUnmetGoalPlaceholders(
  goals: readonly LessonCondition[],
  context: LessonConditionContext,
): readonly UnmetGoalPlaceholder[] {
  const drawn = new Map<string, UnmetGoalPlaceholder>();
  let count = 0;
  for (const goal of goals) {
    const fresh = previewsOfGoal(goal, context).filter((preview) => !drawn.has(JSON.stringify(preview)));
    if (fresh.length === 0) continue;
    for (const preview of fresh) drawn.set(JSON.stringify(preview), preview);
    count += 1;
    if (count === MAX_PREVIEWED_GOALS) break;
  }
  return [...drawn.values()];
}

/** Returns no previews for a goal that is met, or for a clause with alternatives, where a preview would have to pick one. */
function previewsOfGoal(goal: LessonCondition, context: LessonConditionContext): readonly UnmetGoalPlaceholder[] {
  // A condition on a node can be evaluated only if the node exists.
  if (goal.some((clause) => clause.is === 'node' && context.nodes.every(({ id }) => id !== clause.node))) return [];
  return conditionHolds(goal, context) ? [] : goal.flatMap((clause) => previewsOfClause(clause, context));
}

function previewsOfClause(clause: LessonConditionClause, context: LessonConditionContext): readonly UnmetGoalPlaceholder[] {
  switch (clause.is) {
    case 'node':
      return [...nodePreviews(clause.node, clause.facts, context), ...commitPreviews(clause.facts, 'commitIndex', context)];
    case 'every':
      return [
        ...context.nodes.flatMap(({ id }) => nodePreviews(id, clause.facts, context)),
        ...commitPreviews(clause.facts, 'commitIndex', context),
      ];
    // The user has to work out which nodes to use. Only the commit index, which concerns all nodes, is previewed.
    case 'count':
      return matchesExpectedPattern(clause.nodes, 0) ? [] : commitPreviews(clause.facts, 'commitIndex', context);
    case 'did':
      return clause.event.note === 'commitAdvanced' && !matchesExpectedPattern(clause.times, 0)
        ? commitPreviews(clause.event.with, 'to', context)
        : [];
    case 'request':
    case 'broken':
    case 'any':
    case 'not':
      return [];
  }
}

function nodePreviews(id: NodeId, facts: ConditionValuePattern, { nodes }: LessonConditionContext): readonly UnmetGoalPlaceholder[] {
  const node = nodes.find((each) => each.id === id);
  if (node === undefined) return [];
  const { role, up, lastIndex, lastTerm, snapshotIndex, entries } = nodeFieldsForConditions(node);
  const previews: UnmetGoalPlaceholder[] = [];
  if (expectedField(facts, 'role') === 'leader' && role !== 'leader') previews.push({ is: 'leader', node: id });
  if (expectedField(facts, 'up') === false && up) previews.push({ is: 'down', node: id });
  const term = expectedField(facts, 'lastTerm');
  if (typeof term === 'number' && term > lastTerm) previews.push({ is: 'entry', node: id, index: lastIndex + 1, term });
  const last = lowerBoundOf(expectedField(facts, 'lastIndex'));
  if (last !== null && last > lastIndex) previews.push({ is: 'entry', node: id, index: last, term: null });
  for (const [place, wanted] of Object.entries(expectedField(facts, 'entries') ?? {})) {
    const index = Number(place);
    const ofTerm = typeof wanted === 'number' ? wanted : null;
    // Skip entries that are compacted or already match, and conditions that cannot be drawn, such as "not term 2" or "no entry".
    if (
      index <= snapshotIndex ||
      matchesExpectedPattern(wanted as ConditionValuePattern, entries[index]) ||
      (ofTerm === null && lowerBoundOf(wanted as ConditionValuePattern) === null)
    )
      continue;
    previews.push({ is: 'entry', node: id, index, term: ofTerm });
  }
  return previews;
}

/** Previews the commit index that the goal requires, unless some node has already reached it. */
function commitPreviews(facts: ConditionValuePattern, field: string, { nodes }: LessonConditionContext): readonly UnmetGoalPlaceholder[] {
  const index = lowerBoundOf(expectedField(facts, field));
  return index === null || nodes.some(({ commitIndex }) => commitIndex >= index) ? [] : [{ is: 'committed', index }];
}

/** Returns the number in a pattern such as `{"least": 2}`, or null if the pattern has no lower bound. */
function lowerBoundOf(wanted: ConditionValuePattern | undefined): number | null {
  const least = wanted === undefined ? undefined : expectedField(wanted, 'least');
  return typeof least === 'number' ? least : null;
}
