/** "Would a shorter timeout do?": the question of the election timeout, filled in with what a cluster's logs show. */
import { questionDocuments } from '../../experiments/askLibrary.ts';
import type { AskSettingName } from '../../experiments/askSettings.ts';
import type { FlagSystem } from '../../experiments/systems.ts';
import type { LeaderReport, LoggedProgram, LossCause } from '../../importers/why/leaderReport.ts';
import type { Json } from '../../trace/scenario.ts';
import { type Asking, askingOf, FIRST_QUESTION, type ValueOrigin } from './asking.ts';

export interface LogQuestionWords {
  /** Under the column of the cluster's own timeout. */
  readonly timeout: string;
  /** What these logs can't tell. It stands first among what the model leaves out. */
  readonly caveat: string;
}

const SYSTEMS: Partial<Record<LoggedProgram, FlagSystem>> = {
  etcd: 'etcd',
  consul: 'Consul',
  vault: 'Vault',
  nomad: 'Nomad',
  tikv: 'TiKV',
};
/** A leader that was lost like this stood still for about a timeout at least, whatever the lines have measured. */
const STALLING: ReadonlySet<LossCause> = new Set(['disk', 'cpu', 'stalled', 'blocked']);
/** One data centre, and disks that are in order. */
const ASSUMED = { roundTripMs: 2, writeMs: [1, 10], stallMs: 100 } as const;

export function askOfLogs({ members, electionTimeout, changes, timing, program }: LeaderReport, words: LogQuestionWords): Asking {
  const usual = questionDocuments[FIRST_QUESTION] as { readonly vary: { readonly timeoutMs: number[] }; readonly leavesOut: string[] };
  const timeoutMs = Math.min(120_000, Math.max(1, Math.round(electionTimeout.ms)));
  const document: Json = {
    ...usual,
    vary: { timeoutMs: [...new Set([...usual.vary.timeoutMs, timeoutMs])].sort((a, b) => a - b) },
    usual: { label: words.timeout, timeoutMs },
    // The first of the usual ones says what a stall is, and so does the caveat.
    leavesOut: [words.caveat, ...usual.leavesOut.slice(1)],
  };
  const asking = askingOf(document);
  const hasStalled = changes.some(({ cause, wanted }) => !wanted && STALLING.has(cause));
  const stallMs = Math.max(timing.longestStallMs ?? 0, hasStalled ? timeoutMs : 0);
  const logged: Partial<Record<AskSettingName, number | null>> = {
    // Fewer than three are most likely the logs of some nodes only.
    nodes: members.length >= 3 ? members.length : null,
    roundTripMs: timing.quickestVoteMs,
    stallMs: stallMs > ASSUMED.stallMs ? stallMs : null,
  };
  const values: Record<string, unknown> = { ...ASSUMED };
  const origins: Partial<Record<AskSettingName, ValueOrigin>> = {};
  for (const field of asking.question.fields) {
    const value = logged[field.name] ?? null;
    if (value !== null && 'range' in field) values[field.name] = Math.min(field.range.high, Math.max(field.range.low, Math.ceil(value)));
    origins[field.name] = value === null ? 'assumed' : 'logs';
  }
  const system = SYSTEMS[program];
  return { ...asking, values, origins, ...(system && { system }) };
}
