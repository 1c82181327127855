import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { ClientHistoryChecker } from '../../checking/linearizability/clientHistoryChecker.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { sampleForTestTier, chooseByTestTier } from '../../testing/sweep.ts';
import { gradeRule, type RuleVerdict } from './gradeRule.ts';
import { ruleArgumentsByName, runRuleTestCases, type RuleImplementation } from './ruleCases.ts';
import { findRuleExercise, type RuleExercise, ruleExercises, wrapInRuleSignature } from './ruleExercises.ts';
import { findScenarioExposingMistake } from './ruleFailure.ts';

allowUserCode(createUserCodeProgram);

const exercises = ruleExercises as readonly RuleExercise[];
const SHORT = { events: chooseByTestTier(1000, 3000), polish: 0 };

function verdictOn(rule: string, body: string, budget = SHORT): RuleVerdict {
  return runToCompletion(gradeRule({ rule, text: wrapInRuleSignature(findRuleExercise(rule) as RuleExercise, body), shown: null }, budget));
}

function wrong(rule: string, body: string, budget = SHORT): Extract<RuleVerdict, { is: 'wrong' }> {
  const verdict = verdictOn(rule, body, budget);
  if (verdict.is !== 'wrong') throw new Error(`the verdict is ${verdict.is}`);
  return verdict;
}

it('there are exercises for twenty different rules', () => {
  expect(new Set(exercises.map(({ rule }) => rule)).size).toBe(20);
});

describe.each(sampleForTestTier(exercises, 3))('$rule', (exercise) => {
  const { rule, solution, temptingMistake, mistakes } = exercise;

  it('begins just before a node needs the rule, and no node runs the empty function', () => {
    const verdict = verdictOn(rule, '// return comes later');
    const { run, event, call } = (verdict as Extract<RuleVerdict, { is: 'unwritten' }>).scene;
    expect([verdict.is, run.cluster.code?.nodes, call?.event]).toEqual(['unwritten', [], event + 1]);
  });

  it('accepts the solution, with no failing run', () => {
    expect(verdictOn(rule, solution)).toMatchObject({ is: 'right', scene: { failure: null, call: { isRight: true } } });
  });

  it('recognises the tempting mistake and shows a failing known run without fuzzing', () => {
    const { table, scene, fuzzProgress } = wrong(rule, temptingMistake);
    expect([table.mistake === null, scene.failure === null, scene.call?.isRight, fuzzProgress]).toEqual([false, false, false, null]);
  });

  it('identifies each known mistake by a failing test case', () => {
    const tables = mistakes.map(({ implementation }) => runRuleTestCases(exercise, implementation as RuleImplementation));
    expect(tables.map(({ mistake }) => mistake)).toEqual(mistakes.map((_, i) => i));
    expect(tables.map((table) => table.wrong?.isRight)).toEqual(mistakes.map(() => false));
  });

  it('shows a failing known run for its mistakes', () => {
    // These two are harmless: the core keeps voters in a set, and a duplicate request is refused only after the vote was granted.
    const real = mistakes.filter(({ name }) => name !== 'twice' && name !== 'once');
    expect(
      real.filter(({ implementation }) => findScenarioExposingMistake(exercise, implementation as RuleImplementation).failure === null),
    ).toEqual([]);
  });
});

it.each(
  sampleForTestTier(
    [
      ['quorumSize', 'return Math.ceil((voters + 1) / 2);'],
      ['quorumSize', 'let n = 0;\nwhile (2 * n <= voters) n++;\nreturn n;'],
      ['isStale', 'return messageTerm !== currentTerm;'],
      ['mayVoteFor', 'return (votedFor ?? candidate) === candidate;'],
      ['mayVoteFor', 'if (!votedFor || votedFor == candidate) return true;'],
      ['voteAfterTermChange', 'return oldTerm === newTerm ? votedFor : null;'],
      ['logIsUpToDate', 'return (lastTerm - myTerm || lastIndex - myIndex) >= 0;'],
      ['resetsElectionTimer', "return occasion !== 'voteRefused';"],
      ['hardStateWrites', 'return [{ votedFor: state.votedFor, currentTerm: state.currentTerm }];'],
      ['hardStateWrites', 'return [{ currentTerm: state.currentTerm, votedFor: null }, state];'],
      ['truncationPoint', 'return firstConflict ?? lastLogIndex + 1;'],
      ['ackedIndex', 'return Math.min(lastNew, lastIndex);'],
      ['countsAck', 'return replyTerm >= currentTerm;'],
      ['followerCommit', 'return Math.min(leaderCommit, lastNew, lastIndex);'],
      ['mayCommit', 'return !(entryTerm < currentTerm);'],
      ['keepsTail', 'return haveTerm === null || haveTerm === lastIncludedTerm;'],
    ],
    2,
  ),
)('accepts a version of %s that is equivalent for all reachable inputs: %s', (rule, body) => {
  expect(verdictOn(rule, body)).toMatchObject({ is: 'right', scene: { failure: null } });
});

it.each(
  sampleForTestTier(
    [
      ['logIsUpToDate', 'return lastTerm * 1000 + lastIndex >= myTerm * 1000 + myIndex;'],
      ['logIsUpToDate', 'return `${lastTerm},${lastIndex}` >= `${myTerm},${myIndex}`;'],
      ['quorumSize', 'return [1, 1, 2, 2, 3, 3, 4, 4, 5, 5][voters] ?? 6;'],
      ['matchAfterAck', 'return Math.max(matchIndex, acked) | 0;'],
      ['mayVoteFor', 'return votedFor === null || candidate.startsWith(votedFor);'],
    ],
    ([rule]) => rule === 'matchAfterAck',
  ),
)('rejects a version of %s that is wrong only for larger numbers: %s', (rule, body) => {
  expect(wrong(rule, body).table.mistake).toBeNull();
});

it('rejects a rule that passes every test case but fails in a known run', () => {
  const exercise = findRuleExercise('quorumSize') as RuleExercise;
  const cases = vi.spyOn(exercise, 'cases', 'get').mockReturnValue([[3], [5]]);
  onTestFinished(() => cases.mockRestore());
  expect(wrong('quorumSize', exercise.temptingMistake).table).toMatchObject({ right: 2, of: 3, wrong: { args: [4] } });
});

it('doesn’t call a wrong rule harmless if its random runs couldn’t be checked', () => {
  expect(wrong('mayVoteFor', 'return votedFor === null;').fuzzProgress?.isInconclusive).toBe(false);
  const verdict = vi.spyOn(ClientHistoryChecker.prototype, 'verdict', 'get').mockReturnValue('unknown');
  onTestFinished(() => verdict.mockRestore());
  expect(wrong('mayVoteFor', 'return votedFor === null;').fuzzProgress?.isInconclusive).toBe(true);
});

it('reports the failing call with the argument names that the learner sees', () => {
  const { table, scene } = wrong('followerCommit', 'return lastIndex < leaderCommit ? lastIndex : leaderCommit;');
  const exercise = findRuleExercise('followerCommit') as RuleExercise;
  expect(exercise.mistakes[table.mistake ?? -1]?.seenIn).toHaveLength(4);
  expect(scene).toMatchObject({
    call: { node: 'S2', gives: '4', wanted: '2' },
    failure: { violation: { property: 'State Machine Safety' } },
  });
  expect(ruleArgumentsByName(exercise, scene.call?.args ?? [])).toEqual({ leaderCommit: 4, lastNew: 2, lastIndex: 4 });
});

it('grades a fractional quorum as a wrong answer, and a throw, an endless loop or bad syntax as an error', () => {
  expect(wrong('quorumSize', 'return voters / 2 + 1;').table.wrong).toMatchObject({ args: [3], gives: '2.5', wanted: '2' });
  expect(verdictOn('quorumSize', 'return voter + 1;')).toMatchObject({ is: expect.stringMatching(/slip|broken/) });
  expect(verdictOn('quorumSize', 'while (voters > 0);\nreturn 1;')).toMatchObject({ is: 'slip', slip: { kind: 'endlessLoop', line: 2 } });
  expect(verdictOn('quorumSize', 'return (')).toEqual({ is: 'broken' });
});

it('fuzzes when no known run fails, and says so when it finds no failure', () => {
  const found = wrong('quorumSize', 'return voters === 3 ? 1 : Math.floor(voters / 2) + 1;', { events: 60_000, polish: 0 });
  expect(found).toMatchObject({
    scene: { name: null, failure: { kind: 'fuzzed' }, call: { isRight: false } },
    fuzzProgress: { isOver: true },
  });
  const harmless = wrong('mayVoteFor', 'return votedFor === null;');
  expect([harmless.scene.failure, harmless.fuzzProgress?.isOver, (harmless.fuzzProgress?.runs ?? 0) > 0]).toEqual([null, true, true]);
});

it.each([
  ['mayCommit', 'return entryTerm = currentTerm;', 'assignsInCondition'],
  ['resetsElectionTimer', "return occasion == 'leaderHeard' || 'voteGranted';", 'alwaysTrue'],
])('reports a mistake in JavaScript as such, and not as a mistake about %s', (rule, body, kind) => {
  const text = wrapInRuleSignature(findRuleExercise(rule) ?? expect.unreachable(), body);
  expect(runToCompletion(gradeRule({ rule, text, shown: null }))).toMatchObject({ is: 'slip', slip: { kind, line: 2 } });
});
