// The lines are made up, in the forms that Kafka's source gives them. No real Kafka wrote them.
import { expect, it } from 'vitest';
import { importTexts, leadersAndViolations } from '../read.testkit.ts';

const stamp = (seconds: number): string => `[2026-06-01 12:00:${seconds.toFixed(3).padStart(6, '0').replace('.', ',')}] INFO`;
const line = (id: number, seconds: number, text: string): string =>
  `${stamp(seconds)} [RaftManager id=${id}] ${text} (org.apache.kafka.raft.QuorumState)\n`;
const move = (id: number, seconds: number, to: string, from: string): string =>
  line(id, seconds, `Completed transition to ${to} from ${from}`);
const follower = (epoch: number, leader: string): string =>
  `FollowerState(fetchTimeoutMs=2000, epoch=${epoch}, ${leader} voters=[1, 2, 3])`;
const candidate = (id: number, epoch: number): string => `CandidateState(localId=${id}, localDirectoryId=x,epoch=${epoch}, retries=1)`;
const leader = (id: number, epoch: number): string => `Leader(localId=${id}, epoch=${epoch}, epochStartOffset=90)`;
const unattached = (epoch: number): string => `Unattached(epoch=${epoch}, voters=[1, 2, 3], electionTimeoutMs=1500)`;
const wins = (id: number, seconds: number, epoch: number): string => move(id, seconds, leader(id, epoch), candidate(id, epoch));
const noConnection = (id: number, seconds: number, peer: number): string =>
  line(id, seconds, `Connection to node ${peer} (k/10.0.0.1:9093) could not be established. Node may not be available.`);

const OF_1 = follower(4, 'leader=1,');
const RESIGNED = 'ResignedState(localId=1, epoch=4, voters=[1, 2, 3], unackedVoters=[2, 3])';
const PROSPECTIVE = 'ProspectiveState(epoch=4, leaderId=OptionalInt[1], retries=1, votedKey=Optional.empty)';
const successor = (between = ''): string =>
  move(2, 0.01, OF_1, unattached(4)) + between + move(2, 12, candidate(2, 5), OF_1) + wins(2, 12.02, 5);
const changesOf = (...texts: string[]) => importTexts(...texts).why[0]?.changes;

it.each(['leaderId=1,', 'leader=1,', 'leader=10.0.0.7:9093 (id: 1 rack: null)'])('reads %s', (form) => {
  expect(leadersAndViolations(importTexts(move(2, 0, follower(4, form), unattached(4))))).toEqual(['1 leads 4']);
});

it.each(['Voted(epoch=5, votedId=#, voters=[1, 2, 3])', 'UnattachedState(epoch=5, votedKey=Optional[ReplicaKey(id=#, directoryId=x)])'])(
  'finds two votes in %s',
  (form) => {
    const votes = [1, 2].map((id) => move(3, id, form.replace('#', String(id)), unattached(5)));
    expect(leadersAndViolations(importTexts(votes.join('')))).toEqual(['twoVotes']);
  },
);

it('finds two leaders of one epoch, unless their clusters differ', () => {
  const request = (id: number): string =>
    line(id, 0, `Vote request VoteRequestData(clusterId='c${id}', topics=[]) with epoch 3 is granted`);
  expect(leadersAndViolations(importTexts(wins(1, 1, 4), wins(2, 2, 4)))).toContain('twoLeaders');
  expect(leadersAndViolations(importTexts(request(1) + wins(1, 1, 4), request(2) + wins(2, 2, 4)))).not.toContain('twoLeaders');
});

it('allows the epoch to start over after a loss of data, but not to fall otherwise', () => {
  const after = (epoch: number): string[] =>
    leadersAndViolations(importTexts(wins(1, 1, 4) + line(1, 9, `Completed transition to ${unattached(epoch)}`)));
  expect([after(0), after(3)]).toEqual([['1 leads 4'], ['1 leads 4', 'termFell']]);
});

it('names every cause that fits a failed connection', () => {
  expect(changesOf(successor(noConnection(2, 10.1, 1)))).toMatchObject([
    { from: '1', term: 5, cause: 'network', rivals: ['stalled', 'ended'], isTie: true },
  ]);
});

it.each([
  [`${stamp(11)} Terminating process due to signal SIGTERM (org.apache.kafka.common.utils.LoggingSignalHandler)\n`, true],
  ['', false],
])('reports an intentional shutdown as certain only if SIGTERM was logged: %#', (signal, certain) => {
  const old = wins(1, 0, 4) + signal + line(1, 11.9, 'Beginning graceful shutdown') + move(1, 11.95, RESIGNED, leader(1, 4));
  expect(changesOf(old, successor())).toMatchObject([{ from: 'n1', to: 'n2', cause: 'stopped', certain, wanted: certain }]);
});

it('doesn’t rule out a crash if the log may not show a restart', () => {
  const old = `${wins(1, 0, 4)}${stamp(29)} Loading logs\n${line(1, 30, `Completed transition to ${RESIGNED}`)}`;
  expect(changesOf(old, successor())).toMatchObject([{ wasnt: [], rivals: ['stalled', 'ended'] }]);
});

it('reports a lost majority', () => {
  const lost = line(1, 13, 'Did not receive fetch request from the majority of the voters within 3000ms.');
  const [change] = changesOf(wins(1, 0, 4) + lost + move(1, 13, RESIGNED, leader(1, 4))) ?? [];
  expect(change?.went.map(({ kind }) => kind)).toContain('quorumLost');
});

it('doesn’t treat the return to follower after a failed pre-vote as evidence of a leader', () => {
  const text = move(2, 0, OF_1, unattached(4)) + move(2, 12, PROSPECTIVE, OF_1) + move(2, 13, OF_1, PROSPECTIVE);
  expect(changesOf(text)).toMatchObject([{ from: '1', to: null }]);
});

it('doesn’t count a non-voting broker as a member', () => {
  const { why } = importTexts(wins(1, 0, 4), successor(), move(7, 1, OF_1, unattached(4)) + line(7, 5, 'Beginning graceful shutdown'));
  expect(why[0]?.members.map(({ ids }) => ids[0])).toEqual(['1', '2', '3']);
});

it('reads the leaders from the controller’s lines alone', () => {
  const text = ['In the new epoch 4, the leader is 1.', 'Becoming the active controller at epoch 5, next write offset 9.'].map(
    (message, i) => `${stamp(10 * i)} [QuorumController id=2] ${message}\n`,
  );
  expect(changesOf(text.join(''))).toMatchObject([{ from: '1', to: '2', term: 5 }]);
});

it('warns about a transition line that is truncated in its epoch', () => {
  const text = `${stamp(0)} [RaftManager id=1] Completed transition to Leader(localId=1, epoch=4\n`;
  expect(importTexts(text + successor()).warnings).toMatchObject([{ kind: 'halfLine', line: 1 }]);
});

it.each([RESIGNED, unattached(5), follower(5, 'leader=2,')])('knows who led from an excerpt that only shows the change to %s', (state) => {
  expect(changesOf(move(1, 1, state, leader(1, 4)))).toMatchObject([{ from: '1', certain: false }]);
});
