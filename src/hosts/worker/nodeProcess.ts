/**
 * Handles the requests sent to one node's worker: start, adopt saved memory, or run steps. Contains no threading code, so tests
 * can call it directly; nodeWorker.ts connects it to a message port.
 */
import type { NodeInput } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import { DeduplicatingEntryCodec } from '../../trace/deduplicatingEntryCodec.ts';
import { toNodeFailure, canBatchNextStep } from '../host.ts';
import { type NodeProgram, createNodeProgram } from '../nodeProgram.ts';
import { createNodeMemoryBaseline, computeNodeMemoryPatch, type NodeMemoryBaseline } from './memoryPatch.ts';
import { decodeInputs, encodeStepResults, type NodeWorkerResponse, type NodeStepResult, type NodeWorkerRequest } from './protocol.ts';

interface RunningNode {
  readonly node: RaftNode;
  readonly bugs: readonly string[];
  program: NodeProgram;
  readonly shadow: NodeMemoryBaseline;
}

/**
 * Creates the request handler of one node process. Once the node's program has thrown, every step request gets that error as its
 * response.
 */
export function createNodeWorkerHandler(): (request: NodeWorkerRequest) => NodeWorkerResponse {
  let running: RunningNode | null = null;
  const known = new DeduplicatingEntryCodec();
  let failure = toNodeFailure('', 'this process has not started');
  const fail = (thrown: unknown): void => {
    running = null;
    failure = toNodeFailure('', thrown);
  };
  const failed = (): NodeWorkerResponse => ({ is: 'failed', error: failure.message, ...(failure.slip && { slip: failure.slip }) });
  return (request) => {
    if (typeof request === 'string') {
      const done = running === null ? [] : runBatch(running, decodeInputs(request, known), fail);
      return done.length === 0 ? failed() : encodeStepResults(done, known);
    }
    try {
      const { bugs } = request;
      const { code } = request.op === 'start' ? request.start : request.memory;
      const program = createNodeProgram({ bugs, ...(code && { code }) });
      const node = request.op === 'start' ? program.create(request.start) : request.memory;
      running = { node, bugs, program, shadow: createNodeMemoryBaseline(node) };
      known.reset(node.log.entries);
      return { is: 'up', memory: node };
    } catch (thrown) {
      fail(thrown);
      return failed();
    }
  };
}

/**
 * Runs the first input, and further ones while `canBatchNextStep` allows it. Passes an exception to `fail` and returns the steps
 * done before it.
 */
function runBatch(running: RunningNode, inputs: readonly NodeInput[], fail: (thrown: unknown) => void): NodeStepResult[] {
  const { node, bugs, shadow } = running;
  const done: NodeStepResult[] = [];
  try {
    for (const input of inputs) {
      const last = done.at(-1);
      if (last !== undefined && !canBatchNextStep(last.outcome, input)) break;
      if (input.code !== undefined) running.program = createNodeProgram({ bugs, code: input.code });
      const outcome = running.program.step(node, input);
      done.push({ outcome, patch: computeNodeMemoryPatch(node, shadow) });
    }
  } catch (thrown) {
    fail(thrown);
  }
  return done;
}
