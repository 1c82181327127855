/** Checks each way of locating a mistake on one example. gradedRafts.test.ts measures the accuracy over all planted mistakes. */
import { expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { createLineBlameContext } from '../../grader/blame/locateMistake.ts';
import { RepairableRaft } from '../../grader/blame/repairableRaft.ts';
import { findCourseStep } from '../../grader/course/courseSteps.ts';
import { starterSourceOfStep } from '../../grader/course/stepSources.ts';
import { passesSpecCase } from '../../grader/specTests/gradeSpecTests.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { onlyInFullTier } from '../sweep.ts';
import { firstFailureOf } from './blameScore.ts';
import { heldOutRaftsByStyle, raftsByCodingStyle } from './correctRafts.ts';
import { courseMistakes } from './courseMistakes.ts';
import { addVolatileFieldEdit, applySourceReplacements } from './sourceEdits.ts';

allowUserCode(createUserCodeProgram);

const mistake = (does: string) => (courseMistakes.find((each) => each.does === does) ?? expect.unreachable(does)).request;

function expectBlame(does: string, by: string, name: string, source: string): void {
  const request = mistake(does);
  const { line, blame } = firstFailureOf(request)?.finding ?? expect.unreachable();
  expect(blame).toEqual({ line, by, function: name });
  expect(request.code.text.split('\n')[(line ?? 0) - 1]).toContain(source);
}

test.each([
  ['stand: claims one entry more', 'change', 'onElectionTimeout', 'lastLogIndex: node.log.length'],
  ['disk: doesn’t save its vote', 'unsaved', 'onRequestVote', 'node.votedFor = message.from'],
])('the mistake "%s" is located by the method "%s"', expectBlame);

onlyInFullTier(
  test.each([
    ['stand: makes a set of the letters of its name', 'change', 'onElectionTimeout', 'new Set(node.id)'],
    ['count: counts old votes', 'gap', 'onRequestVoteReply', "node.role != 'candidate'"],
    ['repair: takes its last entry for the last new one', 'change', 'onAppendEntries', 'const lastNew'],
    ['forgotten: counts copies of old entries', 'function', 'advanceCommitIndex', 'function advanceCommitIndex'],
  ]),
)('the mistake "%s" is located by the method "%s"', expectBlame);

test.each([
  ['resets the timer', 'node.resetElectionTimer();', 'gap'],
  // The repair of onMessage leads to more votes without a reset, which count against it.
  ['keeps the timer', '', 'function'],
])('a vote that onMessage keeps is blamed there, and not on the user’s onRequestVote that %s', (_, reset, by) => {
  const request = mistake('terms: keeps its vote');
  const text = request.code.text.replace(
    /(?<=function onRequestVote\(node, message\) \{)[^]*?(?=^\})/m,
    `
  const { from, term, lastLogIndex, lastLogTerm } = message;
  const mine = node.log.at(-1).term;
  let voteGranted = false;
  if (term >= node.currentTerm && node.votedFor === null && (lastLogTerm > mine || (lastLogTerm === mine && lastLogIndex >= node.log.length - 1))) {
    voteGranted = true;
    node.votedFor = from;
    ${reset}
  }
  node.send(from, { type: 'RequestVoteReply', term: node.currentTerm, voteGranted });
`,
  );
  expect(firstFailureOf({ ...request, code: { ...request.code, text } })).toMatchObject({
    test: 'newTermFreesVote',
    finding: { blame: { by, function: 'onMessage' } },
  });
});

onlyInFullTier(test)('an error thrown in provided code is blamed on the user’s line that caused it', () => {
  const request = mistake('back-up: backs up below the beginning');
  const given = /^function sendEntries[^]*?^\}/m;
  const text = request.code.text.replace(given, () => given.exec(mistake('stand: stays in its term').code.text)?.[0] ?? '');
  const { mismatch, line } = firstFailureOf({ ...request, code: { ...request.code, text } })?.finding ?? expect.unreachable();
  expect(mismatch.kind).toBe('stopped');
  expect(text.split('\n')[(line ?? 0) - 1]).toContain('node.nextIndex[peer] = node.nextIndex[peer] - 1');
});

onlyInFullTier(test)('missing saves are blamed on the handler, not on the provided line that disables automatic saving', () => {
  const text = starterSourceOfStep(findCourseStep('disk') ?? expect.unreachable(), {});
  expect(firstFailureOf({ code: { text }, stages: ['disk'] })?.finding?.blame).toMatchObject({
    by: 'unsaved',
    function: 'onElectionTimeout',
  });
});

onlyInFullTier(test)('a field in the wrong declaration is blamed, in a Raft of another style', () => {
  const text = applySourceReplacements(
    raftsByCodingStyle.assistant,
    ['  votedFor: null,\n', ''],
    ['  role: F', '  votedFor: null,\n  role: F'],
  );
  const { blame } = firstFailureOf({ code: { text }, stages: ['disk'] })?.finding ?? expect.unreachable();
  expect(blame).toEqual({ line: text.split('\n').indexOf('  votedFor: null,') + 1, by: 'change', function: 'volatileState' });
});

onlyInFullTier(test)('a snapshot that is declared as volatile is blamed, in a Raft with a rewritten declaration', () => {
  const field = "  snapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, data: '' },\n";
  const text = applySourceReplacements(SNAPSHOT_RAFT_SOURCE, [field, ''], addVolatileFieldEdit(`${field}a: 0,\nb: 0,\nc: 0,\nd: 0`));
  expect(firstFailureOf({ code: { text }, stages: ['snapshots'] })?.finding?.blame).toMatchObject({
    by: 'change',
    function: 'volatileState',
  });
});

onlyInFullTier(test.each(Object.entries({ ...raftsByCodingStyle, ...heldOutRaftsByStyle })))(
  'the Raft %s still passes appliesInOrder with probes inserted',
  (_, text) => {
    const program = new RepairableRaft(text).programWith({ text }, null);
    expect(passesSpecCase('appliesInOrder', 0, { code: { text }, program })).toBe(true);
  },
);

onlyInFullTier(test)('the fuzzer and the tests blame the same line', () => {
  const request = mistake('repair: confirms its whole log');
  const { counterexample } = runToCompletion(runFuzzer({ code: { text: request.code.text } }, 1, { polish: 0 }, createLineBlameContext()));
  expect(counterexample?.blame).toMatchObject(firstFailureOf(request)?.finding?.blame ?? expect.unreachable());
});
