/**
 * The types that report on user code: its errors and warnings, and the line-by-line trace of one step. The messages for
 * diagnostics are in `i18n/en/diagnostics.ts`.
 */
import type { Message, MessageType } from '../raft/messages.ts';
import type { NodeId, Term } from '../raft/types.ts';

/** An error or warning about user code. `line` starts at 1, and is null if no single line is responsible. */
export type Diagnostic = { readonly line: number | null } & (LoadDiagnostic | RuntimeDiagnostic | LintWarning | ProcessDiagnostic);

/** An error that prevents the source from loading. */
type LoadDiagnostic =
  /** `column` starts at 1. Depending on `problem`, `token` is the token that was found, is missing, or is referred to. */
  | { readonly kind: 'syntax'; readonly problem: SyntaxErrorKind; readonly column: number; readonly token: string }
  | { readonly kind: 'tooLarge'; readonly length: number; readonly most: number }
  | { readonly kind: 'imports' }
  | {
      readonly kind: 'unsupported';
      readonly what: 'privateField' | 'namespace' | 'parameterProperty' | 'typedArray' | 'iterator' | 'collectionSubclass' | 'stateGetter';
    }
  /** `name` is the asynchronous feature used, such as async, await or Promise. */
  | { readonly kind: 'async'; readonly name: string }
  | { readonly kind: 'changesBuiltIn'; readonly name: string }
  | { readonly kind: 'noHandlers' }
  | { readonly kind: 'noRule'; readonly rule: string }
  /** A required field is in neither persistentState nor volatileState. `near` is a similar name that is there. */
  | { readonly kind: 'missingField'; readonly field: string; readonly near: string | null }
  /** The field is declared in both, or clashes with a built-in member of the node such as `send`. */
  | { readonly kind: 'fieldTaken'; readonly field: string; readonly by: 'both' | 'node' };

/** The kinds of syntax error that are reported for user code. */
export type SyntaxErrorKind =
  | 'unclosed'
  | 'closesNothing'
  | 'closesOther'
  | 'openText'
  | 'openComment'
  | 'expected'
  | 'unexpected'
  | 'endsEarly'
  | 'declaredTwice'
  | 'strangeCharacter'
  | 'notAssignable'
  | 'noValue'
  | 'misplaced';

/** A runtime error, which crashes the node. Values are formatted as they would appear in source code. */
type RuntimeDiagnostic =
  | { readonly kind: 'threw'; readonly says: string }
  /** The expression `text` is undefined or null, and the code accesses `field` on it. */
  | { readonly kind: 'noValue'; readonly text: string; readonly value: string; readonly field: string | null }
  | { readonly kind: 'notAFunction'; readonly text: string; readonly near: string | null }
  | { readonly kind: 'notAList'; readonly text: string; readonly value: string }
  | { readonly kind: 'unknownName'; readonly name: string; readonly near: string | null }
  /** An assignment to a constant, or the use of a variable before its declaration. */
  | { readonly kind: 'constant' | 'tooEarly'; readonly name: string }
  | { readonly kind: 'endlessLoop'; readonly rounds: number }
  | { readonly kind: 'endlessRecursion'; readonly name: string | null }
  /** The limit applies to one step, and to the state of one node. */
  | { readonly kind: 'outOfMemory'; readonly megabytes: number }
  | { readonly kind: 'flood'; readonly messages: number }
  /** The code uses a forbidden API: randomness, a clock, a timer, or (`outside`) the page, the network or files. */
  | { readonly kind: 'chance' | 'clock' | 'timer' | 'outside'; readonly name: string }
  | { readonly kind: 'stateOutside'; readonly name: string | null }
  | { readonly kind: 'changedEntry'; readonly text: string }
  /** The value at `path`, such as a function, can't be copied or saved. */
  | { readonly kind: 'notData'; readonly path: string }
  | { readonly kind: 'badField'; readonly field: string; readonly value: string; readonly wanted: ExpectedValueKind }
  | { readonly kind: 'badRole'; readonly value: string; readonly near: string | null }
  | { readonly kind: 'badEntry'; readonly index: number; readonly value: string }
  | { readonly kind: 'unknownReceiver'; readonly value: string; readonly self: boolean }
  | { readonly kind: 'unknownType'; readonly value: string; readonly near: string | null }
  | {
      readonly kind: 'badMessage';
      readonly type: MessageType;
      readonly field: string;
      readonly value: string;
      readonly wanted: ExpectedValueKind;
    }
  /** `call` is `apply` or `restore`. */
  | { readonly kind: 'badArgument'; readonly call: string; readonly value: string; readonly wanted: ExpectedValueKind }
  | { readonly kind: 'badAnswer'; readonly rule: string; readonly value: string; readonly wanted: ExpectedValueKind }
  /** The node has or receives a snapshot, but the code doesn't support snapshots. */
  | { readonly kind: 'noSnapshots' };

/** The kind of value that was expected where user code supplied an invalid one. */
export type ExpectedValueKind = 'whole' | 'boolean' | 'node' | 'list' | 'entries' | 'command' | 'snapshot' | 'index' | 'writes' | 'number';

/** A warning: the code runs, but probably doesn't do what its author intends. */
type LintWarning =
  | { readonly kind: 'missingHandler'; readonly name: string; readonly near: string | null }
  /** If `read` is true, the field is read but never set. Otherwise it is set but never read. */
  | { readonly kind: 'misspeltField'; readonly field: string; readonly near: string; readonly read: boolean }
  /** An assignment to `name` is used as a condition. */
  | { readonly kind: 'assignsInCondition'; readonly name: string }
  /** The string `value` follows `||` without a comparison of its own. */
  | { readonly kind: 'alwaysTrue'; readonly value: string }
  /** A role is assigned to an undeclared field instead of `role`. */
  | { readonly kind: 'roleInOtherField'; readonly field: string }
  | { readonly kind: 'changedMessage'; readonly text: string; readonly sent: boolean };

/** An error of an external program that implements a node. `says` is the end of its standard error output. */
type ProcessDiagnostic =
  | { readonly kind: 'exited'; readonly status: string; readonly says: string }
  | { readonly kind: 'silent'; readonly input: string; readonly seconds: number; readonly says: string }
  | { readonly kind: 'garbage'; readonly text: string }
  | { readonly kind: 'badReply'; readonly field: string; readonly value: string; readonly wanted?: ExpectedReplyValue }
  | { readonly kind: 'unknownReplyField'; readonly field: string; readonly near: string | null }
  | { readonly kind: 'undeclaredSnapshots' }
  | { readonly kind: 'differs'; readonly input: string }
  /** The program keeps asking to be woken at once. */
  | { readonly kind: 'restless'; readonly wakes: number }
  | { readonly kind: 'tooMuchData'; readonly megabytes: number };

/** What a field in an external program's reply should have held. */
export type ExpectedReplyValue =
  | 'boolean'
  | 'time'
  | 'firstWake'
  | 'nextWake'
  | 'logIndex'
  | 'small'
  | 'name'
  | 'inBody'
  | 'standardType'
  | 'command'
  | 'role';

/** The result of checking user source code, before any node runs it. */
export interface UserSourceCheckResult {
  /** If false, the source can't be loaded and `slips` holds the one error. If true, `slips` holds warnings, ordered by line. */
  readonly runs: boolean;
  readonly slips: readonly Diagnostic[];
  /** True if the code defines onSnapshot, and so takes snapshots. */
  readonly snapshots: boolean;
  /** True if the code writes to disk only when it calls `save()`. */
  readonly savesByHand: boolean;
}

/** A value from user code, formatted for display: short, and with node names unquoted. */
export interface DisplayedUserCodeValue {
  readonly text: string;
  /** Set if the value is a term number. */
  readonly term?: Term;
}

/**
 * One recorded action of a line of user code, such as a call, a comparison or an assignment. `round` says which execution of the
 * line it was, starting at 1.
 */
export type ExecutedLineAction = { readonly line: number; readonly round: number } & (
  | /** A handler was entered. `values` are the values that it takes from its arguments, except `node`. */
    { readonly kind: 'called'; readonly name: string; readonly values: readonly (DisplayedUserCodeValue & { readonly name: string })[] }
  /** A comparison within a condition. `text` is its source. */
  | {
      readonly kind: 'compared';
      readonly text: string;
      readonly left: DisplayedUserCodeValue;
      readonly operator: string;
      readonly right: DisplayedUserCodeValue;
      readonly result: boolean;
    }
  /** A part of a condition that isn't a comparison, such as `isFree`. `result` is its truth value. */
  | { readonly kind: 'tested'; readonly text: string; readonly value: DisplayedUserCodeValue; readonly result: boolean }
  /** The result of the whole condition of an `if`, a loop or `? :`, recorded on the line of the part that decided it. */
  | { readonly kind: 'branched'; readonly result: boolean }
  /** An assignment to a field of the node, such as `votedFor`, `nextIndex.S2` or `log`. */
  | { readonly kind: 'set'; readonly field: string; readonly from: DisplayedUserCodeValue; readonly to: DisplayedUserCodeValue }
  | { readonly kind: 'sent'; readonly message: Message }
  | {
      readonly kind: 'did';
      readonly what: 'resetElectionTimer' | 'apply' | 'save' | 'restore' | 'random';
      readonly value: DisplayedUserCodeValue | null;
    }
  /** Output from console.log. */
  | { readonly kind: 'printed'; readonly text: string }
  /** The return value of a rule. */
  | { readonly kind: 'returned'; readonly value: DisplayedUserCodeValue }
);

/** The line-by-line trace of one step of user code, obtained by running the step again with instrumentation. */
export interface CodeTrace {
  readonly node: NodeId;
  /** The source that ran. If the code was changed during the run, it may be older than the editor's. */
  readonly text: string;
  /** The handlers that were called, in order; the last is the one for the event itself. Empty if no code ran. */
  readonly handlers: readonly string[];
  /** The lines that ran, in the order of their first execution, each with its number of executions. */
  readonly lines: readonly { readonly line: number; readonly rounds: number }[];
  /** The trace points, in execution order. */
  readonly marks: readonly ExecutedLineAction[];
  /** The index in `marks` of the part of a condition that decided the step. Null if there was no decision. */
  readonly decided: number | null;
  /** True if there were too many trace points and the later ones were dropped. */
  readonly cut: boolean;
  /** The error that ended the step, or null. */
  readonly slip: Diagnostic | null;
}
