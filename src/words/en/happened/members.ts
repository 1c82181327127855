/** Configurations and their changes. P6, T4 */
import type { NoteValues } from '../../../raft/notes.ts';
import type { LogIndex } from '../../../raft/types.ts';
import { say, type Piece } from '../../text.ts';
import { agree, configClause, configLabel, counted, entry, node, nodes } from '../nouns.ts';
import { because, compared, type Tellers } from './eventSentences.ts';

export const members = {
  configInForce: ({ index, config, before }, { event, who }) => {
    const isMember = event.node === null || [...config.voters, ...config.votersOutgoing, ...config.learners].includes(event.node);
    return because(
      say`${who} now uses the ${config.votersOutgoing.length > 0 ? 'joint configuration' : 'configuration'} ${source(index)}`,
      say`${configClause(config)}${isMember ? '' : say`. ${who} itself is not in it`}`,
      `${configLabel(before)} → ${configLabel(config)}`,
    );
  },
  configReverted: ({ index, config, before }, { who }) =>
    because(
      say`${who} goes back to the configuration ${source(index)}`,
      say`the entry with the newer one was deleted, and ${configClause(config)}`,
      `${configLabel(before)} → ${configLabel(config)}`,
    ),
  catchUpStarted: ({ peers, round, target }, { who }) =>
    because(
      say`${who} lets ${nodes(peers)} catch up before ${agree(peers.length, 'it', 'they')} may vote`,
      say`round ${round} goes up to ${entry(target)}`,
    ),
  caughtUp: ({ peers, rounds }, { who }) =>
    because(say`${who} sees that ${nodes(peers)} ${agree(peers.length, 'has', 'have')} caught up`, `it took ${counted(rounds, 'round')}`),
  catchUpGivenUp: ({ peer, matchIndex, target }, { who }) =>
    because(
      say`${who} gives up waiting for ${node(peer)}`,
      say`${node(peer)} is at ${entry(matchIndex)} of ${target} and doesn’t answer`,
      compared(matchIndex, target),
    ),
  changeDone: ({ index, config }, { who }) =>
    because(say`${who} has changed the members`, say`${entry(index)} is committed, and ${configClause(config)}`),
} satisfies Partial<Tellers<keyof NoteValues>>;

/** Where a configuration came from. */
function source(index: LogIndex): Piece {
  return index === 0 ? 'it started with' : say`from ${entry(index)}`;
}
