import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type KeyValueOperation, dictSequentialSpec } from '../../checking/linearizability/objectModel.ts';
import { createLinearizabilityChecker, type LinearizabilityChecker } from '../../checking/linearizability/linearizability.ts';
import { chooseByTestTier } from '../sweep.ts';
import { generateRandomHistory, isLinearizableByBruteForce, feedHistoryEvent, type DictHistoryEvent } from './randomHistories.ts';

function fed(events: readonly DictHistoryEvent[]): LinearizabilityChecker<KeyValueOperation> {
  const check = createLinearizabilityChecker(dictSequentialSpec);
  for (const event of events) feedHistoryEvent(check, event);
  return check;
}

const inWords = (right: boolean): string => (right ? 'linearizable' : 'not');

describe('the linearizability checker, compared with brute force', () => {
  it.each([true, false])('gives the same verdict after every event of a short history (wrong answers: %s)', async (lies) => {
    await fc.assert(
      fc.property(generateRandomHistory(7, lies), (events) => {
        const check = createLinearizabilityChecker(dictSequentialSpec);
        let right = true;
        for (const [at, event] of events.entries()) {
          feedHistoryEvent(check, event);
          right &&= isLinearizableByBruteForce(events.slice(0, at + 1));
          expect(check.verdict()).toBe(inWords(right));
        }
      }),
      { seed: 1, numRuns: chooseByTestTier(100, 1000) },
    );
  });

  it.each([true, false])('gives the same verdict on a history long enough to be pruned (wrong answers: %s)', async (lies) => {
    await fc.assert(
      fc.property(generateRandomHistory(40, lies), (events) => {
        expect(fed(events).verdict()).toBe(inWords(isLinearizableByBruteForce(events)));
      }),
      { seed: 1, numRuns: chooseByTestTier(20, 300) },
    );
  });
});

describe('a cloned linearizability checker', () => {
  it('leaves the original able to continue, unaffected by events fed to the clone', () => {
    const original = fed([{ operation: 1, call: { read: 'x' } }]);
    const wrongAnswer: DictHistoryEvent = { operation: 1, outcome: { status: 'ok', answer: 'never written' } };
    const clone = original.clone();
    feedHistoryEvent(clone, wrongAnswer);
    expect([original.findings.length, clone.findings.length]).toEqual([0, 1]);
    feedHistoryEvent(original, wrongAnswer);
    expect(original.findings).toEqual(clone.findings);
  });

  it('is unaffected by later events fed to the original', async () => {
    await fc.assert(
      fc.property(
        generateRandomHistory(60, false),
        generateRandomHistory(60, true),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (events, others, share) => {
          const at = Math.floor(share * events.length);
          const first = fed(events.slice(0, at));
          const second = first.clone();
          // The original gets different operations with the same ids, which must not leak into the clone.
          for (const event of others) feedHistoryEvent(first, event);
          for (const event of events.slice(at)) feedHistoryEvent(second, event);
          const third = second.clone();
          expect(third.verdict()).toBe('linearizable');
          expect(third.size).toBe(fed(events).size);
        },
      ),
      { seed: 1, numRuns: chooseByTestTier(8, 80) },
    );
  });
});
