/**
 * Implements undo and redo by moving the playback position; nothing is ever deleted from the run.
 *
 * Undo seeks to the moment just before the user's last command, and redo returns to where the user was. If the user plays on
 * after an undo, the page starts a new branch without the undone command. When a run has no commands left to undo, its opening is
 * undone instead: the previous run is reopened.
 */
import { isSameJson } from '../../base/sameJson.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { SavedBranch, SavedRun } from '../contract/engineProtocol.ts';
import type { PageController, RunSwitchListener } from '../contract/page.ts';
import { type RunWithViewSettings, openRunWithView, captureRunWithView } from './savedView.ts';

interface UndoneAction {
  readonly action: UserAction;
  /** The cursor position before the undo, to which redo returns. */
  readonly from: BranchMoment;
}

/** Maximum number of previous runs that undo can reopen. Older ones can still be found among the saved runs. */
const MAX_PREVIOUS_RUNS = 10;

/** The page's undo and redo stacks, for commands within a run and for switches between runs. */
export class UndoManager implements RunSwitchListener {
  readonly #page: PageController;
  /** The undone actions, most recently undone last. */
  #undone: UndoneAction[] = [];
  /** Runs that undo can reopen (`#previousRuns`) and that redo can reopen (`#nextRuns`). In both lists the nearest comes last. */
  #previousRuns: RunWithViewSettings[] = [];
  #nextRuns: RunWithViewSettings[] = [];
  /** The command count of the run that undo or redo last reopened. A different count means that the user has acted since. */
  #reopenedCommandCount = 0;
  #isReopening = false;

  constructor(page: PageController) {
    this.#page = page;
  }

  undo(): void {
    this.#page.pause();
    const run = this.#page.toSavedRun();
    const action = run === null ? null : lastUserAction(run, this.#page.store.getState().second !== null);
    if (run === null || action === null) {
      const previous = this.#previousRuns.at(-1)?.run;
      const rule = previewedRule(run);
      // A rule exercise replaces its run by itself, and its verdict is about the latest one.
      if (previous && (rule === undefined || rule !== previewedRule(previous))) void this.#switchRun(this.#previousRuns, this.#nextRuns);
      else this.#page.notify('info', { kind: 'nothingToUndo' });
      return;
    }
    if (!this.#canRedo(run)) this.#undone = [];
    this.#undone.push({ action, from: { branch: run.branch, events: run.events, time: run.time } });
    this.#seekTo(action.before, run.branch);
    this.#notify('undone', action);
  }

  redo(): void {
    this.#page.pause();
    const run = this.#page.toSavedRun();
    const last = run !== null && this.#canRedo(run) ? this.#undone.pop() : undefined;
    if (run !== null && last !== undefined) {
      this.#seekTo(last.from, run.branch);
      this.#notify('redone', last.action);
    } else if (run !== null && this.#nextRuns.length > 0 && countCommands(run) === this.#reopenedCommandCount) {
      void this.#switchRun(this.#nextRuns, this.#previousRuns);
    } else this.#page.notify('info', { kind: 'nothingToRedo' });
  }

  /** True if an undone action lies just ahead of the cursor, so that playing would repeat it. The page must start a new branch first. */
  get hasUndoneActionAhead(): boolean {
    const run = this.#page.toSavedRun();
    const last = this.#undone.at(-1);
    return (
      run !== null &&
      last !== undefined &&
      this.#canRedo(run) &&
      run.events === last.action.before.events &&
      last.from.branch === run.branch
    );
  }

  beforeSwitch(): void {
    this.#undone = [];
    const previousRun = this.#isReopening ? null : captureRunWithView(this.#page);
    if (previousRun === null) return;
    this.#previousRuns = [...this.#previousRuns, previousRun].slice(-MAX_PREVIOUS_RUNS);
    this.#nextRuns = [];
  }

  /** Runs `work`, which reopens a run that was open before, without recording that as an undoable switch of runs. */
  async withoutRecording<T>(work: () => Promise<T>): Promise<T> {
    this.#isReopening = true;
    try {
      return await work();
    } finally {
      this.#isReopening = false;
    }
  }

  /** Opens the last run of `from`, and moves the current run onto `to`. */
  async #switchRun(from: RunWithViewSettings[], to: RunWithViewSettings[]): Promise<void> {
    const [target, current] = [from.at(-1), captureRunWithView(this.#page)];
    if (target === undefined || current === null || this.#isReopening) return;
    const failure = await this.withoutRecording(() => openRunWithView(this.#page, target));
    if (failure !== null) {
      this.#page.notify('bad', { kind: 'keptNotOpened', reason: failure });
      return;
    }
    from.pop();
    to.push(current);
    this.#reopenedCommandCount = countCommands(target.run);
    this.#page.notify('info', { kind: 'backIn', title: target.run.title });
  }

  /** Returns whether the last undo can still be redone: the user has neither issued a command since, nor played past the undone action. */
  #canRedo({ branch, events }: SavedRun): boolean {
    const before = this.#undone.at(-1)?.action.before;
    return before?.branch === branch && events <= before.events;
  }

  #seekTo({ branch, events, time }: BranchMoment, from: number): void {
    if (branch !== from) this.#page.switchBranch(branch);
    this.#page.first.seekEvent(events, time);
  }

  #notify(kind: 'undone' | 'redone', { commands }: UserAction): void {
    this.#page.notify('info', { kind, commands: commands.map(({ command }) => command) });
  }
}

/** Returns the rule that the user is writing, if the exercise on that rule has opened this run. */
function previewedRule(run: SavedRun | null): string | undefined {
  return run?.story?.passing && run.setup.cluster.code?.rule;
}

function countCommands({ branches }: SavedRun): number {
  return branches.reduce((sum, { commands }) => sum + commands.length, 0);
}

/** A cursor position within one branch. */
interface BranchMoment {
  readonly branch: number;
  readonly events: EventId;
  readonly time: VirtualMs;
}

/** One undoable step: a recorded command, or two that one click sends. */
interface UserAction {
  readonly commands: readonly RecordedCommand[];
  /** The moment just before the action. If the action started a branch, this is in the parent branch, whose original events lie ahead. */
  readonly before: BranchMoment;
}

/** Returns the user's last action before the cursor, or null if there is none. Commands that belong to a story's scenario don't count. */
function lastUserAction(
  { branches, branch, events, story }: Pick<SavedRun, 'branches' | 'branch' | 'events' | 'story'>,
  isComparing: boolean,
): UserAction | null {
  const shown = branches.find(({ id }) => id === branch);
  const storyCommands = new Set(
    story === null ? [] : (branches[0]?.commands ?? []).filter(({ afterEvents }) => afterEvents < story.end.event).map(commandKey),
  );
  const done = shown?.commands.filter((each) => each.afterEvents < events && !storyCommands.has(commandKey(each))) ?? [];
  const last = done.at(-1);
  if (shown === undefined || last === undefined) return null;
  const previous = done.at(-2);
  const first = previous !== undefined && areOneAction(previous, last, isComparing) ? previous : last;
  const commands = first === last ? [last] : [first, last];
  const began = shown.begunBy !== null && first.afterEvents === shown.partedAfter;
  const parentBranch = began ? (branches.find((other) => couldBeParent(other, shown)) ?? shown) : shown;
  return { commands, before: { branch: parentBranch.id, events: first.afterEvents, time: first.time } };
}

const commandKey = (recorded: RecordedCommand): string => JSON.stringify(recorded);

/** The field with the node that receives each kind of request. */
const RECEIVER_FIELDS: Readonly<Record<string, string>> = { propose: 'to', change: 'via', transfer: 'from' };

/**
 * A partition first heals all links, and a wipe or a restart with other settings first crashes its node. In a comparison, a request
 * goes to both leaders.
 */
function areOneAction(
  { command: first, ...at }: RecordedCommand,
  { command, time, afterEvents }: RecordedCommand,
  isComparing: boolean,
): boolean {
  if (at.time !== time || at.afterEvents + 1 !== afterEvents) return false;
  const receiver = RECEIVER_FIELDS[first.type];
  if (receiver !== undefined) return isComparing && isSameJson({ ...first, [receiver]: '' }, { ...command, [receiver]: '' });
  if (first.type === 'heal') return first.links === null && command.type === 'cut';
  const needsCrash = command.type === 'wipe' || (command.type === 'restart' && (command.options ?? command.bugs) !== undefined);
  return needsCrash && first.type === 'crash' && first.node === command.node;
}

/** Returns whether `other` could be the parent of `branch`: it is older, continues past the fork, and has the same commands before it. */
function couldBeParent(other: SavedBranch, branch: SavedBranch): boolean {
  const past = ({ commands }: SavedBranch): string =>
    JSON.stringify(commands.filter(({ afterEvents }) => afterEvents < branch.partedAfter));
  return other.id < branch.id && other.endEvents > branch.partedAfter && past(other) === past(branch);
}
