/**
 * Wraps the checks for `NodeHost` implementations, which run the nodes' processes (hostChecks.ts), as a Vitest suite. In a
 * browser, use `runNodeHostChecks` instead.
 */
import { describe, it } from 'vitest';
import { nodeHostContractChecks, type NodeHostFactory } from './hostChecks.ts';

/**
 * Registers one test for each requirement on a `NodeHost` (which runs the nodes' processes), against the implementation that
 * `makeHost` creates.
 */
export function defineNodeHostTests(name: string, makeHost: NodeHostFactory): void {
  describe(`${name} keeps the contract of hosts`, () => {
    it.each(nodeHostContractChecks.map((check) => [check.name, check] as const))('%s', async (_name, check) => {
      await check.run(makeHost);
    });
  });
}
