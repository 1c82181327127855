/**
 * A node that is slow: its own disk, a process that pauses, a busy machine.
 * Whenever its process can't run, it is paused and later resumed as if by hand,
 * in events of their own that say why. So whatever knows of pauses (inboxes,
 * schedules, the page) knows of these, too.
 */
import { present } from '../base/assert.ts';
import { nextMs, type Prng } from '../base/prng.ts';
import type { RunCommand, Slowness } from '../trace/command.ts';
import type { VirtualMs } from '../trace/names.ts';
import { toMicros } from './clock.ts';
import type { EventDraft } from './eventDraft.ts';
import type { Slot, SlowState } from './slots.ts';
import type { SimulationState } from './simulationState.ts';
import { slownessPrng } from './streams.ts';

/** The longest that a turn on a busy machine and the wait after it take together. */
const BUSY_ROUND_MS = 100;

/** The node is as slow as `settings` say from now on. A stall that is under way ends. */
export function makeSlow(state: SimulationState, slot: Slot, settings: Slowness): void {
  const { now } = state;
  const prng = slot.slow?.prng ?? slownessPrng(state.setup.seed, slot.position);
  const stall = slot.slow?.stall ?? null;
  slot.slow = {
    settings,
    stall: stall && { by: stall.by, until: now },
    pauseAt: nextPause(settings, prng, now),
    busyAt: nextBusy(settings, prng, now),
    since: state.eventCount + 1,
    prng,
  };
}

/** When the process next stops or goes on by its slowness; Infinity: it doesn't, as things stand. May be in the past. */
export function stallDue({ status, writes }: Slot, { settings, stall, pauseAt, busyAt }: SlowState): VirtualMs {
  if (stall !== null) return stall.until ?? (writes.length === 0 ? 0 : Infinity);
  if (status !== 'up') return Infinity;
  return settings.waitsForDisk === true && writes.length > 0 ? 0 : Math.min(pauseAt, busyAt);
}

/** What `stallDue` named has come: the event is told why, and the command that does it is the answer. */
export function takeStall({ now }: SimulationState, { event }: EventDraft, slot: Slot): RunCommand {
  const slow = present(slot.slow, 'a slow node');
  const { settings, stall, prng } = slow;
  const write = settings.waitsForDisk === true ? slot.writes.at(-1) : undefined;
  event.cause = slow.since;
  if (stall !== null) {
    event.stall = stall;
    return { type: 'resume', node: slot.id };
  }
  if (write !== undefined) {
    event.cause = write.cause;
    event.stall = { by: 'disk', until: null };
  } else if (settings.pauses !== undefined && slow.pauseAt <= now) {
    const until = toMicros(now + nextMs(prng, ...settings.pauses.forMs));
    slow.pauseAt = nextPause(settings, prng, until);
    event.stall = { by: 'pause', until };
  } else {
    const until = toMicros(now + nextMs(prng, 0, BUSY_ROUND_MS * (settings.busy ?? 0)));
    slow.busyAt = nextBusy(settings, prng, until);
    event.stall = { by: 'busy', until };
  }
  return { type: 'pause', node: slot.id };
}

function nextPause({ pauses }: Slowness, prng: Prng, from: VirtualMs): VirtualMs {
  return pauses === undefined ? Infinity : toMicros(from + nextMs(prng, ...pauses.everyMs));
}

function nextBusy({ busy = 0 }: Slowness, prng: Prng, from: VirtualMs): VirtualMs {
  return busy === 0 ? Infinity : toMicros(from + nextMs(prng, 0, BUSY_ROUND_MS * (1 - busy)));
}
