/** Finds the mistakes in a scenario's story that would cost its readers a chapter or a link. */
import { roundToMicros } from '../../simulation/clock.ts';
import type { Chapter, ParsedStory } from '../../trace/story.ts';
import { bundledScenarios } from '../io/bundled.ts';

/** `placed` are the story's chapters with the ends that the page would give them. `stepEnds` has the time after each step, by number. */
export async function findStoryWarnings(
  { chapters, ending }: ParsedStory,
  placed: readonly Chapter[],
  stepEnds: readonly number[],
): Promise<string[]> {
  const warnings = chapters.flatMap(({ name, until }, i) => {
    const actual = placed[i]?.until.time ?? 0;
    const wanted = until === null ? actual : 'time' in until ? roundToMicros(until.time) : (stepEnds[until.step] ?? actual);
    if (wanted === actual) return [];
    return [
      `the chapter “${name}” ends at ${wanted} ms, ${wanted > actual ? 'after the run' : 'before the previous chapter'} (${actual} ms)`,
    ];
  });
  const names = (ending?.try ?? []).flatMap((link) =>
    'scenario' in link ? link.scenario : 'bug' in link ? link.bug : 'comparison' in link ? link.comparison : [],
  );
  const bundled = names.length === 0 ? [] : await bundledScenarios();
  const unknown = names.filter((name) => !bundled.some(({ id }) => id === name));
  return [...warnings, ...unknown.map((name) => `"try" names “${name}”, which isn’t in --list`)];
}
