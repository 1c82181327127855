// Records the moment at which a lesson's task was solved, so that later events can't take the solution back.

import type { TaskLessonStep } from '../../scenarios/lesson/lessonDocument.ts';
import type { EventId } from '../../trace/ids.ts';
import type { ClusterState } from '../contract/cluster.ts';
import { buildLessonConditionContext, conditionHolds } from './conditions.ts';
import { isPracticeStepDone } from './practice.ts';

export interface TaskSolution {
  readonly event: EventId;
  /** The student's commands up to `event`, serialised. Any run of the step with these commands contains the solution. */
  readonly commands: string;
  readonly actions: number;
  /** The indexes of the goals that were met. */
  readonly goals: readonly number[];
}

/** Returns `known` if playback has passed that solution. Otherwise returns the current moment if it solves the task, or null. */
export function findTaskSolution(step: TaskLessonStep, state: ClusterState, known: TaskSolution | null): TaskSolution | null {
  const context = buildLessonConditionContext(state);
  const { eventCount, moment } = state.frame;
  const begins = state.story?.lesson?.begins ?? { event: 0, commands: 0 };
  const commandsUpTo = (last: EventId): string =>
    context.events
      .filter(({ id, kind }) => kind === 'command' && id <= last)
      .map(({ id, time, command }) => JSON.stringify([id, time, command]))
      .join();
  if (known !== null && known.event <= eventCount) {
    const commands = commandsUpTo(known.event);
    // In a long run, the page only has the latest events.
    const hasAllEvents = context.events[0]?.id === begins.event + 1;
    if (hasAllEvents ? known.commands === commands : known.commands.endsWith(commands)) return known;
  }
  if (!isPracticeStepDone(step, context)) return null;
  return {
    event: eventCount,
    commands: commandsUpTo(eventCount),
    actions: moment.commands - begins.commands,
    goals: step.goals.flatMap(({ when }, i) => (conditionHolds(when, context) ? [i] : [])),
  };
}
