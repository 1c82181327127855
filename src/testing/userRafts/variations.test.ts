/** Checks the grader on mistakes inside, or together with, legal variations such as pre-vote, CheckQuorum and pipelining. */
import { expect, test } from 'vitest';
import { coursePartOfTest, type SpecTestId } from '../../grader/testList.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { plainText } from '../../i18n/text.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { onlyInFullTier } from '../sweep.ts';
import { firstFailureOf, scoreBlame } from './blameScore.ts';
import { raftsByCodingStyle } from './correctRafts.ts';
import { legalRaftVariants } from './legalVariants.ts';
import {
  applySourceReplacements,
  editBuiltInRaft,
  insertAfterEdit,
  insertBeforeEdit,
  optimisticNextIndexEdit,
  type SourceReplacement,
} from './sourceEdits.ts';

allowUserCode(createUserCodeProgram);

const preVote = raftsByCodingStyle.etcdLike;
const longPipelining = editBuiltInRaft(optimisticNextIndexEdit, [
  '  node.nextIndex[peer] = node.log.length;\n}',
  '  const { log } = node;\n  const size = log.length;\n  const sent = size - 1;\n  const next = sent + 1;\n  node.nextIndex[peer] = next;\n}',
]);
const checkQuorum = legalRaftVariants['stays with its leader, and steps down without a quorum'] ?? '';

onlyInFullTier(
  test.each<[string, SpecTestId, string, SourceReplacement]>([
    [
      'adds a late vote to its pre-votes',
      'countsAfresh',
      preVote,
      insertBeforeEdit(
        '  if (asksForVote) answerVote',
        "  if (r.role === 'preCandidate' && m.type === 'RequestVoteReply') r.role = 'candidate';\n",
      ),
    ],
    [
      'resets its timer on a refused pre-vote',
      'refusalKeepsTimer',
      preVote,
      insertAfterEdit('function answerVote(r, m) {\n', "  if (m.type === 'PreVote') r.resetElectionTimer();\n"),
    ],
    [
      'frees its vote when it asks for pre-votes',
      'votesForItself',
      // Making this shortcut unconditional would hide the mistake.
      applySourceReplacements(preVote, [
        "campaign(r, 'preCandidate');",
        "campaign(r, r.peers.length === 0 ? 'candidate' : 'preCandidate');",
      ]),
      insertBeforeEdit('  const [type, term] =', "  if (role === 'preCandidate') r.votedFor = null;\n"),
    ],
    ['leaves itself out of its quorum', 'leaderStays', checkQuorum, ['1 + node.peers.filter', 'node.peers.filter']],
    [
      'pipelines, and commits by nextIndex',
      'minorityCommitsNothing',
      editBuiltInRaft(optimisticNextIndexEdit),
      ['node.matchIndex[peer] >= index', 'node.nextIndex[peer] > index'],
    ],
    [
      'pipelines in a rewritten function, and commits by nextIndex',
      'minorityCommitsNothing',
      longPipelining,
      ['node.matchIndex[peer] >= index', 'node.nextIndex[peer] > index'],
    ],
    [
      'gets a remark for saving late, and votes twice',
      'secondGetsNone',
      legalRaftVariants['asks for votes first and saves then'] ?? '',
      ['node.votedFor === null || node.votedFor === from', 'true'],
    ],
  ]),
)('a Raft that %s fails %s, and the variation isn’t blamed', (_, id, correct, mistake) => {
  const text = applySourceReplacements(correct, mistake);
  const failure = firstFailureOf({ code: { text }, quick: true, stages: [coursePartOfTest(id)] });
  expect(failure?.test).toBe(id);
  expect(scoreBlame(text, [correct], failure?.finding)).toMatchObject({ isFunctionRight: true, isCorrectCodeRed: false });
});

test('a violation in the test of another rule is explained by the violated property', () => {
  const text = editBuiltInRaft(
    insertBeforeEdit('  const isFree', '  if (!isUpToDate && term === node.currentTerm) node.votedFor = null;\n'),
  );
  const failure = firstFailureOf({ code: { text }, quick: true, stages: ['forgotten'] }) ?? expect.unreachable();
  expect([failure.test, plainText(graderWords.finding(failure)?.why ?? [])]).toEqual([
    'figure8',
    'A second vote can elect a second leader in the same term.',
  ]);
});
