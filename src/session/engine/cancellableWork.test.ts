import { beforeEach, describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { onlyInFullTier, sampleForTestTier } from '../../testing/sweep.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { EngineReply, EngineRequest } from '../contract/engineProtocol.ts';
import { Engine } from './engine.ts';
import { createEngineRequestHandler } from './requestHandler.ts';
import { compareTraces, MirrorHost, threeNodeSetup } from './page.testkit.ts';

const endless = JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps: [{ run: 1000 }, { run: 1e9 }] });

/** An engine whose clock advances 60 ms on every read, so that it yields after each chunk of work. */
class Desk {
  heard: WorkProgress[] = [];
  /** Cancels the current call at this pause, counted from 1. With null, the call runs to completion. */
  cancelAt: number | null = null;
  pauses = 0;
  #now = 0;
  #call = 0;
  readonly engine = new Engine(
    ({ bugs }) => new MirrorHost({ bugs }),
    () => (this.#now += 60),
    () => {
      this.pauses += 1;
      if (this.pauses === this.cancelAt) this.engine.work.cancel(this.#call);
      return Promise.resolve();
    },
  );
  readonly #answer = createEngineRequestHandler(
    this.engine,
    (said) => {
      if ('progress' in said) this.heard.push(said.progress);
    },
    () => Promise.resolve(minimalFailureReasonFormatter),
  );

  ask(request: EngineRequest, cancelAt: number | null = null): Promise<EngineReply> {
    this.#call += 1;
    this.pauses = 0;
    this.heard = [];
    this.cancelAt = cancelAt;
    return this.#answer({ call: this.#call, request });
  }

  /** Fetches the displayed state from the engine again. */
  async shown(): Promise<unknown> {
    const { time, eventCount } = this.engine.playedRun().setup === threeNodeSetup ? await this.#frame() : { time: -1, eventCount: -1 };
    return { time, eventCount, played: this.engine.playedRun() };
  }

  async #frame(): Promise<{ time: number | undefined; eventCount: number | undefined }> {
    const answer = await this.ask({ op: 'advance', until: 0, budgetMs: 0 });
    return 'update' in answer
      ? { time: answer.update.frame.time, eventCount: answer.update.frame.eventCount }
      : { time: -1, eventCount: -1 };
  }
}

/** A run with two branches, at the end of the second. */
async function played(): Promise<Desk> {
  const desk = new Desk();
  await desk.ask({ op: 'open', setup: threeNodeSetup });
  await desk.ask({ op: 'advance', until: 5000, budgetMs: Infinity });
  await desk.ask({ op: 'seekTime', time: 3000 });
  await desk.ask({ op: 'commands', given: [{ command: { type: 'crash', node: 'S1' }, time: 3000 }] });
  await desk.ask({ op: 'advance', until: 60_000, budgetMs: Infinity });
  return desk;
}

let desk: Desk;

beforeEach(async () => {
  desk = await played();
});

describe('a long-running request', () => {
  it('reports increasing progress and returns its result', async () => {
    const run = desk.engine.playedRun();
    const answer = await desk.ask({ op: 'twin', run, setup: { ...threeNodeSetup, seed: 4 } });
    expect(answer).toMatchObject({ update: { setup: { seed: 4 } } });
    expect(desk.heard.length).toBeGreaterThan(3);
    const shares = desk.heard.map(({ share }) => share ?? -1);
    expect(shares).toEqual([...shares].sort((a, b) => a - b));
    expect(shares.at(-1)).toBeGreaterThan(0.8);
  });

  it('reports no progress if it finishes quickly', async () => {
    await desk.ask({ op: 'seekEvent', event: 70 });
    expect(desk.pauses).toBeLessThan(3);
    expect(desk.heard).toEqual([]);
  });

  it('cancelling a scenario leaves the previous run in place', async () => {
    const before = await desk.shown();
    const answer = await desk.ask({ op: 'scenario', text: endless }, 40);
    expect(answer).toMatchObject({ cancelled: true });
    expect(desk.heard.at(-1)).toMatchObject({ step: { number: 2, of: 2 } });
    expect(await desk.shown()).toEqual(before);
    await desk.ask({ op: 'advance', until: 61_000, budgetMs: Infinity });
    const { workers, inline } = runToCompletion(compareTraces(desk.engine.playedRun().setup, desk.engine.history));
    expect(workers).toBe(inline);
  });

  it.each(
    sampleForTestTier(
      [
        ['seeking back from the end', null, { op: 'seekTime', time: 40_000 }],
        ['seeking forward', { op: 'seekTime', time: 1000 }, { op: 'seekEvent', event: 7000 }],
        ['switching branches', null, { op: 'branch', branch: 0 }],
        ['a second run', null, 'twin'],
      ] as const,
      2,
    ),
  )('%s: when cancelled, the displayed moment stays, and later requests are not affected', async (_what, first, long) => {
    const other = await played();
    const ask = async (one: Desk): Promise<unknown[]> => {
      const answers = [];
      for (const request of [
        { op: 'step', node: null },
        { op: 'commands', given: [{ command: { type: 'heal', links: null }, time: 0 }] },
        { op: 'played' },
      ] as const) {
        const answer = await one.ask(request);
        const frame = 'update' in answer ? answer.update.frame : null;
        answers.push([
          frame?.time,
          frame?.eventCount,
          'played' in answer ? answer.played : null,
          'refused' in answer ? answer.refused : null,
        ]);
      }
      return answers;
    };
    for (const one of [desk, other]) if (first !== null) await one.ask(first);
    const request: EngineRequest =
      long === 'twin' ? { op: 'twin', run: desk.engine.playedRun(), setup: { ...threeNodeSetup, seed: 4 } } : long;
    expect(await desk.ask(request, 2)).toMatchObject({ cancelled: true });
    expect(await ask(desk)).toEqual(await ask(other));
  });

  it('a call that is cancelled while queued never starts', async () => {
    const first = desk.ask({ op: 'seekTime', time: 1000 });
    const second = desk.ask({ op: 'scenario', text: endless });
    desk.engine.work.cancel(7);
    expect(await first).toHaveProperty('update');
    expect(await second).toMatchObject({ call: 7, cancelled: true });
    expect(desk.engine.playedRun().setup).toBe(threeNodeSetup);
  });
});

onlyInFullTier(describe)('a run that reaches a limit', () => {
  it('opens up to the step that failed, and reports the limit', async () => {
    const steps = [{ campaign: 'S1' }, ...Array.from({ length: 18 }, () => ({ duplicate: {} }))];
    const document = { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { mode: 'manual' }, steps };
    const answer = await desk.ask({ op: 'scenario', text: JSON.stringify(document) });
    if (!('update' in answer)) throw new Error('not opened');
    expect(answer.update.remarks?.map(({ fact }) => fact)).toContainEqual({
      kind: 'stepFailed',
      step: 15,
      reason: { kind: 'limit', limit: { kind: 'tooManyInFlight', now: 0, inFlight: 20_001, most: 20_000 } },
    });
    const end = await desk.ask({ op: 'seekTime', time: Infinity });
    expect('update' in end ? end.update.frame.inFlightCount : null).toBe(20_001);
  });

  it('refuses to advance until a command brings it back under the limit', async () => {
    const steps = [{ campaign: 'S1' }, ...Array.from({ length: 18 }, () => ({ duplicate: {} }))];
    const document = { version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { latencyMs: [10, 10] }, steps };
    await desk.ask({ op: 'scenario', text: JSON.stringify(document) });
    await desk.ask({ op: 'seekTime', time: Infinity });
    const { endEvents } = desk.engine.playedRun();
    const on: EngineRequest = { op: 'advance', until: 10, budgetMs: Infinity };
    expect(await desk.ask(on)).toMatchObject({ refused: { kind: 'tooManyInFlight', now: 0, inFlight: 20001, most: 20000 } });
    expect(await desk.ask({ op: 'step', node: null })).toMatchObject({ refused: { kind: 'tooManyInFlight' } });
    expect(desk.engine.playedRun().endEvents).toBe(endEvents);
    await desk.ask({ op: 'seekEvent', event: endEvents });
    await desk.ask({ op: 'commands', given: [1, 2].map((message) => ({ command: { type: 'drop', message }, time: 0 })) });
    const answer = await desk.ask({ op: 'advance', until: 10, budgetMs: 100 });
    expect('update' in answer ? answer.update.frame.eventCount : 0).toBeGreaterThan(endEvents + 1);
  });
});
