/** Keeps the page's own copy of a run's starting configuration and commands, which it collects from the simulation worker's updates. */
import type { RecordedCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { EngineUpdate, SavedBranch, SavedRunCommands, SavedRun } from '../contract/engineProtocol.ts';

type BranchCommands = Pick<SavedBranch, 'commands' | 'marks'>;
const NO_COMMANDS: BranchCommands = { commands: [] };

/**
 * Records on the page everything that determines the run (its starting configuration, and the commands in each branch of its
 * history), so that the run can be saved or restored even if the simulation worker dies.
 */
export class RunRecorder {
  #setup: RunSetup | null = null;
  #title: string | null = null;
  /** The commands of the branch that was shown last. */
  #commands: readonly RecordedCommand[] = [];
  readonly #branches = new Map<number, BranchCommands>();

  /** Records the setup, title and commands in an update. `branch` is the branch being shown after it. */
  recordUpdate({ setup, title, commands, marks }: EngineUpdate, branch: number): void {
    if (setup !== undefined) {
      this.#setup = setup;
      this.#branches.clear();
    }
    if (title !== undefined) this.#title = title;
    if (commands !== undefined) this.#commands = [...this.#commands.slice(0, commands.kept), ...commands.then];
    if (commands === undefined && marks === undefined) return;
    this.#branches.set(branch, { ...this.#branches.get(branch), commands: this.#commands, ...(marks && { marks }) });
  }

  /** Records the commands of all branches of a run that has just been opened. Updates only cover the branch being shown. */
  recordBranches({ branches }: SavedRunCommands): void {
    for (const { id, commands, marks } of branches)
      this.#branches.set(id, { commands, ...(marks && { marks }), ...this.#branches.get(id) });
  }

  /** Returns the run with all its branches, positioned after the event being shown. Null if no run has been opened yet. */
  toSavedRun({ frame, story }: Pick<ClusterState, 'frame' | 'story'>, time: VirtualMs): SavedRun | null {
    if (this.#setup === null) return null;
    const { branches, branch, eventCount: events } = frame;
    const all = branches.map((each) => ({ ...each, ...(this.#branches.get(each.id) ?? NO_COMMANDS) }));
    return { setup: this.#setup, title: this.#title, story, branches: all, branch, time, events };
  }
}
