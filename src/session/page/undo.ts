/**
 * Implements undo and redo by moving the cursor; nothing is ever deleted from the run.
 *
 * Undo seeks to the moment just before the user's last command, and redo returns to where the user was. If the user plays on
 * after an undo, the page starts a new branch without the undone command. When a run has no commands left to undo, its opening is
 * undone instead: the previous run is reopened.
 */
import type { RecordedCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { SavedBranch, SavedRun } from '../contract/engineProtocol.ts';
import type { Page, RunSwitchListener } from '../contract/page.ts';
import { type LeftRun, openLeft, runOnShow } from './opening.ts';

interface Undone {
  readonly act: UserAction;
  /** The cursor position before the undo, to which redo returns. */
  readonly from: BranchMoment;
}

/** Maximum number of previous runs that undo can reopen. Older ones can still be found among the saved runs. */
const LEFT_MOST = 10;

/** The page's undo and redo stacks, for commands within a run and for switches between runs. */
export class Undo implements RunSwitchListener {
  readonly #page: Page;
  /** The undone actions, most recently undone last. */
  #undone: Undone[] = [];
  /** Runs that undo can reopen (`#previousRuns`) and that redo can reopen (`#nextRuns`). In both lists the nearest comes last. */
  #before: LeftRun[] = [];
  #after: LeftRun[] = [];
  /** The command count of the run that undo or redo last reopened. A different count means that the user has acted since. */
  #commands = 0;
  #returning = false;

  constructor(page: Page) {
    this.#page = page;
  }

  undo(): void {
    this.#page.pause();
    const run = this.#page.toSavedRun();
    const act = run === null ? null : lastUserAction(run);
    if (run === null || act === null) {
      if (this.#before.length > 0) void this.#swap(this.#before, this.#after);
      else this.#page.notify('info', { kind: 'nothingToUndo' });
      return;
    }
    if (!this.#isFresh(run)) this.#undone = [];
    this.#undone.push({ act, from: { branch: run.branch, events: run.events, time: run.time } });
    this.#go(act.before, run.branch);
    this.#tell('undone', act);
  }

  redo(): void {
    this.#page.pause();
    const run = this.#page.toSavedRun();
    const last = run !== null && this.#isFresh(run) ? this.#undone.pop() : undefined;
    if (run !== null && last !== undefined) {
      this.#go(last.from, run.branch);
      this.#tell('redone', last.act);
    } else if (run !== null && this.#after.length > 0 && commandsOf(run) === this.#commands) {
      void this.#swap(this.#after, this.#before);
    } else this.#page.notify('info', { kind: 'nothingToRedo' });
  }

  /** True if an undone action lies just ahead of the cursor, so that playing would repeat it. The page must start a new branch first. */
  get isAhead(): boolean {
    const run = this.#page.toSavedRun();
    const last = this.#undone.at(-1);
    return (
      run !== null && last !== undefined && this.#isFresh(run) && run.events === last.act.before.events && last.from.branch === run.branch
    );
  }

  beforeSwitch(): void {
    this.#undone = [];
    const left = this.#returning ? null : runOnShow(this.#page);
    if (left === null) return;
    this.#before = [...this.#before, left].slice(-LEFT_MOST);
    this.#after = [];
  }

  /** Runs `work`, which reopens a run that was open before, without recording that as an undoable switch of runs. */
  async returning<T>(work: () => Promise<T>): Promise<T> {
    this.#returning = true;
    try {
      return await work();
    } finally {
      this.#returning = false;
    }
  }

  /** Opens the last run of `from`, and moves the current run onto `to`. */
  async #swap(from: LeftRun[], to: LeftRun[]): Promise<void> {
    const [there, here] = [from.at(-1), runOnShow(this.#page)];
    if (there === undefined || here === null || this.#returning) return;
    const failure = await this.returning(() => openLeft(this.#page, there));
    if (failure !== null) {
      this.#page.notify('bad', { kind: 'keptNotOpened', reason: failure });
      return;
    }
    from.pop();
    to.push(here);
    this.#commands = commandsOf(there.run);
    this.#page.notify('info', { kind: 'backIn', title: there.run.title });
  }

  /** Returns whether the last undo can still be redone: the user has neither issued a command since, nor played past the undone action. */
  #isFresh({ branch, events }: SavedRun): boolean {
    const before = this.#undone.at(-1)?.act.before;
    return before?.branch === branch && events <= before.events;
  }

  #go({ branch, events, time }: BranchMoment, from: number): void {
    if (branch !== from) this.#page.switchBranch(branch);
    this.#page.first.seekEvent(events, time);
  }

  #tell(kind: 'undone' | 'redone', { commands }: UserAction): void {
    this.#page.notify('info', { kind, commands: commands.map(({ command }) => command) });
  }
}

function commandsOf({ branches }: SavedRun): number {
  return branches.reduce((sum, { commands }) => sum + commands.length, 0);
}

/** A cursor position within one branch. */
interface BranchMoment {
  readonly branch: number;
  readonly events: EventId;
  readonly time: VirtualMs;
}

/** One undoable step: a recorded command, or a partition together with the heal that preceded it. */
interface UserAction {
  readonly commands: readonly RecordedCommand[];
  /** The moment just before the action. If the action started a branch, this is in the parent branch, whose original events lie ahead. */
  readonly before: BranchMoment;
}

/** Returns the user's last action before the cursor, or null if there is none. Commands that belong to a story's scenario don't count. */
function lastUserAction({
  branches,
  branch,
  events,
  story,
}: Pick<SavedRun, 'branches' | 'branch' | 'events' | 'story'>): UserAction | null {
  const shown = branches.find(({ id }) => id === branch);
  const told = new Set(
    story === null ? [] : (branches[0]?.commands ?? []).filter(({ afterEvents }) => afterEvents < story.end.event).map(textOf),
  );
  const done = shown?.commands.filter((each) => each.afterEvents < events && !told.has(textOf(each))) ?? [];
  const last = done.at(-1);
  if (shown === undefined || last === undefined) return null;
  const healed = done.at(-2);
  const first = healed !== undefined && madeWay(healed, last) ? healed : last;
  const commands = first === last ? [last] : [first, last];
  const began = shown.begunBy !== null && first.afterEvents === shown.partedAfter;
  const home = began ? (branches.find((other) => hasPast(other, shown)) ?? shown) : shown;
  return { commands, before: { branch: home.id, events: first.afterEvents, time: first.time } };
}

const textOf = (recorded: RecordedCommand): string => JSON.stringify(recorded);

/** Returns whether two commands form a one-click partition, which first heals all links and then cuts the new ones. */
function madeWay(healed: RecordedCommand, { command, time, afterEvents }: RecordedCommand): boolean {
  const all = healed.command.type === 'heal' && healed.command.links === null;
  return all && command.type === 'cut' && healed.time === time && healed.afterEvents + 1 === afterEvents;
}

/** Returns whether `other` could be the parent of `branch`: it is older, continues past the fork, and has the same commands before it. */
function hasPast(other: SavedBranch, branch: SavedBranch): boolean {
  const past = ({ commands }: SavedBranch): string =>
    JSON.stringify(commands.filter(({ afterEvents }) => afterEvents < branch.partedAfter));
  return other.id < branch.id && other.endEvents > branch.partedAfter && past(other) === past(branch);
}
