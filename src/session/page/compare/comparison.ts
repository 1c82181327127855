// The second cluster of the page: starts it, ends it, and says whose turn it is when time goes on in both.

import { BEAT_MS } from '../../../hosts/worker/pulse.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import { changedSetup, type PlayedRun, type SetupChange } from '../../contract/comparing.ts';
import type { EngineLine, UpdateRequest } from '../../contract/engineProtocol.ts';
import type { Page } from '../../contract/page.ts';
import type { Failure } from '../../contract/refused.ts';
import { createEngineClient, type EngineClient, type EngineEvents } from '../channel/engineClient.ts';
import type { ComparisonHost, SecondCluster } from './secondCluster.ts';

export class Comparison {
  readonly #page: Page;
  readonly #start: () => EngineLine;
  readonly #takesLong: EngineEvents['takesLong'];
  /** Null while the second cluster is on its way. */
  #second: SecondCluster | null = null;
  #engine: EngineClient | null = null;

  constructor(page: Page, start: () => EngineLine, takesLong: EngineEvents['takesLong']) {
    this.#page = page;
    this.#start = start;
    this.#takesLong = takesLong;
  }

  get second(): SecondCluster | null {
    return this.#second;
  }

  /** The second cluster, if the next event of the two is one of its own. */
  get next(): SecondCluster | null {
    return this.#second?.isNext() === true ? this.#second : null;
  }

  /** When the next event of either cluster is due; null: never by itself. */
  get nextEventAt(): VirtualMs | null {
    return (this.next ?? this.#page.first).store.getState().frame.nextEventAt;
  }

  /** Starts the second cluster and brings it to where the first one stands. @throws RefusedError, EngineFailure, EngineGone */
  async open(host: Omit<ComparisonHost, 'lost'>, change: SetupChange): Promise<void> {
    const { first, store } = this.#page;
    // Loaded when somebody compares.
    const { openSecondCluster } = await import('./secondCluster.ts');
    const since = first.store.getState().frame;
    this.#engine = createEngineClient(
      this.#start(),
      secondEngineEvents(this.#page, this.#takesLong, () => void this.#second?.crashLost(), this.#lost),
    );
    const second = await openSecondCluster({ ...host, lost: this.#lost }, this.#engine, change);
    this.#second = second;
    first.select(null);
    store.setState({ second });
    const { frame } = first.store.getState();
    if (frame.branch !== since.branch || frame.endEvents !== since.endEvents) await second.open();
  }

  end(): void {
    this.#second?.close();
    this.#engine?.close();
    this.#second = null;
    this.#engine = null;
    if (this.#page.store.getState().second !== null) this.#page.store.setState({ second: null });
  }

  /** One beat of the page's timer. */
  beat(inTime: boolean): void {
    this.#engine?.beat(inTime);
  }

  #lost = (reason: Failure): void => {
    if (this.#second === null) return;
    this.#page.notify('bad', { kind: 'twinLost', reason });
    this.end();
  };
}

// What becomes of a comparison when its second engine is silent or dead.

/** `crashLost` and `lost` do nothing before the second cluster is up. */
function secondEngineEvents(
  page: Page,
  takesLong: EngineEvents['takesLong'],
  crashLost: () => void,
  lost: (reason: string) => void,
): EngineEvents {
  return {
    silent: (beats) => {
      if (beats === null) return;
      page.notify(
        'bad',
        { kind: 'twinSilent', seconds: (beats * BEAT_MS) / 1000 },
        {
          label: { kind: 'endComparison' },
          run: () => {
            page.endComparison();
          },
        },
      );
    },
    died: lost,
    lost: crashLost,
    takesLong,
  };
}

// A run opened again with something changed. Commands that the changed run has no use for aren't part of it, so a second change starts
// from the run that was there first: what is put back is there again, whole.

export class Reruns {
  #first: PlayedRun | null = null;
  /** How many commands the run had that was made of it; with more, somebody has acted since. */
  #commands = 0;

  /** What opens `played`, or the run that it was made of, with `change` made to how it is now. */
  request(played: PlayedRun, change: SetupChange, title: string | null): UpdateRequest {
    const untouched = this.#first !== null && played.commands.length === this.#commands;
    const run = untouched && this.#first !== null ? this.#first : played;
    this.#first = run;
    return { op: 'twin', run: { ...run, title }, setup: changedSetup(played.setup, change) };
  }

  /** `made` came of the last request. */
  opened(made: PlayedRun): void {
    this.#commands = made.commands.length;
  }

  /** Another run is shown. */
  forget(): void {
    this.#first = null;
  }
}
