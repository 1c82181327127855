/** Judges the rule in the editor after each key, and keeps the stage at the run that shows what comes of it. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { RuleExampleRun, RuleVerdict } from '../../../grader/rules/judgeRule.ts';
import type { Page } from '../../../session/contract/page.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import { isCodeTrusted, trustCode } from '../../../session/page/code/consent.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import { deskStore, setFailedTest } from './desk.ts';
import { type AboutText, useIsStale } from './staleness.ts';
import { loadWords } from '../language.tsx';
import { isOnStage, playRun, showRun, type StageRun } from './stageRuns.ts';
import { coursePlaceOf, keepPlace, type RulePlace } from './writePlaces.ts';

/** Shorter than the pause between two words, and longer than that between two keys. */
const REST_MS = 140;

interface RuleState extends AboutText {
  /** The place that all else is about. */
  readonly place: string | null;
  /** `stuck`: the text didn't come back, and was ended. Null: there is none yet. */
  readonly verdict: RuleVerdict | { readonly is: 'stuck' } | null;
  /** What the stage shows. It stays while the text has a slip. */
  readonly scene: RuleExampleRun | null;
}

const nothing: RuleState = { place: null, verdict: null, text: null, scene: null };
const ruleStore = createStore<RuleState>(() => nothing);

class RuleFollower {
  readonly #page: Page;
  #work = new AbortController();

  constructor(page: Page) {
    this.#page = page;
    deskStore.subscribe((now, before) => {
      if (now.open?.place !== before.open?.place) {
        // Back has led here, or away. Whoever opens a place calls `begin`.
        void this.#take(REST_MS);
      } else if (now.text !== before.text) void this.#take(REST_MS);
    });
    void this.#take(REST_MS);
  }

  /** Gives whether a run of the open rule is on the stage, as soon as the first one is. */
  begin(): Promise<boolean> {
    ruleStore.setState(nothing);
    return this.#take(0, true);
  }

  /** Plays the run on the stage up to where it shows the harm. */
  async play(): Promise<void> {
    const { scene } = ruleStore.getState();
    if (scene !== null) await playRun(this.#page, await stageRunOf(scene));
  }

  #take(afterMs: number, opens = false): Promise<boolean> {
    this.#work.abort();
    this.#work = new AbortController();
    const { signal } = this.#work;
    const { open, text } = deskStore.getState();
    const place = coursePlaceOf(open?.place);
    if (open === null || place?.is !== 'rule') return Promise.resolve(false);
    return whileBusy(this.#page.store, async () => {
      await new Promise((resolve) => setTimeout(resolve, afterMs));
      const isHere = opens || this.#page.first.store.getState().setup.cluster.code?.rule === place.exercise.rule;
      if (signal.aborted || !isHere) return false;
      if (ruleStore.getState().place !== place.id) ruleStore.setState({ ...nothing, place: place.id });
      const isShown = await this.#judge(place, text, signal);
      if (isShown || signal.aborted || ruleStore.getState().scene !== null) return isShown;
      // The reader left in the middle of a line, so the stage begins as it did at first.
      const end = await startJob('rule', { rule: place.exercise.rule, text: open.start, shown: null }, { signal });
      return end.is === 'done' && end.result.is === 'unwritten' && this.#show(end.result.scene, signal);
    });
  }

  /** Ends with the first verdict. A hunt goes on after that. */
  #judge(place: RulePlace, text: string, signal: AbortSignal): Promise<boolean> {
    return new Promise((resolve) => {
      let shown: string | null | undefined;
      const hear = (verdict: NonNullable<RuleState['verdict']>): void => {
        ruleStore.setState({ verdict, text });
        if (verdict.is === 'right') keepPlace(place.id, { done: true });
        setFailedTest(verdict.is === 'wrong' ? () => void this.play() : null);
        if (!('scene' in verdict)) return resolve(false);
        if (verdict.scene.name !== shown) resolve(whileBusy(this.#page.store, () => this.#show(verdict.scene, signal)));
        shown = verdict.scene.name;
      };
      trustCode(text);
      if (!isCodeTrusted(text)) return hear({ is: 'stuck' });
      const request = { rule: place.exercise.rule, text, shown: ruleStore.getState().scene?.name ?? null };
      void startJob('rule', request, { signal, onProgress: hear }).then((end) =>
        end.is === 'cancelled' || signal.aborted ? resolve(false) : hear(end.is === 'done' ? end.result : { is: 'stuck' }),
      );
    });
  }

  async #show(scene: RuleExampleRun, signal: AbortSignal): Promise<boolean> {
    const run = await stageRunOf(scene);
    if (signal.aborted) return false;
    deskStore.getState().open?.kept.runs(scene.run.cluster.code?.text ?? '');
    ruleStore.setState({ scene });
    return isOnStage(this.#page, run) || showRun(this.#page, run);
  }
}

async function stageRunOf({ run, event, events }: RuleExampleRun): Promise<StageRun> {
  return { title: (await loadWords('write')).list.oneRule, run, event, events };
}

const followers = new WeakMap<Page, RuleFollower>();

/** From the first call on, the rule in the editor is judged whenever it changes. */
export function followRule(page: Page): RuleFollower {
  const follower = followers.get(page) ?? new RuleFollower(page);
  followers.set(page, follower);
  return follower;
}

/** What is known of this place's rule. */
export function useRuleVerdict(place: string): RuleState & { readonly isStale: boolean } {
  const state = useStore(ruleStore, (known) => (known.place === place ? known : nothing));
  return { ...state, isStale: useIsStale(state) };
}
