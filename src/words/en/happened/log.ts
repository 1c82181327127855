/** Replication: heartbeats, appending, committing, applying. P5.3, P5.4.2 */
import type { NoteValues } from '../../../raft/notes.ts';
import { say } from '../../text.ts';
import { clip, counted, entries, entry, index, indexRange, milliseconds, node, nodes, roleWord, term } from '../nouns.ts';
import { formatCommand } from '../commands.ts';
import { because, compared, fires, sentBy, tell, type NoteSite, type Tellers, type EventSentence } from './eventSentences.ts';

export const log = {
  heartbeatSent: ({ peers }, place) => {
    const { event, who } = place;
    const fired = event.kind === 'timer' || event.command?.type === 'heartbeat';
    if (peers === 0) return because(fires(place, 'heartbeat'), 'there is no other node to send to');
    // Each once: the network may copy a message at once.
    const to = new Set(event.sent.flatMap(({ message }) => (message.type === 'AppendEntries' ? [message.to] : [])));
    const sends = say`sends AppendEntries to ${to.size > 0 ? nodes([...to]) : counted(peers, 'other node')}`;
    return fired ? because(fires(place, 'heartbeat'), say`it ${sends}`) : tell(say`${who} ${sends}`);
  },
  heartbeatAccepted: ({ leader, term: of }, place) =>
    tell(say`${place.who} accepts ${sentBy(leader, 'heartbeat', place)} from ${term(of)}`),
  appendRefused,
  truncated: ({ from, to, haveTerm, newTerm }, { who }) =>
    because(
      say`${who} deletes ${entries(from, to)}`,
      say`its ${entry(from)} is from ${term(haveTerm)}, and the leader’s is from ${term(newTerm)}`,
      `t${haveTerm} ≠ t${newTerm}`,
    ),
  appended: ({ from, to, already }, { who }) => {
    if (to < from) return because(say`${who} already has ${already === 1 ? 'that entry' : `all ${already} entries`}`, 'nothing to append');
    return tell(
      say`${who} appends ${entries(from, to)}`,
      already > 0 ? `: it already had the ${already === 1 ? 'one' : already} before` : '',
      indexRange(from, to),
    );
  },
  ackedLess: ({ leader, acked, lastLogIndex }, place) =>
    because(
      say`${place.who} acknowledges ${acked === 0 ? 'nothing' : say`only up to ${entry(acked)}`}`,
      say`its log ends at ${entry(lastLogIndex)}, but ${sentBy(leader, 'AppendEntries', place)} doesn’t cover the rest`,
      compared(acked, lastLogIndex),
    ),
  durable: ({ lastIndex }, { who }) =>
    tell(lastIndex === 0 ? say`${who}’s write is on disk` : say`${who}’s disk has its log up to ${entry(lastIndex)}`),
  proposed: (values, place) =>
    tell(say`${place.who} appends ${whatIsAppended(values, place)} at index ${index(values.index)} in ${term(values.term)}`),
  proposalRefused: ({ leader, role }, { who }) =>
    because(
      say`${who} refuses the client`,
      say`it is ${role === 'leader' ? 'no longer able to lead' : `a ${roleWord(role)}`} and ${leader === null ? 'knows no leader' : say`names ${node(leader)}`}`,
    ),
  proposalLost: ({ index: at }, { who }) =>
    because(say`${who} can’t tell its client what will happen to ${entry(at)}`, 'it no longer leads'),
  matchAdvanced: ({ peer, from, to }, { who }) =>
    because(say`${who} learns that ${node(peer)} has its log up to ${entry(to)}`, `matchIndex was ${from}`, `${from} → ${to}`),
  ackStale: ({ peer, acked, matchIndex }, place) => {
    const numbers = `${acked} ≤ ${matchIndex}`;
    if (place.rule !== 'backtrack') {
      return because(
        say`${place.who} learns nothing new`,
        say`${node(peer)} acknowledges ${entry(acked)}, and matchIndex is already ${matchIndex}`,
        numbers,
      );
    }
    const done = say`${place.who} ignores ${sentBy(peer, 'refusal', place)}`;
    return matchIndex === 0 || acked > matchIndex
      ? because(done, say`it’s no longer waiting for an answer about ${entry(acked)}`)
      : because(done, say`${node(peer)} has acknowledged its log up to ${index(matchIndex)}, and ${place.who} relies on that`, numbers);
  },
  rolledBack: ({ peer, from, to, conflictTerm, conflictIndex }, { who }) => {
    const theirs =
      conflictTerm === null
        ? say`${node(peer)} answered that its log ${conflictIndex === 1 ? 'is empty' : say`ends at ${entry(conflictIndex - 1)}`}`
        : say`${node(peer)} answered that it has entries from ${term(conflictTerm)} there, starting at ${index(conflictIndex)}`;
    return because(say`${who} goes back to ${entry(to)} for ${node(peer)}`, theirs, `${from} → ${to}`);
  },
  sentAgain: ({ peer, to, silentMs, timeoutMs }, { who }) => ({
    brief: say`${who} sends ${node(peer)} the unacknowledged entries again`,
    full: say`${who} hasn’t heard from ${node(peer)} for ${milliseconds(silentMs)}, so it sends its log again, starting with ${entry(to)}.`,
    numbers: `${milliseconds(silentMs)} ≥ ${milliseconds(timeoutMs)}`,
  }),
  commitAdvanced: ({ from, to, copies, needed, leaderCommit, proven }, { who }) => {
    const which = entries(from + 1, to);
    if (copies !== null && needed !== null) {
      const held = say`${counted(copies, 'node has', 'nodes have')} ${to === from + 1 ? 'it' : 'them'}, and ${needed} ${needed === 1 ? 'is' : 'are'} needed`;
      return because(say`${who} commits ${which}`, held, `${copies} ≥ ${needed}`);
    }
    const [told, agreed] = [leaderCommit ?? to, proven ?? to];
    return because(
      say`${who} learns that ${which} ${to === from + 1 ? 'is' : 'are'} committed`,
      say`the leader has committed up to ${index(told)}, and the logs agree up to ${index(agreed)}`,
      `min(${told}, ${agreed}) = ${to}`,
    );
  },
  commitHeld: ({ index: at, entryTerm, currentTerm }, { who }) =>
    because(
      say`${who} may not commit ${entry(at)} by counting copies`,
      say`the entry is from ${term(entryTerm)}, and ${who} leads ${term(currentTerm)}`,
      `t${entryTerm} ≠ t${currentTerm}`,
    ),
  applied: ({ from, to }, { who }) => tell(say`${who} applies ${entries(from, to)} to its dictionary`, '', indexRange(from, to)),
} satisfies Partial<Tellers<keyof NoteValues>>;

function appendRefused(values: NoteValues['appendRefused'], place: NoteSite): EventSentence {
  const { leader, messageTerm, currentTerm, prevLogIndex, prevLogTerm, haveTerm, lastLogIndex } = values;
  const { rule, who } = place;
  const done = say`${who} refuses ${sentBy(leader, 'AppendEntries', place)}`;
  if (rule === 'isStale' || messageTerm < currentTerm) {
    return because(
      done,
      say`the message is from ${term(messageTerm)}, and ${who} is already in ${term(currentTerm)}`,
      compared(messageTerm, currentTerm),
    );
  }
  const builds = say`it builds on ${entry(prevLogIndex)}`;
  if (haveTerm !== null) {
    return because(
      done,
      say`${builds} from ${term(prevLogTerm)}, and ${who} has ${term(haveTerm)} there`,
      `t${prevLogTerm} ≠ t${haveTerm}`,
    );
  }
  const ends = lastLogIndex === 0 ? 'is empty' : say`ends at ${index(lastLogIndex)}`;
  return because(done, say`${builds}, and ${who}’s log ${ends}`, compared(prevLogIndex, lastLogIndex));
}

/** The entry itself goes to the disk in the same event. */
function whatIsAppended(values: NoteValues['proposed'], { event, rule }: NoteSite): string {
  const written = event.persist.flatMap(({ append }) => append).find((each) => each.index === values.index);
  if (written !== undefined && written.command !== null) return clip(formatCommand(written.command));
  if (rule === 'configTakesEffect') return 'a configuration';
  if (values.request === null) return 'a no-op';
  if (event.command?.type === 'propose') return clip(formatCommand(event.command.command));
  return event.command?.type === 'read' ? 'the read' : 'the client’s command';
}
