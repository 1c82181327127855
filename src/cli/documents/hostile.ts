/** What a hostile or careless hand puts into a scenario document. */
import { nextBelow, type Prng } from '../../base/prng.ts';

/** JSON that can be written to. */
export type MutableJson = null | boolean | number | string | MutableJson[] | { [key: string]: MutableJson };

export function pick<T>(prng: Prng, among: readonly T[]): T {
  const one = among[nextBelow(prng, among.length)];
  if (one === undefined) throw new RangeError('nothing to pick from');
  return one;
}

const numbers: readonly number[] = [
  0,
  -0,
  -1,
  1,
  2,
  0.5,
  1e-9,
  0.0001,
  0.0006,
  0.001,
  63,
  64,
  65,
  1000,
  99_999,
  1e6,
  1e9,
  1e9 + 1,
  2 ** 31,
  2 ** 32,
  2 ** 53,
  1e15,
  1e100,
  -1e9,
  1.7e308,
  -1.7e308,
  5e-324,
];

const texts: readonly string[] = [
  '',
  ' ',
  'S1',
  's1',
  'S99',
  '__proto__',
  'constructor',
  'toString',
  'RequestVotes',
  '\u202Egnp.exe',
  '\uFEFF',
  '\u0000',
  '\u001B[31mred',
  '\u2028',
  '\uD800',
  '\u200B',
  '😀',
  'ﷺ',
  'a'.repeat(33),
  'k'.repeat(257),
  'v'.repeat(8193),
  '\u202E'.repeat(500),
  '\u0007'.repeat(60),
  '"'.repeat(80),
  '\\'.repeat(80),
  '1e9',
  'null',
];

export const hostileNumber = (prng: Prng): number => pick(prng, numbers);
export const hostileText = (prng: Prng): string => (nextBelow(prng, 40) === 0 ? 'x'.repeat(200_000) : pick(prng, texts));

/** A value of another kind than whoever reads it expects. */
export function hostileValue(prng: Prng): MutableJson {
  switch (nextBelow(prng, 9)) {
    case 0:
      return null;
    case 1:
      return nextBelow(prng, 2) === 0;
    case 2:
    case 3:
      return hostileNumber(prng);
    case 4:
    case 5:
      return hostileText(prng);
    case 6:
      return [];
    case 7:
      return {};
    default:
      return nested(nextBelow(prng, 4) === 0 ? 70 : 5);
  }
}

function nested(depth: number): MutableJson {
  let value: MutableJson = 1;
  for (let i = 0; i < depth; i += 1) value = i % 2 === 0 ? [value] : { a: value };
  return value;
}

/** A step that is lawful and asks for much. */
export function hostileStep(prng: Prng): MutableJson {
  const node = pick(prng, ['S1', 'S2', 'S3']);
  const ms = pick(prng, [0, 0.001, 1, 50, 1000, 1e6, 1e9]);
  const range: MutableJson = pick<MutableJson>(prng, [
    [0, 0],
    [0, 0.001],
    [1, 1],
    [0, 1e9],
    [1e9, 1e9],
    [10, 15],
  ]);
  return pick<() => MutableJson>(prng, [
    () => ({ run: ms }),
    () => ({ runEvents: pick(prng, [0, 1, 1000, 1e9]), ...(nextBelow(prng, 2) === 0 ? {} : { until: ms }) }),
    () => ({ duplicate: {} }),
    () => ({ deliver: {} }),
    () => ({ drop: { from: node } }),
    () => ({ hold: {} }),
    () => ({ delay: { byMs: ms } }),
    () => ({ settle: true }),
    () => ({ quiesce: true }),
    () => ({ campaign: node }),
    () => ({ crash: node }),
    () => ({ restart: node }),
    () => ({ pause: node }),
    () => ({ resume: node }),
    () => ({ partition: [[node]] }),
    () => ({ heal: true }),
    () => ({ advance: ms, ...(nextBelow(prng, 2) === 0 ? {} : { node }) }),
    () => ({ slow: { node, fsyncMs: range, waitsForDisk: true, pauses: { everyMs: [1, 1], forMs: range }, busy: pick(prng, [0, 1]) } }),
    () => ({ clockRate: { node, rate: pick(prng, [0.01, 1, 100]) } }),
    () => ({ network: { latencyMs: range, duplicate: pick(prng, [0, 1]), loss: pick(prng, [0, 0.5, 1]) } }),
    () => ({ link: { from: node, to: node === 'S1' ? 'S2' : 'S1', latencyMs: range } }),
    () => ({ disk: { fsyncMs: range } }),
    () => ({ startClient: { client: pick(prng, ['c1', 'c2', '\u202Ec']), does: 'append', key: 'k', thinkMs: range, latencyMs: range } }),
    () => ({ stopClient: 'c1' }),
    () => ({ propose: { to: node, set: ['k', hostileText(prng)] } }),
    () => ({ read: { to: node, key: 'k', mode: pick(prng, ['readIndex', 'lease', 'log', 'local']) } }),
    () => ({ compact: { node } }),
    () => ({ addNode: pick(prng, ['S4', 'S9', 'x y']) }),
    () => ({ change: { via: node, voters: pick<MutableJson>(prng, [[], ['S1'], ['S1', 'S1'], ['S1', 'S2', 'S3', 'S4']]) } }),
    () => ({ expect: { nodes: { [node]: { log: [hostileNumber(prng)], state: { k: hostileText(prng) } } } } }),
  ])();
}
