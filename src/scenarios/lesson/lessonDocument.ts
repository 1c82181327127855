// Defines the types of a decoded lesson: its steps, the questions that they ask about simulated runs, and the conditions that
// decide the answers. `../lessons/README.md` explains how to write a lesson.

import type { NoteKind } from '../../raft/notes.ts';
import type { DictValue, LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { CommandType } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { Json, StoryPointer } from '../../trace/scenario.ts';
import type { Scenario, ScenarioStep } from '../decodedScenario.ts';

/** An interactive lesson: a sequence of steps that play simulations and ask the learner about them, followed by a summary card. */
export interface Lesson {
  /** The lesson's position in the course, counting from 1. */
  readonly number: number;
  readonly name: string;
  /** The one-line question that the lesson answers, shown in the list of lessons. */
  readonly question: string;
  readonly minutes: number;
  /** True if a phone, which has room for only one of them, shows the logs instead of the stage until the student has to act. */
  readonly logsFirst?: boolean;
  readonly steps: readonly LessonStep[];
  /** The summary shown after the last step. */
  readonly card: LessonSummaryCard;
}

/** The summary shown at the end of a lesson: how the run started and ended, and the rule to remember. */
export interface LessonSummaryCard {
  readonly title: string;
  readonly start: string;
  readonly end: string;
  readonly rule: string;
  readonly cites: readonly string[];
  /** The known bugs that break this rule: a description and the bug's name for each. */
  readonly without: readonly { readonly text: string; readonly bug: string }[];
  /** An experiment to try after the lesson, or null. */
  readonly ask: LessonExperimentLink | null;
}

/** A link from a lesson's summary to an experiment. `question` is the experiment's id, and `values` presets the experiment's settings. */
export interface LessonExperimentLink {
  readonly text: string;
  readonly question: string;
  readonly values: Json;
}

export type LessonStep = PlaybackLessonStep | PredictionLessonStep | RevealAnswerLessonStep | TaskLessonStep | FreePlayLessonStep;

/** The panels that a lesson step can show next to the cluster diagram. */
export const lessonSidePanels = ['logs', 'events', 'console', 'clients'] as const;
export type LessonSidePanel = (typeof lessonSidePanels)[number];

interface StepBase {
  readonly run: Scenario;
  /** The virtual time at which the step begins. Automatic events at that time have happened; scripted commands at that time haven't. */
  readonly at: VirtualMs;
  /** The step's text, at most 60 words. */
  readonly words: string;
  /** The panel shown on the right. */
  readonly panel: LessonSidePanel;
}

/** The fields of a step that plays a segment of its run. */
interface PlaybackFields {
  /** The virtual time at which playback stops. */
  readonly until: VirtualMs;
  /** The playback speed in virtual seconds per real second. Null chooses a speed at which the segment takes a few seconds. */
  readonly speed: number | null;
}

/** A lesson step that plays a segment of a run, without asking anything. */
export interface PlaybackLessonStep extends StepBase, PlaybackFields {
  readonly kind: 'show';
  /** The text shown once the segment has played, so that `words` doesn't have to give its end away. */
  readonly after: string | null;
}

/** A lesson step that asks the user to predict the state of the run at the time `until`. */
export interface PredictionLessonStep extends StepBase, PlaybackFields {
  readonly kind: 'predict';
  readonly question: string;
  readonly asks: LessonQuestion;
  /** The text shown once the answer is known, if no `reveal` step follows. */
  readonly after: string | null;
}

/**
 * The way in which a learner answers a lesson's question about what the cluster will do: by choosing an option, picking a node,
 * entering numbers, or drawing a log.
 */
export type LessonQuestion =
  | { readonly by: 'choice'; readonly options: readonly MultipleChoiceOption[] }
  /** The answer is the one node that matches `facts`, or "nobody". `reasons` has the feedback for each node id and for `nobody`. */
  | { readonly by: 'node'; readonly facts: ConditionValuePattern; readonly reasons: Readonly<Record<string, string>> }
  | ({ readonly by: 'numbers'; readonly numbers: readonly NumberToPredict[] } & AnswerFeedback)
  /** The answer is the sequence of terms in a node's log. */
  | ({ readonly by: 'drawing'; readonly node: NodeId } & AnswerFeedback);

/**
 * One option of a multiple-choice question in a lesson. It is correct if the condition `when` holds; `because` is the feedback
 * for choosing it.
 */
export interface MultipleChoiceOption {
  readonly text: string;
  readonly when: LessonCondition;
  readonly because: string;
}

/** A number that a lesson asks the user to predict, and how to measure its true value in the run. */
export interface NumberToPredict {
  readonly label: string;
  readonly value: ConstantOrRunMeasurement;
  /** The run and the segment to measure, if they aren't the step's own. Otherwise null. */
  readonly of: { readonly run: Scenario; readonly at: VirtualMs; readonly until: VirtualMs } | null;
}

/** The feedback on numbers or a drawn log: `slips` for anticipated mistakes, `right` for the correct answer, `otherwise` for all others. */
interface AnswerFeedback {
  readonly slips: readonly AnticipatedWrongAnswer[];
  readonly right: string;
  readonly otherwise: string;
}

/**
 * A wrong answer to a lesson's question that the author expects, with the feedback for it (`because`). The variant with `said`
 * matches an answer of exactly those numbers.
 */
export type AnticipatedWrongAnswer = { readonly because: string } & (
  | { readonly said: readonly number[] }
  /** Matches any answer that contains this number. */
  | { readonly with: number }
);

/** A lesson step that follows a "predict what happens" question. It plays what really happens, and shows which Raft rules decided that. */
export interface RevealAnswerLessonStep extends StepBase, PlaybackFields {
  readonly kind: 'reveal';
  /** The outcome, in one sentence. */
  readonly title: string;
  readonly rules: readonly OutcomeDecidingRaftRule[];
  /** The options for the follow-up question "What did you see?". If empty, the question isn't asked. */
  readonly saw: readonly MultipleChoiceOption[];
}

/**
 * A Raft rule that decided the result which a lesson's `reveal` step shows as the answer to a question, with the two values that
 * the rule compared.
 */
export interface OutcomeDecidingRaftRule {
  /** Selects the event at which the rule applied: the first one in the segment that matches. */
  readonly event: EventPattern;
  /** The comparison to display, which must be true. Each side is a field of the event, or a number measured at the end of the segment. */
  readonly compares: readonly [LessonComparisonOperand, ComparisonOperator, LessonComparisonOperand];
  /** Describes the two compared values, such as `the entry’s term, S1’s term`. */
  readonly names: string;
  /** The sentence that says what follows from the comparison. */
  readonly so: string;
  readonly cites: string;
}

/**
 * One side of the comparison that a lesson shows to explain a Raft rule's decision: the name of a field of the deciding event, or
 * a number measured in the run.
 */
export type LessonComparisonOperand = string | ConstantOrRunMeasurement;
export const comparisonOperators = ['=', '≠', '<', '>', '≤', '≥'] as const;
export type ComparisonOperator = (typeof comparisonOperators)[number];

/** A lesson step that sets a task: the user operates the cluster until its goals are reached. */
export interface TaskLessonStep extends StepBase {
  readonly kind: 'do';
  readonly title: string;
  /** The intermediate goals, shown as a checklist. */
  readonly goals: readonly LessonGoal[];
  /** The condition that completes the task, however it is reached. If null, all goals must hold at once. */
  readonly done: LessonCondition | null;
  /** Holds once the cluster is in a state from which the task can't be solved. */
  readonly tooLate: LessonCondition | null;
  readonly hint: string;
  readonly show: { readonly text: string; readonly look: StoryPointer | null };
  /** A reference solution that completes the task and reaches all goals. */
  readonly solve: readonly ScenarioStep[];
  /** Alternative solutions. `misses` are attempts that come close but must not count. */
  readonly ways: readonly (readonly ScenarioStep[])[];
  readonly misses: readonly (readonly ScenarioStep[])[];
  readonly after: string | null;
}

/** One item in the checklist of a lesson's task. It is ticked while the condition `when` holds. */
export interface LessonGoal {
  readonly text: string;
  readonly when: LessonCondition;
  /** Two numbers shown next to the goal, either as a comparison (`0 < 2`) or as a count (`3 of 5`). */
  readonly figures: {
    readonly as: 'compares' | 'counts';
    readonly of: readonly [ConstantOrRunMeasurement, ConstantOrRunMeasurement];
  } | null;
}

/** A lesson step in which the user experiments freely with the cluster. */
export interface FreePlayLessonStep extends StepBase {
  readonly kind: 'play';
}

// Conditions. They are evaluated on the simulated run to decide which answer is correct and whether a goal is reached, so a
// lesson never stores its answers.

/**
 * A pattern that a value must match in a lesson's condition. It is an exact value, an object of which only the given keys are
 * compared, or one of `{"least": 2}`, `{"most": 5}`, `{"not": 1}` and `{"in": ["S1", "S2"]}`.
 */
export type ConditionValuePattern = Json;

/** A pattern that matches events since the start of a lesson step. A field that is null matches anything. */
export interface EventPattern {
  readonly node: ConditionValuePattern | null;
  readonly note: NoteKind | null;
  readonly command: CommandType | null;
  /** The type of the message that the event handled. */
  readonly message: string | null;
  /**
   * The required field values. Each field is looked up in the event's note, then its command, then its message; `time` is the
   * event's time.
   */
  readonly with: Readonly<Record<string, ConditionValuePattern>>;
}

export type LessonConditionClause =
  | { readonly is: 'node'; readonly node: NodeId; readonly facts: ConditionValuePattern }
  /** The number of nodes that match `facts` must match `nodes`. */
  | { readonly is: 'count'; readonly facts: ConditionValuePattern; readonly nodes: ConditionValuePattern }
  | { readonly is: 'every'; readonly facts: ConditionValuePattern }
  | { readonly is: 'did'; readonly event: EventPattern; readonly times: ConditionValuePattern }
  /** At least one client request of the run matches `facts`. */
  | { readonly is: 'request'; readonly facts: ConditionValuePattern }
  /** This property has been violated. */
  | { readonly is: 'broken'; readonly property: string }
  | { readonly is: 'any'; readonly of: readonly LessonCondition[] }
  | { readonly is: 'not'; readonly of: LessonCondition };

/** A condition on the state of a run, used for a lesson's answers and goals. It holds if all its clauses hold. */
export type LessonCondition = readonly LessonConditionClause[];

/** A number in a lesson: either a constant, or a description of how to measure it at some moment of a run. */
export type ConstantOrRunMeasurement =
  | { readonly is: 'number'; readonly number: number }
  /** A field of a node, given as a path such as `["nextIndex", "S3"]`. */
  | { readonly is: 'field'; readonly node: NodeId; readonly path: readonly string[] }
  /** The number of nodes that match `facts`. */
  | { readonly is: 'nodes'; readonly facts: ConditionValuePattern }
  /** The number of client requests in the run that match `facts`. */
  | { readonly is: 'requests'; readonly facts: ConditionValuePattern }
  /** The number of matching events since the step began. */
  | { readonly is: 'times'; readonly event: EventPattern };

/** The facts about a node that a lesson's conditions can test. For a node that is down, they are taken from its disk. */
export interface NodeStateForConditions {
  readonly up: boolean;
  readonly paused: boolean;
  readonly role: Role;
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  /** The number of votes that the node was granted in its election. */
  readonly votes: number;
  /** The terms of the node's log entries, not including compacted ones. */
  readonly log: readonly Term[];
  /** The term of each entry in the node's log, by index. */
  readonly entries: Readonly<Record<LogIndex, Term>>;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The index of the last applied entry with a client's write, or the snapshot's index if the log has none. */
  readonly lastAppliedWrite: LogIndex;
  readonly durableIndex: LogIndex;
  readonly snapshotIndex: LogIndex;
  /** The node's key-value dictionary. */
  readonly state: Readonly<Record<string, DictValue>>;
  /** The voters of the node's active configuration. In a joint configuration, `votersOutgoing` are the old ones. */
  readonly voters: readonly NodeId[];
  readonly votersOutgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly nextIndex: Readonly<Record<NodeId, LogIndex>>;
  readonly matchIndex: Readonly<Record<NodeId, LogIndex>>;
}
