/** Generates random client histories, and provides a brute-force reference against which the linearizability checker is tested. */
import * as fc from 'fast-check';
import { type OperationReturnValue, type KeyValueOperation, dictSequentialSpec } from '../../checking/linearizability/objectModel.ts';
import type { OperationEndStatus, LinearizabilityChecker } from '../../checking/linearizability/linearizability.ts';

export type DictHistoryEvent =
  | { readonly operation: number; readonly call: KeyValueOperation }
  | { readonly operation: number; readonly outcome: OperationEndStatus };

/** Passes one history event to the checker, as an operation on the key `x`. */
export function feedHistoryEvent(check: LinearizabilityChecker<KeyValueOperation>, event: DictHistoryEvent): void {
  if ('call' in event) check.invoke(event.operation, 'x', event.call);
  else check.return(event.operation, event.outcome);
}

interface HistoryOperation {
  readonly call: KeyValueOperation;
  readonly invokedAt: number;
  returnedAt: number;
  answer: OperationReturnValue | undefined;
  refused: boolean;
}

/**
 * Decides linearizability by trying every order of the operations. Its only optimisation is to remember which combinations of
 * state and remaining operations have already failed.
 */
export function isLinearizableByBruteForce(events: readonly DictHistoryEvent[], start: string | null = dictSequentialSpec.start): boolean {
  const whole = new Map<number, HistoryOperation>();
  for (const [at, event] of events.entries()) {
    if ('call' in event) {
      whole.set(event.operation, { call: event.call, invokedAt: at, returnedAt: Infinity, answer: undefined, refused: false });
      continue;
    }
    const operation = whole.get(event.operation);
    if (operation === undefined) throw new Error('it returns before it begins');
    if (event.outcome.status === 'refused') operation.refused = true;
    if (event.outcome.status === 'ok') {
      operation.answer = event.outcome.answer;
      operation.returnedAt = at;
    }
  }
  return hasValidOrder(
    [...whole.values()].filter(({ refused }) => !refused),
    start,
    new Set(),
  );
}

function hasValidOrder(left: readonly HistoryOperation[], state: string | null, failed: Set<string>): boolean {
  const firstReturn = Math.min(...left.map(({ returnedAt }) => returnedAt));
  if (firstReturn === Infinity) return true;
  const here = JSON.stringify([state, left.map(({ invokedAt }) => invokedAt)]);
  if (failed.has(here)) return false;
  failed.add(here);
  return left.some((operation) => {
    if (operation.invokedAt > firstReturn) return false;
    const { next, answer } = dictSequentialSpec.apply(state, operation.call);
    if (operation.answer !== undefined && operation.answer !== answer) return false;
    return hasValidOrder(
      left.filter((each) => each !== operation),
      next,
      failed,
    );
  });
}

const text = fc.constantFrom('1', '2', '3');
const anyCall: fc.Arbitrary<KeyValueOperation> = fc.oneof(
  fc.constant<KeyValueOperation>({ read: 'x' }),
  fc.constant<KeyValueOperation>({ delete: 'x' }),
  text.map((value): KeyValueOperation => ({ set: ['x', value] })),
  text.map((value): KeyValueOperation => ({ append: ['x', value] })),
  fc.tuple(fc.option(text), text).map(([expected, next]): KeyValueOperation => ({ cas: ['x', expected, next] })),
);

const anyStep = fc.record({ client: fc.nat(4), call: anyCall, luck: fc.nat(399) });

interface Client {
  readonly operation: number;
  readonly call: KeyValueOperation;
  /** Undefined until the operation has taken effect. */
  answer?: OperationReturnValue;
}

/**
 * Generates a history of up to `maxOperations` operations by five clients on a correct object. With `lies`, some replies are
 * replaced by wrong ones, which makes about half of the histories non-linearizable.
 */
export function generateRandomHistory(maxOperations: number, lies: boolean): fc.Arbitrary<DictHistoryEvent[]> {
  const steps = fc.array(anyStep, { minLength: 3 * maxOperations, maxLength: 3 * maxOperations });
  return fc
    .tuple(steps, fc.nat(99))
    .map(([list, honesty]) => simulateHistory(list, maxOperations, lies ? 1 + (honesty % (900 / maxOperations)) : 0));
}

function simulateHistory(
  steps: readonly { readonly client: number; readonly call: KeyValueOperation; readonly luck: number }[],
  maxOperations: number,
  lying: number,
): DictHistoryEvent[] {
  // Make failures rarer in longer histories, because each operation with an unknown outcome slows every later search.
  const failureRate = Math.ceil(600 / maxOperations);
  const events: DictHistoryEvent[] = [];
  const clients = new Map<number, Client>();
  const orphans: Client[] = [];
  let state = dictSequentialSpec.start;
  let operations = 0;
  const takeEffect = (client: Client): void => {
    const { next, answer } = dictSequentialSpec.apply(state, client.call);
    state = next;
    client.answer = answer;
  };
  for (const { client: name, call, luck } of steps) {
    const client = clients.get(name);
    if (client === undefined) {
      if (operations === maxOperations) continue;
      operations += 1;
      clients.set(name, { operation: operations, call });
      events.push({ operation: operations, call });
      if (luck % 10 === 0 && orphans[0] !== undefined) takeEffect(orphans.shift() as Client);
    } else if (client.answer === undefined && luck >= failureRate) takeEffect(client);
    else {
      clients.delete(name);
      const { answer } = client;
      const status = answer === undefined ? (luck < failureRate / 2 ? 'refused' : 'unknown') : luck < failureRate / 4 ? 'unknown' : 'ok';
      if (status === 'unknown' && answer === undefined) orphans.push(client);
      const reported = luck > 399 - lying ? wrongAnswer(client.call, answer ?? null) : (answer ?? null);
      const outcome: OperationEndStatus = status === 'ok' ? { status, answer: reported } : { status };
      events.push({ operation: client.operation, outcome });
    }
  }
  return events;
}

function wrongAnswer(call: KeyValueOperation, answer: OperationReturnValue): OperationReturnValue {
  if (typeof answer === 'boolean') return !answer;
  if ('read' in call) return answer === 's1' ? null : 's1';
  if ('append' in call) return answer === 1 ? 2 : 1;
  return answer;
}
