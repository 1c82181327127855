/** Holds the text of the spec tests of whole clusters under stress. */
import type { SpecTestWordsOfParts } from './specTestWords.ts';

export const stressTestWords: SpecTestWordsOfParts<'holdOut'> = {
  leaderStays: [
    'A connected majority elects a leader and keeps it.',
    'The cluster can’t commit anything during an election.',
    'The timers run, and nothing fails.',
    'The timers run. S3 is down from the start, and nothing else fails.',
  ],
  everySize: [
    'Clusters of four, six and seven work with a bare majority.',
    'A count that is right for three and five nodes can be wrong for others.',
    'A bare majority is up, and then one node fewer.',
  ],
  largeNumbers: [
    'Terms and indexes may have two or three digits.',
    'JavaScript’s sort() compares numbers as strings, unless it gets a comparison function.',
    'S2 leads, and its log grows past 9 entries.',
    'S2 leads, and its log grows past 99 entries.',
  ],
  manyAtOnce: [
    'Concurrent commands are all applied, even identical ones.',
    'Clients don’t wait for each other.',
    'S1 receives 24 commands at once, and S2 gets them last.',
    'S2 receives the same command several times.',
  ],
  twiceAndBackwards: [
    'Duplicated and reordered messages do no harm.',
    'The network guarantees neither order nor a single delivery.',
    'S1 leads, then S2. Duplicates of everything that S1 sent to S2 arrive, the newest first.',
    'S1 leads, then S2. Duplicates of everything that S2 sent to S1 arrive, the newest first.',
  ],
  cutIntoGroups: [
    'In a partitioned network, only the majority commits.',
    'The old leader doesn’t know that it has been replaced.',
    'Seven nodes are partitioned into three and four. Each side has a leader that receives a command, and then the network heals.',
  ],
  catchesUpUnasked: [
    'After faults end, every node catches up without a new command.',
    'The next command may be hours away.',
    'Some nodes have missed commands, and one has crashed. Then all faults end.',
  ],
};
