/** Chooses the suggestions that the default layout shows at the current moment: up to three actions to try, and one "why?" question. */
import type { NodeId } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { ClusterSelection } from '../contract/cluster.ts';
import type { Frame } from '../contract/frame.ts';
import { autoClientRequestIds } from '../contract/clientOperations.ts';
import { leadershipInFrame, currentLeader } from './clusterFacts.ts';
import { lastWriteStatus } from './headline/leaderFacts.ts';
import { candidatesAboveTerm, canWinElection } from './headline/electionFacts.ts';
import { planPartition } from './partitionShapes.ts';

/** An action that the page suggests to the user. `command` is null if the action needs a leader and there is none. */
export type SuggestedAction = { readonly command: RunCommand | null } & (
  | { readonly kind: 'write'; readonly key: string; readonly value: string }
  | { readonly kind: 'crash' | 'restart'; readonly node: NodeId | null }
  | { readonly kind: 'cut' | 'heal' }
);

/**
 * Returns the suggested actions in a fixed order: write a value, crash the leader, partition the network. While a fault is
 * active, its repair (restart or heal) takes its place.
 */
export function suggestActions(frame: Frame): SuggestedAction[] {
  const leader = currentLeader(frame)?.id ?? null;
  const down = frame.nodes.find(({ status }) => status === 'down')?.id;
  const [key, value] = nextWrite(frame);
  const actions: SuggestedAction[] = [
    { kind: 'write', key, value, command: leader === null ? null : { type: 'propose', to: leader, command: { set: [key, value] } } },
    down === undefined
      ? { kind: 'crash', node: leader, command: leader === null ? null : { type: 'crash', node: leader } }
      : { kind: 'restart', node: down, command: { type: 'restart', node: down } },
  ];
  if (frame.cuts.length > 0) return [...actions, { kind: 'heal', command: { type: 'heal', links: null } }];
  const halves = planPartition(frame, 'halves');
  return typeof halves === 'string' ? actions : [...actions, { kind: 'cut', command: halves.commands[0] ?? null }];
}

/**
 * Returns the key that the user wrote last and the next higher number as its value, so that successive writes look different in
 * the logs.
 */
function nextWrite({ requests, operations }: Frame): readonly [key: string, value: string] {
  const automatic = autoClientRequestIds(operations);
  const writes = requests.flatMap((request) =>
    !automatic.has(request.id) && request.op === 'propose' && request.command !== null && 'set' in request.command
      ? [request.command.set]
      : [],
  );
  const key = writes.at(-1)?.[0] ?? 'x';
  const numbers = writes.filter(([each, value]) => each === key && /^\d{1,9}$/.test(value)).map(([, value]) => Number(value));
  return [key, String(Math.max(0, ...numbers) + 1)];
}

/** A "why?" question that the page suggests, and the node or entry that it is about. */
export interface SuggestedWhyQuestion {
  /** The question's key, as returned by `whyQuestionKeyOf`. */
  readonly kind: 'thinksItLeads' | 'notElected' | 'waits' | 'committed' | 'leads' | 'down';
  readonly about: Extract<ClusterSelection, { readonly kind: 'node' | 'entry' }>;
  /** True if the question is about a candidate that cannot win. */
  readonly hopeless?: boolean;
  readonly write?: { readonly key: string; readonly value: string };
}

/**
 * Suggests a "Why?" question about the most surprising thing in the cluster, such as a stale leader or a candidate. Null if there
 * is no running leader and nothing else to ask about.
 */
export function suggestWhyQuestion(frame: Frame): SuggestedWhyQuestion | null {
  const { leader, replaced, old } = leadershipInFrame(frame);
  const of = ({ id }: { id: NodeId }) => ({ kind: 'node', node: id }) as const;
  const unaware = replaced.find(({ id, status }) => status === 'up' && old.has(id));
  if (unaware !== undefined) return { kind: 'thinksItLeads', about: of(unaware) };
  const [candidate] = candidatesAboveTerm(frame, leader?.currentTerm ?? 0).sort((a, b) => b.currentTerm - a.currentTerm);
  if (candidate !== undefined) return { kind: 'notElected', about: of(candidate), hopeless: !canWinElection(frame, candidate) };
  if (leader?.status !== 'up') {
    const down = frame.nodes.find(({ status }) => status === 'down');
    return down === undefined ? null : { kind: 'down', about: of(down) };
  }
  if (old.has(leader.id)) return { kind: 'thinksItLeads', about: of(leader) };
  const log = lastWriteStatus(frame);
  if (log?.kind !== 'copying' && log?.kind !== 'committed') return { kind: 'leads', about: of(leader) };
  return { kind: log.kind === 'copying' ? 'waits' : 'committed', about: { kind: 'entry', node: leader.id, index: log.index }, write: log };
}
