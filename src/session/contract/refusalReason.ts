/** The reasons for which the simulation worker, the page or a node can refuse a request, as data for the i18n layer to turn into text. */
import type { Message } from '../../raft/messages.ts';
import type { RequestFailureReason } from '../../raft/failureReasons.ts';
import type { NodeId } from '../../raft/types.ts';
import type { EventId, MessageId, VirtualMs } from '../../trace/ids.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import type { CommandRefusal, ReachedRunLimit } from '../../trace/command.ts';

/** Why the simulation worker or the page refused a request. A refused request changes nothing. */
export type EngineRefusalReason =
  | CommandRefusal
  | ReachedRunLimit
  /** A scenario document is invalid, or an exported one would be. `defect` is the parser's error message. */
  | { readonly kind: 'document'; readonly defect: string }
  /** A saved or shared run could not be replayed. `error` says where the replay failed. */
  | { readonly kind: 'notMade'; readonly error: string }
  /** A newer version of the page saved the run in a format that this version cannot read. */
  | { readonly kind: 'keptByNewer' }
  /** User code hung and was terminated (`codeStuck`), or the user did not allow it to run (`codeNotRun`). */
  | { readonly kind: 'codeStuck' }
  | { readonly kind: 'codeNotRun' }
  | { readonly kind: 'sandboxFailed'; readonly error: string }
  /** A script that the request needs couldn't be downloaded. */
  | { readonly kind: 'downloadFailed' }
  /** No further event will happen without a command. */
  | { readonly kind: 'atRest' }
  /** No event matches the step unit before `until` or, if that is null, before the run has no more events. */
  | { readonly kind: 'noneAhead'; readonly grain: StepUnit; readonly until: VirtualMs | null }
  | { readonly kind: 'unknownBranch'; readonly branch: number }
  | { readonly kind: 'notYet'; readonly event: EventId }
  /** The run has too many events to be exported as a manual-mode scenario. `most` is the limit. */
  | { readonly kind: 'longSchedule'; readonly events: EventId; readonly most: number }
  /** The other cluster of a comparison has no equivalent message. */
  | ({ readonly kind: 'noSuchMessage' } & Pick<Message, 'type' | 'term' | 'from' | 'to'>)
  | { readonly kind: 'messageGone'; readonly message: MessageId };

/** Why an operation failed: a structured refusal, or the message of an error. */
export type RefusalOrErrorMessage = EngineRefusalReason | string;

/** Why a membership change, leadership transfer or snapshot is currently unavailable for a node. */
export type MembershipActionUnavailableReason =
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

/** Describes a client request that a node refused. */
export interface ClientRequestRefusal {
  readonly node: NodeId;
  readonly reason: RequestFailureReason | null;
  /** The section of the Raft paper or dissertation that has the deciding rule. Null if the page no longer has the deciding event. */
  readonly section: string | null;
}
