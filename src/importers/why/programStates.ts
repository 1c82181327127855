/** Gives the same evidence about leaders whether a program prints a node's whole state in each line or only what has changed. */
import type { ImportedEvent, ImportedTrace, LoggedNodeState } from '../importedTrace.ts';
import type { LeaderLossEvidence } from './evidence.ts';

/** Its methods must see the events in order. */
export class ProgramStates {
  readonly #files: ImportedTrace['files'];
  readonly #roles = new Map<number, NonNullable<LoggedNodeState['role']>>();
  readonly #terms = new Map<number, number>();
  readonly #last = { votes: new Map<number, string>(), stands: new Map<number, string>() };

  constructor(files: ImportedTrace['files']) {
    this.#files = files;
  }

  /** Adds the unchanged role to a new term, and the unchanged term to a new role or vote. */
  complete(event: ImportedEvent): ImportedEvent {
    const { lane, kind, reported, file } = event;
    if (this.#files[file]?.format !== 'raftLine') return event;
    if (kind === 'start' || kind === 'stop') this.#roles.delete(lane);
    if (typeof reported.role === 'string') this.#roles.set(lane, reported.role);
    if (typeof reported.term === 'number') this.#terms.set(lane, reported.term);
    const [role, term] = [this.#roles.get(lane), this.#terms.get(lane)];
    if (role === undefined || term === undefined) return event;
    // A leader's new role and a candidate's new term may follow in the next line.
    if (reported.term === undefined) return reported.role === 'candidate' ? event : { ...event, reported: { ...reported, term } };
    return reported.role !== undefined || role === 'leader' ? event : { ...event, reported: { ...reported, role } };
  }

  /** Only the first line with a candidacy or a vote is a sign of an election. */
  isRepeated({ kind, term, peer, detail }: LeaderLossEvidence, { lane }: ImportedEvent): boolean {
    if ((kind !== 'votes' && kind !== 'stands') || term === undefined || detail === 'preVote') return false;
    const isRepeated = this.#last[kind].get(lane) === `${term} ${peer}`;
    this.#last[kind].set(lane, `${term} ${peer}`);
    return isRepeated;
  }
}
