// Tests the replay of a user's own Raft. The simulator's random runs provide logs whose faults and leaders are known.
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { filesOf, scriptedLog as log, withoutFaults, withoutTimes, withVoters } from '../../importers/programLogs.testkit.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import { indexLogEvents } from '../../session/importedLogs/eventIndexes.ts';
import { extractElectionHistory } from '../../session/importedLogs/replay/electionsFromLogs.ts';
import { logRandomRun } from '../../session/importedLogs/replay/randomRunLogs.testkit.ts';
import { replayElections } from '../../session/importedLogs/replay/replayElections.ts';
import { chooseByTestTier } from '../../testing/sweep.ts';
import { importedLogReplayWords as words } from './logReplayWords.ts';

function replay(text: string | string[]) {
  const trace = importTexts(...[text].flat());
  const history = assertDefined(runToCompletion(extractElectionHistory({ trace, ...indexLogEvents(trace) }, 0, 0)), 'a history');
  const result = replayElections(history);
  const next = history.elections[result.followedCount];
  return {
    history,
    steps: (result.document.steps ?? []).flatMap((step) => ('run' in step ? [] : Object.keys(step))),
    chapters: result.ends.map((_, i) => words.text(history, i, result).join(' ')),
    stopped: result.stopped && next ? words.stopped(history, next, result.stopped, 'line') : null,
  };
}

// In the first seeds, entries spread differently in the replay.
const SEEDS = [11, 14, 111, 350, ...Array.from({ length: chooseByTestTier(1, 60) }, (_, i) => 20 + i)];

it.each(SEEDS)('follows random run %i of a correct Raft to its end, with or without lines for its faults', (seed) => {
  const { text, leaders } = logRandomRun(seed);
  for (const { history, stopped } of [text, withoutFaults(text)].map(replay)) {
    const wins = history.elections.flatMap(({ hasWinner, candidates: [winner = -1], term }) =>
      hasWinner ? `${history.nodes[winner]} in ${term}` : [],
    );
    expect([wins, stopped]).toEqual([leaders, null]);
  }
  expect(replay(text).chapters.join(' ')).not.toMatch(/assumes|this run cuts/);
});

describe('a follower that misses an entry while it is cut off', () => {
  const MISSES =
    'C cut A,B; A leader 1 1; B follower 1 1; C candidate 2; wait; C cut; A follower 2 1; C candidate 3; A follower 3 1; B follower 3 1';

  it('is refused after the heal', () => {
    expect(replay(log(MISSES)).chapters).toEqual([
      'A campaigns in term 1 and wins. C is cut off. 1 entry follows; what it holds is made up.',
      'C campaigns in term 2, and no line shows a winner. In this run, no candidate can reach a majority. C is in reach again.',
      'C campaigns in term 3, and no line shows a winner. In this run, A and B have more up-to-date logs, and refuse their votes.',
    ]);
  });

  it('is cut off and refused all the same if no line reports the cut', () => {
    const { chapters } = replay(withoutFaults(log(MISSES)));
    expect(chapters[0]).toContain('C misses entries, so this run assumes a cut.');
    expect(chapters[2]).toContain('refuse their votes');
  });

  it.each([String, withoutFaults])('loses here the election that it wins in the logs (%#)', (edit) => {
    const { chapters, stopped } = replay(edit(log(`${MISSES}; C leader 3`)));
    expect(chapters[2]).toBe('C wins term 3 in the logs, but not here.');
    expect(stopped).toContain('according to the lines, C lacks an entry that a majority has');
  });
});

it('stops at an outdated winner, although no fault explains why it is behind', () => {
  expect(replay(log('A leader 1 1; B follower 1 1; C leader 2; A follower 2 1; B follower 2 1')).stopped).toContain('C lacks an entry');
});

it.each([
  ['has an entry of a later term, as in Figure 8', 'A leader 1 1; C leader 2 2; B follower 2; A leader 3 1; B follower 3 1; C leader 4 2'],
  ['has the entries in a snapshot', 'A leader 1 1,1; B follower 1 1,1; C follower 1 null,null; C leader 2 null,null'],
  ['gets more entries of that term afterwards', 'A leader 1 1; B follower 1 1; C follower 1 1; C leader 2 1; C follower 3 1,1'],
])('doesn’t call a winner outdated that %s', (_, script) => {
  expect(replay(log(script)).history.elections.filter(({ isWinnerBehind }) => isWinnerBehind)).toEqual([]);
});

it('gives a node the entries from before its crash', () => {
  const { steps } = replay(log('A leader 1 1; B follower 1 1; C follower 1 1; C stop; A leader 1 1,1; B follower 1 1,1'));
  expect(steps).toEqual(['campaign', 'propose', 'crash', 'propose']);
});

it('cuts off a lone candidate rather than the others, and doesn’t claim to know when it returned', () => {
  const { chapters } = replay(log('C candidate 2; wait; C candidate 3; wait; C leader 4; A follower 4; B follower 4'));
  expect(chapters[1]).toMatch(/^Other nodes stay in an earlier term, so this run cuts C off\./);
  expect(chapters[3]).toBe('This run brings C back. C campaigns in term 4 and wins.');
});

it('keeps a lone candidate cut off in the term that the leader learns from its reply', () => {
  const { chapters } = replay(log('C candidate 2; wait; C candidate 3; A follower 3; wait; A leader 4; B follower 4; C follower 4'));
  expect(chapters[2]).toMatch(/^C campaigns in term 3/);
});

it('assumes a crash before a restart, but not before the leader has brought a follower into its term', () => {
  const { chapters } = replay(log('B leader 2; C follower 2; A start; A follower 2; A leader 3; C follower 3; B start'));
  expect(chapters.slice(1)).toEqual([
    'This run assumes that A is down. B campaigns in term 2 and wins. A starts again.',
    'This run assumes that B is down. A campaigns in term 3 and wins. B starts again.',
  ]);
});

it('says that it leaves out a single cut link', () => {
  expect(replay(log('A cut B; B leader 2; C follower 2')).chapters[1]).toBe(
    'The lines have a cut link, which this run doesn’t show. B campaigns in term 2 and wins.',
  );
});

it.each(['C cut A,B', 'A stop; B stop'])('stops at a win without a majority after "%s"', (fault) => {
  expect(replay(log(`${fault}; C candidate 2; C leader 2`)).stopped).toContain('C needs 2 of 3 votes');
});

it('counts the vote of a node that crashes during the election', () => {
  expect(replay(log('A stop; C candidate 2; B follower 2; B stop; C leader 2')).chapters[1]).toBe(
    'A is down. C campaigns in term 2 and wins. B is down.',
  );
});

it('leaves out the entries of a leader that was cut off, and counts those that replace them', () => {
  expect(replay(log('A cut B,C; A leader 1 1,1,1; B leader 2 2; C follower 2 2')).chapters).toEqual([
    'A campaigns in term 1 and wins. 3 entries follow, which this run leaves out.',
    'A is cut off. B campaigns in term 2 and wins. 1 entry follows; what it holds is made up.',
  ]);
});

it('lets votes split by themselves, and drops replies only if a node would win', () => {
  const { chapters } = replay(log('A stop; B candidate 2; C candidate 2; B candidate 3; C follower 3'));
  expect(chapters[1]).toMatch(/the votes are split\.$/);
  expect(chapters[2]).toContain('this run drops the replies.');
});

it('leaves out a campaign in a term that another node has long left', () => {
  const { chapters } = replay(log('C cut A,B; C candidate 2; C candidate 3; C cut; A follower 3; B candidate 2'));
  expect(chapters[1]).toMatch(/^C is cut off\. C campaigns in term 2/);
});

it('keeps a node cut off through the terms that it reached before the others’ election', () => {
  const { chapters } = replay(log('C cut A,B; C candidate 2; C candidate 3; B leader 2; A follower 2; C cut'));
  expect(chapters[2]).toMatch(/no candidate can reach a majority\. C is in reach again\.$/);
});

it('counts a node whose log is missing, if a cut names it', () => {
  const { chapters, stopped } = replay(filesOf(log('B cut A; A cut B,C; B leader 2'), 'AB').join(''));
  expect([chapters[1], stopped]).toEqual(['A is cut off. B campaigns in term 2 and wins.', null]);
});

it('doesn’t hold the guessed order of files without times against a winner', () => {
  const text = withoutTimes(log('A stop; A start; B leader 2; C follower 2; B stop; C leader 3; A follower 3; A stop'));
  for (const order of ['ABC', 'CBA']) {
    const { chapters, stopped } = replay(filesOf(text, order));
    expect([stopped, chapters.join(' ')]).toEqual([null, expect.stringContaining('This run assumes that')]);
  }
});

it('doesn’t cut off a node that another’s crash leaves alone', () => {
  expect(replay(log('C cut A,B; A stop; B candidate 2')).chapters[1]).toMatch(/^C is cut off\. A is down\. B campaigns/);
});

it('doesn’t call a winner outdated that prints its log only later', () => {
  const text = log('A leader 1 1; B follower 1 1; C leader 2; C leader 2 1').replace('"term":2,"log":[]', '"term":2');
  expect(replay(text).history.elections[1]?.isWinnerBehind).toBe(false);
});

it('keeps an assumed cut in the chapter of the term that the node misses', () => {
  const { chapters } = replay(log('A leader 1 1; B leader 2; A follower 2 1; B leader 2 1'));
  expect(chapters[1]).toMatch(/^C never hears of this term/);
});

it('counts the vote of a node that hears of a term after a cut-off node has passed it', () => {
  expect(replay(log('C candidate 2; C candidate 3; B candidate 2; A follower 2; B leader 2')).stopped).toBeNull();
});

it('doesn’t call a winner outdated whose earlier entries no line shows', () => {
  const text = log('A leader 1 1; B follower 1 1; C leader 2 2').replace('"log":[2]', '"logFrom":2,"log":[2]');
  expect(replay(text).history.elections[1]?.isWinnerBehind).toBe(false);
});

it('follows a program’s voters, unless they name none of its nodes', () => {
  const text = log('A leader 1 1; B follower 1 1; C follower 1 1; B leader 2 1; A follower 2 1; C follower 2 1');
  const listing = (first: string, later: string): string =>
    text.replaceAll('"log":[]', `$&,"voters":${first}`).replaceAll('"log":[1]', `$&,"voters":${later}`);
  const { history, stopped } = replay(listing('["A"]', '["A","B","C"]'));
  expect([history.elections.map(({ voters }) => voters.length), stopped]).toEqual([[1, 3], null]);
  expect(replay(listing('["a:1"]', '["a:1","b:1"]')).history.nodes).toEqual(['A', 'B', 'C']);
});

it('counts a node that only a vote names', () => {
  const votes = '@raft {"t":100,"n":"A","vote":"A"}\n@raft {"t":100,"n":"C","vote":"D"}\n';
  expect(replay(log('wait') + votes).history.nodes).toEqual(['A', 'B', 'C', 'D']);
});

it('leaves out the campaign of a removed node, and still follows the voters', () => {
  const text = log('A leader 1 1; B follower 1 1; wait; C candidate 2; B leader 3 1; A follower 3 1').replaceAll(
    '"log":[1]',
    '$&,"voters":["A","B"]',
  );
  const { history, stopped } = replay(text);
  expect([history.elections.map(({ term, voters }) => `${term}: ${voters.length}`), stopped]).toEqual([['1: 3', '3: 2'], null]);
});

it.each([
  [0, withoutTimes],
  [4, String],
])('a role that is printed before its term isn’t a campaign in term %i', (term, convert) => {
  const lines = [{ role: 'follower', term }, { role: 'candidate' }, { term: term + 1 }, { role: 'leader' }];
  const { history } = replay(convert(lines.map((line, t) => `@raft ${JSON.stringify({ t, n: 'A', ...line })}\n`).join('')));
  expect(history.elections.map((each) => each.term)).toEqual([term + 1]);
});

it('a candidate that prints a later term just before it steps down doesn’t campaign in that term', () => {
  const text = log('C candidate 2; wait; B candidate 3; C candidate 3; C follower 3; B leader 3');
  const { history } = replay(text.replace('"n":"C","role":"candidate","term":3', '"n":"C","term":3'));
  expect(history.elections.at(-1)?.candidates).toEqual([1]);
});

it('a change of voters happens at its first line, though later lines repeat it', () => {
  const text = log('A leader 1 1; B follower 1 1; B stop; C stop; wait; A leader 1 1');
  expect(replay(text.replaceAll('"log":[1]', '$&,"voters":["A","B"]')).stopped).toBeNull();
});

describe('with changing voters', () => {
  const chaptersOf = (script: string): string[] => {
    const { chapters, stopped } = replay(withVoters(log(script)));
    expect(stopped).toBeNull();
    return chapters;
  };

  it.each([7, 11, 38, 52, 70, 292, ...SEEDS.slice(4)])('random run %i has the logged voters at each win', (seed) => {
    const { text, voters } = logRandomRun(seed, true);
    for (const { history, stopped } of [text, withoutFaults(text)].map(replay)) {
      const wins = history.elections.filter(({ term }) => voters.has(term));
      expect([stopped, history.ignoresVoters]).toEqual([null, false]);
      expect(wins.map((win) => win.voters.map((node) => history.nodes[node]))).toEqual(wins.map(({ term }) => voters.get(term)));
    }
  });

  it('a node is removed after it has campaigned alone', () => {
    expect(chaptersOf('C cut A,B; C candidate 2; A voters A,B; B voters A,B')).toEqual([
      expect.stringMatching(/C is removed from the voters\. C campaigns too in the logs\./),
    ]);
  });

  it.each(['A stop', 'A stop; B leader 2; C follower 2'])('a change that only its leader had is left out: %s', (end) => {
    expect(chaptersOf(`A voters A,B; ${end}`).join()).not.toContain('removed');
  });

  it('a change that commits after a heal gets its majority', () => {
    expect(chaptersOf('C stop; A voters B,C; B voters B,C; C start; C voters B,C; B leader 2; C follower 2')[0]).toContain(
      'A is removed from the voters. This run makes C available briefly for that. A then steps down.',
    );
  });

  it('the only voter passes through the term of a removed node', () => {
    expect(chaptersOf('A voters A; C candidate 2; A follower 2; A leader 3')[1]).toContain('the only voter also wins the term before.');
  });

  it('a winner isn’t cut off or outdated because of nodes that don’t vote', () => {
    const script = 'A leader 1 1; D learner 1 1; E learner 1 1; B cut A,D,E; C cut A,D,E; B candidate 2; C follower 2; B leader 2';
    expect(chaptersOf(script)[1]).toContain('B campaigns in term 2 and wins.');
  });

  it('a change gets a majority of the old voters too', () => {
    expect(chaptersOf('B stop; C stop; A voters A; B start')[0]).toContain('available briefly');
  });

  it('a leader that lists only its peers isn’t removed', () => {
    expect(replay(log('A voters B,C')).chapters).toEqual(['A campaigns in term 1 and wins.']);
  });

  it('a replay that begins with a failed campaign has the voters of the last leader', () => {
    const campaigns = Array.from({ length: 20 }, (_, i) => `C candidate ${i + 2}`).join('; ');
    const trace = importTexts(withVoters(log(`A voters A,B,C,D; B voters A,B,C,D; ${campaigns}`)));
    const history = runToCompletion(extractElectionHistory({ trace, ...indexLogEvents(trace) }, 0, Infinity));
    expect(history?.elections[0]).toMatchObject({ term: 2, voters: [0, 1, 2, 3] });
  });

  it('says so if it can’t follow them', () => {
    expect(chaptersOf('D leader 2; A follower 2; B follower 2')[0]).toContain('so every node votes here.');
  });
});
