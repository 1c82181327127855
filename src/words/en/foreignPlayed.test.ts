import { expect, it } from 'vitest';
import { readSamples, readTexts } from '../../importers/testRead.ts';
import type { ForeignTrace } from '../../importers/trace.ts';
import { axisOf } from '../../session/foreign/axis.ts';
import { followed } from '../../session/foreign/played/follow.ts';
import { toldStory } from '../../session/foreign/played/electionsFromLogs.ts';
import { termsOf } from '../../session/foreign/terms.ts';
import { played as words } from './foreignPlayed.ts';

function chapters(trace: ForeignTrace): string[] {
  const story = toldStory({ trace, terms: termsOf(trace), axis: axisOf(trace) }, 0, Infinity);
  if (story === null) return [];
  const result = followed(story);
  return story.elections.map((election, i) => `${words.chapter(story, election)}. ${words.text(story, i, result)}`);
}

it('says what the logs tell, and what was guessed or made up', () => {
  expect(chapters(readSamples('etcd-text/n1.log', 'etcd-text/n2.log', 'etcd-text/n3.log')).slice(0, 5)).toEqual([
    'Term 2: n1 wins. n1 stands in term 2 and wins. 5 entries follow, 3 of them here; what they hold is made up.',
    'Term 3: n3 wins. n1 is down. n3 stands in term 3 and wins. 2 entries follow; what they hold is made up. n1 starts again.',
    'Term 4: n1 wins. n1 is handed the leadership, and wins term 4.',
    'Term 5: no node wins. No more lines of n2 and n3: taken to be down. n1 no longer leads by then: here by a restart. n1 stands in term 5, and nobody wins.',
    'Term 6: no node wins. n1 stands in term 6, and nobody wins.',
  ]);
  const lines = ['100 A leader 1', '110 B follower 1', '110 C follower 1', '2000 B leader 4', '2010 C follower 4', '9000 A follower 4'];
  const late = lines
    .map((line) => line.replace(/(\d+) (\w) (\w+) (\d)/, '@raft {"t": $1, "n": "$2", "role": "$3", "term": $4}\n'))
    .join('');
  expect(chapters(readTexts(late))[1]).toBe(
    'Term 4: B wins. A hears of this term late: taken to be cut off. No line says who stood in the 2 terms before. B stands in term 4 and wins. A is in reach again.',
  );
});
