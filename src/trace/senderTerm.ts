/** Works out the term of a message's sender, for display. It isn't part of the Raft core, which the page doesn't load. */
import type { Term } from '../raft/types.ts';
import type { Message } from '../raft/messages.ts';

/** Returns the term that the sender was in. That is the message's term, except for a PreVote, which carries the next term (thesis §9.6). */
export function senderTerm(message: Message): Term {
  return message.type === 'PreVote' ? message.term - 1 : message.term;
}
