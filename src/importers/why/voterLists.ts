/**
 * Looks up who could vote at some time, from the configurations that etcd, MongoDB or a program logs. Each member has its own
 * history, because an etcd that starts replays every configuration that the cluster has had.
 */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { LogTimeMs } from '../timestamps.ts';

/** For this long after a start, a member may be replaying the membership changes in its log. */
export const REPLAY_MS = 10_000;

/** The voters of a configuration to which the member `by` switched. Learners aren't voters. */
export interface VoterList {
  readonly by: string;
  readonly at: LogTimeMs;
  readonly voters: readonly string[];
}

export class VoterLists {
  readonly #byMember: ReadonlyMap<string, readonly VoterList[]>;

  constructor(lists: readonly VoterList[]) {
    this.#byMember = Map.groupBy(
      lists.toSorted((a, b) => a.at - b.at),
      ({ by }) => by,
    );
  }

  /** Returns the voters that a member had last logged at `time`, or undefined if it had logged none. */
  knownTo(member: string, time: LogTimeMs): readonly string[] | undefined {
    const lists = this.#byMember.get(member);
    const voters = lists?.[partitionPoint(lists, ({ at }) => at <= time) - 1]?.voters;
    return voters?.length === 0 ? undefined : voters;
  }

  /** Returns whether a member's configuration went from several voters to one between two times. */
  shrinksToOne(member: string, from: LogTimeMs, to: LogTimeMs): boolean {
    const lists = this.#byMember.get(member) ?? [];
    return lists.some(({ at, voters }, i) => from <= at && at <= to && voters.length === 1 && (lists[i - 1]?.voters.length ?? 0) > 1);
  }

  /** Returns whether a member's own configuration leaves it out. Its election timer then never fires. */
  isNonVoter(member: string, time: LogTimeMs): boolean {
    return this.knownTo(member, time)?.includes(member) === false;
  }
}
