// Controls playback in the raftos lab: it continues after each action, and slows down while a log is being rebuilt.

import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { restartTimeForSearch } from '../../../session/facts/lab/labActions.ts';
import { labFacts } from '../../../session/facts/lab/labFacts.ts';
import { labSpeedLimit } from '../../../session/facts/lab/labSpeed.ts';
import { isLabRun } from '../../../session/facts/lab/isLabRun.ts';
import { defaultPlaybackSpeed } from '../../../session/facts/story/playbackSpeed.ts';
import type { RunCommand } from '../../../trace/command.ts';

/** Gives a command of the lab's buttons, and plays on so that its effect shows. */
export async function actInLab(page: PageController, command: RunCommand): Promise<void> {
  const { frame } = page.first.store.getState();
  // In the past of a run, playing ahead could repeat a recorded restart.
  if (command.type === 'restart' && labFacts(frame).step === 'restart' && frame.eventCount === frame.endEvents) {
    // During playback the engine may be past the frame on show. A small advance waits for it, and brings the current frame.
    await page.playTo(page.clock.now() + 1);
    const time = restartTimeForSearch(page.first.store.getState(), command.node, page.clock.now());
    if (time > page.clock.now()) await page.playTo(time);
  }
  if ((await page.first.command(command)) !== null) page.play();
}

/**
 * Lowers the playback speed during the rebuilding, and restores it afterwards. If the user picks a speed meanwhile, that one stays.
 * Returns a function that stops this.
 */
export function slowDownWhileRebuilding(page: PageController): () => void {
  /** The speed to return to, and the one that was set here. Null while no log is being rebuilt. */
  let slowed: { readonly earlier: number; readonly set: number } | null = null;
  const restore = (): void => {
    if (slowed?.set === page.store.getState().speed) page.setSpeed(slowed.earlier);
    slowed = null;
  };
  const follow = (state: ClusterState, before?: ClusterState): void => {
    // A run that is opened in the middle of the rebuilding may have been saved with the low speed.
    const isNewRun = state.setup !== before?.setup;
    if (isNewRun) slowed = null;
    const limit = isLabRun(state) ? labSpeedLimit(state.frame) : null;
    if (limit === null) return restore();
    const { speed } = page.store.getState();
    if (slowed !== null && speed !== slowed.set) return;
    const earlier = slowed?.earlier ?? (isNewRun ? defaultPlaybackSpeed(state.setup) : speed);
    slowed = { earlier, set: Math.min(earlier, limit) };
    if (speed !== slowed.set) page.setSpeed(slowed.set);
  };
  follow(page.first.store.getState());
  const unsubscribe = page.first.store.subscribe(follow);
  return () => {
    unsubscribe();
    restore();
  };
}
