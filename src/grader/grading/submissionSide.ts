/**
 * Implements the thread that runs a student's submission during homework grading. It runs the tests only to generate the nodes'
 * inputs, and records each node's reply for the grader thread. Its own verdicts are discarded.
 */
import type { Resumable } from '../../base/resumable.ts';
import { clonePrng } from '../../base/prng.ts';
import { toNodeFailure } from '../../hosts/host.ts';
import { allowUserCode, type NodeProgram } from '../../hosts/nodeProgram.ts';
import { type NodeMemoryBaseline, createNodeMemoryBaseline, computeNodeMemoryPatch } from '../../hosts/worker/memoryPatch.ts';
import { freezeBuiltIns, freezeDeeply, removeFunctionConstructors } from '../../userCode/frozenBuiltIns.ts';
import { UserCodeError } from '../../userCode/runtimeChecks.ts';
import { compileUserSource, memoizeBySource, sandboxedGlobals } from '../../userCode/loadCode.ts';
import { createRaftModule } from '../../userCode/raftModule.ts';
import { userNodePrototype } from '../../userCode/userNode.ts';
import { checkUserCode, UserCodeProgram, loadUserRule } from '../../userCode/userCodeProgram.ts';
import { createNode } from '../../raft/node.ts';
import { paperRules, type Rules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { ClusterUserCode } from '../../trace/run.ts';
import { javaScriptInspector, gradeUserCode } from '../gradeCode.ts';
import {
  type SubmissionThreadMessage,
  type SubmittedCodeCapabilities,
  formatNodeInputLabel,
  createInspectorForSubmission,
} from './gradingProtocol.ts';
import { SubmissionReplyWriter } from './writeReplies.ts';

/** A batch ends at the first yield after this many lines have been written. */
const BATCH_LINES = 2000;

/**
 * Freezes everything that user code could use to share state between nodes, or across a restart, and disables the function
 * constructors. It can't be undone.
 */
export function lockDownThread(): void {
  removeFunctionConstructors();
  freezeBuiltIns();
  freezeDeeply([sandboxedGlobals, userNodePrototype, UserCodeError]);
}

const compileCached = memoizeBySource((text) => compileUserSource(text));

/**
 * One node between a start and the next crash. It has its own instance of the code, and `shadow` tracks the state that the grader
 * has been sent.
 */
interface NodeInstance {
  readonly program: NodeProgram;
  readonly shadow: NodeMemoryBaseline;
}

function createRecordingProgram(code: ClusterUserCode, rules: Rules, writer: SubmissionReplyWriter): NodeProgram {
  const instances = new WeakMap<RaftNode, NodeInstance>();
  const freshProgram = (): NodeProgram =>
    new UserCodeProgram(code, rules, { raft: (text) => createRaftModule(compileCached(text)()), rule: loadUserRule });
  return {
    create(start) {
      const prng = clonePrng(start.prng);
      const program = freshProgram();
      const node = program.create(start);
      if (node.code === undefined) return node;
      // The grader also starts from the node's disk, so the first patch is relative to that.
      const shadow = createNodeMemoryBaseline(createNode({ ...start, prng }, paperRules));
      instances.set(node, { program, shadow });
      writer.writeStart(formatNodeInputLabel(node.id, start), node.own !== undefined, computeNodeMemoryPatch(node, shadow));
      return node;
    },
    step(node, input) {
      // A node restored from a checkpoint hasn't been through `create`.
      const instance = instances.get(node) ?? { program: freshProgram(), shadow: createNodeMemoryBaseline(node) };
      instances.set(node, instance);
      if (node.code === undefined) return instance.program.step(node, input);
      // Reset `RegExp.lastMatch`, the only shared state that freezing doesn't protect.
      /^/.test('');
      try {
        const outcome = instance.program.step(node, input);
        writer.writeStep(formatNodeInputLabel(node.id, input), outcome, computeNodeMemoryPatch(node, instance.shadow));
        return outcome;
      } catch (error) {
        writer.writeError(formatNodeInputLabel(node.id, input), toNodeFailure(node.id, error));
        throw error;
      }
    },
  };
}

function traitsOf(text: string): SubmittedCodeCapabilities {
  const { runs, slips, snapshots, savesByHand } = checkUserCode(text);
  const keepsMore = javaScriptInspector.keepsMore?.(text) ?? false;
  return { snapshots, savesByHand, keepsMore, ...(!runs && { loadError: { line: slips[0]?.line ?? null, slip: slips[0] } }) };
}

/**
 * Creates the message handler of the thread that executes a student's submitted code. Each call runs the tests further, and
 * returns the next batch of reply lines for the grading thread.
 */
export function createSubmissionThreadHandler(): (request: SubmissionThreadMessage) => string {
  const writer = new SubmissionReplyWriter();
  let tests: Resumable<unknown, unknown> | null = null;
  return (request) => {
    if (request !== null) {
      const traits = traitsOf(request.code.text);
      writer.writeLine(traits);
      tests = gradeUserCode(request, createInspectorForSubmission(traits));
    }
    allowUserCode((code, rules) => createRecordingProgram(code, rules, writer));
    while (tests !== null && writer.lineCount < BATCH_LINES) {
      // Stop after running out of memory: the grade is settled, and filling the memory in every further test would take minutes.
      if (tests.next().done === true || writer.isOutOfMemory) tests = null;
      writer.writeYieldMarker();
    }
    return writer.takeBatch();
  };
}
