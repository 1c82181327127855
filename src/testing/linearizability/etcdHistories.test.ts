import { describe, expect, it } from 'vitest';
import { createLinearizabilityChecker, type LinearizabilityChecker } from '../../checking/linearizability/linearizability.ts';
import { type RegisterCall, registerModel } from '../../checking/linearizability/objectModel.ts';
import { loadEtcdHistories, type HistoryEvent } from './etcdHistories.ts';

const histories = loadEtcdHistories();

function feed(check: LinearizabilityChecker<RegisterCall>, event: HistoryEvent): void {
  if ('call' in event) check.invoke(event.operation, 'register', event.call);
  else check.return(event.operation, event.outcome);
}

describe('60 recorded histories of an etcd register', () => {
  it('all load, and more than five are linearizable', () => {
    expect(histories).toHaveLength(60);
    expect(histories.filter(({ linearizable }) => linearizable).length).toBeGreaterThan(5);
  });

  it.each(histories)('$name: linearizable is $linearizable', ({ linearizable, events }) => {
    const check = createLinearizabilityChecker(registerModel);
    for (const event of events) feed(check, event);
    expect(check.verdict()).toBe(linearizable ? 'linearizable' : 'not');
  });
});
