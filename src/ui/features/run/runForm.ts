/** The new-run form as the user types it: everything a string or a switch, so that half-typed numbers can stand. */
import { firstRun } from '../../../session/page/firstRun.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { TextRange } from '../../state/formRemarks.ts';
import { draftOf, type OptionDraft, type OptionKey } from '../../state/optionDraft.ts';

/** What the timing presets set together. All in ms. */
export interface Timing {
  readonly election: TextRange;
  readonly heartbeat: string;
  readonly latency: TextRange;
  readonly fsync: TextRange;
}

export interface RunForm extends Timing {
  readonly size: string;
  readonly seed: string;
  /** Percent. */
  readonly loss: string;
  /** Percent. */
  readonly duplicate: string;
  readonly reorder: boolean;
  /** The options of the book. */
  readonly options: OptionDraft;
  /** Bugs of the zoo that are switched on, by name. */
  readonly bugs: readonly string[];
}

export type RunField = Exclude<keyof RunForm, 'options' | 'bugs'> | OptionKey;

const range = ([low, high]: readonly [number, number]): TextRange => ({ low: String(low), high: String(high) });
const percent = (probability: number): string => String(Math.round(probability * 10_000) / 100);

/** Where a new run begins: as the page's first, by the paper's rules; or like the run at hand. */
export type RunBasis = 'defaults' | 'present';

/** The form to begin with. A bug is switched on by hand each time, so that nobody takes it along unaware. */
export function formFrom(beginning: RunBasis, present: RunSetup): RunForm {
  return { ...formOfSetup(beginning === 'present' ? present : firstRun), bugs: [] };
}

/** The form filled in with the settings of a run. Its history isn't part of a new run. */
export function formOfSetup({ seed, cluster, network, disk }: RunSetup): RunForm {
  const { options } = cluster;
  return {
    size: String(Math.min(9, cluster.nodes.length)),
    seed: String(seed),
    election: range(options.electionTimeoutMs),
    heartbeat: String(options.heartbeatMs),
    latency: range(network.latencyMs),
    fsync: range(disk.fsyncMs),
    loss: percent(network.loss),
    duplicate: percent(network.duplicate),
    reorder: network.reorder,
    options: draftOf(options),
    bugs: cluster.bugs,
  };
}

/** How many settings differ from the defaults, apart from the number of nodes. They may be folded away, and mustn't come as a surprise. */
export function changedSettings(form: RunForm): number {
  const settings = ({ options, ...rest }: RunForm): Record<string, unknown> => ({ ...rest, ...options, size: null });
  const usual = settings(formOfSetup(firstRun));
  return Object.entries(settings(form)).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(usual[name])).length;
}
