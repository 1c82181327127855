/** Opens and recognises each of the page's modes, for tests of navigation. Every run that it opens is paused. */
import { readFileSync } from 'node:fs';
import { buildSingleBranchFields } from '../../src/session/contract/singleBranch.ts';
import { labSetup } from '../../src/session/facts/lab/labSetup.ts';
import { makeTask } from '../../src/session/homework/class.testkit.ts';
import { writeTaskLink } from '../../src/session/homework/taskLinks.ts';
import { writeRunLink } from '../../src/session/links/link.ts';
import { RUN_VERSION } from '../../src/trace/run.ts';
import { ExperimentsPageObject, smallExperiment } from './experimentsPage.ts';
import { limitBackgroundFuzzer } from './pace.ts';
import { Playground } from './playground.ts';
import { expect, type Page } from './test.ts';

/** The modes that follow from the open run. */
export const runModes = ['freePlay', 'lesson', 'story', 'homework', 'comparison', 'editor', 'lab', 'recorder'] as const;
/** The modes that cover the run, each with its name in `history.state`. */
const coveringModes = { presenter: 'room', experiments: 'numbers', importedLogs: 'foreign', library: 'library', course: 'course' };

type RunMode = (typeof runModes)[number];
export type Mode = RunMode | keyof typeof coveringModes;
export const allModes = [...runModes, ...Object.keys(coveringModes)] as readonly Mode[];

export const isRunMode = (mode: Mode): mode is RunMode => !(mode in coveringModes);

/** For each mode, a selector that matches a visible element in that mode and in no other. */
const landmarks: Record<Mode, string> = {
  freePlay: '[data-region=now]',
  lesson: 'section[aria-label=Lesson]',
  story: 'section[aria-label=Story][data-text-size]',
  homework: 'section[aria-label=Homework]',
  comparison: 'section[aria-label=Comparison]',
  editor: '.cm-editor:not([data-presenter] *)',
  lab: 'ol[aria-label="Steps of the lab"]',
  recorder: 'section[aria-label=Recorder]',
  presenter: '[data-presenter]',
  // The button appears with the run of a trial, which replaces the user's run.
  experiments: '[data-over] button[data-trial]',
  importedLogs: '[data-over] p[data-outcome]',
  library: '[data-over] [data-card]',
  course: '[data-over] [data-row]',
};

/** What the user sees, and the history entry that the browser is at. */
export interface Place {
  readonly mode: Mode;
  readonly hash: string;
  /** `history.state` as JSON. */
  readonly entry: string;
}

const logFile = readFileSync(new URL('../../src/importers/samples/etcd-text/n2.log', import.meta.url), 'utf8');
export const tinyExperiment = { ...smallExperiment, vary: { timeoutMs: [150, 300] }, times: 10 };

/** A link to the lab, a moment after its start. */
const sharedLab = writeRunLink({
  run: {
    setup: labSetup,
    title: null,
    story: null,
    ...buildSingleBranchFields({ endTime: 5, endEvents: 0, commands: [] }),
    time: 5,
    events: 0,
  },
  made: { core: RUN_VERSION, seen: null },
  view: null,
  told: null,
});

export class ModeNavigator {
  readonly page: Page;
  readonly playground: Playground;
  /** Two addresses for each mode, used in turn, because opening the run that is already open changes nothing. */
  readonly #addresses: Record<Exclude<RunMode, 'freePlay' | 'recorder'>, string[]>;
  /** Free play gets a new seed each time, and never that of another mode's run. */
  #seed = 1000;

  private constructor(page: Page, tasks: string[]) {
    this.page = page;
    this.playground = new Playground(page);
    this.#addresses = {
      lesson: ['#lesson=first-election&at=2', '#lesson=a-write&at=2'],
      story: ['#scenario=first-election&at=a', '#scenario=figure-8-overwritten&at=a'],
      homework: tasks,
      comparison: ['#comparison=pipelining', '#comparison=backtracking'],
      editor: ['#write=rule/quorumSize', '#write=rule/stepsDown'],
      lab: [sharedLab, '#lab'],
    };
  }

  /** Opens the page that a new visitor gets. */
  static async open(page: Page, address = './'): Promise<ModeNavigator> {
    const task = await makeTask({ ownSeeds: false });
    await limitBackgroundFuzzer(page);
    await page.goto(address);
    return new ModeNavigator(page, [writeTaskLink(task), writeTaskLink({ ...task, title: 'Once more' })]);
  }

  /** Does what opens `mode`: sets an address, drops a file, or chooses an action. */
  async enter(mode: Mode, from: Mode): Promise<void> {
    const files = new ExperimentsPageObject(this.page);
    if (mode === 'freePlay') await this.playground.cluster.open({ nodes: 3, seed: (this.#seed += 1) });
    else if (mode === 'recorder') await this.playground.find('record a test', /^Record a test/);
    else if (isRunMode(mode)) await this.setHash(this.#addresses[mode].reverse()[0] ?? '');
    else if (mode === 'experiments') await files.dropFile('tiny.json', JSON.stringify(tinyExperiment));
    else if (mode === 'importedLogs') await files.dropFile('n2.log', logFile);
    // The presenter takes all plain keys.
    else if (from === 'presenter') await this.playground.find(mode, mode === 'library' ? /^Library / : /^Learn /);
    else await this.press({ presenter: 'Shift+P', library: 'o', course: 'u' }[mode]);
  }

  async setHash(hash: string): Promise<void> {
    await this.page.evaluate((to) => void (location.hash = to), hash);
  }

  /** Goes back or forward. Playwright's `goBack` counts from a copy of the history, which may still lack the newest entry. */
  async go(entries: number): Promise<void> {
    await this.page.evaluate((delta) => history.go(delta), entries);
  }

  /** Presses a key outside any text field. */
  async press(key: string): Promise<void> {
    await this.page.evaluate(() => document.activeElement?.closest<HTMLElement>('input, [contenteditable]')?.blur());
    await this.page.keyboard.press(key);
  }

  /** Waits until the page is idle in `wanted.mode` and no other, at the wanted hash and entry if they are given. */
  async arriveAt(wanted: Pick<Place, 'mode'> & Partial<Place>, after?: Place): Promise<Place> {
    const shows = isRunMode(wanted.mode) ? 'run' : coveringModes[wanted.mode];
    const expected = { ...wanted, shows, idle: 'true' };
    const seen = await this.page.evaluate(waitForPlace, { landmarks, expected, oldEntry: after?.entry });
    expect(seen).toMatchObject(expected);
    expect(seen.entry, 'a new history entry').not.toBe(after?.entry);
    return { mode: wanted.mode, hash: seen.hash, entry: seen.entry };
  }

  /** Returns the id under which the open run is saved for a reload, or an empty string if it isn't. */
  savedRunId(): Promise<string> {
    return this.page.evaluate(() => sessionStorage.getItem('raft-playground.run') ?? '');
  }
}

interface PlaceQuery {
  readonly landmarks: Record<string, string>;
  readonly expected: Record<string, string>;
  readonly oldEntry: string | undefined;
}

/** Runs in the page. Returns what it sees once that is as expected, or else after 20 s, for the failure's message. */
async function waitForPlace({ landmarks, expected, oldEntry }: PlaceQuery) {
  const isVisible = (selector: string): boolean => [...document.querySelectorAll(selector)].some((each) => each.checkVisibility());
  const visibleModes = (): string[] => Object.entries(landmarks).flatMap(([mode, selector]) => (isVisible(selector) ? [mode] : []));
  for (const start = performance.now(); ; await new Promise((resolve) => setTimeout(resolve, 30))) {
    const seen = {
      hash: location.hash,
      entry: JSON.stringify(history.state),
      shows: (history.state as { shows?: string } | null)?.shows,
      idle: document.documentElement.dataset['idle'],
    };
    // Test visibility last, because it makes the browser compute styles.
    const isThere =
      seen.entry !== oldEntry &&
      Object.entries(seen).every(([key, value]) => value === (expected[key] ?? value)) &&
      visibleModes().join() === expected['mode'];
    if (isThere || performance.now() - start > 20_000) return { ...seen, mode: visibleModes().join() };
  }
}
