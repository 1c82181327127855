/**
 * Handles the requests sent to one node's worker: start, adopt saved memory, or run steps. Contains no threading code, so tests
 * can call it directly; nodeWorker.ts connects it to a message port.
 */
import type { NodeInput } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import { KnownEntries } from '../../trace/knownEntries.ts';
import { failureOf, letsPass } from '../host.ts';
import { type NodeProgram, programOf } from '../nodeProgram.ts';
import { shadowOf, takePatch, type PatchedMemory } from './memoryPatch.ts';
import { decodeInputs, encodeStepped, type FromNode, type Stepped, type ToNode } from './protocol.ts';

interface Running {
  readonly node: RaftNode;
  readonly bugs: readonly string[];
  program: NodeProgram;
  readonly shadow: PatchedMemory;
}

/**
 * Creates the request handler of one node process. Once the node's program has thrown, every step request gets that error as its
 * response.
 */
export function createNodeProcess(): (request: ToNode) => FromNode {
  let running: Running | null = null;
  const known = new KnownEntries();
  let failure = failureOf('', 'this process has not started');
  const fail = (thrown: unknown): void => {
    running = null;
    failure = failureOf('', thrown);
  };
  const failed = (): FromNode => ({ is: 'failed', error: failure.message, ...(failure.slip && { slip: failure.slip }) });
  return (request) => {
    if (typeof request === 'string') {
      const done = running === null ? [] : stepOn(running, decodeInputs(request, known), fail);
      return done.length === 0 ? failed() : encodeStepped(done, known);
    }
    try {
      const { bugs } = request;
      const { code } = request.op === 'start' ? request.start : request.memory;
      const program = programOf({ bugs, ...(code && { code }) });
      const node = request.op === 'start' ? program.create(request.start) : request.memory;
      running = { node, bugs, program, shadow: shadowOf(node) };
      known.begin(node.log.entries);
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
function stepOn(running: Running, inputs: readonly NodeInput[], fail: (thrown: unknown) => void): Stepped[] {
  const { node, bugs, shadow } = running;
  const done: Stepped[] = [];
  try {
    for (const input of inputs) {
      const last = done.at(-1);
      if (last !== undefined && !letsPass(last.outcome, input)) break;
      if (input.code !== undefined) running.program = programOf({ bugs, code: input.code });
      const outcome = running.program.step(node, input);
      done.push({ outcome, patch: takePatch(node, shadow) });
    }
  } catch (thrown) {
    fail(thrown);
  }
  return done;
}
