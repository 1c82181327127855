import { expect, it } from 'vitest';
import { importNamedTexts, importSamples, importTexts, loadExcerpts } from '../../importers/read.testkit.ts';
import { isLaneInactive } from './absenceOfLane.ts';

it('counts a removed node as inactive once its log has ended', () => {
  const [kept, removed] = ['a'.repeat(16), 'b'.repeat(16)];
  const line = (second: number, text: string): string => `2026-06-01 10:00:${second}.000000 I | ${text}\n`;
  const trace = importTexts(
    line(10, `raft: ${kept} became leader at term 4`) +
      line(20, `etcdserver/membership: removed member ${removed} from cluster 1`) +
      line(50, 'mvcc: store.index: compact 5'),
    line(11, `raft: raft.node: ${removed} elected leader ${kept} at term 4`) + line(30, `raft: ${removed} became candidate at term 5`),
  );
  expect([15, 25, 35].map((second) => isLaneInactive(trace, 1, Date.UTC(2026, 5, 1, 10, 0, second)))).toEqual([false, false, true]);
});

it('counts a member that was told to stop as active while it still holds elections', () => {
  const trace = importSamples('etcd-text/n1.log', 'etcd-text/n2.log', 'etcd-text/n3.log');
  const activeAt = (second: number): string[] =>
    trace.lanes.filter((_, lane) => !isLaneInactive(trace, lane, Date.UTC(2026, 10, 27, 17, 44, second))).map(({ label }) => label);
  expect([37, 42, 43].map(activeAt)).toEqual([['n1'], ['n1'], []]);
});

it('counts a member as inactive once its server has started with a new id', () => {
  const trace = importNamedTexts(loadExcerpts('etcdMaintenance.txt').get('newToken') ?? []);
  const inactiveAt = (event: number): boolean[] =>
    trace.lanes.map((_, lane) => isLaneInactive(trace, lane, trace.events.get(event)?.time ?? null));
  expect(inactiveAt(0)).not.toContain(true);
  expect(inactiveAt(trace.events.length - 1)).toEqual(trace.lanes.map(({ cluster }) => cluster === 0));
});
