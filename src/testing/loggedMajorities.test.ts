// Tests the majority checks on `@raft` lines, by the sentences that users get.
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../base/assert.ts';
import { runToCompletion } from '../base/resumable.ts';
import { buildLogCheckJson, formatLogCheckFindings } from '../cli/reports/logReport.ts';
import { replayAsTraceLines } from '../cli/userCode/failureTrace.ts';
import { runMixedFaults } from '../fuzzer/fuzzRun.ts';
import { logImporterWords as words } from '../i18n/en/importerWords.ts';
import { checkImportedTrace } from '../importers/checks/checkImportedTrace.ts';
import { withholdUnconfirmedViolations } from '../importers/live/unconfirmedViolations.ts';
import { filesOf, withoutTimes } from '../importers/programLogs.testkit.ts';
import { importSamples, importTexts, verdictOf } from '../importers/read.testkit.ts';
import { chooseByTestTier } from './sweep.ts';

type Line = readonly [time: number, nodes: string, fields: object];

const print = (lines: readonly object[]): string => lines.map((line) => `@raft ${JSON.stringify(line)}\n`).join('');
const campaigns = (time: number, node: string, term: number): Line => [time, node, { role: 'candidate', term, vote: node }];
const wins = (time: number, node: string): Line => [time, node, { role: 'leader' }];
const follows = (time: number, nodes: string, term: number, vote: string | null, log?: readonly (number | null)[]): Line => [
  time,
  nodes,
  { role: 'follower', term, vote, log },
];

const FIRST_TERM: Line[] = [
  [0, 'ABC', { role: 'follower', term: 0, log: [], voters: ['A', 'B', 'C'] }],
  campaigns(10, 'A', 1),
  follows(20, 'BC', 1, 'A'),
  wins(30, 'A'),
];
/** Returns a log in whose first seven lines B and C elect A. */
const log = (...lines: readonly Line[]): string =>
  print([...FIRST_TERM, ...lines].flatMap(([t, nodes, fields]) => nodes.split('').map((n) => ({ t, n, ...fields }))));
const withoutVoters = (text: string): string => text.replaceAll(/,"voters":\[.*?\]/g, '');

const resultOf =
  (check: 'electionMajority' | 'commitMajority') =>
  (...files: readonly string[]): string => {
    const trace = importTexts(...files);
    const verdict = assertDefined(verdictOf(trace, check), 'a verdict');
    return verdict.result === 'violated'
      ? verdict.found.map((found) => `Violated: ${words.violation(trace, found)}`).join('\n')
      : words.verdict(trace, verdict);
  };
const [elections, commits] = [resultOf('electionMajority'), resultOf('commitMajority')];

const UNCONFIRMED = /^The lines show no majority for/;
const C_WINS = [campaigns(100, 'C', 2), wins(120, 'C')] as const;
const C_WINS_ALONE = log(...C_WINS, follows(130, 'AB', 2, null, [2]));
const A_COMMITS: readonly [Line, Line] = [
  [100, 'A', { log: [1] }],
  [120, 'A', { commit: 1 }],
];

describe('a win', () => {
  const reply = { type: 'RequestVoteReply', term: 2, ok: true };
  const between = (line: Line): string => log(C_WINS[0], line, C_WINS[1]);

  it.each<Line>([follows(110, 'B', 2, 'C'), [110, 'B', { send: { ...reply, to: 'C' } }], [110, 'C', { recv: { ...reply, from: 'B' } }]])(
    'is confirmed at %i by %s with %j',
    (...line) => {
      expect(elections(between(line))).toBe('Holds: 2 elections.');
    },
  );

  it.each([{ ok: false }, { term: 1 }, { type: 'PreVoteReply' }])('isn’t confirmed by a reply with %j', (fields) => {
    expect(elections(between([110, 'C', { recv: { ...reply, from: 'B', ...fields } }]))).toMatch(UNCONFIRMED);
    expect(elections(between([110, 'B', { send: { ...reply, to: 'C', ...fields } }]))).toMatch(UNCONFIRMED);
  });

  it.each<[string, Line[]]>([
    ['A and B voted for A (n1.log:10, n1.log:11)', [campaigns(130, 'A', 2), follows(140, 'B', 2, 'A')]],
    ['A and B hadn’t voted in that term (n1.log:10, n1.log:11)', [follows(130, 'AB', 2, null, [2])]],
    [
      'A and B voted for A (n1.log:12, n1.log:13)',
      [
        [130, 'AB', { term: 2 }],
        [131, 'AB', { vote: 'A' }],
      ],
    ],
    ['A and B hadn’t voted over a second later, by "t" (n1.log:10, n1.log:11)', [follows(2000, 'AB', 2, null)]],
    ['A and B hadn’t reached that term over a second later, by "t" (n1.log:10, n1.log:11)', [follows(2000, 'AB', 1, 'A')]],
  ])('is a violation if %s', (reason, lines) => {
    expect(elections(log(...C_WINS, ...lines))).toBe(`Violated: C leads term 2 (n1.log:9) with at most 1 of 3 votes: ${reason}.`);
  });

  it.each<[string, Line[]]>([
    ['the other logs end', []],
    ['the votes are printed later', [follows(130, 'AB', 2, 'C')]],
    ['only one voter is ruled out', [campaigns(130, 'A', 2)]],
    ['the voters skip the term', [follows(2000, 'AB', 3, null)]],
    ['their lines are less than a second later', [follows(1100, 'AB', 1, 'A'), follows(1110, 'AB', 2, null)]],
    ['they print the new term before they change the vote', [follows(130, 'AB', 2, 'A'), follows(131, 'AB', 2, 'C')]],
    ['they clear the vote in the next line', [follows(130, 'AB', 2, 'A'), [131, 'AB', { vote: null }]]],
    [
      'they print a vote before its term',
      [
        [130, 'AB', { term: 2 }],
        [140, 'AB', { vote: 'A' }],
        [141, 'AB', { term: 3 }],
      ],
    ],
    ['the votes follow in the same millisecond', [follows(120, 'AB', 2, 'C')]],
    [
      'they forget a term in which they may have voted',
      [
        [130, 'AB', { term: 2 }],
        [2000, 'AB', { start: true, term: 1 }],
      ],
    ],
    [
      'they forget a vote that they sent',
      [
        [130, 'AB', { send: { ...reply, to: 'C' } }],
        [2000, 'AB', { start: true, term: 1 }],
      ],
    ],
    ['a vote arrives only later', [[130, 'C', { recv: { ...reply, from: 'B' } }]]],
    ['their votes name no node', [follows(130, 'AB', 2, 'host-c')]],
    ['their clocks are set back', [follows(2000, 'AB', 1, 'A'), follows(110, 'AB', 2, null)]],
    ['they stop while it campaigns', [[110, 'AB', { stop: true }]]],
  ])('has no verdict if %s', (_, lines) => {
    expect(elections(log(...C_WINS, ...lines))).toMatch(UNCONFIRMED);
  });

  it('has no verdict if votes number the nodes differently', () => {
    expect(elections(log([100, 'C', { role: 'candidate', term: 2, vote: 'B' }], follows(110, 'AB', 2, 'B'), wins(120, 'C')))).toMatch(
      UNCONFIRMED,
    );
  });

  it('has no verdict if the voters’ clocks are seconds ahead', () => {
    const [leader = '', ...voters] = filesOf(log(), 'ABC');
    expect(elections(leader, ...voters.map((text) => text.replaceAll(/(?<="t":)\d+/g, (time) => `${Number(time) + 5000}`)))).toMatch(
      UNCONFIRMED,
    );
  });

  it.each([
    ['most votes', [5000, 5000, 0]],
    ['the last vote', [0, 0, 5000]],
  ])('has no verdict if the clocks disagree at %s', (_, delays) => {
    const later = delays.flatMap((delay, i) => [campaigns(1e4 * (i + 1), 'C', 3 + i), follows(1e4 * (i + 1) + delay, 'AB', 3 + i, 'C')]);
    expect(elections(log(...C_WINS, follows(2000, 'AB', 1, 'A'), ...later))).toMatch(UNCONFIRMED);
  });

  it.each([
    [120, /^Lines in different files have the same "t"/],
    [119.5, /^Holds: 2 elections/],
  ])('at 120, with a vote at %d in another file, reads %s', (time, sentence) => {
    expect(elections(...filesOf(log(...C_WINS, follows(time, 'B', 2, 'C')), 'CBA'))).toMatch(sentence);
  });

  describe('that is printed before its vote arrives', () => {
    const request = (node: string): Line => [110, node, { recv: { type: 'RequestVote', from: 'C', term: 2 } }];
    const after = (...lines: readonly Line[]): string =>
      elections(log(C_WINS[0], ...lines, C_WINS[1], [121, 'C', { recv: { ...reply, from: 'B' } }]));

    it('isn’t confirmed if the program prints a message before its effect', () => {
      expect(after(request('B'), follows(110, 'B', 2, 'C'))).toContain('C leads term 2 (n1.log:11), and only then receives the vote of B.');
    });

    it('is confirmed if it prints the effect first, even if another node ignores the request', () => {
      expect(after(follows(110, 'B', 2, 'C'), request('B'), request('A'))).toBe('Holds: 2 elections.');
    });
  });

  it('that only its entries show keeps the check from holding', () => {
    expect(elections(log(follows(100, 'AB', 2, 'C', [2])))).toMatch(/^No line shows who won/);
  });

  it('from before the logs begin doesn’t keep the check from holding', () => {
    expect(elections(log().replaceAll('"term":1', '"term":4').replaceAll('"term":0,"log":[]', '"term":3,"log":[3]'))).toBe(
      'Holds: 1 election.',
    );
  });

  it('isn’t refuted by lines after an unreadable one, which may be the vote', () => {
    expect(elections(C_WINS_ALONE.replace('@raft {"t":130', '@raft {"n":\n$&'))).toMatch(UNCONFIRMED);
  });

  it('without a verdict names the missing logs', () => {
    expect(elections(...filesOf(log(), 'A'))).toContain('No line’s "n" is B or C.');
  });

  it('needs more than half of an even number of voters', () => {
    const text = log(C_WINS[0], follows(110, 'D', 2, 'C'), C_WINS[1], follows(130, 'AB', 2, 'A')).replaceAll('"C"]', '"C","D"]');
    expect(elections(text)).toMatch(/^Violated: .* at most 2 of 4 votes/);
  });

  it('without stopped voters is a violation, unless they may have restarted in a missing file', () => {
    const text = log([50, 'AB', { stop: true }], ...C_WINS);
    expect(elections(text)).toMatch(/^Violated: .*A and B had stopped/);
    expect(elections(...filesOf(text, 'ABC'))).toMatch(/^n3 leads.*unless the log of a restart is missing/);
    expect(elections(`${text}@raft {"n":\n${print([{ t: 200, n: 'C' }])}`)).toMatch(UNCONFIRMED);
    expect(elections(log([50, 'AB', { stop: true }], [60, 'B', { start: true }], ...C_WINS))).toMatch(UNCONFIRMED);
  });

  it('is refuted without timestamps, but not confirmed', () => {
    expect(elections(withoutTimes(C_WINS_ALONE))).toMatch(/^Violated/);
    expect(elections(withoutTimes(log()))).toBe('It needs the time "t" in each line.');
  });
});

describe('a commit', () => {
  it('is confirmed by an earlier copy only', () => {
    expect(commits(log(A_COMMITS[0], [110, 'B', { logFrom: 1, log: [1] }], A_COMMITS[1]))).toBe('Holds: 1 commit.');
    expect(commits(log(...A_COMMITS, [130, 'C', { log: [1] }], [150, 'B', { log: [1] }]))).toContain(
      'A commits entry 1 in term 1 (n1.log:9), and no earlier line shows that entry on B or C. A majority shows 10 ms later.',
    );
  });

  it.each<[string, Line]>([
    ['lacked it in a later term', follows(130, 'BC', 2, null, [])],
    ['lacked it in a later term', follows(130, 'BC', 2, null, [2])],
    ['still lacked it over a second later, by "t"', [2000, 'BC', { log: [] }]],
  ])('is a violation if the others %s', (reason, line) => {
    expect(commits(log(...A_COMMITS, line, [3000, 'BC', { log: [1] }]))).toBe(
      `Violated: A commits entry 1 in term 1 (n1.log:9) with at most 1 of 3 copies: B and C ${reason} (n1.log:10, n1.log:11).`,
    );
  });

  it.each<[string, Line[]]>([
    ['a snapshot hides the entry', [follows(2000, 'BC', 2, null, [null])]],
    ['later lines leave out the log', [follows(2000, 'BC', 2, null)]],
    ['the entry is lost only later', [[130, 'BC', { log: [1] }], follows(2000, 'BC', 2, null, [])]],
  ])('has no verdict if %s', (_, lines) => {
    expect(commits(log(...A_COMMITS, ...lines))).toMatch(UNCONFIRMED);
  });

  it('isn’t confirmed by a copy of an earlier entry', () => {
    expect(commits(log([100, 'ABC', { log: [1] }], [120, 'A', { log: [1, 1], commit: 2 }]))).toMatch(UNCONFIRMED);
  });

  it('is refuted by stops only if they were certainly earlier, and without the entry', () => {
    const after = (time: number, ...before: readonly Line[]): string =>
      log(...before, [50, 'BC', { stop: true }], [60, 'A', { commit: 0 }], [time, 'A', { log: [1], commit: 1 }]);
    expect(commits(after(2000))).toMatch(/^Violated: .*B and C had stopped/);
    expect(commits(after(100))).toMatch(UNCONFIRMED);
    expect(commits(after(2000, [40, 'B', { log: [null] }]))).toMatch(UNCONFIRMED);
    expect(commits(after(2000).replaceAll(',"vote":"A"', ''))).toMatch(UNCONFIRMED);
  });

  it('isn’t the leader’s own if it comes from its successor', () => {
    const before = [A_COMMITS[0], follows(110, 'BC', 2, null, [])];
    expect(commits(log(...before, [120, 'A', { log: [1, 2], commit: 1 }]))).toMatch(/^No line shows a leader committing/);
    expect(commits(log(...before, [120, 'A', { recv: { type: 'AppendEntries', from: 'B', term: 3 }, commit: 1 }]))).not.toMatch(
      /^Violated/,
    );
  });
});

describe('the voters', () => {
  it('may change in the line of a commit, or just after it', () => {
    expect(commits(log(A_COMMITS[0], [110, 'B', { log: [1] }], [120, 'A', { commit: 1, voters: ['A', 'B', 'C', 'D'] }]))).toBe(
      'Holds: 1 commit.',
    );
    expect(commits(log(...A_COMMITS, [121, 'A', { voters: ['A'] }], follows(130, 'BC', 2, null, [])))).toMatch(UNCONFIRMED);
  });

  it('may have changed since a win that is printed late', () => {
    expect(elections(log([500, 'C', { role: 'leader', term: 2, voters: ['B', 'C'] }], campaigns(510, 'B', 2)))).toMatch(UNCONFIRMED);
  });

  it('may have changed before the leader’s file begins', () => {
    expect(elections(log([500, 'D', { role: 'leader', term: 2, voters: ['B', 'D'] }], campaigns(510, 'B', 2)))).toMatch(UNCONFIRMED);
  });

  it('may be listed without the node itself', () => {
    const text = log(C_WINS[0], follows(110, 'B', 2, 'C'), C_WINS[1], campaigns(130, 'A', 2));
    expect(elections(text.replaceAll(',"C"]', ']'))).toContain('Its "voters" leave it out');
  });

  it.each(['3', '[]', '["A",{}]'])('are unknown if they are %s', (voters) => {
    expect(elections(log().replaceAll('["A","B","C"]', voters))).toMatch(/^It needs each leader’s voters/);
  });
});

describe('without voters', () => {
  const text = withoutVoters(C_WINS_ALONE);

  it('a violation is suspected, which leaves the outcome as it is', () => {
    const trace = importTexts(text);
    const verdicts = runToCompletion(checkImportedTrace(trace));
    const json = buildLogCheckJson(trace, verdicts) as { outcome: string; verdicts: object[] };
    expect(json.outcome).toBe('holds');
    expect(json.verdicts.at(-2)).toMatchObject({ result: 'unasked', suspected: true, lines: ['n1.log:10', 'n1.log:11', 'n1.log:9'] });
    expect(formatLogCheckFindings(trace, verdicts).at(-1)).toMatch(/Election by a majority may be violated\.$/);
    expect(withholdUnconfirmedViolations(trace, verdicts, false, [0]).at(-2)).not.toHaveProperty('suspected');
  });

  it.each<[string, string[]]>([
    ['two logs', filesOf(text, 'AC')],
    ['nodes that a cut names', [text + print([{ t: 200, n: 'A', cut: ['D', 'E'] }])]],
    ['learners', [text + print(['A', 'B'].map((n) => ({ t: 200, n, role: 'learner' })))]],
    ['nodes that join later', [withoutVoters(log(follows(5000, 'DEF', 1, null, [1])))]],
  ])('nothing is suspected with %s', (_, files) => {
    expect(elections(...files)).toMatch(/^It needs each leader’s voters/);
  });
});

it('an unconfirmed commit ends the summary, and is still named beside a violation and in followed logs', () => {
  const summarize = (...lines: readonly Line[]): string => {
    const trace = importTexts(log(...A_COMMITS, ...lines));
    return formatLogCheckFindings(trace, withholdUnconfirmedViolations(trace, runToCompletion(checkImportedTrace(trace)), false, [0])).join(
      '\n',
    );
  };
  expect(summarize()).not.toContain('isn’t confirmed');
  expect(summarize([2000, 'A', { commit: 1 }])).toMatch(/Commit by a majority isn’t confirmed\.$/);
  expect(summarize([2000, 'A', { commit: 5, log: [1] }])).toMatch(/no majority for 1 of 1 commit.*is violated/s);
});

it.each([
  ['Election by a majority (needs "voters")', withoutVoters(log())],
  ['A leader acted without a majority, so committed entries can be lost.', C_WINS_ALONE],
  ['If these files hold several runs', log([100, 'ABC', { start: true, term: 0 }], campaigns(110, 'B', 1), wins(120, 'B'))],
])('the summary says: %s', (sentence, text) => {
  const trace = importTexts(text);
  expect(words.summary(trace, runToCompletion(checkImportedTrace(trace))).join('\n')).toContain(sentence);
});

it('a node that already leads when an excerpt begins has no election in it', () => {
  const trace = importTexts(print([{ t: 0, n: 'A', role: 'leader', term: 1, voters: ['A', 'B', 'C'] }]));
  const excerpt = { ...trace, files: trace.files.map((file) => ({ ...file, firstLine: 50 })) };
  expect([trace, excerpt].map((each) => verdictOf(each, 'electionMajority'))).toMatchObject([
    { why: 'majorityNotShown' },
    { why: 'notSaid' },
  ]);
});

it('other formats don’t get these checks', () => {
  expect(verdictOf(importSamples('etcd-text/n1.log'), 'electionMajority')).toBeUndefined();
});

it('fuzzed runs of a correct Raft have every majority, and aren’t accused if their clocks differ or their files are cut short', () => {
  const results = Array.from({ length: chooseByTestTier(6, 60) }, (_, seed) => {
    const { simulation } = runMixedFaults(seed, { events: 500 });
    const lines = replayAsTraceLines({ run: simulation.toRun(), event: simulation.eventCount });
    const files = [...Map.groupBy(lines, ({ n }) => n).values()].map((own, i) =>
      print(own.slice(0, own.length / (1 + (i % 2))).map((line) => ({ ...line, t: line.t + 700 * i }))),
    );
    expect(elections(...files) + commits(...files)).not.toContain('Violated');
    return [elections(print(lines)), commits(print(lines))];
  }).flat();
  expect(results.filter((each) => !/^(Holds|No line)/.test(each))).toEqual([]);
  expect(results.filter((each) => each.startsWith('Holds')).length).toBeGreaterThanOrEqual(results.length / 2);
});
