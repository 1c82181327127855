/** What the page keeps of its run, beyond the engine's life: all that decides it. */
import type { RecordedCommand } from '../../../trace/command.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { EngineUpdate, KeptBranch, KeptCommandsOfRun, KeptRun } from '../../contract/engineProtocol.ts';
import type { ClusterState } from '../../contract/cluster.ts';

type KeptCommands = Pick<KeptBranch, 'commands' | 'marks'>;
const NOTHING: KeptCommands = { commands: [] };

export class RunKeeper {
  #setup: RunSetup | null = null;
  #title: string | null = null;
  /** Of the branch that was shown last. */
  #commands: readonly RecordedCommand[] = [];
  readonly #branches = new Map<number, KeptCommands>();

  /** Takes in what the engine says; `branch` is the one that it shows now. */
  take({ setup, title, commands, marks }: EngineUpdate, branch: number): void {
    if (setup !== undefined) {
      this.#setup = setup;
      this.#branches.clear();
    }
    if (title !== undefined) this.#title = title;
    if (commands !== undefined) this.#commands = [...this.#commands.slice(0, commands.kept), ...commands.then];
    if (commands === undefined && marks === undefined) return;
    this.#branches.set(branch, { ...this.#branches.get(branch), commands: this.#commands, ...(marks && { marks }) });
  }

  /** `run` was opened: of the branches that aren't shown, no update tells this. */
  opened({ branches }: KeptCommandsOfRun): void {
    for (const { id, commands, marks } of branches)
      this.#branches.set(id, { commands, ...(marks && { marks }), ...this.#branches.get(id) });
  }

  /** The run with all its branches, after the event that is shown; null: no run was opened yet. */
  kept({ frame, story }: Pick<ClusterState, 'frame' | 'story'>, time: VirtualMs): KeptRun | null {
    if (this.#setup === null) return null;
    const { branches, branch, eventCount: events } = frame;
    const all = branches.map((each) => ({ ...each, ...(this.#branches.get(each.id) ?? NOTHING) }));
    return { setup: this.#setup, title: this.#title, story, branches: all, branch, time, events };
  }
}
