/** Tests the report on leaders for the `@raft` lines of a user's own program. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { filesOf, scriptedLog, withoutFaults, withoutTimes, withVoters } from '../../importers/programLogs.testkit.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import type { LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { lostLeaderWords as words } from './lostLeader.ts';
import { describeLeaderLossStatement } from './lostLeaderClauses.ts';
import { openQuestion } from './lostLeaderQuestions.ts';

const reportOf = (...texts: string[]): LeaderChangeReport => assertDefined(importTexts(...texts).why[0], 'a report');
const B_WINS = 'wait; B candidate 2; C follower 2; B leader 2';

it.each([
  ['B stop; C stop; wait; A follower 1; B start; A leader 2', 'The processes of B and C ended. No node led for 20 ms.'],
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
  expect(words.headline(report)).toMatch(/The exact time without a leader isn’t logged .* No line says why\.$/);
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

it('gives a range if the leader was connected again before it stepped down', () => {
  const report = reportOf(scriptedLog('A cut B,C; wait; B candidate 2; A cut; A follower 2; B leader 2'));
  expect(report.changes[0]?.withoutLeaderMs).toEqual([10, 340]);
});

it('reads lines with only the changed fields like whole ones', () => {
  const text = scriptedLog('A stop; B candidate 2; wait; B candidate 3; wait; B candidate 4; B leader 4');
  const changesOnly = text.replaceAll(/"role":"candidate",(?="term":[34])|(?<="leader"),"term":4/g, '');
  expect(changesOnly).not.toBe(text);
  expect(reportOf(changesOnly).changes).toEqual(reportOf(text).changes);
});

it('allows for a leader whose log is missing', () => {
  const text = scriptedLog('A stop; B leader 2; C follower 2; wait; A start; C candidate 3; C leader 3');
  expect(reportOf(...filesOf(text, 'AC')).changes[0]?.withoutLeaderMs).toEqual([20, 350]);
});

it('only suspects the logged crash in files without times', () => {
  const [change] = reportOf(...filesOf(withoutTimes(scriptedLog(`A stop; ${B_WINS}`)), 'BCA')).changes;
  expect([change?.cause, change?.certain]).toEqual(['ended', false]);
  expect(change?.went.map(({ kind }) => kind)).toContain('simulatedCrash');
});

it('doesn’t guess the program’s election timeout', () => {
  expect(words.otherTimeout(reportOf(scriptedLog(B_WINS)), undefined).text).toContain('The experiment assumes 1,000 ms.');
});

it.each([
  ['"stop":true', []],
  ['"cut":[]', ['monotoneCommit']],
])('lets the commit index fall after a stop, even without a start: %s', (between, violated) => {
  const text = ['"commit":2', between, '"commit":0'].map((fields, t) => `@raft {"t":${t},"n":"A",${fields}}\n`).join('');
  const verdicts = runToCompletion(checkImportedTrace(importTexts(text)));
  expect(verdicts.flatMap(({ check, result }) => (result === 'violated' ? check : []))).toEqual(violated);
});

it.each([
  [`A voters B,C; A follower 1; ${B_WINS}`, 'A was removed from the cluster. No node led for 0.33 s.'],
  [`A voters B,C; A learner 1; ${B_WINS}`, 'A was removed from the cluster. No node led for 0.33 s.'],
  ['A voters A,B; C candidate 2; A follower 2; A leader 3', 'C wasn’t a voter, but began a later term, so A stepped down.'],
  ['A voters A,B; C candidate 2; B candidate 2; A follower 2; A leader 3', 'No line says why.'],
  [`A voters A,B; C stop; A follower 1; ${B_WINS}`, 'No line says why.'],
])('takes the voters into account in "%s"', (script, headline) => {
  expect(words.headline(reportOf(withVoters(scriptedLog(script))))).toContain(headline);
});

it('doesn’t take a list of peers for a removal', () => {
  expect(reportOf(scriptedLog(`A voters B,C; A follower 1; ${B_WINS}`)).changes[0]?.cause).toBe('unknown');
});

it('counts one campaign if its role is printed before its term', () => {
  const text = scriptedLog('A stop; B candidate 9; B candidate 2; B leader 2').replace(',"term":9', '');
  expect(reportOf(text).changes[0]?.went.map(describeLeaderLossStatement)).toContain('B asked for votes in term 2.');
});
