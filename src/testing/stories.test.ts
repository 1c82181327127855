/**
 * Checks the story of every built-in run: chapters end in order, whatever a chapter points at exists when it ends, and the
 * suggested runs exist. Text lengths are checked by the scenario parser instead.
 */
import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { comparisonPresets } from '../scenarios/comparisons.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { runScenarioResumable } from '../scenarios/runner.ts';
import type { Scenario } from '../scenarios/decodedScenario.ts';
import { toScenarioNodeStates } from '../scenarios/scenarioState.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';
import { ChapterEndTracker } from '../session/engine/scenarioDocuments.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import type { StoryPointer } from '../trace/scenario.ts';
import type { Chapter } from '../trace/story.ts';
import { englishScenarioReasonFormatter } from '../i18n/en/scenarioReasons.ts';
import { sampleForTestTier } from './sweep.ts';

type Nodes = ReturnType<typeof toScenarioNodeStates>;

/** Returns the chapters as the page computes them, each with the node states at its end. */
function play(scenario: Scenario): { readonly chapter: Chapter; readonly nodes: Nodes }[] {
  const { setup, story } = scenario;
  const told = createSameThreadSimulation(setup);
  const ends = new ChapterEndTracker(told.simulation, story.chapters);
  const { run } = runToCompletion(runScenarioResumable(scenario, told, englishScenarioReasonFormatter, ends.afterStep));
  const shown = createSameThreadSimulation(setup, { commands: run.commands });
  return ends.chapters().map((chapter) => {
    while (shown.simulation.eventCount < chapter.until.event && shown.runOne(Infinity));
    return { chapter, nodes: toScenarioNodeStates(setup.cluster, shown.simulation.observed) };
  });
}

/** Each `campaign` step of a timed story: its node, the node whose timer would have fired first, and the text of its chapter. */
function forcedElections(scenario: Scenario): { readonly node: string; readonly first: string | undefined; readonly text: string }[] {
  if (scenario.setup.network.mode === 'manual') return [];
  const { commands } = runToCompletion(
    runScenarioResumable(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter),
  ).run;
  const chapters = play(scenario).map(({ chapter }) => chapter);
  const { simulation, runOne } = createSameThreadSimulation(scenario.setup, { commands });
  const timeoutOf = (id: string): number => simulation.timersOf(id).electionAt ?? Infinity;
  return commands.flatMap(({ command, afterEvents }) => {
    if (command.type !== 'campaign') return [];
    while (simulation.eventCount < afterEvents && runOne(Infinity));
    const [first] = simulation.observed.map(({ id }) => id).sort((a, b) => timeoutOf(a) - timeoutOf(b));
    return { node: command.node, first, text: chapters.find(({ until }) => until.event > afterEvents)?.text.join(' ') ?? '' };
  });
}

function isThere(look: StoryPointer, nodes: Nodes): boolean {
  if ('node' in look) return look.node in nodes;
  if ('link' in look) return look.link.every((id) => id in nodes);
  const { node, index } = look.entry;
  return nodes[node]?.log.some((entry) => entry.index === index) ?? false;
}

const offered = Object.entries({ library: libraryScenarios, zoo: knownBugScenarios, comparisons: comparisonPresets }).flatMap(
  ([where, documents]) => documents.map(({ id, text }) => [`${where}: ${id}`, decodeScenario(text)] as const),
);

describe.each(sampleForTestTier(offered, 20))('%s', (_id, scenario) => {
  it('chapters end in order, and the nodes, links and entries that they point at exist', () => {
    const chapters = play(scenario);
    expect(chapters).not.toEqual([]);
    const events = chapters.map(({ chapter }) => chapter.until.event);
    expect(events.filter((event, i) => event <= (events[i - 1] ?? 0))).toEqual([]);
    expect(chapters.flatMap(({ chapter, nodes }) => chapter.look.filter((look) => !isThere(look, nodes)))).toEqual([]);
    for (const { chapter } of chapters)
      expect(new Set(chapter.look.map(({ text }) => text)).size, `${chapter.name}: each says what it shows`).toBe(chapter.look.length);
  });

  it('says that a node times out first only if its election timer is the earliest', () => {
    for (const { node, first, text } of forcedElections(scenario)) {
      if (new RegExp(`${node}[^.]*(shortest timeout|timer[^.]* first|times out first)`).test(text)) expect(first, text).toBe(node);
    }
  });

  it('has an ending whose suggested scenarios and comparisons exist', () => {
    const { ending } = scenario.story;
    expect(ending?.saw).toMatch(/\.$/);
    for (const next of ending?.try ?? []) {
      if ('scenario' in next) expect(libraryScenarios.map(({ id }) => id)).toContain(next.scenario);
      if ('comparison' in next) expect(comparisonPresets.map(({ id }) => id)).toContain(next.comparison);
    }
  });
});
