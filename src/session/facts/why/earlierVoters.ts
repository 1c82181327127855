// Finds the voters whose majority decided a past election or commit. They may differ from today's.

import type { Note } from '../../../raft/notes.ts';
import type { Configuration } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward, findEventForward } from '../findEvents.ts';
import type { ExplanationRemark } from './whyQuestions.ts';
import type { Frame } from '../../contract/frame.ts';

type Decision = 'becameLeader' | 'commitAdvanced';

const isConfigChange = (note: Note) => note.what === 'configInForce' || note.what === 'configReverted';

/** Returns the configuration that the event's node used for `decision`. Null if it hasn't changed, or is unknown. */
function configAtDecision(frame: Frame, events: EventWindow, event: TraceEvent, decision: Decision): Configuration | null {
  // A rewritten disk changes the configuration without a note.
  if (frame.nodes.some(({ id, lastDiskChange }) => id === event.node && lastDiskChange)) return null;
  const changesConfig = ({ id, node, notes }: TraceEvent) => id <= frame.eventCount && node === event.node && notes.some(isConfigChange);
  const position = event.notes.findIndex(({ what }) => what === decision);
  const earlier = [...(findEventBackward(events, event.id - 1, changesConfig)?.notes ?? []), ...event.notes.slice(0, position)];
  const firstLater = () => findEventForward(events, event.id - 1, changesConfig)?.notes.find(isConfigChange);
  return earlier.findLast(isConfigChange)?.values.config ?? firstLater()?.values.before ?? null;
}

/**
 * Says whether `decision` took two majorities, in which case the event's count covers only one of them. The remark names the voters
 * if it did, or if they weren't those of `current`.
 */
export function votersAtDecision(
  frame: Frame,
  events: EventWindow,
  event: TraceEvent | null,
  decision: Decision,
  current: Configuration,
): { readonly wasJoint: boolean; readonly remarks: ExplanationRemark[] } {
  const config = event && configAtDecision(frame, events, event, decision);
  if (config === null) return { wasJoint: false, remarks: [] };
  const wasJoint = config.votersOutgoing.length > 0;
  const hasChanged = config.voters.toSorted().join() !== current.voters.toSorted().join();
  return { wasJoint, remarks: wasJoint || hasChanged ? [{ kind: 'earlierVoters', decision, config }] : [] };
}
