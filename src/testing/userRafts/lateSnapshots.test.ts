/** Checks that the snapshot tests reach their situation with a Raft that takes or sends its snapshots late. */
import { expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { onlyInFullTier, sampleForTestTier } from '../sweep.ts';
import { firstFailureOf } from './blameScore.ts';
import { legalRaftVariants } from './legalVariants.ts';
import { addVolatileFieldEdit, applySourceReplacements, insertAfterEdit } from './sourceEdits.ts';

allowUserCode(createUserCodeProgram);

const threshold = legalRaftVariants['takes a snapshot only if it saves five entries'] ?? '';
const lateRafts = Object.entries({
  'waits for five entries': threshold,
  'stores its snapshot when the next message arrives': applySourceReplacements(
    threshold,
    addVolatileFieldEdit('offered: null'),
    ['if (placeOf(node, snapshot.lastIncludedIndex) >= 5) compact(node, snapshot);', 'node.offered = snapshot;'],
    insertAfterEdit(
      'export function onMessage(node, { term }) {\n',
      '  if (node.offered !== null) compact(node, node.offered);\n  node.offered = null;\n',
    ),
    insertAfterEdit('export function onHeartbeatTimeout(node) {\n', '  onMessage(node, { term: 0 });\n'),
  ),
  'keeps eight entries for slow peers': legalRaftVariants['keeps eight entries behind its snapshot for slow peers'] ?? '',
});

test.each(sampleForTestTier(lateRafts, 1))('a Raft that %s passes the snapshot tests', (_, text) => {
  const { verdicts } = runToCompletion(gradeUserCode({ code: { text }, stages: ['snapshots'] }));
  expect(verdicts.filter(({ status }) => status !== 'passed').map((each) => each.test)).toEqual([]);
});

onlyInFullTier(test.each(lateRafts))('a Raft that %s fails if it doesn’t restore its data', (_, correct) => {
  const text = applySourceReplacements(correct, ['  node.restore(node.snapshot);\n', '']);
  const failure = firstFailureOf({ code: { text }, stages: ['snapshots'] });
  expect([failure?.test, failure?.finding?.blame?.function]).toEqual(['installsSnapshot', 'onInstallSnapshot']);
});
