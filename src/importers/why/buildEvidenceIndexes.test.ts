import { expect, it } from 'vitest';
import { importTexts } from '../read.testkit.ts';

const STEP_DOWN = `2026/06/01 12:00:01 [WARN] raft: Failed to contact 10.0.0.2:8300 in 501ms
2026/06/01 12:00:01 [WARN] raft: Failed to contact quorum of nodes, stepping down
2026/06/01 12:00:01 [INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state
2026/06/01 12:00:03 [INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state
`;

it.each([0, 1, 8, 15, 20])('keeps the evidence of a log that lacks its first %i characters', (cut) => {
  const [change] = importTexts(STEP_DOWN.slice(cut)).why[0]?.changes ?? [];
  expect(change?.went.map(({ kind }) => kind)).toContain('quorumLost');
  expect(change?.at).toBe(Date.UTC(2026, 5, 1, 12, 0, 1));
});

it('infers a two-node cluster from one unreachable peer only if the log begins before the step-down', () => {
  const mayHaveMoreNodes = (text: string) => importTexts(text).why[0]?.coverage.hasUnnamed;
  expect(mayHaveMoreNodes(STEP_DOWN)).toBe(true);
  expect(mayHaveMoreNodes(`2026/06/01 11:59:00 [INFO] agent: Synced node info\n${STEP_DOWN}`)).toBe(false);
});
