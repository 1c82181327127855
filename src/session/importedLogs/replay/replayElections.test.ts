// Tests replaying the elections from imported logs. The simulation must elect the same leaders in the same order, or report why
// and from which line it deviates.
import { runToCompletion } from '../../../base/resumable.ts';
import { expect, it } from 'vitest';
import { importNamedTexts, importSamples, importTexts, loadExcerpts } from '../../../importers/read.testkit.ts';
import type { ImportedTrace } from '../../../importers/importedTrace.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { runScenario } from '../../../scenarios/runner.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import type { StepDocument } from '../../../trace/scenario.ts';
import { createSameThreadSimulation } from '../../engine/inlineWorld.ts';
import { indexLogEvents } from '../eventIndexes.ts';
import { followVoters } from './loggedVoters.ts';
import { replayElections, type ElectionReplay } from './replayElections.ts';
import { extractElectionHistory, type LoggedElectionHistory } from './electionsFromLogs.ts';
import { sampleForTestTier } from '../../../testing/sweep.ts';

function told(trace: ImportedTrace, moment = Infinity): LoggedElectionHistory {
  const story = runToCompletion(extractElectionHistory({ trace, ...indexLogEvents(trace) }, 0, moment));
  if (story === null) throw new Error('no election is told');
  return story;
}

/** `n1 in 2` for each leadership, in the order in which they came. */
function leadersOf({ lanes }: ImportedTrace): string[] {
  const spans = lanes.flatMap(({ label, spans: all }) =>
    all.flatMap(({ role, term, from }) => (role === 'leader' ? [{ said: `${label} in ${term}`, from }] : [])),
  );
  return [...new Set(spans.toSorted((a, b) => a.from - b.from).map(({ said }) => said))];
}

function leadersHere({ document }: ElectionReplay): string[] {
  const scenario = decodeScenario(JSON.stringify(document));
  const leaders = new Set<string>();
  const world = createSameThreadSimulation(scenario.setup, {
    listener: (_, observed) => {
      for (const { id, node } of observed) if (node?.role === 'leader') leaders.add(`${id} in ${node.currentTerm}`);
    },
  });
  const { ok, reports } = runScenario(scenario, world, minimalFailureReasonFormatter);
  expect([ok, reports]).toEqual([true, []]);
  return [...leaders];
}

const three = (folder: string, name: string): string[] => [1, 2, 3].map((i) => `${folder}/${name}${i}.log`);

it.each([
  [three('etcd-text', 'n'), ['n1 in 2', 'n3 in 3', 'n1 in 4']],
  [three('etcd-zap', 'n'), ['n2 in 2', 'n3 in 3', 'n2 in 4']],
  [three('hashicorp', 'server'), ['server1 in 2', 'server2 in 4', 'server2 in 5']],
  [['lab.log'], ['S0 in 1', 'S2 in 2']],
])('%s: the same nodes lead the same terms', (names, leaders) => {
  const trace = importSamples(...names);
  const result = replayElections(told(trace));
  expect(leadersOf(trace).slice(0, leaders.length)).toEqual(leaders);
  expect([leadersHere(result), result.stopped]).toEqual([leaders, null]);
});

it('turns the kills, restarts, leadership transfer and failed elections of an etcd log into scenario steps', () => {
  const { document, details } = replayElections(told(importSamples(...three('etcd-text', 'n'))));
  const acts = (document.steps ?? []).filter((step) => !('run' in step || 'propose' in step));
  expect(acts).toEqual<StepDocument[]>([
    { campaign: 'n1' },
    { crash: 'n1' },
    { campaign: 'n3' },
    { restart: 'n1' },
    { transfer: { from: 'n3', to: 'n1' } },
    { crash: 'n2' },
    { crash: 'n3' },
    { crash: 'n1' },
    { restart: 'n1' },
    { campaign: 'n1' },
    { campaign: 'n1' },
    { campaign: 'n1' },
    { crash: 'n1' },
  ]);
  expect(details.map(({ resigned }) => resigned.length)).toEqual([0, 0, 0, 1, 0, 0]);
});

it('replays all leaders from a single member’s log', () => {
  const result = replayElections(told(importSamples('etcd-zap/n1.log')));
  expect(leadersHere(result)).toEqual(['5cae315174de75b1 in 2', '71a84c8821a8935d in 3', '5cae315174de75b1 in 4']);
});

it('replays all leaders from logs that record nothing but election wins', () => {
  const files = ['A', 'B', 'C'].map((node, i) => `@raft {"t": ${1000 + 5000 * i}, "n": "${node}", "role": "leader", "term": ${i + 1}}\n`);
  expect(leadersHere(replayElections(told(importTexts(...files))))).toEqual(['n1 in 1', 'n2 in 2', 'n3 in 3']);
});

/** Lines of one program for all its nodes: `ms node fields`. */
function raftLines(...lines: readonly string[]): ImportedTrace {
  return importTexts(lines.map((line) => `${line.replace(/^(\d+) (\S+) /, '@raft {"t": $1, "n": "$2", ')}}\n`).join(''));
}

const follower = (t: number, node: string, term: number): string => `${t} ${node} "role": "follower", "term": ${term}`;
const leader = (t: number, node: string, term: number, log: readonly number[]): string =>
  `${t} ${node} "role": "leader", "term": ${term}, "log": [${log.join(', ')}]`;

it('partitions a node that learns of a term late, and then heals the partition', () => {
  const trace = raftLines(
    leader(100, 'A', 1, [1]),
    follower(110, 'B', 1),
    follower(110, 'C', 1),
    leader(2000, 'B', 2, [1, 2]),
    follower(2010, 'C', 2),
    follower(9000, 'A', 2),
  );
  const result = replayElections(told(trace));
  expect(leadersHere(result)).toEqual(['A in 1', 'B in 2']);
  const cuts = (result.document.steps ?? []).filter((step) => 'partition' in step || 'heal' in step);
  expect(cuts).toEqual([{ partition: [['B', 'C'], ['A']] }, { heal: true }]);
});

it('stops the replay at an election that Raft doesn’t allow', () => {
  // C hears nothing of term 1, in which entries are written, and yet A and B elect it.
  const behind = raftLines(
    follower(50, 'C', 0),
    leader(100, 'A', 1, [1, 1, 1]),
    follower(110, 'B', 1),
    leader(5000, 'C', 2, [2]),
    follower(5010, 'A', 2),
    follower(5010, 'B', 2),
    leader(9000, 'A', 3, [1, 1, 1, 3]),
  );
  const refused = replayElections(told(behind));
  expect([leadersHere(refused), refused.followedCount, refused.stopped]).toEqual([['A in 1'], 1, 'refused']);
  const both = told(raftLines(leader(100, 'A', 1, [1]), leader(200, 'B', 2, [1, 2]), leader(210, 'C', 2, [1, 2])));
  expect([both.elections.map(({ term }) => term), both.twoLeaders]).toEqual([[1], { term: 2, at: 2 }]);
});

it('selects the 20 elections nearest before the selected line, or the first 20', () => {
  const trace = raftLines(...Array.from({ length: 50 }, (_, i) => leader(1000 * i, i % 2 === 0 ? 'A' : 'B', i + 1, [])));
  const terms = (moment: number): unknown[] => {
    const { elections, before, after } = told(trace, moment);
    return [before, elections[0]?.term, elections.at(-1)?.term, after];
  };
  expect([terms(0), terms(29), terms(49)]).toEqual([
    [0, 1, 20, 30],
    [10, 11, 30, 20],
    [30, 31, 50, 0],
  ]);
});

it('replaces invalid node names, and stops at a huge gap in terms', () => {
  const long = 'member-of-the-cluster-in-the-second-room-';
  const named = (names: readonly string[]): readonly string[] =>
    told(raftLines(...names.map((name, i) => leader(1000 * i, name, i + 1, [])))).nodes;
  expect(named([`${long}1`, `${long}2`])).toEqual(
    ['…the-cluster-in-the-second-room-1', '…the-cluster-in-the-second-room-2'].map((name) => `…${name.slice(-31)}`),
  );
  expect(named(['constructor', 'B'])).toEqual(['S1', 'S2']);
  const far = replayElections(told(raftLines(leader(100, 'A', 1, [1]), leader(5000, 'B', 9e15, [1]))));
  expect([far.ends.length, far.stopped]).toEqual([1, 'gap']);
});

it('replays the elections up to a restore from a backup', () => {
  const trace = importNamedTexts(loadExcerpts('etcdMaintenance.txt').get('restoredLater') ?? []);
  const history = told(trace);
  expect(history.twoLeaders).toBeNull();
  expect(trace.events.get(history.termsRestartAt ?? -1)?.reported.term).toBe(1);
  expect(leadersHere(replayElections(history))).toEqual(['n2 in 2', 'n2 in 3', 'n1 in 4']);
});

const maintenance = loadExcerpts('etcdMaintenance.txt');

it.each([
  ['grown', ['n1, n2', 'n1, n2, n3']],
  ['replaced', ['n1, n2 (8f80), n3']],
  ['shrunk', ['n1, n3']],
  ['learner', []],
])('follows the voters of the etcd cluster "%s" through all its elections', (name, changes) => {
  const trace = importNamedTexts(maintenance.get(name) ?? []);
  const result = replayElections(told(trace, 0));
  expect([leadersHere(result), result.stopped]).toEqual([leadersOf(trace), null]);
  expect(result.document.steps?.flatMap((step) => ('change' in step ? new Set(step.change.voters) : []))).toEqual(
    changes.map((voters) => new Set(voters.split(', '))),
  );
});

it('replays a win after --force-new-cluster', () => {
  const trace = importNamedTexts(maintenance.get('forced') ?? []);
  const result = replayElections(told(trace));
  expect([leadersHere(result), result.stopped]).toEqual([leadersOf(trace), null]);
});

it('lets every node vote if the lists of voters are cut off', () => {
  const files = (maintenance.get('learner') ?? []).map(([, text]) => text.replaceAll(/^.*voters=\(\d+ \d+ .*\n/gm, ''));
  expect(told(importTexts(...files)).elections[0]?.voters).toEqual([0, 1, 2, 3]);
});

it('stops at a server’s change of voters that has no majority here', () => {
  const history = told(raftLines(follower(50, 'C', 0), leader(100, 'A', 1, [1]), follower(110, 'B', 1)));
  const nextVoters = ['A', 'C'].map((id) => history.nodes.indexOf(id));
  const result = replayElections({
    ...history,
    isServerLog: true,
    elections: history.elections.map((election) => ({ ...election, nextVoters })),
  });
  expect([result.ends, result.stopped]).toEqual([[], 'votersUnchanged']);
});

it('takes the voters from a follower if the leader’s log is missing', () => {
  const { elections } = told(importNamedTexts((maintenance.get('replaced') ?? []).slice(2)));
  expect(elections.map(({ voters }) => voters.length)).toEqual([3, 3, 3]);
});

it('distrusts a list of voters that lacks a node that the winner asked', () => {
  expect(followVoters([{ candidates: [0], hasWinner: true, before: [0, 1], after: [0, 1], asked: [1, 2] }])).toBeNull();
});

const faultPairs = loadExcerpts('etcdFaultPairs.txt');
const recordings = new Map([...loadExcerpts('vaultAndNomad.txt'), ...faultPairs]);
const replayOf = (name: string): ElectionReplay => replayElections(told(importNamedTexts(recordings.get(name) ?? []), 0));

/** Lists a replay's steps, without its waits, writes and dropped messages. */
function actions({ document: { steps = [] } }: ElectionReplay): string {
  const shown = steps.filter((step) => !('run' in step || 'propose' in step || 'drop' in step));
  return shown
    .map((step) =>
      JSON.stringify(step)
        .replaceAll(/[{}"]|:true/g, '')
        .replaceAll(':', ' '),
    )
    .join('; ');
}

it.each([
  ['nomadFollowerKilled', 'campaign host1; crash host2'],
  ['nomadStopped', 'campaign host1; crash host1; campaign host3; restart host1'],
  ['nomadFrozen', 'campaign host3; pause host3; campaign host2; resume host3'],
  ['nomadRemoved', 'campaign host3; crash host1; change via host3,voters [host2,host3]'],
  ['vaultSealed', 'voters [host1,host2,host3]; crash host1; campaign host3; restart host1'],
  ['vaultCutOff', 'voters [host1,host2,host3]; partition [[host2,host3],[host1]]; campaign host3; heal'],
  ['vaultLeftSealed', 'voters [host1,host2,host3]; crash host2; crash host3'],
  ['partition-follower-then-freeze-leader', 'campaign n1; partition [[n1,n3],[n2]]; pause n1; resume n1; heal'],
  ['freeze-follower-then-kill-leader', 'campaign n2; resume n1; campaign n2; campaign n2; restart n3'],
])('replays what was done to the cluster "%s"', (name, ending) => {
  expect(actions(replayOf(name)).slice(-ending.length)).toBe(ending);
});

it.each([
  ['incidents/etcd-killed', 'campaign n2; crash n2; campaign n1'],
  ['etcd-faults/stopped', 'campaign n2; transfer from n2,to n1; crash n2'],
  ['etcd-faults/cut-off', 'campaign n2; partition [[n1,n3],[n2]]; campaign n3'],
])('replays the leader’s fault in %s', (folder, expected) => {
  expect(actions(replayElections(told(importSamples(...three(folder, 'n')))))).toBe(expected);
});

it('replays a freeze and a handover that only the cause of a change shows', () => {
  const result = replayElections(told(importSamples(...three('systems/mongodb', 'n'))));
  expect(actions(result)).toContain('pause n1; campaign n3; resume n1; transfer from n3,to n1');
});

it('cuts both ends of a broken link off from each other', () => {
  expect(actions(replayOf('stop-follower-then-partition-follower'))).toContain('partition [[n1],[n2],[n3]]');
});

// In vaultForced, two nodes lead one term.
const replayable = [...recordings].filter(([name]) => name !== 'vaultForced');

it.each(sampleForTestTier(replayable, 6))('elects the logged leaders of "%s", and no others', (_, files) => {
  const trace = importNamedTexts(files);
  const result = replayElections(told(trace, 0));
  expect([leadersHere(result), result.stopped]).toEqual([leadersOf(trace), null]);
});

it('doesn’t cut off a server for the terms before its rotated log begins', () => {
  const files = (recordings.get('kill-follower-then-stop-leader') ?? []).map(
    ([name, text]) => [name, name.endsWith('n3.log') ? text.slice(text.search(/^.*became candidate/m)) : text] as const,
  );
  expect(actions(replayElections(told(importNamedTexts(files))))).not.toContain('partition');
});

it('crashes no quiet follower when the leader hands over', () => {
  const files = (loadExcerpts('mongodbAndRabbitmq.txt').get('rabbitmq-drain-revive') ?? []).map(
    ([name, text]) => [name, name.endsWith('n3.log') ? text.replaceAll(/^.*23:08:50.*\n/gm, '') : text] as const,
  );
  expect(actions(replayElections(told(importNamedTexts(files))))).toBe('campaign n1; transfer from n1,to n2');
});

it('cuts a leader off once, although RabbitMQ reports the partition a minute after the election', () => {
  const trace = importNamedTexts(loadExcerpts('mongodbAndRabbitmq.txt').get('rabbitmq-leader-partitioned') ?? []);
  expect(actions(replayElections(told(trace)))).toBe('campaign n1; partition [[n2,n3],[n1]]; campaign n2; heal');
});

it('leaves the servers that joined later out of the first election', () => {
  const result = replayElections(told(importNamedTexts(loadExcerpts('membership.txt').get('nomadRecovered') ?? [])));
  expect([leadersHere(result), result.stopped]).toEqual([['n3 in 2', 'n1 in 3', 'n5 in 4'], null]);
});
