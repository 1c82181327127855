/** Takes down what the lines of one file tell, in the file's order. */
import type { NodeId, Term } from '../raft/types.ts';
import type { ForeignOperation } from './foreignHistory.ts';
import type { Stamp } from './stamps.ts';
import type { ForeignCluster, ForeignEventKind, ForeignMessageType, ReportedState } from './trace.ts';
import type { LogMs } from './lineRef.ts';
import type { Troubles } from './trouble.ts';
import { Witness } from './why/witness.ts';

/** One end of a message, as one line tells it. */
export interface Letter {
  readonly type: ForeignMessageType;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term | null;
  readonly granted?: boolean | null;
  /** Two ends with equal keys are of one message, the oldest first; by default type, ends, term and answer. */
  readonly key?: string;
  /** Equal keys may be of several messages and nobody can tell which: ends belong together only where there is one of each. */
  readonly isVague?: boolean;
  /** Of an arrival: the format writes when such a message is sent, so that a missing send is one. */
  readonly hasSend?: boolean;
}

/** An event on its way into a trace: messages are places in `letters`. */
export interface ForeignEventDraft {
  readonly file: number;
  readonly line: number;
  readonly time: LogMs | null;
  readonly lane: number;
  kind: ForeignEventKind;
  readonly says: ReportedState;
  sends: readonly number[];
  receives: number | null;
}

export interface KeptLetter extends Letter {
  readonly key: string;
  readonly cluster: number;
  readonly isArrival: boolean;
  readonly file: number;
  readonly line: number;
  readonly time: LogMs | null;
}

/** What all files have in common while they are read. */
export class Gathered {
  readonly clusters: ForeignCluster[] = [];
  readonly lanes: { readonly cluster: number; readonly node: NodeId }[] = [];
  readonly letters: KeptLetter[] = [];
  readonly operations: ForeignOperation[] = [];
  readonly #laneOf = new Map<string, number>();
  readonly #clusterOf = new Map<string, number>();

  lane(cluster: number, node: NodeId): number {
    const key = `${cluster} ${node}`;
    const known = this.#laneOf.get(key);
    if (known !== undefined) return known;
    this.#laneOf.set(key, this.lanes.length);
    return this.lanes.push({ cluster, node }) - 1;
  }

  /** Files that name the same group tell of the same cluster. */
  cluster(title: string | null, place: { readonly file: number; readonly line: number }): number {
    const known = this.#clusterOf.get(title ?? '');
    if (known !== undefined) return known;
    this.#clusterOf.set(title ?? '', this.clusters.length);
    return this.clusters.push({ title, passed: null, file: place.file, line: place.line }) - 1;
  }
}

const NONE: readonly number[] = [];
const NOTHING: ReportedState = {};

export class Recorder {
  readonly events: ForeignEventDraft[] = [];
  readonly gathered: Gathered;
  readonly file: number;
  /** Is shown every line of a server's log, unwrapped and with its writer, Raft's or not. */
  readonly witness: Witness;
  /** The line that is being read. */
  line = 0;
  time: LogMs | null = null;
  resolution = Infinity;
  first: LogMs | null = null;
  told = 0;
  readonly #troubles: Troubles;
  #cluster: number | null = null;
  #toldLine = 0;

  constructor(file: number, gathered: Gathered, troubles: Troubles) {
    this.file = file;
    this.witness = new Witness(file);
    this.gathered = gathered;
    this.#troubles = troubles;
  }

  /** The time of this line and of those after it that have none. */
  at(stamp: Stamp | null): void {
    if (stamp === null) return;
    if (this.time !== null && stamp.ms < this.time) {
      this.#troubles.add('clockBack', this, { ms: this.time - stamp.ms });
    }
    this.time = stamp.ms;
    this.first ??= stamp.ms;
    if (stamp.resolution < this.resolution) this.resolution = stamp.resolution;
  }

  /** The clock of the log begins anew, so that the next time may be earlier. */
  restartClock(): void {
    this.time = null;
  }

  /** What follows is of this cluster; null: of the only one. */
  group(title: string | null): void {
    this.#cluster = this.gathered.cluster(title, this);
  }

  /** The test that was under way has ended. */
  passed(passed: boolean): void {
    const cluster = this.#cluster === null ? undefined : this.gathered.clusters[this.#cluster];
    if (this.#cluster !== null && cluster !== undefined) this.gathered.clusters[this.#cluster] = { ...cluster, passed };
  }

  tell(
    node: NodeId,
    kind: ForeignEventKind,
    says: ReportedState = NOTHING,
    mail?: { readonly sends?: readonly Letter[]; readonly receives?: Letter },
  ): ForeignEventDraft {
    const cluster = (this.#cluster ??= this.gathered.cluster(null, this));
    const draft: ForeignEventDraft = {
      file: this.file,
      line: this.line,
      time: this.time,
      lane: this.gathered.lane(cluster, node),
      kind,
      says,
      sends: mail?.sends === undefined ? NONE : mail.sends.map((letter) => this.#keep(letter, cluster, false)),
      receives: mail?.receives === undefined ? null : this.#keep(mail.receives, cluster, true),
    };
    this.events.push(draft);
    this.tellsSomething();
    return draft;
  }

  /** Counts this line among those that tell something. */
  tellsSomething(): void {
    if (this.line !== this.#toldLine) this.told += 1;
    this.#toldLine = this.line;
  }

  operation(operation: ForeignOperation): void {
    this.gathered.operations.push(operation);
  }

  /** This line isn't what the format has there. */
  half(): void {
    this.#troubles.add('halfLine', this);
  }

  #keep(letter: Letter, cluster: number, isArrival: boolean): number {
    const { type, from, to, term, granted = null } = letter;
    const key = `${cluster} ${letter.key ?? `${type} ${from} ${to} ${term} ${granted}`}`;
    const { file, line, time } = this;
    return this.gathered.letters.push({ ...letter, key, cluster, isArrival, file, line, time }) - 1;
  }
}
