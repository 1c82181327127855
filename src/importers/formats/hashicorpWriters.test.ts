/** Checks when a log's writer follows from the peers that the logs name. Each letter stands for one address. */
import { expect, it } from 'vitest';
import { identifyWriters, type WriterClues } from './hashicorpWriters.ts';

const naming = (peers: string): WriterClues => ({
  name: 'vault',
  own: [],
  listed: [],
  evidence: new Set(Array.from(peers, (peer) => ({ kind: 'link', peer: `${peer}:8201` }))),
});

it.each([
  ['the only one of all three logs that doesn’t name an address', ['', 'a', 'a'], 'a??'],
  ['nobody, if that address may belong to a missing log', ['', 'a'], '??'],
  ['the remaining peer of a server that names both', ['a', 'ab'], 'b?'],
  ['nobody, if two logs would get the same address', ['ab', 'ab', 'c'], '???'],
])('identifies %s', (_, logs, expected) => {
  const writers = logs.map(naming);
  const found = identifyWriters(writers, new Map());
  expect(writers.map((writer) => found.get(writer)?.node[0] ?? '?').join('')).toBe(expected);
});

it('takes a file that is named after a server for its log, unless it has that server as a peer', () => {
  const identify = (peers: string) => [...identifyWriters([naming(peers)], new Map([['vault', 'a:8201']])).values()];
  expect([identify('b'), identify('a')]).toEqual([[{ node: 'a:8201', isInferred: false }], []]);
});
