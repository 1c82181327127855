import { expect, it } from 'vitest';
import { formatJsonInNodeOrder } from './traceFile.ts';

const ids = ['10', '2', 'b', '1'];

it('writes objects keyed by node id in cluster order', () => {
  const nodes = { 1: { nextIndex: { 2: 7, 10: 8 }, log: [] }, 10: null, b: { absent: undefined }, other: 1 };
  expect(formatJsonInNodeOrder({ nodes, others: { 10: 1, 2: 2 } }, ids)).toBe(
    '{"nodes":{"10":null,"b":{},"1":{"nextIndex":{"10":8,"2":7},"log":[]},"other":1},"others":{"2":2,"10":1}}',
  );
  expect(formatJsonInNodeOrder({ nodes: { 1: 'a', 10: 'b' } }, ids, 2)).toBe('{\n  "nodes": {\n    "10": "b",\n    "1": "a"\n  }\n}');
});

it.each([0, 2])('matches JSON.stringify for all other values, with an indent of %i', (indent) => {
  const value = {
    a: [1, [], {}, { x: 'a"b', y: [null, -0.5] }],
    absent: undefined,
    nothing: null,
    '': { 7: true },
    list: [undefined, NaN],
  };
  expect(formatJsonInNodeOrder(value, ids, indent)).toBe(JSON.stringify(value, null, indent));
  expect(formatJsonInNodeOrder({ nodes: { 1: 1, 10: 2 } }, ['S1'], indent)).toBe(JSON.stringify({ nodes: { 1: 1, 10: 2 } }, null, indent));
});
