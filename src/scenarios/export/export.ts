/** From a run back to a scenario document that makes the same trace again. */
import { toMicros } from '../../simulation/clock.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import {
  type Chapter,
  type ChapterDocument,
  SCENARIO_VERSION,
  type ScenarioDocument,
  type StepDocument,
  type StoryDocument,
  type StoryMoment,
  type ToldRun,
} from '../../trace/scenario.ts';
import type { ExportedRun } from './exportedRun.ts';
import { setupDocument, stepOf } from './writeRun.ts';

/** Where the run stood when a command came (or when it ended: command null). */
interface ExportedStop {
  readonly command: RunCommand | null;
  /** Since the stop before. */
  readonly events: number;
  readonly byMs: number;
  readonly at: VirtualMs;
  /** Everything due by then had happened, and nothing more. */
  readonly whole: boolean;
  /** ... and adding "so many ms" to the stop before gives that time exactly. */
  readonly plain: boolean;
}

/**
 * The document. Where the run had got at each stop was noted when it was made, so
 * nothing is made again. `told`: what is told of the run, up to where it ends.
 */
export function exportScenario(exported: ExportedRun, told: ToldRun | null = null): ScenarioDocument {
  const { run, title } = exported;
  const stops = stopsOf(exported);
  const exact = stops.some(({ plain }) => !plain);
  const timed = run.network.mode === 'timed';
  const steps: StepDocument[] = [];
  const ends: StepEnd[] = [];
  let event = 0;
  for (const stop of stops) {
    steps.push(...waitFor(stop, exact, timed));
    event += stop.events;
    if (steps.length > 0) ends.push({ step: steps.length, event, time: stop.at });
    if (stop.command === null) continue;
    steps.push(timed || stop.byMs === 0 ? stepOf(stop.command) : { ...stepOf(stop.command), at: stop.at });
    event += 1;
  }
  return {
    version: SCENARIO_VERSION,
    ...(title === null ? {} : { name: title }),
    ...(told === null || told.description === null ? {} : { description: told.description }),
    ...(told === null ? {} : storyDocument(told, ends)),
    ...setupDocument(run),
    ...(exact ? { exact: true } : {}),
    steps,
  };
}

/** The step that brings the run to `stop`, if one is needed. */
function waitFor({ events, byMs, at, whole, plain }: ExportedStop, exact: boolean, timed: boolean): StepDocument[] {
  if (events === 0 && byMs === 0) return [];
  if (plain && byMs > 0 && timed) return [{ run: byMs }];
  // Without `exact` every step lets happen what is due.
  if (plain && !exact) return [];
  if (plain && timed) return [{ run: 0 }];
  if (!timed && events === 0) return [];
  return [whole && timed ? { runEvents: events, until: at } : { runEvents: events }];
}

/** Every command, and the end. */
function stopsOf({ run, endTime, endEvents, amid }: ExportedRun): ExportedStop[] {
  const inMidst = new Set(amid);
  let time = 0;
  let events = 0;
  const stop = (command: RunCommand | null, at: VirtualMs, after: EventId, place: number): ExportedStop => {
    const byMs = toMicros(at - time);
    const whole = !inMidst.has(place);
    const plain = whole && toMicros(time + byMs) === at;
    const made = { command, events: after - events, byMs, at, whole, plain };
    time = at;
    events = after + 1;
    return made;
  };
  const stops = run.commands.map((recorded, i) => stop(recorded.command, recorded.time, recorded.afterEvents, i));
  return [...stops, stop(null, endTime, endEvents, run.commands.length)];
}

/** The document as people read it: one step a line. */
export function printScenario({ steps = [], ...head }: ScenarioDocument): string {
  const { nodes, ...cluster } = head.cluster;
  const lines = Object.entries({ ...head, cluster: { nodes: null, ...cluster } }).map(([key, value]) =>
    key === 'cluster'
      ? `  "cluster": ${withCodeLines(value).replace('"nodes":null', () => `"nodes": [${nodeLines(nodes)}]`)}`
      : `  ${JSON.stringify(key)}: ${JSON.stringify(value)}`,
  );
  const list = steps.map((step) => `\n    ${withCodeLines(step)}`).join(',');
  return `{\n${[...lines, `  "steps": [${list}${list === '' ? '' : '\n  '}]`].join(',\n')}\n}\n`;
}

/** JSON in one line, but for code, which keeps its lines. Inside a text every quote has its backslash, so only a key can match. */
function withCodeLines(value: unknown): string {
  const quoted = /"(?:[^"\\]|\\.)*"/g;
  const code = new RegExp(`(?<=[{,]"text":\\[)(?:${quoted.source},?)+`, 'g');
  return JSON.stringify(value).replace(code, (lines) => `${lines.replace(quoted, '\n      $&')}\n    `);
}

function nodeLines(nodes: ScenarioDocument['cluster']['nodes']): string {
  const texts = nodes.map((node) => JSON.stringify(node));
  return nodes.every((node) => typeof node === 'string') ? texts.join(', ') : `\n    ${texts.join(',\n    ')}\n  `;
}

// What is told of a run, as the document has it.

/** Where a run stands when so many of the document's steps are done. */
interface StepEnd extends StoryMoment {
  readonly step: number;
}

function storyDocument({ cites, level, speed, chapters, ending }: ToldRun, ends: readonly StepEnd[]): StoryDocument {
  return {
    ...(cites.length === 0 ? {} : { cites }),
    ...(level === null ? {} : { level }),
    ...(speed === null ? {} : { speed }),
    ...(chapters.length === 0 ? {} : { chapters: chapters.map((chapter) => chapterDocument(chapter, ends)) }),
    ...(ending === null
      ? {}
      : { ending: { ...(ending.saw === null ? {} : { saw: ending.saw }), ...(ending.try.length === 0 ? {} : { try: ending.try }) } }),
  };
}

function chapterDocument({ name, until: { event, time }, text, look }: Chapter, ends: readonly StepEnd[]): ChapterDocument {
  // Several steps may end there; the run stands there from the first on.
  const end = ends.find((each) => each.event === event && each.time >= time);
  return { name, until: end === undefined ? { time } : { step: end.step }, text, ...(look.length === 0 ? {} : { look }) };
}
