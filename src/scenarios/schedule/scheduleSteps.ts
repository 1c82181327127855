/** Single happenings as steps of manual mode. */
import { unreachable } from '../../base/assert.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId } from '../../trace/names.ts';
import type { StepDocument } from '../../trace/scenario.ts';
import { stepOf } from '../export/writeStep.ts';
import type { Happening } from './record.ts';

export interface Manner {
  /** The event whose cone it is; null: all of the run, so what is in flight at the end counts, and which links are cut. */
  readonly led: EventId | null;
  /** Every step comes at the run's virtual time, since something looks at clocks. */
  readonly timed: boolean;
  /** The run was in manual mode itself. */
  readonly fromManual: boolean;
  /** What doesn't depend on each other may come in another order. */
  readonly gathers: boolean;
}

/** Does the happening leave anything behind that a schedule has to bring about? */
export function isCarriedOver({ event, before, stops }: Happening, { timed, led }: Manner): boolean {
  const { kind, command, error, notes } = event;
  if (kind === 'client') return false;
  if (kind !== 'command') return true;
  // A command that could not be carried out has an error too, but no process ends by it.
  if (command === null || (error !== null && !stops)) return false;
  // Who asked for it wants to see it, though nothing comes of it.
  const asked = event.id === led;
  switch (command.type) {
    // How messages, writes and clients go by themselves: here nothing does.
    case 'network':
    case 'disk':
    case 'slow':
    case 'startClient':
    case 'stopClient':
    case 'delay':
    case 'hold':
    case 'duplicate':
    // The event that comes of it says it.
    case 'deliver':
    case 'write':
    case 'take':
      return false;
    case 'clockRate':
    case 'advance':
      return timed || asked;
    case 'heartbeat':
      return before?.leads === true || asked;
    case 'campaign':
      return asked || notes.every(({ what }) => what !== 'campaignIgnored');
    case 'pause':
      // By hand, of a process that had stalled already.
      return before?.status !== 'paused' || event.refused !== undefined;
    case 'crash':
    case 'restart':
    case 'resume':
    case 'timer':
    case 'compact':
    case 'addNode':
    case 'propose':
    case 'read':
    case 'change':
    case 'transfer':
    case 'partition':
    case 'cut':
    case 'heal':
    case 'drop':
      return true;
    default:
      return unreachable(command);
  }
}

/** What a person did, done again; null: it comes to nothing. */
export function commandStep(command: RunCommand, happening: Happening, manner: Manner, inboxWaits: boolean): StepDocument | null {
  switch (command.type) {
    case 'resume':
      return inboxWaits ? { resume: command.node, inbox: 'waits' } : { resume: command.node };
    case 'advance':
      // Who looks at the clock then has a step of its own.
      return stepOf({ ...command, look: false });
    case 'timer':
      return command.which === 'due' && !manner.timed ? dueStep(command, happening, manner) : stepOf(command);
    default:
      return stepOf(command);
  }
}

/** Somebody had the timers fire that were due, and clocks mean nothing here: the one that was, or nothing unless it is asked for. */
function dueStep({ node }: Extract<RunCommand, { type: 'timer' }>, happening: Happening, manner: Manner): StepDocument | null {
  const { id, notes } = happening.event;
  const fired = notes.some(({ what }) => what === 'heartbeatSent' || what === 'electionStarted' || what === 'campaignIgnored');
  if (fired) return timerStep(happening, manner);
  return id === manner.led ? { timer: node, which: 'clock' } : null;
}

/**
 * A timer that ran out. Where nothing looks at clocks, deadlines mean nothing,
 * and the step says which one it was. Where something does, the node's clock
 * shows what it showed in the run, and what was due together is due together.
 */
export function timerStep({ event, before, clockDue }: Happening, { timed, fromManual }: Manner): StepDocument | null {
  const { node } = event;
  if (node === null) return null;
  if (fromManual && event.kind === 'timer') return { timer: node, which: 'clock' };
  if (!timed) {
    if (before?.leads === true) return { heartbeat: node };
    return before?.mayCampaign === true ? { campaign: node } : { timer: node, which: 'election' };
  }
  if (clockDue) return { timer: node };
  return { timer: node, which: before?.leads === true ? 'heartbeat' : 'election' };
}
