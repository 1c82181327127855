/** Runs a correct Raft through random faults, and prints the `@raft` lines that a user's program would. */
import { createPrng, nextIntBelow } from '../../../base/prng.ts';
import { isJoint } from '../../../raft/configAt.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import { runScenario } from '../../../scenarios/runner.ts';
import { SCENARIO_VERSION, type StepDocument } from '../../../trace/scenario.ts';
import { createSameThreadSimulation } from '../../engine/inlineWorld.ts';

export interface RandomRunLogs {
  /** The log, with `stop` and `cut` lines. */
  readonly text: string;
  /** Each win, such as `S1 in 2`. */
  readonly leaders: readonly string[];
  /** By term: the winner's voters, unless it won during a change. */
  readonly voters: ReadonlyMap<number, readonly string[]>;
}

const ROUNDS = 8;

/** Odd seeds have five nodes. Half of the seeds elect without a no-op, as MIT's labs do. */
export function logRandomRun(seed: number, changesVoters = false): RandomRunLogs {
  const prng = createPrng(seed);
  const ids = ['S1', 'S2', 'S3', ...(seed % 2 === 1 ? ['S4', 'S5'] : [])];
  const cluster = { nodes: ids, options: { noOpOnElection: seed % 4 < 2 } };
  const decode = (steps: readonly StepDocument[]): ReturnType<typeof decodeScenario> =>
    decodeScenario(JSON.stringify({ version: SCENARIO_VERSION, seed, cluster, network: { mode: 'timed' }, steps }));
  const lines: string[] = [];
  const [leaders, cut, printed] = [new Set<string>(), new Set<string>(), new Map<string, string>()];
  const votersByTerm = new Map<number, readonly string[]>();
  const world = createSameThreadSimulation(decode([]).setup);
  const { simulation } = world;
  const print = (n: string, fields: object): void => void lines.push(`@raft ${JSON.stringify({ t: simulation.now, n, ...fields })}\n`);
  const printCut = (id: string): void => print(id, { cut: ids.filter((other) => cut.has(other) !== cut.has(id)) });
  const printStates = (): void => {
    for (const { id, node } of simulation.observed) {
      if (node === null) {
        if (printed.delete(id)) print(id, { stop: true });
        continue;
      }
      const voters = node.config.voters.toSorted();
      const isSettled = !isJoint(node.config) && voters.includes(id);
      if (node.role === 'leader' && isSettled && !leaders.has(`${id} in ${node.currentTerm}`)) votersByTerm.set(node.currentTerm, voters);
      const state = {
        ...(changesVoters && { voters }),
        role: node.role,
        term: node.currentTerm,
        log: node.log.entries.map(({ term }) => term),
      };
      const start = !printed.has(id);
      if (printed.get(id) !== JSON.stringify(state)) print(id, { ...state, start });
      if (start && cut.size > 0) printCut(id);
      printed.set(id, JSON.stringify(state));
      if (node.role === 'leader') leaders.add(`${id} in ${node.currentTerm}`);
    }
  };
  const run = (step: StepDocument): void => void runScenario(decode([step]), world, minimalFailureReasonFormatter);
  printStates();
  simulation.onEvent(printStates);
  for (let round = 0; round < ROUNDS; round += 1) {
    run({ run: 100 + nextIntBelow(prng, 700) });
    const leader = simulation.observed.find(({ node }) => node?.role === 'leader')?.id;
    if (leader !== undefined && nextIntBelow(prng, 2) === 0) run({ propose: { to: leader, set: ['x', `${round}`] } });
    const voters = ids.filter(() => changesVoters && nextIntBelow(prng, 4) > 0);
    if (leader !== undefined && voters.length > 0) run({ change: { via: leader, voters } });
    run({ run: 1 + nextIntBelow(prng, 100) });
    const faulty = ids.filter((each) => cut.has(each) || !printed.has(each));
    const choices = [...ids, ...faulty, ...faulty, ...(leader === undefined ? [] : [leader])];
    const id = choices[nextIntBelow(prng, choices.length)] ?? '';
    if (!printed.has(id)) run({ restart: id });
    else if (!cut.has(id) && nextIntBelow(prng, 2) === 0) run({ crash: id });
    else {
      if (!cut.delete(id)) cut.add(id);
      run(cut.size % ids.length === 0 ? { heal: true } : { partition: [[...cut], ids.filter((each) => !cut.has(each))] });
      ids.forEach(printCut);
    }
  }
  run({ run: 500 });
  return { text: lines.join(''), leaders: [...leaders], voters: votersByTerm };
}
