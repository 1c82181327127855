/** A leader's log as a beginner cares about it: what has happened to the last value that was written. */
import type { LogIndex } from '../../../raft/types.ts';
import type { Frame } from '../../contract/frame.ts';
import { committedIndex, isSound, newestLeader, votesNeeded } from '../clusterFacts.ts';

export type PlainLog =
  /** The log has no command yet. */
  | { readonly kind: 'elected' }
  /** `copying`: `needed` of the `voters` have to save it. `inherited`: it's committed, and an earlier leader took it. */
  | {
      readonly kind: 'copying' | 'committed' | 'inherited';
      readonly index: LogIndex;
      readonly key: string;
      readonly value: string;
      readonly needed: number;
      readonly voters: number;
    };

/** Null: it isn't as simple as that. */
export function plainLog(frame: Frame): PlainLog | null {
  const leader = newestLeader(frame);
  if (leader === null || !isSound(frame)) return null;
  const { config, currentTerm } = leader;
  const voters = config.voters.length;
  if (voters < 2 || config.votersOutgoing.length > 0) return null;
  const last = leader.entries.findLast(({ command }) => command !== null);
  if (last === undefined) return leader.snapshotIndex === 0 ? { kind: 'elected' } : null;
  if (last.command === null || !('set' in last.command)) return null;
  const [key, value] = last.command.set;
  const write = { index: last.index, key, value, voters, needed: votesNeeded(config, frame) };
  if (last.index <= committedIndex(frame)) return { kind: last.term === currentTerm ? 'committed' : 'inherited', ...write };
  // Copies alone don't commit an entry from an earlier term. P5.4.2
  return last.term === currentTerm ? { kind: 'copying', ...write } : null;
}
