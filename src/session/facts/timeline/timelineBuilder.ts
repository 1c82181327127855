/**
 * Makes the timeline from the events that the page holds, and goes on where it
 * stopped when events were added. It starts anew only when the window was
 * replaced: after a far seek, on another branch, in another run.
 */
import type { Note } from '../../../raft/notes.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { NodeChange } from '../../contract/foresight.ts';
import {
  axisOf,
  type CommitMark,
  type ElectionMark,
  type FlagMark,
  type LaneSegment,
  lanesOf,
  type MilestoneMark,
  positionOf,
  statusChange,
  type StatusMark,
  type TermMark,
  type Timeline,
  type TimelineAxis,
  type TimelineEvents,
  wasRefused,
} from './timeline.ts';
import { flagFacts, isAutomatic, isTouch, Sights } from './timelineFlags.ts';
import { MessageList } from './timelineMessages.ts';

/** Older than the window is forgotten in lumps of at least this many events. */
const FORGET_EVENTS = 1000;

export class TimelineBuilder {
  #made: Making | null = null;
  #source: TimelineEvents | null = null;
  #revision = 0;

  /** The timeline of `source`. The same object with longer lists when events were only added. */
  update(source: TimelineEvents): Timeline {
    const made = this.#made;
    const before = this.#source;
    this.#source = source;
    if (made !== null && before !== null && sameRun(before, source) && made.goesOn(source)) {
      if (before.events !== source.events && made.goOn(source)) this.#revision += 1;
      made.revision = this.#revision;
      return made;
    }
    this.#revision += 1;
    const anew = new Making(source);
    anew.goOn(source);
    anew.revision = this.#revision;
    this.#made = anew;
    return anew;
  }
}

function sameRun(before: TimelineEvents, now: TimelineEvents): boolean {
  return before.setup === now.setup && before.frame.nodes.length === now.frame.nodes.length;
}

class Making implements Timeline {
  readonly axis: TimelineAxis;
  readonly lanes: readonly NodeId[];
  readonly segments: LaneSegment[][];
  status: StatusMark[] = [];
  elections: ElectionMark[] = [];
  commits: CommitMark[] = [];
  milestones: MilestoneMark[] = [];
  flags: FlagMark[] = [];
  touches: FlagMark[] = [];
  terms: TermMark[] = [];
  start: number;
  lastEvent: number;
  revision = 0;
  readonly #messages: MessageList;
  readonly #laneOf: ReadonlyMap<NodeId, number>;
  /** How each lane's node stands by now; null: it isn't there yet. */
  readonly #stands: (NodeChange | null)[];
  readonly #sights = new Sights();
  #firstId = 0;
  #ledTerm: Term = 0;
  #last: TraceEvent | null = null;

  constructor(source: TimelineEvents) {
    const first = source.events[0];
    this.axis = axisOf(source);
    this.start = first === undefined || first.id === 1 ? 0 : positionOf(this.axis, first);
    this.lastEvent = this.start;
    this.#firstId = first?.id ?? 1;
    this.lanes = lanesOf(source);
    this.#laneOf = new Map(this.lanes.map((id, lane) => [id, lane]));
    this.#messages = new MessageList(this.axis, this.#laneOf);
    this.#stands = this.lanes.map((id) => source.changes.find(({ node, event }) => node === id && event < this.#firstId) ?? null);
    this.segments = this.lanes.map(() => []);
    this.#stands.forEach((stands, lane) => this.#open(lane, stands, this.start));
    this.#markTerm(this.start);
  }

  get messages(): MessageList['all'] {
    return this.#messages.all;
  }

  /** Whether the events hold everything that was taken in last, so that only new ones follow. */
  goesOn({ events, changes }: TimelineEvents): boolean {
    const first = events[0];
    const last = this.#last;
    if (first === undefined) return last === null;
    if (last !== null && events[last.id - first.id] !== last) return false;
    if (last === null && first.id !== 1) return false;
    // A node more is a lane more, and lanes are made at the beginning.
    return changes.every(({ node }) => this.#laneOf.has(node));
  }

  /** Takes in what is new; false when nothing is. */
  goOn({ events, changes }: TimelineEvents): boolean {
    const first = events[0];
    if (first === undefined) return false;
    const from = this.#last === null ? 0 : this.#last.id - first.id + 1;
    let next = changes.findIndex(({ event }) => event >= first.id + from);
    for (let i = from; i < events.length; i += 1) {
      const event = events[i];
      if (event === undefined) continue;
      const changed: NodeChange[] = [];
      for (let change = changes[next]; change?.event === event.id; change = changes[(next += 1)]) changed.push(change);
      this.#take(event, changed);
    }
    if (first.id >= this.#firstId + FORGET_EVENTS) this.#forgetBefore(first);
    return from < events.length;
  }

  #take(event: TraceEvent, changed: readonly NodeChange[]): void {
    const at = positionOf(this.axis, event);
    this.#last = event;
    this.lastEvent = at;
    this.#messages.take(event);
    const lane = event.node === null ? undefined : this.#laneOf.get(event.node);
    const before = lane === undefined ? null : (this.#stands[lane] ?? null);
    if (event.command !== null && this.#sights.isFirst(event, before?.status ?? null)) this.#flag(event, at);
    for (const change of changed) this.#change(change, at);
    if (changed.length > 0) this.#markTerm(at);
    if (lane === undefined) return;
    this.#mark(event, lane, at);
    const change = statusChange(event);
    if (change !== null) this.status.push({ kind: change, lane, at, event: event.id });
  }

  #change(change: NodeChange, at: number): void {
    const lane = this.#laneOf.get(change.node);
    if (lane === undefined) return;
    this.#stands[lane] = change;
    if (change.status === 'down') this.#sights.forget(change.node);
    this.#close(lane, at);
    this.#open(lane, change, at);
  }

  #mark(event: TraceEvent, lane: number, at: number): void {
    for (const note of event.notes) {
      const { what, values } = note;
      const milestone = milestoneOf(note);
      if (milestone !== null) {
        const term = this.#stands[lane]?.term ?? 0;
        this.milestones.push({ ...milestone, lane, at, term, event: event.id });
      }
      if (what === 'electionStarted') this.elections.push({ lane, at, term: values.term, event: event.id });
      if (what === 'commitAdvanced' && values.copies !== null) {
        const term = this.#stands[lane]?.term ?? 0;
        this.commits.push({ lane, at, term, from: values.from, to: values.to, event: event.id });
      }
    }
  }

  #flag(event: TraceEvent, at: number): void {
    const { command } = event;
    if (command === null || isAutomatic(event)) return;
    const marks = this.axis === 'events' && isTouch(command.type) ? this.touches : this.flags;
    marks.push({ at, command, ...flagFacts(event, this.#leader()), refused: wasRefused(event), event: event.id });
  }

  /** The leader of the highest term among those who lead. */
  #leader(): NodeId | null {
    let leader: NodeId | null = null;
    let term = -1;
    for (const stands of this.#stands) {
      if (stands === null || stands.role !== 'leader' || stands.status === 'down' || stands.term <= term) continue;
      leader = stands.node;
      term = stands.term;
    }
    return leader;
  }

  #open(lane: number, stands: NodeChange | null, at: number): void {
    if (stands === null || stands.status === 'down') return;
    const { role, term, old } = stands;
    this.segments[lane]?.push({ lane, role, term, paused: stands.status === 'paused', from: at, to: null, old });
  }

  #close(lane: number, at: number): void {
    const segments = this.segments[lane];
    const last = segments?.at(-1);
    if (last === undefined || last.to !== null) return;
    // Several changes at one moment: only the last of them lasts.
    if (last.from === at) segments?.pop();
    else last.to = at;
  }

  /** The leader's term, as long as nobody was elected for a later one; else the highest. */
  #markTerm(at: number): void {
    const leads = this.#stands.flatMap((stands) => (stands?.role === 'leader' && stands.status !== 'down' ? [stands.term] : []));
    const led = Math.max(0, ...leads);
    this.#ledTerm = Math.max(this.#ledTerm, led);
    const isLed = leads.length > 0 && led === this.#ledTerm;
    const term = isLed ? led : Math.max(0, ...this.#stands.map((stands) => stands?.term ?? 0));
    if (this.terms.at(-1)?.at === at) this.terms.pop();
    if (this.terms.at(-1)?.term !== term) this.terms.push({ at, term });
  }

  #forgetBefore(first: TraceEvent): void {
    const start = positionOf(this.axis, first);
    const since = ({ at }: { readonly at: number }): boolean => at >= start;
    this.#firstId = first.id;
    this.start = start;
    this.#messages.forgetBefore(start);
    this.status = this.status.filter(since);
    this.elections = this.elections.filter(since);
    this.commits = this.commits.filter(since);
    this.milestones = this.milestones.filter(since);
    this.flags = this.flags.filter(since);
    this.touches = this.touches.filter(since);
    this.terms = this.terms.filter(({ at }, i, all) => at >= start || (all[i + 1]?.at ?? Infinity) > start);
    this.segments.forEach((segments, lane) => {
      this.segments[lane] = segments.filter(({ to }) => to === null || to >= start);
    });
  }
}

// Which reasons are marks of their own on a lane. P6, P7, T3.10, T9.6

/** What `note` puts on its node's lane; null: nothing. */
function milestoneOf(note: Note): Pick<MilestoneMark, 'kind' | 'index'> | null {
  switch (note.what) {
    case 'preVoteStarted':
      return { kind: 'preVote', index: null };
    case 'snapshotTaken':
      return { kind: 'snapshot', index: note.values.to };
    case 'snapshotInstalled':
      return { kind: 'installed', index: note.values.lastIncludedIndex };
    case 'configInForce':
    case 'configReverted':
      return { kind: note.values.config.votersOutgoing.length > 0 ? 'joint' : 'config', index: note.values.index };
    case 'timeoutNowSent':
      return { kind: 'handover', index: null };
    default:
      return null;
  }
}
