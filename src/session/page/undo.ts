/**
 * Takes back what the user did, and brings it back: by going to the moment before it, and to where it was taken back.
 * Before the first act of a run, what was done is that it was opened.
 */
import type { RecordedCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { KeptBranch, KeptRun } from '../contract/engineProtocol.ts';
import type { Page, RunWatcher } from '../contract/page.ts';
import { type LeftRun, openLeft, runOnShow } from './opening.ts';

interface Undone {
  readonly act: UserAction;
  /** Where the user was. */
  readonly from: BranchMoment;
}

/** More runs than this are found among those that are kept. */
const LEFT_MOST = 10;

export class Undo implements RunWatcher {
  readonly #page: Page;
  /** The newest last. */
  #undone: Undone[] = [];
  /** Runs that were open before this one, and those from which somebody went back; the nearest last. */
  #before: LeftRun[] = [];
  #after: LeftRun[] = [];
  /** How many commands the run had to which somebody went back. */
  #commands = 0;
  #returning = false;

  constructor(page: Page) {
    this.#page = page;
  }

  undo(): void {
    this.#page.pause();
    const run = this.#page.kept();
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
    const run = this.#page.kept();
    const last = run !== null && this.#isFresh(run) ? this.#undone.pop() : undefined;
    if (run !== null && last !== undefined) {
      this.#go(last.from, run.branch);
      this.#tell('redone', last.act);
    } else if (run !== null && this.#after.length > 0 && commandsOf(run) === this.#commands) {
      void this.#swap(this.#after, this.#before);
    } else this.#page.notify('info', { kind: 'nothingToRedo' });
  }

  /** What was undone here lies ahead and would happen again: who plays on wants the run without it. */
  get isAhead(): boolean {
    const run = this.#page.kept();
    const last = this.#undone.at(-1);
    return (
      run !== null && last !== undefined && this.#isFresh(run) && run.events === last.act.before.events && last.from.branch === run.branch
    );
  }

  leaves(): void {
    this.#undone = [];
    const left = this.#returning ? null : runOnShow(this.#page);
    if (left === null) return;
    this.#before = [...this.#before, left].slice(-LEFT_MOST);
    this.#after = [];
  }

  /** What `work` opens was open already, so that nothing is to be undone. */
  async returning<T>(work: () => Promise<T>): Promise<T> {
    this.#returning = true;
    try {
      return await work();
    } finally {
      this.#returning = false;
    }
  }

  /** Opens the nearest of `from`; the run on show is the nearest of `to` then. */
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

  /** Nobody has acted since, nor played on to where the act is done again. */
  #isFresh({ branch, events }: KeptRun): boolean {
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

function commandsOf({ branches }: KeptRun): number {
  return branches.reduce((sum, { commands }) => sum + commands.length, 0);
}

// What the user did, as steps that can be taken back: recorded commands, and a cut with the healing that made way for it.

/** A moment of one branch. */
interface BranchMoment {
  readonly branch: number;
  readonly events: EventId;
  readonly time: VirtualMs;
}

interface UserAction {
  readonly commands: readonly RecordedCommand[];
  /** The moment before it, where what would have happened without it lies ahead, if that was ever played. */
  readonly before: BranchMoment;
}

/** The last act before the moment that is shown; null: nobody has done anything yet. What a story's run does was no act. */
function lastUserAction({ branches, branch, events, story }: Pick<KeptRun, 'branches' | 'branch' | 'events' | 'story'>): UserAction | null {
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

/** Cuts in one click replace those before: that is two commands. */
function madeWay(healed: RecordedCommand, { command, time, afterEvents }: RecordedCommand): boolean {
  const all = healed.command.type === 'heal' && healed.command.links === null;
  return all && command.type === 'cut' && healed.time === time && healed.afterEvents + 1 === afterEvents;
}

/** Whether `branch` parted from `other`, or might have: until then both are the same. */
function hasPast(other: KeptBranch, branch: KeptBranch): boolean {
  const past = ({ commands }: KeptBranch): string => JSON.stringify(commands.filter(({ afterEvents }) => afterEvents < branch.partedAfter));
  return other.id < branch.id && other.endEvents > branch.partedAfter && past(other) === past(branch);
}
