/** Tests the report on leaders for the `@raft` lines of a user's own program. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { scriptedLog, withoutFaults } from '../../importers/programLogs.testkit.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';
import { describeLeaderLossStatement } from './lostLeaderClauses.ts';
import { openQuestion } from './lostLeaderQuestions.ts';

const reportOf = (text: string): LeaderChangeReport => assertDefined(importTexts(text).why[0], 'a report');
const B_WINS = 'wait; B candidate 2; C follower 2; B leader 2';

it.each([
  [`A stop; ${B_WINS}`, 'A’s process ended. No node led for 0.33 s.'],
  [`A cut B,C; ${B_WINS}`, 'The network to A failed. No node led for 0.33 s.'],
  [`A cut B; ${B_WINS}`, 'The network to B failed. No node led for 20 ms.'],
  [`A cut B,C; wait; A cut; A stop; ${B_WINS}`, 'A’s process ended. No node led for 0.33 s.'],
  [
    'C cut A,B; C candidate 2; C cut; A follower 2; wait; B candidate 3; B leader 3',
    'C came back with a later term, so A stepped down. No node led for 0.32 s.',
  ],
])('names the logged fault in "%s"', (script, headline) => {
  const report = reportOf(scriptedLog(script));
  expect([words.headline(report), openQuestion(report, report.changes[0])]).toEqual([headline, null]);
});

it('doesn’t take the last campaign for the whole time without a leader', () => {
  const report = reportOf(withoutFaults(scriptedLog(`A stop; ${B_WINS}`)));
  expect(words.headline(report)).toMatch(/The lines don’t show for how long no node led .* No line says why\.$/);
  expect(report.changes[0]?.withoutLeaderMs).toEqual([20, 360]);
});

it('suspects a crash if the leader’s next line is a start', () => {
  const report = reportOf(scriptedLog(`${B_WINS}; A start`));
  expect(words.headline(report)).toMatch(/Probably A was down\.$/);
  expect(openQuestion(report, report.changes[0])?.text).toMatch(/^When A went down/);
});

it('doesn’t blame the network for a win in a minority', () => {
  expect(reportOf(scriptedLog('B cut A,C; B candidate 2; B leader 2')).changes[0]?.cause).toBe('unknown');
});

it('doesn’t count a repeated role or vote as another election', () => {
  const text = scriptedLog('wait; A stop; C follower 1; B candidate 2; B candidate 2; B leader 2');
  const { changes } = reportOf(text.replaceAll('"term":1', '"term":1,"vote":"A"'));
  expect(changes[0]?.went.map(describeLeaderLossStatement)).toContain('B asked for votes in term 2.');
});
