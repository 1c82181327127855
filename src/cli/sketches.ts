/**
 * Simulates every built-in example run, and prints each one's duration and thumbnail as JSON. The build runs this program
 * (tools/sitePlugins.mjs), so that visitors don't have to wait for a hundred simulations.
 */
import { runToCompletion } from '../base/resumable.ts';
import type { RaftOptions } from '../raft/types.ts';
import { optionComparisonPresets } from '../scenarios/comparisons.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { runScenarioResumable } from '../scenarios/runner.ts';
import type { ScenarioRunEnvironment } from '../scenarios/world.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';
import { ChapterEndTracker } from '../session/engine/scenarioDocuments.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import { NodeRoleChangeTracker, currentNodeRoles } from '../session/engine/nodeChanges.ts';
import type { NodeRoleChange } from '../session/contract/dryRun.ts';
import {
  type RunPreview,
  type ThumbnailSvgPath,
  type ThumbnailVerticalBand,
  drawThumbnail,
  thumbnailSize,
} from '../session/facts/thumbnail.ts';
import { TimelineBuilder } from '../session/facts/timeline/timelineBuilder.ts';
import { estimateStoryMinutes } from '../session/facts/story/storyDuration.ts';
import type { RecordedCommand } from '../trace/command.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { RunSetup } from '../trace/run.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';

const whole: ThumbnailVerticalBand = { top: 0, height: thumbnailSize.height };
const upper: ThumbnailVerticalBand = { top: 0, height: thumbnailSize.height / 2 };
const lower: ThumbnailVerticalBand = { ...upper, top: upper.height };

/** Creates a world whose events are recorded, and a function that draws its thumbnail after the run. */
function createRecordedWorld(
  setup: RunSetup,
  commands: readonly RecordedCommand[] = [],
): { world: ScenarioRunEnvironment; sketch: (place: ThumbnailVerticalBand) => ThumbnailSvgPath[] } {
  const events: TraceEvent[] = [];
  const changes: NodeRoleChange[] = [];
  const world = createSameThreadSimulation(setup, { commands });
  const { simulation } = world;
  changes.push(...currentNodeRoles(simulation));
  const watch = new NodeRoleChangeTracker(simulation);
  simulation.onEvent((event) => {
    events.push(event);
    changes.push(...watch.changesAfter(event));
  });
  const sketch = (place: ThumbnailVerticalBand): ThumbnailSvgPath[] => {
    const timeline = new TimelineBuilder().update({ events, changes, setup, frame: { nodes: simulation.observed } });
    return drawThumbnail(timeline, timeline.axis === 'time' ? simulation.now : simulation.eventCount, place);
  };
  return { world, sketch };
}

/**
 * Plays a scenario and returns its preview. For a comparison, `options` has the second cluster's differences; that cluster is drawn
 * below.
 */
function buildPreview(text: string, options: Partial<RaftOptions> | null): RunPreview {
  const scenario = decodeScenario(text);
  const { setup, story } = scenario;
  const { world, sketch } = createRecordedWorld(setup);
  const ends = new ChapterEndTracker(world.simulation, story.chapters);
  const { run } = runToCompletion(runScenarioResumable(scenario, world, englishScenarioReasonFormatter, ends.afterStep));
  const minutes = estimateStoryMinutes(setup, story, ends.now());
  if (options === null) return { minutes, paths: sketch(whole) };
  const { cluster } = setup;
  const second = createRecordedWorld({ ...setup, cluster: { ...cluster, options: { ...cluster.options, ...options } } }, run.commands);
  while (second.world.runOne(world.simulation.now));
  return { minutes, paths: [...sketch(upper), ...second.sketch(lower)] };
}

const runs = [
  ...libraryScenarios.map(({ id, text }) => [`scenario/${id}`, buildPreview(text, null)] as const),
  ...knownBugScenarios.map(({ id, text }) => [`bug/${id}`, buildPreview(text, null)] as const),
  ...optionComparisonPresets.map(({ id, text, options }) => [`comparison/${id}`, buildPreview(text, options)] as const),
];
process.stdout.write(JSON.stringify(Object.fromEntries(runs)));
