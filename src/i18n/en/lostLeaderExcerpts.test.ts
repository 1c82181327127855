// Tests the answers for short excerpts, as people paste them into bug reports. The lines are written for these tests.
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const stamp = (seconds: number): string => new Date(Date.UTC(2026, 5, 1, 10) + seconds * 1000).toJSON();
const etcd = (seconds: number, ...messages: string[]): string =>
  messages.map((message) => `${stamp(seconds).replace('T', ' ').replace('Z', '000')} I | raft: ${message}\n`).join('');
const nomad = (seconds: number, ...messages: string[]): string =>
  messages.map((message) => `${stamp(seconds)} [WARN]  nomad.raft: ${message}\n`).join('');

function answer(...lines: string[]): string {
  const report = assertDefined(importTexts(lines.join('')).why[0], 'a report');
  return `${words.headline(report)} ${words.summary(report)} ${words.open(report, report.changes[report.main])?.text ?? ''}`;
}

const campaign = (seconds: number, term: number, type = 'MsgVote'): string =>
  etcd(
    seconds,
    `a1 became ${type === 'MsgVote' ? '' : 'pre-'}candidate at term ${term}`,
    ...['b2', 'c3'].map((peer) => `a1 [logterm: 4, index: 9] sent ${type} request to ${peer} at term ${term}`),
  );
const rejection = (peer: string, vote: string, index: number): string =>
  `a1 [logterm: 4, index: 9, vote: ${vote}] rejected MsgVote from ${peer} [logterm: 4, index: ${index}] at term 5`;
const candidate = (term: number): string => `entering candidate state: node="Node at 10.0.0.1:4647 [Candidate]" term=${term}`;

it('calls MongoDB’s leader the primary in the table too', () => {
  expect(words.inProductTerms({ program: 'mongodb' }, words.table.leader)).toBe('primary');
});

it('doesn’t shorten a member’s name that is an IP address', () => {
  const removed = `${stamp(0)} [INFO]  serf: EventMemberFailed: 10.0.0.2 10.0.0.2\n`;
  const timeout = nomad(1, 'Heartbeat timeout from "10.0.0.2:4647" reached, starting election', candidate(3));
  expect(answer(removed, timeout)).toMatch(/^10\.0\.0\.2 /);
});

describe('reports on log excerpts', () => {
  const kafka = (message: string): string => `[2026-06-01 10:00:00,000] INFO [RaftManager id=0] ${message}\n`;
  const nats = (message: string): string => `[1] 2026/06/01 10:00:00.000000 [DBG] RAFT [aa - S-R3F-x] ${message}\n`;
  const stands = nomad(2, candidate(5));
  const configuration = (address: string): string =>
    nomad(0, `initial configuration: index=3 servers="[{Suffrage:Voter ID:a Address:${address}}]"`);
  const reply = (peer: string): string => etcd(0.1, `a1 received MsgVoteResp from ${peer} at term 5`);
  const vote = etcd(0.1, 'b2 [logterm: 4, index: 9, vote: 0] cast MsgVote for a1 [logterm: 4, index: 9] at term 5');

  it.each([
    ['had 10.0.0.3:4647 as its leader', nomad(0, 'rejecting vote request since we have a leader: from=10.0.0.2:4647 leader=10.0.0.3:4647')],
    [
      'to 10.0.0.2:4647 failed: no route to host',
      stands + nomad(3, 'failed to make requestVote RPC dial tcp 10.0.0.2:4647: no route to host'),
    ],
    ['name lookup: connection refused', stands + nomad(3, 'dial tcp: lookup n2 on 10.0.0.53:53: connection refused')],
    ['began an election after 2 s', configuration('10.0.0.1:4647') + stands],
    ['lists only 10.0.0.7:4647', configuration('10.0.0.7:4647') + stands],
    ['also logged “nomad.raft: failed to do something new”', stands + nomad(3, 'failed to do something new')],
    ['lacked its entry 55', nomad(0, 'failed to get previous log: previous-index=55 last-index=0')],
    ['reached term 90, but its log ended in term 4', campaign(0, 90)],
    ['logged only its own vote', campaign(0, 5) + reply('a1')],
    ['gave a1 a majority of the 3 known nodes', campaign(0, 5) + vote],
    ['reached a1 too late', campaign(0, 5) + etcd(1, 'a1 [term: 5] ignored a MsgVoteResp message with lower term from b2 [term: 4]')],
    ['its log ends at 0', etcd(0, 'tocommit(99) is out of range [lastIndex(0)].')],
    ['0 had no leader', kafka('Election timed out before receiving sufficient vote responses to become candidate.')],
    [
      'no reply from 2',
      kafka(
        'Completed transition to CandidateState(localId=0, epoch=9, voteStates={1=UNRECORDED}) from CandidateState(localId=0, epoch=8, voteStates={2=UNRECORDED})',
      ),
    ],
    ['an empty list of voters', kafka('Completed transition to UnattachedState(epoch=2, voters=[]) from null')],
    ['bb answered n1, but refused', nats('Switching to candidate') + nats('Received a voteResponse &{term:7 peer:bb granted:false}')],
    ['crashed with badarg', "[error] <0.1.0> queue 'q' in vhost '/': terminating with badarg in state leader\n"],
    ['as a line 40 s later shows', nomad(0, 'cluster leadership lost') + nomad(40, 'cluster leadership acquired')],
    ['n1 lost the lead', '2026/06/01 10:00:00.000000 [INF] STREAM: server lost leadership, performing leader stepdown actions\n'],
  ])('say “%s”', (expected, lines) => {
    expect(answer(lines)).toContain(expected);
  });

  it.each([
    ['only its own vote', campaign(0, 5) + reply('a1') + reply('b2')],
    ['gave a1 a majority', etcd(0, 'a1 switched to configuration voters=(161 178 195 4 5)') + campaign(0, 5) + vote],
    ['lists only', configuration('n1.example:4647') + stands],
    ['Connections from', stands + nomad(3, 'read tcp 10.0.0.1:4647->10.9.9.9:50000: i/o timeout')],
    ['FUTEX', `futex(0x1, FUTEX_WAIT, 0, NULL ${nomad(1, 'heartbeat timeout reached, starting election: last-leader=')}${stands}`],
  ])('don’t say “%s” without evidence', (wrong, lines) => {
    expect(answer(lines)).not.toContain(wrong);
  });

  it('distinguish transfers from other elections in a log that has only their starts', () => {
    const transfer = (seconds: number, to: string, from: string): string =>
      etcd(seconds, `${to} [term ${seconds}] received MsgTimeoutNow from ${from} and starts an election to get leadership.`);
    const text = answer(transfer(5, 'b2', 'a1'), etcd(60, 'c3 is starting a new election at term 6'), transfer(90, 'a1', 'c3'));
    expect(text).toMatch(/a1 told b2 to take over.*c3 also began an election without a transfer/);
    expect(text).not.toMatch(/was lost|Every change|went wrong|No node led/);
  });
});

describe('failed elections', () => {
  it('are counted, with who refused, who was silent, and what to check', () => {
    const text = answer(campaign(0, 5), etcd(0.1, 'a1 received MsgVoteResp rejection from b2 at term 5'), campaign(1.5, 6), campaign(3, 7));
    expect(text).toMatch(
      /asked for votes three times in 3 s, in terms 5 to 7\. b2 said no.* logged no reply from c3\..*Why c3 didn’t answer/,
    );
  });

  it('are distinguished from pre-votes', () => {
    expect(answer(campaign(0, 4, 'MsgPreVote'), campaign(2, 4, 'MsgPreVote'))).toContain('pre-votes twice in 2 s, in term 4.');
  });

  it('don’t report a missing reply if the excerpt ends with the request', () => {
    expect(answer(campaign(0, 5))).not.toContain('no reply');
  });

  it('show that a leader that asks for votes has lost the lead', () => {
    const text = answer(campaign(0, 5), etcd(0, 'raft.node: a1 lost leader b2 at term 5'), etcd(0.5, rejection('b2', 'a1', 9)));
    expect(text).toMatch(/^b2 lost the lead.*The vote was split in term 5/);
    expect(text).not.toContain('may have');
  });

  it.each([
    [etcd(0, rejection('b2', '0', 8)), 'refused b2, whose log was behind'],
    [etcd(0, rejection('b2', 'c3', 9)), 'had already voted, and turned b2 down'],
    [etcd(0, rejection('b2', '0', 9).replace('rejected MsgVote from', 'cast MsgVote for')), 'voted for b2 in term 5'],
    [nomad(0, 'rejecting vote request since our last term is greater: candidate=10.0.0.2:4647'), '10.0.0.2:4647, whose log was behind'],
    [nomad(0, 'rejecting pre-vote request since node is not in configuration: from=10.0.0.2:4647'), 'Whether 10.0.0.2:4647 was removed'],
  ])('are reported from a voter’s line: %s', (line, expected) => {
    expect(answer(line)).toContain(expected);
  });
});

it('names a leader that is elected again', () => {
  expect(answer(nomad(0, 'failed to contact quorum of nodes, stepping down'), nomad(2, candidate(8), 'election won: tally=2'))).toContain(
    'was elected again in term 8',
  );
});

describe('lines without timestamps', () => {
  const [A, B] = ['a1'.repeat(8), 'b2'.repeat(8)];
  const refusal = `health check for peer ${B} could not connect: connection refused`;
  const loss = `raft.node: ${A} lost leader ${B} at term 5`;
  const leads = `${A} became leader at term 4`;

  it.each([
    ['Probably b2b2… was down', [refusal, loss]],
    ['Probably n1 was told to stop', [leads, 'received terminated signal, shutting down...']],
    ['Probably n1’s disk was slow', [leads, 'sync duration of 3.2s, expected less than 1s', `${A} became follower at term 5`]],
    ['The cause isn’t certain', [refusal, `peer ${B} became active`, loss]],
    ['The cause isn’t certain', [refusal, ...Array<string>(40).fill('store.index: compact 5'), loss]],
    ['No line says why', [leads, `${A} became follower at term 5`, 'received terminated signal, shutting down...']],
    ['stepped down, as it no longer heard a majority', ['[WARN] raft: Failed to contact quorum of nodes, stepping down']],
  ])('are interpreted by their order: %s', (expected, lines) => {
    const text = answer(...lines.map((line) => `${line}\n`));
    expect(text).toContain(expected);
    expect(text).not.toMatch(/\d ms/);
  });
});

describe('excerpts without a line about roles', () => {
  const agent = (seconds: number, message: string): string => `${stamp(seconds)} [INFO]  agent.server: ${message}\n`;
  const syslog = (message: string): string => `Jun  1 10:00:00 host1 consul[7]: ${message}\n`;
  const rqlite = (tag: string, seconds: number, message: string): string => `[${tag}] 2026/06/01 10:00:${seconds} ${message}\n`;
  const heartbeat = (peer: string, error: string): string => `failed to heartbeat to: peer=${peer}:4647 error="${error}"`;

  it.each<[RegExp, ...string[]]>([
    [
      /^n1 was the leader\. b:4647’s machine .* refused .* couldn’t find c:4647.*What happened to/,
      nomad(0, heartbeat('b', 'connection refused'), heartbeat('c', 'no such host')),
    ],
    [/was the leader\. .* dropped messages to b2/, etcd(0, 'dropped MsgHeartbeat to b2 since the sending buffer is full')],
    [/^n1 dropped messages to b2/, etcd(0, 'dropped MsgHeartbeatResp to b2 since the sending buffer is full')],
    [/reported having no leader twice in 40 s/, agent(0, 'No cluster leader'), agent(40, 'No cluster leader')],
    [/had no list of members.*Why no leader has added/, syslog('raft: no known peers, aborting election')],
    [/not listed as a voter/, nomad(0, 'heartbeat timeout reached, not part of a stable configuration or a non-voter')],
    [/different cluster id.*data directory/, campaign(0, 5), etcd(0.5, 'request cluster ID mismatch (got 1a want 2b)')],
    [/led to a node with another cluster id.*data directory/, campaign(0, 5), etcd(0.5, 'cluster ID mismatch remote-peer-id=b2')],
    [/couldn’t commit the first write/, etcd(0, 'publish error: etcdserver: request timed out')],
    [/couldn’t write to storage/, nomad(0, 'failed to commit logs: error="input/output error"', 'cluster leadership lost')],
    [/couldn’t reach b:4647/, nomad(0, heartbeat('b', 'remote error: tls: internal error'))],
    [/x\.x\.0\.2:4647.*x\.x\.0\.3:4647/, nomad(0, heartbeat('x.x.0.2', 'EOF'), heartbeat('x.x.0.3', 'EOF'))],
    [/started without any Raft data/, nomad(0, 'initial configuration: index=0 servers=[]')],
    [/b2 had led an earlier term/, etcd(0, 'a1 [term: 5] ignored a MsgHeartbeat message with lower term from b2 [term: 4]')],
    [/TLS handshake.*each node’s certificate/, nomad(0, heartbeat('b', 'x509: certificate has expired'))],
    [
      /host1 still had a leader.*No line shows a change/,
      syslog('raft: Rejecting vote request from 10.0.0.2:8300 since we have a leader: 10.0.0.3:8300'),
    ],
    [
      /n1 was elected again\. The leader was lost once/,
      agent(0, 'cluster leadership acquired'),
      agent(0.1, 'New leader elected: payload=alpha'),
      agent(30, 'cluster leadership lost'),
      agent(35, 'cluster leadership acquired'),
    ],
    [/^n1 was told to stop/, rqlite('store', 10, 'this node (ID=1) is now Leader'), rqlite('rqlited', 20, 'received signal "terminated"')],
  ])('get a diagnosis: %s', (expected, ...lines) => {
    expect(answer(...lines)).toMatch(expected);
  });
});

describe('etcd’s text logs', () => {
  const peer = 'b2b2b2b2b2b2b2b2';

  it.each([`peer ${peer} became inactive`, `peer ${peer} became active`, `the connection with ${peer} became inactive`])(
    'aren’t attributed to the peer in "%s"',
    (message) => {
      const lines = [message, 'a1 became candidate at term 5'].map((text) => `Jun 01 10:00:00 host etcd[7]: ${text}\n`);
      const { events, lanes } = importTexts(lines.join(''));
      expect(Array.from(events, ({ lane }) => lanes[lane]?.node)).toEqual(['a1']);
    },
  );

  it('name the peer that etcd 2.0 couldn’t post to', () => {
    const failure = `2026/06/01 10:00:01 sender: error posting to ${peer}: dial tcp 10.0.0.2:2380: connection refused\n`;
    expect(answer('2026/06/01 10:00:00 raft: a1 became candidate at term 5\n', failure)).toMatch(/b2b2….*refused connections/);
  });

  it.each([
    [288, '120'],
    [298, '12a'],
    [288, '288'],
  ])('give term %d to a vote that etcd 2 logs at term %s', (term, logged) => {
    const vote = `a1 [logterm: 4, index: 9, vote: a1] rejected vote from b2 [logterm: 4, index: 8] at term ${logged}`;
    expect(importTexts(campaign(0, term) + etcd(0.1, vote)).events.get(3)?.reported.term).toBe(term);
  });
});

it('blames no refused connection if only a restart shows that the leader was down', () => {
  const restart = etcd(
    9,
    'b2 became follower at term 4',
    'newRaft b2 [peers: [], term: 4, commit: 9, applied: 0, lastindex: 9, lastterm: 4]',
  );
  const follower =
    etcd(0, 'raft.node: a1 elected leader b2 at term 4') +
    campaign(5, 5) +
    etcd(5, 'raft.node: a1 lost leader b2 at term 5', 'a1 became leader at term 5');
  const report = assertDefined(importTexts(etcd(0, 'b2 became leader at term 4') + restart, follower).why[0], 'a report');
  expect(`${words.headline(report)} ${words.summary(report)}`).toMatch(/Probably \S+ was down\./);
});
