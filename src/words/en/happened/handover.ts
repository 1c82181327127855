/** Leadership transfer. T3.10 */
import type { NoteValues } from '../../../raft/notes.ts';
import { say } from '../../text.ts';
import { index, milliseconds, node, term } from '../nouns.ts';
import { because, compared, sentBy, tell, type Tellers } from './eventSentences.ts';

export const handover = {
  transferStarted: ({ target, matchIndex, lastLogIndex }, { who }) =>
    because(
      say`${who} begins to hand over to ${node(target)}`,
      matchIndex < lastLogIndex
        ? say`it takes no more commands, and ${node(target)} has confirmed only ${index(matchIndex)} of its ${lastLogIndex} entries`
        : say`it takes no more commands, and ${node(target)} has its whole log, up to ${index(lastLogIndex)}`,
      compared(matchIndex, lastLogIndex),
    ),
  timeoutNowSent: ({ target }, { who }) =>
    because(say`${who} tells ${node(target)} to start an election at once`, say`${node(target)} has all of ${who}’s log`),
  timeoutNowTaken: ({ leader, term: of }, { who }) =>
    because(say`${who} doesn’t wait for its election timer`, say`${node(leader)}, the leader of ${term(of)}, hands over to it`),
  timeoutNowIgnored: ({ leader, messageTerm, currentTerm, role }, place) => {
    const done = say`${place.who} ignores ${sentBy(leader, 'TimeoutNow', place)}`;
    if (messageTerm < currentTerm) {
      return because(
        done,
        say`the message is from ${term(messageTerm)}, and ${place.who} is in ${term(currentTerm)}`,
        compared(messageTerm, currentTerm),
      );
    }
    if (role === 'leader') return because(done, 'it already leads');
    return because(done, role === 'learner' ? 'it is a learner, and can’t lead' : 'it isn’t a voter in its own configuration');
  },
  transferDone: ({ target, term: of }, { who }) => because(say`${who} has handed over`, say`${node(target)} leads ${term(of)}`),
  transferGivenUp: ({ target, timeoutMs }, { who }) =>
    because(
      say`${who} gives up handing over to ${node(target)}`,
      say`as far as ${who} knows, ${node(target)} doesn’t lead after ${milliseconds(timeoutMs)}`,
    ),
  transferTargetLeft: ({ target }, { who }) => tell(say`${who} gives up handing over to ${node(target)}`, ', which is no longer a voter'),
  changeRests: ({ target }, { who }) =>
    because(say`${who} puts the change of members on hold until it has handed over`, say`${node(target)} needs the whole log`),
} satisfies Partial<Tellers<keyof NoteValues>>;
