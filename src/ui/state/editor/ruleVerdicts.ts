/**
 * Grades an exercise in which the user writes a single Raft rule, as they type, and shows a run that demonstrates the effect of
 * their rule.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { RuleExampleRun, RuleVerdict } from '../../../grader/rules/gradeRule.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { isCodeTrusted, trustCode } from '../../../session/page/code/consent.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import type { SandboxFailure } from '../../../session/sandbox/sandboxThread.ts';
import { editorStore, registerFailedTestPlayback } from './editorStore.ts';
import { type ResultWithGradedCode, useIsResultStale } from './staleness.ts';
import { loadWords } from '../language.tsx';
import { isOverlayPageShown, screenStore } from '../mode.ts';
import { isCodePreviewShown, playCodePreviewRun, showCodePreviewRun, type CodePreviewRun } from './previewRuns.ts';
import { waitForChosenRun, watchForLaterRun } from './chosenRun.ts';
import { findCourseExercise, saveExercisePassed, type RuleExerciseRef } from './exercises.ts';

/** The delay after a keystroke: longer than the gap between two keys, and shorter than the pause between two words. */
const DEBOUNCE_MS = 140;

interface RuleState extends ResultWithGradedCode {
  /** The id of the exercise that the other fields refer to. */
  readonly place: string | null;
  /** The latest verdict, or null if there is none yet. A sandbox failure takes its place if grading didn't finish. */
  readonly verdict: RuleVerdict | SandboxFailure | null;
  /** The run on the stage. It stays there while the source has an error. */
  readonly scene: RuleExampleRun | null;
}

const initialState: RuleState = { place: null, verdict: null, text: null, scene: null };
const ruleStore = createStore<RuleState>(() => initialState);

class LiveRuleGrader {
  readonly #page: PageController;
  #job = new AbortController();
  /** True if the user left the exercise before the run for their latest source was shown. It is shown when they return. */
  #isRunOutdated = false;
  /** Says whether the user has opened another run since the exercise began to open. */
  #hasChosenAnother = (): Promise<boolean> => Promise.resolve(false);
  /** Set while the exercise's first run is opening. Grading an edit would cancel that, so edits are graded afterwards. */
  #opening: Promise<boolean> | null = null;

  constructor(page: PageController) {
    this.#page = page;
    editorStore.subscribe((now, before) => {
      if (now.open?.place !== before.open?.place) {
        // Browser navigation has changed the exercise. Opening one explicitly calls `begin` instead.
        void this.#scheduleGrading(DEBOUNCE_MS);
      } else if (now.text !== before.text && this.#opening === null) void this.#scheduleGrading(DEBOUNCE_MS);
    });
    const regradeIfOutdated = (): void => {
      if (this.#isRunOutdated) void this.#scheduleGrading(DEBOUNCE_MS);
    };
    page.watchRuns({ opened: regradeIfOutdated });
    screenStore.subscribe(regradeIfOutdated);
    void this.#scheduleGrading(DEBOUNCE_MS);
  }

  /** Grades the open exercise from scratch. Resolves as soon as its first run is on the stage, or to false if none could be shown. */
  async begin(): Promise<boolean> {
    ruleStore.setState(initialState);
    this.#isRunOutdated = false;
    this.#hasChosenAnother = watchForLaterRun(this.#page);
    const { text } = editorStore.getState();
    const opening = (this.#opening = this.#scheduleGrading(0, true));
    try {
      return await opening;
    } finally {
      if (this.#opening === opening) {
        this.#opening = null;
        if (editorStore.getState().text !== text) void this.#scheduleGrading(DEBOUNCE_MS);
      }
    }
  }

  /** Plays the run on the stage up to the event that shows the failure. */
  async play(): Promise<void> {
    const { scene } = ruleStore.getState();
    if (scene !== null) await playCodePreviewRun(this.#page, await stageRunOf(scene));
  }

  #scheduleGrading(afterMs: number, opens = false): Promise<boolean> {
    this.#job.abort();
    this.#job = new AbortController();
    const { signal } = this.#job;
    const { open, text } = editorStore.getState();
    const place = findCourseExercise(open?.place);
    if (open === null || place?.is !== 'rule') return Promise.resolve(false);
    return runAsPendingOperation(this.#page.store, async () => {
      await new Promise((resolve) => setTimeout(resolve, afterMs));
      if (signal.aborted || (!opens && this.#postponeIfLeft(place.exercise.rule))) return false;
      this.#isRunOutdated = false;
      if (ruleStore.getState().place !== place.id) ruleStore.setState({ ...initialState, place: place.id });
      const isShown = await this.#grade(place, text, signal, opens);
      if (isShown || signal.aborted || ruleStore.getState().scene !== null) return isShown;
      // The saved source is half-written, so show the run for the exercise's initial source.
      const end = await startJob('rule', { rule: place.exercise.rule, text: open.start, shown: null }, { signal });
      return end.is === 'done' && end.result.is === 'unwritten' && this.#show(end.result.scene, signal, opens);
    });
  }

  /** If the user doesn't see a run of `rule`, postpones showing the next one until they return. Returns true in that case. */
  #postponeIfLeft(rule: string | undefined): boolean {
    const hasLeft = isOverlayPageShown() || this.#page.first.store.getState().setup.cluster.code?.rule !== rule;
    this.#isRunOutdated ||= hasLeft;
    return hasLeft;
  }

  /** Grades `text` and resolves after the first verdict. Fuzzing continues afterwards and may update it. */
  #grade(place: RuleExerciseRef, text: string, signal: AbortSignal, opens: boolean): Promise<boolean> {
    return new Promise((resolve) => {
      let shown: string | null | undefined;
      const onVerdict = (verdict: NonNullable<RuleState['verdict']>): void => {
        ruleStore.setState({ verdict, text });
        if (verdict.is === 'right') saveExercisePassed(place.id, text);
        registerFailedTestPlayback(verdict.is === 'wrong' ? () => void this.play() : null);
        if (!('scene' in verdict)) return resolve(false);
        const isOpening = opens && shown === undefined;
        if (verdict.scene.name !== shown)
          resolve(runAsPendingOperation(this.#page.store, () => this.#show(verdict.scene, signal, isOpening)));
        shown = verdict.scene.name;
      };
      trustCode(text);
      if (!isCodeTrusted(text)) return onVerdict({ is: 'stuck' });
      const request = { rule: place.exercise.rule, text, shown: ruleStore.getState().scene?.name ?? null };
      void startJob('rule', request, { signal, onProgress: onVerdict }).then((end) =>
        end.is === 'cancelled' || signal.aborted ? resolve(false) : onVerdict(end.is === 'done' ? end.result : end),
      );
    });
  }

  /** Shows `scene`. `opens` is true for an exercise's first run. A later one replaces only a visible run of the same rule. */
  async #show(scene: RuleExampleRun, signal: AbortSignal, opens: boolean): Promise<boolean> {
    const run = await stageRunOf(scene);
    if (!opens) await waitForChosenRun(this.#page);
    else if (await this.#hasChosenAnother()) return false;
    if (signal.aborted || (!opens && this.#postponeIfLeft(scene.run.cluster.code?.rule))) return false;
    editorStore.getState().open?.kept.markAsRun(scene.run.cluster.code?.text ?? '');
    ruleStore.setState({ scene });
    return isCodePreviewShown(this.#page, run) || showCodePreviewRun(this.#page, run);
  }
}

async function stageRunOf({ run, event, events }: RuleExampleRun): Promise<CodePreviewRun> {
  return { title: (await loadWords('write')).list.oneRule, run, event, events };
}

const graders = new WeakMap<PageController, LiveRuleGrader>();

/**
 * Returns the page's grader for exercises in which the user writes a single Raft rule. The first call starts it, and from then on
 * the rule in the editor is graded whenever it changes.
 */
export function getRuleGrader(page: PageController): LiveRuleGrader {
  const grader = graders.get(page) ?? new LiveRuleGrader(page);
  graders.set(page, grader);
  return grader;
}

/**
 * Returns the grader's verdict and the example run for the single-rule exercise whose id is `place`, and whether the source has
 * changed since.
 */
export function useRuleVerdict(place: string): RuleState & { readonly isStale: boolean } {
  const state = useStore(ruleStore, (known) => (known.place === place ? known : initialState));
  return { ...state, isStale: useIsResultStale(state) };
}
