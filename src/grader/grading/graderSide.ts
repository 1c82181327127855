/**
 * Implements the thread that grades homework. It runs the simulation, disks and checkers and produces the verdicts, but never
 * loads the student's code: nodes act out the replies that the submission thread recorded.
 */
import type { Resumable } from '../../base/resumable.ts';
import { allowUserCode, BuiltInRaftProgram, type NodeProgram } from '../../hosts/nodeProgram.ts';
import { applyNodeMemoryPatch } from '../../hosts/worker/memoryPatch.ts';
import type { NodeInput, NodeStepEffects } from '../../raft/contract.ts';
import { createNode, type NodeStartParams } from '../../raft/node.ts';
import { paperRules, type Rules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { ClusterUserCode } from '../../trace/run.ts';
import { gradeUserCode } from '../gradeCode.ts';
import type { CodeGradeResult, GradeRequest } from '../testVerdict.ts';
import {
  type SubmittedCodeCapabilities,
  type GraderThreadMessage,
  type GraderReport,
  formatNodeInputLabel,
  type CodeErrorReport,
  createInspectorForSubmission,
} from './gradingProtocol.ts';
import { InvalidSubmissionReplyError, SubmissionReplyReader } from './readReplies.ts';

const NO_OUTCOME: NodeStepEffects = { sendNow: [], persist: [], sendAfterPersist: [], replies: [], notes: [], deadline: null };

function runtimeErrorsOf({ verdicts }: CodeGradeResult): Record<string, CodeErrorReport> {
  return Object.fromEntries(
    verdicts.flatMap(({ test, finding }) => {
      const failure = finding?.mismatch.kind === 'hunted' ? finding.mismatch.found : finding?.mismatch;
      return failure?.kind === 'stopped' && failure.slip ? [[test, { line: failure.slip.line, slip: failure.slip }]] : [];
    }),
  );
}

/** One pass through the tests. It advances as far as the batches received so far allow. */
class GradingPass {
  readonly #traits: SubmittedCodeCapabilities;
  readonly #tests: Resumable<unknown, CodeGradeResult>;
  #reader: SubmissionReplyReader;
  /** Why the pass must end. It is stored instead of thrown, because a host treats any exception in a step as the node's own error. */
  #ended: Error | 'outOfMemory' | null = null;

  constructor(request: GradeRequest, reader: SubmissionReplyReader) {
    this.#reader = reader;
    this.#traits = reader.readTraits();
    this.#tests = gradeUserCode(request, createInspectorForSubmission(this.#traits));
  }

  /**
   * Runs the tests on one batch of replies. Returns the report, or null if more batches are needed.
   * @throws BadReplyError
   */
  read(reader: SubmissionReplyReader): GraderReport | null {
    this.#reader = reader;
    allowUserCode((code, rules) => this.#createProgram(code, rules));
    while (reader.hasMore) {
      const next = this.#tests.next();
      if (this.#ended === 'outOfMemory') return { is: 'outOfMemory' };
      if (this.#ended !== null) throw this.#ended;
      reader.readYieldMarker();
      if (next.done !== true) continue;
      const verdicts = next.value.verdicts.map((verdict) => (verdict.status === 'skipped' ? verdict : { ...verdict, finding: null }));
      return { is: 'graded', verdicts, traits: this.#traits, errors: runtimeErrorsOf(next.value) };
    }
    return null;
  }

  /**
   * Creates the grader's node program. Built-in nodes run here. User nodes start from their disk, and then change as their
   * recorded replies say.
   */
  #createProgram({ nodes, ...code }: ClusterUserCode, rules: Rules): NodeProgram {
    const core = new BuiltInRaftProgram(rules);
    return {
      create: (start) => {
        if (start.code === undefined && nodes?.includes(start.id) === false) return core.create(start);
        const node = Object.assign(createNode(start, paperRules), { code });
        this.#applyReply(node, start);
        return node;
      },
      step: (node, input) => (node.code === undefined ? core.step(node, input) : this.#applyReply(node, input)),
    };
  }

  #applyReply(node: RaftNode, input: NodeInput | NodeStartParams): NodeStepEffects {
    if (this.#ended !== null) return NO_OUTCOME;
    let stop: Error;
    try {
      const reply = this.#reader.readReply(node, formatNodeInputLabel(node.id, input));
      if ('patch' in reply) {
        if (reply.runs && node.own === undefined) this.#markAsUserNode(node);
        applyNodeMemoryPatch(node, NO_OUTCOME, reply.patch);
        return reply.outcome ?? NO_OUTCOME;
      }
      if (!('kind' in input)) throw new InvalidSubmissionReplyError('The code’s thread sent an error in reply to a start.');
      if (reply.slip?.kind === 'outOfMemory') this.#ended = 'outOfMemory';
      stop = Object.assign(new Error(reply.error), { slip: reply.slip });
    } catch (error) {
      this.#ended = error as Error;
      return NO_OUTCOME;
    }
    throw stop;
  }

  /** Mirrors what `switchToUserCode` did to the node on the submission thread. */
  #markAsUserNode(node: RaftNode): void {
    const own = { fields: [], changes: 0, snapshots: this.#traits.snapshots };
    Object.assign(node, { own, options: { ...node.options, preVote: false, checkQuorum: false } });
  }
}

/**
 * Creates the message handler of the grader thread, which checks the outputs of a student's code that runs in another thread. The
 * handler throws if those recorded outputs don't match the run that the grader simulates.
 */
export function createGraderThreadHandler(): (message: GraderThreadMessage) => GraderReport | null {
  let request: GradeRequest | null = null;
  let pass: GradingPass | null = null;
  return (message) => {
    if (typeof message !== 'string') [request, pass] = [message, null];
    if (typeof message !== 'string' || request === null) return null;
    const reader = new SubmissionReplyReader(message);
    pass ??= new GradingPass(request, reader);
    return pass.read(reader);
  };
}
