import { afterAll, expect, it, vi } from 'vitest';
import { SameThreadHost } from '../hosts/inline/sameThreadHost.ts';
import { createNodeWorkerHandler } from '../hosts/worker/nodeProcess.ts';
import type { MessagePortHandover, NodeWorkerRequest } from '../hosts/worker/protocol.ts';
import { WorkerHost } from '../hosts/worker/workerHost.ts';
import type { NodeInput, NodeStepEffects } from '../raft/contract.ts';
import type { NodeId } from '../raft/types.ts';
import { nodeHostContractChecks, runNodeHostChecks } from './hostChecks.ts';
import { defineNodeHostTests } from './hostContract.ts';
import { onlyInFullTier } from './sweep.ts';

/**
 * Stands in for a Web Worker with a node worker in it: the real node process,
 * over the real port, with everything cloned on its way, and no thread.
 */
class NodeWorkerStandIn {
  onerror: ((event: unknown) => void) | null = null;
  #port: MessagePort | null = null;

  postMessage({ port }: MessagePortHandover): void {
    const answer = createNodeWorkerHandler();
    this.#port = port;
    port.onmessage = (event: MessageEvent<NodeWorkerRequest>) => port.postMessage(answer(event.data));
  }

  terminate(): void {
    this.#port?.close();
  }
}

vi.stubGlobal('Worker', NodeWorkerStandIn);
afterAll(() => vi.unstubAllGlobals());

onlyInFullTier(defineNodeHostTests)('InlineHost', () => new SameThreadHost());
// The browser tests run the same checks with real worker threads.
defineNodeHostTests('WorkerHost without its threads', () => new WorkerHost());

it('the host contract checks catch a host that loses part of a node’s state', async () => {
  class Forgetful extends SameThreadHost {
    override step(id: NodeId, input: NodeInput): NodeStepEffects {
      const outcome = super.step(id, input);
      this.memory(id).votes = {};
      return outcome;
    }
  }
  const failures = await runNodeHostChecks(() => new Forgetful());
  expect(failures.join('\n')).toMatch(/memory of S\d: votes/);
  expect(failures.length).toBeLessThan(nodeHostContractChecks.length);
});
