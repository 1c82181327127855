/** What is known of somebody's own code, as data: its slips, and what it did in one event. Sentences: `i18n/en/slips.ts`. */
import type { Message, MessageType } from '../raft/messages.ts';
import type { NodeId, Term } from '../raft/types.ts';

/** A slip of the pen. `line` counts from 1; null: no single line is to blame. */
export type CodeSlip = { readonly line: number | null } & (TextSlip | StepSlip | TextDoubt | ProcessSlip);

/** The text can't be loaded. */
type TextSlip =
  /** `column` counts from 1. `token`: what stands there, is missing, or is meant, by `problem`. */
  | { readonly kind: 'syntax'; readonly problem: SyntaxProblem; readonly column: number; readonly token: string }
  | { readonly kind: 'tooLarge'; readonly length: number; readonly most: number }
  | { readonly kind: 'imports' }
  | { readonly kind: 'unsupported'; readonly what: 'privateField' | 'namespace' | 'parameterProperty' }
  /** `name`: async, await, Promise … */
  | { readonly kind: 'async'; readonly name: string }
  | { readonly kind: 'changesBuiltIn'; readonly name: string }
  | { readonly kind: 'noHandlers' }
  | { readonly kind: 'noRule'; readonly rule: string }
  /** Neither persistentState nor volatileState has it. `near`: what stands there instead. */
  | { readonly kind: 'missingField'; readonly field: string; readonly near: string | null }
  /** It stands in both, or is one of the node's own names, such as `send`. */
  | { readonly kind: 'fieldTaken'; readonly field: string; readonly by: 'both' | 'node' };

export type SyntaxProblem =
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

/** The node stops when it comes there. Values are texts, as the code would write them. */
type StepSlip =
  | { readonly kind: 'threw'; readonly says: string }
  /** `text` is undefined or null, and the code asks it for `field`. */
  | { readonly kind: 'noValue'; readonly text: string; readonly value: string; readonly field: string | null }
  | { readonly kind: 'notAFunction'; readonly text: string; readonly near: string | null }
  | { readonly kind: 'notAList'; readonly text: string; readonly value: string }
  | { readonly kind: 'unknownName'; readonly name: string; readonly near: string | null }
  /** A constant is assigned to, or a variable is used before its line. */
  | { readonly kind: 'constant' | 'tooEarly'; readonly name: string }
  | { readonly kind: 'endlessLoop'; readonly rounds: number }
  | { readonly kind: 'endlessRecursion'; readonly name: string | null }
  /** In one step, or in the state of one node. */
  | { readonly kind: 'outOfMemory'; readonly megabytes: number }
  | { readonly kind: 'flood'; readonly messages: number }
  /** `outside`: the page, the network, files. */
  | { readonly kind: 'chance' | 'clock' | 'timer' | 'outside'; readonly name: string }
  | { readonly kind: 'stateOutside'; readonly name: string | null }
  | { readonly kind: 'changedEntry'; readonly text: string }
  /** What can be neither copied nor saved, such as a function, stands at `path`. */
  | { readonly kind: 'notData'; readonly path: string }
  | { readonly kind: 'badField'; readonly field: string; readonly value: string; readonly wanted: WantedValue }
  | { readonly kind: 'badRole'; readonly value: string; readonly near: string | null }
  | { readonly kind: 'badEntry'; readonly index: number; readonly value: string }
  | { readonly kind: 'unknownReceiver'; readonly value: string; readonly self: boolean }
  | { readonly kind: 'unknownType'; readonly value: string; readonly near: string | null }
  | {
      readonly kind: 'badMessage';
      readonly type: MessageType;
      readonly field: string;
      readonly value: string;
      readonly wanted: WantedValue;
    }
  /** `call`: apply or restore. */
  | { readonly kind: 'badArgument'; readonly call: string; readonly value: string; readonly wanted: WantedValue }
  | { readonly kind: 'badAnswer'; readonly rule: string; readonly value: string; readonly wanted: WantedValue }
  /** The node has or is sent a snapshot, and the text knows none. */
  | { readonly kind: 'noSnapshots' };

export type WantedValue = 'whole' | 'boolean' | 'node' | 'list' | 'entries' | 'command' | 'snapshot' | 'index' | 'writes' | 'number';

/** It runs, and probably doesn't do what is meant. */
type TextDoubt =
  | { readonly kind: 'missingHandler'; readonly name: string; readonly near: string | null }
  /** `read`: nothing ever sets it. Else nothing ever reads it. */
  | { readonly kind: 'misspeltField'; readonly field: string; readonly near: string; readonly read: boolean }
  /** `name = …` stands where a condition is asked for. */
  | { readonly kind: 'assignsInCondition'; readonly name: string }
  | { readonly kind: 'changedMessage'; readonly text: string; readonly sent: boolean };

/** Of a program in another language. `says`: the end of what it wrote to standard error. */
type ProcessSlip =
  | { readonly kind: 'exited'; readonly status: string; readonly says: string }
  | { readonly kind: 'silent'; readonly input: string; readonly seconds: number; readonly says: string }
  | { readonly kind: 'garbage'; readonly text: string }
  | { readonly kind: 'badReply'; readonly field: string; readonly value: string }
  | { readonly kind: 'differs'; readonly input: string };

/** What is known of a text before any node runs it. */
export interface CodeCheck {
  /** False: it can't be loaded, and `slips` has the one reason. True: `slips` are warnings, by their lines. */
  readonly runs: boolean;
  readonly slips: readonly CodeSlip[];
  /** It has onSnapshot, and so takes snapshots. */
  readonly snapshots: boolean;
  readonly savesByHand: boolean;
}

/** A value for the eye: short, and without quotes around a node's name. */
export interface CodeValue {
  readonly text: string;
  /** It is this term. */
  readonly term?: Term;
}

/** One thing that a line did. `round`: the how-manieth time that the line ran, from 1. */
export type CodeMark = { readonly line: number; readonly round: number } & (
  | /** A handler begins; `values`: what it takes from its arguments, `node` left out. */
    { readonly kind: 'called'; readonly name: string; readonly values: readonly (CodeValue & { readonly name: string })[] }
  /** A part of a condition, `text` as it is written. */
  | {
      readonly kind: 'compared';
      readonly text: string;
      readonly left: CodeValue;
      readonly operator: string;
      readonly right: CodeValue;
      readonly result: boolean;
    }
  /** A part of a condition that compares nothing, such as `isFree`. `result`: whether it holds. */
  | { readonly kind: 'tested'; readonly text: string; readonly value: CodeValue; readonly result: boolean }
  /** The whole condition of an `if`, a loop or `? :`, on the line of the part that settled it. */
  | { readonly kind: 'branched'; readonly result: boolean }
  /** `field` is such as `votedFor`, `nextIndex.S2` or `log`. */
  | { readonly kind: 'set'; readonly field: string; readonly from: CodeValue; readonly to: CodeValue }
  | { readonly kind: 'sent'; readonly message: Message }
  | {
      readonly kind: 'did';
      readonly what: 'resetElectionTimer' | 'apply' | 'save' | 'restore' | 'random';
      readonly value: CodeValue | null;
    }
  /** By console.log. */
  | { readonly kind: 'printed'; readonly text: string }
  /** What a rule answers. */
  | { readonly kind: 'returned'; readonly value: CodeValue }
);

/** One step of one node, made again with marks. */
export interface CodeTrace {
  readonly node: NodeId;
  /** The text that ran: after a change "from now on" it may be an earlier one than the editor's. */
  readonly text: string;
  /** The handlers that were called, in order; the last is the event's own. Empty: no code ran. */
  readonly handlers: readonly string[];
  /** The lines that ran, in the order in which each ran first. */
  readonly lines: readonly { readonly line: number; readonly rounds: number }[];
  /** In the order in which they happened. */
  readonly marks: readonly CodeMark[];
  /** The part of a condition that decided, by its place in `marks`; null: there was nothing to decide. */
  readonly decided: number | null;
  /** There were too many marks: the later ones are left out. */
  readonly cut: boolean;
  readonly slip: CodeSlip | null;
}

/** The first and the last line of `text` that differ from `before`; where lines were only removed, the one after them. */
export function changedLines(before: string, text: string): [first: number, last: number] {
  const [old, now] = [before.split('\n'), text.split('\n')];
  let first = 0;
  while (first < now.length - 1 && old[first] === now[first]) first += 1;
  let same = 0;
  while (now.length - same - 1 > first && old.length - same > first && old.at(-1 - same) === now.at(-1 - same)) same += 1;
  return [first + 1, now.length - same];
}
