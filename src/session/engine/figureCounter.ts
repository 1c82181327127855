// Counts a run's figures event by event, so that no trace has to be gone through again.

import type { Mutable } from '../../base/typeLevel.ts';
import { rulesWith } from '../../bugs/registry.ts';
import type { RuleId } from '../../raft/ruleBook.ts';
import { paperRules } from '../../raft/rules.ts';
import type { Configuration, Term } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ObservedNode, TraceEvent } from '../../trace/event.ts';
import { NODES_MAX } from '../../trace/inputLimits.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { firedBy, type Firing, type Firings } from '../../trace/reasonRanks.ts';
import type { Figures } from '../contract/comparing.ts';
import { colouredAtStart, type ColouredTerms, withLeader } from '../facts/colouredTerms.ts';
import { isMajority, leadershipOf, type LedCluster, type Ranked } from '../facts/whoLeads.ts';

export class FigureCounter {
  readonly #firings = new Map<RuleId, Mutable<Firing>>();
  #elections = 0;
  #leaders = 0;
  #messages = 0;
  #refusals = 0;
  #rollbacks = 0;
  #ledTerm: Term = 0;
  #coloured: ColouredTerms | null = null;
  #leaderlessMs: VirtualMs = 0;
  /** Since when nobody has led a majority; null: somebody does. */
  #leaderlessSince: VirtualMs | null = 0;
  /** When somebody last changed what nodes can do. */
  #touchedAt: VirtualMs = 0;
  #lastTime: VirtualMs = 0;
  #inInstant = 0;
  #commands = 0;

  /** Takes in one event; `simulation` is the cluster after it. */
  add(event: TraceEvent, simulation: Simulation): void {
    const { time, kind, sent, notes } = event;
    // What acting clients ask looks like a command and is none of the run's.
    const { commandsDone } = simulation;
    const isCommand = commandsDone !== this.#commands;
    this.#commands = commandsDone;
    this.#inInstant = isCommand ? 0 : time === this.#lastTime ? this.#inInstant + 1 : 1;
    this.#lastTime = time;
    this.#messages += sent.length;
    // Who follows whom changes by what a step gives a reason for, and by commands: most events needn't be looked at.
    const touched = (kind === 'command' && event.command?.type !== 'propose') || event.error !== null;
    if (touched) this.#touchedAt = time;
    let mayMatter = touched;
    for (const note of notes) {
      this.#fire(firedBy(note), event);
      switch (note.what) {
        case 'electionStarted':
          this.#elections += 1;
          mayMatter = true;
          break;
        case 'becameLeader':
          this.#leaders += 1;
          this.#ledTerm = Math.max(this.#ledTerm, note.values.term);
          this.#coloured = withLeader(this.coloured(simulation), note.values.term);
          mayMatter = true;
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
          mayMatter = true;
          break;
        default:
          break;
      }
    }
    if (mayMatter) this.#watchLeader(time, simulation);
  }

  /** Events in the instant of the last event, since the last command in it. */
  inInstant(now: VirtualMs): number {
    return now === this.#lastTime ? this.#inInstant : 0;
  }

  /** Since when nobody has led a majority, with nobody touching the cluster meanwhile; null: somebody leads. */
  get leaderlessSince(): VirtualMs | null {
    return this.#leaderlessSince === null ? null : Math.max(this.#leaderlessSince, this.#touchedAt);
  }

  /** The highest term in which a leader was elected. */
  get ledTerm(): Term {
    return this.#ledTerm;
  }

  /** Which terms have a colour. */
  coloured({ setup }: Simulation): ColouredTerms {
    return (this.#coloured ??= colouredAtStart(setup.cluster));
  }

  /** The figures at virtual time `now`, with no event since the last one taken in. */
  figures(now: VirtualMs): Figures {
    const open = this.#leaderlessSince === null ? 0 : Math.max(0, now - this.#leaderlessSince);
    return {
      elections: this.#elections,
      leaders: this.#leaders,
      messages: this.#messages,
      refusals: this.#refusals,
      rollbacks: this.#rollbacks,
      leaderlessMs: this.#leaderlessMs + open,
    };
  }

  /** Of each rule that has decided something: how often, and when last. */
  get firings(): Firings {
    return Object.fromEntries([...this.#firings].map(([rule, firing]) => [rule, { ...firing }]));
  }

  clone(): FigureCounter {
    const copy = new FigureCounter();
    for (const [rule, firing] of this.#firings) copy.#firings.set(rule, { ...firing });
    copy.#elections = this.#elections;
    copy.#leaders = this.#leaders;
    copy.#messages = this.#messages;
    copy.#refusals = this.#refusals;
    copy.#rollbacks = this.#rollbacks;
    copy.#coloured = this.#coloured;
    copy.#ledTerm = this.#ledTerm;
    copy.#leaderlessMs = this.#leaderlessMs;
    copy.#leaderlessSince = this.#leaderlessSince;
    copy.#touchedAt = this.#touchedAt;
    copy.#lastTime = this.#lastTime;
    copy.#inInstant = this.#inInstant;
    copy.#commands = this.#commands;
    return copy;
  }

  #fire(rule: RuleId | null, { id, time }: TraceEvent): void {
    if (rule === null) return;
    const known = this.#firings.get(rule);
    if (known === undefined) this.#firings.set(rule, { times: 1, event: id, time });
    else if (known.event !== id) {
      known.times += 1;
      known.event = id;
      known.time = time;
    }
  }

  #watchLeader(time: VirtualMs, simulation: Simulation): void {
    const led = isFollowed(simulation);
    if (led && this.#leaderlessSince !== null) {
      this.#leaderlessMs += time - this.#leaderlessSince;
      this.#leaderlessSince = null;
    } else if (!led) this.#leaderlessSince ??= time;
  }
}

/** Does a majority hear the leader, and know it as that? P5.2, P6 */
function isFollowed(simulation: Simulation): boolean {
  const now = ledNow(simulation);
  const { leader, hindrance } = leadershipOf(now);
  if (leader === null || hindrance !== null) return false;
  const { id, currentTerm, config } = leader;
  const followers = simulation.observed.filter(
    ({ status, node }) => status === 'up' && node?.leaderId === id && node.currentTerm === currentTerm,
  );
  return isMajority(now, config, [id, ...followers.map((each) => each.id)]);
}

// A running simulation as facts/whoLeads.ts looks at it, so that engine and screen give one answer to who leads.

/** Nobody asks a node that is down whom it would follow. */
const NO_CONFIG: Configuration = { voters: [], votersOutgoing: [], learners: [] };

/** A moment of a simulation, to be asked who leads and who is a majority. */
export function ledNow({ observed, conditions, setup }: Pick<Simulation, 'observed' | 'conditions' | 'setup'>): LedCluster {
  const enough = enoughFor(setup.cluster.bugs);
  return { nodes: observed.map(ranked), cuts: conditions.cuts, ...(enough === null ? null : { enough }) };
}

function ranked({ id, status, node, disk }: ObservedNode): Ranked {
  return {
    id,
    status,
    role: node?.role ?? 'follower',
    currentTerm: node?.currentTerm ?? disk.currentTerm,
    config: node?.config ?? NO_CONFIG,
  };
}

/** How many of so many voters nodes with these bugs take for a majority; null: as many as the paper. */
export function enoughFor(bugs: readonly string[]): number[] | null {
  const { quorumSize } = rulesWith(bugs);
  if (quorumSize === paperRules.quorumSize) return null;
  return Array.from({ length: NODES_MAX + 1 }, (_, voters) => quorumSize(voters));
}
