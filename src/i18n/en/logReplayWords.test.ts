import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { expect, it } from 'vitest';
import { importNamedTexts, importSamples, importTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import { indexLogEvents } from '../../session/importedLogs/eventIndexes.ts';
import { replayElections } from '../../session/importedLogs/replay/replayElections.ts';
import { extractElectionHistory } from '../../session/importedLogs/replay/electionsFromLogs.ts';
import { importedLogReplayWords as words } from './logReplayWords.ts';

function chapters(trace: ImportedTrace): string[] {
  const story = runToCompletion(extractElectionHistory({ trace, ...indexLogEvents(trace) }, 0, Infinity));
  if (story === null) return [];
  const result = replayElections(story);
  return story.elections.map((_, i) => `${words.chapter(story, i, result)}. ${words.text(story, i, result).join(' ')}`);
}

it('a log replay’s chapters distinguish logged facts from assumptions and made-up entries', () => {
  expect(chapters(importSamples('etcd-text/n1.log', 'etcd-text/n2.log', 'etcd-text/n3.log')).slice(0, 5)).toMatchInlineSnapshot(`
    [
      "Term 2: n1 wins. n1 campaigns in term 2 and wins. 5 entries follow, and this run writes 3; what they hold is made up.",
      "Term 3: n3 wins. n1 is down. n3 campaigns in term 3 and wins. 2 entries follow; what they hold is made up. n1 starts again.",
      "Term 4: n1 wins. n1 is handed the leadership, and wins term 4.",
      "Term 5: no node wins. n2 and n3 are stopped. n1 no longer leads by then. This run uses a restart for that. n1 campaigns in term 5, and no line shows a winner. In this run, no candidate can reach a majority.",
      "Term 6: no node wins. n1 campaigns in term 6, and no line shows a winner. In this run, no candidate can reach a majority.",
    ]
  `);
  const lines = ['100 A leader 1', '110 B follower 1', '110 C follower 1', '2000 B leader 4', '2010 C follower 4', '9000 A follower 4'];
  const late = lines
    .map((line) => line.replace(/(\d+) (\w) (\w+) (\d)/, '@raft {"t": $1, "n": "$2", "role": "$3", "term": $4}\n'))
    .join('');
  expect(chapters(importTexts(late))[1]).toMatchInlineSnapshot(
    `"Term 4: B wins. A hears of this term late, so this run assumes a cut. No campaign is logged in the 2 terms before. B campaigns in term 4 and wins. A is in reach again."`,
  );
});

const maintenanceText = (name: string): string =>
  chapters(importNamedTexts(loadExcerpts('etcdMaintenance.txt').get(name) ?? [])).join('\n');

it('doesn’t call a future member down, or its first start a restart', () => {
  const text = maintenanceText('grown');
  expect(text).toContain('n2 and n3 aren’t voters.');
  expect(text).toContain('n2 becomes a voter. This run makes n2 available briefly for that.');
  expect(text).not.toMatch(/n[23] is down| again/);
});

it('needs no dropped replies to explain why a learner doesn’t vote', () => {
  const text = maintenanceText('learner');
  expect(text).toContain('n4 isn’t a voter.');
  expect(text).not.toMatch(/drops the replies|assumes a cut/);
});

it('says that a fault is assumed if the report isn’t certain of it', () => {
  const texts = chapters(importSamples(...[1, 2, 3].map((i) => `systems/mongodb/n${i}.log`)));
  expect(texts[1]).toBe('Term 2: n3 wins. n2 is down. n3 campaigns in term 2 and wins. n2 starts again.');
  expect(texts[3]).toBe('Term 4: n3 wins. This run assumes that n1 is frozen. n3 campaigns in term 4 and wins. This run brings n1 back.');
});

it('keeps a killed leader down if its log has no restart', () => {
  expect(maintenanceText('lateStart')).toMatch(/n1 is down\. n2 campaigns in term 3 and wins\.$/);
});

it('says that it adds a third node to the two of an excerpt', () => {
  const [text] = chapters(importSamples('incidents/etcd-slow-disk/m1.log'));
  expect(text).toContain('This run assumes 3 nodes, although the lines name fewer.');
});

const recordedText = (collection: string, name: string): string =>
  chapters(importNamedTexts(loadExcerpts(collection).get(name) ?? [])).join('\n');

it('replays MongoDB’s forced reconfiguration, without claiming that the partition healed', () => {
  expect(recordedText('mongodbAndRabbitmq.txt', 'mongodb-force-partitioned-m42')).toContain(
    'This run brings n3 back. n3 is forced to be the only voter.',
  );
});

it('leaves out the campaign of a node that resumes in a term that is long over', () => {
  expect(recordedText('etcdFaultPairs.txt', 'freeze-leader-then-freeze-leader')).toMatch(
    /n2 is frozen\. n3 campaigns in term 4.*term 9, [^\n]*\. n1 resumes/s,
  );
});

it('shows the leader’s crash before the elections that it causes', () => {
  expect(recordedText('etcdFaultPairs.txt', 'partition-leader-then-kill-leader')).toContain('n1 is down. n2 and n3 campaign in term 4');
});

it('dates an election by its connected candidates, and refuses a cut-off one after the heal', () => {
  const text = recordedText('cutOffCandidates.txt', 'etcd');
  expect(text).toContain('n2 is frozen. n1 and n3 campaign in term 4');
  expect(text).toMatch(/Term 12.*n3 is in reach again\.\nTerm 13.*n1 and n2 have more up-to-date logs/);
});

it('doesn’t depose a server that kept leading while another campaigned', () => {
  const text = recordedText('cutOffCandidates.txt', 'consul');
  expect(text).toContain('so this run cuts n2 off. n2 campaigns in term 3');
  expect(text).not.toMatch(/drops the replies|back/);
});

it('breaks a long chapter into paragraphs that a story accepts', () => {
  const trace = importSamples('lab.log');
  const story = assertDefined(runToCompletion(extractElectionHistory({ trace, ...indexLogEvents(trace) }, 0, 0)), 'a history');
  const beforeWrites = Array.from(
    { length: 30 },
    (_, i) => ({ node: 1, kind: 'down', certain: true, isReturn: i % 2 === 1, catchesUp: false }) as const,
  );
  const paragraphs = words.text(
    { ...story, elections: story.elections.map((each) => ({ ...each, beforeWrites })) },
    0,
    replayElections(story),
  );
  expect(paragraphs.map((text) => text.endsWith('.') && text.split(' ').length <= 60)).toEqual([true, true]);
});

it('shows the removal of an etcd member that had been campaigning alone', () => {
  const line = (second: number, id: number, text: string): string => `raft2026/01/01 10:00:${second} INFO: ${id} ${text}\n`;
  const files = [1, 2, 3].map(
    (id) =>
      line(10, id, 'switched to configuration voters=(1 2 3)') +
      line(11, id, `became ${id === 1 ? 'leader' : 'follower'} at term 2`) +
      (id === 3 ? line(20, id, 'became candidate at term 3') : line(30, id, 'switched to configuration voters=(1 2)')),
  );
  expect(chapters(importTexts(...files))).toEqual([expect.stringContaining('n3 is removed from the voters. n3 campaigns too')]);
});

it('gives the logged refusals as the reason why a candidate doesn’t win', () => {
  const all = chapters(importNamedTexts(loadExcerpts('etcdLostMajority.txt').get('killed-without-leader') ?? []));
  expect(all.find((text) => text.startsWith('Term 18'))).toContain('In the logs, n1 and n3 refuse n2, whose log is behind.');
});
