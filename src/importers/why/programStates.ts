/** Gives the same evidence about leaders whether a program prints a node's whole state in each line or only what has changed. */
import type { NodeId } from '../../raft/types.ts';
import type { ImportedEvent, ImportedTrace, LoggedNodeState } from '../importedTrace.ts';
import { findFalseCandidacies } from '../partialSteps.ts';
import type { LeaderLossEvidence } from './evidence.ts';

/** Its methods must see the events in order. */
export class ProgramStates {
  readonly #files: ImportedTrace['files'];
  readonly #lanes: ImportedTrace['lanes'];
  readonly #falseCandidacies: ReadonlySet<number>;
  readonly #voters = new Map<number, readonly NodeId[]>();
  readonly #roles = new Map<number, NonNullable<LoggedNodeState['role']>>();
  readonly #terms = new Map<number, number>();
  readonly #last = { votes: new Map<number, string>(), stands: new Map<number, string>() };

  constructor({ files, events, lanes }: Pick<ImportedTrace, 'files' | 'events' | 'lanes'>) {
    this.#lanes = lanes;
    this.#falseCandidacies = findFalseCandidacies(events, files.some(({ format }) => format === 'raftLine') ? lanes : []);
    this.#files = files;
  }

  /** Adds the unchanged role to a new term, and the unchanged term to a new role or vote. A learner counts as a follower. */
  complete(event: ImportedEvent, at: number): ImportedEvent {
    const { lane, kind, reported, file } = event;
    if (this.#files[file]?.format !== 'raftLine') return event;
    if (kind === 'start' || kind === 'stop') this.#roles.delete(lane);
    if (typeof reported.role === 'string') this.#roles.set(lane, reported.role === 'learner' ? 'follower' : reported.role);
    if (typeof reported.term === 'number') this.#terms.set(lane, reported.term);
    const [role, term] = [this.#roles.get(lane), this.#terms.get(lane)];
    if (role === undefined || term === undefined) return event;
    if (this.#falseCandidacies.has(at)) return { ...event, reported: {} };
    if (reported.role === 'learner') return { ...event, reported: { ...reported, role, term } };
    // A leader's new role and a candidate's new term may follow in the next line.
    if (reported.term === undefined) return reported.role === 'candidate' ? event : { ...event, reported: { ...reported, term } };
    return reported.role !== undefined || role === 'leader' ? event : { ...event, reported: { ...reported, role } };
  }

  /** Returns the node's voters if this line changes them. Its lists count once one includes it, since a program may list only peers. */
  newVoters({ lane, reported: { voters } }: ImportedEvent): readonly NodeId[] | undefined {
    const known = this.#voters.get(lane);
    if (voters === undefined || voters === known || (known === undefined && !voters.includes(this.#lanes[lane]?.node ?? '')))
      return undefined;
    this.#voters.set(lane, voters);
    return voters;
  }

  /** Only the first line with a candidacy or a vote is a sign of an election, unless the node has only loaded that vote. */
  isRepeated({ kind, term, peer, detail }: LeaderLossEvidence, { lane, kind: eventKind }: ImportedEvent): boolean {
    if ((kind !== 'votes' && kind !== 'stands') || term === undefined || detail === 'preVote') return false;
    const isRepeated = this.#last[kind].get(lane) === `${term} ${peer}`;
    this.#last[kind].set(lane, `${term} ${peer}`);
    return isRepeated || eventKind === 'start';
  }
}
