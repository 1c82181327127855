// Counts a run's metrics (elections, messages, time without a leader and so on) incrementally, so that the trace never has to be
// scanned again.

import type { Mutable } from '../../base/typeLevel.ts';
import type { RuleId } from '../../raft/ruleDescriptions.ts';
import type { Term } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { ruleFiredByNote, type RuleFiringStats, type FiringStatsByRule } from '../../trace/ruleFirings.ts';
import type { RunMetrics } from '../contract/comparison.ts';
import type { TermColorSlots } from '../facts/termColorSlots.ts';
import { initialTermColorSlots, assignTermColor } from '../facts/assignTermColors.ts';
import { isMajority, computeLeadership } from '../../trace/whoLeads.ts';
import { leaderDetectionInputOf } from '../../simulation/leadershipInput.ts';
import { noUserActions } from './userActionTracker.ts';

/**
 * Accumulates metrics, counts of how often each Raft rule decided something, and the colours assigned to terms from the events of
 * one run. Each checkpoint stores a clone.
 */
export class RunMetricsCounter {
  /** What has become of the user's latest actions. `monitorSimulation` updates it, because that needs the checker too. */
  userActions = noUserActions;
  readonly #firings = new Map<RuleId, Mutable<RuleFiringStats>>();
  #elections = 0;
  #leaders = 0;
  #messages = 0;
  #refusals = 0;
  #rollbacks = 0;
  #refusedWrites = 0;
  #highestLeaderTerm: Term = 0;
  #coloredTerms: TermColorSlots | null = null;
  #leaderlessMs: VirtualMs = 0;
  /** Start of the current period without a leader that a majority follows. Null while there is such a leader. */
  #leaderlessSince: VirtualMs | null = 0;
  /** Time of the last node error or command, not counting client writes. */
  #disturbedAt: VirtualMs = 0;
  #lastTime: VirtualMs = 0;
  #eventsInInstant = 0;
  #commands = 0;

  /** Counts one event. `simulation` is the state after that event. */
  add(event: TraceEvent, simulation: Simulation): void {
    const { time, kind, sent, notes } = event;
    // Requests from automatic clients look like command events but aren't recorded commands, so go by the simulation's command count.
    const { commandsDone } = simulation;
    const isCommand = commandsDone !== this.#commands;
    this.#commands = commandsDone;
    this.#eventsInInstant = isCommand ? 0 : time === this.#lastTime ? this.#eventsInInstant + 1 : 1;
    this.#lastTime = time;
    // Delivering, delaying or holding a message takes it off the network and puts it back, which sends nothing.
    if (event.removed.length === 0) this.#messages += sent.length;
    for (const { request, status } of event.replies) {
      if (status === 'refused' && simulation.requests[request - 1]?.op === 'propose') this.#refusedWrites += 1;
    }
    // Leadership can only change through commands, errors and certain notes, so most events skip the leader check.
    const disturbed = (kind === 'command' && event.command?.type !== 'propose') || event.error !== null;
    if (disturbed) this.#disturbedAt = time;
    let mayChangeLeader = disturbed;
    for (const note of notes) {
      this.#countFiring(ruleFiredByNote(note, event), event);
      switch (note.what) {
        case 'electionStarted':
          this.#elections += 1;
          mayChangeLeader = true;
          break;
        case 'becameLeader':
          this.#leaders += 1;
          this.#highestLeaderTerm = Math.max(this.#highestLeaderTerm, note.values.term);
          this.#coloredTerms = assignTermColor(this.coloredTerms(simulation), note.values.term);
          mayChangeLeader = true;
          break;
        case 'appendRefused':
          this.#refusals += 1;
          break;
        case 'rolledBack':
          this.#rollbacks += 1;
          break;
        case 'steppedDown':
        case 'quorumLost':
        case 'preVoteStarted':
        case 'leaderKnown':
        case 'configInForce':
        case 'configReverted':
          mayChangeLeader = true;
          break;
        default:
          break;
      }
    }
    if (mayChangeLeader) this.#trackLeaderlessTime(time, simulation);
  }

  /** Returns how many events have happened at exactly virtual time `now` since the last command. */
  eventsInInstant(now: VirtualMs): number {
    return now === this.#lastTime ? this.#eventsInInstant : 0;
  }

  /**
   * The time since which the cluster has been both leaderless and undisturbed by commands or node errors. Null if a majority
   * follows a leader.
   */
  get leaderlessSince(): VirtualMs | null {
    return this.#leaderlessSince === null ? null : Math.max(this.#leaderlessSince, this.#disturbedAt);
  }

  /** The highest term in which a leader was elected. */
  get highestLeaderTerm(): Term {
    return this.#highestLeaderTerm;
  }

  /** Returns the current assignment of colours to terms. */
  coloredTerms({ setup }: Simulation): TermColorSlots {
    return (this.#coloredTerms ??= initialTermColorSlots(setup.cluster));
  }

  /** Returns the metrics at virtual time `now`, assuming that no event has happened since the last one added. */
  metricsAt(now: VirtualMs): RunMetrics {
    const open = this.#leaderlessSince === null ? 0 : Math.max(0, now - this.#leaderlessSince);
    return {
      elections: this.#elections,
      leaders: this.#leaders,
      messages: this.#messages,
      refusals: this.#refusals,
      rollbacks: this.#rollbacks,
      refusedWrites: this.#refusedWrites,
      leaderlessMs: this.#leaderlessMs + open,
    };
  }

  /** For each rule that has decided something, how often it did and when it last did. */
  get firings(): FiringStatsByRule {
    return Object.fromEntries([...this.#firings].map(([rule, firing]) => [rule, { ...firing }]));
  }

  clone(): RunMetricsCounter {
    const copy = new RunMetricsCounter();
    for (const [rule, firing] of this.#firings) copy.#firings.set(rule, { ...firing });
    copy.userActions = this.userActions;
    copy.#elections = this.#elections;
    copy.#leaders = this.#leaders;
    copy.#messages = this.#messages;
    copy.#refusals = this.#refusals;
    copy.#rollbacks = this.#rollbacks;
    copy.#refusedWrites = this.#refusedWrites;
    copy.#coloredTerms = this.#coloredTerms;
    copy.#highestLeaderTerm = this.#highestLeaderTerm;
    copy.#leaderlessMs = this.#leaderlessMs;
    copy.#leaderlessSince = this.#leaderlessSince;
    copy.#disturbedAt = this.#disturbedAt;
    copy.#lastTime = this.#lastTime;
    copy.#eventsInInstant = this.#eventsInInstant;
    copy.#commands = this.#commands;
    return copy;
  }

  #countFiring(rule: RuleId | null, { id, time }: TraceEvent): void {
    if (rule === null) return;
    const known = this.#firings.get(rule);
    if (known === undefined) this.#firings.set(rule, { times: 1, event: id, time });
    else if (known.event !== id) {
      known.times += 1;
      known.event = id;
      known.time = time;
    }
  }

  #trackLeaderlessTime(time: VirtualMs, simulation: Simulation): void {
    const hasLeader = hasFollowedLeader(simulation);
    if (hasLeader && this.#leaderlessSince !== null) {
      this.#leaderlessMs += time - this.#leaderlessSince;
      this.#leaderlessSince = null;
    } else if (!hasLeader) this.#leaderlessSince ??= time;
  }
}

/** Returns whether a majority can communicate with the leader and recognises it as leader (paper §5.2, §6). */
function hasFollowedLeader(simulation: Simulation): boolean {
  const now = leaderDetectionInputOf(simulation);
  const { leader, blockedBy } = computeLeadership(now);
  if (leader === null || blockedBy !== null) return false;
  const { id, currentTerm, config } = leader;
  const followers = simulation.observed.filter(
    ({ status, node }) => status === 'up' && node?.leaderId === id && node.currentTerm === currentTerm,
  );
  return isMajority(now, config, [id, ...followers.map((each) => each.id)]);
}
