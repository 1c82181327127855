// Checks the answers for a few lines of one node, as people paste them. The lines are made up, in each system's format.
import { expect, it } from 'vitest';
import { formatLogCheckFindings } from '../cli/reports/logReport.ts';
import { importSamples, importTexts } from '../importers/read.testkit.ts';

/** Returns a function that writes messages one second apart. In `prefix`, # stands for the time. */
const logWith =
  (prefix: string) =>
  (...messages: string[]): string =>
    messages.map((text, i) => `${prefix.replace('#', `12:00:${10 + i}`)}${text}\n`).join('');
const kafka = logWith('[2026-06-01 #,000] INFO [RaftManager id=1] ');
const keeper = logWith('2026.06.01 #.000000 [ 7 ] {} <Warning> RaftInstance: ');
const mongodb = logWith('2026-06-01T#.000+0000 I REPL     [replexec-1] ');
const mongodbJson = logWith('{"t":{"$date":"2026-06-01T#.000+00:00"},"s":"I",  "c":"REPL", ');
const nats = logWith('[7] 2026/06/01 #.000000 [WRN] ');
const rabbitmq = logWith('2026-06-01 #.000000+00:00 [info] <0.6.0> ');

const KAFKA_TIMEOUT = 'Election has timed out, backing off for 100ms before becoming a candidate again';
const KEEPER_TIMEOUT = 'Election timeout, initiate leader election';
const QUEUE = "queue 'q' in vhost '/': ";
const answerTo = (...texts: string[]): string => formatLogCheckFindings(importTexts(...texts), []).at(-1) ?? '';

it.each([
  [/^1 couldn’t reach 2/, kafka('Connection to node 2 (k/10.0.0.2:9093) could not be established.')],
  [/1 got too few votes/, kafka(KAFKA_TIMEOUT)],
  [/1 had no leader/, kafka('Completed transition to Unattached(epoch=5, voters=[1, 2, 3]) from Unattached(epoch=4, voters=[1, 2, 3])')],
  [
    /address of 2 led nowhere/,
    kafka(KAFKA_TIMEOUT, 'Error connecting to node k:9093 (id: 2 rack: null)\njava.net.UnknownHostException: k'),
  ],
  [/1 had a different cluster id from 2/, kafka('Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response: InboundResponse(sourceId=2)')],
  [/hearing of a later term/, kafka('Completed transition to Unattached(epoch=5, voters=[1, 2, 3]) from Leader(localId=1, epoch=4)')],
  [/[Tt]oo few/, keeper('total 1 nodes (including this node) responded for pre-vote (term 3, live 0, dead 1)')],
  [/2 didn’t answer/, keeper(KEEPER_TIMEOUT, 'failed to send prevote request: peer 2 (k2:9234) is busy')],
  [/Probably 2 was down/, keeper(KEEPER_TIMEOUT, 'peer (2) response error: failed to connect to peer 2, k2:9234, error 111')],
  [/still heard a leader/, logWith('Jun  1 # k1 clickhouse-keeper[7]: ')('[PRE-VOTE] rejected by quorum, count 2')],
  [/^2 was no longer heard/, keeper('new configuration: log idx 9, prev log idx 1\nmy id: 1, leader: 2, term: 4', KEEPER_TIMEOUT)],
  [/lost once/, [1, 2].map((ms) => keeper('will yield the leadership of this node').replace('.000', `.00${ms}`)).join('')],
  [/higher priority/, mongodb('Starting an election for a priority takeover', 'election succeeded, assuming primary role in term 4')],
  [
    /whose log was behind/,
    mongodb('VoteRequester(term 3 dry run) received a no vote from m2:27017 with reason "data is staler than mine"'),
  ],
  [/asked to give up/, mongodbJson('"id":21579,"attr":{}}', '"id":21358,"attr":{"newState":"SECONDARY","oldState":"PRIMARY"}}')],
  [/not in touch with a majority/, mongodbJson('"id":4615655,"attr":{"reason":"I cannot see a majority"}}')],
  [/failed to authenticate/, mongodb('Error in heartbeat request to m2:27017; Unauthorized: not authorized on admin')],
  [/had no leader/, nats('Healthcheck failed: "JetStream has not established contact with a meta leader"')],
  [/not in touch with a majority/, nats("JetStream cluster consumer 'A > s > c' has NO quorum, stalled.")],
  [
    /couldn’t reach 10.0.0.2:6222/,
    nats('JetStream cluster no metadata leader', 'Error trying to connect to route (attempt 1): dial tcp 10.0.0.2:6222: i/o timeout'),
  ],
  [/term 7/, rabbitmq(`${QUEUE}granting vote for {'%2F_q',rabbit@b} with last indexterm {9,2} for term 7 previous term was 6`)],
  [/connection to the leader’s node/, rabbitmq(`${QUEUE}Leader monitor down with noconnection, setting election timeout`)],
  [/had no leader/, rabbitmq('RabbitMQ metadata store: leader call - leader not known.')],
  [/took 10 s/, kafka('Exceptionally slow controller event tick took 10001 ms.', 'Renouncing the leadership due to a metadata log event.')],
  [/^n1 led/, mongodbJson('"id":21331,"attr":{"term":2}}')],
  [
    /had no primary.* db-leader:1 was down/,
    mongodb('Not starting an election, since we are not electable', 'Error in heartbeat request to db-leader:1; Connection refused'),
  ],
  [/as when clients create them/, nats("JetStream cluster new consumer leader for 'A > s > c'")],
  [/couldn’t reach rabbit@b/, rabbitmq('** Node rabbit@b not responding **')],
  [
    /other Raft groups, rabbit@b led in each/,
    rabbitmq(...['p', 'q', 'r'].map((name) => `queue '${name}' in vhost '/': detected a new leader {x,rabbit@b} in term 3`)),
  ],
  [/lost once/, "I REPL [replexec-1] can't see a majority of the set, relinquishing primary\n".repeat(2)],
  [/lame duck/, nats('Entering lame duck mode', 'JetStream cluster no metadata leader', 'JetStream cluster new metadata leader: b/c')],
  [
    /^b2 became leader/,
    'b2: 12:00:00.100 [INF] Self is new JetStream cluster metadata leader\nb3: 12:00:00.101 [INF] JetStream cluster new metadata leader: b2/c\n',
  ],
])('the diagnosis of a log excerpt matches %s (%#)', (answer, text) => {
  expect(answerTo(text)).toMatch(answer);
});

it('finds only the real change of leader in a recording of RabbitMQ nodes that form a cluster', () => {
  const { why } = importSamples(...[1, 2, 3].map((node) => `systems/khepri/n${node}.log`));
  expect(why.flatMap(({ changes }) => changes)).toMatchObject([{ from: 'n1', to: 'n3', cause: 'stopped', certain: true }]);
});

it('reports no leader change between two unclustered RabbitMQ metadata stores', () => {
  const wins = (term: number): string => rabbitmq(`RabbitMQ metadata store: candidate -> leader in term: ${term}`);
  expect(importTexts(wins(5), wins(6)).why.flatMap(({ changes }) => changes)).toEqual([]);
});
