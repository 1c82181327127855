/** What clients ask for: reads, sessions, and requests that are refused or lost. P8, T6.3, T6.4 */
import type { NoteValues } from '../../../raft/notes.ts';
import { say } from '../../text.ts';
import { clip, counted, entry, index, milliseconds, readModeWord, requestNouns, term } from '../nouns.ts';
import { replyReason } from '../reasons.ts';
import { because, reached, type NoteSite, type Tellers, type EventSentence } from './eventSentences.ts';

/** Most characters of a key or a client's name inside a sentence. */
const NAME = 24;

export const requests = {
  requestRefused: ({ op, reason }, { who }) => because(say`${who} refuses the ${requestNouns[op]}`, replyReason(reason)),
  requestLost: ({ op }, { who }) =>
    op === 'read'
      ? because(say`${who} drops its client’s read`, 'it no longer leads, so it can’t confirm the value')
      : because(say`${who} can’t tell what will happen to the ${requestNouns[op]}`, 'it no longer leads'),
  readStarted: ({ key, mode, readIndex, round }, { who }) => {
    const done = say`${who} takes a ${readModeWord(mode)} read of ${clip(key, NAME)}`;
    if (readIndex === null) return because(done, 'it waits until an entry from its own term is committed');
    const applied = readIndex === 0 ? '' : say`${entry(readIndex)} is applied and `;
    return because(done, say`it answers when ${applied}a majority has confirmed in round ${round} that it still leads`);
  },
  readWaits: ({ commitTerm, currentTerm }, { who }) => {
    const last = commitTerm === 0 ? 'it has committed nothing yet' : say`its last committed entry is from ${term(commitTerm)}`;
    return because(
      say`${who} may not answer reads yet`,
      say`${last}, and it leads ${term(currentTerm)}`,
      `t${commitTerm} ≠ t${currentTerm}`,
    );
  },
  leaseMissing: ({ leaseMs, sinceMs }, { who }) => {
    const asks = '. It asks a majority instead';
    const done = say`${who} holds no lease`;
    if (sinceMs === null) return because(done, `none of its heartbeat rounds gives it one${asks}`);
    const [since, lasts] = [milliseconds(sinceMs), milliseconds(leaseMs)];
    return because(
      done,
      `the last round that a majority answered began ${since} ago, and a lease lasts ${lasts}${asks}`,
      `${since} ≥ ${lasts}`,
    );
  },
  readServed,
  sessionOpened: ({ client, index: at }, { who }) =>
    because(say`${who} opens a session for ${clip(client, NAME)}`, say`${entry(at)} is its first command`),
  sessionExpired: ({ client, usedAt }, { who }) =>
    because(
      say`${who} lets the session of ${clip(client, NAME)} expire`,
      say`it was used last at ${entry(usedAt)}, longer ago than any other`,
    ),
  commandRepeated: ({ client, seq, lastSeq, index: at }, { who }) =>
    because(
      say`${who} doesn’t apply ${entry(at)} again`,
      `it is command ${seq} of ${clip(client, NAME)}, whose session has had command ${lastSeq}. The client gets the same answer again`,
      `${seq} ≤ ${lastSeq}`,
    ),
  sessionRefused: ({ index: at, reason }, { who }) => because(say`${who} doesn’t apply ${entry(at)}`, replyReason(reason)),
} satisfies Partial<Tellers<keyof NoteValues>>;

function readServed(
  { key, mode, lastApplied, confirmed, needed, sinceMs, leaseMs }: NoteValues['readServed'],
  { who }: NoteSite,
): EventSentence {
  const done = say`${who} reads ${clip(key, NAME)} from its dictionary`;
  const state = lastApplied === 0 ? 'nothing is applied yet' : say`it has applied up to ${index(lastApplied)}`;
  if (confirmed !== null && needed !== null) {
    const still = `${counted(confirmed, 'voter says', 'voters say')} that it still leads, ${needed} ${needed === 1 ? 'is' : 'are'} needed`;
    return because(done, say`${still}, and ${state}`, reached(confirmed, needed));
  }
  if (sinceMs !== null && leaseMs !== null) {
    const [since, lasts] = [milliseconds(sinceMs), milliseconds(leaseMs)];
    return because(
      say`${done} by its lease`,
      `the last round that a majority answered began ${since} ago, and the lease lasts ${lasts}`,
      `${since} < ${lasts}`,
    );
  }
  return mode === 'local'
    ? because(say`${done} without asking another node`, say`${state}, and the value may be stale`)
    : because(done, state);
}
