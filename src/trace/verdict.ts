// What a checker says: which property is broken, and how, as data.

import type { ClientId, Configuration, DictCommand, DictValue, Entry, LogIndex, NodeId, RequestId, Term } from '../raft/types.ts';
import type { EventId, VirtualMs } from './names.ts';

/** A property that did not hold, and the moment. */
export interface Violation {
  /** The invariant's name, such as `Election Safety`. */
  readonly property: string;
  readonly time: VirtualMs;
  readonly event: EventId;
  /** How, with the values compared. */
  readonly detail: Breach;
  readonly nodes: readonly NodeId[];
  readonly index: LogIndex | null;
}

/** One line of the list of invariants. */
export interface Invariant {
  /** Its number in the list of docs/raft.md. */
  readonly number: number;
  readonly property: string;
  readonly section: string;
  readonly sentence: string;
  /** One of the five properties of the paper's Figure 3. */
  readonly figure3: boolean;
}

// How a property was broken, as data: each kind with the values compared, `node` being the one that broke it unless said otherwise.
// Sentences are made in `i18n/en/violations.ts`.

/** Of each kind, what it tells. */
interface BreachValues
  extends ElectionBreaches, LogBreaches, CommitBreaches, DiskBreaches, SnapshotBreaches, MemberBreaches, ClientBreaches {}

export type Breach = { [K in keyof BreachValues]: { readonly kind: K } & BreachValues[K] }[keyof BreachValues];

/** Terms, votes and leaders. P5.2, T9.6 */
interface ElectionBreaches {
  leadsWithoutOwnVote: { readonly node: NodeId; readonly term: Term; readonly votedFor: NodeId | null };
  electedWithoutQuorum: { readonly node: NodeId; readonly term: Term; readonly voters: readonly NodeId[]; readonly config: Configuration };
  secondLeader: { readonly node: NodeId; readonly term: Term; readonly first: NodeId };
  wonAndDoesNotLead: { readonly node: NodeId; readonly term: Term; readonly voters: readonly NodeId[]; readonly config: Configuration };
  voteTakenBack: { readonly node: NodeId; readonly term: Term; readonly votedFor: NodeId };
  secondVote: { readonly node: NodeId; readonly term: Term; readonly first: NodeId; readonly second: NodeId; readonly shown: VoteShown };
  campaignsUnasked: { readonly node: NodeId; readonly term: Term; readonly voters: readonly NodeId[] };
  /** Asking for a pre-vote, or giving one, has changed term or vote. */
  preVoteBinds: { readonly node: NodeId; readonly did: 'answers' | 'hears'; readonly before: Ballot; readonly after: Ballot };
}

/** Where a node's vote shows. */
export type VoteShown = 'memory' | 'disk' | 'reply' | 'request';

export interface Ballot {
  readonly term: Term;
  readonly votedFor: NodeId | null;
}

/** Two logs, or a log and itself. `other`: whose the other one is. P5.3 */
interface LogBreaches {
  entriesDiffer: TwoEntries;
  entriesBeforeDiffer: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly prevTerm: Term;
    readonly other: NodeId;
    readonly otherPrevTerm: Term;
  };
  entryMisplaced: { readonly node: NodeId; readonly index: LogIndex; readonly itsIndex: LogIndex };
  termFallsInLog: { readonly node: NodeId; readonly index: LogIndex; readonly term: Term; readonly prevTerm: Term };
  leaderOverwrites: { readonly node: NodeId; readonly term: Term; readonly index: LogIndex; readonly lastIndex: LogIndex };
  cutIntoSnapshot: Cut & { readonly snapshotIndex: LogIndex };
  cutCommitted: Cut & { readonly term: Term; readonly other: NodeId; readonly commitTerm: Term };
  cutBelowCommitIndex: Cut & { readonly commitIndex: LogIndex };
  nextNotAfterMatch: { readonly node: NodeId; readonly peer: NodeId; readonly nextIndex: LogIndex; readonly matchIndex: LogIndex };
  matchBeyondDisk: {
    readonly node: NodeId;
    readonly term: Term;
    readonly peer: NodeId;
    readonly matchIndex: LogIndex;
    readonly lastIndex: LogIndex;
  };
  matchOfOtherTerm: {
    readonly node: NodeId;
    readonly term: Term;
    readonly peer: NodeId;
    readonly matchIndex: LogIndex;
    readonly ownTerm: Term | null;
    readonly peerTerm: Term | null;
  };
}

interface TwoEntries {
  readonly node: NodeId;
  readonly entry: BreachEntry;
  readonly other: NodeId;
  readonly otherEntry: BreachEntry;
}

/** Entries from `index` on were removed from a log that reached to `lastIndex`. */
interface Cut {
  readonly node: NodeId;
  readonly where: 'log' | 'disk';
  readonly index: LogIndex;
  readonly lastIndex: LogIndex;
}

/** What is committed, and applied. P5.4 */
interface CommitBreaches {
  commitsOfOldTerm: {
    readonly node: NodeId;
    readonly currentTerm: Term;
    readonly from: LogIndex;
    readonly index: LogIndex;
    readonly term: Term;
  };
  /** `holders`: whose disks hold it. */
  commitsWithoutQuorum: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly voters: readonly NodeId[];
    readonly votersOutgoing: readonly NodeId[];
    readonly holders: readonly NodeId[];
  };
  /** `has`: the term of what it holds there; null: nothing. `past`: so it was when it was elected, and is no longer. */
  leaderLacks: {
    readonly node: NodeId;
    readonly term: Term;
    readonly index: LogIndex;
    readonly entryTerm: Term;
    readonly committedBy: NodeId;
    readonly commitTerm: Term;
    readonly has: Term | null;
    readonly past?: true;
  };
  commitsOther: TwoEntries & { readonly commitTerm: Term };
  appliesOther: TwoEntries;
  appliesOutOfOrder: { readonly node: NodeId; readonly from: LogIndex; readonly lastApplied: LogIndex };
  /** The run begins so. */
  committedTwoWays: TwoEntries;
  /** `dict`: as JSON. */
  dictsDiffer: {
    readonly node: NodeId;
    readonly lastApplied: LogIndex;
    readonly dict: string;
    readonly other: NodeId;
    readonly otherDict: string;
  };
  otherEffect: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly key: string;
    readonly has: DictValue | null;
    readonly wanted: ValueMark | null;
  };
  effectTwice: { readonly node: NodeId; readonly index: LogIndex; readonly key: string; readonly has: DictValue | null };
}

/** Enough of a value to see that something came twice or not at all. */
export type ValueMark = string | { readonly length: number; readonly last: string | undefined };

/** Memory, disk, and what was promised. P Figure 2 */
interface DiskBreaches {
  fell: { readonly node: NodeId; readonly what: Rising; readonly from: number; readonly to: number };
  matchFell: { readonly node: NodeId; readonly peer: NodeId; readonly from: LogIndex; readonly to: LogIndex; readonly term: Term };
  memoryBehindDisk: { readonly node: NodeId; readonly term: Term; readonly diskTerm: Term };
  indexesOutOfOrder: {
    readonly node: NodeId;
    readonly snapshotIndex: LogIndex;
    readonly lastApplied: LogIndex;
    readonly commitIndex: LogIndex;
    readonly lastIndex: LogIndex;
  };
  lastTermAboveOwn: { readonly node: NodeId; readonly lastIndex: LogIndex; readonly lastTerm: Term; readonly currentTerm: Term };
  voteNotDurable: {
    readonly node: NodeId;
    readonly did: 'grants' | 'asks';
    readonly peer: NodeId;
    readonly term: Term;
    readonly disk: Ballot;
    /** Somebody's own candidate has asked first and begun to save its vote in the same step, with its log on disk. */
    readonly isSaving?: true;
  };
  installedNotDurable: { readonly node: NodeId; readonly term: Term; readonly index: LogIndex; readonly disk: DiskLack };
  acknowledgedNotDurable: {
    readonly node: NodeId;
    readonly term: Term;
    readonly index: LogIndex;
    readonly disk: Exclude<DiskLack, { is: 'other' }>;
  };
  /** `term`: of the entry that it acknowledged; `diskTerm`: of the one on its disk. */
  acknowledgedOther: { readonly node: NodeId; readonly index: LogIndex; readonly term: Term | null; readonly diskTerm: Term | null };
  /** The same of an entry before the last that it acknowledged. */
  acknowledgedAfterOther: {
    readonly node: NodeId;
    readonly matchIndex: LogIndex;
    readonly index: LogIndex;
    readonly term: Term;
    readonly diskTerm: Term;
  };
}

/** What never goes back; a `durable` one on the disk. */
export type Rising = 'currentTerm' | 'commitIndex' | 'lastApplied' | 'snapshotIndex' | 'durable currentTerm' | 'durable snapshotIndex';

/** How a disk falls short of what its node has said. */
export type DiskLack =
  | { readonly is: 'earlier'; readonly term: Term }
  | { readonly is: 'shorter'; readonly lastIndex: LogIndex }
  | { readonly is: 'other'; readonly term: Term; readonly committedTerm: Term };

/** P7 */
interface SnapshotBreaches {
  /** `has`: where the snapshot ends that it does have. */
  snapshotMissing: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly has: { readonly index: LogIndex; readonly term: Term } | null;
  };
  snapshotOfUncommitted: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly committed: { readonly node: NodeId; readonly term: Term } | null;
  };
  snapshotFollowedByOther: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly snapshotTerm: Term;
    readonly other: NodeId;
    readonly otherPrevTerm: Term;
  };
  snapshotsDiffer: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly hash: string;
    readonly other: NodeId;
    readonly otherHash: string;
  };
  snapshotHoldsOther: { readonly node: NodeId; readonly index: LogIndex; readonly data: string; readonly wanted: string };
  restoredOther: { readonly node: NodeId; readonly index: LogIndex; readonly key: string };
}

/** P6, T4 */
interface MemberBreaches {
  twoChanges: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly config: Configuration;
    readonly before: ConfigurationSource;
  };
  changedTooSoon: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly config: Configuration;
    readonly commitIndex: LogIndex;
    readonly commitTerm: Term;
  };
  noVoter: { readonly node: NodeId; readonly index: LogIndex };
  quorumsApart: { readonly node: NodeId; readonly index: LogIndex; readonly config: Configuration; readonly before: Configuration };
  goesByOther: {
    readonly node: NodeId;
    readonly goesBy: ConfigurationSource;
    readonly latest: ConfigurationSource;
    readonly lastIndex: LogIndex;
  };
}

/** A configuration, and the entry that brought it; 0: it was there from the start. */
interface ConfigurationSource {
  readonly config: Configuration;
  readonly index: LogIndex;
}

/** What clients were told. P8, T6.3 */
interface ClientBreaches {
  noOrder: NoOrder;
  answeredTwoWays: { readonly client: ClientId; readonly seq: number; readonly first: Returned; readonly then: Returned };
}

export type Returned = string | number | boolean | null;

/** No order of a key's operations gives all the answers that clients have had. */
export interface NoOrder {
  readonly key: string;
  readonly operation: AskedOperation;
  /** What it answered: a read what it found, a command what it returned. Null: it was refused, but has to have taken effect. */
  readonly answer: { readonly found: KeyState } | { readonly returned: Returned } | null;
  /** So many operations of the key had begun by then. */
  readonly operations: number;
  /** What the key could hold before the answer. */
  readonly states: readonly KeyState[];
  /** Others that may have come between. */
  readonly open: readonly AskedOperation[];
}

/** One operation of a key, and who asked for it: a request of the run, or an entry that was there from the start. */
export interface AskedOperation {
  readonly call: DictCommand | { readonly read: string };
  readonly by: { readonly request: RequestId; readonly to: NodeId } | { readonly entry: LogIndex; readonly term: Term };
}

/** What a key holds: nothing, text, or a list of so many items. */
export type KeyState = { readonly absent: true } | { readonly text: string } | { readonly items: number };

type BreachEntry = Pick<Entry, 'index' | 'term' | 'command'>;
