/** Why something that was asked for isn't done. Nothing has changed then. */
import type { Message } from '../../raft/messages.ts';
import type { ReplyReason } from '../../raft/notes.ts';
import type { NodeId } from '../../raft/types.ts';
import type { EventId, MessageId, VirtualMs } from '../../trace/names.ts';
import type { Grain } from '../../trace/grain.ts';
import type { CommandRefusal, RunLimit } from '../../trace/command.ts';

export type Refused =
  | CommandRefusal
  | RunLimit
  /** `defect`: what is wrong with a document, or would be, as its reader says it. */
  | { readonly kind: 'document'; readonly defect: string }
  /** A run that was kept or sent can't be made; `error` says where that ended. */
  | { readonly kind: 'notMade'; readonly error: string }
  /** A newer version of this page has kept the run, in a way that this one doesn't know. */
  | { readonly kind: 'keptByNewer' }
  /** Somebody's code didn't come back and was ended; or the reader didn't let it run. */
  | { readonly kind: 'codeStuck' }
  | { readonly kind: 'codeNotRun' }
  | { readonly kind: 'sandboxFailed'; readonly error: string }
  /** Nothing will happen by itself any more. */
  | { readonly kind: 'atRest' }
  /** Nothing of this grain happens up to `until`; null: until the run comes to rest. */
  | { readonly kind: 'noneAhead'; readonly grain: Grain; readonly until: VirtualMs | null }
  | { readonly kind: 'unknownBranch'; readonly branch: number }
  | { readonly kind: 'notYet'; readonly event: EventId }
  /** A run of so many events is too long for a schedule. */
  | { readonly kind: 'longSchedule'; readonly events: EventId; readonly most: number }
  /** Of two clusters, the other has no such message. */
  | ({ readonly kind: 'noSuchMessage' } & Pick<Message, 'type' | 'term' | 'from' | 'to'>)
  | { readonly kind: 'messageGone'; readonly message: MessageId };

/** Why something failed: it was refused, or an error says so in its own words. */
export type Failure = Refused | string;

/** Why something can't be done to a node now. */
export type MemberObstacle =
  | 'nobodyLeads'
  | 'isVoter'
  | 'isLearner'
  | 'isOut'
  | 'noVote'
  | 'down'
  | 'paused'
  | 'nothingApplied'
  | 'nothingNew'
  | 'notThere'
  | 'noOtherVoter';

/** A client's request that its node refused. */
export interface RequestRefusal {
  readonly node: NodeId;
  readonly reason: ReplyReason | null;
  /** Of the rule that decided; null: it isn't known any more. */
  readonly section: string | null;
}
