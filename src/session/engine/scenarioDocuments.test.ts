import { describe, expect, it } from 'vitest';
import { libraryScenarios } from '../../scenarios/library.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { failureAtPlayhead } from '../facts/story/storyMoments.ts';
import { openScenario } from './scenarioDocuments.ts';
import { TestPage } from './page.testkit.ts';

const timed = (steps: object[], chapters: object[]) =>
  JSON.stringify({
    version: 1,
    name: 'told',
    cluster: { nodes: ['S1', 'S2', 'S3'] },
    steps,
    chapters: chapters.map((each) => ({ name: 'x', text: 'y', ...each })),
  });

async function opened(text: string): Promise<TestPage> {
  const page = new TestPage();
  page.applyUpdate(await openScenario(page.engine, text, minimalFailureReasonFormatter));
  return page;
}

const ends = ({ state }: TestPage) => state.story?.chapters.map(({ until }) => until);

it('shows a failed assertion from its step to the end of the scenario, unless the run was changed', async () => {
  const steps = [{ campaign: 'S1' }, { run: 100 }, { expect: { nodes: { S1: { term: 9 } } } }, { run: 200 }];
  const { story, frame } = (await opened(timed(steps, [{}]))).state;
  const { failure, end } = story ?? expect.unreachable();
  const { at } = failure ?? expect.unreachable();
  const shownAt = (eventCount: number, time: number, changed = false) =>
    failureAtPlayhead({ story: story && { ...story, changed }, frame: { ...frame, eventCount, time, nextEventAt: null } });
  expect(failure).toMatchObject({ kind: 'assertion', step: 3, expected: '9', got: '1', at: { time: 100 } });
  expect([shownAt(at.event, at.time), shownAt(end.event, end.time)]).toEqual([failure, failure]);
  expect([shownAt(at.event - 1, 0), shownAt(end.event + 1, end.time), shownAt(at.event, at.time, true)]).toEqual([null, null, null]);
});

it('reports a failed assertion in a known-bug scenario only if the scenario has no ending', async () => {
  const failures: unknown[] = [];
  for (const { id, text } of knownBugScenarios.filter((each) => each.text.includes('"expect"'))) {
    const [file, story] = [await opened(JSON.stringify({ ...(JSON.parse(text) as object), ending: undefined })), await opened(text)];
    failures.push(file.state.story?.failure?.kind);
    expect(story.state.story?.failure, id).toBeUndefined();
    expect(ends(story)).toEqual(ends(file));
  }
  expect(failures).toContain('assertion');
});

it('counts a repeat as one step for chapters, and shows its failed assertion at the round that failed', async () => {
  const steps = [{ repeat: 4, steps: [{ run: 10 }, { expect: { time: { atMost: 10 } } }] }, { run: 5 }];
  const page = await opened(timed(steps, [{ until: { step: 1 } }, {}]));
  expect(ends(page)).toMatchObject([{ time: 40 }, { time: 45 }]);
  expect(page.state.story?.failure).toMatchObject({ step: 1, got: '20', at: { time: 20 } });
});

describe('a chapter ends', () => {
  it('after its step and the events due then, at its time, or by default at the end of the run', async () => {
    const steps = [{ campaign: 'S1' }, { run: 100 }, { crash: 'S1' }, { run: 50 }];
    const page = await opened(timed(steps, [{ until: { step: 1 } }, { until: { time: 60 } }, { until: { step: 2 } }, {}]));
    const { events, frame } = page.state;
    const by = (time: number) => events.filter((event) => event.time <= time).length;
    expect(frame.eventCount).toBe(0);
    expect(events.at(-1)?.id).toBe(frame.endEvents);
    expect(ends(page)).toEqual([
      { event: by(0), time: 0 },
      { event: by(60), time: 60 },
      { event: by(100) - 1, time: 100 },
      { event: frame.endEvents, time: 150 },
    ]);
    // The crash is the last event at 100 ms.
    expect(events[by(100) - 1]?.command?.type).toBe('crash');
    expect(page.state.story?.end).toEqual({ event: frame.endEvents, time: 150 });
  });

  it('at the end of the run if its time is never reached', async () => {
    const page = await opened(timed([{ run: 10 }], [{ until: { time: 5 } }, { until: { time: 500 } }]));
    expect(ends(page)).toEqual([
      { event: 0, time: 5 },
      { event: 0, time: 10 },
    ]);
  });
});

describe('a run’s story', () => {
  it('has the scenario text and the first violation of each property', async () => {
    const text = knownBugScenarios[0]?.text ?? '';
    const { story } = (await opened(text)).state;
    expect(story).toMatchObject({ document: text, changed: false });
    expect(story?.violations.map(({ property, event }) => [event, property])).toEqual([
      [35, 'Commit Rule'],
      [72, 'Leader Completeness'],
      [90, 'Truncation Safety'],
      [101, 'State Machine Safety'],
    ]);
  });

  it('is cleared when another run is opened', async () => {
    const page = await opened(libraryScenarios[0]?.text ?? '');
    expect(page.state.story).not.toBeNull();
    await page.open();
    expect(page.state.story).toBeNull();
  });
});

it('shows one notice for each failed assertion, however many values differ', async () => {
  const steps = [{ expect: { everyNode: { term: 9, role: 'leader' } } }, { expect: { leader: 'S1' } }];
  const text = JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps });
  const { remarks = [] } = await openScenario(new TestPage().engine, text, minimalFailureReasonFormatter);
  expect(remarks.map(({ fact }) => fact)).toMatchObject([{ kind: 'opened' }, { step: 1, path: 'nodes.S1.term' }, { step: 2 }]);
});
