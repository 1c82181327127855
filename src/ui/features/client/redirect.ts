/** Following a redirect: a refused request goes on to the leader that was named. P8 */
import type { ClientRequest, NodeId } from '../../../raft/types.ts';
import type { Cluster } from '../../../session/contract/cluster.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { commandOf } from '../../../trace/request.ts';
import { answerTo } from '../../state/askCluster.ts';
import { bringPart } from '../../state/calmParts.ts';

// Two nodes that each take the other for the leader must not play ball for ever.
const MOST_HOPS = 4;

/** Asks `to`, and as long as `follows` says so whoever it names instead. */
export async function sendOn(cluster: Cluster, to: NodeId, asked: ClientRequest, follows: () => boolean): Promise<void> {
  bringPart('logs');
  let next: NodeId | null = to;
  for (let hops = 0; next !== null && hops <= MOST_HOPS; hops += 1) {
    const result = await cluster.command(commandOf(asked, next));
    const answer = result === null ? null : await answerTo(cluster, result);
    next = answer !== null && follows() ? leaderNamedIn(answer) : null;
  }
}

function leaderNamedIn({ status, leader, to }: RequestRecord): NodeId | null {
  return status === 'refused' && leader !== to ? leader : null;
}
