/** Snapshots: taking, sending and installing them. P7, T5 */
import type { NoteValues } from '../../../raft/notes.ts';
import { say } from '../../text.ts';
import { agree, characters, counted, entries, entry, index, node, term } from '../nouns.ts';
import { because, compared, sentBy, tell, type NoteSite, type Tellers, type EventSentence } from './eventSentences.ts';

export const snapshots = {
  snapshotTaken: ({ from, to, bytes }, { who }) =>
    because(
      say`${who} takes a snapshot up to ${index(to)}`,
      say`the snapshot has ${counted(bytes, 'character')}, and ${entries(from + 1, to)} ${agree(to - from, 'is', 'are')} discarded`,
      `${from} → ${to}`,
    ),
  compactRefused: ({ upTo, lastApplied, snapshotIndex }, { who }) => {
    if (upTo === 0) return because(say`${who} takes no snapshot`, 'nothing is applied yet', `${upTo} ≤ ${snapshotIndex}`);
    const done = say`${who} takes no snapshot up to ${index(upTo)}`;
    return upTo > lastApplied
      ? because(
          done,
          say`it has applied ${lastApplied === 0 ? 'nothing yet' : say`entries up to ${index(lastApplied)} only`}`,
          compared(upTo, lastApplied),
        )
      : because(done, say`its last one already goes up to ${index(snapshotIndex)}`, `${upTo} ≤ ${snapshotIndex}`);
  },
  snapshotSent: ({ peer, lastIncludedIndex, nextIndex, offset, bytes, total }, { who }) => {
    const compacted = nextIndex <= lastIncludedIndex;
    const numbers = compacted ? `${nextIndex} ≤ ${lastIncludedIndex}` : null;
    const chunk = `${characters(offset, bytes)} of ${total}`;
    if (offset > 0)
      return because(say`${who} sends ${node(peer)} the next chunk of its snapshot up to ${index(lastIncludedIndex)}`, chunk, numbers);
    const why = compacted ? say`needs ${entry(nextIndex)}, which is no longer in the log` : 'hasn’t answered it yet';
    return because(
      say`${who} sends ${node(peer)} its snapshot up to ${index(lastIncludedIndex)}`,
      say`${node(peer)} ${why}${bytes < total ? `; this is ${chunk}` : ''}`,
      numbers,
    );
  },
  chunkTaken: ({ leader, lastIncludedIndex, offset, bytes, done }, place) => {
    const snapshot = say`${sentBy(leader, 'snapshot', place)} up to ${index(lastIncludedIndex)}`;
    return done
      ? because(say`${place.who} has all of ${snapshot}`, counted(offset + bytes, 'character'))
      : tell(say`${place.who} keeps ${characters(offset, bytes)} of ${snapshot}`, ', and asks for the next');
  },
  chunkRefused: ({ leader, messageTerm, currentTerm, lastIncludedIndex, offset, expected }, place) => {
    const { rule, who } = place;
    const snapshot = sentBy(leader, 'snapshot', place);
    return rule === 'isStale'
      ? because(
          say`${who} refuses ${snapshot}`,
          say`the message is from ${term(messageTerm)}, and ${who} is already in ${term(currentTerm)}`,
          compared(messageTerm, currentTerm),
        )
      : because(
          say`${who} can’t use this chunk of ${snapshot} up to ${index(lastIncludedIndex)}`,
          say`it begins with character ${offset + 1}, and ${who} waits for character ${expected + 1}`,
          `${offset} ≠ ${expected}`,
        );
  },
  snapshotInstalled,
  snapshotStale: ({ lastIncludedIndex, commitIndex }, { who }) =>
    because(
      say`${who} doesn’t need the snapshot up to ${index(lastIncludedIndex)}`,
      say`it has committed up to ${index(commitIndex)} already`,
      `${lastIncludedIndex} ≤ ${commitIndex}`,
    ),
} satisfies Partial<Tellers<keyof NoteValues>>;

function snapshotInstalled(values: NoteValues['snapshotInstalled'], { who }: NoteSite): EventSentence {
  const { lastIncludedIndex, lastIncludedTerm, haveTerm, kept, dropped } = values;
  const done = say`${who} installs the snapshot up to ${index(lastIncludedIndex)}`;
  const after = (count: number, one: string, many: string) =>
    `the ${count === 1 ? 'entry' : `${count} entries`} after it ${agree(count, one, many)}`;
  if (haveTerm === null) {
    if (dropped === 0) return because(done, 'its log ended before that, and its dictionary now comes from the snapshot');
    return because(done, `its log has nothing there, and ${after(dropped, 'is deleted', 'are deleted')} as well`);
  }
  const has = say`its log has ${term(haveTerm)} there`;
  if (haveTerm === lastIncludedTerm) {
    const numbers = `t${haveTerm} = t${lastIncludedTerm}`;
    if (dropped > 0) return because(done, say`though ${has} as well, ${after(dropped, 'is deleted', 'are deleted')}`, numbers);
    return because(done, say`${has} as well, and ${kept === 0 ? 'nothing comes after it' : after(kept, 'stays', 'stay')}`, numbers);
  }
  const rest =
    kept > 0
      ? `yet ${after(kept, 'stays', 'stay')}`
      : dropped === 0
        ? 'so the whole log is deleted'
        : `and ${after(dropped, 'is deleted', 'are deleted')} as well`;
  return because(done, say`${has}, not ${lastIncludedTerm}, ${rest}`, `t${haveTerm} ≠ t${lastIncludedTerm}`);
}
