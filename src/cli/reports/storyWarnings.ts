/** Finds the mistakes in a scenario's story that would cost its readers a chapter or a link. */
import { entryAt } from '../../raft/log.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { roundToMicros } from '../../simulation/clock.ts';
import type { ReadonlyNodeView } from '../../trace/event.ts';
import type { Run } from '../../trace/run.ts';
import type { StoryPointer } from '../../trace/scenario.ts';
import type { Chapter, ParsedStory } from '../../trace/story.ts';
import { bundledScenarios } from '../io/bundled.ts';

/** `placed` are the story's chapters with the ends that the page would give them. `stepEnds` has the time after each step, by number. */
export async function findStoryWarnings(
  { chapters, ending }: ParsedStory,
  placed: readonly Chapter[],
  stepEnds: readonly number[],
  run: Run,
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
  return [...warnings, ...findBrokenLinks(run, placed), ...unknown.map((name) => `"try" names “${name}”, which isn’t in --list`)];
}

/** Replays the run as far as its chapters have links, and reports each link whose target is missing when its chapter ends. */
function findBrokenLinks(run: Run, chapters: readonly Chapter[]): string[] {
  const linking = chapters.filter(({ look }) => look.length > 0);
  if (linking.length === 0) return [];
  const { simulation, runOne } = createSameThreadSimulation(run, { commands: run.commands });
  return linking.flatMap(({ name, until, look }) => {
    while (simulation.eventCount < until.event && runOne(Infinity));
    return look.flatMap((link) => {
      const target = missingTarget(link, simulation.observed);
      return target === undefined ? [] : `“${link.text}” links to ${target}, which isn’t there when the chapter “${name}” ends`;
    });
  });
}

function missingTarget(link: StoryPointer, nodes: readonly ReadonlyNodeView[]): string | undefined {
  const find = (name: string) => nodes.find(({ id }) => id === name);
  if (!('entry' in link)) return ('node' in link ? [link.node] : link.link).find((id) => find(id) === undefined);
  const { node, index } = link.entry;
  const holder = find(node);
  return holder && entryAt((holder.node ?? holder.disk).log, index) ? undefined : `entry ${index} of ${node}`;
}
