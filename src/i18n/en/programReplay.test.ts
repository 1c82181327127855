// Tests the replay of a user's own Raft. The simulator's random runs provide logs whose faults and leaders are known.
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import { indexLogEvents } from '../../session/importedLogs/eventIndexes.ts';
import { extractElectionHistory } from '../../session/importedLogs/replay/electionsFromLogs.ts';
import { logRandomRun } from '../../session/importedLogs/replay/randomRunLogs.testkit.ts';
import { replayElections } from '../../session/importedLogs/replay/replayElections.ts';
import { chooseByTestTier } from '../../testing/sweep.ts';
import { importedLogReplayWords as words } from './logReplayWords.ts';

function replay(text: string) {
  const trace = importTexts(text);
  const history = assertDefined(runToCompletion(extractElectionHistory({ trace, ...indexLogEvents(trace) }, 0, 0)), 'a history');
  const result = replayElections(history);
  const next = history.elections[result.ends.length];
  return {
    history,
    chapters: result.ends.map((_, i) => words.text(history, i, result).join(' ')),
    stopped: result.stopped && next ? words.stopped(history, next, result.stopped, 'line') : null,
  };
}

const withoutFaults = (text: string): string => text.replaceAll(/^.*"(cut|stop)".*\n/gm, '');

/** Expands `A leader 2 1,2` (node, role, term, log), `A cut B,C`, `A stop` and `A start`, 10 ms apart. `wait` skips 300 ms. */
function log(script: string): string {
  let t = 0;
  const lines = `A follower 0; B follower 0; C follower 0; A leader 1; B follower 1; C follower 1; ${script}`.split('; ').map((line) => {
    const [n, role = '', value, entries = ''] = line.split(' ');
    t += n === 'wait' ? 300 : 10;
    const fault = { cut: { cut: value?.split(',') ?? [] }, stop: { stop: true }, start: { start: true } }[role];
    const fields = fault ?? { role, term: Number(value), log: JSON.parse(`[${entries}]`) as number[] };
    return n === 'wait' ? '' : `@raft ${JSON.stringify({ t, n, ...fields })}\n`;
  });
  return lines.join('');
}

// In the first seeds, entries spread differently in the replay.
const SEEDS = [11, 14, 111, 350, ...Array.from({ length: chooseByTestTier(4, 60) }, (_, i) => 20 + i)];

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

  it('is the one that the replay cuts off if no line reports the cut', () => {
    expect(replay(withoutFaults(log(MISSES))).chapters[1]).toMatch(
      /^Other nodes stay in an earlier term, so this run cuts C off\. C campaigns/,
    );
  });

  it('stops the replay if it wins', () => {
    expect(replay(log(`${MISSES}; C leader 3`)).stopped).toContain('according to the lines, C lacks an entry that a majority has');
  });
});

it.each(['C cut A,B', 'A stop; B stop'])('stops at a win without a majority after "%s"', (fault) => {
  expect(replay(log(`${fault}; C candidate 2; C leader 2`)).stopped).toContain('too few nodes can be reached for C to win');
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
  expect(chapters[2]).toContain('This run drops the replies.');
});

it('leaves out a campaign in a term that another node has long left', () => {
  const { chapters } = replay(log('C cut A,B; C candidate 2; C candidate 3; C cut; A follower 3; B candidate 2'));
  expect(chapters[1]).toMatch(/^C is cut off\. C campaigns in term 2/);
});

it('keeps a node cut off through the terms that it reached before the others’ election', () => {
  const { chapters } = replay(log('C cut A,B; C candidate 2; C candidate 3; B leader 2; A follower 2; C cut'));
  expect(chapters[2]).toMatch(/no candidate can reach a majority\. C is in reach again\.$/);
});
