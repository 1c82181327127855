/** Checks lines in the forms of nats-server 2.15. ../../testing/recordedSystems.test.ts has a whole recording of version 2.9. */
import { expect, it } from 'vitest';
import { importTexts } from '../read.testkit.ts';

const logOf = (name: string, lines: readonly (readonly [seconds: string, message: string])[]): string =>
  [['10.000', 'Starting nats-server'], ['10.001', `  Name:     ${name}`], ...lines]
    .map(([seconds, message]) => `[1] 2026/12/29 18:14:${seconds}000 [INF] ${message}\n`)
    .join('');

const WON = 'Self is new JetStream cluster metadata leader';

it.each([
  ['12.002', []],
  ['20.000', ['connectionClosed']],
])('reports a closed route only if it had outlived its handshake: %s', (closedAt, remarks) => {
  const log = logOf('n1', [
    ['11.000', WON],
    ['12.000', '127.0.0.1:43890 - rid:17 - Route connection created'],
    [closedAt, '127.0.0.1:43890 - rid:17 - Router connection closed: Client Closed'],
  ]);
  expect(importTexts(log).why[0]?.remarks.map(({ kind }) => kind)).toEqual(remarks);
});

it('suspects a freeze if the leader notices its loss long after it was replaced', () => {
  const old = logOf('n1', [
    ['11.000', WON],
    ['55.000', 'JetStream cluster no metadata leader'],
  ]);
  expect(importTexts(old, logOf('n2', [['25.000', WON]])).why[0]?.changes[0]).toMatchObject({
    cause: 'stalled',
    certain: false,
    who: ['n1'],
  });
});

it.each([
  ['one server is dialled again', ['20.000'], ['6223'], '127.0.0.1:6223'],
  ['two are', ['20.000'], ['6222', '6223'], '127.0.0.1'],
  ['two routes were closed', ['20.000', '20.001'], ['6223'], '127.0.0.1'],
  ['it was closed too long before', ['19.000'], ['6223'], '127.0.0.1'],
])('names the server of a closed incoming route only if it is the only candidate: %s', (_, closedAt, ports, peer) => {
  const log = logOf('n1', [
    ['11.000', WON],
    ...closedAt.map((at, i) => [at, `127.0.0.1:4389${i} - rid:${i} - Router connection closed: Client Closed`] as const),
    ...ports.map(
      (port) => ['21.050', `Error trying to connect to route (attempt 1): dial tcp 127.0.0.1:${port}: connection refused`] as const,
    ),
  ]);
  expect(importTexts(log).why[0]?.remarks.find(({ kind }) => kind === 'connectionClosed')?.whom).toEqual([peer]);
});

it.each([
  ['route', 'rid', '3s', 3000],
  ['client', 'cid', '12.5s', 12_500],
  ['route', 'rid', '1m0s', 60_000],
  ['client', 'cid', '2m3.25s', 123_250],
])('reports how long the messages of a %s (%s) took to handle: %s', (_, id, duration, ms) => {
  const log = logOf('n1', [
    ['11.000', WON],
    ['20.000', `127.0.0.1:43890 - ${id}:17 - Readloop processing time: ${duration}`],
  ]);
  expect(importTexts(log).why[0]?.remarks).toMatchObject([{ kind: 'slowProcessing', ms }]);
});
