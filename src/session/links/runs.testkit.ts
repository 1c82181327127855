// Runs as a page keeps them, for tests of links.

import { createPrng, nextBelow, type Prng } from '../../base/prng.ts';
import { comparisons } from '../../scenarios/comparisons.ts';
import { kindsOnly } from '../../scenarios/decodedScenario.ts';
import { library } from '../../scenarios/library.ts';
import { zooScenarios } from '../../scenarios/scenarioZoo.ts';
import type { RunCommand } from '../../trace/command.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import type { EngineUpdate } from '../contract/engineProtocol.ts';
import { openScenario } from '../engine/scenarioRun.ts';
import { TestPage } from '../engine/page.testkit.ts';
import { RunKeeper } from '../page/channel/engineClient.ts';
import { firstRun } from '../page/opening.ts';
import { readLink, writeLink } from './link.ts';
import { type LinkContents, seenOf } from './linkContents.ts';

/** All that the repository has. */
export const documents = [...library, ...zooScenarios, ...comparisons];

/** A page that keeps its run. */
export class KeepingPage extends TestPage {
  readonly #keeper = new RunKeeper();

  override take(update: EngineUpdate): EngineUpdate {
    const taken = super.take(update);
    this.#keeper.take(taken, this.state.frame.branch);
    return taken;
  }

  /** As Share would write it. */
  get link(): LinkContents {
    const { frame, events, selection } = this.state;
    const run = this.#keeper.kept({ frame, story: null }, frame.time);
    if (run === null) throw new Error('no run was opened');
    // A link has no room for the marks of what it did.
    const branches = run.branches.map(({ marks: _, ...branch }) => branch);
    return {
      run: { ...run, branches },
      made: { core: RUN_VERSION, seen: seenOf(frame, events) },
      view: { speed: 1 / 20, panel: 'logs', selection, compared: null },
      told: null,
    };
  }
}

/** The run of a scenario document, at its end. */
export async function linkOf(text: string): Promise<LinkContents> {
  const page = new KeepingPage();
  page.take(await openScenario(page.engine, text, kindsOnly));
  page.take(await page.engine.seekEvent(Infinity, Infinity));
  return page.link;
}

/** Of a lecture: 60 actions in a quarter of an hour at 1/20×, one of them in the past. */
export async function linkOfLesson(): Promise<LinkContents> {
  const page = new KeepingPage();
  await page.open(firstRun);
  const prng = createPrng(15);
  const lastsMs = (15 * 60_000) / 20;
  const acts = 60;
  for (let act = 1; act <= acts; act += 1) {
    await page.play((lastsMs * (act - nextBelow(prng, 1000) / 1000)) / acts);
    // Somebody goes back once, half-way through.
    if (act === acts / 2) page.take(await page.engine.seekEvent(page.state.frame.eventCount - 40));
    await page.command(nextAct(page, prng, act), page.state.frame.time);
  }
  return page.link;
}

/** What somebody who shows a cluster does to it. */
function nextAct({ state: { frame } }: KeepingPage, prng: Prng, act: number): RunCommand {
  const node = frame.nodes[nextBelow(prng, frame.nodes.length)]?.id ?? 'S1';
  const down = frame.nodes.find(({ status }) => status === 'down');
  const message = frame.inFlight[0];
  if (down !== undefined) return { type: 'restart', node: down.id };
  if (act % 10 === 0 && message !== undefined) return { type: 'drop', message: message.id };
  if (act % 7 === 0)
    return frame.cuts.length === 0
      ? {
          type: 'partition',
          groups: [
            ['S1', 'S2'],
            ['S3', 'S4', 'S5'],
          ],
        }
      : { type: 'heal', links: null };
  if (act % 3 === 0) return { type: 'crash', node };
  return { type: 'propose', to: node, command: { set: [['x', 'y', 'answer'][act % 3] ?? 'x', `${act * 7}`] } };
}

// Is a run that went through a link the run that it was?

/** The first difference between the run that `page` shows, with its branches, and what its link opens; null: none. */
export async function differenceWhenLinked(page: KeepingPage): Promise<string | null> {
  const { link } = page;
  const written = writeLink(link);
  const read = readLink(written);
  const different = textDifference(JSON.stringify(link), JSON.stringify(read));
  if (different !== null) return `of its link ${written} ${different}`;
  const again = new TestPage();
  again.take(await again.engine.reopen(read.run));
  const seen = ({ state: { frame, events } }: TestPage): string =>
    JSON.stringify([frame.eventCount, frame.time, frame.branch, seenOf(frame, events), frame.branches]);
  const shown = textDifference(seen(page), seen(again));
  return shown === null ? null : `what its link ${written} shows ${shown}`;
}

const AROUND = 100;

/** Where one text is no longer the other; null: nowhere. */
function textDifference(was: string, is: string): string | null {
  if (was === is) return null;
  const at = Array.from(was).findIndex((character, i) => character !== is[i]);
  const [before, after] = [was, is].map((text) => text.slice(Math.max(0, at - AROUND), at + AROUND));
  return `was …${before}… and is …${after}…`;
}
