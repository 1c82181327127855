import { describe, expect, it } from 'vitest';
import { applyEntry } from '../raft/replicatedState.ts';
import { paperRules } from '../raft/rules.ts';
import { encodeSnapshotState } from '../raft/snapshotState.ts';
import { createTestNode } from '../raft/node.testkit.ts';
import type { Command } from '../raft/types.ts';
import { ReferenceStateMachine } from './referenceStateMachine.ts';

const config = { voters: ['S1'], votersOutgoing: [], learners: [] };
const next = { voters: ['S1', 'S2'], votersOutgoing: [], learners: ['S3'] };
const of = (client: string, seq: number) => ({ client, seq });

const commands: Command[] = [
  null,
  { set: ['x', '1'] },
  { set: ['x', '1'], ...of('a', 1) },
  { append: ['list', '1'], ...of('a', 2) },
  { append: ['list', '1'], ...of('a', 2) },
  { set: ['x', 'late'], ...of('a', 1) },
  { cas: ['x', '1', '2'], ...of('b', 1) },
  { cas: ['x', '1', '3'], ...of('b', 2) },
  { config: next },
  { read: 'x' },
  { append: ['x', '4'] },
  { delete: 'x', ...of('c', 1) },
  // Only two sessions are kept. Client a's was last used at index 5, so it has expired by now.
  { append: ['list', '2'], ...of('a', 3) },
  { delete: 'nothing', ...of('b', 3) },
  { append: ['list', '3'] },
];

describe('ReferenceStateMachine', () => {
  it('matches a real node’s state after every entry', () => {
    const replica = new ReferenceStateMachine(config, 2);
    const node = createTestNode({ options: { maxSessions: 2 } });
    let inForce = { config, configIndex: 0 };
    commands.forEach((command, i) => {
      const entry = { index: i + 1, term: 1, command };
      applyEntry({ node, rules: paperRules, notes: null }, entry);
      replica.apply(entry);
      if (command !== null && 'config' in command) inForce = { config: command.config as typeof config, configIndex: i + 1 };
      const { dict, sessions } = node;
      expect(replica.toSnapshotData(), `after ${JSON.stringify(command)}`).toBe(encodeSnapshotState({ dict, sessions, ...inForce }));
    });
  });

  it('returns the effect of each entry', () => {
    const replica = new ReferenceStateMachine(config, 2);
    const effects = commands.map((command, i) => replica.apply({ index: i + 1, command }));
    expect(effects.flatMap(({ ifReapplied }, i) => (ifReapplied === null ? [] : [i + 1]))).toEqual([5, 6, 13]);
    expect(effects[3]).toEqual({ key: 'list', value: { length: 1, last: '1' }, ifReapplied: null });
    expect([effects[0]?.key, effects[8]?.key, effects[9]?.key, effects[11]?.value]).toEqual([null, null, null, null]);
  });

  it('is unaffected by entries applied to its clone', () => {
    const replica = new ReferenceStateMachine(config, null);
    replica.apply({ index: 1, command: { set: ['x', '1'], client: 'a', seq: 1 } });
    const before = replica.toSnapshotData();
    const copy = replica.clone();
    copy.apply({ index: 2, command: { delete: 'x', client: 'a', seq: 2 } });
    expect([replica.toSnapshotData(), replica.index, copy.index]).toEqual([before, 1, 2]);
    expect(copy.toSnapshotData()).not.toBe(before);
  });
});
