// Finds out why a lesson's task can no longer be solved in the current run.

import { unrolled } from '../../scenarios/decodedScenario.ts';
import type {
  ConditionValuePattern,
  LessonCondition,
  LessonConditionClause,
  TaskLessonStep,
} from '../../scenarios/lesson/lessonDocument.ts';
import type { RunCommand } from '../../trace/command.ts';
import { isDiskRewrite } from '../../trace/diskCommand.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { conditionHolds, expectedField, type LessonConditionContext } from './conditions.ts';

/** An action that voids Raft's guarantees, and so can reach almost any goal: rewriting a disk, or switching on a bug. */
export type Tampering = 'disk' | 'bug';

/** Returns how the student has tampered with a node, or null. A kind of tampering that the task's own solutions use is allowed. */
export function findTampering({ run, solve, ways }: TaskLessonStep, { events }: LessonConditionContext): Tampering | null {
  const { cluster } = run.setup;
  const kindOf = (command: RunCommand): Tampering | null => {
    if (isDiskRewrite(command)) return 'disk';
    if (!('bugs' in command)) return null;
    const given = cluster.nodes.find(({ id }) => id === command.node)?.bugs ?? cluster.bugs;
    return command.bugs?.some((bug) => !given.includes(bug)) === true ? 'bug' : null;
  };
  const isAllowed = (kind: Tampering): boolean =>
    [solve, ...ways]
      .flat()
      .flatMap(unrolled)
      .some((step) => step.kind === 'command' && kindOf(step.command) === kind);
  for (const { command, refused } of events) {
    const kind = command === null || refused !== undefined ? null : kindOf(command);
    if (kind !== null && !isAllowed(kind)) return kind;
  }
  return null;
}

/** Returns the text of a goal that the task needs and that a past event, or the task's `tooLate` condition, has ruled out. Otherwise null. */
export function findRuledOutGoal({ goals, done, tooLate, at }: TaskLessonStep, context: LessonConditionContext): string | null {
  if (tooLate !== null && conditionHolds(tooLate, context))
    return goals.findLast(({ when }) => !conditionHolds(when, context))?.text ?? null;
  if (done !== null && !isRuledOut(done, context, at)) return null;
  return goals.find(({ when }) => isRuledOut(when, context, at))?.text ?? null;
}

function isRuledOut(condition: LessonCondition, context: LessonConditionContext, taskStart: VirtualMs): boolean {
  return condition.some((clause) => {
    if (clause.is === 'any') return clause.of.every((each) => isRuledOut(each, context, taskStart));
    if (clause.is === 'request') return isAboutFinishedRequest(clause.facts, context, taskStart) && !conditionHolds([clause], context);
    const staysFalse = clause.is === 'not' ? clause.of.every(staysTrue) : clause.is === 'did' && clause.times === 0;
    return staysFalse && !conditionHolds([clause], context);
  });
}

/** Returns whether `facts` can match only requests that were sent before the task began, and that have all got their reply. */
function isAboutFinishedRequest(facts: ConditionValuePattern, { requests }: LessonConditionContext, taskStart: VirtualMs): boolean {
  const time = expectedField(facts, 'submittedAt');
  if (typeof time !== 'number' || time >= taskStart) return false;
  const sent = requests.filter(({ submittedAt }) => submittedAt === time);
  return sent.length > 0 && sent.every(({ status }) => status !== 'pending');
}

/** Returns whether the clause only asks for a minimum number of events, so that no later event can make it false. */
function staysTrue(clause: LessonConditionClause): boolean {
  return clause.is === 'did' && Object.keys(clause.times ?? {}).join() === 'least';
}
