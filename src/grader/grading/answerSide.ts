/** The thread that runs a student's code. It plays the tests only to get the nodes' inputs, and writes down what the nodes reply. */
import type { Pieces } from '../../base/pieces.ts';
import { clonePrng } from '../../base/prng.ts';
import { failureOf } from '../../hosts/host.ts';
import { allowCode, type NodeProgram } from '../../hosts/nodeProgram.ts';
import { type PatchedMemory, shadowOf, takePatch } from '../../hosts/worker/memoryPatch.ts';
import { freezeBuiltIns, freezeDeeply, removeFunctionConstructors } from '../../userCode/frozenBuiltIns.ts';
import { Slipped } from '../../userCode/guards.ts';
import { compileText, onceEach, raftOf, standIns } from '../../userCode/loadCode.ts';
import { abilities } from '../../userCode/ownNode.ts';
import { checkCode, CodeProgram, ruleOf } from '../../userCode/runCode.ts';
import { createNode } from '../../raft/node.ts';
import { paperRules, type Rules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { ClusterCode } from '../../trace/run.ts';
import { asJavaScript, judgeCode } from '../judgeCode.ts';
import { type AnswerOrder, type AnswerTraits, labelOf, readingOf } from './gradingProtocol.ts';
import { ReplyWriter } from './writeReplies.ts';

/** A batch ends at the first yield after this many lines. */
const BATCH_LINES = 2000;

/** Freezes all that two nodes, or two lives of a node, could share. It can't be undone. */
export function lockDownThread(): void {
  removeFunctionConstructors();
  freezeBuiltIns();
  freezeDeeply([standIns, abilities, Slipped]);
}

const compiled = onceEach((text) => compileText(text));

/** One process of a node: a module instance of its own, and what the grader knows of its memory. */
interface NodeLife {
  readonly program: NodeProgram;
  readonly shadow: PatchedMemory;
}

function recordedProgram(code: ClusterCode, rules: Rules, writer: ReplyWriter): NodeProgram {
  const lives = new WeakMap<RaftNode, NodeLife>();
  const freshProgram = (): NodeProgram => new CodeProgram(code, rules, { raft: (text) => raftOf(compiled(text)()), rule: ruleOf });
  return {
    create(start) {
      const prng = clonePrng(start.prng);
      const program = freshProgram();
      const node = program.create(start);
      if (node.code === undefined) return node;
      // The grader begins with what the node's disk holds, too.
      const shadow = shadowOf(createNode({ ...start, prng }, paperRules));
      lives.set(node, { program, shadow });
      writer.started(labelOf(node.id, start), node.own !== undefined, takePatch(node, shadow));
      return node;
    },
    step(node, input) {
      // A node from a checkpoint has had no `create`.
      const life = lives.get(node) ?? { program: freshProgram(), shadow: shadowOf(node) };
      lives.set(node, life);
      if (node.code === undefined) return life.program.step(node, input);
      // `RegExp.lastMatch` is the one piece of state that freezing leaves.
      /^/.test('');
      try {
        const outcome = life.program.step(node, input);
        writer.stepped(labelOf(node.id, input), outcome, takePatch(node, life.shadow));
        return outcome;
      } catch (error) {
        writer.stopped(labelOf(node.id, input), failureOf(node.id, error));
        throw error;
      }
    },
  };
}

function traitsOf(text: string): AnswerTraits {
  const { snapshots, savesByHand } = checkCode(text);
  return { snapshots, savesByHand, keepsMore: asJavaScript.keepsMore?.(text) ?? false };
}

/** Returns the function that replies to each order with a batch of lines. */
export function serveAnswer(): (order: AnswerOrder) => string {
  const writer = new ReplyWriter();
  let tests: Pieces<unknown, unknown> | null = null;
  return (order) => {
    if (order !== null) {
      const traits = traitsOf(order.code.text);
      writer.line(traits);
      tests = judgeCode(order, readingOf(traits));
    }
    allowCode((code, rules) => recordedProgram(code, rules, writer));
    while (tests !== null && writer.lineCount < BATCH_LINES) {
      // To fill the memory again in each further test would take minutes, and the grade is known.
      if (tests.next().done === true || writer.isOutOfMemory) tests = null;
      writer.endPiece();
    }
    return writer.takeBatch();
  };
}
