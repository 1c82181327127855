/** Compares the answers for real logs with what was done, where servers join, leave, are cut off or are recovered. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { mostSevereLeaderReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const recordings = loadExcerpts('membership.txt');
const filesOf = (name: string) => assertDefined(recordings.get(name), name);
const explain = (files: readonly NamedText[]) => assertDefined(mostSevereLeaderReport(importNamedTexts(files).why), 'a report');

it('a NATS follower that is cut off doesn’t show that its stream had no leader', () => {
  expect(words.headline(explain(filesOf('natsFollowerCut')))).toContain('The exact time without a leader isn’t logged (up to 55 s).');
});
