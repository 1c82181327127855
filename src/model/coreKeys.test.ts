import { expect, it } from 'vitest';
import { emptyLog } from '../raft/log.ts';
import { stepRaftNode } from '../raft/node.ts';
import { paperRules } from '../raft/rules.ts';
import type { Message } from '../raft/messages.ts';
import { cloneNode } from '../raft/clone.ts';
import { realMessageStateKey, realNodeStateKey, stateKeyNodeFields, stateKeyIgnoredFields, stateKeyMessageFields } from './coreKeys.ts';
import { createRealRaftMachine } from './coreMachine.ts';
import { exhaustivelyTestedBounds } from './exploration.ts';
import type { RaftNode } from '../raft/state.ts';

type OptionalField = { [K in keyof RaftNode]-?: undefined extends RaftNode[K] ? K : never }[keyof RaftNode];

const machine = createRealRaftMachine(exhaustivelyTestedBounds);
const fresh = machine.initial(0);

it('every node field is listed as either part of the state key or ignored', () => {
  // A fresh node lacks the optional fields, so the compiler keeps this list complete.
  const optional: Record<OptionalField, true> = { bugs: true, code: true, own: true, predecessorIndex: true };
  const fields = Object.keys({ ...fresh.memory, ...optional }).sort();
  // Add a new RaftNode field to realNodeStateKey and stateKeyNodeFields, or with a reason to stateKeyIgnoredFields.
  expect([...stateKeyNodeFields, ...Object.keys(stateKeyIgnoredFields)].sort()).toEqual(fields);
});

it('every message field either affects the state key or is listed as ignored', () => {
  const memory = cloneNode(fresh.memory);
  const seen: Message[] = [...stepRaftNode(memory, { kind: 'campaign', now: 0 }, paperRules).sendAfterPersist];
  const leads = {
    type: 'AppendEntries',
    from: 'S2',
    to: 'S1',
    term: 2,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
    round: 0,
  } as const;
  const asks = { type: 'RequestVote', from: 'S2', to: 'S1', term: 1, lastLogIndex: 0, lastLogTerm: 0, transfer: false } as const;
  for (const message of [asks, leads]) {
    seen.push(...stepRaftNode(cloneNode(fresh.memory), { kind: 'message', now: 0, message }, paperRules).sendAfterPersist);
  }
  seen.push(leads);
  expect(new Set(seen.map(({ type }) => type))).toEqual(new Set(Object.keys(stateKeyMessageFields)));
  for (const message of seen) {
    const known = stateKeyMessageFields[message.type];
    expect(['type', 'from', 'to', 'term', ...(known?.read ?? []), ...(known?.ignored ?? [])].sort()).toEqual(Object.keys(message).sort());
    for (const field of known?.read ?? []) {
      expect(
        realMessageStateKey({ ...message, [field]: field === 'entries' ? [{ index: 1, term: 1, command: null }] : 'another' }),
        `${message.type}.${field}`,
      ).not.toBe(realMessageStateKey(message));
    }
  }
});

it('a node’s state key depends on its term and disk, but not on write IDs or the election deadline', () => {
  const entry = { index: 1, term: 1, command: null };
  const other = { ...fresh.memory, currentTerm: 1 };
  expect(realNodeStateKey({ ...fresh, memory: other })).not.toBe(realNodeStateKey(fresh));
  expect(realNodeStateKey({ ...fresh, disk: { ...fresh.disk, log: { ...emptyLog(), entries: [entry] } } })).not.toBe(
    realNodeStateKey(fresh),
  );
  expect(realNodeStateKey({ ...fresh, memory: { ...fresh.memory, nextWriteId: 9, electionDeadline: 7 } })).toBe(realNodeStateKey(fresh));
});
