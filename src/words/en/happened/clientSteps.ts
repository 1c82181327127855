/** What a client did by itself. P8, T6.3 */
import { unreachable } from '../../../base/assert.ts';
import type { ClientStep } from '../../../trace/client.ts';
import { say } from '../../text.ts';
import { asks } from '../clientAsks.ts';
import { clip, node } from '../nouns.ts';
import { replyReason } from '../reasons.ts';
import { because, type EventSentence, tell } from './eventSentences.ts';

export function clientStep({ client, did, node: id, attempt, reply, asks: asked, known }: ClientStep): EventSentence {
  const what = clip(asks(asked));
  switch (did) {
    case 'sends':
      return attempt === 1
        ? because(say`${client} asks ${node(id)}`, what)
        : because(say`${client} asks again, now ${node(id)}`, `${what} (try ${attempt})`);
    case 'loses':
      return because(say`${client} asks ${node(id)}`, `${what}, but the request is lost`);
    case 'timesOut':
      return tell(say`${client} has no answer to “${what}” from ${node(id)} and will try another node`);
    case 'hears': {
      const heard = say`${client} hears from ${node(id)}`;
      if (reply?.status === 'ok') return because(heard, `“${what}” is done`);
      const leader = reply?.status === 'refused' && reply.leader !== id ? reply.leader : null;
      const next =
        leader === null
          ? 'It will ask another node'
          : known
            ? say`It was sent to ${node(leader)} before, and will ask another node`
            : say`It asks ${node(leader)} next`;
      return because(heard, say`${reply === null || reply.reason === null ? 'no' : replyReason(reply.reason)}. ${next}`);
    }
    default:
      return unreachable(did);
  }
}
