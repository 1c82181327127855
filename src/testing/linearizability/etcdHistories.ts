/** Loads the recorded etcd register histories in fixtures/, each with its known linearizability verdict. */
import { readFileSync } from 'node:fs';
import type { OperationEndStatus } from '../../checking/linearizability/linearizability.ts';
import type { RegisterCall } from '../../checking/linearizability/objectModel.ts';

/** The invocation or the completion of an operation in a history. Operations are numbered from 1. */
export type HistoryEvent =
  | { readonly operation: number; readonly call: RegisterCall }
  | { readonly operation: number; readonly outcome: OperationEndStatus };

export interface HistoryWithExpectedVerdict {
  readonly name: string;
  readonly linearizable: boolean;
  readonly events: readonly HistoryEvent[];
}

interface Fixture {
  readonly histories: Readonly<Record<string, { readonly linearizable: boolean; readonly events: string }>>;
}

/** Reads and parses all the recorded etcd client histories that are used to test the linearizability checker. */
export function loadEtcdHistories(): HistoryWithExpectedVerdict[] {
  const text = readFileSync(new URL('./fixtures/etcdRegister.json', import.meta.url), 'utf8');
  const { histories } = JSON.parse(text) as Fixture;
  return Object.entries(histories).map(([name, { linearizable, events }]) => ({
    name,
    linearizable,
    events: readEvents(events),
  }));
}

function readEvents(text: string): HistoryEvent[] {
  const pending = new Map<string, { readonly operation: number; readonly call: RegisterCall }>();
  let operations = 0;
  return text.split(' ').map((token) => {
    const [, process = '', sign = '', value = ''] = /^(\d+)([?!~-])(.*)$/.exec(token) ?? [];
    if (sign === '?') {
      operations += 1;
      const begun = { operation: operations, call: readCall(value) };
      pending.set(process, begun);
      return begun;
    }
    const begun = pending.get(process);
    if (begun === undefined) throw new Error(`nothing is under way that "${token}" could end`);
    pending.delete(process);
    return { operation: begun.operation, outcome: readOutcome(begun.call, sign, value) };
  });
}

function readCall(text: string): RegisterCall {
  if (text === 'r') return { op: 'read' };
  if (text.startsWith('w')) return { op: 'write', value: text.slice(1) };
  const [expected = '', next = ''] = text.slice(1).split(',');
  return { op: 'cas', expected, next };
}

function readOutcome(call: RegisterCall, sign: string, value: string): OperationEndStatus {
  if (sign === '~') return { status: 'unknown' };
  if (call.op === 'read') return { status: 'ok', answer: value === 'nil' ? null : value };
  // A compare-and-set that failed has seen another value than it expected.
  return { status: 'ok', answer: call.op === 'cas' ? sign === '!' : null };
}
