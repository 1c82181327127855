/**
 * What the page holds on to from one text to the next. Half-typed code is wrong code: commands don't fit it, and the selected event may not
 * happen in it. So each text starts from what the reader did and chose, and not from what the text before has left of that.
 */
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { ClusterCode } from '../../../trace/run.ts';
import type { ClusterState, Selection } from '../../contract/cluster.ts';
import type { EngineUpdate, KeptRun, UpdateRequest } from '../../contract/engineProtocol.ts';
import type { NoticeFact } from '../../contract/notice.ts';
import type { Page } from '../../contract/page.ts';
import type { BranchPlan } from '../../contract/pageCode.ts';

export class Remakes {
  readonly #page: Page;
  /** Of the last remake, and the commands that came of them. Other commands mean that the reader has acted since. */
  #last: { readonly plans: readonly BranchPlan[]; readonly commands: string } | null = null;
  /** What the reader selected, and what stands for it in the run on show. */
  #chosen: { readonly thing: Numbered; readonly shown: Selection | null } | null = null;
  /** What the last notice said. */
  #told = '';

  constructor(page: Page) {
    this.#page = page;
  }

  /** Another run is shown. */
  forget(): void {
    this.#last = this.#chosen = null;
    this.#told = '';
  }

  request(run: KeptRun, code: ClusterCode | null, endInInstant: number | null): UpdateRequest {
    const { code: _old, ...cluster } = run.setup.cluster;
    const { moment } = this.#page.first.store.getState().frame;
    return {
      op: 'remake',
      run: { ...run, story: run.story === null ? null : { ...run.story, changed: true } },
      setup: { ...run.setup, cluster: code === null ? cluster : { ...cluster, code } },
      plans: this.#last?.commands === commandsOf(run) ? this.#last.plans : null,
      // While it plays, the clock is past the newest moment that the engine knows.
      moment: run.time > moment.time ? { ...moment, time: run.time, events: null } : moment,
      endInInstant,
    };
  }

  /** Has `take` put the update on show, and selects in it what was selected before. */
  async show({ remade }: EngineUpdate, take: () => Promise<void>): Promise<void> {
    const { store } = this.#page.first;
    const before = store.getState();
    const thing = this.#chosen?.shown === before.selection ? this.#chosen.thing : selectedIn(before);
    const taken = take();
    const selection = thing === null ? before.selection : counterpartIn(store.getState(), thing);
    this.#chosen = thing === null ? null : { thing, shown: selection };
    store.setState({ selection });
    const run = this.#page.kept();
    if (remade !== undefined && run !== null) {
      this.#last = { plans: remade.plans, commands: commandsOf(run) };
      this.#tell(remade.plans[run.branches.findIndex(({ id }) => id === run.branch)]);
    }
    await taken;
  }

  /** One notice for what was left out, which goes when all fits again. What went wrong with the code before is over. */
  #tell(plan: BranchPlan | undefined): void {
    const left = (plan?.commands ?? []).flatMap(({ command, leftOut: reason }) =>
      reason === null || reason.kind === 'ofOldCode' ? [] : [{ command, reason }],
    );
    const told = JSON.stringify(left);
    const isNews = told !== this.#told;
    this.#told = told;
    for (const { id, told: fact } of this.#page.store.getState().notices) {
      if (typeof fact === 'object' && (fact.kind === 'leftOut' ? isNews : isOfOldCode(fact))) this.#page.dismissNotice(id);
    }
    const [first] = left;
    if (isNews && first !== undefined) this.#page.notify('info', { kind: 'leftOut', ...first, count: left.length });
  }
}

function isOfOldCode(fact: NoticeFact): boolean {
  return fact.kind === 'processLost' || (fact.kind === 'refused' && ['codeStuck', 'sandboxFailed', 'notMade'].includes(fact.reason.kind));
}

function commandsOf({ branches }: KeptRun): string {
  return JSON.stringify(branches.map(({ commands }) => commands));
}

/** What is selected by its number, which another run gives to something else. */
type Numbered = { readonly event: TraceEvent } | { readonly envelope: Envelope };

function envelopesIn({ events, frame }: ClusterState): Envelope[] {
  return [...frame.inFlight, ...events.flatMap(({ sent, message }) => (message === null ? sent : [message, ...sent]))];
}

function selectedIn(state: ClusterState): Numbered | null {
  const { selection } = state;
  const event = selection?.kind === 'event' ? state.events.find(({ id }) => id === selection.event) : undefined;
  if (event !== undefined) return { event };
  const envelope = selection?.kind === 'message' ? envelopesIn(state).find(({ id }) => id === selection.message) : undefined;
  return envelope === undefined ? null : { envelope };
}

/** The nearest in time of those that are alike; null: this run has nothing like it. */
function counterpartIn(state: ClusterState, thing: Numbered): Selection | null {
  if ('event' in thing) {
    const event = nearest(state.events, thing.event, eventLikeness, ({ time }) => time);
    return event === null ? null : { kind: 'event', event };
  }
  const message = nearest(envelopesIn(state), thing.envelope, messageLikeness, ({ sentAt }) => sentAt);
  return message === null ? null : { kind: 'message', message };
}

const messageLikeness = ({ message: { type, from, to } }: Envelope): string => JSON.stringify([type, from, to]);
const eventLikeness = ({ kind, node, message, command }: TraceEvent): string =>
  JSON.stringify([kind, node, command?.type, message && messageLikeness(message)]);

function nearest<T extends { readonly id: number }>(
  all: readonly T[],
  wanted: T,
  likeness: (each: T) => string,
  timeOf: (each: T) => number,
): number | null {
  const like = likeness(wanted);
  const away = (each: T, of: (each: T) => number): number => Math.abs(of(each) - of(wanted));
  const alike = all.filter((each) => likeness(each) === like);
  // Several may share a time, and in manual mode all do.
  return alike.sort((a, b) => away(a, timeOf) - away(b, timeOf) || away(a, ({ id }) => id) - away(b, ({ id }) => id))[0]?.id ?? null;
}
