// Defines a scenario in the form that the runner executes: validated, with defaults filled in and node ids checked. Also defines
// the reasons why a step can fail or have no effect.

import type { RequestFailureReason } from '../raft/failureReasons.ts';
import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { CommandRefusal, RunCommand, ReachedRunLimit } from '../trace/command.ts';
import type { MessageId, VirtualMs } from '../trace/ids.ts';
import type { RunSetup } from '../trace/run.ts';
import type { Json, ParsedStory } from '../trace/scenario.ts';
import type { ViolationDetail } from '../trace/verdict.ts';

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

/**
 * One step of a scenario: an action and, in manual network mode, optionally the virtual time `at` at which it happens. Without
 * `at`, the step happens at the current time.
 */
export type ScenarioStep = { readonly at?: VirtualMs } & ScenarioAction;

export type ScenarioAction =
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
  | { readonly kind: 'runEvents'; readonly count: number; readonly until: VirtualMs | null }
  | { readonly kind: 'expect'; readonly partial: Json };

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

/** The reason why a scenario step had no effect: its command was refused, or no message matched its filter. */
export type IneffectiveStepReason = CommandRefusal | { readonly kind: 'noMessageMatches' };

/** The reason why a scenario step failed. */
export type StepFailureReason =
  /** The nodes' code lacks the feature. The run continues without the step; every other failure ends it. */
  | { readonly kind: 'unsupported'; readonly refusal: CommandRefusal }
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
  violation(detail: ViolationDetail): string;
}

/** A `FailureReasonFormatter` that returns only each reason's `kind`, for callers that don't need the text. */
export const minimalFailureReasonFormatter: FailureReasonFormatter = {
  reply: ({ kind }) => kind,
  idle: ({ kind }) => kind,
  violation: ({ kind }) => kind,
};
