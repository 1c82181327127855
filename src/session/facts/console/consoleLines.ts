/**
 * One console per node, as the lab's `tail -f` showed it: a line for what the
 * node became, wrote, committed and applied, and one whenever its belief about
 * the leader changes. Read from events alone; entries' commands are looked up
 * in the logs of the frame. What a line reads as is `words`' matter.
 */
import type { Note, NoteOf } from '../../../raft/notes.ts';
import type { Command, Entry, LogIndex, NodeId } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, VirtualMs } from '../../../trace/names.ts';

export interface ConsoleLine {
  readonly event: EventId;
  readonly time: VirtualMs;
  readonly says: ConsoleFact;
  readonly tone: ConsoleTone;
}

/** `leader`: who leads, in this node's belief. `role`: what it became. `bad`: crash or loss. `data`: log and dict. */
export type ConsoleTone = 'leader' | 'role' | 'bad' | 'data' | 'plain';

export type ConsoleFact =
  | { readonly kind: 'leader'; readonly leader: NodeId | null }
  | { readonly kind: 'process'; readonly did: 'crashes' | 'restarts' | 'isAdded' | 'pauses' | 'resumes' }
  | { readonly kind: 'failed'; readonly error: string }
  /** The window of events begins in the middle of the run. */
  | { readonly kind: 'begins' }
  | { readonly kind: 'election'; readonly note: NoteOf<'electionStarted'>; readonly because: 'timeout' | 'preVote' | 'transfer' }
  /** Entries `from`…`to` were appended or applied; the first few commands, as far as they are known. */
  | {
      readonly kind: 'entries';
      readonly did: 'append' | 'apply';
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly commands: readonly Command[];
      readonly more: boolean;
    }
  | { readonly kind: 'note'; readonly note: Note };

/** Whom a node believes to lead; undefined: nothing has been heard of that yet. */
export type Belief = NodeId | null | undefined;

/** Stands for a belief from before the events that are at hand; no node is called that. */
export const OUT_OF_REACH: Belief = '';

/** Finds an entry in some log, for its command. */
export type EntryLookup = (node: NodeId, index: LogIndex) => Entry | null;

type ToneAndFact = readonly [tone: ConsoleTone, says: ConsoleFact];

/** Of many entries at once so many commands are shown. */
const MOST_COMMANDS = 4;

/** The lines that `event` adds to its node's console, and what the node believes afterwards. */
export function linesOf(event: TraceEvent, before: Belief, lookup: EntryLookup): { lines: ConsoleLine[]; belief: Belief } {
  const { node } = event;
  if (node === null) return { lines: [], belief: before };
  const said: ToneAndFact[] = [];
  let belief: Belief = before;
  const process = processLine(event);
  if (process !== null) {
    said.push(process);
    if (event.command?.type !== 'pause' && event.command?.type !== 'resume') belief = undefined;
  }
  for (const note of event.notes) {
    belief = believes(note, node, belief);
    const line = noteLine(event, note, lookup);
    if (line !== null) said.push(line);
  }
  // Before anybody is known to lead, nobody leading is no news.
  const news = belief !== before && belief !== undefined && (belief !== null || before !== undefined);
  if (news) said.push(['leader', { kind: 'leader', leader: belief ?? null }]);
  const lines = said.map(([tone, says]) => ({ event: event.id, time: event.time, says, tone }));
  return { lines, belief };
}

function believes(note: Note, node: NodeId, before: Belief): Belief {
  switch (note.what) {
    case 'becameLeader':
      return node;
    case 'leaderKnown':
      return note.values.leader;
    case 'electionStarted':
    case 'preVoteStarted':
    case 'steppedDown':
    case 'quorumLost':
      return null;
    default:
      return before;
  }
}

/** What happened to the process itself. */
function processLine(event: TraceEvent): ToneAndFact | null {
  if (event.error !== null) return ['bad', { kind: 'failed', error: event.error }];
  // A process doesn't notice that it stalls, and would write two lines for every write if it did.
  if (event.refused !== undefined || event.stall !== undefined) return null;
  switch (event.command?.type) {
    case 'crash':
      return [
        'bad',
        event.command.reason === undefined ? { kind: 'process', did: 'crashes' } : { kind: 'failed', error: event.command.reason },
      ];
    case 'restart':
      return ['role', { kind: 'process', did: 'restarts' }];
    case 'addNode':
      return ['role', { kind: 'process', did: 'isAdded' }];
    case 'pause':
      return ['plain', { kind: 'process', did: 'pauses' }];
    case 'resume':
      return ['plain', { kind: 'process', did: 'resumes' }];
    default:
      return null;
  }
}

function noteLine(event: TraceEvent, note: Note, lookup: EntryLookup): ToneAndFact | null {
  switch (note.what) {
    case 'electionStarted':
      return ['role', { kind: 'election', note, because: whyElection(event) }];
    case 'appended':
      return note.values.to < note.values.from ? null : ['data', entries('append', event, note.values, lookup)];
    case 'proposed':
      return ['data', entries('append', event, { from: note.values.index, to: note.values.index }, lookup)];
    case 'applied':
      return ['data', entries('apply', event, note.values, lookup)];
    case 'chunkTaken':
      return note.values.done ? null : ['data', { kind: 'note', note }];
    case 'steppedDown': {
      const ruled = note.values.from === 'leader' || note.values.from === 'candidate';
      return [ruled || note.rule === 'removedLeader' ? 'role' : 'plain', { kind: 'note', note }];
    }
    default: {
      const tone = tones[note.what];
      return tone === undefined ? null : [tone, { kind: 'note', note }];
    }
  }
}

/** Notes that have a line of their own; any other follows from one of these. */
const tones: Partial<Record<Note['what'], ConsoleTone>> = {
  becameLeader: 'role',
  voteGranted: 'plain',
  voteRefused: 'plain',
  appendRefused: 'plain',
  rolledBack: 'plain',
  truncated: 'data',
  commitAdvanced: 'data',
  proposalRefused: 'plain',
  proposalLost: 'plain',
  preVoteStarted: 'role',
  preVoteGranted: 'plain',
  preVoteRefused: 'plain',
  preVoteDropped: 'plain',
  voteIgnored: 'plain',
  quorumLost: 'role',
  transferStarted: 'role',
  timeoutNowSent: 'plain',
  timeoutNowTaken: 'role',
  timeoutNowIgnored: 'plain',
  transferDone: 'role',
  transferGivenUp: 'role',
  transferTargetLeft: 'role',
  changeRests: 'plain',
  snapshotTaken: 'data',
  compactRefused: 'plain',
  snapshotSent: 'plain',
  chunkRefused: 'plain',
  snapshotInstalled: 'data',
  configInForce: 'role',
  configReverted: 'role',
  catchUpStarted: 'plain',
  catchUpGivenUp: 'plain',
  changeDone: 'data',
  readServed: 'data',
  leaseMissing: 'plain',
  sessionExpired: 'plain',
  commandRepeated: 'data',
  sessionRefused: 'plain',
  requestRefused: 'plain',
  requestLost: 'plain',
};

/** What an election begins with. */
function whyElection(event: TraceEvent): 'timeout' | 'preVote' | 'transfer' {
  const type = event.message?.message.type;
  return type === 'PreVoteReply' ? 'preVote' : type === 'TimeoutNow' ? 'transfer' : 'timeout';
}

function entries(
  did: 'append' | 'apply',
  event: TraceEvent,
  { from, to }: { readonly from: LogIndex; readonly to: LogIndex },
  lookup: EntryLookup,
): ConsoleFact {
  const commands: Command[] = [];
  for (let index = from; index <= Math.min(to, from + MOST_COMMANDS - 1); index += 1) {
    const written = event.persist.flatMap((write) => write.append).find((entry) => entry.index === index);
    const entry = written ?? lookup(event.node ?? '', index);
    if (entry !== null) commands.push(entry.command);
  }
  return { kind: 'entries', did, from, to, commands, more: to - from >= MOST_COMMANDS };
}
