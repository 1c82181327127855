// Defines a scenario in the form that the runner executes: validated, with defaults filled in and node ids checked. Also defines
// the reasons why a step can fail or have no effect.

import type { RequestFailureReason } from '../raft/failureReasons.ts';
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { CommandRefusal, RunCommand, ReachedRunLimit } from '../trace/command.ts';
import type { MessageId, VirtualMs } from '../trace/ids.ts';
import type { RunSetup } from '../trace/run.ts';
import type { Json, NodeReference } from '../trace/scenario.ts';
import type { ParsedStory } from '../trace/story.ts';
import type { BrokenAssumption, ViolationDetail } from '../trace/verdict.ts';
import type { JsonValueWithPath } from './decode/reader.ts';

/** An action that a scenario step can apply to messages in flight. */
export type InFlightMessageAction = 'deliver' | 'drop' | 'duplicate' | 'hold' | 'delay';

/** Selects the messages in flight that a scenario step acts on. A field that is null doesn't restrict the selection. */
export interface MessageFilter {
  readonly id: MessageId | null;
  readonly from: readonly NodeId[] | null;
  readonly to: readonly NodeId[] | null;
  readonly types: readonly string[] | null;
  readonly term: Term | null;
  /** True selects AppendEntries messages that carry entries; false selects all other messages. */
  readonly entries: boolean | null;
  readonly prevLogIndex: LogIndex | null;
  readonly round: number | null;
  readonly offset: number | null;
  /** Selects only the nth match, counting from 1. */
  readonly nth: number | null;
  /** Selects at most this many matches. */
  readonly count: number | null;
  /** Takes the matches newest first instead of oldest first. */
  readonly newest: boolean;
}

/** One step of a scenario, as chapters and messages count them. A `repeat` holds its steps unrolled. */
export type ScenarioStep = SingleStep | { readonly kind: 'repeat'; readonly steps: readonly SingleStep[] };

/** A step other than `repeat`. */
export type SingleStep = ScenarioAction & {
  /** In manual mode, the virtual time at which the step happens. Defaults to the current time. */
  readonly at?: VirtualMs;
  /** The step as written, if it has a `{"who": …}`. Its action has placeholders for those nodes until `resolveStep` is applied. */
  readonly source?: JsonValueWithPath;
  readonly repetition?: StepRepetition;
};

/** Where a step inside a `repeat` is in the document, and the round of each `repeat` around it, outermost first. */
export interface StepRepetition {
  readonly path: string;
  readonly rounds: readonly number[];
}

export function unrolled(step: ScenarioStep): readonly SingleStep[] {
  return step.kind === 'repeat' ? step.steps : [step];
}

/** What an `expect` or `until` step asks for. */
export interface Expectation {
  /** A part of the state, which may contain matchers. */
  readonly partial: Readonly<Record<string, Json>>;
  readonly node?: { readonly id: NodeId; readonly partial: Json };
  readonly everyNode?: Json;
  readonly agree?: readonly NodeId[];
  readonly violated?: readonly string[];
}

export type UntilAction = { readonly kind: 'until'; readonly withinMs: number } & Expectation;

export type ScenarioAction =
  | SimulationAction
  | ({ readonly kind: 'expect' } & Expectation)
  | UntilAction
  | { readonly kind: 'let'; readonly names: readonly (readonly [name: string, node: NodeId])[] };

/** An action that needs only a simulation, without checkers or earlier steps. */
export type SimulationAction =
  | { readonly kind: 'command'; readonly command: RunCommand }
  | {
      readonly kind: 'messages';
      readonly action: InFlightMessageAction;
      readonly filter: MessageFilter;
      /** The delay in ms for the action `delay`; 0 for the other actions. */
      readonly byMs: number;
    }
  | { readonly kind: 'settle' }
  | { readonly kind: 'quiesce' }
  | { readonly kind: 'run'; readonly byMs: number }
  /** Runs exactly `count` events, then advances virtual time to `until`, if given. */
  | { readonly kind: 'runEvents'; readonly count: number; readonly until: VirtualMs | null };

/** A validated scenario: the starting configuration of a run, the steps to perform, and the narration that goes with them. */
export interface Scenario {
  readonly name: string | null;
  readonly description: string | null;
  readonly setup: RunSetup;
  /** If true, events that are due wait until a step runs them. Otherwise they run automatically after each step. */
  readonly exact: boolean;
  readonly steps: readonly ScenarioStep[];
  readonly story: ParsedStory;
}

// Why a step failed or had no effect, as data, and the interface that turns such reasons into text.

/** The reason why a scenario step had no effect: its command was refused, or it found no message or node to act on. */
export type IneffectiveStepReason = CommandRefusal | { readonly kind: 'noMessageMatches' } | UnresolvedReference;

/** A `{"who": …}` stands for no node, or for one that makes its step invalid, such as a link from a node to itself. */
export type UnresolvedReference =
  | { readonly kind: 'noNodeMatches'; readonly reference: NodeReference }
  | { readonly kind: 'nodesConflict'; readonly defect: string };

/** The reason why a scenario step failed. */
export type StepFailureReason =
  /** The nodes' code lacks the feature. The run continues without the step. */
  | { readonly kind: 'unsupported'; readonly refusal: CommandRefusal }
  /** An `expect` or `until` refers to a node that isn't there. The run continues; the failures below end it. */
  | { readonly kind: 'notChecked'; readonly reason: UnresolvedReference }
  | { readonly kind: 'fewerEvents'; readonly done: number; readonly count: number }
  /** Time can't advance to `until` after `count` events: it is already `now`, which is later, or another event is due at `next`. */
  | {
      readonly kind: 'cannotWait';
      readonly until: VirtualMs;
      readonly count: number;
      readonly now: VirtualMs;
      readonly next: VirtualMs | null;
    }
  | { readonly kind: 'tooManyEvents'; readonly most: number }
  | { readonly kind: 'limit'; readonly limit: ReachedRunLimit };

/**
 * Turns structured failure reasons into the English text that appears in a scenario's state, where `expect` steps compare it.
 * This folder may not import `i18n`, so whoever runs a scenario passes an implementation in.
 */
export interface FailureReasonFormatter {
  reply(reason: RequestFailureReason): string;
  idle(reason: IneffectiveStepReason): string;
  violation(detail: ViolationDetail, brokenAssumptions?: readonly BrokenAssumption[]): string;
}

/** A `FailureReasonFormatter` that returns only each reason's `kind`, for callers that don't need the text. */
export const minimalFailureReasonFormatter: FailureReasonFormatter = {
  reply: ({ kind }) => kind,
  idle: ({ kind }) => kind,
  violation: ({ kind }) => kind,
};

export function isAssertion(step: SingleStep): step is Extract<SingleStep, { kind: 'expect' | 'until' }> {
  return step.kind === 'expect' || step.kind === 'until';
}
