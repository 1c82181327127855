/** Checks the replies that clients received against the log on which all nodes finally agree (paper §8). */
import { applyEntry } from '../raft/replicatedState.ts';
import { paperRules } from '../raft/rules.ts';
import type { Command } from '../raft/types.ts';
import type { CheckedRun } from './checkedRun.ts';

/** Returns the value that identifies a command within its run. Null if the command has no such value. */
function uniqueValueOf(command: Command): string | null {
  if (command === null || 'delete' in command || 'config' in command || 'read' in command) return null;
  const value = 'set' in command ? command.set[1] : 'cas' in command ? command.cas[2] : command.append[1];
  // Only the fuzzer's own values (`v1`, `v2`, …) qualify. Automatic clients resend their commands.
  return value.startsWith('v') ? value : null;
}

/**
 * Reports a request that is still pending, or whose reply contradicts the final log. A command that got `ok` must be in the log
 * exactly once, with the result that applying the log gives. A command that was `refused` must not be in the log.
 *
 * Two cases are left to the invariant checkers: a compacted log, which no longer shows all its entries, and commands in a client
 * session, which may be in the log more than once.
 */
export function checkRepliesAgainstLog(run: CheckedRun): void {
  const { observed, requests } = run.simulation;
  const [leader] = observed.flatMap(({ node }) => (node?.role === 'leader' ? [node] : []));
  const isUncompacted = leader !== undefined && leader.log.snapshotIndex === 0;
  const entries = leader?.log.entries ?? [];
  const { options } = run.simulation.setup.cluster;
  const machine = { node: { dict: new Map(), sessions: new Map(), options }, rules: paperRules, notes: null };
  const results = new Map<string, { result: unknown; times: number }>();
  for (const entry of entries) {
    const { result } = applyEntry(machine, entry);
    const uniqueValue = uniqueValueOf(entry.command);
    if (uniqueValue !== null) results.set(uniqueValue, { result, times: (results.get(uniqueValue)?.times ?? 0) + 1 });
  }
  for (const request of requests) {
    const { id, status, result } = request;
    if (status === 'pending') return run.report({ kind: 'unanswered', request: id });
    if (request.op !== 'propose' || request.command?.client !== undefined || !isUncompacted) continue;
    const uniqueValue = uniqueValueOf(request.command);
    if (uniqueValue === null) continue;
    const applied = results.get(uniqueValue);
    if (status === 'ok' && applied?.times !== 1) {
      return run.report({ kind: 'misled', request: id, told: 'ok', times: applied?.times ?? 0 });
    }
    if (status === 'ok' && applied?.result !== result) {
      return run.report({ kind: 'wrongResult', request: id, told: String(result), right: String(applied?.result) });
    }
    if (status === 'refused' && applied !== undefined) {
      return run.report({ kind: 'misled', request: id, told: 'refused', times: applied.times });
    }
  }
}
