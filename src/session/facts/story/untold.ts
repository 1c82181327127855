/** A story without a text, for runs that something else speaks of: a lesson, a task. */
import type { StoryMoment } from '../../../trace/scenario.ts';
import type { RunStory } from '../../contract/frame.ts';

export function untold(name: string, end: StoryMoment, speed: number | null): RunStory {
  return {
    name,
    description: null,
    cites: [],
    level: null,
    chapters: [],
    ending: null,
    violations: [],
    speed,
    end,
    document: '',
    changed: false,
  };
}
